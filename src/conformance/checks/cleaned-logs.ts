import { listPaths, readFile, emptyTree, replaceFile, type FileTree } from '../../engine/kernel/files.ts';
import { cleanableOf } from '../../engine/log/cleaner/cleanable.ts';
import { CLEANER_DEFAULTS } from '../../engine/log/cleaner/cleaner-config.ts';
import { cleanLog } from '../../engine/log/cleaner/clean-log.ts';
import { loadLog } from '../../engine/log/load.ts';
import { resolveLogConfig } from '../../engine/log/log-config.ts';
import { updateHighWatermark } from '../../engine/log/log-state.ts';
import { batchBytesAt } from '../../engine/log/recovery.ts';
import { performEffect } from '../../engine/kernel/perform-effect.ts';
import type { DiskEffect } from '../../engine/kernel/system.ts';
import { baseTimestamp, hasDeleteHorizon } from '../../engine/protocol/record-batch.ts';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { BadInput, firstDifference, type GoldenFile } from '../checker.ts';

const AFTER = /^(segments\/.+)-after\/(\d{20}\.log)$/;
const DIR = 'cleaned-0';
const DELETE_RETENTION_MS = resolveLogConfig({}, {}).deleteRetentionMs;

/** Returns whether the file is a cleaned log with a recording from before the real cleaner ran. */
export function isCleanedLog({ path }: GoldenFile): boolean {
  return AFTER.test(path);
}

/**
 * Runs our cleaner on the uncleaned log and checks that it produces the same segments and exactly this file's bytes.
 */
export function checkCleanedLog(file: GoldenFile): string | null {
  const [, stem = '', name = ''] = AFTER.exec(file.path) ?? [];
  const logs = file.beside().filter((path) => path.endsWith('.log'));
  const before = folderBefore(file, `${stem}-before`);
  const ours = cleanedFolder(before, { nowMs: cleaningMs(file, logs), segmentBytes: segmentBytesOf(before, logs) });
  const bases = listPaths(ours, `${DIR}/`).filter((path) => path.endsWith('.log'));
  return firstDifference([
    [
      'segments',
      logs.map((path) => path.slice(path.lastIndexOf('/') + 1)),
      bases.map((path) => path.slice(path.lastIndexOf('/') + 1)),
    ],
    ['bytes', file.bytes, readFile(ours, `${DIR}/${name}`)],
  ]);
}

function folderBefore(file: GoldenFile, folder: string): FileTree {
  const paths = file.paths.filter((path) => path.startsWith(`${folder}/`));
  if (paths.length === 0) throw new BadInput(`${folder} is missing`);
  let files = emptyTree();
  for (const path of paths)
    files = replaceFile(files, `${DIR}${path.slice(folder.length)}`, file.other(path) ?? new Uint8Array());
  return files;
}

/** Infers the topic's `segment.bytes`, which is not recorded, from the largest group of segments that Kafka merged. */
function segmentBytesOf(before: FileTree, cleanedLogs: readonly string[]): number {
  let groupBytes = 0;
  let maxBytes = 0;
  for (const path of listPaths(before).filter((one) => one.endsWith('.log'))) {
    if (cleanedLogs.some((log) => log.endsWith(path.slice(DIR.length)))) groupBytes = 0;
    groupBytes += readFile(before, path)?.length ?? 0;
    maxBytes = Math.max(maxBytes, groupBytes);
  }
  return maxBytes;
}

/** Derives the time of the recorded cleaning from its tombstones' delete horizon. Without tombstones, any time will do. */
function cleaningMs(file: GoldenFile, logs: readonly string[]): number {
  for (const path of logs) {
    const bytes = file.other(path) ?? new Uint8Array();
    let position = 0;
    for (let batch = batchBytesAt(bytes, 0); batch !== null; batch = batchBytesAt(bytes, position)) {
      if (hasDeleteHorizon(batch)) return baseTimestamp(batch) - DELETE_RETENTION_MS;
      position += batch.length;
    }
  }
  return Date.UTC(2100, 0);
}

function cleanedFolder(before: FileTree, { nowMs, segmentBytes }: { nowMs: number; segmentBytes: number }): FileTree {
  const effects: DiskEffect[] = [];
  const scope = {
    context: { nowMs, draw: () => 0, allocate: (sizeBytes: number) => new Uint8Array(sizeBytes), codecs },
    effects,
  };
  const options = {
    topic: 'cleaned',
    partition: 0,
    logId: 1,
    config: resolveLogConfig({}, { 'cleanup.policy': 'compact', 'segment.bytes': String(segmentBytes) }),
    cleanShutdown: true,
    recoveryPoint: 0,
    logStartOffset: 0,
  };
  const loaded = loadLog(before, options, scope);
  if (!loaded.ok) throw new BadInput(loaded.message);
  const log = updateHighWatermark(loaded.log, loaded.log.logEndOffset);
  cleanLog(log, cleanableOf(log, null, nowMs), CLEANER_DEFAULTS, scope);
  let files = before;
  for (const effect of effects) files = performEffect(files, effect);
  return files;
}
