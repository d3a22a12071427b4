import { existsSync, readFileSync } from 'node:fs';

/** Numbers of several repetitions; a median says more than a mean on a machine that does other things too. */
export function quantile(values: readonly number[], fraction: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * fraction))] ?? Number.NaN;
}

export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/** What `work` takes, in milliseconds of wall time. */
export function timeMs(work: () => void): number {
  const startMs = performance.now();
  work();
  return performance.now() - startMs;
}

/**
 * What `work` takes of the processor in this thread, in milliseconds: on a machine that has a core free for it, its wall time. Linux counts
 * it for each thread, in nanoseconds; elsewhere it is the whole process's, with the engine's helper threads, so never less.
 */
export function processorMs(work: () => void): number {
  const before = processorTimeMs();
  work();
  return processorTimeMs() - before;
}

const SCHEDULED = `/proc/self/task/${process.pid}/schedstat`;
const countsThreads = existsSync(SCHEDULED);

function processorTimeMs(): number {
  // Asked first also on Linux: it brings the threads' counts up to this moment, which else are some milliseconds old.
  const { user, system } = process.cpuUsage();
  return countsThreads ? Number(readFileSync(SCHEDULED, 'utf8').split(' ')[0]) / 1e6 : (user + system) / 1000;
}

/** One row of the result table. */
export interface Line {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
}

/** Formats the results as an aligned text table. */
export function tableOf(lines: readonly Line[]): string {
  const width = Math.max(...lines.map(({ name }) => name.length));
  return lines
    .map(({ name, value, unit }) => `${name.padEnd(width)}  ${shown(value).padStart(8)} ${unit}`.trimEnd())
    .join('\n');
}

export function shown(value: number): string {
  return Math.abs(value) >= 100 ? value.toFixed(0) : Math.abs(value) >= 10 ? value.toFixed(1) : value.toFixed(2);
}
