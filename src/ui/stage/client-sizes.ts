import type { Rect } from '../layout/geometry.ts';

/** Rows of facts that a client's box has at most. */
export const PRODUCER_HEIGHT = 130;
export const GREATEST_POSITIONS = 4;
export const ROW = 18;
const CONSUMER_HEAD = 30;

/** A consumer's box is as high as it has positions to show. */
export function consumerHeight(positionCount: number): number {
  return CONSUMER_HEAD + Math.min(GREATEST_POSITIONS, Math.max(1, positionCount)) * ROW + ROW + 6;
}

/** A narrower box goes by the short name alone, as the consumer's drop at a tank does. */
export const LEAST_NAMED_WIDTH = 96;
/** A narrower one has little room for a name; what a consumer reads tells it better from the next. */
export const LEAST_ROOMY_WIDTH = 104;

/** The baseline of a client's name. In a box of two lines both stand around its middle. */
export function nameY({ y, height }: Rect): number {
  return y + Math.min(22, Math.floor(height / 2) - 3);
}

export function lineY(box: Rect): number {
  return nameY(box) + 15;
}

/** Where a producer's texts begin: in a narrow box close to its edge, which leaves the name whole. */
export function producerInset({ width }: Rect): number {
  return width < LEAST_NAMED_WIDTH ? 8 : 14;
}
