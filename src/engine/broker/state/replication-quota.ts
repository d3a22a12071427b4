import type { EpochMs } from '../../kernel/units.ts';

/**
 * The recent byte rate of throttled replicas (ReplicationQuotaManager's `byte-rate`, a SimpleRate over SampledStat).
 * The samples form a ring, each covers at least one window, and `current` is the one being written.
 */
export interface ReplicationRate {
  readonly samples: readonly RateSample[];
  readonly current: number;
}

export interface RateSample {
  readonly bytes: number;
  readonly startMs: EpochMs;
  readonly lastEventMs: EpochMs;
}

/** The values of `replication.quota.window.num` and `replication.quota.window.size.seconds`. */
export interface RateWindows {
  readonly sampleCount: number;
  readonly windowMs: number;
}

export const NO_RATE: ReplicationRate = { samples: [], current: 0 };

function emptySample(nowMs: EpochMs): RateSample {
  return { bytes: 0, startMs: nowMs, lastEventMs: nowMs };
}

/** Records transferred bytes, regardless of the quota. */
export function recordBytes(
  rate: ReplicationRate,
  bytes: number,
  at: RateWindows & { readonly nowMs: EpochMs },
): ReplicationRate {
  const { nowMs, windowMs, sampleCount } = at;
  const samples = rate.samples.length === 0 ? [emptySample(nowMs)] : rate.samples.slice();
  let { current } = rate;
  if (nowMs - (samples[current] ?? emptySample(nowMs)).startMs >= windowMs) {
    // Keep one extra sample, because the oldest may overlap the measured interval.
    current = (current + 1) % (sampleCount + 1);
    samples[current] = emptySample(nowMs);
  }
  const sample = samples[current] ?? emptySample(nowMs);
  samples[current] = { bytes: sample.bytes + bytes, startMs: sample.startMs, lastEventMs: nowMs };
  return { samples, current };
}

/** Resets the samples whose last event is older than all windows, as Kafka does before a measurement. */
export function purgeSamples(rate: ReplicationRate, at: RateWindows & { readonly nowMs: EpochMs }): ReplicationRate {
  const { nowMs } = at;
  if (rate.samples.length === 0) return { samples: [emptySample(nowMs)], current: 0 };
  const isObsolete = (sample: RateSample): boolean => nowMs - sample.lastEventMs >= at.sampleCount * at.windowMs;
  if (!rate.samples.some(isObsolete)) return rate;
  return {
    samples: rate.samples.map((sample) => (isObsolete(sample) ? emptySample(nowMs) : sample)),
    current: rate.current,
  };
}

/**
 * Returns the bytes per second since the oldest sample began, measured over at least one window. The samples must have
 * been purged.
 */
export function bytesPerSecond(rate: ReplicationRate, at: RateWindows & { readonly nowMs: EpochMs }): number {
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
export function idleRate(at: RateWindows & { readonly nowMs: EpochMs }): ReplicationRate {
  const { nowMs, windowMs, sampleCount } = at;
  const samples: RateSample[] = [];
  for (let i = sampleCount; i >= 0; i--)
    samples.push({ bytes: 0, startMs: nowMs - i * windowMs, lastEventMs: nowMs - Math.max(0, i - 1) * windowMs });
  return { samples, current: sampleCount };
}

export type ReplicationRates = { readonly [Side in ThrottledSide]: ReplicationRate };

/**
 * Replication is throttled separately for leaders and followers, each with its own quota, replica list and rate
 * (QuotaFactory.QuotaManagers, KIP-73).
 */
export type ThrottledSide = 'leader' | 'follower';
