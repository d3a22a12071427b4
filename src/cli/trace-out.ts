import { closeSync, openSync, writeSync } from 'node:fs';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { traceLine } from '../runtime/in-process/run-trace.ts';
import { UsageError } from '../kafka-tools/output.ts';
import { errorMessage } from '../engine/kernel/error-message.ts';

const FLUSH_LINES = 1000;

export interface TraceFile {
  take(record: TraceRecord): void;
  end(): void;
}

/** Creates the `--trace-out` file without overwriting an existing one. Does nothing if the path is null. */
export function newTraceFile(path: string | null): TraceFile {
  if (path === null) return { take: () => undefined, end: () => undefined };
  const file = openNew(path);
  let lines: string[] = [];
  const flush = (): void => {
    writeSync(file, lines.join(''));
    lines = [];
  };
  return {
    take: (record) => {
      lines.push(`${traceLine(record)}\n`);
      if (lines.length === FLUSH_LINES) flush();
    },
    end: () => {
      flush();
      closeSync(file);
    },
  };
}

function openNew(path: string): number {
  try {
    return openSync(path, 'wx');
  } catch (error) {
    throw new UsageError(`--trace-out ${path}: ${errorMessage(error)}`, {
      cause: error,
    });
  }
}
