import { valuesOf, type MetricsHistory } from '../../projection/metrics/history.ts';
import { METRICS } from '../../projection/metrics/jmx.ts';

/** A metric as a dashboard shows it. NaN marks a time at which its source did not report. */
export interface Chart {
  readonly metric: string;
  readonly timesMs: readonly number[];
  /** The values of each machine or partition. */
  readonly lines: readonly { readonly source: string; readonly values: readonly number[] }[];
  /** The sum of the lines, or their maximum where a sum means nothing. */
  readonly total: readonly number[];
}

const FIRST_POINT_MS = 30_000;
const POINT_MS = 5000;

/** Returns a metric with a point every five seconds, and one for the latest sample. A rate is the mean of its interval. */
export function chartOf(
  histories: { readonly kafka: MetricsHistory; readonly shop: MetricsHistory },
  metric: string,
): Chart {
  const definition = Object.values(METRICS.kraft)
    .flat()
    .find(({ id }) => id === metric);
  const history = definition === undefined ? histories.shop : histories.kafka;
  const samplesMs = history.timesUs.map((atUs) => atUs / 1000);
  const points = [...samplesMs.entries()].filter(
    ([i, atMs]) => (atMs >= FIRST_POINT_MS && atMs % POINT_MS === 0) || i === samplesMs.length - 1,
  );
  const isGauge = definition === undefined || definition.from.kind === 'gauge';
  const lines = [...history.series.keys()]
    .filter((series) => series.endsWith(` ${metric}`))
    .sort()
    .map((series) => {
      const samples = valuesOf(history, series, { from: 0, to: samplesMs.length });
      const valueAt = (i: number): number => {
        const last = samples[i] ?? Number.NaN;
        return isGauge || Number.isNaN(last) ? last : meanOf(samples.slice(Math.max(0, i - 9), i + 1));
      };
      return { source: series.slice(0, -metric.length - 1), values: points.map(([i]) => valueAt(i)) };
    });
  const addsUp =
    definition?.owner !== 'controller' &&
    definition?.from.kind !== 'average' &&
    definition?.unit !== 'ratio' &&
    !/max|offset$/i.test(metric);
  const total = points.map((_, i) => {
    const values = lines.map((line) => line.values[i] ?? Number.NaN).filter((value) => !Number.isNaN(value));
    return addsUp || values.length === 0 ? sumOf(values) : Math.max(...values);
  });
  return { metric, timesMs: points.map(([, atMs]) => atMs), lines, total };
}

/** Returns the sum, or NaN if there are no values. */
export function sumOf(values: readonly number[]): number {
  return values.length === 0 ? Number.NaN : values.reduce((sum, value) => sum + value);
}

/** Returns the mean of the values that are not NaN. */
export function meanOf(values: readonly number[]): number {
  const known = values.filter((value) => !Number.isNaN(value));
  return sumOf(known) / known.length;
}
