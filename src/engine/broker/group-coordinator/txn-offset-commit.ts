import type { ErrorName } from '../../protocol/errors.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { GROUP_METADATA_TOPIC, partitionFor } from '../metadata/internal-topics.ts';
import { newGroup, type CommittedOffset, type Group } from '../groups/group.ts';
import { changeGroup, findGroup, groupError } from './group-work.ts';
import { generationError } from './member-checks.ts';
import { findConsumerGroup } from './consumer-group-work.ts';
import { respondToCommit, epochError, validateCommitPartitions, storeOffsets, type Commit } from './offset-commit.ts';
import { usesTopicIds } from '../../protocol/api-versions.ts';
import { withTopicNames } from '../metadata/topic-ids.ts';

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
  const body = usesTopicIds(frame)
    ? { ...frame.body, topics: withTopicNames(state.metadata, frame.body.topics) }
    : frame.body;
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
  const group =
    findGroup(state, groupId) ?? newGroup(groupId, partitionFor(groupId, GROUP_METADATA_TOPIC, state), nowMs);
  const modern = findConsumerGroup(state, groupId);
  const error =
    partitions.length === 0
      ? 'NONE'
      : (groupError(state, groupId) ??
        transactionError ??
        (modern === null ? txnCommitError(group, commit) : txnEpochError(modern, commit)));
  if (error !== null) {
    respondToCommit({ api: commit.api, requestId, answers: responses }, error, scope);
    return state;
  }
  return changeGroup(state, group, scope, (work) => storeOffsets(work, commit));
}

/**
 * Reports a stale member epoch as ILLEGAL_GENERATION, because producers do not know member epochs
 * (OffsetMetadataManager.validateTransactionalOffsetCommit).
 */
function txnEpochError(...requested: Parameters<typeof epochError>): ErrorName | null {
  const error = epochError(...requested);
  return error === 'STALE_MEMBER_EPOCH' ? 'ILLEGAL_GENERATION' : error;
}

/** Validates the member. Old producers send no member id or generation, so they are not checked. */
function txnCommitError(group: Group, commit: Commit): ErrorName | null {
  const { generationId, memberId, groupInstanceId } = commit;
  if (generationId < 0 && group.state === 'Empty') return null;
  return generationId >= 0 || memberId !== '' || groupInstanceId !== null ? generationError(group, commit) : null;
}
