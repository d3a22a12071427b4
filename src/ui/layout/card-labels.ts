import type { Measure, TextStyle } from './text-measure.ts';

/** A positioned label. Text wider than `width` is truncated. */
export interface PlacedLabel {
  readonly text: string;
  readonly x: number;
  readonly width: number;
}

export const HEAD_TITLE: TextStyle = { size: 13, bold: true };
export const NOTE: TextStyle = { size: 11 };
export const TAG: TextStyle = { size: 11, bold: true };
const TITLE_X = 28;
const MARK_WIDTH = 18;
const EDGE = 10;
const MIN_GAP = 8;

/** The header of a dense card: the broker's name, the controller marker and a status. */
export interface CardHeader {
  readonly title: PlacedLabel;
  /** The position of the controller marker, if any. */
  readonly markX: number | null;
  /** Null if it does not fit. */
  readonly word: PlacedLabel | null;
}

export function placeCardHeader(
  input: {
    readonly name: string;
    readonly brokerId: number;
    readonly word: string;
    readonly hasMark: boolean;
    readonly width: number;
  },
  measure: Measure,
): CardHeader {
  const markRoom = input.hasMark ? MARK_WIDTH : 0;
  const widthOf = (text: string): number => measure(text, HEAD_TITLE);
  // Use the id alone instead of truncating it off the name.
  const text = widthOf(input.name) <= input.width - TITLE_X - EDGE - markRoom ? input.name : String(input.brokerId);
  const title = { text, x: TITLE_X, width: widthOf(text) };
  const end = TITLE_X + title.width + markRoom;
  const wordWidth = measure(input.word, NOTE);
  const wordX = input.width - EDGE - wordWidth;
  return {
    title,
    markX: input.hasMark ? TITLE_X + title.width + 4 : null,
    word: input.word === '' || wordX < end + MIN_GAP ? null : { text: input.word, x: wordX, width: wordWidth },
  };
}

/** The header of a topic's block: its name, its replica count and a label above the focused partition. */
export interface BlockHeader {
  readonly name: PlacedLabel;
  readonly count: PlacedLabel | null;
  readonly chosen: PlacedLabel | null;
}

const TAG_PAD = 5;

export function placeBlockHeader(
  input: {
    readonly topic: string;
    readonly count: number;
    readonly x: number;
    readonly width: number;
    readonly chosen: { readonly key: string; readonly at: number } | null;
  },
  measure: Measure,
): BlockHeader {
  const { x, width, chosen } = input;
  const name = { text: input.topic, x, width: Math.min(width, measure(input.topic, NOTE)) };
  const text = String(input.count);
  const countWidth = measure(text, NOTE);
  const count =
    name.width + countWidth + MIN_GAP <= width ? { text, x: x + width - countWidth, width: countWidth } : null;
  const from = x + name.width + TAG_PAD;
  const to = count === null ? x + width : count.x - TAG_PAD;
  const tagWidth = chosen === null ? 0 : measure(chosen.key, TAG) + 2 * TAG_PAD;
  if (chosen === null || from + tagWidth > to) return { name, count, chosen: null };
  return {
    name,
    count,
    chosen: { text: chosen.key, x: Math.max(from, Math.min(to - tagWidth, chosen.at - tagWidth / 2)), width: tagWidth },
  };
}
