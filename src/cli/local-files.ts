import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { FileSource } from '../kafka-tools/dump-log/dump-log.ts';
import { UsageError } from '../kafka-tools/output.ts';
import { errorMessage } from '../engine/kernel/error-message.ts';

const MAX_FILE_BYTES = 100 * 1024 * 1024;

/** The files of this computer. */
export const localFiles: FileSource = { check: checkFile, read, resolve };

function checkFile(path: string): void {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) throw new UsageError(`${path}: no such file`);
  if (!stats.isFile()) throw new UsageError(`${path}: not a regular file`);
  if (stats.size > MAX_FILE_BYTES)
    throw new UsageError(`${path}: the file has ${stats.size} bytes; files over 100 MB are not read`);
}

function read(path: string): Uint8Array {
  try {
    return new Uint8Array(readFileSync(path));
  } catch (error) {
    throw new UsageError(`${path}: cannot be read: ${errorMessage(error)}`, {
      cause: error,
    });
  }
}
