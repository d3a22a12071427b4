import { DecodeError, type MessageCodec } from '../../protocol/codec.ts';
import { consumerProtocolAssignmentCodec } from '../../protocol/generated/consumer-protocol-assignment.ts';
import { consumerProtocolSubscriptionCodec } from '../../protocol/generated/consumer-protocol-subscription.ts';
import { partitionKey } from '../state/broker-state.ts';
import { decodeStored } from '../coordinators/stored-record.ts';
import { membersOf, protocolMetadata, type Group } from '../groups/group.ts';

/** The protocol type of consumers (ConsumerProtocol.PROTOCOL_TYPE): the coordinator looks into their metadata, of others it knows nothing. */
const CONSUMER = 'consumer';

export function isConsumerGroup(group: Group): boolean {
  return group.protocolType === CONSUMER;
}

/** GroupMetadata.computeSubscribedTopics: topics of any member, sorted; null when the group does not say, or in no form that consumers have. */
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

/** `orders-0`, ... of a member's assignment; empty for bytes that are none of a consumer's. */
export function assignedPartitions(assignment: Uint8Array): readonly string[] {
  const decoded = assignment.length === 0 ? null : decodeOrNull(consumerProtocolAssignmentCodec, assignment);
  return decoded === null
    ? []
    : decoded.assignedPartitions.flatMap(({ topic, partitions }) =>
        partitions.map((partition) => partitionKey(topic, partition)),
      );
}

/** Members may say what they like: bytes of another form are an answer too. */
function decodeOrNull<T>(codec: MessageCodec<T>, bytes: Uint8Array): T | null {
  try {
    return decodeStored(codec, bytes);
  } catch (error) {
    if (error instanceof DecodeError) return null;
    throw error;
  }
}
