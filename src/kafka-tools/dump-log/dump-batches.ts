import type { Codecs } from '../../engine/protocol/compression.ts';
import { MAX_INT, type DumpOptions } from './dump-options.ts';
import { invalidRecord, JavaException } from './java-exception.ts';
import {
  batchAt,
  codecOf,
  hasDeleteHorizon,
  incrementSequence,
  isControlBatch,
  isLogAppendTime,
  isTransactional,
  isValid,
  type LogFile,
} from './log-file.ts';
import { readRecords, decodeUtf8, type DumpRecord } from './read-records.ts';
import { fileName, startOffsetOf, type DumpReport, parseLong } from './report.ts';
import type { BatchHeader } from './batch-header.ts';
import { decodeCoordinatorRecord } from './coordinator-records.ts';
import { metadataRecordJson, controlRecordJson } from '../../engine/protocol/metadata-json.ts';
import { EMPTY_BYTES } from '../../engine/kernel/bytes.ts';
import { DecodeError } from '../../engine/protocol/codec.ts';

/** Prints one line per batch and, with deep iteration, one per record (DumpLogSegments.dumpLog). */
export function dumpLog(
  log: LogFile,
  options: DumpOptions,
  to: { readonly report: DumpReport; readonly codecs: Codecs },
): void {
  const { report } = to;
  report.out(headingOf(log.path));
  const end = Math.min(log.bytes.length, options.maxBytes);
  let validBytes = 0;
  let lastOffset = -1n;
  for (let batch = batchAt(log, 0, end); batch !== null; batch = batchAt(log, validBytes, end)) {
    report.out(batchLine(log, batch));
    if (options.deepIteration) {
      for (const record of readRecords(log, batch, to.codecs)) {
        if (lastOffset !== -1n && record.offset !== lastOffset + 1n)
          report.nonConsecutive(log.path, lastOffset, record.offset);
        lastOffset = record.offset;
        report.out(recordLine(batch, record, options));
      }
    }
    validBytes += batch.sizeBytes;
  }
  const trailingBytes = end - validBytes;
  if (trailingBytes > 0 && options.maxBytes === MAX_INT)
    report.out(`Found ${trailingBytes} invalid bytes at the end of ${fileName(log.path)}`);
}

function headingOf(path: string): string {
  const name = fileName(path);
  if (name.endsWith('.log')) return `Log starting offset: ${startOffsetOf(path)}`;
  if (name === 'bootstrap.checkpoint') return 'KRaft bootstrap snapshot';
  // Snapshots.parse takes the offset and the epoch from fixed positions of the name.
  if (name.length < 31)
    throw new JavaException(
      'java.lang.StringIndexOutOfBoundsException',
      `begin ${name.length < 20 ? '0, end 20' : '21, end 31'}, length ${name.length}`,
    );
  return `Snapshot end offset: ${parseLong(name.slice(0, 20))}, epoch: ${parseLong(name.slice(21, 31))}`;
}

function batchLine(log: LogFile, batch: BatchHeader): string {
  return (
    (batch.magic < 2 ? `offset: ${batch.lastOffset}` : producerFields(batch)) +
    ` position: ${batch.position} ${timestampType(batch)}: ${batch.maxTimestamp} size: ${batch.sizeBytes} magic: ${batch.magic}` +
    ` compresscodec: ${codecOf(batch)} crc: ${batch.crc} isvalid: ${isValid(log, batch)}`
  );
}

/** Formats the fields that only a v2 batch has. */
function producerFields(batch: BatchHeader): string {
  const lastSequence = batch.baseSequence === -1 ? -1 : incrementSequence(batch.baseSequence, batch.lastOffsetDelta);
  return (
    `baseOffset: ${batch.baseOffset} lastOffset: ${batch.lastOffset} count: ${batch.count} baseSequence: ${batch.baseSequence} lastSequence: ${lastSequence}` +
    ` producerId: ${batch.producerId} producerEpoch: ${batch.producerEpoch} partitionLeaderEpoch: ${batch.partitionLeaderEpoch}` +
    ` isTransactional: ${isTransactional(batch)} isControl: ${isControlBatch(batch)}` +
    ` deleteHorizonMs: ${hasDeleteHorizon(batch) ? `OptionalLong[${batch.baseTimestamp}]` : 'OptionalLong.empty'}`
  );
}

function timestampType(batch: BatchHeader): string {
  if (batch.magic < 1) return 'NoTimestampType';
  return isLogAppendTime(batch) ? 'LogAppendTime' : 'CreateTime';
}

function recordLine(batch: BatchHeader, record: DumpRecord, options: DumpOptions): string {
  let prefix = '| ';
  let line = '';
  if (!options.skipRecordMetadata) {
    line =
      `${prefix}offset: ${record.offset} ${timestampType(batch)}: ${record.timestamp} keySize: ${record.key?.length ?? -1} valueSize: ${record.value?.length ?? -1}` +
      (record.checksum === undefined
        ? ` sequence: ${record.sequence} headerKeys: [${record.headerKeys.join(',')}]`
        : // Kafka prints this stray brace.
          ` isValid: ${record.checksum.isValid} crc: ${record.checksum.crc}}`);
    prefix = ' ';
    if (isControlBatch(batch)) line += controlText(record);
  }
  if (!options.printDataLog || isControlBatch(batch)) return line;
  if (options.decoder === 'cluster-metadata') return `${line}${prefix}payload: ${metadataPayload(record)}`;
  if (options.decoder !== null) {
    const { key, payload } = decodeCoordinatorRecord(options.decoder, record);
    return `${line}${prefix}key: ${key}${payload === null ? '' : ` payload: ${payload}`}`;
  }
  if (record.key !== null) line += `${prefix}key: ${decodeUtf8(record.key)}`;
  if (record.value !== null) line += ` payload: ${decodeUtf8(record.value)}`;
  return line;
}

/** Formats a metadata record (ClusterMetadataLogMessageParser). A malformed one does not end the dump. */
function metadataPayload({ value, offset }: DumpRecord): string {
  try {
    const { type, version, data } = metadataRecordJson(value ?? EMPTY_BYTES);
    return `{"type":"${type}","version":${version},"data":${data}}`;
  } catch (error) {
    if (error instanceof DecodeError) return `Error at ${offset}, skipping. ${error.message}`;
    throw error;
  }
}

const RAFT_LABELS: Readonly<Record<string, string>> = {
  LEADER_CHANGE: 'LeaderChange:',
  SNAPSHOT_HEADER: 'SnapshotHeader',
  SNAPSHOT_FOOTER: 'SnapshotFooter',
  KRAFT_VERSION: 'KRaftVersion',
  KRAFT_VOTERS: 'KRaftVoters',
};

/** Formats a control record of Raft, or returns null for any other type. */
function raftControlText(key: Uint8Array, value: Uint8Array | null): string | null {
  try {
    const record = controlRecordJson(key, value ?? EMPTY_BYTES);
    return record === null ? null : ` ${RAFT_LABELS[record.type]} ${record.data}`;
  } catch (error) {
    if (error instanceof DecodeError) throw new JavaException('java.nio.BufferUnderflowException', null);
    throw error;
  }
}

/** Formats a control record (ControlRecordType.parseTypeId, EndTransactionMarker.deserialize). */
function controlText({ key, value }: DumpRecord): string {
  if (key === null) throw new JavaException('java.lang.NullPointerException', null);
  if (key.length < 4)
    throw invalidRecord(
      `Invalid value size found for end control record key. Must have at least 4 bytes, but found only ${key.length}`,
    );
  const keyView = new DataView(key.buffer, key.byteOffset, key.length);
  if (keyView.getInt16(0) < 0)
    throw invalidRecord(
      `Invalid version found for control record: ${keyView.getInt16(0)}. May indicate data corruption`,
    );
  const typeId = keyView.getInt16(2);
  const type = ['ABORT', 'COMMIT'][typeId];
  if (type === undefined) return raftControlText(key, value) ?? ` controlType: UNKNOWN(${typeId})`;
  if (value === null || value.length < 6)
    throw invalidRecord(
      `Invalid value size found for end transaction marker. Must have at least 6 bytes, but found only ${value?.length ?? 0}`,
    );
  return ` endTxnMarker: ${type} coordinatorEpoch: ${new DataView(value.buffer, value.byteOffset, value.length).getInt32(2)}`;
}
