/** How many samples are kept: a virtual hour and some. */
export const KEPT_SAMPLES = 7400;
/** Old ones go so many at a time. */
const DROPPED_AT_ONCE = 200;

/** Series over the same samples. A series that began later, or has a gap, has NaN there. */
export interface MetricsHistory {
  /** Number of the first sample that is kept, counted from the beginning of the run. */
  first: number;
  readonly timesUs: number[];
  readonly series: Map<string, number[]>;
}

/** `first`: the number of the sample with which it will begin. */
export function newHistory(first = 0): MetricsHistory {
  return { first, timesUs: [], series: new Map() };
}

export function sampleCount({ first, timesUs }: MetricsHistory): number {
  return first + timesUs.length;
}

/** Adds a sample; `write` may name a series once. */
export function addSample(history: MetricsHistory, atUs: number, fill: (write: (series: string, value: number) => void) => void): void {
  const at = history.timesUs.length;
  history.timesUs.push(atUs);
  fill((name, value) => {
    let values = history.series.get(name);
    if (values === undefined) {
      values = [];
      history.series.set(name, values);
    }
    while (values.length < at) values.push(Number.NaN);
    values[at] = value;
  });
  if (history.timesUs.length >= KEPT_SAMPLES + DROPPED_AT_ONCE) dropOldest(history);
}

function dropOldest(history: MetricsHistory): void {
  history.first += DROPPED_AT_ONCE;
  history.timesUs.splice(0, DROPPED_AT_ONCE);
  for (const [name, values] of history.series) {
    values.splice(0, DROPPED_AT_ONCE);
    if (values.length === 0) history.series.delete(name);
  }
}

/** Puts the samples that end where a history begins in front of it. */
export function prependHistory(history: MetricsHistory, before: MetricsHistory): void {
  for (const name of new Set([...before.series.keys(), ...history.series.keys()])) {
    const [earlier = [], later = []] = [before.series.get(name), history.series.get(name)];
    history.series.set(name, later.length === 0 ? earlier : [...before.timesUs.map((_, i) => earlier[i] ?? Number.NaN), ...later]);
  }
  history.timesUs.unshift(...before.timesUs);
  history.first = before.first;
}

/** The same up to a moment, for a run that goes another way from there. */
export function historyUntil({ first, timesUs, series }: MetricsHistory, untilUs: number): MetricsHistory {
  const count = timesUs.findLastIndex((atUs) => atUs <= untilUs) + 1;
  const until = new Map<string, number[]>();
  for (const [name, values] of series) if (values.length > 0) until.set(name, values.slice(0, count));
  return { first, timesUs: timesUs.slice(0, count), series: until };
}
