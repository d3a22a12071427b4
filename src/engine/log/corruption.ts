import type { Offset } from '../kernel/units.ts';

/** An unparsable byte range [position, end) of a `.log`, and the offsets [from, to) that it makes unreadable. */
export interface CorruptRange {
  readonly position: number;
  readonly end: number;
  readonly from: Offset;
  readonly to: Offset;
}

export const NO_CORRUPT_RANGES: readonly CorruptRange[] = [];

/** Returns the corrupt range that contains an offset, or undefined. */
export function corruptRangeAt(damaged: readonly CorruptRange[], offset: Offset): CorruptRange | undefined {
  return damaged.length === 0 ? undefined : damaged.find(({ from, to }) => offset >= from && offset < to);
}

/** Returns the start of the first corrupt range at or after a position, or `Infinity`. */
export function nextCorruptPosition(damaged: readonly CorruptRange[], position: number): number {
  return damaged.find((corruptRange) => corruptRange.position >= position)?.position ?? Infinity;
}

/** Returns whether a position is in a corrupt range. */
export function isCorruptPosition(damaged: readonly CorruptRange[], position: number): boolean {
  return damaged.some((corruptRange) => position >= corruptRange.position && position < corruptRange.end);
}

/** Returns the corrupt ranges that remain after truncating the file. */
export function truncateCorruptRanges(damaged: readonly CorruptRange[], sizeBytes: number): readonly CorruptRange[] {
  return damaged.length === 0 ? damaged : damaged.filter((corruptRange) => corruptRange.end <= sizeBytes);
}
