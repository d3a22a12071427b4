import { mapGet } from '../../../kernel/persistent-map.ts';
import { msToUs, type InstantUs } from '../../../kernel/units.ts';
import { partitionKey } from '../../assignors/assignor.ts';
import { nextLookupUs } from '../state/coordinator-lookup.ts';
import { failConsumer, findCoordinator } from './coordinator-requests.ts';
import { autoCommitDueUs, maybeAutoCommit, sendCommit } from './commits.ts';
import { decodeAssignment } from '../state/consumer-protocol.ts';
import { changeMember, type GroupMember, type MemberWork } from '../state/group-member.ts';
import { assignAsLeader, onJoined, sendJoinGroup } from './join-group.ts';
import { requestRejoin } from './membership.ts';
import { usesConsumerProtocol, pollMembership } from './consumer-membership.ts';
import { releasePartitions, ownedPartitions, addAssignedPartitions } from './partitions.ts';

/**
 * Does the group work that runs only inside poll() (ConsumerCoordinator.poll). Partitions change here, never while the
 * application is processing their records.
 */
export function pollCoordinator(work: MemberWork): void {
  findCoordinator(work);
  const found = work.state.group.coordinator;
  if (found.fatalError !== null) return failConsumer(work, found.fatalError);
  if (usesConsumerProtocol(work)) return pollMembership(work);
  if (found.node === null) return;
  while (isRebalancing(work.state.group) && advance(work));
  if (!isRebalancing(work.state.group)) maybeAutoCommit(work);
}

/**
 * Returns whether poll() goes on to look up and validate positions. A classic member does so only while it has a
 * coordinator and is not rebalancing (ClassicKafkaConsumer.updateAssignmentMetadataIfNeeded).
 */
export function mayUpdatePositions(group: GroupMember | null): boolean {
  if (group === null || group.next !== null || group.settings.isManual) return true;
  return group.coordinator.node !== null && !isRebalancing(group);
}

/** Returns whether a rebalance is needed or in progress (AbstractCoordinator.rejoinNeededOrPending). */
function isRebalancing({ step, rejoinReason }: GroupMember): boolean {
  return rejoinReason !== null || step.type !== 'idle';
}

/** Runs one rebalance step. Returns false if it must wait for a response or a timer. */
function advance(work: MemberWork): boolean {
  const { step, notBeforeUs } = work.state.group;
  const { nowUs } = work.scope.context;
  if (step.type === 'synced') {
    completeJoin(work, step.assignment);
    return true;
  }
  if (notBeforeUs > nowUs) return false;
  switch (step.type) {
    case 'idle':
      beginRebalance(work);
      return true;
    case 'committing':
      if (step.state === 'sent' && step.untilUs > nowUs) return false;
      if (step.state !== 'toSend' || step.untilUs <= nowUs || !commitBeforeRebalance(work, step.untilUs))
        prepareJoin(work);
      return true;
    case 'prepared':
      sendJoinGroup(work);
      return false;
    case 'answered':
      changeMember(work, { step: { type: 'joining' } });
      onJoined(work, step.response);
      return work.state.group.coordinator.node !== null;
    case 'assigning':
      assignAsLeader(work);
      return false;
    default:
      return false;
  }
}

/** Starts a rebalance, auto-committing first so that the next owner resumes from the current positions. */
function beginRebalance(work: MemberWork): void {
  const { settings } = work.state.group;
  const untilUs = work.scope.context.nowUs + msToUs(settings.maxPollIntervalMs);
  if (settings.autoCommitIntervalMs === null || !commitBeforeRebalance(work, untilUs)) prepareJoin(work);
}

function commitBeforeRebalance(work: MemberWork, untilUs: InstantUs): boolean {
  if (sendCommit(work, 'rebalance') !== 'sent') return false;
  const revoking = work.state.group.settings.protocol === 'EAGER' ? ownedPartitions(work).map(partitionKey) : [];
  changeMember(work, { step: { type: 'committing', state: 'sent', untilUs, revoking } });
  return true;
}

/**
 * Prepares to join (ConsumerCoordinator.onJoinPrepare). An eager member revokes all partitions, while a cooperative one
 * keeps reading until it has the new assignment.
 */
function prepareJoin(work: MemberWork): void {
  const { settings, generation } = work.state.group;
  if (generation.id < 0 || generation.memberId === '') releasePartitions(work, ownedPartitions(work), 'lost');
  else if (settings.protocol === 'EAGER') releasePartitions(work, ownedPartitions(work), 'revoked');
  changeMember(work, { step: { type: 'prepared' }, isLeader: false, assignedCounts: null });
}

/**
 * Applies the new assignment (ConsumerCoordinator.onJoinComplete). A cooperative member that must revoke partitions
 * does so and triggers another rebalance.
 */
function completeJoin(work: MemberWork, bytes: Uint8Array): void {
  const { settings, generation } = work.state.group;
  changeMember(work, { step: { type: 'idle' } });
  // The leader omitted this member, so poll() throws an IllegalStateException.
  if (bytes.length === 0) return failConsumer(work, 'UNKNOWN_SERVER_ERROR');
  const assigned = decodeAssignment(bytes);
  const keys = new Set(assigned.map(partitionKey));
  const revoked = ownedPartitions(work).filter((partition) => !keys.has(partitionKey(partition)));
  changeMember(work, { lastAssignment: { generation: generation.id, partitions: assigned } });
  if (revoked.length > 0) {
    releasePartitions(work, revoked, 'revoked');
    requestRejoin(work, 'need to revoke partitions and re-join');
  }
  addAssignedPartitions(work, assigned);
  if (settings.autoCommitIntervalMs !== null)
    changeMember(work, { nextAutoCommitUs: work.scope.context.nowUs + msToUs(settings.autoCommitIntervalMs) });
  checkPartitionCounts(work);
}

/** Makes the leader trigger a rebalance when a topic's partition count has changed since the assignment. */
export function checkPartitionCounts(work: MemberWork): void {
  const { isLeader, assignedCounts, rejoinReason } = work.state.group;
  if (!isLeader || assignedCounts === null || rejoinReason !== null) return;
  const isAsAssigned = ([topic, count]: readonly [string, number]): boolean =>
    (mapGet(work.state.metadata.topics, topic)?.partitions.length ?? 0) === count;
  if (!assignedCounts.every(isAsAssigned)) requestRejoin(work, 'cached metadata has changed');
}

/** Returns the time of the next scheduled work for `pollCoordinator`. */
export function nextCoordinatorWorkUs({ group }: { readonly group: GroupMember }, nowUs: InstantUs): InstantUs {
  if (group.coordinator.node === null) return nextLookupUs(group.coordinator);
  if (!isRebalancing(group)) return autoCommitDueUs(group);
  if (group.step.type === 'committing' && group.step.state === 'sent') return group.step.untilUs;
  return group.notBeforeUs > nowUs ? group.notBeforeUs : Infinity;
}
