/**
 * The number of samples that a rate or an average covers. `Simplified:` in Kafka, `OneMinuteRate` is an exponential
 * moving average, `Mean` covers the time since startup, and sensors cover 60 to 90 seconds.
 */
export const WINDOW_SAMPLES = 8;

/** Monotonic counters by machine and name, each with its recent totals. */
export type Tally = Map<string, Counts>;

interface Count {
  total: number;
  /** A ring buffer of the totals at recent samples. The oldest is at `sample % WINDOW_SAMPLES`. */
  readonly past: number[];
  /** A peak has the largest value since the previous sample in place of a total. */
  readonly isPeak: boolean;
}

/** The counters of one machine. */
export type Counts = Map<string, Count>;

export function countsOf(tally: Tally, host: string): Counts {
  let counts = tally.get(host);
  if (counts === undefined) tally.set(host, (counts = new Map()));
  return counts;
}

export function count(counts: Counts, name: string, by = 1): void {
  const known = counts.get(name);
  if (known === undefined) counts.set(name, { total: by, past: emptyWindow(), isPeak: false });
  else known.total += by;
}

export function notePeak(counts: Counts, name: string, value: number): void {
  const known = counts.get(name);
  if (known === undefined) counts.set(name, { total: value, past: emptyWindow(), isPeak: true });
  else known.total = Math.max(known.total, value);
}

function emptyWindow(): number[] {
  return Array.from({ length: WINDOW_SAMPLES }, () => 0);
}

/** Returns the largest value of a peak in the window that ends at this sample. */
export function windowPeak(counts: Counts, name: string, sample: number): number {
  const known = counts.get(name);
  return known === undefined ? 0 : Math.max(...known.past.with(sample % WINDOW_SAMPLES, known.total));
}

/** Returns a counter's increase over the window that ends at this sample. */
export function windowIncrease(counts: Counts, name: string, sample: number): number {
  const known = counts.get(name);
  return known === undefined ? 0 : known.total - (known.past[sample % WINDOW_SAMPLES] ?? 0);
}

/** Advances the window at the end of a sample. */
export function advanceWindow(tally: Tally, sample: number): void {
  for (const counts of tally.values())
    for (const known of counts.values()) {
      known.past[sample % WINDOW_SAMPLES] = known.total;
      if (known.isPeak) known.total = 0;
    }
}
