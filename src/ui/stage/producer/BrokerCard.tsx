import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { isTaught } from '../../../app/store/selectors.ts';
import { brokerHost } from '../../../engine/metadata/hosts.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { isCut, processOnHost } from '../../../projection/lookup.ts';
import type { PartitionAtBroker, Verdict } from '../../../projection/producer/sender-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { useGuard } from '../../components/use-guard.ts';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import type { Rect } from '../../layout/geometry.ts';
import { loseAcknowledgment, mayLoseAcknowledgment } from '../../menus/machine-actions.ts';
import { useSend } from '../../menus/use-send.ts';
import { MachineButton } from '../shared/CardParts.tsx';
import { useSubject } from '../shared/use-subject.ts';
import { boxStyle } from '../simple/box-style.ts';

interface BrokerCardProps {
  readonly box: Rect | undefined;
  readonly client: string;
  readonly brokerId: number;
  readonly partitions: readonly PartitionAtBroker[];
}

/** A broker, with what it expects of this producer in each partition, and what it did with a retry. */
export const BrokerCard = memo(function BrokerCard({ box, client, brokerId, partitions }: BrokerCardProps) {
  const { stage, producer } = usePanelStrings();
  const host = brokerHost(brokerId);
  const { process, isUnreachable } = usePlayground(
    useShallow(({ view }) => ({
      process: processOnHost(view, host) ?? 'off',
      isUnreachable: isCut(view.links, client, host),
    })),
  );
  const subject = useSubject({ kind: 'machine', host });
  if (box === undefined) return null;
  const isGone = isDown({ process });
  const trouble =
    process === 'running' ? (isUnreachable ? producer.brokers.unreachable : null) : stage.processes[process];
  return (
    <section
      className={`producer-card producer-broker${isGone || process === 'paused' ? ' gone' : ''}`}
      style={boxStyle(box)}
      aria-label={stage.broker(brokerId)}
      data-subject={subject}
      data-broker={brokerId}
    >
      <h3>
        {process === 'paused' || isGone ? <Icon name={isGone ? 'cross' : 'pause'} size={12} /> : <i className="dot" />}
        <MachineButton host={host} name={stage.broker(brokerId)} />
      </h3>
      {trouble === null ? null : <p className="bad">{trouble}</p>}
      {partitions.map((partition) => (
        <Partition
          key={partition.key}
          host={host}
          client={client}
          partition={partition}
          isGone={isGone}
          isNarrow={box.width < 140}
        />
      ))}
    </section>
  );
});

function Partition({
  host,
  client,
  partition: { key, isLeader, expected, verdict },
  isGone,
  isNarrow,
}: Pick<BrokerCardProps, 'client'> & {
  readonly host: string;
  readonly partition: PartitionAtBroker;
  readonly isGone: boolean;
  readonly isNarrow: boolean;
}) {
  const strings = usePanelStrings().producer.brokers;
  const subject = useSubject(
    { kind: 'nextSequence', key },
    { kind: 'replica', key, host },
    { kind: 'producerEpoch', host: client },
  );
  return (
    <div data-subject={subject} data-partition={key}>
      <p>
        {isLeader ? <Icon name="crown" size={12} /> : null}
        {key}
      </p>
      {isLeader || isGone ? null : <small>{strings.notLeader}</small>}
      {expected === null ? null : (
        <small>
          {strings.nextSequence(isNarrow)} <b>{expected.sequence}</b>
        </small>
      )}
      {expected !== null && expected.producerEpoch > 0 ? (
        <small>{strings.epoch(expected.producerEpoch, isNarrow)}</small>
      ) : null}
      {verdict === null || isGone ? null : <VerdictText verdict={verdict} />}
    </div>
  );
}

function VerdictText({ verdict }: { readonly verdict: Verdict }) {
  const strings = usePanelStrings().producer.brokers;
  return (
    <strong className={`verdict ${verdict.kind}`}>
      {verdict.kind === 'duplicate'
        ? strings.duplicate(verdict.sequences)
        : verdict.kind === 'storedAgain'
          ? strings.storedAgain
          : verdict.error.replaceAll('_', '_\u200B')}
    </strong>
  );
}

export const LoseAcknowledgment = memo(function LoseAcknowledgment({
  box,
  host,
}: {
  readonly box: Rect | null;
  readonly host: string;
}) {
  const { stage, producer } = usePanelStrings();
  const guard = useGuard();
  const send = useSend();
  const { isOffered, isPending } = usePlayground(
    useShallow((state) => ({
      isOffered: isTaught(state, 'menus') && mayLoseAcknowledgment(state.view, host),
      isPending: state.view.pendingFaults.some(
        ({ clientId, action }) => clientId === host && action === 'dropResponse',
      ),
    })),
  );
  if (box === null || !(isOffered || isPending)) return null;
  return (
    <div className="producer-fault" style={boxStyle(box)}>
      <button
        type="button"
        className="btn"
        aria-disabled={isPending}
        {...guard('network')}
        onClick={() => send(isPending ? [] : loseAcknowledgment(host).commands)}
      >
        {isPending ? producer.brokers.willLose : stage.partitions.producer.loseAcknowledgment}
      </button>
    </div>
  );
});
