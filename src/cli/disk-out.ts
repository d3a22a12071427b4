import { closeSync, ftruncateSync, mkdirSync, openSync, readdirSync, statSync, utimesSync, writeSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { safeRelativePath } from '../app/files/relative-path.ts';
import { required } from '../engine/kernel/assert.ts';
import { readFile } from '../engine/kernel/files.ts';
import { mapGet, mapKeys } from '../engine/kernel/persistent-map.ts';
import type { World } from '../engine/world/world-state.ts';
import { UsageError, type Io } from '../kafka-tools/output.ts';
import { errorMessage } from '../engine/kernel/error-message.ts';

/** Rejects a non-empty `--disk-out` directory before the run starts. */
export function checkDiskOut(folder: string): void {
  const stats = statSync(folder, { throwIfNoEntry: false });
  if (stats === undefined) return;
  if (!stats.isDirectory()) throw new UsageError(`--disk-out ${folder}: not a folder`);
  if (readdirSync(folder).length > 0) throw new UsageError(`--disk-out ${folder}: the folder must be new or empty`);
}

/**
 * Writes each machine's files, as seen through its page cache, to `folder/b1/...`, `folder/zk1/...` and so on. Files
 * keep their timestamps and their full size, including preallocated zeros.
 */
export function writeDisks(world: World, folder: string, io: Io): void {
  try {
    for (const runner of world.runners)
      writeMachine(runner.state.disk.cache, join(folder, safeRelativePath(runner.environment.spec.host)), io);
  } catch (error) {
    throw new UsageError(`--disk-out ${folder}: ${errorMessage(error)}`, {
      cause: error,
    });
  }
}

function writeMachine(cache: World['runners'][number]['state']['disk']['cache'], folder: string, io: Io): void {
  const paths = mapKeys(cache);
  if (paths.length === 0) return;
  let sizeBytes = 0;
  for (const path of paths) {
    const target = join(folder, safeRelativePath(path));
    const file = required(mapGet(cache, path), 'a file that is listed');
    writeFile(target, readFile(cache, path) ?? new Uint8Array(), file.sizeBytes);
    utimesSync(target, file.modifiedMs / 1000, file.modifiedMs / 1000);
    sizeBytes += file.sizeBytes;
  }
  io.out(`${folder}: ${paths.length} files, ${sizeBytes} bytes`);
}

function writeFile(path: string, data: Uint8Array, fullSize: number): void {
  mkdirSync(dirname(path), { recursive: true });
  const file = openSync(path, 'wx');
  try {
    for (let at = 0; at < data.length;) at += writeSync(file, data, at);
    ftruncateSync(file, fullSize);
  } finally {
    closeSync(file);
  }
}
