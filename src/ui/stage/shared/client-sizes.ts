import { measure } from '../../interactions/measure.ts';
import type { Rect } from '../../layout/geometry.ts';

/** The height of a producer's box with all its rows. */
export const PRODUCER_HEIGHT = 130;
export const MAX_POSITIONS = 4;
export const ROW = 18;
const CONSUMER_HEAD = 30;

/** Returns the height of a consumer's box, which grows with the number of positions shown. */
export function consumerHeight(positionCount: number): number {
  return CONSUMER_HEAD + Math.min(MAX_POSITIONS, Math.max(1, positionCount)) * ROW + ROW + 6;
}

/**
 * A narrower box shows the short name that the consumer's marker on a tank uses, unless a more informative name fits.
 */
export const MIN_WIDTH_FOR_NAME = 96;
/** A narrower box has little space for a name, so consumers are distinguished by what they read. */
export const MIN_WIDTH_FOR_LONG_NAME = 104;

/** Returns the baseline of a client's name. In a two-line box, the lines are centred vertically. */
export function nameY({ y, height }: Rect): number {
  return y + Math.min(22, Math.floor(height / 2) - 3);
}

export function lineY(box: Rect): number {
  return nameY(box) + 15;
}

/** Returns the left inset of a producer's text, which is smaller in a narrow box so that the name fits. */
export function producerInset({ width }: Rect): number {
  return width < MIN_WIDTH_FOR_NAME ? 8 : 14;
}

/** A name gets a smaller and then a lighter font before it is truncated. */
const NAME_STYLES = [
  { size: 12, bold: true },
  { size: 11, bold: true },
  { size: 11, bold: false },
] as const;

/** Returns the first style in which the name fits, or undefined. */
export function nameStyle(name: string, space: number): (typeof NAME_STYLES)[number] | undefined {
  return NAME_STYLES.find((style) => measure(name, style) <= space);
}

/** The first line of a consumer's box. Omitted parts are empty strings. */
interface ConsumerHead {
  readonly name: string;
  readonly nameWidth: number;
  /** The short name, as on the consumer's marker on a tank. */
  readonly short: string;
  /** Offsets from the box's left edge: the end of the short name, and the drop icon before it, if any. */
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
  const isRedundant = name === `consumer-${number}`;
  if (!isNarrow) {
    // Omit the short name rather than truncate a full name that says the same.
    const taken = isRedundant && nameStyle(name, width - 36 - shortWidth)?.size !== 12 ? 0 : shortWidth;
    return {
      name,
      nameWidth: width - 36 - taken,
      short: taken === 0 ? '' : short,
      shortEnd: width - 11,
      dropX: width - 22 - taken,
    };
  }
  const space = width - 14;
  if (isRedundant || nameStyle(name, space) === undefined)
    return { name: '', nameWidth: 0, short, shortEnd: 18 + shortWidth, dropX: 7 };
  const beside = space - shortWidth - 2;
  const hasShort = nameStyle(name, beside) !== undefined;
  return { name, nameWidth: hasShort ? beside : space, short: hasShort ? short : '', shortEnd: width - 6, dropX: null };
}
