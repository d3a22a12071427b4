import { batchError } from '../../engine/protocol/record-batch.ts';
import { batchBytesAt } from '../../engine/log/recovery.ts';
import { fileKindOf } from '../../projection/files/decode-file.ts';
import type { DroppedFile } from '../store/playground-store.ts';

/** Larger files are rejected, because the page holds the entire file in memory. */
export const MAX_DROPPED_BYTES = 100 * 1024 * 1024;

/** The parts of the browser's `File` that are used. */
export interface InputFile {
  readonly name: string;
  readonly size: number;
  arrayBuffer(): Promise<ArrayBuffer>;
}

export type DroppedFileResult =
  | { readonly ok: true; readonly file: DroppedFile }
  | {
      readonly ok: false;
      readonly reason: 'tooLarge' | 'unreadable' | 'notKafka';
      readonly name: string;
      readonly sizeBytes: number;
    };

/**
 * Reads a dropped file locally. A file with an unrecognised name is treated as a log if it starts with a valid batch,
 * and is rejected otherwise.
 */
export async function readDroppedFile(given: InputFile): Promise<DroppedFileResult> {
  const rejected = (reason: 'tooLarge' | 'unreadable' | 'notKafka'): DroppedFileResult => ({
    ok: false,
    reason,
    name: given.name,
    sizeBytes: given.size,
  });
  if (given.size > MAX_DROPPED_BYTES) return rejected('tooLarge');
  let bytes: Uint8Array;
  try {
    bytes = new Uint8Array(await given.arrayBuffer());
  } catch {
    // It is a folder, or the file has been removed.
    return rejected('unreadable');
  }
  const kind = fileKindOf(given.name);
  if (kind === 'log' && bytes.length > 0 && batchBytesAt(bytes, 0) === null) return rejected('notKafka');
  if (kind !== 'unknown') return { ok: true, file: { name: given.name, bytes } };
  const first = batchBytesAt(bytes, 0);
  if (first === null || batchError(first) !== null) return rejected('notKafka');
  return { ok: true, file: { name: `${given.name}.log`, bytes } };
}
