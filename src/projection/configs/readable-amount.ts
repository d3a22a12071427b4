/** A config's number in a unit that a person thinks in. */
export interface ReadableAmount {
  readonly count: number;
  readonly unit: 'days' | 'hours' | 'minutes' | 'seconds' | 'KiB' | 'MiB' | 'GiB' | 'unlimited';
}

const TIMES = [
  [86_400_000, 'days'],
  [3_600_000, 'hours'],
  [60_000, 'minutes'],
  [1000, 'seconds'],
] as const;
const SIZES = [
  [1_073_741_824, 'GiB'],
  [1_048_576, 'MiB'],
  [1024, 'KiB'],
] as const;
const LONG_MAX = '9223372036854775807';

/** 604800000 of `retention.ms` are 7 days; null where the number is plain enough, or no amount of time or bytes. */
export function readableAmount(name: string, value: string): ReadableAmount | null {
  if (value === LONG_MAX) return { count: 0, unit: 'unlimited' };
  const units = name.endsWith('.ms') ? TIMES : /(\.bytes|\.size|buffer\.memory)$/.test(name) ? SIZES : null;
  const amount = Number(value);
  const found = units?.find(([size]) => amount >= size);
  return found === undefined || !Number.isFinite(amount)
    ? null
    : { count: Math.round((amount / found[0]) * 10) / 10, unit: found[1] };
}
