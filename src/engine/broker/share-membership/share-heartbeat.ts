import { required } from '../../kernel/assert.ts';
import { hashString } from '../../kernel/hash.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { compareStrings, sameElements } from '../../kernel/order.ts';
import { partitionName } from '../../kernel/partition-name.ts';
import { mapGet, mapSet, mapHas, mapValues, mapFrom, mapDelete } from '../../kernel/persistent-map.ts';
import { elapsedMs, type PartitionId } from '../../kernel/units.ts';
import { errorName } from '../../protocol/errors.ts';
import type { ShareGroupHeartbeatRequest } from '../../protocol/generated/share-group-heartbeat-request.ts';
import { shareGroupHeartbeatResponse } from '../../protocol/generated/share-group-heartbeat-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerRequest } from '../contract/contract.ts';
import {
  type ShareWork,
  shareGroupConfig,
  traceShare,
  brokerNumber,
  setShareTimer,
  deadlineIn,
  recordsToLoad,
} from '../coordinators/share-work.ts';
import { findGroup } from '../group-coordinator/group-work.ts';
import { byTopicId, type AssignedKeys, assignedKey } from '../groups/consumer-group.ts';
import { type TopicMetadata, findTopic } from '../metadata/metadata-cache.ts';
import { newShareMember, type ShareGroup, type ShareMember } from '../shares/share-group.ts';
import {
  type ShareError,
  shareError,
  type PersisterCall,
  type ShareGroupReply,
  findShareGroup,
} from '../shares/share-state.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { CoordinatorPartition } from '../state/inbox.ts';
import { namedTopics, readShareGroups } from './share-group-records.ts';
import { assignShares } from './simple-assignor.ts';
import { lookUpShareGroup, finishGroupTask, storeShareGroup, whileInitializing } from './store-share-group.ts';
import { isShareMemberId } from '../../protocol/share-protocol.ts';
import { memberName } from '../state/member-names.ts';

const LEAVE_EPOCH = -1;

/** Handles ShareGroupHeartbeat. Members do not own partitions, so each gets its new assignment without revoking anything. */
export function onShareGroupHeartbeat(
  work: ShareWork,
  { requestId, clientHost }: BrokerRequest,
  { api, body, clientId }: RequestFrameOf<'ShareGroupHeartbeat'>,
): void {
  const { groupId, memberId, memberEpoch, subscribedTopicNames } = body;
  const reply = { requestId, api, body: shareGroupHeartbeatResponse({ memberId, memberEpoch }) };
  const before = validateRequest(body) ?? lookUpShareGroup(work, groupId, memberEpoch === 0 ? 'create' : 'fail');
  if ('errorCode' in before) {
    const isMissing =
      memberEpoch > 0 &&
      errorName(before.errorCode) === 'GROUP_ID_NOT_FOUND' &&
      findGroup(work.state, groupId) === null;
    return finishGroupTask(
      work,
      { groupId, reply },
      isMissing ? { ...before, errorMessage: `Share group ${groupId} not found.` } : before,
    );
  }
  const error = validateMember(work.state, before, body);
  if (error !== null) return finishGroupTask(work, { groupId, reply }, error);
  if (memberEpoch === LEAVE_EPOCH) return removeShareMember(work, body, reply);
  const known = mapGet(before.members, memberId) ?? newShareMember(memberId);
  const updated = {
    ...known,
    clientId,
    clientHost: `/${clientHost}`,
    rackId: body.rackId ?? known.rackId,
    subscribedTopicNames: [...new Set(subscribedTopicNames ?? known.subscribedTopicNames)].sort(compareStrings),
  };
  const group = { ...before, members: mapSet(before.members, memberId, updated) };
  const topics = subscribedMetadata(work.state, group);
  group.metadataHash = hashOf(topics);
  const assignable = assignableKeys(group, topics);
  if (
    !sameElements(known.subscribedTopicNames, updated.subscribedTopicNames) ||
    group.metadataHash !== before.metadataHash ||
    hasUnassigned(before, assignable)
  )
    group.groupEpoch++;
  maybeAssign(work, group, assignable);
  const member = reconcile(group, memberId, assignable);
  const calls = initializations(work, group, topics);
  const assignment =
    subscribedTopicNames !== null || !sameElements(known.assigned, member.assigned)
      ? { topicPartitions: byTopicId(member.assigned) }
      : null;
  const response = {
    ...reply.body,
    memberEpoch: member.memberEpoch,
    heartbeatIntervalMs: shareGroupConfig(work.state, groupId, 'share.heartbeat.interval.ms'),
    assignment,
  };
  renewMember(work, groupId, member);
  if (
    !storeShareGroup(work, whileInitializing(work, group, calls), {
      groupId,
      calls,
      reply: { ...reply, body: response },
    })
  )
    return;
  if (!mapHas(before.members, memberId))
    traceShare(work, {
      type: 'ShareMemberJoined',
      brokerId: work.state.identity.brokerId,
      groupId,
      memberId,
      clientId: memberName(work.state, updated),
    });
  if (group.assignmentEpoch !== before.assignmentEpoch) traceAssignment(work, group);
}

function validateRequest({
  groupId,
  memberId,
  memberEpoch,
  rackId,
  subscribedTopicNames,
}: ShareGroupHeartbeatRequest): ShareError | null {
  if (!isShareMemberId(memberId)) return shareError('INVALID_REQUEST', null);
  for (const [name, value] of Object.entries({ MemberId: memberId, GroupId: groupId, RackId: rackId }))
    if (value?.trim() === '') return shareError('INVALID_REQUEST', `${name} can't be empty.`);
  if (memberEpoch === 0 && (subscribedTopicNames ?? []).length === 0)
    return shareError('INVALID_REQUEST', 'SubscribedTopicNames must be set in first request.');
  return memberEpoch < LEAVE_EPOCH ? shareError('INVALID_REQUEST', 'MemberEpoch is invalid.') : null;
}

function validateMember(
  state: BrokerState,
  { members }: ShareGroup,
  { groupId, memberId, memberEpoch }: ShareGroupHeartbeatRequest,
): ShareError | null {
  const member = mapGet(members, memberId);
  if (member === undefined) {
    const maxSize = brokerNumber(state, 'group.share.max.size');
    if (memberEpoch >= 0 && members.size >= maxSize)
      return shareError(
        'GROUP_MAX_SIZE_REACHED',
        `The share group has reached its maximum capacity of ${maxSize} members.`,
      );
    return memberEpoch === 0
      ? null
      : shareError('UNKNOWN_MEMBER_ID', `Member ${memberId} is not a member of group ${groupId}.`);
  }
  // The previous epoch is accepted because a response can be lost.
  if (memberEpoch <= 0 || memberEpoch === member.memberEpoch || memberEpoch === member.previousMemberEpoch) return null;
  const [relation, detail] =
    memberEpoch > member.memberEpoch
      ? ['greater', '']
      : ['smaller', `, and it does not match the previous member epoch (${member.previousMemberEpoch})`];
  return shareError(
    'FENCED_MEMBER_EPOCH',
    `The share group member has a ${relation} member epoch (${memberEpoch}) than the one known by the group coordinator (${member.memberEpoch})${detail}. The member must abandon all its partitions and rejoin.`,
  );
}

function subscribedMetadata(
  { metadata }: BrokerState,
  { members }: Pick<ShareGroup, 'members'>,
): readonly TopicMetadata[] {
  return [...new Set(mapValues(members).flatMap(({ subscribedTopicNames }) => subscribedTopicNames))]
    .sort(compareStrings)
    .flatMap((topic) => findTopic(metadata, topic) ?? []);
}

/** `Simplified:` Kafka uses another hash function, and includes the racks of the replicas. */
function hashOf(topics: readonly TopicMetadata[]): number {
  return hashString(topics.map(({ topicId, partitionCount }) => `${topicId}:${partitionCount}`).join());
}

type KeysByTopic = ReadonlyMap<string, AssignedKeys>;

function assignableKeys(group: ShareGroup, topics: readonly TopicMetadata[]): KeysByTopic {
  const initialized = new Set(group.initialized);
  return new Map(
    topics.map(({ topic, topicId, partitionCount }) => [
      topic,
      Array.from({ length: partitionCount }, (_, partition) => assignedKey(topicId, partition)).filter((key) =>
        initialized.has(key),
      ),
    ]),
  );
}

/** Returns whether partitions were initialized after the current assignment was computed. */
function hasUnassigned(group: ShareGroup, assignable: KeysByTopic): boolean {
  const assigned = new Set(mapValues(group.members).flatMap(({ target }) => target));
  return group.assignmentEpoch >= group.groupEpoch && [...assignable.values()].flat().some((key) => !assigned.has(key));
}

function maybeAssign({ state, scope }: ShareWork, group: Mutable<ShareGroup>, assignable: KeysByTopic): void {
  const { nowMs } = scope.context;
  if (
    group.assignmentEpoch >= group.groupEpoch ||
    elapsedMs(group.assignedMs, nowMs) < shareGroupConfig(state, group.groupId, 'share.assignment.interval.ms')
  )
    return;
  const members = mapValues(group.members);
  const targets = assignShares(members, assignable);
  group.members = mapFrom(
    members.map((member) => [member.memberId, { ...member, target: targets.get(member.memberId) ?? [] }]),
  );
  group.assignmentEpoch = group.groupEpoch;
  group.assignedMs = nowMs;
}

/** Moves a member to its target, without the topics to which it no longer subscribes. */
function reconcile(group: Mutable<ShareGroup>, memberId: string, assignable: KeysByTopic): ShareMember {
  const member = required(mapGet(group.members, memberId), 'a member');
  const subscribed = new Set(member.subscribedTopicNames.flatMap((topic) => assignable.get(topic) ?? []));
  const reconciled = {
    ...member,
    assigned: member.target.filter((key) => subscribed.has(key)),
    memberEpoch: group.assignmentEpoch,
    previousMemberEpoch: member.memberEpoch === group.assignmentEpoch ? member.previousMemberEpoch : member.memberEpoch,
  };
  group.members = mapSet(group.members, memberId, reconciled);
  return reconciled;
}

/** Returns the calls for the partitions without state. One that was added to a known topic is read from its beginning. */
function initializations(
  { state, scope }: ShareWork,
  group: ShareGroup,
  topics: readonly TopicMetadata[],
): readonly PersisterCall[] {
  const isOverdue =
    elapsedMs(group.initializingSinceMs, scope.context.nowMs) >=
    brokerNumber(state, 'group.share.initialize.retry.interval.ms');
  const covered = new Set([...group.initialized, ...(isOverdue ? [] : group.initializing)]);
  const known = byTopicId([...covered]).map(({ topicId }) => topicId);
  return topics
    .flatMap(({ topicId, partitionCount }) =>
      Array.from({ length: partitionCount }, (_, partition): PersisterCall => ({
        api: 'InitializeShareGroupState',
        groupId: group.groupId,
        topicId,
        partition,
        stateEpoch: group.groupEpoch,
        startOffset: known.includes(topicId) ? 0 : -1,
      })),
    )
    .filter(({ topicId, partition }) => !covered.has(assignedKey(topicId, partition)));
}

function traceAssignment(work: ShareWork, { groupId, groupEpoch, members }: ShareGroup): void {
  const { identity, metadata } = work.state;
  const assignment = mapValues(members).map((member) => ({
    memberId: member.memberId,
    clientId: memberName(work.state, member),
    partitions: namedTopics(metadata, member.target).flatMap(({ topicName, partitions }) =>
      partitions.map((partition) => partitionName(topicName, partition)),
    ),
  }));
  traceShare(work, { type: 'ShareGroupAssigned', brokerId: identity.brokerId, groupId, groupEpoch, assignment });
}

function renewMember(work: ShareWork, groupId: string, { memberId }: ShareMember): void {
  setShareTimer(
    work,
    ['member', groupId, memberId],
    deadlineIn(work, shareGroupConfig(work.state, groupId, 'share.session.timeout.ms')),
  );
}

/** Removes a member that left or, without a reply, whose session expired. Its locks are not affected. */
export function removeShareMember(
  work: ShareWork,
  { groupId, memberId }: { readonly groupId: string; readonly memberId: string },
  reply: ShareGroupReply | null,
): void {
  const group = findShareGroup(work.state, groupId);
  const member = group === null ? undefined : mapGet(group.members, memberId);
  if (group === null || member === undefined) return;
  const members = mapDelete(group.members, memberId);
  const groupEpoch = group.groupEpoch + 1;
  const after = {
    ...group,
    members,
    groupEpoch,
    metadataHash: hashOf(subscribedMetadata(work.state, { members })),
    ...(members.size === 0 ? { assignmentEpoch: groupEpoch, assignedMs: 0 } : {}),
  };
  if (!storeShareGroup(work, after, { groupId, calls: [], reply })) return renewMember(work, groupId, member);
  setShareTimer(work, ['member', groupId, memberId], Infinity);
  traceShare(work, {
    type: 'ShareMemberRemoved',
    brokerId: work.state.identity.brokerId,
    groupId,
    memberId,
    clientId: memberName(work.state, member),
    reason: reply === null ? 'sessionExpired' : 'left',
  });
}

/** Loads the share groups of a `__consumer_offsets` partition, and gives each member a full session timeout. */
export function loadShareGroups(work: ShareWork, loaded: CoordinatorPartition): void {
  for (const group of readShareGroups(recordsToLoad(work, loaded), loaded.partition, work.scope.context.nowMs)) {
    work.share.groups = mapSet(work.share.groups, group.groupId, group);
    for (const member of mapValues(group.members)) renewMember(work, group.groupId, member);
  }
}

export function unloadShareGroups({ share }: ShareWork, partition: PartitionId): void {
  for (const group of mapValues(share.groups))
    if (group.partition === partition) share.groups = mapDelete(share.groups, group.groupId);
}
