import { measure } from '../interactions/measure.ts';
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

/** A narrower box goes by the short name, as the consumer's drop at a tank does, unless it has room for a name that says more. */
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

/** Before a name is cut it grows a little smaller, and then lighter. */
const NAME_STYLES = [
  { size: 12, bold: true },
  { size: 11, bold: true },
  { size: 11, bold: false },
] as const;

/** The first in which a client's name is whole; undefined where none is. */
export function nameStyle(name: string, room: number): (typeof NAME_STYLES)[number] | undefined {
  return NAME_STYLES.find((style) => measure(name, style) <= room);
}

/** The first line of a consumer's box. What is left out of it is empty. */
interface ConsumerHead {
  readonly name: string;
  readonly nameRoom: number;
  /** As its drop at a tank has it. */
  readonly short: string;
  /** From the box's left edge: where the short name ends, and where the drop before it stands, if it has one. */
  readonly shortEnd: number;
  readonly dropX: number | null;
}

export function consumerHead({
  name,
  number,
  width,
  isNarrow,
}: {
  readonly name: string;
  readonly number: number;
  readonly width: number;
  readonly isNarrow: boolean;
}): ConsumerHead {
  const short = `C${number}`;
  const shortWidth = measure(short, { size: 11, bold: true });
  const isSaidTwice = name === `consumer-${number}`;
  if (!isNarrow) {
    // A name that says the same as the short one is not cut for it.
    const taken = isSaidTwice && nameStyle(name, width - 36 - shortWidth)?.size !== 12 ? 0 : shortWidth;
    return {
      name,
      nameRoom: width - 36 - taken,
      short: taken === 0 ? '' : short,
      shortEnd: width - 11,
      dropX: width - 22 - taken,
    };
  }
  const room = width - 14;
  if (isSaidTwice || nameStyle(name, room) === undefined)
    return { name: '', nameRoom: 0, short, shortEnd: 18 + shortWidth, dropX: 7 };
  const beside = room - shortWidth - 2;
  const hasShort = nameStyle(name, beside) !== undefined;
  return { name, nameRoom: hasShort ? beside : room, short: hasShort ? short : '', shortEnd: width - 6, dropX: null };
}
