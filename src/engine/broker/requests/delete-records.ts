import { assignFields } from '../../kernel/mutable.ts';
import type { Offset, PartitionId } from '../../kernel/units.ts';
import { incrementLogStartOffset } from '../../log/retention.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import { senderName, type RequestFrameOf } from '../../protocol/wire.ts';
import {
  copyBroker,
  getPartition,
  notHostedError,
  partitionKey,
  putPartition,
  type BrokerState,
} from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { findPartition } from '../metadata/metadata-cache.ts';
import type { DelayedDeleteRecords, DeleteRecordsStatus } from '../state/delayed-operations.ts';
import { checkLowWatermark, respondToDeletion } from '../purgatory/delayed-deletion.ts';
import { expiryUs, park } from '../state/purgatory.ts';
import { replicaTraceFields, withLog, type Partition } from '../partition/partition.ts';
import { INTERNAL_TOPICS } from './internal-topics.ts';

const INVALID_LOW_WATERMARK = -1;
/** The special offset that deletes up to the high watermark. */
const HIGH_WATERMARK = -1;

/**
 * Advances the leader's log start offset and responds once all live replicas have followed
 * (ReplicaManager.deleteRecords). The next retention check deletes the files.
 */
export function onDeleteRecords(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'DeleteRecords'>,
  scope: BrokerScope,
): BrokerState {
  let next = state;
  const partitions: DeleteRecordsStatus[] = [];
  for (const topic of frame.body.topics) {
    for (const { partitionIndex, offset } of topic.partitions) {
      const done = deleteFromPartition(
        next,
        { topic: topic.name, partition: partitionIndex, offset },
        { from: senderName(frame), scope },
      );
      next = done.state;
      partitions.push(checkLowWatermark(next, done.status));
    }
  }
  const pending = partitions.filter((status) => status.pending);
  const { nowUs } = scope.context;
  const operation: DelayedDeleteRecords = {
    requestId,
    parkedUs: nowUs,
    expiresUs: expiryUs(nowUs, frame.body.timeoutMs),
    keys: pending.map((status) => status.key),
    partitions,
  };
  if (pending.length > 0)
    return assignFields(copyBroker(next), { delayedDelete: park(next.delayedDelete, operation, scope) });
  respondToDeletion(operation, scope);
  return next;
}

interface DeletionTarget {
  readonly topic: string;
  readonly partition: PartitionId;
  readonly offset: Offset;
}

function deleteFromPartition(
  state: BrokerState,
  target: DeletionTarget,
  requested: { readonly from: string; readonly scope: BrokerScope },
): { readonly state: BrokerState; readonly status: DeleteRecordsStatus } {
  const { topic, partition } = target;
  const { from, scope } = requested;
  const { brokerId } = state.identity;
  const key = partitionKey(topic, partition);
  const hosted = getPartition(state, key);
  const reject = (error: ErrorName): ReturnType<typeof deleteFromPartition> => {
    scope.effects.push({
      type: 'trace',
      event: { type: 'RequestRefused', brokerId, topic, partition, api: 'DeleteRecords', error, from },
    });
    return {
      state,
      status: {
        key,
        topic,
        partition,
        requestedOffset: -1,
        pending: false,
        lowWatermark: INVALID_LOW_WATERMARK,
        error,
      },
    };
  };
  const error = validateDeletion(state, target, hosted);
  if (error !== null || hosted === null) return reject(error ?? 'NOT_LEADER_OR_FOLLOWER');
  const requestedOffset = target.offset === HIGH_WATERMARK ? hosted.log.highWatermark : target.offset;
  if (requestedOffset < 0) return reject('OFFSET_OUT_OF_RANGE');
  const raised = incrementLogStartOffset(hosted.log, requestedOffset, scope);
  if (raised.error !== null) return reject(raised.error);
  if (raised.changed)
    scope.effects.push({
      type: 'trace',
      event: {
        type: 'LogStartOffsetIncremented',
        ...replicaTraceFields(hosted, brokerId),
        logStartOffset: requestedOffset,
        reason: 'clientRecordDeletion',
      },
    });
  const status: DeleteRecordsStatus = {
    key,
    topic,
    partition,
    requestedOffset,
    pending: true,
    lowWatermark: INVALID_LOW_WATERMARK,
    error: 'REQUEST_TIMED_OUT',
  };
  return { state: putPartition(state, withLog(hosted, raised.log)), status };
}

/** Validates a deletion in Kafka's order (KafkaApis.handleDeleteRecordsRequest, Partition.deleteRecordsOnLeader). */
function validateDeletion(
  state: BrokerState,
  { topic, partition }: DeletionTarget,
  hosted: Partition | null,
): ErrorName | null {
  if (findPartition(state.metadata, topic, partition) === null) return 'UNKNOWN_TOPIC_OR_PARTITION';
  if (INTERNAL_TOPICS.includes(topic)) return 'INVALID_TOPIC_EXCEPTION';
  if (hosted === null) return notHostedError(state, topic, partition);
  if (hosted.role.kind !== 'leader') return 'NOT_LEADER_OR_FOLLOWER';
  // Kafka 4 also allows it for an empty cleanup.policy.
  const { config } = hosted.log;
  return config.delete || (!config.compact && state.features.release !== '3.9') ? null : 'POLICY_VIOLATION';
}
