import { uuidToBase64 } from '../../log/partition-metadata.ts';
import {
  type AssignedKeys,
  type ConsumerMember,
  byTopicId,
  holderOf,
  keysOf,
  namesOf,
  newConsumerMember,
} from '../groups/consumer-group.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { type ConsumerGroupWork, addAssignedMember, change } from './consumer-group-work.ts';
import { bumpGroupEpoch, preferredAssignor, refreshTopics, topicsOf, updateTarget } from './target-assignment.ts';
import { cancelGroupTimer, setGroupTimer, traceGroup } from './group-work.ts';
import { cancelMemberTimers, renewSession } from './group-timers.ts';
import { currentOf, memberTombstones } from './consumer-group-changes.ts';
import { mapGet } from '../../kernel/persistent-map.ts';
import { randomUuid } from '../../kernel/random.ts';
import { reconcileMember, type ReconcileTarget } from './reconcile-member.ts';
import { sameElements } from '../../kernel/order.ts';
import { memberName } from '../state/member-names.ts';

export function newMemberId(scope: BrokerScope): string {
  return uuidToBase64(randomUuid(() => scope.context.draw('member-id')));
}

/** Returns the state with which a member joins. A static member takes over from the holder of its instance id. */
export function joiningMember(work: ConsumerGroupWork, memberId: string, instanceId: string | null): ConsumerMember {
  const { group } = work;
  const holder = holderOf(group, instanceId);
  if (holder === undefined) return mapGet(group.members, memberId) ?? newConsumerMember(memberId);
  const target = mapGet(group.targetAssignment, holder.memberId) ?? [];
  const replaced = { ...holder, memberId, memberEpoch: 0, previousMemberEpoch: 0 };
  for (const made of memberTombstones(holder.memberId)) change(work, made);
  cancelMemberTimers(work, holder);
  addAssignedMember(work, replaced, target);
  return replaced;
}

/** Stores a member, recomputes the target assignment if necessary, and returns the member reconciled by one step. */
export function updateMember(
  work: ConsumerGroupWork,
  member: ConsumerMember,
  owned: AssignedKeys | null,
): ConsumerMember {
  const { group } = work;
  const isSame = isSameSubscription(member, mapGet(group.members, member.memberId) ?? member);
  storeMember(work, member);
  if (group.groupEpoch > group.assignmentEpoch) updateTarget(work);
  const reconciled = reconcile(work, member.memberId, {
    owned,
    unsubscribed: isSame ? [] : unsubscribedKeys(work, member),
  });
  renewSession(work, reconciled);
  return reconciled;
}

function unsubscribedKeys({ group, state }: ConsumerGroupWork, member: ConsumerMember): AssignedKeys {
  const names = topicsOf(member, state.metadata);
  const topicIds = group.topics.filter(({ topic }) => names.includes(topic)).map(({ topicId }) => topicId);
  return keysOf(byTopicId(member.assigned).filter(({ topicId }) => !topicIds.includes(topicId)));
}

/** Stores a member of either protocol, and bumps the group epoch if subscriptions changed. */
export function storeMember(work: ConsumerGroupWork, member: ConsumerMember): void {
  const { group, state } = work;
  const { memberId } = member;
  const before = mapGet(group.members, memberId);
  const assignorBefore = preferredAssignor(work);
  if (before === undefined)
    traceGroup(work, {
      type: 'GroupMemberAdded',
      brokerId: state.identity.brokerId,
      groupId: group.groupId,
      memberId,
      clientId: memberName(state, member),
    });
  else if (before.classic !== member.classic) cancelMemberTimers(work, before);
  if (before === undefined || !isSameMember(member, before)) change(work, { type: 'member', memberId, member });
  const hasNewTopics = refreshTopics(work);
  const hasNewAssignor = state.features.release !== '3.9' && preferredAssignor(work) !== assignorBefore;
  if (
    hasNewTopics ||
    hasNewAssignor ||
    group.assignmentEpoch === 0 ||
    !isSameSubscription(member, before ?? newConsumerMember(memberId))
  )
    bumpGroupEpoch(work);
}

function isSameMember(a: ConsumerMember, b: ConsumerMember): boolean {
  return (
    a.instanceId === b.instanceId &&
    a.classic === b.classic &&
    a.rackId === b.rackId &&
    a.rebalanceTimeoutMs === b.rebalanceTimeoutMs &&
    a.serverAssignor === b.serverAssignor &&
    a.clientId === b.clientId &&
    a.clientHost === b.clientHost &&
    isSameSubscription(a, b)
  );
}

function isSameSubscription(a: ConsumerMember, b: ConsumerMember): boolean {
  return a.subscribedRegex === b.subscribedRegex && sameElements(a.subscribedTopics, b.subscribedTopics);
}

/**
 * Reconciles the member and starts its rebalance timeout if it must revoke partitions
 * (GroupMetadataManager.maybeReconcile).
 */
function reconcile(
  work: ConsumerGroupWork,
  memberId: string,
  report: Pick<ReconcileTarget, 'owned' | 'unsubscribed'>,
): ConsumerMember {
  const { group, scope, state } = work;
  const { groupId, assignmentEpoch, owners } = group;
  const member = mapGet(group.members, memberId) ?? newConsumerMember(memberId);
  const next = reconcileMember(member, {
    assignmentEpoch,
    target: mapGet(group.targetAssignment, memberId) ?? [],
    owners,
    ...report,
  });
  if (next === member) return member;
  change(work, { type: 'current', memberId, current: currentOf(next) });
  const timer = { timer: 'consumerRebalance', groupId, memberId } as const;
  if (next.state === 'UNREVOKED_PARTITIONS' && next.classic === null)
    setGroupTimer(scope, timer, next.rebalanceTimeoutMs);
  else cancelGroupTimer(scope, timer);
  const isFirstReport =
    next.state !== member.state ||
    next.memberEpoch !== member.memberEpoch ||
    !sameElements(next.assigned, member.assigned);
  if (isFirstReport) traceReconciled(work, next, state.identity.brokerId);
  return next;
}

export function traceReconciled(work: ConsumerGroupWork, member: ConsumerMember, brokerId: number): void {
  const { group, scope } = work;
  const { memberId, instanceId, memberEpoch, state } = member;
  const [partitions, revoking] = [namesOf(group, member.assigned), namesOf(group, member.revoking)];
  const event = {
    type: 'GroupMemberReconciled',
    brokerId,
    groupId: group.groupId,
    memberId,
    clientId: memberName(work.state, member),
    memberEpoch,
    state,
    partitions,
    revoking,
    instanceId,
  } as const;
  scope.effects.push({ type: 'trace', event });
}
