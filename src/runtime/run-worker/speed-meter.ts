import type { InstantUs } from '../../engine/kernel/units.ts';

/** The wall time over which the speed is measured. */
const INTERVAL_MS = 3000;
/** A run falls behind below the first fraction of the requested speed, and keeps up again from the second. */
const SLOW_FRACTION = 0.8;
const RECOVERED_FRACTION = 0.95;
/** The reported speed stays while the measured one is within this fraction of it. */
const TOLERANCE = 0.2;

interface Reading {
  readonly wallMs: number;
  readonly nowUs: InstantUs;
}

/** Measures whether playback keeps up. Small changes do not change its result, so that the note about it does not flicker. */
export class SpeedMeter {
  /** The actual speed to one significant digit, or null while the run keeps up. */
  reachedSpeed: number | null = null;
  private since: Reading | null = null;

  take(reading: Reading, requestedSpeed: number): void {
    const since = (this.since ??= reading);
    if (reading.wallMs - since.wallMs < INTERVAL_MS) return;
    this.since = reading;
    const speed = (reading.nowUs - since.nowUs) / 1000 / (reading.wallMs - since.wallMs);
    const reported = this.reachedSpeed;
    if (speed >= requestedSpeed * (reported === null ? SLOW_FRACTION : RECOVERED_FRACTION)) this.reachedSpeed = null;
    else if (reported === null || Math.abs(speed - reported) > reported * TOLERANCE)
      this.reachedSpeed = Number(speed.toPrecision(1));
  }

  /** Discards the current interval, and keeps the result. */
  skip(): void {
    this.since = null;
  }

  reset(): void {
    this.skip();
    this.reachedSpeed = null;
  }
}
