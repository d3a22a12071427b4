import { useMemo, useState } from 'react';
import { leadingReplica, type ReplicaRow } from '../../projection/leading-replica.ts';
import { memoize } from '../../projection/memoize.ts';
import type { BrokerView, LossView, PartitionView, ReplicaView, View } from '../../projection/view.ts';
import { byteSize } from '../../projection/narration/format.ts';
import { brokerOutlines, focusPartition } from '../../app/store/selectors.ts';
import { showFiles } from '../../app/store/panels.ts';
import { setUiState, type PlaygroundState } from '../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { useSampled } from '../context/use-sampled.ts';
import { CacheBar } from '../components/CacheBar.tsx';
import { Icon } from '../components/Icon.tsx';
import { NoWrapNames } from '../components/NoWrapNames.tsx';
import { Term } from '../glossary/Prose.tsx';
import { HoleMark } from '../stage/tank/Holes.tsx';
import { LostMark } from '../stage/tank/LostMark.tsx';
import { showsLargeCluster } from '../../app/store/large-cluster.ts';
import { EventSteps } from '../timeline/EventSteps.tsx';
import { DeletionNotice } from './lens/DeletionNotice.tsx';
import { ReassignmentSection } from './lens/ReassignmentSection.tsx';
import { ReplicaComparison } from './lens/ReplicaComparison.tsx';
import { RackSpread } from './lens/RackSpread.tsx';
import { IsrRings } from './why/IsrRings.tsx';
import { WhyButton } from './why/WhyButton.tsx';
import { diagnosisOf } from '../../projection/diagnosis/diagnose.ts';
import { committedOffsetOf, highWatermarkOf } from '../../projection/committed.ts';

/** Shows a partition's leader, ISR and offsets, and on request its replicas side by side. */
export function PartitionPanel() {
  const strings = useStrings();
  const partition = usePlayground(focusPartition);
  const isLoading = usePlayground((state) => state.phase === 'loading');
  if (partition === null) return isLoading ? null : <p className="empty">{strings.panel.noPartition}</p>;
  return <PartitionLens partition={partition} />;
}

function PartitionLens({ partition }: { readonly partition: PartitionView }) {
  return (
    <div className="stack">
      <PartitionSummary partition={partition} />
      <DeletionNotice topic={partition.topic} />
      <ReassignmentSection partition={partition} />
      <Lens partition={partition} />

      <section className="sec">
        <EventSteps of={{ kind: 'partition', key: partition.key }} name={partition.key} />
      </section>
      <Lesson />
      <RackSpread topic={partition.topic} />
      <LeaderDisk partition={partition} />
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

function PartitionSummary({ partition }: { readonly partition: PartitionView }) {
  const { playground } = usePage();
  const strings = useStrings();
  const isAvailable = usePlayground(({ view }) => diagnosisOf(partition, view).kind !== 'unavailable');
  return (
    <section className="sec">
      <h3 className="f15">
        {partition.key}
        {isAvailable ? null : <small className="stand-in">{strings.panel.unavailable}</small>}
        <button
          type="button"
          className="btn icon small menu-button"
          aria-label={strings.operator.menuOf(partition.key)}
          aria-haspopup="menu"
          onClick={(event) =>
            setUiState(playground.store, { menu: { kind: 'partition', at: placeBelow(event.currentTarget) } })
          }
        >
          <Icon name="dots" size={15} />
        </button>
      </h3>
      <dl className="facts">
        <div>
          <dt>
            <Term id="leader" text={strings.panel.leader} isStop={false} />
          </dt>
          <dd className={isAvailable ? 'gold' : 'down'}>
            <Icon name={isAvailable ? 'crown' : 'cross'} size={16} />
            <span className="ink">{partition.leader === null || partition.leader < 0 ? '–' : partition.leader}</span>
          </dd>
        </div>
        <div>
          <dt>
            <Term id="leaderEpoch" text={strings.panel.epoch} isStop={false} />
          </dt>
          <dd>{partition.leaderEpoch}</dd>
        </div>
        <div>
          <dt>
            <Term id="replica" text={strings.details.replicas} isStop={false} />
          </dt>
          <dd className="rings">
            <IsrRings partition={partition} />
          </dd>
        </div>
        <div>
          <dt>
            <Term id="highWatermark" text={strings.panel.highWatermarkAndEnd} isStop={false} />
          </dt>
          <Levels partition={partition} />
        </div>
      </dl>
      <p className="note isr-members">
        <Term id="isr" text={strings.panel.isr} isStop={false} />
        {`: ${partition.isr.toSorted((a, b) => a - b).join(', ') || '–'}`}
      </p>
      {partition.elr === undefined ? null : (
        <p className="note">
          <Term id="elr" text="ELR" isStop={false} />
          {`: ${partition.elr.toSorted((a, b) => a - b).join(', ') || '–'}`}
        </p>
      )}
      <div className="actions">
        <WhyButton
          question={{ kind: 'highWatermark', key: partition.key }}
          about={partition.key}
          text={strings.why.water}
        />
      </div>
    </section>
  );
}

/** A separate component, because it changes with every record. */
function Levels({ partition }: { readonly partition: PartitionView }) {
  const leading = leadingReplica(useReplicas(partition), partition);
  // Sampled replicas may be older than the view, so the high watermark comes from the same sample while there is a leader.
  const lastKnown = usePlayground(({ view }) =>
    diagnosisOf(partition, view).kind === 'unavailable' ? highWatermarkOf(view, partition.key) : null,
  );
  const highWatermark = lastKnown ?? (leading === undefined ? '–' : committedOffsetOf(leading));
  return <dd>{`${highWatermark} / ${leading?.logEndOffset ?? '–'}`}</dd>;
}

function placeBelow(element: HTMLElement): { readonly x: number; readonly y: number } {
  const box = element.getBoundingClientRect();
  return { x: box.left, y: box.bottom };
}

/** Shows the replicas side by side. The stage draws them too, so they start collapsed unless the stage is dense. */
function Lens({ partition }: { readonly partition: PartitionView }) {
  const strings = useStrings();
  const rows = useReplicas(partition);
  const leading = leadingReplica(rows, partition);
  const loss = usePlayground((state) => state.view.losses.find(({ key }) => key === partition.key));
  const isDense = usePlayground(showsLargeCluster);
  const [chosen, setChosen] = useState<boolean | null>(null);
  const isOpen = chosen ?? isDense;
  return (
    <section className="sec lens">
      <button
        type="button"
        className="metric-head lens-toggle"
        aria-expanded={isOpen}
        onClick={() => setChosen(!isOpen)}
      >
        <Icon name={isOpen ? 'minus' : 'plus'} size={11} />
        <span>{strings.panel.compareReplicas}</span>
      </button>
      {isOpen ? <ReplicaComparison partition={partition} rows={rows} loss={loss} /> : null}
      {loss === undefined ? null : <LossNote loss={loss} />}
      {leading === undefined || leading.lastStableOffset >= leading.highWatermark ? null : (
        <p className="note">{strings.panel.openTransaction(leading.lastStableOffset)}</p>
      )}
      {leading === undefined || leading.holes.count === 0 ? null : <HolesNote replica={leading} />}
    </section>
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
      <h3>
        {strings.panel.disks}
        <small>{strings.panel.storage[storage]}</small>
      </h3>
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

function Lesson() {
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
