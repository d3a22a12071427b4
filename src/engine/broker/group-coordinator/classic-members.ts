import { CONSUMER, classicAssignment, keysOfNamed } from './subscriptions.ts';
import { type ConsumerGroup, type ConsumerMember, holderOf } from '../groups/consumer-group.ts';
import type { ConsumerGroupResponse } from '../state/group-writes.ts';
import type { ConsumerGroupWork } from './consumer-group-work.ts';
import { type ErrorName, errorCode } from '../../protocol/errors.ts';
import { FIRST_VERSION_WITH_KNOWN_IDS, type Join, memberError } from './member-checks.ts';
import type { HeartbeatRequest } from '../../protocol/generated/heartbeat-request.ts';
import type { MemberProtocol } from '../groups/group.ts';
import type { SyncGroupRequest } from '../../protocol/generated/sync-group-request.ts';
import { type SyncGroupResponse, syncGroupResponse } from '../../protocol/generated/sync-group-response.ts';
import { canDowngrade, subscriptionOf, withClassicSettings } from './convert-group.ts';
import { cancelGroupTimer, setGroupTimer } from './group-work.ts';
import { joinGroupResponse } from '../../protocol/generated/join-group-response.ts';
import { joiningMember, newMemberId, storeMember, updateMember } from './update-member.ts';
import { mapDelete, mapGet, mapHas, mapSet, mapValues } from '../../kernel/persistent-map.ts';
import { rejectJoin } from './group-responses.ts';
import { renewSession } from './group-timers.ts';
import { memberName } from '../state/member-names.ts';

/**
 * Handles JoinGroup in a KIP-848 group. The response names no leader, because the coordinator assigns the partitions, and
 * has the member's epoch as its generation (GroupMetadataManager.classicGroupJoinToConsumerGroup).
 */
export function joinConsumerGroup(work: ConsumerGroupWork, join: Join): ConsumerGroupResponse | null {
  const { group, scope, state } = work;
  const { request, groupInstanceId } = join;
  const clientId = memberName(state, join);
  const isNew = join.memberId === '';
  const memberId = isNew ? newMemberId(scope) : join.memberId;
  const error = joinError(work, join);
  const subscription = subscriptionOf(join.protocols);
  if (error !== null || subscription === null) {
    rejectJoin(request, error === 'MEMBER_ID_REQUIRED' ? memberId : '', error ?? 'INCONSISTENT_GROUP_PROTOCOL', scope);
    return null;
  }
  const replaced = holderOf(group, groupInstanceId);
  const before = joiningMember(work, memberId, isNew ? groupInstanceId : null);
  const member = withClassicSettings(before, join, subscription);
  const { groupEpoch } = group;
  // A static member may replace the last member of the consumer protocol.
  if (replaced?.classic === null) storeMember(work, member);
  const downgrades = replaced?.classic === null && canDowngrade(work);
  const rebalances = downgrades && group.assignmentEpoch < group.groupEpoch;
  // The rebalance raises the generation instead.
  if (rebalances) group.groupEpoch = groupEpoch;
  const { memberEpoch } = rebalances
    ? member
    : updateMember(work, member, keysOfNamed(subscription.ownedPartitions, state.metadata));
  group.awaitedJoins = mapDelete(group.awaitedJoins, memberId);
  setGroupTimer(scope, { timer: 'consumerSync', groupId: group.groupId, memberId }, join.rebalanceTimeoutMs);
  if (downgrades)
    work.downgrade = { rebalance: rebalances ? { reason: 'protocolsChanged', memberId, clientId } : null };
  const body = joinGroupResponse({
    memberId,
    generationId: memberEpoch,
    protocolType: CONSUMER,
    protocolName: protocolOf(member),
  });
  return { ...request, api: 'JoinGroup', body };
}

function joinError({ group, state }: ConsumerGroupWork, join: Join): ErrorName | null {
  const { memberId, groupInstanceId } = join;
  if (!mapHas(group.members, memberId) && group.members.size >= state.config.groups.consumerMaxSize)
    return 'GROUP_MAX_SIZE_REACHED';
  const isShared = ({ name }: MemberProtocol): boolean =>
    mapValues(group.members).every(
      ({ classic }) => classic?.supportedProtocols.some((one) => one.name === name) ?? true,
    );
  if (join.protocolType !== CONSUMER || !join.protocols.some(isShared)) return 'INCONSISTENT_GROUP_PROTOCOL';
  if (groupInstanceId !== null) return memberId === '' ? null : memberError(group, join);
  return memberId === '' && join.request.version >= FIRST_VERSION_WITH_KNOWN_IDS ? 'MEMBER_ID_REQUIRED' : null;
}

function protocolOf({ classic }: ConsumerMember): string | null {
  return classic?.supportedProtocols[0]?.name ?? null;
}

/** Returns the member's current assignment (GroupMetadataManager.classicGroupSyncToConsumerGroup). */
export function syncConsumerGroup(work: ConsumerGroupWork, body: SyncGroupRequest): SyncGroupResponse {
  const { group, scope } = work;
  const { groupId, memberId, protocolType, protocolName } = body;
  const failure = (error: ErrorName): SyncGroupResponse => syncGroupResponse({ errorCode: errorCode(error) });
  const member = classicMember(group, body);
  if (typeof member === 'string') return failure(member);
  if ((protocolType ?? CONSUMER) !== CONSUMER || (protocolName !== null && protocolName !== protocolOf(member)))
    return failure('INCONSISTENT_GROUP_PROTOCOL');
  if (member.memberEpoch < group.assignmentEpoch && member.state !== 'UNREVOKED_PARTITIONS')
    return failure(awaitJoin(work, member));
  cancelGroupTimer(scope, { timer: 'consumerSync', groupId, memberId });
  renewSession(work, member);
  return syncGroupResponse({ protocolType, protocolName, assignment: classicAssignment(group, member) });
}

/**
 * Renews the member's session, and tells it to rejoin if it can take a step towards its target
 * (GroupMetadataManager.classicGroupHeartbeatToConsumerGroup). `Simplified:` if only classic members remain, a new
 * group epoch is enough, because no heartbeat would compute its target.
 */
export function heartbeatConsumerGroup(work: ConsumerGroupWork, body: HeartbeatRequest): ErrorName {
  const { group } = work;
  const member = classicMember(group, body);
  if (typeof member === 'string') return member;
  renewSession(work, member);
  const { memberId, memberEpoch, state } = member;
  const isWaiting =
    state === 'UNRELEASED_PARTITIONS' &&
    (mapGet(group.targetAssignment, memberId) ?? []).some(
      (key) => (mapGet(group.owners, key) ?? memberId) !== memberId,
    );
  const isMixed = mapValues(group.members).some(({ classic }) => classic === null);
  const epoch = isMixed ? group.assignmentEpoch : group.groupEpoch;
  return memberEpoch === epoch && (state === 'STABLE' || isWaiting) ? 'NONE' : awaitJoin(work, member);
}

function classicMember(group: ConsumerGroup, body: HeartbeatRequest): ConsumerMember | ErrorName {
  const error = memberError(group, body);
  const member = mapGet(group.members, body.memberId);
  if (error !== null || member === undefined || member.classic === null) return error ?? 'UNKNOWN_MEMBER_ID';
  return member.memberEpoch === body.generationId ? member : 'ILLEGAL_GENERATION';
}

/** Starts the member's timeout for rejoining unless it is running, and returns the error that makes it rejoin. */
function awaitJoin({ group, scope }: ConsumerGroupWork, { memberId, rebalanceTimeoutMs }: ConsumerMember): ErrorName {
  if (!mapHas(group.awaitedJoins, memberId))
    setGroupTimer(scope, { timer: 'consumerJoin', groupId: group.groupId, memberId }, rebalanceTimeoutMs);
  group.awaitedJoins = mapSet(group.awaitedJoins, memberId, true);
  return 'REBALANCE_IN_PROGRESS';
}
