import type { PartitionView } from '../../../projection/view.ts';
import { isFirstScreen } from '../../../app/store/selectors.ts';
import { useStrings, usePlayground } from '../../context/playground-context.tsx';
import { readerOf, nextOffsetIn } from './partition-clients.ts';
import { MachineButton, ProcessButton, useIsMarked } from '../shared/CardParts.tsx';
import { ClientCard } from '../shared/ClientCard.tsx';
import { LastRead } from '../../messages/LastRead.tsx';
import type { ConsumerView } from '../../../projection/machines-view.ts';
import {
  consumerLagOf,
  isDown,
  isInitializing,
  leadingReplica,
  nextOffsetsOf,
  replicaRows,
} from '../../../projection/leading-replica.ts';
import { rebalances, partitionTexts, consumerStateOf } from '../shared/client-status.ts';
import { obstacleToLeader } from '../../../projection/diagnosis/diagnose.ts';
import type { Dictionary } from '../../i18n/en.ts';
import { ClientZone } from './Zones.tsx';
import { StartFailure } from '../../components/StartFailure.tsx';

/** Shows what the consumer of the partition in focus last read and its lag, and lists all consumers if there are several. */
export function ConsumerCard({ partition }: { readonly partition: PartitionView | null }) {
  const { simple, partitions } = useStrings().stage;
  const key = partition?.key ?? '';
  const reader = usePlayground(({ view }) => readerOf(view, key));
  const consumers = usePlayground((state) => state.view.consumers);
  const isInLesson = usePlayground((state) => state.uiState.revealed !== null);
  const hasControls = !usePlayground(isFirstScreen);
  if (reader === undefined) return null;
  const position = reader.positions.find((one) => one.key === key);
  const isAlone = consumers.length === 1;
  return (
    <ClientCard
      side="consumer"
      label={simple.consumer}
      hosts={consumers.map(({ host }) => host)}
      className={isAlone && isDown(reader) ? 'simple-client dead' : 'simple-client'}
      heading={
        isAlone && hasControls ? (
          <MachineButton host={reader.host} name={isInLesson ? reader.name : simple.consumer} />
        ) : (
          simple[isAlone ? 'consumer' : 'consumers']
        )
      }
      controls={isAlone && hasControls ? <ProcessButton machine={reader} name={simple.consumer} ends="stop" /> : null}
    >
      {isAlone ? <ClientZone host={reader.host} source={position?.readReplica ?? position?.leader} /> : null}
      {isAlone ? null : consumers.map((consumer) => <ConsumerRow key={consumer.host} consumer={consumer} />)}
      {reader.startFailure !== undefined ? (
        <StartFailure host={reader.host} />
      ) : reader.share !== undefined ? (
        <p className="note">{partitions.group.shareNote}</p>
      ) : (
        <>
          <p className="list-head">
            <b>{isAlone ? simple.lastRead : simple.lastReadBy(reader.name)}</b>
            {isAlone && reader.group !== null ? <span className="note">{simple.group(reader.group)}</span> : null}
          </p>
          <LastRead host={reader.host} />
          {partition === null ? null : <Lag consumer={reader} partition={partition} />}
        </>
      )}
    </ClientCard>
  );
}

function ConsumerRow({ consumer }: { readonly consumer: ConsumerView }) {
  const { stage } = useStrings();
  const lag = usePlayground(({ view }) => consumerLagOf(view, consumer));
  const isRebalancing = usePlayground(({ view }) => rebalances(view, consumer.group));
  const isMarked = useIsMarked(consumer.host);
  const [partitions] = partitionTexts(consumer.positions);
  const working =
    consumer.share !== undefined
      ? stage.partitions.group.shareName(consumer.share.spec.group)
      : partitions === undefined
        ? isRebalancing
          ? stage.groupStates.rebalancing
          : stage.idle
        : `${partitions} · ${stage.unread} ${lag}`;
  return (
    <div className={isMarked ? 'other-client highlighted' : 'other-client'}>
      <MachineButton host={consumer.host} name={consumer.name} />
      <ClientZone host={consumer.host} />
      <span className="note">{consumerStateOf(consumer) === 'running' ? working : stateText(consumer, stage)}</span>
    </div>
  );
}

function Lag({ consumer, partition }: { readonly consumer: ConsumerView; readonly partition: PartitionView }) {
  const { stage } = useStrings();
  const { simple } = stage;
  const next = usePlayground(({ view }) => nextOffsetIn(view, consumer, partition.key));
  const lag = usePlayground(({ view }) => consumerLagOf(view, consumer, partition.key));
  const obstacle = usePlayground(({ view }) => obstacleToLeader(view, partition, consumer.host));
  const leaderEnd = usePlayground(
    ({ view }) => leadingReplica(replicaRows(view.brokers, partition.key), partition)?.logEndOffset ?? Infinity,
  );
  const hasOthers = usePlayground(({ view }) => view.consumers.length > 1 || nextOffsetsOf(view, consumer).length > 1);
  const isRunning = consumerStateOf(consumer) === 'running';
  if (next === null) {
    const waiting =
      consumer.member !== null && consumer.member.state !== 'STABLE' && !isInitializing(consumer)
        ? simple.joining
        : simple.notReading(partition.key);
    return <p className="lag note">{isRunning ? waiting : simple.consumerIs(stateText(consumer, stage))}</p>;
  }
  const reading = obstacle === null ? (next > leaderEnd ? simple.pastLogEnd : null) : simple.stalled[obstacle];
  // A paused consumer goes on from its position, but returns to the committed offset if its group has dropped it.
  const state = stateText(consumer, stage);
  const absence = consumer.process === 'paused' ? simple.consumerIs(state) : simple.resumesAt(state, next);
  const problem = isRunning ? reading : absence;
  return (
    <div className="lag">
      <p className="figure-line">
        <b>{hasOthers ? simple.lagIn(partition.key) : simple.lag}</b>
        <strong>{lag}</strong>
        <span className="note">{simple.nextOffset(next)}</span>
      </p>
      <p className={problem === null ? 'note' : 'note bad'}>{problem ?? simple.leftToRead(lag)}</p>
    </div>
  );
}

/** A fenced processor has closed its consumer, but its process stays up. */
function stateText(consumer: ConsumerView, stage: Dictionary['stage']): string {
  if (consumer.startFailure !== undefined) return stage.notStarted;
  return consumer.processor?.step === 'fenced'
    ? stage.processorSteps.fenced
    : stage.processes[consumerStateOf(consumer)];
}
