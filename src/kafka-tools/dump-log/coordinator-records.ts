import { decodeStored, storedVersion } from '../../engine/broker/coordinators/stored-record.ts';
import { STATE_IDS } from '../../engine/broker/transactions/transitions.ts';
import { type MessageCodec, DecodeError } from '../../engine/protocol/codec.ts';
import { offsetCommitKeyCodec } from '../../engine/protocol/generated/offset-commit-key.ts';
import { offsetCommitValueCodec } from '../../engine/protocol/generated/offset-commit-value.ts';
import { groupMetadataKeyCodec } from '../../engine/protocol/generated/group-metadata-key.ts';
import { groupMetadataValueCodec } from '../../engine/protocol/generated/group-metadata-value.ts';
import { consumerGroupMetadataKeyCodec } from '../../engine/protocol/generated/consumer-group-metadata-key.ts';
import { consumerGroupMetadataValueCodec } from '../../engine/protocol/generated/consumer-group-metadata-value.ts';
import { consumerGroupPartitionMetadataKeyCodec } from '../../engine/protocol/generated/consumer-group-partition-metadata-key.ts';
import { consumerGroupPartitionMetadataValueCodec } from '../../engine/protocol/generated/consumer-group-partition-metadata-value.ts';
import { consumerGroupMemberMetadataKeyCodec } from '../../engine/protocol/generated/consumer-group-member-metadata-key.ts';
import { consumerGroupMemberMetadataValueCodec } from '../../engine/protocol/generated/consumer-group-member-metadata-value.ts';
import { consumerGroupTargetAssignmentMetadataKeyCodec } from '../../engine/protocol/generated/consumer-group-target-assignment-metadata-key.ts';
import { consumerGroupTargetAssignmentMetadataValueCodec } from '../../engine/protocol/generated/consumer-group-target-assignment-metadata-value.ts';
import { consumerGroupTargetAssignmentMemberKeyCodec } from '../../engine/protocol/generated/consumer-group-target-assignment-member-key.ts';
import { consumerGroupTargetAssignmentMemberValueCodec } from '../../engine/protocol/generated/consumer-group-target-assignment-member-value.ts';
import { consumerGroupCurrentMemberAssignmentKeyCodec } from '../../engine/protocol/generated/consumer-group-current-member-assignment-key.ts';
import { consumerGroupCurrentMemberAssignmentValueCodec } from '../../engine/protocol/generated/consumer-group-current-member-assignment-value.ts';
import { transactionLogKeyCodec } from '../../engine/protocol/generated/transaction-log-key.ts';
import { transactionLogValueCodec } from '../../engine/protocol/generated/transaction-log-value.ts';
import { JavaException } from './java-exception.ts';
import type { DumpRecord } from './read-records.ts';

interface DecodedRecord {
  readonly key: string;
  readonly payload: string | null;
}

type Decoder = (key: Uint8Array, value: Uint8Array | null) => DecodedRecord;

const TOMBSTONE = '<DELETE>';

/** The decoders of `__consumer_offsets` records, indexed by key version. */
const GROUP_DECODERS: readonly Decoder[] = [
  jsonDecoder(offsetCommitKeyCodec, offsetCommitValueCodec),
  jsonDecoder(offsetCommitKeyCodec, offsetCommitValueCodec),
  jsonDecoder(groupMetadataKeyCodec, groupMetadataValueCodec),
  jsonDecoder(consumerGroupMetadataKeyCodec, consumerGroupMetadataValueCodec),
  jsonDecoder(consumerGroupPartitionMetadataKeyCodec, consumerGroupPartitionMetadataValueCodec),
  jsonDecoder(consumerGroupMemberMetadataKeyCodec, consumerGroupMemberMetadataValueCodec),
  jsonDecoder(consumerGroupTargetAssignmentMetadataKeyCodec, consumerGroupTargetAssignmentMetadataValueCodec),
  jsonDecoder(consumerGroupTargetAssignmentMemberKeyCodec, consumerGroupTargetAssignmentMemberValueCodec),
  jsonDecoder(consumerGroupCurrentMemberAssignmentKeyCodec, consumerGroupCurrentMemberAssignmentValueCodec),
];

/** Decodes a record of an internal topic (OffsetsMessageParser and TransactionLogMessageParser in DumpLogSegments). */
export function decodeCoordinatorRecord(topic: 'offsets' | 'transaction-log', record: DumpRecord): DecodedRecord {
  const { key, value, offset } = record;
  const failure = (cause: string): JavaException =>
    new JavaException(
      'java.lang.RuntimeException',
      `Failed to decode message at offset ${offset} using the ${topic} decoder (${cause})`,
    );
  if (key === null) throw failure('message had a missing key');
  const version = storedVersion(key);
  const decode = topic === 'offsets' ? GROUP_DECODERS[version] : version === 0 ? decodeTransaction : undefined;
  if (decode === undefined)
    return { key: `Unknown record type ${version} at offset ${offset}, skipping.`, payload: null };
  try {
    return decode(key, value);
  } catch (error) {
    if (error instanceof DecodeError) throw failure(error.message);
    throw error;
  }
}

/** `Simplified:` subscriptions and assignments are printed in Base64, and so are the other byte fields. */
function jsonDecoder<Key, Value>(keyCodec: MessageCodec<Key>, valueCodec: MessageCodec<Value>): Decoder {
  return (key, value) => ({
    key: toJson({ type: String(storedVersion(key)), data: decodeStored(keyCodec, key) }),
    payload:
      value === null
        ? TOMBSTONE
        : toJson({ version: String(storedVersion(value)), data: decodeStored(valueCodec, value) }),
  });
}

function toJson(data: unknown): string {
  return JSON.stringify(data, (name, value: unknown) => {
    // Only version 1 of an offset has this field.
    if (name === 'expireTimestamp' && value === -1) return undefined;
    return value instanceof Uint8Array ? btoa(Array.from(value, (byte) => String.fromCodePoint(byte)).join('')) : value;
  });
}

function decodeTransaction(keyBytes: Uint8Array, valueBytes: Uint8Array | null): DecodedRecord {
  const key = `transaction_metadata::transactionalId=${decodeStored(transactionLogKeyCodec, keyBytes).transactionalId}`;
  if (valueBytes === null) return { key, payload: TOMBSTONE };
  const value = decodeStored(transactionLogValueCodec, valueBytes);
  const partitions = (value.transactionPartitions ?? []).flatMap(({ topic, partitionIds }) =>
    partitionIds.map((id) => `${topic}-${id}`),
  );
  return {
    key,
    payload: `producerId:${value.producerId},producerEpoch:${value.producerEpoch},state=${STATE_IDS[value.transactionStatus]},partitions=[${partitions.join(',')}],txnLastUpdateTimestamp=${value.transactionLastUpdateTimestampMs},txnTimeoutMs=${value.transactionTimeoutMs}`,
  };
}
