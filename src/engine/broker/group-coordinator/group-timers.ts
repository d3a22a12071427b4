import type { ConsumerGroupWork } from './consumer-group-work.ts';
import type { ConsumerMember } from '../groups/consumer-group.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import { type GroupTimer, type GroupWork, cancelGroupTimer, setGroupTimer } from './group-work.ts';
import { emptyMap, mapValues } from '../../kernel/persistent-map.ts';
import { membersOf, rebalanceTimeoutMs } from '../groups/group.ts';
import { rejectPendingRequests } from './group-responses.ts';
import { groupOverrides } from '../groups/group-state.ts';

/** A step on a KIP-848 group. */
type Step = Pick<ConsumerGroupWork, 'state' | 'scope' | 'group'>;

export function renewSession({ state, scope, group: { groupId } }: Step, { memberId, classic }: ConsumerMember): void {
  const override = groupOverrides(state.groupCoordinator, groupId)['consumer.session.timeout.ms'];
  const timeoutMs = classic?.sessionTimeoutMs ?? Number(override ?? state.config.groups.consumerSessionTimeoutMs);
  setGroupTimer(scope, { timer: 'consumerSession', groupId, memberId }, timeoutMs);
}

export function cancelMemberTimers({ scope, group: { groupId } }: Step, { memberId, classic }: ConsumerMember): void {
  const timers: readonly GroupTimer[] =
    classic === null ? ['consumerSession', 'consumerRebalance'] : ['consumerSession', 'consumerJoin', 'consumerSync'];
  for (const timer of timers) cancelGroupTimer(scope, { timer, groupId, memberId });
}

/** Starts the timers of a group that was loaded, converted or restored. Each member gets a full session timeout. */
export function resumeGroup({ state, scope, group }: GroupWork): void {
  const { groupId, consumer } = group;
  for (const { memberId, sessionTimeoutMs } of membersOf(group))
    setGroupTimer(scope, { timer: 'session', groupId, memberId }, sessionTimeoutMs);
  if (group.state === 'PreparingRebalance')
    setGroupTimer(scope, { timer: 'rebalance', groupId }, rebalanceTimeoutMs(group));
  if (group.pendingSyncCount > 0) setGroupTimer(scope, { timer: 'sync', groupId }, rebalanceTimeoutMs(group));
  if (consumer === null) return;
  group.consumer = { ...consumer, awaitedJoins: emptyMap() };
  for (const member of mapValues(consumer.members)) {
    renewSession({ state, scope, group: consumer }, member);
    if (member.state === 'UNREVOKED_PARTITIONS' && member.classic === null)
      setGroupTimer(
        scope,
        { timer: 'consumerRebalance', groupId, memberId: member.memberId },
        member.rebalanceTimeoutMs,
      );
  }
}

/** Cancels a group's timers, and fails its pending JoinGroup and SyncGroup requests. */
export function suspendGroup(work: GroupWork, error: ErrorName): void {
  const { state, scope, group } = work;
  const { groupId, consumer } = group;
  if (consumer !== null) {
    for (const member of mapValues(consumer.members)) cancelMemberTimers({ state, scope, group: consumer }, member);
    return;
  }
  for (const member of membersOf(group)) {
    const { memberId } = member;
    rejectPendingRequests(work, member, { memberId, error });
    cancelGroupTimer(scope, { timer: 'session', groupId, memberId });
  }
  cancelGroupTimer(scope, { timer: 'rebalance', groupId });
  cancelGroupTimer(scope, { timer: 'sync', groupId });
}
