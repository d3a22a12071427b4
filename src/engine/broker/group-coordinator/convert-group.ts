import type { RecordToWrite } from '../../protocol/record-batch.ts';
import type { BrokerState } from '../state/broker-state.ts';
import { CONSUMER, classicAssignment, isConsumerGroup, keysOfNamed, subscribedTopics } from './subscriptions.ts';
import {
  type ConsumerGroup,
  type ConsumerMember,
  assignedInEpoch,
  newConsumerMember,
} from '../groups/consumer-group.ts';
import { type ConsumerGroupWork, addAssignedMember, change } from './consumer-group-work.ts';
import {
  type ConsumerProtocolSubscription,
  consumerProtocolSubscriptionCodec,
} from '../../protocol/generated/consumer-protocol-subscription.ts';
import {
  type Group,
  type GroupMember,
  type MemberProtocol,
  membersOf,
  newGroup,
  putMember,
  replaceMembership,
  selectProtocol,
} from '../groups/group.ts';
import { type GroupWork, traceGroup } from './group-work.ts';
import type { Join } from './member-checks.ts';
import type { MetadataCache } from '../metadata/metadata-cache.ts';
import { type RebalanceCause, prepareRebalance } from './rebalance.ts';
import { appendTombstones } from './store-group.ts';
import { assert, required } from '../../kernel/assert.ts';
import { consumerGroupKeys } from './consumer-group-changes.ts';
import {
  consumerProtocolAssignment,
  consumerProtocolAssignmentCodec,
} from '../../protocol/generated/consumer-protocol-assignment.ts';
import { groupRecord, tombstone } from './group-records.ts';
import { mapGet, mapValues } from '../../kernel/persistent-map.ts';
import { refreshTopics } from './target-assignment.ts';
import { resumeGroup, suspendGroup } from './group-timers.ts';
import { decodeOrNull } from '../../protocol/stored-record.ts';

/** Returns why a classic group cannot become a KIP-848 group, or null (GroupMetadataManager.validateOnlineUpgrade). */
export function upgradeObstacle({ config, metadata }: BrokerState, group: Group): string | null {
  if (group.state === 'Empty') return null;
  if (!config.groups.allowsUpgrade) return 'online upgrade is disabled';
  if (!isConsumerGroup(group)) return 'the group does not use the consumer embedded protocol';
  if (group.members.size > config.groups.consumerMaxSize)
    return 'the group size exceeds the consumer group maximum size';
  return (
    membersOf(group)
      .map((member) => upgradedMember(group, member, metadata))
      .find((result) => typeof result === 'string') ?? null
  );
}

/** Returns a classic member as a member of a KIP-848 group, or the reason why it cannot be one. */
function upgradedMember(
  { generationId }: Group,
  member: GroupMember,
  metadata: MetadataCache,
): ConsumerMember | string {
  const subscription = subscriptionOf(member.protocols);
  const assignment =
    member.assignment.length === 0
      ? consumerProtocolAssignment()
      : decodeOrNull(consumerProtocolAssignmentCodec, member.assignment);
  if (subscription === null || assignment === null) return 'the embedded consumer protocol is malformed';
  if ((assignment.userData?.length ?? 0) > 0) return 'an unsupported custom assignor is in use';
  const assigned = keysOfNamed(assignment.assignedPartitions, metadata);
  return {
    ...withClassicSettings(newConsumerMember(member.memberId), member, subscription),
    memberEpoch: generationId,
    previousMemberEpoch: generationId,
    assigned,
    assignmentEpochs: assignedInEpoch(assigned, generationId),
  };
}

/** Returns the subscription in a member's preferred protocol, or null if it is malformed. */
export function subscriptionOf([first]: readonly MemberProtocol[]): ConsumerProtocolSubscription | null {
  return first === undefined ? null : decodeOrNull(consumerProtocolSubscriptionCodec, first.metadata);
}

/** Returns the member with the settings that it sent in JoinGroup. */
export function withClassicSettings(
  member: ConsumerMember,
  settings: Join | GroupMember,
  { topics, rackId }: ConsumerProtocolSubscription,
): ConsumerMember {
  return {
    ...member,
    instanceId: settings.groupInstanceId ?? member.instanceId,
    rackId,
    clientId: settings.clientId,
    clientHost: settings.clientHost,
    rebalanceTimeoutMs: settings.rebalanceTimeoutMs,
    subscribedTopics: [...topics].sort((a, b) => (a < b ? -1 : 1)),
    subscribedRegex: '',
    classic: { sessionTimeoutMs: settings.sessionTimeoutMs, supportedProtocols: settings.protocols },
  };
}

/**
 * Moves a classic group's members, if any, into the new KIP-848 group of `work`. They keep their partitions, and their
 * generation becomes the epoch (ConsumerGroup.fromClassicGroup).
 */
export function upgradeGroup(entry: GroupWork, work: ConsumerGroupWork): void {
  const { group, state, scope } = entry;
  const { groupId, partition, protocolType, generationId: epoch } = group;
  if (group.members.size === 0) work.group.groupEpoch = state.features.release === '3.9' ? 0 : 1;
  else {
    change(work, { type: 'groupEpoch', epoch });
    change(work, { type: 'assignmentEpoch', epoch });
    for (const classic of membersOf(group)) {
      const member = upgradedMember(group, classic, state.metadata);
      assert(typeof member !== 'string', 'a member that can be upgraded');
      addAssignedMember(work, member, member.assigned);
    }
    refreshTopics(work);
  }
  replaceMembership(group, newGroup(groupId, partition, scope.context.nowMs));
  group.consumer = work.group;
  resumeGroup(entry);
  if (protocolType === null)
    traceGroup(entry, { type: 'ConsumerGroupCreated', brokerId: state.identity.brokerId, groupId });
  else traceConversion(entry);
}

/** Returns whether only classic members remain, and may form a classic group. */
export function canDowngrade({ group: { members }, state }: ConsumerGroupWork): boolean {
  const { allowsDowngrade, maxSize } = state.config.groups;
  return (
    allowsDowngrade &&
    members.size > 0 &&
    members.size <= maxSize &&
    mapValues(members).every(({ classic }) => classic !== null)
  );
}

/**
 * Turns a KIP-848 group of classic members into a classic group, whose generation is the group epoch. Returns the
 * records to write (GroupMetadataManager.convertToClassicGroup).
 */
export function downgradeGroup(
  entry: GroupWork,
  consumer: ConsumerGroup,
  rebalance: RebalanceCause | null,
): readonly RecordToWrite[] {
  const { group, scope } = entry;
  const { nowMs } = scope.context;
  suspendGroup(entry, 'REBALANCE_IN_PROGRESS');
  group.consumer = null;
  for (const member of mapValues(consumer.members)) {
    const { sessionTimeoutMs, supportedProtocols } = required(member.classic, 'only classic members');
    putMember(group, {
      memberId: member.memberId,
      groupInstanceId: member.instanceId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      rebalanceTimeoutMs: member.rebalanceTimeoutMs,
      sessionTimeoutMs,
      protocols: supportedProtocols,
      assignment: classicAssignment(consumer, {
        ...member,
        assigned: mapGet(consumer.targetAssignment, member.memberId) ?? [],
      }),
      join: null,
      sync: null,
      pendingSync: false,
      isNew: false,
    });
  }
  group.state = 'Stable';
  group.stateSinceMs = nowMs;
  group.generationId = consumer.groupEpoch;
  group.protocolType = CONSUMER;
  group.protocolName = selectProtocol(group);
  group.subscribedTopics = subscribedTopics(group);
  const assignments = new Map(membersOf(group).map(({ memberId, assignment }) => [memberId, assignment]));
  const records = [
    ...consumerGroupKeys(consumer).map((key) => tombstone(key, nowMs)),
    groupRecord(group, assignments, nowMs),
  ];
  resumeGroup(entry);
  traceConversion(entry);
  if (rebalance !== null) prepareRebalance(entry, rebalance);
  return records;
}

/** Makes an empty KIP-848 group a classic one (GroupMetadataManager.maybeDeleteEmptyConsumerGroup). */
export function downgradeEmptyGroup(entry: GroupWork, consumer: ConsumerGroup): void {
  appendTombstones(entry, consumerGroupKeys(consumer));
  entry.group.consumer = null;
  traceConversion(entry);
}

export function traceConversion(entry: GroupWork): void {
  const { groupId, consumer } = entry.group;
  traceGroup(entry, {
    type: 'GroupConverted',
    brokerId: entry.state.identity.brokerId,
    groupId,
    protocol: consumer === null ? 'classic' : 'consumer',
    memberCount: (consumer ?? entry.group).members.size,
  });
}
