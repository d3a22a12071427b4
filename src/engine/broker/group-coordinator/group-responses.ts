import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import { joinGroupResponse } from '../../protocol/generated/join-group-response.ts';
import { syncGroupResponse } from '../../protocol/generated/sync-group-response.ts';
import type { BrokerScope } from '../contract/contract.ts';
import {
  membersOf,
  NO_ASSIGNMENT,
  protocolMetadata,
  putMember,
  type Group,
  type GroupMember,
  type ParkedRequest,
} from '../groups/group.ts';
import type { GroupWork } from './group-work.ts';

const NO_GENERATION = -1;
/** In earlier versions the protocol name could not be null. */
const FIRST_VERSION_WITHOUT_PROTOCOL = 7;

/** Responds to a JoinGroup request with an error. */
export function rejectJoin(request: ParkedRequest, memberId: string, error: ErrorName, scope: BrokerScope): void {
  const protocolName = request.version < FIRST_VERSION_WITHOUT_PROTOCOL ? '' : null;
  const body = joinGroupResponse({ errorCode: errorCode(error), generationId: NO_GENERATION, protocolName, memberId });
  scope.effects.push({ type: 'respond', requestId: request.requestId, api: 'JoinGroup', body });
}

/** Responds to a JoinGroup request with the current generation. Only the leader receives the member list. */
export function acceptJoin(
  group: Group,
  join: {
    readonly request: ParkedRequest;
    readonly memberId: string;
    readonly leaderId?: string;
    readonly skipAssignment?: boolean;
  },
  scope: BrokerScope,
): void {
  const { request, memberId } = join;
  const leader = join.leaderId ?? group.leaderId ?? '';
  const members =
    leader !== memberId
      ? []
      : membersOf(group).map((member) => ({
          memberId: member.memberId,
          groupInstanceId: member.groupInstanceId,
          metadata: protocolMetadata(member, group.protocolName),
        }));
  const { generationId, protocolType, protocolName } = group;
  const body = joinGroupResponse({
    generationId,
    protocolType,
    protocolName,
    leader,
    skipAssignment: join.skipAssignment ?? false,
    memberId,
    members,
  });
  scope.effects.push({ type: 'respond', requestId: request.requestId, api: 'JoinGroup', body });
}

export function rejectSync(request: ParkedRequest, error: ErrorName, scope: BrokerScope): void {
  const body = syncGroupResponse({ errorCode: errorCode(error), assignment: NO_ASSIGNMENT });
  scope.effects.push({ type: 'respond', requestId: request.requestId, api: 'SyncGroup', body });
}

export function respondToSync(
  { protocolType, protocolName }: Group,
  request: ParkedRequest,
  assignment: Uint8Array,
  scope: BrokerScope,
): void {
  scope.effects.push({
    type: 'respond',
    requestId: request.requestId,
    api: 'SyncGroup',
    body: syncGroupResponse({ protocolType, protocolName, assignment }),
  });
}

/**
 * Fails the member's pending JoinGroup and SyncGroup requests, if any (maybeInvokeJoinCallback,
 * maybeInvokeSyncCallback).
 */
export function rejectPendingRequests(
  work: GroupWork,
  member: GroupMember,
  rejection: { readonly memberId: string; readonly error: ErrorName },
): void {
  const { join, sync } = member;
  if (join === null && sync === null) return;
  if (join !== null) rejectJoin(join, rejection.memberId, rejection.error, work.scope);
  if (sync !== null) rejectSync(sync, rejection.error, work.scope);
  putMember(work.group, { ...member, join: null, sync: null });
}
