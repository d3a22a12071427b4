import type { EpochMs, Uuid, Offset } from '../../kernel/units.ts';
import { mapDelete, mapGet, mapSet } from '../../kernel/persistent-map.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type { OffsetCommitRequest } from '../../protocol/generated/offset-commit-request.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import { partitionKey, type BrokerState, getPartition } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import type { CoordinatorAppendResult } from '../state/inbox.ts';
import { findPartition } from '../metadata/metadata-cache.ts';
import { findMember, type CommittedOffset } from '../groups/group.ts';
import {
  changeGroup,
  findGroup,
  groupError,
  setGroupTimer,
  traceCommit,
  type GroupWork,
  groupOrNew,
} from './group-work.ts';
import type { OffsetWrite, PartitionCommitResult } from '../state/group-writes.ts';
import { offsetRecord } from './group-records.ts';
import type { MemberIdentity } from './member-checks.ts';
import { appendForGroup, storeOffsetsError } from './store-group.ts';
import { onTxnOffsetsAppended } from './txn-offsets.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import { usesTopicIds } from '../../protocol/api-versions.ts';
import { withTopicNames, unknownPartitionError } from '../metadata/topic-ids.ts';
import { commitError } from './offset-checks.ts';
import { GROUP_METADATA_TOPIC } from '../metadata/internal-topics.ts';

const UNSET = -1;

/** The common form of OffsetCommit and TxnOffsetCommit. `partitions` contains only partitions that exist. */
export interface Commit extends Omit<OffsetWrite, 'answers' | 'offsets'>, MemberIdentity {
  readonly producerEpoch: number;
  readonly partitions: readonly CommittedOffset[];
  readonly answers: readonly PartitionCommitResult[];
}

/**
 * Handles OffsetCommit and responds once the offsets are committed to the log (GroupCoordinator.handleCommitOffsets).
 */
export function onOffsetCommit(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'OffsetCommit'>,
  scope: BrokerScope,
): BrokerState {
  const body = usesTopicIds(frame)
    ? { ...frame.body, topics: withTopicNames(state.metadata, frame.body.topics) }
    : frame.body;
  const { groupId, memberId, groupInstanceId, generationIdOrMemberEpoch: generationId } = body;
  const { partitions, answers: responses } = validateCommitPartitions(
    state,
    offsetsOf(body, scope.context.nowMs),
    body.topics,
  );
  const commit: Commit = {
    api: 'OffsetCommit',
    requestId,
    groupId,
    memberId,
    groupInstanceId,
    generationId,
    producerId: UNSET,
    producerEpoch: UNSET,
    partitions,
    answers: responses,
  };
  if (partitions.length === 0) return rejectCommit(state, commit, 'NONE', scope);
  const error = groupError(state, groupId, true) ?? commitError(state, commit, frame.version);
  if (error !== null) return rejectCommit(state, commit, error, scope);
  const group = groupOrNew(state, groupId, scope.context.nowMs);
  return changeGroup(state, group, scope, (work) => {
    const member = findMember(group, memberId);
    if (member !== null) setGroupTimer(scope, { timer: 'session', groupId, memberId }, member.sessionTimeoutMs);
    storeOffsets(work, commit);
  });
}

function offsetsOf(body: OffsetCommitRequest, nowMs: EpochMs): readonly CommittedOffset[] {
  const expireTimestampMs = body.retentionTimeMs === UNSET ? UNSET : nowMs + body.retentionTimeMs;
  return body.topics.flatMap(({ name: topic, partitions }) =>
    partitions.map((each) => ({
      topic,
      partition: each.partitionIndex,
      offset: each.committedOffset,
      leaderEpoch: each.committedLeaderEpoch,
      metadata: each.committedMetadata ?? '',
      commitTimestampMs: each.commitTimestamp === UNSET ? nowMs : each.commitTimestamp,
      expireTimestampMs,
    })),
  );
}

/** Rejects the offsets of partitions that are not in the metadata cache (KafkaApis.handleOffsetCommitRequest). */
export function validateCommitPartitions(
  { metadata }: BrokerState,
  requested: readonly CommittedOffset[],
  topics: readonly { readonly name: string; readonly topicId: Uuid }[],
): { readonly partitions: readonly CommittedOffset[]; readonly answers: readonly PartitionCommitResult[] } {
  const isKnown = ({ topic, partition }: CommittedOffset): boolean =>
    findPartition(metadata, topic, partition) !== null;
  const responses = requested.map((each) => ({
    topic: each.topic,
    topicId: topics.find(({ name }) => name === each.topic)?.topicId ?? ZERO_UUID,
    partition: each.partition,
    errorCode: isKnown(each) ? null : errorCode(unknownPartitionError(each.topic)),
  }));
  return { partitions: requested.filter(isKnown), answers: responses };
}

/** Appends the offsets to the log, skipping those whose metadata is too long (GroupMetadataManager.storeOffsets). */
export function storeOffsets(work: GroupWork, commit: Commit): void {
  const { group, scope, state } = work;
  const { producerId, producerEpoch, groupId } = commit;
  const isKept = ({ metadata }: CommittedOffset): boolean =>
    metadata.length <= state.config.groups.offsetMetadataMaxBytes;
  const offsets = commit.partitions.filter(isKept);
  const tooLarge = new Set(
    commit.partitions.filter((each) => !isKept(each)).map((each) => partitionKey(each.topic, each.partition)),
  );
  const responses = commit.answers.map((response) =>
    response.errorCode === null && tooLarge.has(partitionKey(response.topic, response.partition))
      ? { ...response, errorCode: errorCode('OFFSET_METADATA_TOO_LARGE') }
      : response,
  );
  const { api, requestId, memberId, generationId } = commit;
  const write: OffsetWrite = {
    api,
    requestId,
    groupId,
    memberId,
    generationId,
    producerId,
    offsets,
    answers: responses,
  };
  if (offsets.length === 0) return respondToCommit(write, 'NONE', scope);
  const records = offsets.map((offset) => offsetRecord(groupId, offset, scope.context.nowMs));
  if (producerId === UNSET) {
    for (const offset of offsets)
      group.pendingOffsets = mapSet(group.pendingOffsets, partitionKey(offset.topic, offset.partition), offset);
    return appendForGroup(work, records, { type: 'offsets', commit: write });
  }
  const logEndOffset = (): Offset =>
    getPartition(work.state, partitionKey(GROUP_METADATA_TOPIC, group.partition))?.log.logEndOffset ?? UNSET;
  const baseOffset = logEndOffset();
  appendForGroup(
    work,
    records,
    { type: 'offsets', commit: write },
    { producerId, producerEpoch, baseSequence: 0, isTransactional: true },
  );
  if (logEndOffset() > baseOffset) onTxnOffsetsAppended(work, write, baseOffset);
}

function rejectCommit(state: BrokerState, commit: Commit, error: ErrorName, scope: BrokerScope): BrokerState {
  respondToCommit(commit, error, scope);
  return state;
}

/** Responds to a commit, using `error` for the partitions that have no error of their own. */
export function respondToCommit(
  { api, requestId, answers: responses }: Pick<OffsetWrite, 'api' | 'requestId' | 'answers'>,
  error: ErrorName,
  scope: BrokerScope,
): void {
  const topics: { name: string; topicId: string; partitions: { partitionIndex: number; errorCode: number }[] }[] = [];
  for (const { topic, topicId, partition, errorCode: own } of responses) {
    let at = topics.find((each) => each.name === topic);
    if (at === undefined) topics.push((at = { name: topic, topicId, partitions: [] }));
    at.partitions.push({ partitionIndex: partition, errorCode: own ?? errorCode(error) });
  }
  scope.effects.push({ type: 'respond', requestId, api, body: { throttleTimeMs: 0, topics } });
}

/**
 * Handles a completed offsets write (GroupMetadataManager.createPutCacheCallback). Offsets take effect only on success,
 * and of two commits for a partition the later one in the log wins. `Simplified:` in Kafka 4, a commit that timed out
 * still takes effect when it has been replicated.
 */
export function onOffsetsWritten(
  state: BrokerState,
  write: OffsetWrite,
  result: CoordinatorAppendResult,
  scope: BrokerScope,
): BrokerState {
  respondToCommit(write, storeOffsetsError(result.error), scope);
  const group = findGroup(state, write.groupId);
  if (group === null || write.producerId !== UNSET) return state;
  const isCommitted = result.error === 'NONE';
  return changeGroup(state, group, scope, (work) => {
    for (const offset of write.offsets) completePendingOffset(work, offset, isCommitted ? result.baseOffset : null);
    if (isCommitted) traceCommit(work, write, write.offsets);
  });
}

/**
 * Applies a pending offset (GroupMetadata.onOffsetCommitAppend), or discards it if the write failed
 * (failPendingOffsetWrite). It does nothing if the partition's offsets were deleted in the meantime.
 */
function completePendingOffset(
  { group }: GroupWork,
  offset: CommittedOffset,
  appendedBatchOffset: number | null,
): void {
  const key = partitionKey(offset.topic, offset.partition);
  const pending = mapGet(group.pendingOffsets, key);
  if (pending === undefined) return;
  const before = mapGet(group.offsets, key);
  if (appendedBatchOffset !== null && (before === undefined || before.appendedBatchOffset < appendedBatchOffset))
    group.offsets = mapSet(group.offsets, key, { ...offset, appendedBatchOffset });
  if (isSame(pending, offset)) group.pendingOffsets = mapDelete(group.pendingOffsets, key);
}

function isSame(a: CommittedOffset, b: CommittedOffset): boolean {
  return (
    a.offset === b.offset &&
    a.commitTimestampMs === b.commitTimestampMs &&
    a.metadata === b.metadata &&
    a.leaderEpoch === b.leaderEpoch
  );
}
