import { decodeStored, storedVersion } from '../../engine/protocol/stored-record.ts';
import { STATE_IDS } from '../../engine/broker/transactions/transitions.ts';
import { DecodeError, newReader, readInt16 } from '../../engine/protocol/codec.ts';
import { transactionLogKeyCodec } from '../../engine/protocol/generated/transaction-log-key.ts';
import { transactionLogValueCodec } from '../../engine/protocol/generated/transaction-log-value.ts';
import { JavaException } from './java-exception.ts';
import type { DumpRecord } from './read-records.ts';
import { required } from '../../engine/kernel/assert.ts';
import { MESSAGE_FORMATS } from '../../engine/protocol/generated/coordinator-formats.ts';
import { recordJson } from '../../engine/protocol/metadata-json.ts';
import { base64Decode } from '../../engine/kernel/base64.ts';

interface DecodedRecord {
  readonly key: string;
  readonly payload: string | null;
}

type Decoder = (key: Uint8Array, value: Uint8Array | null) => DecodedRecord;

const TOMBSTONE = '<DELETE>';

/** The decoders of `__consumer_offsets` records, indexed by key version. */
const GROUP_DECODERS: Readonly<Record<number, Decoder>> = {
  0: jsonDecoder('OffsetCommit'),
  1: jsonDecoder('OffsetCommit'),
  2: jsonDecoder('GroupMetadata'),
  3: jsonDecoder('ConsumerGroupMetadata'),
  4: jsonDecoder('ConsumerGroupPartitionMetadata'),
  5: jsonDecoder('ConsumerGroupMemberMetadata'),
  6: jsonDecoder('ConsumerGroupTargetAssignmentMetadata'),
  7: jsonDecoder('ConsumerGroupTargetAssignmentMember'),
  8: jsonDecoder('ConsumerGroupCurrentMemberAssignment'),
  10: jsonDecoder('ShareGroupMemberMetadata', 0),
  11: jsonDecoder('ShareGroupMetadata', 0),
  12: jsonDecoder('ShareGroupTargetAssignmentMetadata', 0),
  13: jsonDecoder('ShareGroupTargetAssignmentMember', 0),
  14: jsonDecoder('ShareGroupCurrentMemberAssignment', 0),
  15: jsonDecoder('ShareGroupStatePartitionMetadata', 0),
  16: jsonDecoder('ConsumerGroupRegularExpression', 0),
};

const DECODERS = {
  offsets: GROUP_DECODERS,
  'transaction-log': [decodeTransaction],
  'share-group-state': [jsonDecoder('ShareSnapshot', 0), jsonDecoder('ShareUpdate', 0)],
};

/** Decodes a record of an internal topic (the message parsers of DumpLogSegments). */
export function decodeCoordinatorRecord(topic: keyof typeof DECODERS, record: DumpRecord): DecodedRecord {
  const { key, value, offset } = record;
  const failure = (cause: string): JavaException =>
    new JavaException(
      'java.lang.RuntimeException',
      `Failed to decode message at offset ${offset} using the ${topic} decoder (${cause})`,
    );
  if (key === null) throw failure('message had a missing key');
  const version = storedVersion(key);
  const decode = DECODERS[topic][version];
  if (decode === undefined)
    return { key: `Unknown record type ${version} at offset ${offset}, skipping.`, payload: null };
  try {
    return decode(key, value);
  } catch (error) {
    if (error instanceof DecodeError) throw failure(error.message);
    throw error;
  }
}

/** Returns a decoder. A key that was added in Kafka 4 needs `keyVersion`, because its prefix is only its type. */
function jsonDecoder(name: string, keyVersion?: number): Decoder {
  return (key, value) => ({
    key: `{"type":"${storedVersion(key)}","data":${storedJson(`${name}Key`, key, keyVersion)}}`,
    payload:
      value === null
        ? TOMBSTONE
        : `{"version":"${storedVersion(value)}","data":${withConsumerProtocol(storedJson(`${name}Value`, value))}}`,
  });
}

/** Decodes a key or value with its version prefix into Kafka's JSON. */
export function storedJson(message: string, bytes: Uint8Array, version?: number): string {
  const reader = newReader(bytes);
  const prefix = readInt16(reader);
  return recordJson(reader, required(MESSAGE_FORMATS[message], `the format of ${message}`), version ?? prefix);
}

/** Decodes the subscriptions and assignments in a classic consumer group's record. Malformed ones stay in Base64. */
function withConsumerProtocol(json: string): string {
  if (!json.startsWith('{"protocolType":"consumer"')) return json;
  return json.replaceAll(/"(subscription|assignment)":"([^"]*)"/g, (field, name: string, base64: string) => {
    const message = name === 'subscription' ? 'ConsumerProtocolSubscription' : 'ConsumerProtocolAssignment';
    const bytes = base64Decode(base64);
    try {
      return `"${name}":${storedJson(message, bytes)}`;
    } catch (error) {
      if (error instanceof DecodeError) return field;
      throw error;
    }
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
