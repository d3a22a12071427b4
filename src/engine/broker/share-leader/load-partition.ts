import { resetDurationMs } from '../../configs/validate-config-value.ts';
import { mapSet, mapDelete } from '../../kernel/persistent-map.ts';
import type { Offset } from '../../kernel/units.ts';
import { offsetForTimestamp } from '../../log/list-offsets.ts';
import type { LogState } from '../../log/log-state.ts';
import { type ErrorName, errorName } from '../../protocol/errors.ts';
import { rangesWithin } from '../../protocol/offset-ranges.ts';
import type { TopicIdPartition } from '../../protocol/share-protocol.ts';
import { type ShareWork, traceShare, setShareTimer } from '../coordinators/share-work.ts';
import { groupOverrides } from '../groups/group-state.ts';
import { topicNameOf } from '../metadata/metadata-cache.ts';
import type { Partition } from '../partition/partition.ts';
import { callPersister } from '../share-coordinator/persister.ts';
import {
  type SharePartitionId,
  type SharePartition,
  sharePartitionKey,
  DELIVERY_STATES,
  newRecordRun,
} from '../shares/share-partition.ts';
import { type StateResult, type ShareError, shareError } from '../shares/share-state.ts';
import type { ShareTrace } from '../shares/trace.ts';
import { type BrokerState, getPartition, partitionKey, notHostedError } from '../state/broker-state.ts';
import { findSharePartition, shareTraceFields, changeSharePartition, advanceStartOffset } from './record-states.ts';

/** Returns the replica if this broker leads the partition, and otherwise the error for a client. */
export function ledReplica(state: BrokerState, id: TopicIdPartition): Partition | ErrorName {
  const topic = topicNameOf(state.metadata, id.topicId);
  if (topic === null) return 'UNKNOWN_TOPIC_ID';
  const hosted = getPartition(state, partitionKey(topic, id.partition));
  if (hosted === null) return notHostedError(state, topic, id.partition);
  return hosted.role.kind === 'leader' ? hosted : 'NOT_LEADER_OR_FOLLOWER';
}

/** Asks the share coordinator for the state of a share partition, unless the leader has it (SharePartition.maybeInitialize). */
export function ensureSharePartition(
  work: ShareWork,
  id: SharePartitionId,
  { topic, leaderEpoch }: Partition,
): SharePartition {
  const known = findSharePartition(work, id);
  if (known !== null) return known;
  const loadId = work.share.nextId++;
  const part: SharePartition = {
    ...id,
    topic,
    loadId,
    isLoaded: false,
    leaderEpoch,
    stateEpoch: 0,
    startOffset: 0,
    runs: [],
  };
  work.share.partitions = mapSet(work.share.partitions, sharePartitionKey(id), part);
  callPersister(work, [{ api: 'ReadShareGroupState', ...id, leaderEpoch }], { type: 'load', loadId });
  return part;
}

/** Takes over the stored state, or returns the error that prevents it. */
export function restoreSharePartition(work: ShareWork, part: SharePartition, stored: StateResult): ShareError | null {
  if (stored.errorCode !== 0) return persisterError(stored);
  const replica = ledReplica(work.state, part);
  if (typeof replica === 'string') return shareError(replica);
  const startOffset = stored.startOffset === -1 ? initialOffset(work, part.groupId, replica.log) : stored.startOffset;
  if (startOffset === null) return shareError('OFFSET_NOT_AVAILABLE');
  const records = stored.stateBatches.map(({ deliveryState, ...batch }) => ({
    ...batch,
    state:
      (['acknowledged', 'archived'] as const).find((state) => DELIVERY_STATES[state] === deliveryState) ??
      ('available' as const),
  }));
  traceShare(work, { type: 'SharePartitionLoaded', ...shareTraceFields(work, part), startOffset, records });
  const runs = rangesWithin(records, { firstOffset: startOffset }).map((range) => ({
    ...newRecordRun(range),
    ...range,
  }));
  changeSharePartition(work, { ...part, isLoaded: true, stateEpoch: stored.stateEpoch, startOffset, runs }, (draft) =>
    advanceStartOffset(work, draft),
  );
  return null;
}

/** Applies `share.auto.offset.reset`. As in Kafka, the choice is stored only with the first write. */
function initialOffset({ state, scope }: ShareWork, groupId: string, log: LogState): Offset | null {
  const strategy = groupOverrides(state.groupCoordinator, groupId)['share.auto.offset.reset']?.trim() ?? 'latest';
  const durationMs = resetDurationMs(strategy);
  if (durationMs === null) return strategy === 'earliest' ? log.logStartOffset : log.highWatermark;
  const found = offsetForTimestamp(log, Math.max(0, scope.context.nowMs - durationMs), scope.context.codecs);
  return found === null || found === 'CORRUPT_MESSAGE' || found.offset >= log.highWatermark ? null : found.offset;
}

/** Forgets a share partition with its locks. The next fetch reads it from the share coordinator again. */
export function unloadSharePartition(
  work: ShareWork,
  part: SharePartition,
  reason: Extract<ShareTrace, { type: 'SharePartitionUnloaded' }>['reason'],
): void {
  const key = sharePartitionKey(part);
  work.share.partitions = mapDelete(work.share.partitions, key);
  setShareTimer(work, ['lock', key], Infinity);
  if (part.isLoaded) traceShare(work, { type: 'SharePartitionUnloaded', ...shareTraceFields(work, part), reason });
}

const CLIENT_ERRORS: Readonly<Partial<Record<ErrorName, ErrorName>>> = {
  NONE: 'NONE',
  NOT_COORDINATOR: 'COORDINATOR_NOT_AVAILABLE',
  COORDINATOR_NOT_AVAILABLE: 'COORDINATOR_NOT_AVAILABLE',
  COORDINATOR_LOAD_IN_PROGRESS: 'COORDINATOR_NOT_AVAILABLE',
  UNKNOWN_TOPIC_OR_PARTITION: 'UNKNOWN_TOPIC_OR_PARTITION',
  FENCED_LEADER_EPOCH: 'NOT_LEADER_OR_FOLLOWER',
  FENCED_STATE_EPOCH: 'NOT_LEADER_OR_FOLLOWER',
};

/** Translates the result of a share coordinator for the client. */
export function persisterError(result: ShareError): ShareError {
  return shareError(CLIENT_ERRORS[errorName(result.errorCode)] ?? 'UNKNOWN_SERVER_ERROR', result.errorMessage);
}
