import { useMemo } from 'react';
import { leadingReplica, type ReplicaRow } from '../../../projection/leading-replica.ts';
import { memoize } from '../../../projection/memoize.ts';
import type { BrokerView, LossView, PartitionView, ReplicaView, View } from '../../../projection/view.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { brokerOutlines } from '../../../app/store/selectors.ts';
import { showFiles } from '../../../app/store/panels.ts';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { usePage, usePanelStrings, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useSampled } from '../../context/use-sampled.ts';
import { CacheBar } from '../../components/CacheBar.tsx';
import { Icon } from '../../components/Icon.tsx';
import { NoWrapNames } from '../../components/NoWrapNames.tsx';
import { HoleMark } from '../../stage/tank/Holes.tsx';
import { LostMark } from '../../stage/tank/LostMark.tsx';
import { showsLargeCluster } from '../../../app/store/large-cluster.ts';
import { EventSteps } from '../../timeline/EventSteps.tsx';
import { DeletionNotice } from '../lens/DeletionNotice.tsx';
import { ReassignmentSection } from '../lens/ReassignmentSection.tsx';
import { ReplicaComparison } from '../lens/ReplicaComparison.tsx';
import { RackSpread } from '../lens/RackSpread.tsx';
import { WhyButton } from '../why/WhyButton.tsx';
import { currentRequest } from '../../../app/store/inspected.ts';
import { ClientsPanel, StatesPanel } from './lazy-contents.ts';
import { DialogButton, Fold } from '../../subject/OverviewParts.tsx';
import { ControllersView, OwnViews } from '../lens/PartitionViews.tsx';
import { HighWatermarkReason } from '../why/WhyPanel.tsx';

/** Shows a partition as the controller sees it, and as each of its replicas does. */
export function PartitionPanel({ partitionKey: key }: { readonly partitionKey: string }) {
  const { inspector, panel, operator, why } = usePanelStrings();
  const partition = usePlayground(({ view }) => view.partitions.find((row) => row.key === key));
  const isForClients = usePlayground((state) => currentRequest(state)?.about === 'client');
  const subject = useMemo(() => ({ kind: 'partition', key }) as const, [key]);
  if (partition === undefined) return null;
  return (
    <div className="stack">
      <section className="sec">
        <Replicas partition={partition} />
        <div className="actions">
          <DialogButton dialog="reassign" of={subject} does="admin">
            {operator.reassign}
          </DialogButton>
          <DialogButton dialog="electLeader" of={subject} does="admin">
            {operator.elect}
          </DialogButton>
        </div>
      </section>
      <DeletionNotice topic={partition.topic} />
      <ReassignmentSection partition={partition} />
      <Fold title={why.water}>
        <HighWatermarkReason partition={partition} />
      </Fold>
      <Fold title={inspector.states} section="states">
        <StatesPanel subject={subject} />
      </Fold>
      <Fold title={panel.compareReplicas}>
        <Comparison partition={partition} />
      </Fold>
      <Fold title={panel.disks}>
        <LeaderDisk partition={partition} />
      </Fold>
      <Fold title={inspector.followRecord} startsOpen={isForClients}>
        <ClientsPanel partitionKey={key} />
      </Fold>
      <section className="sec">
        <EventSteps of={subject} name={key} />
      </section>
      <RackSpread topic={partition.topic} />
      <ScenarioText />
    </div>
  );
}

/** Returns the partition's replica on each broker, memoised for all callers. */
const replicasOf = memoize((_run: View['run'], brokers: readonly BrokerView[], key: string) =>
  brokers.map(({ replicas }) => replicas.find((replica) => replica.key === key)),
);

const rowsOf = memoize(
  (_run: View['run'], brokers: readonly ReplicaRow['broker'][], replicas: readonly (ReplicaView | undefined)[]) =>
    brokers.flatMap((broker, i) => (replicas[i] === undefined ? [] : [{ broker, replica: replicas[i] }])),
);

/** Returns the replica rows, which stay identical while only other partitions change. */
function rowsIn(state: PlaygroundState, { key }: PartitionView): readonly ReplicaRow[] {
  const { run, brokers } = state.view;
  return rowsOf(run, brokerOutlines(state), replicasOf(run, brokers, key));
}

/** Returns the replica rows. Record updates may be sampled, but leader, ISR and broker changes apply immediately. */
function useReplicas(partition: PartitionView): readonly ReplicaRow[] {
  const pace = usePlayground(showsLargeCluster) ? 'sampled' : 'exact';
  return useSampled((state) => rowsIn(state, partition), pace, [partition, usePlayground(brokerOutlines)]);
}

/** A separate component, because it changes with every record. */
function Replicas({ partition }: { readonly partition: PartitionView }) {
  const strings = useStrings();
  const rows = useReplicas(partition);
  const leading = leadingReplica(rows, partition);
  const loss = usePlayground((state) => state.view.losses.find(({ key }) => key === partition.key));
  return (
    <>
      <ControllersView partition={partition} minIsr={leading?.minIsr} />
      <OwnViews partition={partition} rows={rows} />
      {loss === undefined ? null : <LossNote loss={loss} />}
      {leading === undefined || leading.lastStableOffset >= leading.highWatermark ? null : (
        <p className="note">{strings.panel.openTransaction(leading.lastStableOffset)}</p>
      )}
      {leading === undefined || leading.holes.count === 0 ? null : <HolesNote replica={leading} />}
    </>
  );
}

function Comparison({ partition }: { readonly partition: PartitionView }) {
  const rows = useReplicas(partition);
  const loss = usePlayground((state) => state.view.losses.find(({ key }) => key === partition.key));
  return (
    <div className="sec lens">
      <ReplicaComparison partition={partition} rows={rows} loss={loss} />
    </div>
  );
}

/** Shows lost records explicitly, because other records may have reused their offsets. */
function LossNote({ loss: { key, recordCount, fromOffset } }: { readonly loss: LossView }) {
  const strings = useStrings();
  return (
    <p className="note">
      <svg width={16} height={17} aria-hidden="true">
        <LostMark x={1} y={8.5} />
      </svg>
      {`${strings.narrator.health.lost(recordCount)} ${strings.panel.lostFrom(fromOffset)}`}
      <WhyButton question={{ kind: 'lost', key }} about={`${key}, ${strings.stage.lost(recordCount)}`} />
    </p>
  );
}

/** Explains the dots in the tanks, with counts from the leader's log. */
function HolesNote({ replica }: { readonly replica: ReplicaView }) {
  const strings = useStrings();
  return (
    <p className="note">
      <svg width={16} height={10} aria-hidden="true">
        <HoleMark x={8} y={5} color="var(--ink-2)" dots={3} />
      </svg>
      {strings.panel.holes(replica.holes.count, replica.logEndOffset - replica.logStartOffset - replica.holes.count)}
    </p>
  );
}

const hostsOf = memoize((_partition: PartitionView, rows: readonly ReplicaRow[]) =>
  rows.map(({ broker }) => broker.host),
);

/** Shows how many bytes are flushed and how many a power cut could lose. */
function LeaderDisk({ partition }: { readonly partition: PartitionView }) {
  const { playground } = usePage();
  const strings = useStrings();
  const hosts = usePlayground((state) => hostsOf(partition, rowsIn(state, partition)));
  const brokers = useSampled((state) => state.view.brokers).filter(({ host }) => hosts.includes(host));
  const storage = usePlayground((state) => state.status?.storage ?? 'memory');
  if (brokers.length === 0) return null;
  return (
    <section key={brokers.length} className="sec">
      <p className="note first">{strings.panel.storage[storage]}</p>
      <div className="files">
        {brokers.map((broker) => {
          const all = broker.disk.flushedBytes + broker.disk.dirtyBytes;
          return (
            <div key={broker.host} className="file-row">
              <button type="button" className="link" onClick={() => showFiles(playground.store, broker.host)}>
                {strings.panel.lensBroker(broker.brokerId)}
              </button>
              <CacheBar bytes={all} unwrittenBytes={broker.disk.dirtyBytes} />
              <span key={byteSize(all)} className="n">
                {byteSize(all)}
              </span>
            </div>
          );
        })}
      </div>
      <p className="note">
        <span className="bar swatch" aria-hidden="true">
          <i />
        </span>
        {strings.panel.powerCutNote}
      </p>
    </section>
  );
}

export function ScenarioText() {
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const text = usePlayground((state) => state.view.run.text[state.preferences.language]);
  const paragraphs = useMemo(() => text.split('\n\n').filter((paragraph) => paragraph !== ''), [text]);
  if (paragraphs.length === 0) return null;
  return (
    <section className="sec lesson" lang={language}>
      <h3>
        <Icon name="book" size={14} />
        {strings.panel.lesson}
      </h3>
      {paragraphs.map((paragraph, i) => (
        <p key={i}>
          <NoWrapNames text={paragraph} />
        </p>
      ))}
    </section>
  );
}
