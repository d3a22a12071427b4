import type { Rect } from './geometry.ts';

/** A narrower tank shows only offsets. */
export const MIN_WIDTH_FOR_VALUES = 76;
/** Rows of this height are drawn with body text and wider margins. */
export const LARGE_ROW_HEIGHT = 22;

export interface RecordBox extends Rect {
  readonly radius: number;
}

/** Returns the block of the record at an offset, in a tank whose offset 0 starts at y = 0. */
export function recordBox(offset: number, tankWidth: number, rowHeight: number): RecordBox {
  const isLarge = rowHeight >= LARGE_ROW_HEIGHT && tankWidth > 30;
  const inset = isLarge && tankWidth > 130 ? 7 : tankWidth > 14 ? 3 : tankWidth > 7 ? 1.5 : 0.5;
  const gap = isLarge ? 5 : 2.5;
  return {
    x: inset,
    y: gap / 2 - (offset + 1) * rowHeight,
    width: Math.max(1, tankWidth - 2 * inset),
    height: Math.max(1, rowHeight - gap),
    radius: isLarge ? 6 : Math.min(2, inset),
  };
}
