/** Whether a scenario or commands name zstd: nothing else leads a run to compress by it. */
export function namesZstd(...given: readonly unknown[]): boolean {
  return /zstd/i.test(JSON.stringify(given));
}
