/** A config value in a human-readable unit. */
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

/**
 * Converts a duration or size to a larger unit, such as 604800000 ms to 7 days. Returns null for small values and for
 * other configs.
 */
export function readableAmount(name: string, value: string): ReadableAmount | null {
  if (value === LONG_MAX) return { count: 0, unit: 'unlimited' };
  const units = name.endsWith('.ms') ? TIMES : /(\.bytes|\.size|buffer\.memory)$/.test(name) ? SIZES : null;
  const amount = Number(value);
  const found = units?.find(([size]) => amount >= size);
  return found === undefined || !Number.isFinite(amount)
    ? null
    : { count: Math.round((amount / found[0]) * 10) / 10, unit: found[1] };
}
