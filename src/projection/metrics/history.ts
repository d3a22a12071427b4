import { assert } from '../../engine/kernel/assert.ts';
import { PackedList } from '../packed-list.ts';

/** The number of retained samples, a little over one simulated hour. */
export const MAX_SAMPLES = 7400;
/** Old samples are dropped in groups of this size. */
const DROP_BATCH_SAMPLES = 200;
/** The samples per compressed block, four simulated minutes. */
const BLOCK_SAMPLES = 480;
/** The limit on series to compress per call. A large cluster has thousands, whose blocks all fill at the same time. */
const MAX_SERIES_PER_PACK = 16;

/** Null marks a sample with no value. */
type Series = PackedList<number | null>;

/** Time series that share their sample times. Read them with `valuesOf`. */
export interface MetricsHistory {
  /** The index of the first retained sample, counted from the start of the run. */
  first: number;
  readonly timesUs: number[];
  readonly series: Map<string, Series>;
}

/** Creates an empty history whose first sample will have the index `first`. */
export function newHistory(first = 0): MetricsHistory {
  return { first, timesUs: [], series: new Map() };
}

export function sampleCount({ first, timesUs }: MetricsHistory): number {
  return first + timesUs.length;
}

/** Adds a sample. `fill` may write each series at most once. */
export function addSample(
  history: MetricsHistory,
  atUs: number,
  fill: (write: (series: string, value: number) => void) => void,
): void {
  const at = history.timesUs.length;
  history.timesUs.push(atUs);
  fill((name, value) => {
    let values = history.series.get(name);
    if (values === undefined) {
      values = new PackedList(BLOCK_SAMPLES);
      history.series.set(name, values);
    }
    while (values.length < at) values.push(null);
    assert(values.length === at, 'one value of a series in a sample');
    values.push(Number.isFinite(value) ? value : null);
  });
  if (history.timesUs.length >= MAX_SAMPLES + DROP_BATCH_SAMPLES) dropOldest(history);
}

/** Returns a series' values for the `timesUs` indexes [from, to), with NaN where it has none. */
export function valuesOf(
  { series }: MetricsHistory,
  name: string,
  { from, to }: { readonly from: number; readonly to: number },
): number[] {
  const values = series.get(name)?.slice(from, to) ?? [];
  return Array.from({ length: to - from }, (_, i) => values[i] ?? Number.NaN);
}

/** Compresses the older samples of a few series. */
export function packHistory({ series }: MetricsHistory): void {
  let packed = 0;
  for (const values of series.values()) if (values.pack() && ++packed === MAX_SERIES_PER_PACK) return;
}

function dropOldest(history: MetricsHistory): void {
  history.first += DROP_BATCH_SAMPLES;
  history.timesUs.splice(0, DROP_BATCH_SAMPLES);
  for (const [name, values] of history.series) {
    values.drop(DROP_BATCH_SAMPLES);
    if (values.length === 0) history.series.delete(name);
  }
}

/** Prepends a history that ends where this one starts. */
export function prependHistory(history: MetricsHistory, before: MetricsHistory): void {
  for (const name of new Set([...before.series.keys(), ...history.series.keys()])) {
    const [earlier = [], later = []] = [before.series.get(name)?.slice(), history.series.get(name)?.slice()];
    const values = later.length === 0 ? earlier : [...before.timesUs.map((_, i) => earlier[i] ?? null), ...later];
    history.series.set(name, new PackedList(BLOCK_SAMPLES, values));
  }
  history.timesUs.unshift(...before.timesUs);
  history.first = before.first;
}

/** Returns a copy of the history up to `untilUs`, for a new branch. */
export function historyUntil({ first, timesUs, series }: MetricsHistory, untilUs: number): MetricsHistory {
  const count = timesUs.findLastIndex((atUs) => atUs <= untilUs) + 1;
  const until = new Map<string, Series>();
  for (const [name, values] of series) if (values.length > 0) until.set(name, values.prefix(count));
  return { first, timesUs: timesUs.slice(0, count), series: until };
}
