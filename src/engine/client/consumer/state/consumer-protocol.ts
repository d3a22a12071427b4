import { compareStrings } from '../../../kernel/order.ts';
import {
  encodeExact,
  newReader,
  readArrayLength,
  readInt16,
  readInt32,
  readString,
  sizeOfString,
  writeArrayLength,
  writeInt16,
  writeInt32,
  writeString,
} from '../../../protocol/codec.ts';
import {
  consumerProtocolAssignment,
  consumerProtocolAssignmentCodec,
} from '../../../protocol/generated/consumer-protocol-assignment.ts';
import {
  consumerProtocolSubscription,
  consumerProtocolSubscriptionCodec,
} from '../../../protocol/generated/consumer-protocol-subscription.ts';
import type { AssignorName, Subscription } from '../../assignors/assignor.ts';
import type { TopicPartition } from '../../../kernel/partition-name.ts';

/**
 * Subscriptions and assignments are encoded as a version followed by the message (ConsumerProtocol). Brokers relay them
 * as opaque bytes.
 */
const VERSION_BYTES = 2;
const [, SUBSCRIPTION_VERSION] = consumerProtocolSubscriptionCodec.validVersions;
const [, ASSIGNMENT_VERSION] = consumerProtocolAssignmentCodec.validVersions;

interface Topic {
  readonly topic: string;
  readonly partitions: readonly number[];
}

/** Groups partitions by topic, with both sorted. */
function groupByTopic(partitions: readonly TopicPartition[]): Topic[] {
  const topics: { topic: string; partitions: number[] }[] = [];
  for (const { topic, partition } of [...partitions].sort(
    (a, b) => compareStrings(a.topic, b.topic) || a.partition - b.partition,
  )) {
    const last = topics.at(-1);
    if (last?.topic === topic) last.partitions.push(partition);
    else topics.push({ topic, partitions: [partition] });
  }
  return topics;
}

function flat(topics: readonly Topic[]): TopicPartition[] {
  return topics.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })));
}

function withVersion(version: number, message: Uint8Array): Uint8Array {
  return encodeExact(VERSION_BYTES + message.length, (writer) => {
    writeInt16(writer, version);
    writer.bytes.set(message, writer.at);
    writer.at += message.length;
  });
}

/** Splits off the version. A newer message is decoded as the latest known version, because new fields are appended. */
function split(bytes: Uint8Array, latest: number): { readonly version: number; readonly message: Uint8Array } {
  return { version: Math.min(readInt16(newReader(bytes)), latest), message: bytes.subarray(VERSION_BYTES) };
}

export interface OwnSubscription {
  readonly topics: readonly string[];
  readonly owned: readonly TopicPartition[];
  readonly generation: number;
  readonly rackId: string;
  /** The previous assignment, which the assignor remembers. */
  readonly last: { readonly generation: number; readonly partitions: readonly TopicPartition[] } | null;
}

export function encodeSubscription(assignor: AssignorName, own: OwnSubscription): Uint8Array {
  const message = consumerProtocolSubscription({
    topics: [...own.topics].sort(compareStrings),
    userData: userDataOf(assignor, own.last),
    ownedPartitions: groupByTopic(own.owned),
    generationId: own.generation,
    rackId: own.rackId === '' ? null : own.rackId,
  });
  return withVersion(SUBSCRIPTION_VERSION, consumerProtocolSubscriptionCodec.encode(message, SUBSCRIPTION_VERSION));
}

export interface JoinedMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly metadata: Uint8Array;
}

export function decodeSubscription(assignor: string, member: JoinedMember): Subscription {
  const { version, message } = split(member.metadata, SUBSCRIPTION_VERSION);
  const read = consumerProtocolSubscriptionCodec.decode(message, version);
  const had =
    assignor === 'sticky'
      ? readPreviousAssignment(read.userData)
      : { partitions: flat(read.ownedPartitions), generation: read.generationId };
  return {
    memberId: member.memberId,
    instanceId: member.groupInstanceId,
    topics: read.topics,
    owned: had.partitions,
    generation: had.generation,
  };
}

export function encodeAssignment(partitions: readonly TopicPartition[]): Uint8Array {
  const message = consumerProtocolAssignment({ assignedPartitions: groupByTopic(partitions) });
  return withVersion(ASSIGNMENT_VERSION, consumerProtocolAssignmentCodec.encode(message, ASSIGNMENT_VERSION));
}

export function decodeAssignment(bytes: Uint8Array): TopicPartition[] {
  const { version, message } = split(bytes, ASSIGNMENT_VERSION);
  return flat(consumerProtocolAssignmentCodec.decode(message, version).assignedPartitions);
}

function userDataOf(assignor: AssignorName, last: OwnSubscription['last']): Uint8Array | null {
  if (assignor === 'cooperative-sticky') return encodeExact(4, (writer) => writeInt32(writer, last?.generation ?? -1));
  return assignor === 'sticky' && last !== null ? writePreviousAssignment(last) : null;
}

/**
 * Encodes StickyAssignor's version 1 user data. An eager member revokes everything before joining, so it must report
 * its previous assignment here.
 */
function writePreviousAssignment({ generation, partitions }: NonNullable<OwnSubscription['last']>): Uint8Array {
  const topics = groupByTopic(partitions);
  const sizeBytes = topics.reduce(
    (sum, { topic, partitions: ids }) => sum + sizeOfString(topic, false) + 4 + 4 * ids.length,
    8,
  );
  return encodeExact(sizeBytes, (writer) => {
    writeArrayLength(writer, topics.length, false);
    for (const { topic, partitions: ids } of topics) {
      writeString(writer, topic, false);
      writeArrayLength(writer, ids.length, false);
      for (const id of ids) writeInt32(writer, id);
    }
    writeInt32(writer, generation);
  });
}

function readPreviousAssignment(userData: Uint8Array | null): {
  readonly partitions: TopicPartition[];
  readonly generation: number;
} {
  if (userData === null || userData.length === 0) return { partitions: [], generation: -1 };
  const reader = newReader(userData);
  const partitions: TopicPartition[] = [];
  for (let topics = readArrayLength(reader, false); topics > 0; topics--) {
    const topic = readString(reader, false);
    for (let ids = readArrayLength(reader, false); ids > 0; ids--)
      partitions.push({ topic, partition: readInt32(reader) });
  }
  return { partitions, generation: reader.at < userData.length ? readInt32(reader) : -1 };
}
