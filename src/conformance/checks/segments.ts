import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { utf8Decode } from '../../engine/kernel/bytes.ts';
import { readControlRecord } from '../../engine/protocol/control-batch.ts';
import {
  baseOffset,
  baseSequence,
  baseTimestamp,
  batchError,
  batchSizeBytes,
  buildBatch,
  codecOf,
  hasDeleteHorizon,
  isControlBatch,
  isLogAppendTime,
  isTransactional,
  lastOffset,
  lastOffsetDelta,
  LOG_OVERHEAD_BYTES,
  magic,
  maxTimestamp,
  partitionLeaderEpoch,
  producerEpoch,
  producerId,
  readRecords,
  rebuildBatch,
  recordCount,
  storedCrc,
  type BatchRecord,
} from '../../engine/protocol/record-batch.ts';
import { checkCleanedLog, isCleanedLog } from './cleaned-logs.ts';
import { runCheck, firstDifference, type Checker } from '../checker.ts';

const LOG_FILE = /^segments\/([^/]+)\/(\d{20})\.log$/;
const DUMP_FILE = /^segments\/[^/]+\.\d{20}\.dump\.txt$/;

/** Compares each batch and record of a `.log` file with the output of kafka-dump-log. */
export const segmentLogChecker: Checker = {
  knows: (path) => LOG_FILE.test(path),
  check: (file, report) => {
    const [, topicPartition, base] = LOG_FILE.exec(file.path) ?? [];
    const dump = file.other(`segments/${topicPartition}.${base}.dump.txt`);
    const expected = dump === null ? null : groupByBatch(utf8Decode(dump).split('\n'));
    if (expected === null) report.note('it has no dump, so only sizes and checksums were checked');
    let position = 0;
    let index = 0;
    while (position < file.bytes.length) {
      const batch = batchAt(file.bytes, position);
      if (batch === null) break;
      const [from, place] = [position, index];
      const againstDump = (): string | null =>
        expected === null ? null : checkAgainstDump(batch, from, expected[place]);
      runCheck(
        report,
        `batch ${place} at ${from}`,
        () => batchError(batch) ?? againstDump() ?? (codecOf(batch) === 'none' ? checkReencoding(batch) : null),
      );
      position += batch.length;
      index += 1;
    }
    if (isCleanedLog(file)) runCheck(report, 'cleaned by us from the log before', () => checkCleanedLog(file));
    runCheck(report, 'end', () =>
      firstDifference([
        ['end of the last whole batch', file.bytes.length, position],
        ...(expected === null ? [] : [['batches', expected.length, index] as const]),
      ]),
    );
  },
};

/** Returns whether a batch is unchanged by the cleaner, which leaves gaps and delete horizons. */
function isAsWritten(batch: Uint8Array): boolean {
  return !hasDeleteHorizon(batch) && recordCount(batch) === lastOffsetDelta(batch) + 1;
}

function checkReencoding(batch: Uint8Array): string | null {
  const read = readRecords(batch, codecs);
  if (!read.ok) return `its records cannot be read: ${read.detail}`;
  const fields = {
    baseOffset: baseOffset(batch),
    partitionLeaderEpoch: partitionLeaderEpoch(batch),
    producerId: producerId(batch),
    producerEpoch: producerEpoch(batch),
    baseSequence: baseSequence(batch),
    isTransactional: isTransactional(batch),
    isControl: isControlBatch(batch),
    ...(isLogAppendTime(batch) ? { logAppendTimeMs: maxTimestamp(batch) } : {}),
  };
  const allocate = (sizeBytes: number): Uint8Array => new Uint8Array(sizeBytes);
  if (isAsWritten(batch))
    return firstDifference([['encoded again', batch, buildBatch(read.records, fields, allocate)]]);
  const deleteHorizonMs = hasDeleteHorizon(batch) ? baseTimestamp(batch) : null;
  return firstDifference([
    [
      'encoded again',
      batch,
      rebuildBatch(batch, { records: read.records, deleteHorizonMs, level: null }, { codecs, allocate }),
    ],
  ]);
}

/** Checks that each dump has its log. The log's checker compares the contents. */
export const segmentDumpChecker: Checker = {
  knows: (path) => DUMP_FILE.test(path),
  check: (file, report) => {
    const log = file.path.replace(/\.(\d{20})\.dump\.txt$/, '/$1.log');
    if (file.other(log) === null) report.fail('file', `${log}, which this dump describes, is missing`);
  },
};

/** Groups dump lines into a batch line followed by its record lines. */
function groupByBatch(lines: readonly string[]): readonly (readonly string[])[] {
  const groups: string[][] = [];
  for (const line of lines) {
    if (line.startsWith('baseOffset: ')) groups.push([line]);
    else if (line.startsWith('| ')) groups.at(-1)?.push(line);
  }
  return groups;
}

/** Returns the batch at a position, or null if it is truncated or has an invalid length. */
function batchAt(bytes: Uint8Array, position: number): Uint8Array | null {
  const rest = bytes.subarray(position);
  if (rest.length < LOG_OVERHEAD_BYTES) return null;
  const sizeBytes = batchSizeBytes(rest);
  return sizeBytes <= LOG_OVERHEAD_BYTES || sizeBytes > rest.length ? null : rest.subarray(0, sizeBytes);
}

function checkAgainstDump(batch: Uint8Array, position: number, lines: readonly string[] | undefined): string | null {
  if (lines === undefined) return 'the dump ends before it';
  const [header, ...recordLines] = lines;
  const inHeader = firstDifference([['dump', header, batchLine(batch, position)]]);
  if (inHeader !== null) return inHeader;
  const read = readRecords(batch, codecs);
  if (!read.ok) return `its records cannot be read: ${read.detail}`;
  return firstDifference([
    ['records', recordLines.length, read.records.length],
    ...read.records.map((record, i) => [`record ${i}`, recordLines[i], recordLine(batch, record)] as const),
  ]);
}

function batchLine(batch: Uint8Array, position: number): string {
  const sequence = baseSequence(batch);
  const horizon = hasDeleteHorizon(batch) ? `OptionalLong[${baseTimestamp(batch)}]` : 'OptionalLong.empty';
  return [
    `baseOffset: ${baseOffset(batch)} lastOffset: ${lastOffset(batch)} count: ${recordCount(batch)}`,
    `baseSequence: ${sequence} lastSequence: ${sequence < 0 ? -1 : sequence + lastOffsetDelta(batch)} producerId: ${producerId(batch)} producerEpoch: ${producerEpoch(batch)}`,
    `partitionLeaderEpoch: ${partitionLeaderEpoch(batch)} isTransactional: ${isTransactional(batch)} isControl: ${isControlBatch(batch)} deleteHorizonMs: ${horizon}`,
    `position: ${position} ${timestampType(batch)}: ${maxTimestamp(batch)} size: ${batch.length} magic: ${magic(batch)} compresscodec: ${codecOf(batch) ?? 'unknown'} crc: ${storedCrc(batch)} isvalid: true`,
  ].join(' ');
}

function timestampType(batch: Uint8Array): string {
  return isLogAppendTime(batch) ? 'LogAppendTime' : 'CreateTime';
}

function recordLine(batch: Uint8Array, record: BatchRecord): string {
  const sequence = baseSequence(batch) < 0 ? -1 : baseSequence(batch) + record.offset - baseOffset(batch);
  const facts = `| offset: ${record.offset} ${timestampType(batch)}: ${record.timestamp} keySize: ${record.key?.length ?? -1} valueSize: ${record.value?.length ?? -1} sequence: ${sequence} headerKeys: [${record.headers.map((header) => header.key).join(',')}]`;
  return `${facts}${isControlBatch(batch) ? controlText(batch) : dataText(record)}`;
}

function dataText(record: BatchRecord): string {
  return `${record.key === null ? '' : ` key: ${utf8Decode(record.key)}`}${record.value === null ? '' : ` payload: ${utf8Decode(record.value)}`}`;
}

function controlText(batch: Uint8Array): string {
  const control = readControlRecord(batch);
  if (!control.ok || (control.type !== 'ABORT' && control.type !== 'COMMIT')) return ' no end of a transaction';
  return ` endTxnMarker: ${control.type} coordinatorEpoch: ${control.coordinatorEpoch}`;
}
