import {
  consumerProtocolAssignmentCodec,
  type ConsumerProtocolAssignment,
} from '../../protocol/generated/consumer-protocol-assignment.ts';
import { consumerProtocolSubscriptionCodec } from '../../protocol/generated/consumer-protocol-subscription.ts';
import { encodeStored, storedVersion, decodeOrNull } from '../../protocol/stored-record.ts';
import { membersOf, protocolMetadata, type Group } from '../groups/group.ts';
import {
  type AssignedKeys,
  type ConsumerGroup,
  type ConsumerMember,
  byTopicId,
  keysOf,
} from '../groups/consumer-group.ts';
import type { ConsumerGroupDescribeResponseTopicPartitions } from '../../protocol/generated/consumer-group-describe-response.ts';
import { type MetadataCache, findTopic } from '../metadata/metadata-cache.ts';
import { mapValues } from '../../kernel/persistent-map.ts';
import { required } from '../../kernel/assert.ts';

/** The only protocol type whose metadata the coordinator can parse (ConsumerProtocol.PROTOCOL_TYPE). */
export const CONSUMER = 'consumer';

export function isConsumerGroup(group: Group): boolean {
  return group.protocolType === CONSUMER;
}

/**
 * Returns the sorted union of the members' subscriptions, or null if it cannot be parsed or this is not a consumer
 * group (GroupMetadata.computeSubscribedTopics).
 */
export function subscribedTopics(group: Group): readonly string[] | null {
  if (!isConsumerGroup(group)) return null;
  const topics = new Set<string>();
  for (const member of membersOf(group)) {
    const subscription = decodeOrNull(consumerProtocolSubscriptionCodec, protocolMetadata(member, group.protocolName));
    if (subscription === null) return null;
    for (const topic of subscription.topics) topics.add(topic);
  }
  return [...topics].sort((a, b) => (a < b ? -1 : 1));
}

/** Converts partitions from topic names to topic ids, omitting unknown topics. */
export function keysOfNamed(
  topics: ConsumerProtocolAssignment['assignedPartitions'],
  metadata: MetadataCache,
): AssignedKeys {
  return keysOf(
    topics.flatMap(({ topic, partitions }) => {
      const known = findTopic(metadata, topic);
      return known === null ? [] : [{ topicId: known.topicId, partitions }];
    }),
  );
}

/** Encodes a classic member's partitions in the version of its subscription (GroupMetadataManager.prepareAssignment). */
export function classicAssignment(group: ConsumerGroup, { assigned, classic }: ConsumerMember): Uint8Array {
  const topics = withNames(group, assigned).map(({ topicName, partitions }) => ({ topic: topicName, partitions }));
  const { metadata } = required(classic?.supportedProtocols[0], 'a classic member with a protocol');
  const version = Math.min(storedVersion(metadata), consumerProtocolAssignmentCodec.validVersions[1]);
  return encodeStored(consumerProtocolAssignmentCodec, { assignedPartitions: topics, userData: null }, version);
}

/** Groups partitions by topic, omitting topics that the group does not know. */
function withNames(group: ConsumerGroup, keys: AssignedKeys): ConsumerGroupDescribeResponseTopicPartitions[] {
  return byTopicId(keys).flatMap(({ topicId, partitions }) => {
    const known = group.topics.find((topic) => topic.topicId === topicId);
    return known === undefined ? [] : [{ topicId, topicName: known.topic, partitions }];
  });
}

/** Returns whether a member subscribes to a topic, or may do so because the subscriptions are unknown. */
export function isSubscribed(group: Group, topic: string): boolean {
  const { consumer } = group;
  if (consumer === null) return group.state !== 'Empty' && (group.subscribedTopics?.includes(topic) ?? true);
  return (
    consumer.topics.some((known) => known.topic === topic) ||
    mapValues(consumer.members).some((member) => member.subscribedTopics.includes(topic))
  );
}
