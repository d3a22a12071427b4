/** The bounds of an exponential backoff (org.apache.kafka.common.utils.ExponentialBackoff, KIP-580). */
export interface BackoffBounds {
  readonly initialMs: number;
  readonly maxMs: number;
}

const UINT32_RANGE = 4294967296;
const JITTER_PERCENT = 20;

/**
 * Returns `initialMs * 2^attempts` with 20% jitter from the uint32 `draw`, capped at `maxMs`. There is no jitter if
 * `maxMs <= initialMs`.
 */
export function exponentialBackoffMs(bounds: BackoffBounds, attempts: number, draw: number): number {
  const { initialMs, maxMs } = bounds;
  if (maxMs <= initialMs) return maxMs;
  let termMs = initialMs;
  for (let i = 0; i < attempts && termMs < maxMs; i++) termMs *= 2;
  const percent = 100 - JITTER_PERCENT + (draw / UINT32_RANGE) * 2 * JITTER_PERCENT;
  return Math.min(Math.floor((Math.min(termMs, maxMs) * percent) / 100), maxMs);
}
