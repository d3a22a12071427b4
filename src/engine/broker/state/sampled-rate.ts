import type { EpochMs } from '../../kernel/units.ts';

/**
 * The bytes that were transferred recently, from which a quota's rate is measured (SampledStat).
 * The samples form a ring, each covers at least one window, and `current` is the one being written.
 */
export interface SampledRate {
  readonly samples: readonly RateSample[];
  readonly current: number;
}

export interface RateSample {
  readonly bytes: number;
  readonly startMs: EpochMs;
  readonly lastEventMs: EpochMs;
}

/** The values of `quota.window.num` and `quota.window.size.seconds`, or of their `replication.` counterparts. */
export interface RateWindows {
  readonly sampleCount: number;
  readonly windowMs: number;
}

export const NO_RATE: SampledRate = { samples: [], current: 0 };

function emptySample(nowMs: EpochMs): RateSample {
  return { bytes: 0, startMs: nowMs, lastEventMs: nowMs };
}

/** Records transferred bytes, regardless of the quota. */
export function recordBytes(
  rate: SampledRate,
  bytes: number,
  at: RateWindows & { readonly nowMs: EpochMs },
): SampledRate {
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
export function purgeSamples(rate: SampledRate, at: RateWindows & { readonly nowMs: EpochMs }): SampledRate {
  const { nowMs } = at;
  if (rate.samples.length === 0) return { samples: [emptySample(nowMs)], current: 0 };
  const isObsolete = (sample: RateSample): boolean => nowMs - sample.lastEventMs >= at.sampleCount * at.windowMs;
  if (!rate.samples.some(isObsolete)) return rate;
  return {
    samples: rate.samples.map((sample) => (isObsolete(sample) ? emptySample(nowMs) : sample)),
    current: rate.current,
  };
}
