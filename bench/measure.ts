import { existsSync, readFileSync } from 'node:fs';

/** Returns a quantile of repeated measurements. On a shared machine the median is more reliable than the mean. */
export function quantile(values: readonly number[], fraction: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * fraction))] ?? Number.NaN;
}

export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/** Returns the wall time of `work` in milliseconds. */
export function timeMs(work: () => void): number {
  const startMs = performance.now();
  work();
  return performance.now() - startMs;
}

/**
 * Returns the CPU time of `work` in milliseconds. On Linux it covers only this thread. Elsewhere it covers the whole
 * process, including V8's helper threads, so it can be higher.
 */
export function cpuMs(work: () => void): number {
  const before = cpuTimeMs();
  work();
  return cpuTimeMs() - before;
}

const SCHEDULED = `/proc/self/task/${process.pid}/schedstat`;
const countsThreads = existsSync(SCHEDULED);

function cpuTimeMs(): number {
  // Call this on Linux too, because it refreshes the per-thread counters, which otherwise lag by some milliseconds.
  const { user, system } = process.cpuUsage();
  return countsThreads ? Number(readFileSync(SCHEDULED, 'utf8').split(' ')[0]) / 1e6 : (user + system) / 1000;
}

/** One row of the result table. */
export interface Measurement {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
}

/** Formats the results as an aligned text table. */
export function tableOf(lines: readonly Measurement[]): string {
  const width = Math.max(...lines.map(({ name }) => name.length));
  return lines
    .map(({ name, value, unit }) => `${name.padEnd(width)}  ${formatNumber(value).padStart(8)} ${unit}`.trimEnd())
    .join('\n');
}

export function formatNumber(value: number): string {
  return Math.abs(value) >= 100 ? value.toFixed(0) : Math.abs(value) >= 10 ? value.toFixed(1) : value.toFixed(2);
}
