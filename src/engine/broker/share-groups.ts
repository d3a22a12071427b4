import { assert, unreachable, required } from '../kernel/assert.ts';
import { isHandledBy } from '../protocol/api-handlers.ts';
import type { DeleteGroupsRequest } from '../protocol/generated/delete-groups-request.ts';
import type { BrokerInput, BrokerScope, BrokerRequest } from './contract/contract.ts';
import { SHARE_GROUPS } from './contract/owners.ts';
import { changeShareState, type ShareWork, type ShareTimer } from './coordinators/share-work.ts';
import { deleteConsumerGroups } from './group-coordinator/group-admin.ts';
import { onPersisterInput, runPersister } from './share-coordinator/persister.ts';
import { pruneStateLog, sendStateReply } from './share-coordinator/state-log.ts';
import { onShareStateRequest } from './share-coordinator/state-requests.ts';
import {
  onShareLeaderRequest,
  onLockTimer,
  onShareFetchTimer,
  onShareStateRead,
  onShareStateWritten,
} from './share-leader/share-requests.ts';
import { onShareConnectionClosed } from './share-leader/share-sessions.ts';
import { onDescribeShareGroupOffsets, continueOffsetsQuery } from './share-membership/describe-share-offsets.ts';
import {
  onShareGroupDescribe,
  onAlterShareGroupOffsets,
  onDeleteShareGroupOffsets,
} from './share-membership/share-group-admin.ts';
import { onShareGroupHeartbeat, removeShareMember } from './share-membership/share-heartbeat.ts';
import { deleteShareGroups, onShareGroupStored, onGroupStatePersisted } from './share-membership/store-share-group.ts';
import { findShareGroup, type ShareWrite, type PersisterPurpose, type StateResult } from './shares/share-state.ts';
import type { BrokerState } from './state/broker-state.ts';
import type { CoordinatorAppendResult } from './state/inbox.ts';

type ShareInput = Extract<
  BrokerInput,
  { type: 'request' | 'clientDisconnected' | 'timer' | 'connected' | 'received' | 'closed' }
>;

export function onShareInput(state: BrokerState, input: ShareInput, scope: BrokerScope): BrokerState {
  return changeShareState(state, scope, (work) => {
    if (input.type === 'request') onShareRequest(work, input);
    else if (input.type === 'clientDisconnected') onShareConnectionClosed(work, input.connection);
    else if (input.type === 'timer' && input.owner === SHARE_GROUPS) onShareTimer(work, input.name);
    else onPersisterInput(work, input);
  });
}

/** Passes a request about share groups to the group coordinator, the leader or the share coordinator. */
function onShareRequest(work: ShareWork, request: BrokerRequest): void {
  const { requestId, frame } = request;
  if (isHandledBy(frame, 'shareCoordinator')) return onShareStateRequest(work, requestId, frame);
  if (frame.api === 'DeleteGroups') return onDeleteGroups(work, requestId, frame.body);
  assert(isHandledBy(frame, 'shareGroups'), 'a request for the broker');
  switch (frame.api) {
    case 'ShareFetch':
    case 'ShareAcknowledge':
      return onShareLeaderRequest(work, requestId, frame);
    case 'ShareGroupHeartbeat':
      return onShareGroupHeartbeat(work, request, frame);
    case 'ShareGroupDescribe':
      return onShareGroupDescribe(work, requestId, frame.body);
    case 'DescribeShareGroupOffsets':
      return onDescribeShareGroupOffsets(work, requestId, frame.body);
    case 'AlterShareGroupOffsets':
      return onAlterShareGroupOffsets(work, requestId, frame.body);
    case 'DeleteShareGroupOffsets':
      return onDeleteShareGroupOffsets(work, requestId, frame.body);
    default:
      return unreachable(frame);
  }
}

/** Handles DeleteGroups for groups of every type. Only share groups make the response wait. */
function onDeleteGroups(work: ShareWork, requestId: number, { groupsNames }: DeleteGroupsRequest): void {
  const groupIds = [...new Set(groupsNames)];
  const remaining = groupIds.filter((groupId) => findShareGroup(work, groupId) !== null);
  const { state, results } = deleteConsumerGroups(
    work.state,
    groupIds.filter((groupId) => !remaining.includes(groupId)),
    work.scope,
  );
  work.state = state;
  deleteShareGroups(work, { requestId, api: 'DeleteGroups', body: { throttleTimeMs: 0, results }, remaining });
}

function onShareTimer(work: ShareWork, name: string): void {
  const timer = JSON.parse(name) as ShareTimer;
  switch (timer[0]) {
    case 'member':
      return removeShareMember(work, { groupId: timer[1], memberId: timer[2] }, null);
    case 'lock':
      return onLockTimer(work, timer[1]);
    case 'fetch':
      return onShareFetchTimer(work, timer[1]);
    case 'prune':
      return pruneStateLog(work, timer[1]);
    case 'retry':
      return runPersister(work);
    default:
      return unreachable(timer);
  }
}

export function onShareAppended(work: ShareWork, write: ShareWrite, results: readonly CoordinatorAppendResult[]): void {
  if (write.type === 'state') sendStateReply(work, write.reply, results);
  else onShareGroupStored(work, write.task, required(results[0], 'a result').error);
}

export function onSharePersisted(work: ShareWork, purpose: PersisterPurpose, results: readonly StateResult[]): void {
  switch (purpose.type) {
    case 'load':
      return onShareStateRead(work, purpose.loadId, required(results[0], 'a result'));
    case 'write':
      return onShareStateWritten(work, purpose, required(results[0], 'a result'));
    case 'group':
      return onGroupStatePersisted(work, purpose.task, results);
    case 'offsets':
      return continueOffsetsQuery(work, purpose, results);
    default:
      return unreachable(purpose);
  }
}
