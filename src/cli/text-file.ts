import { closeSync, openSync, readSync } from 'node:fs';
import { UsageError } from '../kafka-tools/output.ts';
import { MAX_SCENARIO_CHARS } from '../scenario/format/parse-scenario.ts';
import { isRecording, MAX_RECORDING_BYTES } from '../scenario/recording/recording.ts';
import { decodeText } from '../scenario/format/saved-text.ts';
import { errorMessage } from '../engine/kernel/error-message.ts';

/** A character takes at most four bytes. */
const MAX_BYTES = 4 * MAX_SCENARIO_CHARS;
const STANDARD_INPUT = 0;

/** Reads a text file as the page does. The path `-` means standard input. */
export function readTextFile(path: string): string {
  const bytes = readStart(path, MAX_RECORDING_BYTES + 1);
  const maxBytes = isRecording(new TextDecoder().decode(bytes.subarray(0, 4096))) ? MAX_RECORDING_BYTES : MAX_BYTES;
  if (bytes.length > maxBytes) throw new UsageError(`${path}: the file is too large; the limit is ${maxBytes} bytes`);
  const text = decodeText(bytes);
  if (text === null) throw new UsageError(`${path}: not valid UTF-8 text or UTF-16 text`);
  return text;
}

function readStart(path: string, maxBytes: number): Uint8Array {
  const buffer = new Uint8Array(maxBytes);
  let length = 0;
  try {
    const file = path === '-' ? STANDARD_INPUT : openSync(path, 'r');
    try {
      for (let count = -1; count !== 0 && length < maxBytes; length += count)
        count = readSync(file, buffer, length, maxBytes - length, null);
    } finally {
      if (file !== STANDARD_INPUT) closeSync(file);
    }
  } catch (error) {
    throw new UsageError(`${path}: cannot be read: ${errorMessage(error)}`, {
      cause: error,
    });
  }
  return buffer.subarray(0, length);
}
