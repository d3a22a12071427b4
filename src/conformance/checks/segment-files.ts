import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { utf8Decode, utf8Encode } from '../../engine/kernel/bytes.ts';
import { emptyTree, readFile, replaceFile, type FileTree } from '../../engine/kernel/files.ts';
import { performEffect } from '../../engine/kernel/perform-effect.ts';
import type { DiskEffect } from '../../engine/kernel/system.ts';
import { decodeEpochCheckpoint, encodeEpochCheckpoint } from '../../engine/log/checkpoint-files.ts';
import { loadLog } from '../../engine/log/load.ts';
import { resolveLogConfig } from '../../engine/log/log-config.ts';
import { encodePartitionMetadata, readPartitionMetadata } from '../../engine/log/partition-metadata.ts';
import { decodeSnapshot, encodeSnapshot } from '../../engine/log/producer-snapshot.ts';
import {
  decodeOffsetIndex,
  decodeTimeIndex,
  encodeOffsetIndex,
  encodeTimeIndex,
} from '../../engine/log/segment-index.ts';
import { decodeTxnIndex, encodeTxnIndex } from '../../engine/log/txn-index.ts';
import { runCheck, firstDifference, hexOf, type Checker, type GoldenFile } from '../checker.ts';
import { arrayToList } from '../../engine/kernel/persistent-array.ts';

const INDEX_FILE = /^segments\/([^/]+)\/(\d{20})\.(index|timeindex|txnindex|snapshot)$/;
const TEXT_FILE = /^segments\/[^/]+\/(leader-epoch-checkpoint|partition\.metadata)$/;

/**
 * Checks that indexes, transaction indexes and producer snapshots round-trip and can be rebuilt from the `.log` files
 * alone.
 */
export const segmentIndexChecker: Checker = {
  knows: (path) => INDEX_FILE.test(path),
  check: (file, report) => {
    const [, , base = '', kind = ''] = INDEX_FILE.exec(file.path) ?? [];
    runCheck(report, 'encoded again', () => {
      const again = REENCODERS[kind]?.(file.bytes, { path: file.path, baseOffset: Number(base) });
      return again === undefined
        ? `a ${kind}`
        : typeof again === 'string'
          ? again
          : firstDifference([['bytes', file.bytes, again]]);
    });
    runCheck(report, 'rebuilt from the .log alone', () => {
      const rebuilt = readFile(recoveredFolder(file), `${DIR}/${base}.${kind}`);
      return rebuilt === null ? 'recovery makes no such file' : differenceOf(file, { kind, base, rebuilt });
    });
  },
};

/** Checks that a partition's checkpoint and metadata files round-trip. */
export const segmentTextChecker: Checker = {
  knows: (path) => TEXT_FILE.test(path),
  check: (file, report) => {
    runCheck(report, 'written again', () => {
      const again = file.path.endsWith('partition.metadata')
        ? reencodeMetadata(file.bytes)
        : reencodeEpochs(file.bytes, file.path);
      return again.ok ? firstDifference([['text', utf8Decode(file.bytes), again.text]]) : again.message;
    });
  },
};

type Reencoded = Uint8Array | string;

const REENCODERS: Readonly<
  Record<string, (bytes: Uint8Array, file: { readonly path: string; readonly baseOffset: number }) => Reencoded>
> = {
  index: (bytes, { baseOffset }) => encodeOffsetIndex(decodeOffsetIndex(bytes, baseOffset), baseOffset),
  timeindex: (bytes, { baseOffset }) => encodeTimeIndex(decodeTimeIndex(bytes, baseOffset), baseOffset),
  txnindex: (bytes, file) => {
    const read = decodeTxnIndex(bytes, file);
    return read.ok ? encodeTxnIndex(read.entries) : read.message;
  },
  snapshot: (bytes) => {
    const producers = decodeSnapshot(bytes);
    return producers === null ? 'a corrupt snapshot' : encodeSnapshot(producers);
  },
};

function reencodeMetadata(bytes: Uint8Array): { ok: true; text: string } | { ok: false; message: string } {
  const read = readPartitionMetadata(replaceFile(emptyTree(), `${DIR}/partition.metadata`, bytes), DIR);
  if (!read.ok) return read;
  return read.topicId === null
    ? { ok: false, message: 'no topic id' }
    : { ok: true, text: encodePartitionMetadata(read.topicId) };
}

function reencodeEpochs(bytes: Uint8Array, path: string): { ok: true; text: string } | { ok: false; message: string } {
  const read = decodeEpochCheckpoint(utf8Decode(bytes), path);
  return read.ok ? { ok: true, text: encodeEpochCheckpoint(read.entries) } : read;
}

const DIR = 'recovered-0';

/** Returns the directory after an unclean start with only its `.log` files. */
function recoveredFolder(file: GoldenFile): FileTree {
  let files = emptyTree();
  for (const path of logsBeside(file))
    files = replaceFile(files, `${DIR}/${path.slice(path.lastIndexOf('/') + 1)}`, file.other(path) ?? utf8Encode(''));
  const effects: DiskEffect[] = [];
  const context = { nowMs: 0, draw: () => 0, allocate: (sizeBytes: number) => new Uint8Array(sizeBytes), codecs };
  const config = resolveLogConfig({}, { 'index.interval.bytes': String(indexIntervalBytes(file)) });
  const options = {
    topic: 'recovered',
    partition: 0,
    logId: 1,
    config,
    cleanShutdown: false,
    recoveryPoint: 0,
    logStartOffset: 0,
  };
  const loaded = loadLog(files, options, { context, effects });
  if (!loaded.ok) throw new Error(loaded.message);
  for (const effect of effects) files = performEffect(files, effect);
  return files;
}

function logsBeside(file: GoldenFile): readonly string[] {
  return file.beside().filter((path) => path.endsWith('.log'));
}

/**
 * Compares a rebuilt index. The recorded active segment was never closed, so its time index may lack the last entry
 * that recovery adds.
 */
function differenceOf(
  file: GoldenFile,
  found: { readonly kind: string; readonly base: string; readonly rebuilt: Uint8Array },
): string | null {
  const { kind, base, rebuilt } = found;
  const isActive = logsBeside(file).at(-1)?.endsWith(`/${base}.log`) === true;
  const mayLackLast =
    kind === 'timeindex' &&
    isActive &&
    hexOf(rebuilt).startsWith(hexOf(file.bytes)) &&
    rebuilt.length === file.bytes.length + 12;
  return mayLackLast ? null : firstDifference([['bytes', file.bytes, rebuilt]]);
}

/**
 * Infers the topic's `index.interval.bytes`, which is not recorded. It is just below the smallest distance between two
 * index entries. If there are no entries, it is the size of the largest segment.
 */
function indexIntervalBytes(file: GoldenFile): number {
  const distances = logsBeside(file).flatMap((log) => {
    const entries = arrayToList(decodeOffsetIndex(file.other(log.replace(/log$/, 'index')) ?? new Uint8Array(), 0));
    return entries.map(({ position }, i) => position - (entries[i - 1]?.position ?? 0));
  });
  if (distances.length > 0) return Math.max(0, Math.min(...distances) - 1);
  return Math.max(...logsBeside(file).map((log) => file.other(log)?.length ?? 0));
}
