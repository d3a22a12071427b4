import type { EpochMs } from '../../kernel/units.ts';

/**
 * How many bytes of throttled replicas a broker sent as leader, or fetched as follower, of late (ReplicationQuotaManager's `byte-rate`: a SimpleRate of
 * SampledStat). A ring of samples, each at least one window long; which of them is written is `current`.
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

/** `replication.quota.window.num` and `replication.quota.window.size.seconds`. */
export interface RateWindows {
  readonly sampleCount: number;
  readonly windowMs: number;
}

export const NO_RATE: ReplicationRate = { samples: [], current: 0 };

function emptySample(nowMs: EpochMs): RateSample {
  return { bytes: 0, startMs: nowMs, lastEventMs: nowMs };
}

/** Adds what was transferred now, whatever the quota says. */
export function recordBytes(
  rate: ReplicationRate,
  bytes: number,
  at: RateWindows & { readonly nowMs: EpochMs },
): ReplicationRate {
  const { nowMs, windowMs, sampleCount } = at;
  const samples = rate.samples.length === 0 ? [emptySample(nowMs)] : rate.samples.slice();
  let { current } = rate;
  if (nowMs - (samples[current] ?? emptySample(nowMs)).startMs >= windowMs) {
    // One sample more than is asked for: the oldest may lie partly within the time looked at.
    current = (current + 1) % (sampleCount + 1);
    samples[current] = emptySample(nowMs);
  }
  const sample = samples[current] ?? emptySample(nowMs);
  samples[current] = { bytes: sample.bytes + bytes, startMs: sample.startMs, lastEventMs: nowMs };
  return { samples, current };
}

/** Samples without an event in all the windows begin anew, as a measurement finds them. */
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

/** Bytes a second since the oldest sample began, or in one window if that is less ago. The samples must have been purged. */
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
 * A ring as it is after a long time of records that come to nothing: a leader records every answer to a follower, also those without throttled
 * partitions. It is filled when throttling begins, so that a broker without throttles keeps no books.
 */
export function quietRate(at: RateWindows & { readonly nowMs: EpochMs }): ReplicationRate {
  const { nowMs, windowMs, sampleCount } = at;
  const samples: RateSample[] = [];
  for (let i = sampleCount; i >= 0; i--)
    samples.push({ bytes: 0, startMs: nowMs - i * windowMs, lastEventMs: nowMs - Math.max(0, i - 1) * windowMs });
  return { samples, current: sampleCount };
}

export type ReplicationRates = { readonly [Side in ThrottledSide]: ReplicationRate };

/** Throttled replication as leader and as follower: each has its quota, its replicas and its books (QuotaFactory.QuotaManagers, KIP-73). */
export type ThrottledSide = 'leader' | 'follower';
