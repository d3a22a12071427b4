/**
 * Returns a consumer's lag at each sample: the partition's end offset minus the offset that the consumer has reached.
 * While the partition has no leader, `reported` (the consumer's own `records-lag`) is used. Gaps are NaN.
 */
export function lagSamples(
  ends: readonly number[],
  reached: readonly number[],
  reported: readonly number[] = [],
): readonly number[] {
  return reached.map((offset, at) => {
    const known = [(ends[at] ?? Number.NaN) - offset, reported[at] ?? Number.NaN].filter((lag) => !Number.isNaN(lag));
    return known.length === 0 ? Number.NaN : Math.max(0, ...known);
  });
}
