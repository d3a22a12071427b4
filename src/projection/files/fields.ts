import type { Content } from './content.ts';

/** The category of a span, which determines its colour. */
export type SpanKind =
  | 'batch'
  | 'record'
  | 'offset'
  | 'length'
  | 'epoch'
  | 'crc'
  | 'attributes'
  | 'timestamp'
  | 'producer'
  | 'count'
  | 'key'
  | 'value'
  | 'header'
  | 'compressed'
  | 'entry'
  | 'text'
  | 'broken';

/** Milliseconds since the Unix epoch, or -1 for no timestamp. */
export interface Time {
  readonly epochMs: bigint;
}

interface Checksum {
  readonly stored: number;
  readonly computed: number;
}

/** A relative offset and the absolute offset that it resolves to. */
interface Relative {
  readonly delta: number;
  readonly offset: bigint;
}

interface PartitionOffset {
  readonly partition: string;
  readonly offset: string;
}

export interface Attributes {
  /** Null for an unknown codec id. */
  readonly codec: string | null;
  readonly appendTime: boolean;
  readonly transactional: boolean;
  readonly control: boolean;
  readonly deleteHorizon: boolean;
}

/** A record's summary: its key and value, or its control record type. */
export type RecordText = { readonly key: Content; readonly value: Content } | { readonly control: string };

/** Every field that a span can represent, with the type of its value. The page has the translated descriptions. */
export interface FieldValues {
  // Record batches, named as in Kafka's format documentation.
  readonly batch: {
    readonly first: bigint;
    readonly last: bigint;
    readonly recordCount: number;
    readonly isControl: boolean;
  };
  readonly baseOffset: bigint;
  readonly batchLength: number;
  readonly partitionLeaderEpoch: number;
  readonly magic: number;
  readonly crc: Checksum;
  readonly attributes: Attributes;
  readonly lastOffsetDelta: number;
  readonly baseTimestamp: Time;
  readonly deleteHorizon: Time;
  readonly maxTimestamp: Time;
  readonly producerId: bigint;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly recordsCount: number;
  readonly records: { readonly codec: string; readonly storedBytes: number; readonly openedBytes: number };
  readonly record: { readonly offset: bigint; readonly text: RecordText };
  readonly recordLength: number;
  readonly recordAttributes: number;
  readonly timestampDelta: { readonly delta: number; readonly time: Time };
  readonly offsetDelta: Relative;
  readonly keyLength: number;
  readonly key: Content;
  readonly valueLength: number;
  readonly value: Content;
  readonly headersCount: number;
  readonly headerKeyLength: number;
  readonly headerKey: Content;
  readonly headerValueLength: number;
  readonly headerValue: Content;
  readonly controlVersion: number;
  readonly controlType: string;
  readonly markerVersion: number;
  readonly coordinatorEpoch: number;
  // Indexes.
  readonly indexEntry: { readonly offset: bigint; readonly position: number };
  readonly relativeOffset: Relative;
  readonly position: number;
  readonly timeIndexEntry: { readonly time: Time; readonly offset: bigint };
  readonly indexedTimestamp: Time;
  readonly timestampOffset: Relative;
  readonly abortedTxn: { readonly producerId: bigint; readonly first: bigint; readonly last: bigint };
  readonly abortedTxnVersion: number;
  readonly abortedProducerId: bigint;
  readonly firstOffset: bigint;
  readonly lastOffset: bigint;
  readonly lastStableOffset: bigint;
  readonly preallocated: { readonly sizeBytes: number };
  readonly leftover: { readonly sizeBytes: number };
  // Producer snapshots, named as in ProducerStateManager.
  readonly snapshotVersion: number;
  readonly snapshotCrc: Checksum;
  readonly producerCount: number;
  readonly producerEntry: { readonly producerId: bigint; readonly epoch: number; readonly lastOffset: bigint };
  readonly snapshotProducerId: bigint;
  readonly snapshotEpoch: number;
  readonly lastSequence: number;
  readonly snapshotLastOffset: bigint;
  readonly snapshotOffsetDelta: number;
  readonly lastTimestamp: Time;
  readonly snapshotCoordinatorEpoch: number;
  readonly currentTxnFirstOffset: bigint;
  // Checkpoints and other text files, with one span per line.
  readonly checkpointVersion: string;
  readonly checkpointCount: string;
  readonly highWatermark: PartitionOffset;
  readonly recoveryPoint: PartitionOffset;
  readonly logStartOffset: PartitionOffset;
  readonly cleanedOffset: PartitionOffset;
  readonly epochEntry: { readonly epoch: string; readonly startOffset: string };
  readonly metaVersion: string;
  readonly brokerId: string;
  readonly clusterId: string;
  readonly metadataVersion: string;
  readonly topicId: string;
  readonly property: { readonly name: string; readonly text: string };
  readonly comment: string;
  readonly cleanShutdown: string;
  // Fields of requests and responses, which carry their own names (see `flow/bytes`).
  readonly messageField: { readonly name: string; readonly text: string };
  readonly messagePart: { readonly name: string; readonly count: number | null };
  // Undecodable bytes, with the reason.
  readonly broken: Reason;
  readonly foreign: { readonly sizeBytes: number };
}

export type FieldId = keyof FieldValues;

/** The reasons why decoding can fail, each with the values for its message. */
export interface ReasonValues {
  readonly tooFewForBatch: { readonly leftBytes: number };
  readonly batchTooShort: { readonly batchLength: number };
  readonly batchCut: { readonly declaredBytes: number; readonly leftBytes: number };
  readonly otherMagic: { readonly magic: number };
  readonly wrongCrc: Checksum;
  readonly behindWrongCrc: null;
  readonly unknownCodec: { readonly codec: number };
  readonly tooManyRecords: { readonly count: number };
  readonly notDecompressed: { readonly codec: string };
  readonly bytesAfterLast: { readonly leftBytes: number };
  readonly recordSize: { readonly sizeBytes: number; readonly at: number };
  readonly fieldSize: { readonly field: FieldId; readonly sizeBytes: number; readonly at: number };
  readonly headerCount: { readonly count: number };
  readonly headerWithoutKey: null;
  readonly endlessNumber: null;
  readonly entryNotAscending: { readonly entry: number };
  readonly partOfEntry: { readonly entryBytes: number; readonly leftBytes: number };
  readonly snapshotTooShort: { readonly sizeBytes: number };
  readonly snapshotVersion: { readonly version: number };
  readonly snapshotCount: { readonly count: number; readonly sizeBytes: number };
  readonly checkpoint: null;
}

export type ReasonId = keyof ReasonValues;

/** A decoding failure with its values. */
export type Reason<R extends ReasonId = ReasonId> = {
  readonly [K in R]: { readonly reason: K; readonly values: ReasonValues[K] };
}[R];

const named = <Name extends string | null>(
  name: Name,
  kind: SpanKind,
): { readonly name: Name; readonly kind: SpanKind } => ({ name, kind });

/**
 * Each field's Kafka name, which is not translated, and its colour. If Kafka has no name for a field, the name is null
 * and each language provides one.
 */
export const FIELDS = {
  batch: named(null, 'batch'),
  baseOffset: named('baseOffset', 'offset'),
  batchLength: named('batchLength', 'length'),
  partitionLeaderEpoch: named('partitionLeaderEpoch', 'epoch'),
  magic: named('magic', 'attributes'),
  crc: named('crc', 'crc'),
  attributes: named('attributes', 'attributes'),
  lastOffsetDelta: named('lastOffsetDelta', 'offset'),
  baseTimestamp: named('baseTimestamp', 'timestamp'),
  deleteHorizon: named('baseTimestamp', 'timestamp'),
  maxTimestamp: named('maxTimestamp', 'timestamp'),
  producerId: named('producerId', 'producer'),
  producerEpoch: named('producerEpoch', 'producer'),
  baseSequence: named('baseSequence', 'producer'),
  recordsCount: named('recordsCount', 'count'),
  records: named('records', 'compressed'),
  record: named(null, 'record'),
  recordLength: named('length', 'length'),
  recordAttributes: named('attributes', 'attributes'),
  timestampDelta: named('timestampDelta', 'timestamp'),
  offsetDelta: named('offsetDelta', 'offset'),
  keyLength: named('keyLength', 'length'),
  key: named('key', 'key'),
  valueLength: named('valueLength', 'length'),
  value: named('value', 'value'),
  headersCount: named('headersCount', 'count'),
  headerKeyLength: named('headerKeyLength', 'length'),
  headerKey: named('headerKey', 'header'),
  headerValueLength: named('headerValueLength', 'length'),
  headerValue: named('headerValue', 'header'),
  controlVersion: named('version', 'attributes'),
  controlType: named('type', 'key'),
  markerVersion: named('version', 'attributes'),
  coordinatorEpoch: named('coordinatorEpoch', 'epoch'),
  indexEntry: named(null, 'entry'),
  relativeOffset: named('relativeOffset', 'offset'),
  position: named('position', 'length'),
  timeIndexEntry: named(null, 'entry'),
  indexedTimestamp: named('timestamp', 'timestamp'),
  timestampOffset: named('relativeOffset', 'offset'),
  abortedTxn: named(null, 'entry'),
  abortedTxnVersion: named('version', 'attributes'),
  abortedProducerId: named('producerId', 'producer'),
  firstOffset: named('firstOffset', 'offset'),
  lastOffset: named('lastOffset', 'offset'),
  lastStableOffset: named('lastStableOffset', 'offset'),
  preallocated: named(null, 'text'),
  leftover: named(null, 'text'),
  snapshotVersion: named('version', 'attributes'),
  snapshotCrc: named('crc', 'crc'),
  producerCount: named('producer_entries', 'count'),
  producerEntry: named(null, 'entry'),
  snapshotProducerId: named('producer_id', 'producer'),
  snapshotEpoch: named('epoch', 'epoch'),
  lastSequence: named('last_sequence', 'producer'),
  snapshotLastOffset: named('last_offset', 'offset'),
  snapshotOffsetDelta: named('offset_delta', 'offset'),
  lastTimestamp: named('timestamp', 'timestamp'),
  snapshotCoordinatorEpoch: named('coordinator_epoch', 'epoch'),
  currentTxnFirstOffset: named('current_txn_first_offset', 'offset'),
  checkpointVersion: named(null, 'attributes'),
  checkpointCount: named(null, 'count'),
  highWatermark: named(null, 'offset'),
  recoveryPoint: named(null, 'offset'),
  logStartOffset: named(null, 'offset'),
  cleanedOffset: named(null, 'offset'),
  epochEntry: named(null, 'epoch'),
  metaVersion: named('version', 'attributes'),
  brokerId: named('broker.id', 'value'),
  clusterId: named('cluster.id', 'value'),
  metadataVersion: named('version', 'attributes'),
  topicId: named('topic_id', 'value'),
  property: named(null, 'value'),
  comment: named(null, 'text'),
  cleanShutdown: named('JSON', 'text'),
  messageField: named(null, 'value'),
  messagePart: named(null, 'entry'),
  broken: named(null, 'broken'),
  foreign: named(null, 'text'),
} as const satisfies Readonly<Record<FieldId, { readonly name: string | null; readonly kind: SpanKind }>>;

/** The fields whose names are translated. */
export type NamelessField = { [F in FieldId]: (typeof FIELDS)[F]['name'] extends string ? never : F }[FieldId];
