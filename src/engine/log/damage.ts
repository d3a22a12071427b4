import type { Offset } from '../kernel/units.ts';

/** An unparsable byte range [position, end) of a `.log`, and the offsets [from, to) that it makes unreadable. */
export interface DamagedStretch {
  readonly position: number;
  readonly end: number;
  readonly from: Offset;
  readonly to: Offset;
}

export const NO_DAMAGE: readonly DamagedStretch[] = [];

/** Returns the corrupt range that contains an offset, or undefined. */
export function damageAt(damaged: readonly DamagedStretch[], offset: Offset): DamagedStretch | undefined {
  return damaged.length === 0 ? undefined : damaged.find(({ from, to }) => offset >= from && offset < to);
}

/** Returns the start of the first corrupt range at or after a position, or `Infinity`. */
export function nextDamageFrom(damaged: readonly DamagedStretch[], position: number): number {
  return damaged.find((stretch) => stretch.position >= position)?.position ?? Infinity;
}

/** Returns whether a position is in a corrupt range. */
export function isDamagedPosition(damaged: readonly DamagedStretch[], position: number): boolean {
  return damaged.some((stretch) => position >= stretch.position && position < stretch.end);
}

/** Returns the corrupt ranges that remain after truncating the file. */
export function truncateDamage(damaged: readonly DamagedStretch[], sizeBytes: number): readonly DamagedStretch[] {
  return damaged.length === 0 ? damaged : damaged.filter((stretch) => stretch.end <= sizeBytes);
}
