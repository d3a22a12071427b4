import { unreachable } from '../../kernel/assert.ts';
import { mapEntries, mapHas, mapValues } from '../../kernel/persistent-map.ts';
import { msToUs, type PartitionId } from '../../kernel/units.ts';
import type { RequestFrame } from '../../protocol/wire.ts';
import { copyBroker, type BrokerState } from '../state/broker-state.ts';
import type { BrokerRequest, BrokerScope } from '../contract/contract.ts';
import type { CoordinatorAppendResult, CoordinatorPartition } from '../state/inbox.ts';
import { storedBatches } from '../coordinators/partition-loading.ts';
import { GROUP_COORDINATOR } from '../contract/owners.ts';
import { onDescribeGroups, onListGroups, onOffsetDelete } from './group-admin.ts';
import { changeGroup, findGroup, readTimerName, traceGroup, transitionTo, type GroupWork } from './group-work.ts';
import type { GroupWrite } from '../state/group-writes.ts';
import { onHeartbeat } from './heartbeat.ts';
import { onConsumerGroupDescribe } from './consumer-group-admin.ts';
import { onConsumerGroupHeartbeat } from './consumer-group-heartbeat.ts';
import { onConsumerTimer } from './leave-consumer-group.ts';
import { onJoinGroup } from './join-group.ts';
import { onLeaveGroup, onSessionTimer } from './leave-group.ts';
import { readGroups } from './load-groups.ts';
import { onOffsetCommit, onOffsetsWritten } from './offset-commit.ts';
import { onOffsetFetch } from './offset-fetch.ts';
import { removeExpiredOffsets } from './offset-removal.ts';
import { onRebalanceTimer, onSyncTimer, prepareRebalance } from './rebalance.ts';
import { onStaticMemberStored } from './static-members.ts';
import { storeGroupError } from './store-group.ts';
import { onAssignmentStored, onSyncGroup } from './sync-group.ts';
import type { ApiOf } from '../../protocol/api-handlers.ts';
import { resumeGroup, suspendGroup } from './group-timers.ts';
import { onConsumerGroupWritten } from './store-consumer-group.ts';

type GroupRequest = Extract<RequestFrame, { readonly api: ApiOf<'groupCoordinator'> }>;

export function onGroupRequest(
  state: BrokerState,
  { requestId, clientHost, frame }: Omit<BrokerRequest, 'frame' | 'type'> & { readonly frame: GroupRequest },
  scope: BrokerScope,
): BrokerState {
  switch (frame.api) {
    case 'JoinGroup':
      return onJoinGroup(state, { requestId, frame, clientHost }, scope);
    case 'SyncGroup':
      return onSyncGroup(state, requestId, frame, scope);
    case 'Heartbeat':
      return onHeartbeat(state, requestId, frame, scope);
    case 'LeaveGroup':
      return onLeaveGroup(state, requestId, frame, scope);
    case 'OffsetCommit':
      return onOffsetCommit(state, requestId, frame, scope);
    case 'OffsetFetch':
      return onOffsetFetch(state, requestId, frame, scope);
    case 'OffsetDelete':
      return onOffsetDelete(state, requestId, frame, scope);
    case 'ListGroups':
      return onListGroups(state, requestId, frame, scope);
    case 'DescribeGroups':
      return onDescribeGroups(state, requestId, frame, scope);
    case 'ConsumerGroupHeartbeat':
      return onConsumerGroupHeartbeat(state, { requestId, frame, clientHost }, scope);
    case 'ConsumerGroupDescribe':
      return onConsumerGroupDescribe(state, requestId, frame, scope);
    default:
      return unreachable(frame);
  }
}

const EXPIRY = 'delete-expired-group-metadata';

export function onGroupTimer(state: BrokerState, name: string, scope: BrokerScope): BrokerState {
  if (name === EXPIRY) {
    scheduleExpiry(state, scope);
    return removeExpiredOffsets(state, scope);
  }
  const { timer, groupId, memberId } = readTimerName(name);
  const group = findGroup(state, groupId);
  if (group === null) return state;
  return group.consumer !== null
    ? onConsumerTimer(state, { timer, groupId, memberId }, scope)
    : changeGroup(state, group, scope, (work) => onTimerOf(work, timer, memberId));
}

function onTimerOf(work: GroupWork, timer: string, memberId: string): void {
  if (timer === 'session') onSessionTimer(work, memberId);
  else if (timer === 'rebalance') onRebalanceTimer(work);
  else onSyncTimer(work);
}

function scheduleExpiry(state: BrokerState, scope: BrokerScope): void {
  const atUs = scope.context.nowUs + msToUs(state.config.groups.offsetsRetentionCheckIntervalMs);
  scope.effects.push({ type: 'setTimer', owner: GROUP_COORDINATOR, name: EXPIRY, atUs });
}

/** Handles the success or failure of one of the coordinator's writes. */
export function onGroupWritten(
  state: BrokerState,
  write: GroupWrite,
  results: readonly CoordinatorAppendResult[],
  scope: BrokerScope,
): BrokerState {
  const result = results[0];
  if (result === undefined) return state;
  if (write.type === 'offsets') return onOffsetsWritten(state, write.commit, result, scope);
  if (write.type === 'consumerGroup') return onConsumerGroupWritten(state, write.write, result, scope);
  const group = findGroup(state, write.groupId);
  if (group === null) return state;
  switch (write.type) {
    // Losing an empty generation is harmless, because the old members' sessions expire under the next coordinator.
    case 'emptyGroup':
      return state;
    case 'assignment':
      return changeGroup(state, group, scope, (work) => onAssignmentStored(work, write, result.error));
    case 'staticMember':
      return changeGroup(state, group, scope, (work) =>
        onStaticMemberStored(work, write.replaced, storeGroupError(result.error)),
      );
    default:
      return unreachable(write);
  }
}

/**
 * Loads the groups from a partition's log and gives each member one session timeout to send a heartbeat
 * (GroupCoordinator.onElection).
 */
export function loadGroups(
  state: BrokerState,
  { key, partition }: CoordinatorPartition,
  scope: BrokerScope,
): BrokerState {
  const { nowMs, codecs } = scope.context;
  const batches = storedBatches(state, key);
  let next = withExpiry(state, scope);
  for (const group of readGroups(batches, { partition, nowMs, codecs }))
    if (!mapHas(next.groupCoordinator.groups, group.groupId)) next = changeGroup(next, group, scope, onGroupLoaded);
  return next;
}

function withExpiry(state: BrokerState, scope: BrokerScope): BrokerState {
  if (state.groupCoordinator.expiryScheduled) return state;
  scheduleExpiry(state, scope);
  const next = copyBroker(state);
  next.groupCoordinator = { ...state.groupCoordinator, expiryScheduled: true };
  return next;
}

function onGroupLoaded(work: GroupWork): void {
  const { group, state } = work;
  const { groupId, consumer } = group;
  const offsets = Object.fromEntries(mapEntries(group.offsets).map(([key, { offset }]) => [key, offset]));
  traceGroup(work, {
    type: 'GroupLoaded',
    brokerId: state.identity.brokerId,
    groupId,
    generationId: consumer?.groupEpoch ?? group.generationId,
    memberCount: (consumer ?? group).members.size,
    offsets,
  });
  resumeGroup(work);
  if (group.members.size > state.config.groups.maxSize)
    prepareRebalance(work, { reason: 'overCapacity', memberId: '', clientId: '' });
}

/**
 * Unloads a partition's groups and fails their pending requests with NOT_COORDINATOR (GroupCoordinator.onResignation).
 */
export function unloadGroups(state: BrokerState, partition: PartitionId, scope: BrokerScope): BrokerState {
  let next = state;
  for (const group of mapValues(state.groupCoordinator.groups))
    if (group.partition === partition) next = changeGroup(next, group, scope, unloadGroup);
  return next;
}

function unloadGroup(work: GroupWork): void {
  suspendGroup(work, 'NOT_COORDINATOR');
  transitionTo(work, 'DEAD');
}
