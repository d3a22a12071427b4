import { copyFileSync, cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { concatBytes } from '../../engine/kernel/bytes.ts';
import { emptyTree, replaceFile, type FileTree } from '../../engine/kernel/files.ts';
import { segmentList, updateHighWatermark, type LogState } from '../../engine/log/log-state.ts';
import { batchAt, bytesAt } from '../../engine/log/batch-list.ts';
import { readLog } from '../../engine/log/read.ts';
import { batchBytesAt } from '../../engine/log/recovery.ts';
import { encodeOffsetIndex, encodeTimeIndex } from '../../engine/log/segment-index.ts';
import { encodeTxnIndex } from '../../engine/log/txn-index.ts';
import { crc32c } from '../../engine/protocol/crc32c.ts';
import { newTestDisk, reload } from '../../engine/log/log.test-support.ts';
import { baseOffset } from '../../engine/protocol/record-batch.ts';
import { runProgram } from './java-process.ts';
import { difference, type Checks } from './report.ts';
import { writeSegments } from './written-segments.ts';

const READER = fileURLToPath(new URL('ReadSegments.java', import.meta.url));
const READ_MS = 60_000;
/** The position of the first byte of a batch's length. Setting its top bit makes the length invalid. */
const LENGTH_AT = 8;
const FOLDER = 'orders-0';

/**
 * Corrupts a batch length in the first segments of a cleanly closed log, and reads every offset with Kafka's LogSegment
 * and with our log. Both must return CORRUPT_MESSAGE for the same offsets and the same batch for all others.
 */
export function checkCorruptLength(classPath: string, folder: string, checks: Checks): void {
  writeSegments('none', join(folder, 'damage'));
  const intact = filesIn(join(folder, 'damage'));
  const { log } = reload(newTestDisk(intact), { cleanShutdown: true });
  const [first, second] = segmentList(log);
  if (first === undefined || second === undefined) throw new Error('a log of several segments was expected');
  const places = [
    { segment: first, batch: 0 },
    { segment: first, batch: 5 },
    { segment: first, batch: first.batches.length - 1 },
    { segment: second, batch: 9 },
  ];
  for (const { segment, batch } of places) {
    const { position, baseOffset: lost } = batchAt(segment.batches, batch);
    const bytes = new Uint8Array(readFileSync(join(folder, 'damage', segment.paths.log)));
    bytes[position + LENGTH_AT] = 128;
    const damaged = join(folder, `damage-${lost}`);
    cpSync(join(folder, 'damage'), damaged, { recursive: true });
    writeFileSync(join(damaged, segment.paths.log), bytes);
    const theirs = runProgram('java', ['-cp', classPath, READER, join(damaged, FOLDER), String(log.logEndOffset)], {
      timeoutMs: READ_MS,
    });
    const title = `a batch with a damaged length at offset ${lost}: the same offsets can be read`;
    checks.check(title, theirs.status === 0 ? difference(theirs.out, ourReads(filesIn(damaged))) : theirs.err);
  }
}

const RECOVERER = fileURLToPath(new URL('RecoverSegments.java', import.meta.url));
const FLIPS = 60;
const CUTS = 20;
const STEM = `${FOLDER}/00000000000000000000`;
const CONFIGS = { 'segment.bytes': '8192', 'index.interval.bytes': '512' };

/**
 * Checks that Kafka's recovery and ours leave identical `.log` and index files after bit flips and truncations of the
 * first segment. Base offsets and leader epochs are not flipped: they are outside the CRC, and the two recoveries treat
 * them differently.
 */
export function checkRecovery(classPath: string, folder: string, checks: Checks): void {
  writeSegments('none', join(folder, 'recovery'));
  const log = new Uint8Array(readFileSync(join(folder, 'recovery', `${STEM}.log`)));
  const cases = join(folder, 'recovery-cases');
  const ours: string[] = [];
  for (let i = 0; i < FLIPS + CUTS; i++) {
    const at = (i * 7919 + 13) % log.length;
    if (i < FLIPS && isOutsideCrc(log, at)) continue;
    const name = `${String(i).padStart(3, '0')}-${i < FLIPS ? 'flip' : 'cut'}-${at}`;
    const bytes =
      i < FLIPS ? log.map((byte, place) => (place === at ? byte ^ (1 << (i % 8)) : byte)) : log.slice(0, at);
    mkdirSync(join(cases, name), { recursive: true });
    for (const suffix of ['.index', '.timeindex', '.txnindex'])
      if (existsSync(join(folder, 'recovery', STEM + suffix)))
        copyFileSync(
          join(folder, 'recovery', STEM + suffix),
          join(cases, name, `${STEM.slice(FOLDER.length)}${suffix}`),
        );
    writeFileSync(join(cases, name, `${STEM.slice(FOLDER.length)}.log`), bytes);
    ours.push(`${name} ${recovered(filesOf(join(cases, name)))}\n`);
  }
  const theirs = runProgram('java', ['-cp', classPath, RECOVERER, cases], { timeoutMs: READ_MS });
  checks.check(
    `${ours.length} damaged segments: recovery leaves the same bytes`,
    theirs.status === 0 ? difference(theirs.out, ours.join('')) : theirs.err,
  );
}

function isOutsideCrc(log: Uint8Array, at: number): boolean {
  let start = 0;
  for (
    let batch = batchBytesAt(log, start);
    batch !== null && start + batch.length <= at;
    batch = batchBytesAt(log, start)
  )
    start += batch.length;
  const place = at - start;
  return place < 8 || (place >= 12 && place < 16);
}

/** Returns a summary of the segment that our log recovers after an unclean shutdown. */
function recovered(files: FileTree): string {
  const { log, recovered: found } = reload(newTestDisk(files), { cleanShutdown: false, configs: CONFIGS });
  const { active } = log;
  const bytes = concatBytes(Array.from({ length: active.batches.length }, (_, i) => bytesAt(active.batches, i)));
  const indexes = [encodeOffsetIndex(active.offsetIndex, 0), encodeTimeIndex(active.timeIndex, 0)];
  const txnIndex = active.txnIndex === null ? null : encodeTxnIndex(active.txnIndex);
  return ['cut', found.discardedBytes, ...[bytes, ...indexes, txnIndex].map(checksumOf)].join(' ');
}

function checksumOf(bytes: Uint8Array | null): string {
  return bytes === null ? 'none' : `${bytes.length}:${crc32c(bytes).toString(16)}`;
}

function ourReads(files: FileTree): string {
  const { log } = reload(newTestDisk(files), { cleanShutdown: true });
  const committed = updateHighWatermark(log, log.logEndOffset);
  return Array.from({ length: log.logEndOffset }, (_, offset) => `${offset} ${readAt(committed, offset)}\n`).join('');
}

function readAt(log: LogState, startOffset: number): string {
  const read = readLog(log, { startOffset, maxBytes: 1, upperBound: log.logEndOffset, minOneMessage: true });
  const first = read.error === null ? read.batches[0] : undefined;
  return read.error ?? (first === undefined ? 'nothing' : String(baseOffset(first)));
}

function filesIn(folder: string): FileTree {
  return filesOf(join(folder, FOLDER));
}

/** Loads any partition directory as the test log's directory. */
function filesOf(folder: string): FileTree {
  return readdirSync(folder).reduce(
    (files, name) => replaceFile(files, `${FOLDER}/${name}`, new Uint8Array(readFileSync(join(folder, name)))),
    emptyTree(),
  );
}
