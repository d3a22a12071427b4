/** So many samples make up a rate or an average. */
export const WINDOW_SAMPLES = 8;

/** Numbers that only rise, by machine and name, with what they were at the last samples. */
export type Tally = Map<string, Counts>;

interface Count {
  total: number;
  /** Totals at the last samples; the one at `sample % WINDOW_SAMPLES` is the oldest. */
  readonly past: number[];
}

/** What one machine has counted. */
export type Counts = Map<string, Count>;

export function countsOf(tally: Tally, host: string): Counts {
  let counts = tally.get(host);
  if (counts === undefined) tally.set(host, (counts = new Map()));
  return counts;
}

export function count(counts: Counts, name: string, by = 1): void {
  const known = counts.get(name);
  if (known === undefined) counts.set(name, { total: by, past: Array.from({ length: WINDOW_SAMPLES }, () => 0) });
  else known.total += by;
}

/** By how much a number rose in the window that ends with this sample. */
export function risen(counts: Counts, name: string, sample: number): number {
  const known = counts.get(name);
  return known === undefined ? 0 : known.total - (known.past[sample % WINDOW_SAMPLES] ?? 0);
}

/** Ends a sample: the window moves on. */
export function moveWindow(tally: Tally, sample: number): void {
  for (const counts of tally.values())
    for (const known of counts.values()) known.past[sample % WINDOW_SAMPLES] = known.total;
}
