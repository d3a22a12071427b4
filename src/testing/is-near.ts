/** Returns a predicate for `toSatisfy`, which accepts a number that differs from `expected` by at most a share of it. */
export function isNear(expected: number, share: number): (actual: number | undefined) => boolean {
  return (actual) => actual !== undefined && Math.abs(actual - expected) <= share * expected;
}
