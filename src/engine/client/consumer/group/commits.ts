import { assignFields } from '../../../kernel/mutable.ts';
import { mapGet, mapValues } from '../../../kernel/persistent-map.ts';
import { msToUs, type InstantUs } from '../../../kernel/units.ts';
import { errorName, type ErrorName } from '../../../protocol/errors.ts';
import {
  offsetCommitRequest,
  offsetCommitRequestOffsetCommitRequestPartition,
  type OffsetCommitRequestOffsetCommitRequestTopic,
} from '../../../protocol/generated/offset-commit-request.ts';
import type { OffsetCommitResponse } from '../../../protocol/generated/offset-commit-response.ts';
import { partitionKey } from '../../assignors/assignor.ts';
import { copyConsumed } from '../state/consumer-state.ts';
import { putPartition } from '../state/put-partition.ts';
import {
  sendToCoordinator,
  failConsumer,
  generationTag,
  memberTraceFields,
  traceMember,
  identifyTopics,
} from './coordinator-requests.ts';
import {
  changeMember,
  isSameGeneration,
  type Commit,
  type CommittedOffset,
  type GroupMember,
  type MemberWork,
} from '../state/group-member.ts';
import { endCommit, failCommit } from './commit-outcome.ts';
import { loseCoordinator, onGenerationLost, requestRejoin } from './membership.ts';
import { requestUpdate } from '../../shared/metadata.ts';

/** Returns the position of each partition that has a valid one (SubscriptionState.allConsumed). */
export function allConsumed(work: MemberWork): CommittedOffset[] {
  const offsets: CommittedOffset[] = [];
  for (const { topic, partition, status, position, positionEpoch } of mapValues(work.state.partitions))
    if (status === 'fetching' && position !== null)
      offsets.push({ topic, partition, offset: position, leaderEpoch: positionEpoch });
  return offsets;
}

/** Commits the given offsets, which default to the current positions. Returns `sent` or the reason for not sending. */
export function sendCommit(
  work: MemberWork,
  by: Commit['by'],
  offsets: readonly CommittedOffset[] = allConsumed(work),
): 'sent' | 'nothingToCommit' | 'noGeneration' | 'noCoordinator' {
  const { settings, generation, state, coordinator, commits, next } = work.state.group;
  if (offsets.length === 0) return 'nothingToCommit';
  if (coordinator.node === null) return 'noCoordinator';
  // Under KIP-848 the coordinator decides. It accepts a commit without an epoch if the group has no members.
  if (state !== 'STABLE' && !settings.isManual && next === null) {
    // This is the exception that commitSync() throws and that an auto-commit logs.
    traceMember(work, {
      type: 'CommitFailed',
      ...memberTraceFields(work),
      error: state === 'UNJOINED' ? 'CommitFailedException' : 'RebalanceInProgressException',
    });
    return 'noGeneration';
  }
  const tag = `${generationTag(generation)} ${by} ${work.state.nextTag}`;
  work.state.nextTag += 1;
  changeMember(work, { commits: [...commits, { tag, generation, offsets, by }] });
  const { topics, version } = identifyTopics(work, byTopic(offsets));
  const body = offsetCommitRequest({
    groupId: settings.groupId,
    generationIdOrMemberEpoch: generation.id,
    memberId: generation.memberId,
    groupInstanceId: settings.instanceId,
    topics,
  });
  sendToCoordinator(work, { api: 'OffsetCommit', version, body, tag });
  return 'sent';
}

function byTopic(offsets: readonly CommittedOffset[]): Omit<OffsetCommitRequestOffsetCommitRequestTopic, 'topicId'>[] {
  const topics = new Map<string, ReturnType<typeof offsetCommitRequestOffsetCommitRequestPartition>[]>();
  for (const {
    topic,
    partition: partitionIndex,
    offset: committedOffset,
    leaderEpoch: committedLeaderEpoch,
  } of offsets) {
    const partitions = topics.get(topic) ?? [];
    partitions.push(
      offsetCommitRequestOffsetCommitRequestPartition({
        partitionIndex,
        committedOffset,
        committedLeaderEpoch,
        committedMetadata: '',
      }),
    );
    topics.set(topic, partitions);
  }
  return [...topics].map(([name, partitions]) => ({ name, partitions }));
}

/**
 * Returns the time of the next periodic commit. With `group.protocol=consumer`, only one is in flight at a time
 * (AutoCommitState.shouldAutoCommit).
 */
export function autoCommitDueUs({ settings, commits, nextAutoCommitUs }: GroupMember): InstantUs {
  const isWaiting = settings.groupProtocol === 'consumer' && commits.length > 0;
  return settings.autoCommitIntervalMs === null || isWaiting ? Infinity : nextAutoCommitUs;
}

/** Sends an auto-commit from poll() once `auto.commit.interval.ms` has elapsed. */
export function maybeAutoCommit(work: MemberWork): void {
  const { settings } = work.state.group;
  const { nowUs } = work.scope.context;
  if (settings.autoCommitIntervalMs === null || autoCommitDueUs(work.state.group) > nowUs) return;
  changeMember(work, { nextAutoCommitUs: nowUs + msToUs(settings.autoCommitIntervalMs) });
  sendCommit(work, 'interval');
}

export function onCommitted(work: MemberWork, tag: string, response: OffsetCommitResponse): void {
  const commit = work.state.group.commits.find((each) => each.tag === tag);
  if (commit === undefined) return;
  changeMember(work, { commits: work.state.group.commits.filter((each) => each !== commit) });
  const rejected = response.topics.flatMap(({ partitions }) => partitions).find(({ errorCode }) => errorCode !== 0);
  if (rejected !== undefined) return onCommitRejected(work, commit, errorName(rejected.errorCode));
  for (const committed of commit.offsets) {
    const part = mapGet(work.state.partitions, partitionKey(committed));
    if (part !== undefined) putPartition(work, assignFields(copyConsumed(part), { committed: committed.offset }));
  }
  traceMember(work, {
    type: 'PositionsCommitted',
    when: work.state.config.commit ?? 'auto',
    ...memberTraceFields(work),
    offsets: commit.offsets.map(({ topic, partition, offset }) => ({ topic, partition, offset })),
  });
  endCommit(work, commit, null);
}

/** Handles a rejected commit (ConsumerCoordinator.OffsetCommitResponseHandler). */
function onCommitRejected(work: MemberWork, commit: Commit, error: ErrorName): void {
  const { generation, state, next } = work.state.group;
  const isPresent = isSameGeneration(commit.generation, generation);
  if (error === 'COORDINATOR_NOT_AVAILABLE' || error === 'NOT_COORDINATOR' || error === 'REQUEST_TIMED_OUT')
    loseCoordinator(work, error);
  if (error === 'UNKNOWN_TOPIC_ID') work.state.metadata = requestUpdate(work.state.metadata);
  // Under KIP-848 only heartbeats change the membership (CommitRequestManager), and assign() involves none.
  if (next !== null || work.state.group.settings.isManual)
    return failCommit(work, commit, error, isCommitFailed(error, commit) ? 'CommitFailedException' : error);
  if (error === 'REBALANCE_IN_PROGRESS') requestRejoin(work, 'offset commit failed since group is already rebalancing');
  const isOut = error === 'UNKNOWN_MEMBER_ID' || error === 'ILLEGAL_GENERATION';
  // A member that is already rejoining does not need to reset its generation.
  const isExpelled = isOut && (isPresent || state !== 'PREPARING_REBALANCE');
  if (isExpelled) onGenerationLost(work, error, 'OFFSET_COMMIT');
  if (error === 'FENCED_INSTANCE_ID' && isPresent) failConsumer(work, error);
  const thrown = isExpelled
    ? 'CommitFailedException'
    : isOut || error === 'REBALANCE_IN_PROGRESS'
      ? 'RebalanceInProgressException'
      : error;
  failCommit(work, commit, error, thrown);
}

/**
 * Returns whether an error maps to CommitFailedException. A stale member epoch does so only for commitSync()
 * (CommitRequestManager.commitSyncExceptionForError).
 */
function isCommitFailed(error: ErrorName, { by }: Commit): boolean {
  return (
    error === 'UNKNOWN_MEMBER_ID' ||
    error === 'FENCED_INSTANCE_ID' ||
    (error === 'STALE_MEMBER_EPOCH' && by === 'application')
  );
}
