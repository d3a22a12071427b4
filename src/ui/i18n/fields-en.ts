import { timeText } from '../../projection/files/content.ts';
import type { FieldStrings } from './field-strings.ts';
import { pluralize } from '../../projection/words-en.ts';

const checksum = ({ stored, computed }: { readonly stored: number; readonly computed: number }): string =>
  stored === computed ? `${stored}, valid` : `${stored}, invalid (computed: ${computed})`;
const relative = ({ delta, offset }: { readonly delta: number; readonly offset: bigint }): string =>
  `${delta}: offset ${offset}`;

/** English descriptions of the fields in Kafka's files. */
export const fieldsEn: FieldStrings = {
  emptyContent: '(empty)',
  cutContent: (shown, sizeBytes) => `${shown}… (${sizeBytes} bytes)`,
  tombstone: 'null, a tombstone',
  names: {
    batch: () => 'batch',
    record: ({ offset }) => `record ${offset}`,
    indexEntry: ({ offset }) => `offset ${offset}`,
    timeIndexEntry: ({ offset }) => `up to offset ${offset}`,
    abortedTxn: ({ producerId }) => `aborted: producer ${producerId}`,
    preallocated: () => 'preallocated',
    leftover: () => 'unused',
    producerEntry: ({ producerId }) => `producer ${producerId}`,
    checkpointVersion: () => 'version',
    checkpointCount: () => 'entries',
    highWatermark: ({ partition }) => partition,
    recoveryPoint: ({ partition }) => partition,
    logStartOffset: ({ partition }) => partition,
    cleanedOffset: ({ partition }) => partition,
    epochEntry: ({ epoch }) => `leader epoch ${epoch}`,
    property: ({ name }) => name,
    messageField: ({ name }) => name,
    messagePart: ({ name }) => name,
    comment: () => 'comment',
    broken: () => 'unreadable',
    foreign: () => 'bytes',
  },
  values: {
    batch: ({ first, last, recordCount, isControl }) =>
      `${first === last ? `offset ${first}` : `offsets ${first}–${last}`}, ${isControl ? 'control batch' : pluralize(recordCount, 'record')}`,
    crc: checksum,
    attributes: ({ codec, appendTime, transactional, control, deleteHorizon }) =>
      [
        codec === null ? 'unknown codec' : `codec ${codec}`,
        appendTime ? 'LogAppendTime' : 'CreateTime',
        ...(transactional ? ['transactional'] : []),
        ...(control ? ['control'] : []),
        ...(deleteHorizon ? ['delete horizon set'] : []),
      ].join(', '),
    records: ({ codec, storedBytes, openedBytes }) => `${codec}: ${storedBytes} bytes, ${openedBytes} uncompressed`,
    timestampDelta: ({ delta, time }) => `${delta}: ${timeText(time)}`,
    offsetDelta: relative,
    indexEntry: ({ position }) => `at byte ${position} of the .log`,
    relativeOffset: relative,
    timeIndexEntry: ({ time }) => timeText(time),
    timestampOffset: relative,
    abortedTxn: ({ first, last }) => `offsets ${first}–${last}`,
    preallocated: ({ sizeBytes }) => `${sizeBytes} bytes of zeros`,
    leftover: ({ sizeBytes }) => `${sizeBytes} bytes of stale entries`,
    snapshotCrc: checksum,
    producerEntry: ({ epoch, lastOffset }) => `producer epoch ${epoch}, last offset ${lastOffset}`,
    highWatermark: ({ offset }) => `committed below ${offset}`,
    recoveryPoint: ({ offset }) => `flushed below ${offset}`,
    logStartOffset: ({ offset }) => `starts at ${offset}`,
    cleanedOffset: ({ offset }) => `compacted below ${offset}`,
    epochEntry: ({ startOffset }) => `starts at offset ${startOffset}`,
    property: ({ text }) => text,
    messageField: ({ text }) => text,
    messagePart: ({ count }) => (count === null ? '' : pluralize(count, 'item')),
    foreign: ({ sizeBytes }) => pluralize(sizeBytes, 'byte'),
  },
  about: {
    batch: 'Records that a producer sent together. A batch is compressed, checksummed and replicated as a unit.',
    baseOffset: 'The offset of the first record. The leader assigns it when it appends the batch.',
    batchLength: 'The number of bytes in the rest of the batch, which gives the position of the next batch.',
    partitionLeaderEpoch:
      'The leader epoch in which the batch was appended. Replicas compare it to find where their logs diverge.',
    magic: 'The version of the batch format, which is 2 since Kafka 0.11.',
    crc: 'The CRC-32C checksum of the rest of the batch. A batch with a wrong checksum is rejected.',
    attributes:
      'Flags for the whole batch: its compression codec, its timestamp type and whether it is part of a transaction.',
    lastOffsetDelta: 'The offset of the last record, relative to baseOffset. Compaction does not change it.',
    baseTimestamp: 'The timestamp of the first record. Each record stores its own relative to this one.',
    deleteHorizon:
      'The time after which the log cleaner may remove the tombstones and transaction markers in this batch. It replaces baseTimestamp.',
    maxTimestamp: 'The largest timestamp in the batch. It is used for lookups by time and for retention.ms.',
    producerId:
      'The id that a broker assigned to the producer. It is -1 if the producer is neither idempotent nor transactional.',
    producerEpoch:
      'Increases when the producer is restarted or reset. Brokers reject batches with an older producer epoch.',
    baseSequence: 'The producer’s sequence number for the first record. Brokers use it to detect duplicate batches.',
    recordsCount: 'The number of records in the batch.',
    records: 'All records, compressed together. Similar records compress better.',
    record: 'One record, with its key, value, timestamp and headers.',
    recordLength: 'The size of the rest of the record. It is a varint, so small numbers take one byte.',
    recordAttributes: 'Reserved for flags on a single record. None are defined yet.',
    timestampDelta:
      'The record’s timestamp in milliseconds after baseTimestamp, which takes fewer bytes than a full timestamp.',
    offsetDelta: 'The record’s offset, relative to baseOffset. Compaction leaves gaps in these numbers.',
    keyLength: 'The size of the key, or -1 for a null key.',
    key: 'The key usually determines the partition. A compacted topic retains the latest record for each key.',
    valueLength:
      'The size of the value, or -1 for a null value. In a compacted topic, a null value is a tombstone that deletes the key.',
    value: 'The application’s data. Kafka does not interpret it.',
    headersCount: 'The number of headers in the record.',
    headerKeyLength: 'The size of the header’s key.',
    headerKey: 'The name of a header, such as a trace id. Several headers may have the same name.',
    headerValueLength: 'The size of the header’s value, or -1 for a null value.',
    headerValue: 'The header’s value, which can be read without deserializing the record’s value.',
    controlVersion:
      'The version of the control record’s key. Control records, such as transaction markers, are never returned to applications.',
    controlType:
      'The outcome of the transaction. COMMIT makes its records visible to read_committed consumers, and ABORT hides them.',
    markerVersion: 'The version of the transaction marker’s value.',
    coordinatorEpoch:
      'The epoch of the transaction coordinator that wrote the marker. Markers from a former coordinator are rejected.',
    indexEntry: 'Maps an offset to a position in the .log file. A lookup scans from the nearest earlier entry.',
    relativeOffset: 'The offset, relative to the segment’s base offset, so that it fits in four bytes.',
    position: 'The position of the batch in the .log file.',
    timeIndexEntry: 'Maps a timestamp to an offset. All records with a later timestamp come after this offset.',
    indexedTimestamp: 'The largest timestamp in the segment when the entry was written.',
    timestampOffset: 'The offset of the record with that timestamp, relative to the segment’s base offset.',
    abortedTxn: 'An aborted transaction. Consumers with isolation.level=read_committed skip its records.',
    abortedTxnVersion: 'The version of this entry.',
    abortedProducerId:
      'The producer whose transaction was aborted. Records of other producers in the same range are not affected.',
    firstOffset: 'The offset of the transaction’s first record.',
    lastOffset: 'The offset of the transaction’s abort marker.',
    lastStableOffset:
      'Every transaction below this offset had ended when the entry was written. A search for aborted transactions can stop there.',
    preallocated: 'Space for future entries. The broker preallocates the index and maps it into memory.',
    leftover: 'Entries for records that were truncated. The broker ignores them, and new entries overwrite them.',
    snapshotVersion: 'The version of the snapshot format.',
    snapshotCrc: 'The snapshot’s checksum. If it is wrong, the broker rebuilds the producer state from the log.',
    producerCount: 'The number of producer entries that follow.',
    producerEntry: 'The state of one producer, which lets a restarted broker detect duplicate batches.',
    snapshotProducerId: 'The producer’s id.',
    snapshotEpoch: 'The latest producer epoch seen in this partition.',
    lastSequence:
      'The sequence number of the producer’s last record. Its next batch must start with the following number.',
    snapshotLastOffset: 'The offset of the producer’s last record in this partition.',
    snapshotOffsetDelta: 'The number of records in the producer’s last batch, minus one.',
    lastTimestamp: 'The timestamp of the producer’s last write. The entry expires after producer.id.expiration.ms.',
    snapshotCoordinatorEpoch:
      'The coordinator epoch of the producer’s last transaction marker, or -1 if there is none.',
    currentTxnFirstOffset: 'The first offset of the producer’s open transaction, or -1 if there is none.',
    checkpointVersion: 'The version of the checkpoint format, which is always 0.',
    checkpointCount: 'The number of entries that follow, which lets the broker detect an incomplete file.',
    highWatermark: 'The partition’s high watermark when the file was written. A restarted broker starts from it.',
    recoveryPoint:
      'Records below this offset are flushed to disk. After a crash, the broker checks only the rest of the log.',
    logStartOffset: 'Records below this offset are deleted, even if their bytes are still in the first segment.',
    cleanedOffset: 'The log is compacted below this offset. The log cleaner’s next pass starts here.',
    epochEntry: 'The first offset that was written in this leader epoch.',
    metaVersion: 'The version of this file: 0 with ZooKeeper and 1 with KRaft.',
    brokerId: 'The id of the broker that owns this directory. A broker with a different id fails to start.',
    clusterId: 'The cluster’s id, which prevents a broker from joining a different cluster with this data.',
    metadataVersion: 'The version of the partition.metadata format.',
    topicId: 'The topic’s unique id, which distinguishes it from a deleted topic with the same name.',
    property: 'A property that Kafka 3.9 ignores.',
    messageField: 'A field of this message, named as in the protocol definition.',
    messagePart: 'A nested structure or array in this message.',
    comment: 'A comment, which Kafka ignores.',
    cleanShutdown: 'Only KRaft uses brokerEpoch. With ZooKeeper, it is -1.',
    broken: 'From this position, the bytes are not in Kafka’s format.',
    foreign: 'This is not a Kafka file, so its bytes cannot be decoded.',
  },
  reasons: {
    tooFewForBatch: ({ leftBytes }) =>
      `The file ends with ${pluralize(leftBytes, 'byte')}, which is too short for a batch.`,
    batchTooShort: ({ batchLength }) => `batchLength is ${batchLength}, which is smaller than a batch header.`,
    batchCut: ({ declaredBytes, leftBytes }) =>
      `The batch declares ${declaredBytes} bytes, but the file ends after ${leftBytes}.`,
    otherMagic: ({ magic }) => `magic is ${magic}. Highwater reads only version 2, the format used since Kafka 0.11.`,
    wrongCrc: ({ stored, computed }) =>
      `The stored checksum is ${stored}, but the computed checksum is ${computed}, so the data is corrupt.`,
    behindWrongCrc: () => 'The checksum is wrong, so these bytes may be corrupt.',
    unknownCodec: ({ codec }) => `The compression codec ${codec} is unknown.`,
    tooManyRecords: ({ count }) => `This batch is too large to show: it has ${count} records.`,
    notDecompressed: ({ codec }) => `The records are too large to show (over 64 MiB), or are not valid ${codec} data.`,
    bytesAfterLast: ({ leftBytes }) => `The batch has ${pluralize(leftBytes, 'extra byte')} after its last record.`,
    recordSize: ({ sizeBytes, at }) =>
      `The record at byte ${at} of the batch declares ${sizeBytes} bytes, which does not match its contents.`,
    fieldSize: ({ field, sizeBytes, at }) =>
      `${field} at byte ${at} of the batch is ${sizeBytes}, which exceeds the remaining bytes.`,
    headerCount: ({ count }) => `The header count ${count} is invalid.`,
    headerWithoutKey: () => 'A header has a null key.',
    endlessNumber: () => 'A variable-length number (varint) is too long or incomplete.',
    entryNotAscending: ({ entry }) => `Entry ${entry} is out of order.`,
    partOfEntry: ({ entryBytes, leftBytes }) =>
      `The last entry is incomplete: it has ${leftBytes} of ${entryBytes} bytes.`,
    snapshotTooShort: ({ sizeBytes }) =>
      `The file has ${pluralize(sizeBytes, 'byte')}, which is too short for a producer snapshot.`,
    snapshotVersion: ({ version }) => `Kafka 3.9 does not support version ${version}.`,
    snapshotCount: ({ count, sizeBytes }) =>
      `The snapshot declares ${pluralize(count, 'producer')}, which does not match its size of ${sizeBytes} bytes.`,
    checkpoint: () => 'The lines are not in the checkpoint file format.',
  },
};
