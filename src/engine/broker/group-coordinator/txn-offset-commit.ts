import type { ErrorName } from '../../protocol/errors.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import type { CommittedOffset } from '../groups/group.ts';
import { changeGroup, groupError, groupOrNew } from './group-work.ts';
import { respondToCommit, validateCommitPartitions, storeOffsets, type Commit } from './offset-commit.ts';
import { usesTopicIds } from '../../protocol/api-versions.ts';
import { withTopicNames } from '../metadata/topic-ids.ts';
import { commitError } from './offset-checks.ts';
import { findPartition } from '../metadata/metadata-cache.ts';

/**
 * Handles TxnOffsetCommit. The offsets take effect when their transaction commits
 * (GroupCoordinator.handleTxnCommitOffsets). `transactionError` is set if the group could not be added to the
 * transaction.
 */
export function onTxnOffsetCommit(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'TxnOffsetCommit'>,
  scope: BrokerScope,
  transactionError: ErrorName | null = null,
): BrokerState {
  const body = namedBody(state, frame);
  const { groupId, memberId, groupInstanceId, generationId, producerId, producerEpoch } = body;
  const { nowMs } = scope.context;
  const requested = body.topics.flatMap(({ name: topic, partitions }) =>
    partitions.map((each): CommittedOffset => ({
      topic,
      partition: each.partitionIndex,
      offset: each.committedOffset,
      leaderEpoch: each.committedLeaderEpoch,
      metadata: each.committedMetadata ?? '',
      commitTimestampMs: nowMs,
      expireTimestampMs: -1,
    })),
  );
  const { partitions, answers: responses } = validateCommitPartitions(state, requested, body.topics);
  const commit: Commit = {
    api: 'TxnOffsetCommit',
    requestId,
    groupId,
    memberId,
    groupInstanceId,
    generationId,
    producerId,
    producerEpoch,
    partitions,
    answers: responses,
  };
  const error =
    partitions.length === 0
      ? 'NONE'
      : (groupError(state, groupId) ?? transactionError ?? commitError(state, commit, frame.version));
  if (error !== null) {
    respondToCommit({ api: commit.api, requestId, answers: responses }, error, scope);
    // Kafka 3.9 creates the group before it validates the commit.
    const createsGroup = state.features.release === '3.9' && error !== 'NONE' && groupError(state, groupId) === null;
    return createsGroup ? changeGroup(state, groupOrNew(state, groupId, nowMs), scope, () => undefined) : state;
  }
  return changeGroup(state, groupOrNew(state, groupId, nowMs), scope, (work) => storeOffsets(work, commit));
}

/** Returns whether the commit names a partition that exists. Otherwise it never reaches a coordinator. */
export function hasKnownPartition(state: BrokerState, frame: RequestFrameOf<'TxnOffsetCommit'>): boolean {
  return namedBody(state, frame).topics.some(({ name, partitions }) =>
    partitions.some(({ partitionIndex }) => findPartition(state.metadata, name, partitionIndex) !== null),
  );
}

function namedBody(state: BrokerState, frame: RequestFrameOf<'TxnOffsetCommit'>): typeof frame.body {
  return usesTopicIds(frame)
    ? { ...frame.body, topics: withTopicNames(state.metadata, frame.body.topics) }
    : frame.body;
}
