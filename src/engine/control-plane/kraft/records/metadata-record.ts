import { registerBrokerRecordCodec, registerBrokerRecord } from '../../../protocol/generated/register-broker-record.ts';
import {
  unregisterBrokerRecordCodec,
  unregisterBrokerRecord,
} from '../../../protocol/generated/unregister-broker-record.ts';
import { topicRecordCodec, topicRecord } from '../../../protocol/generated/topic-record.ts';
import { partitionRecordCodec, partitionRecord } from '../../../protocol/generated/partition-record.ts';
import { configRecordCodec, configRecord } from '../../../protocol/generated/config-record.ts';
import {
  partitionChangeRecordCodec,
  partitionChangeRecord,
} from '../../../protocol/generated/partition-change-record.ts';
import { removeTopicRecordCodec, removeTopicRecord } from '../../../protocol/generated/remove-topic-record.ts';
import { featureLevelRecordCodec, featureLevelRecord } from '../../../protocol/generated/feature-level-record.ts';
import { producerIdsRecordCodec, producerIdsRecord } from '../../../protocol/generated/producer-ids-record.ts';
import {
  brokerRegistrationChangeRecordCodec,
  brokerRegistrationChangeRecord,
} from '../../../protocol/generated/broker-registration-change-record.ts';
import { noOpRecordCodec, noOpRecord } from '../../../protocol/generated/no-op-record.ts';
import {
  beginTransactionRecordCodec,
  beginTransactionRecord,
} from '../../../protocol/generated/begin-transaction-record.ts';
import { endTransactionRecordCodec, endTransactionRecord } from '../../../protocol/generated/end-transaction-record.ts';
import {
  registerControllerRecordCodec,
  registerControllerRecord,
} from '../../../protocol/generated/register-controller-record.ts';
import { clearElrRecordCodec, clearElrRecord } from '../../../protocol/generated/clear-elr-record.ts';
import { leaderChangeMessageCodec, leaderChangeMessage } from '../../../protocol/generated/leader-change-message.ts';
import { snapshotHeaderRecordCodec, snapshotHeaderRecord } from '../../../protocol/generated/snapshot-header-record.ts';
import { snapshotFooterRecordCodec, snapshotFooterRecord } from '../../../protocol/generated/snapshot-footer-record.ts';
import { kRaftVersionRecordCodec, kRaftVersionRecord } from '../../../protocol/generated/kraft-version-record.ts';
import { votersRecordCodec, votersRecord } from '../../../protocol/generated/voters-record.ts';
import type { MessageCodec } from '../../../protocol/codec.ts';
import { concatBytes } from '../../../kernel/bytes.ts';
import type { BatchRecord } from '../../../protocol/record-batch.ts';
import { required } from '../../../kernel/assert.ts';
import {
  unregisterControllerRecordCodec,
  unregisterControllerRecord,
} from '../../../protocol/generated/unregister-controller-record.ts';
import { clientQuotaRecordCodec, clientQuotaRecord } from '../../../protocol/generated/client-quota-record.ts';

/** The records that the controller writes: their type id, the version that 4.4 writes, their codec and their builder. */
const METADATA_TYPES = {
  RegisterBrokerRecord: recordType(0, 4, registerBrokerRecordCodec, registerBrokerRecord),
  UnregisterBrokerRecord: recordType(1, 0, unregisterBrokerRecordCodec, unregisterBrokerRecord),
  TopicRecord: recordType(2, 0, topicRecordCodec, topicRecord),
  PartitionRecord: recordType(3, 2, partitionRecordCodec, partitionRecord),
  ConfigRecord: recordType(4, 0, configRecordCodec, configRecord),
  PartitionChangeRecord: recordType(5, 2, partitionChangeRecordCodec, partitionChangeRecord),
  RemoveTopicRecord: recordType(9, 0, removeTopicRecordCodec, removeTopicRecord),
  FeatureLevelRecord: recordType(12, 0, featureLevelRecordCodec, featureLevelRecord),
  ClientQuotaRecord: recordType(14, 0, clientQuotaRecordCodec, clientQuotaRecord),
  ProducerIdsRecord: recordType(15, 0, producerIdsRecordCodec, producerIdsRecord),
  BrokerRegistrationChangeRecord: recordType(
    17,
    0,
    brokerRegistrationChangeRecordCodec,
    brokerRegistrationChangeRecord,
  ),
  NoOpRecord: recordType(20, 0, noOpRecordCodec, noOpRecord),
  BeginTransactionRecord: recordType(23, 0, beginTransactionRecordCodec, beginTransactionRecord),
  EndTransactionRecord: recordType(24, 0, endTransactionRecordCodec, endTransactionRecord),
  RegisterControllerRecord: recordType(27, 0, registerControllerRecordCodec, registerControllerRecord),
  ClearElrRecord: recordType(28, 0, clearElrRecordCodec, clearElrRecord),
  UnregisterControllerRecord: recordType(29, 0, unregisterControllerRecordCodec, unregisterControllerRecord),
};

/** The records that Raft itself writes, in control batches. Their ids are those of ControlRecordType. */
const CONTROL_TYPES = {
  LeaderChangeMessage: recordType(2, 0, leaderChangeMessageCodec, leaderChangeMessage),
  SnapshotHeaderRecord: recordType(3, 0, snapshotHeaderRecordCodec, snapshotHeaderRecord),
  SnapshotFooterRecord: recordType(4, 0, snapshotFooterRecordCodec, snapshotFooterRecord),
  KRaftVersionRecord: recordType(5, 0, kRaftVersionRecordCodec, kRaftVersionRecord),
  VotersRecord: recordType(6, 0, votersRecordCodec, votersRecord),
};

interface RecordType<Data> {
  readonly id: number;
  readonly version: number;
  readonly codec: MessageCodec<Data>;
  readonly create: (fields?: Partial<Data>) => Data;
}

function recordType<Data>(
  id: number,
  version: number,
  codec: MessageCodec<Data>,
  create: (fields?: Partial<Data>) => Data,
): RecordType<Data> {
  return { id, version, codec, create };
}

type Types = typeof METADATA_TYPES & typeof CONTROL_TYPES;
type RecordData = { [Name in keyof Types]: ReturnType<Types[Name]['create']> };
const TYPES: { readonly [Name in keyof RecordData]: RecordType<RecordData[Name]> } = {
  ...METADATA_TYPES,
  ...CONTROL_TYPES,
};

interface RecordOf<Name extends keyof RecordData> {
  readonly type: Name;
  readonly version: number;
  readonly data: RecordData[Name];
}

/** A decoded record of the metadata log or of a snapshot (ApiMessageAndVersion). */
export type MetadataRecord = { [Name in keyof RecordData]: RecordOf<Name> }[keyof RecordData];

/** Returns a record whose omitted fields have their defaults. */
export function newRecord<Name extends keyof RecordData>(
  type: Name,
  fields: Partial<RecordData[Name]> = {},
  version: number = TYPES[type].version,
): RecordOf<Name> {
  return { type, version, data: TYPES[type].create(fields) };
}

export function isRaftControlRecord({ type }: MetadataRecord): boolean {
  return type in CONTROL_TYPES;
}

const FRAME_VERSION = 1;
/** The frame version, type and version are unsigned varints, and each of those in use takes one byte. */
const FRAME_BYTES = 3;

/** Encodes a record's key and value. A control record has its type in the key, and any other in the value (MetadataRecordSerde). */
export function encodeMetadataRecord<Name extends keyof RecordData>({
  type,
  version,
  data,
}: RecordOf<Name>): { readonly key: Uint8Array | null; readonly value: Uint8Array } {
  const { id, codec } = TYPES[type];
  const body = codec.encode(data, version);
  return type in CONTROL_TYPES
    ? { key: Uint8Array.of(0, 0, 0, id), value: body }
    : { key: null, value: concatBytes([Uint8Array.of(FRAME_VERSION, id, version), body]) };
}

function namesById(
  types: Readonly<Record<string, { readonly id: number }>>,
): readonly (keyof RecordData | undefined)[] {
  const names: (keyof RecordData)[] = [];
  for (const [name, { id }] of Object.entries(types)) names[id] = name as keyof RecordData;
  return names;
}

const METADATA_NAMES = namesById(METADATA_TYPES);
const CONTROL_NAMES = namesById(CONTROL_TYPES);

/** Decodes the output of `encodeMetadataRecord`. */
export function decodeMetadataRecord({ key, value }: Pick<BatchRecord, 'key' | 'value'>): MetadataRecord {
  const bytes = required(value, 'a value in a metadata record');
  const type = required(
    key === null ? METADATA_NAMES[bytes[1] ?? -1] : CONTROL_NAMES[key[3] ?? -1],
    'a record type that the controller writes',
  );
  const version = key === null ? (bytes[2] ?? 0) : 0;
  const data = TYPES[type].codec.decode(key === null ? bytes.subarray(FRAME_BYTES) : bytes, version);
  // TypeScript cannot correlate `type` with the type of `data`.
  return { type, version, data } as MetadataRecord;
}
