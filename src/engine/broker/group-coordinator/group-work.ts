import { applyTransition } from '../../kernel/transition-table.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { mapDelete, mapGet, mapSet } from '../../kernel/persistent-map.ts';
import { msToUs, type EpochMs } from '../../kernel/units.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import { copyBroker, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { GROUP_METADATA_TOPIC, partitionFor } from '../metadata/internal-topics.ts';
import { coordinatorError } from '../coordinators/partition-loading.ts';
import { GROUP_COORDINATOR } from '../contract/owners.ts';
import { GROUP_TRANSITIONS } from '../groups/transitions.ts';
import { copyGroup, type CommittedOffset, type Group, newGroup } from '../groups/group.ts';
import type { OffsetWrite } from '../state/group-writes.ts';
import type { GroupTrace } from '../groups/trace.ts';
import { findShareGroup } from '../shares/share-state.ts';

/** The working state of one operation on a group: a mutable copy of the group and the broker state. */
export interface GroupWork {
  state: BrokerState;
  readonly group: Mutable<Group>;
  readonly scope: BrokerScope;
}

export function findGroup(state: BrokerState, groupId: string): Group | null {
  return mapGet(state.groupCoordinator.groups, groupId) ?? null;
}

/** Returns the group, or a new one that is not stored yet. */
export function groupOrNew(state: BrokerState, groupId: string, nowMs: EpochMs): Group {
  return findGroup(state, groupId) ?? newGroup(groupId, partitionFor(groupId, GROUP_METADATA_TOPIC, state), nowMs);
}

/** Applies a change to a new or existing group and stores it. A dead group is removed. */
export function changeGroup(
  state: BrokerState,
  group: Group,
  scope: BrokerScope,
  change: (work: GroupWork) => void,
): BrokerState {
  const work: GroupWork = { state, group: copyGroup(group), scope };
  change(work);
  const { groupCoordinator } = work.state;
  const next = copyBroker(work.state);
  const groups =
    work.group.state === 'Dead'
      ? mapDelete(groupCoordinator.groups, group.groupId)
      : mapSet(groupCoordinator.groups, group.groupId, work.group as Group);
  next.groupCoordinator = {
    groups,
    configs: groupCoordinator.configs,
    realClientHosts: groupCoordinator.realClientHosts,
    expiryScheduled: groupCoordinator.expiryScheduled,
  };
  return next;
}

/**
 * Returns the reason why this broker cannot serve the group, or null if it can (GroupCoordinator.validateGroupStatus).
 */
export function groupError(state: BrokerState, groupId: string, mayBeEmpty = false): ErrorName | null {
  if (groupId === '' && !mayBeEmpty) return 'INVALID_GROUP_ID';
  return coordinatorError(state, GROUP_METADATA_TOPIC, partitionFor(groupId, GROUP_METADATA_TOPIC, state));
}

/** Changes the group's state (GroupMetadata.transitionTo). Events are named after their target state. */
export function transitionTo(
  work: GroupWork,
  event: 'EMPTY' | 'PREPARING_REBALANCE' | 'COMPLETING_REBALANCE' | 'STABLE' | 'DEAD',
): void {
  work.group.state = applyTransition(GROUP_TRANSITIONS, work.group.state, event);
  work.group.stateSinceMs = work.scope.context.nowMs;
}

export function traceGroup(work: Pick<GroupWork, 'scope'>, event: GroupTrace): void {
  work.scope.effects.push({ type: 'trace', event });
}

/**
 * The group timeouts. `session` waits for a heartbeat, `rebalance` for members to rejoin and `sync` for their SyncGroup
 * requests. Under KIP-848, `consumerSession` waits for a heartbeat and `consumerRebalance` for a member to revoke
 * partitions. `consumerJoin` and `consumerSync` wait for the requests of a classic member of such a group.
 */
export type GroupTimer =
  | 'session'
  | 'rebalance'
  | 'sync'
  | 'consumerSession'
  | 'consumerRebalance'
  | 'consumerJoin'
  | 'consumerSync';

function timerName(timer: GroupTimer, groupId: string, memberId: string): string {
  return `${timer} ${groupId.length} ${groupId}${memberId}`;
}

export function readTimerName(name: string): {
  readonly timer: string;
  readonly groupId: string;
  readonly memberId: string;
} {
  const [timer = '', length = ''] = name.split(' ', 2);
  const rest = name.slice(timer.length + length.length + 2);
  return { timer, groupId: rest.slice(0, Number(length)), memberId: rest.slice(Number(length)) };
}

export function setGroupTimer(
  scope: BrokerScope,
  of: { readonly timer: GroupTimer; readonly groupId: string; readonly memberId?: string },
  waitMs: number,
): void {
  const atUs = scope.context.nowUs + msToUs(waitMs);
  scope.effects.push({
    type: 'setTimer',
    owner: GROUP_COORDINATOR,
    name: timerName(of.timer, of.groupId, of.memberId ?? ''),
    atUs,
  });
}

export function cancelGroupTimer(
  scope: BrokerScope,
  of: { readonly timer: GroupTimer; readonly groupId: string; readonly memberId?: string },
): void {
  scope.effects.push({
    type: 'cancelTimer',
    owner: GROUP_COORDINATOR,
    name: timerName(of.timer, of.groupId, of.memberId ?? ''),
  });
}

export function traceCommit(
  work: GroupWork,
  by: Pick<OffsetWrite, 'memberId' | 'generationId'>,
  committed: readonly CommittedOffset[],
): void {
  const { group, state } = work;
  const { memberId, generationId } = by;
  const offsets = committed.map(({ topic, partition, offset }) => ({ topic, partition, offset }));
  traceGroup(work, {
    type: 'OffsetsCommitted',
    brokerId: state.identity.brokerId,
    groupId: group.groupId,
    memberId,
    generationId,
    offsets,
  });
}

/** Returns why there is no group of this type under an id. */
export function notFoundMessage(state: BrokerState, groupId: string, type: 'classic' | 'consumer' | 'share'): string {
  return `Group ${groupId} ${(findGroup(state, groupId) ?? findShareGroup(state, groupId)) === null ? 'not found' : `is not a ${type} group`}.`;
}
