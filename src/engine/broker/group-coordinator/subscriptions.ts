import { DecodeError, type MessageCodec } from '../../protocol/codec.ts';
import { consumerProtocolAssignmentCodec } from '../../protocol/generated/consumer-protocol-assignment.ts';
import { consumerProtocolSubscriptionCodec } from '../../protocol/generated/consumer-protocol-subscription.ts';
import { partitionKey } from '../state/broker-state.ts';
import { decodeStored } from '../coordinators/stored-record.ts';
import { membersOf, protocolMetadata, type Group } from '../groups/group.ts';

/** The only protocol type whose metadata the coordinator can parse (ConsumerProtocol.PROTOCOL_TYPE). */
const CONSUMER = 'consumer';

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

/**
 * Returns the partitions in an assignment, such as `orders-0`. The result is empty if it is not a consumer assignment.
 */
export function assignedPartitions(assignment: Uint8Array): readonly string[] {
  const decoded = assignment.length === 0 ? null : decodeOrNull(consumerProtocolAssignmentCodec, assignment);
  return decoded === null
    ? []
    : decoded.assignedPartitions.flatMap(({ topic, partitions }) =>
        partitions.map((partition) => partitionKey(topic, partition)),
      );
}

/** Returns null for undecodable bytes, because members may send arbitrary metadata. */
function decodeOrNull<T>(codec: MessageCodec<T>, bytes: Uint8Array): T | null {
  try {
    return decodeStored(codec, bytes);
  } catch (error) {
    if (error instanceof DecodeError) return null;
    throw error;
  }
}
