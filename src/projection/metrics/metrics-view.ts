import type { InstantUs } from '../../engine/kernel/units.ts';

/** The series that the page is displaying. NaN marks a sample with no value. */
export interface MetricsView {
  /** The index of the first sample, counted from the start of the run. */
  readonly first: number;
  readonly timesUs: readonly InstantUs[];
  readonly series: Readonly<Record<string, readonly number[]>>;
}

/** The new samples from index `from` on. `first` is the index of the oldest sample to keep. */
export interface MetricsDelta {
  readonly first: number;
  readonly from: number;
  readonly timesUs: readonly InstantUs[];
  readonly series: Readonly<Record<string, readonly number[]>>;
}

export function applyMetrics(view: MetricsView | null, delta: MetricsDelta): MetricsView {
  if (view === null || delta.from <= view.first)
    return { first: delta.from, timesUs: delta.timesUs, series: delta.series };
  const from = Math.max(0, delta.first - view.first);
  const to = delta.from - view.first;
  const joined = (before: readonly number[], added: readonly number[]): readonly number[] => [
    ...before.slice(from, to),
    ...added,
  ];
  return {
    first: view.first + from,
    timesUs: joined(view.timesUs, delta.timesUs),
    series: Object.fromEntries(
      Object.entries(delta.series).map(([name, added]) => [name, joined(view.series[name] ?? [], added)]),
    ),
  };
}
