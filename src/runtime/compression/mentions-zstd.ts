/** Returns whether a scenario or its commands mention zstd. A run cannot use zstd otherwise. */
export function mentionsZstd(...values: readonly unknown[]): boolean {
  return /zstd/i.test(JSON.stringify(values));
}
