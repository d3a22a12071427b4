import { closeSync, openSync, writeSync } from 'node:fs';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { traceLine } from '../runtime/in-process/run-trace.ts';
import { UsageProblem } from '../kafka-tools/output.ts';

const LINES_AT_ONCE = 1000;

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
      if (lines.length === LINES_AT_ONCE) flush();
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
    throw new UsageProblem(`--trace-out ${path}: ${error instanceof Error ? error.message : String(error)}`, {
      cause: error,
    });
  }
}
