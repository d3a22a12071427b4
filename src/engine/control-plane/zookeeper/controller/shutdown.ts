import { mapGet } from '../../../kernel/persistent-map.ts';
import { errorCode, type ErrorName } from '../../../protocol/errors.ts';
import {
  controlledShutdownResponse,
  controlledShutdownResponseRemainingPartition,
} from '../../../protocol/generated/controlled-shutdown-response.ts';
import type { RequestFrameOf } from '../../../protocol/wire.ts';
import { addStop, sendBatch } from './request-batch.ts';
import { allPartitions, isBeingDeleted, keyOf, partitionOf, runFirst, updateActive, type Work } from './state.ts';
import type { Task } from './steps.ts';

/**
 * Handles ControlledShutdown by moving leadership off the broker and removing it from its ISRs (doControlledShutdown).
 */
export function beginShutdown(work: Work, requestId: number, frame: RequestFrameOf<'ControlledShutdown'>): void {
  const { active } = work.state;
  if (active === null) return;
  const { brokerId, brokerEpoch } = frame.body;
  const broker = mapGet(active.brokers, String(brokerId));
  // Kafka's controller fails its epoch lookup for an unknown broker, which surfaces as this error.
  if (broker === undefined) return respondWithError(work, requestId, 'UNKNOWN_SERVER_ERROR');
  if (brokerEpoch !== -1 && brokerEpoch < broker.epoch) return respondWithError(work, requestId, 'STALE_BROKER_EPOCH');
  if (!active.shuttingDown.includes(brokerId)) updateActive(work, { shuttingDown: [...active.shuttingDown, brokerId] });
  const hosted = allPartitions(active).filter(
    (part) =>
      part.replicas.length > 1 &&
      part.replicas.includes(brokerId) &&
      part.leaderAndIsr !== null &&
      !isBeingDeleted(active, part.topic),
  );
  const led = hosted.filter((part) => part.leaderAndIsr?.leader === brokerId).map(keyOf);
  const followed = hosted.filter((part) => part.leaderAndIsr?.leader !== brokerId).map(keyOf);
  runFirst(work, [
    ...(led.length > 0
      ? [{ type: 'partitionsOnline', keys: led, strategy: 'controlledShutdown', allowUnclean: false } as const]
      : []),
    ...(followed.length > 0
      ? [
          { type: 'stopFollowers', brokerId, keys: followed } as const,
          {
            type: 'replicasTo',
            replicas: followed.map((key) => ({ key, brokerId })),
            state: 'OfflineReplica',
          } as const,
        ]
      : []),
    { type: 'answerShutdown', requestId, brokerId },
  ]);
}

function respondWithError(work: Work, requestId: number, error: ErrorName): void {
  work.scope.effects.push({
    type: 'respond',
    requestId,
    api: 'ControlledShutdown',
    body: controlledShutdownResponse({ errorCode: errorCode(error) }),
  });
}

/** Sends StopReplica for the broker's follower replicas. A second one follows when they leave their ISRs. */
export function stopFollowers(work: Work, { brokerId, keys }: Extract<Task, { type: 'stopFollowers' }>): void {
  const { active } = work.state;
  if (active === null) return;
  for (const part of keys.flatMap((key) => partitionOf(active, key) ?? [])) addStop(work, brokerId, part, false);
  sendBatch(work);
}

/** Responds with the partitions that the broker still leads because no other replica was eligible. */
export function respondToShutdown(
  work: Work,
  { requestId, brokerId }: Extract<Task, { type: 'answerShutdown' }>,
): void {
  const { active } = work.state;
  if (active === null) return;
  const led = allPartitions(active).filter(
    (part) => part.leaderAndIsr?.leader === brokerId && part.replicas.length > 1 && !isBeingDeleted(active, part.topic),
  );
  const remainingPartitions = led.map((part) =>
    controlledShutdownResponseRemainingPartition({ topicName: part.topic, partitionIndex: part.partition }),
  );
  work.scope.effects.push({
    type: 'respond',
    requestId,
    api: 'ControlledShutdown',
    body: controlledShutdownResponse({ remainingPartitions }),
  });
}
