import type { EpochMs } from '../../kernel/units.ts';
import type { RateSample, RateWindows, SampledRate } from './sampled-rate.ts';

/**
 * Returns the bytes per second since the oldest sample began, measured over at least one window. The samples must have
 * been purged (SimpleRate, as in ReplicationQuotaManager).
 */
export function bytesPerSecond(rate: SampledRate, at: RateWindows & { readonly nowMs: EpochMs }): number {
  let bytes = 0;
  let oldestMs = at.nowMs;
  for (const sample of rate.samples) {
    bytes += sample.bytes;
    oldestMs = Math.min(oldestMs, sample.startMs);
  }
  return (bytes * 1000) / Math.max(at.nowMs - oldestMs, at.windowMs);
}

/**
 * Returns a full ring of zero-byte samples. Kafka's leader has these because it records every follower response.
 * Creating them when throttling starts lets unthrottled brokers skip the accounting.
 */
export function idleRate(at: RateWindows & { readonly nowMs: EpochMs }): SampledRate {
  const { nowMs, windowMs, sampleCount } = at;
  const samples: RateSample[] = [];
  for (let i = sampleCount; i >= 0; i--)
    samples.push({ bytes: 0, startMs: nowMs - i * windowMs, lastEventMs: nowMs - Math.max(0, i - 1) * windowMs });
  return { samples, current: sampleCount };
}

export type ReplicationRates = { readonly [Side in ThrottledSide]: SampledRate };

/**
 * Replication is throttled separately for leaders and followers, each with its own quota, replica list and rate
 * (QuotaFactory.QuotaManagers, KIP-73).
 */
export type ThrottledSide = 'leader' | 'follower';
