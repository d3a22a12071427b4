/** The clock must be read at least this often, so that a long silence can only mean that the process did not run. */
export const READ_INTERVAL_MS = 1000;
const MIN_SUSPENSION_MS = 10_000;

/**
 * Measures the time for which this process has been running. `performance.now()` alone would also count the time for
 * which it was stopped and, on some systems, the computer's sleep.
 */
export class AwakeClock {
  private elapsedMs: number;
  private lastReadMs = performance.now();
  /** The date at which this clock would have shown zero. */
  private readonly zeroDateMs: number;

  constructor(startMs: number) {
    this.elapsedMs = startMs;
    this.zeroDateMs = Date.now() - startMs;
  }

  nowMs(): number {
    const readMs = performance.now();
    if (readMs - this.lastReadMs < MIN_SUSPENSION_MS) this.elapsedMs += readMs - this.lastReadMs;
    this.lastReadMs = readMs;
    return this.elapsedMs;
  }

  /** Returns how much the computer's date has gained on this clock, by sleep or by being set. */
  dateOffsetMs(): number {
    return Math.round(Date.now() - this.zeroDateMs - this.nowMs());
  }
}
