/** Returns whether a scenario or its commands mention zstd or a real client. No other run can use zstd. */
export function mentionsZstd(...values: readonly unknown[]): boolean {
  return /zstd|addExternalClient/i.test(JSON.stringify(values));
}
