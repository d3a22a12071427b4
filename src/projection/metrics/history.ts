import { assert } from '../../engine/kernel/assert.ts';
import { PackedList } from '../packed-list.ts';

/** How many samples are kept: a virtual hour and some. */
export const KEPT_SAMPLES = 7400;
/** Old ones go so many at a time. */
const DROPPED_AT_ONCE = 200;
/** Four virtual minutes of a series are packed together. */
const BLOCK_SAMPLES = 480;
/** A crowd has thousands of series, which fill their blocks at the same moment. */
const PACKED_AT_ONCE = 16;

/** Null: no value then. */
type Series = PackedList<number | null>;

/** Series over the same samples. They are read by `valuesOf`. */
export interface MetricsHistory {
  /** Number of the first sample that is kept, counted from the beginning of the run. */
  first: number;
  readonly timesUs: number[];
  readonly series: Map<string, Series>;
}

/** `first`: the number of the sample with which it will begin. */
export function newHistory(first = 0): MetricsHistory {
  return { first, timesUs: [], series: new Map() };
}

export function sampleCount({ first, timesUs }: MetricsHistory): number {
  return first + timesUs.length;
}

/** Adds a sample; `write` may name a series once. */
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
  if (history.timesUs.length >= KEPT_SAMPLES + DROPPED_AT_ONCE) dropOldest(history);
}

/** A series from one index of `timesUs` up to another. NaN where it had not begun, or has a gap. */
export function valuesOf(
  { series }: MetricsHistory,
  name: string,
  { from, to }: { readonly from: number; readonly to: number },
): number[] {
  const values = series.get(name)?.slice(from, to) ?? [];
  return Array.from({ length: to - from }, (_, i) => values[i] ?? Number.NaN);
}

/** Packs the older samples of a few series. */
export function packHistory({ series }: MetricsHistory): void {
  let packed = 0;
  for (const values of series.values()) if (values.pack() && ++packed === PACKED_AT_ONCE) return;
}

function dropOldest(history: MetricsHistory): void {
  history.first += DROPPED_AT_ONCE;
  history.timesUs.splice(0, DROPPED_AT_ONCE);
  for (const [name, values] of history.series) {
    values.drop(DROPPED_AT_ONCE);
    if (values.length === 0) history.series.delete(name);
  }
}

/** Puts the samples that end where a history begins in front of it. */
export function prependHistory(history: MetricsHistory, before: MetricsHistory): void {
  for (const name of new Set([...before.series.keys(), ...history.series.keys()])) {
    const [earlier = [], later = []] = [before.series.get(name)?.slice(), history.series.get(name)?.slice()];
    const values = later.length === 0 ? earlier : [...before.timesUs.map((_, i) => earlier[i] ?? null), ...later];
    history.series.set(name, new PackedList(BLOCK_SAMPLES, values));
  }
  history.timesUs.unshift(...before.timesUs);
  history.first = before.first;
}

/** The same up to a moment, for a run that goes another way from there. */
export function historyUntil({ first, timesUs, series }: MetricsHistory, untilUs: number): MetricsHistory {
  const count = timesUs.findLastIndex((atUs) => atUs <= untilUs) + 1;
  const until = new Map<string, Series>();
  for (const [name, values] of series) if (values.length > 0) until.set(name, values.prefix(count));
  return { first, timesUs: timesUs.slice(0, count), series: until };
}
