import type { Measure, TextStyle } from './text-measure.ts';

/** A text in its line: it begins at `x` and takes `width` pixels; one that is wider is cut. */
export interface PlacedLabel {
  readonly text: string;
  readonly x: number;
  readonly width: number;
}

export const HEAD_TITLE: TextStyle = { size: 13, bold: true };
export const NOTE: TextStyle = { size: 11 };
export const TAG: TextStyle = { size: 11, bold: true };
const TITLE_X = 28;
const MARK_ROOM = 18;
const EDGE = 10;
const APART = 8;

/** The first line of a broker among many: its name, the controller's mark, and at the right a word about it. */
export interface CardHead {
  readonly title: PlacedLabel;
  /** Of the controller's mark; null without one. */
  readonly markX: number | null;
  /** Null where it does not fit. */
  readonly word: PlacedLabel | null;
}

export function placeHead(
  input: {
    readonly name: string;
    readonly brokerId: number;
    readonly word: string;
    readonly hasMark: boolean;
    readonly width: number;
  },
  measure: Measure,
): CardHead {
  const markRoom = input.hasMark ? MARK_ROOM : 0;
  const widthOf = (text: string): number => measure(text, HEAD_TITLE);
  // A title that loses its number says nothing.
  const text = widthOf(input.name) <= input.width - TITLE_X - EDGE - markRoom ? input.name : String(input.brokerId);
  const title = { text, x: TITLE_X, width: widthOf(text) };
  const end = TITLE_X + title.width + markRoom;
  const wordWidth = measure(input.word, NOTE);
  const wordX = input.width - EDGE - wordWidth;
  return {
    title,
    markX: input.hasMark ? TITLE_X + title.width + 4 : null,
    word: input.word === '' || wordX < end + APART ? null : { text: input.word, x: wordX, width: wordWidth },
  };
}

/** The line over the replicas of a topic: its name, how many there are, and between them the partition in focus over itself. */
export interface BlockHead {
  readonly name: PlacedLabel;
  readonly count: PlacedLabel | null;
  readonly chosen: PlacedLabel | null;
}

const TAG_PAD = 5;

export function placeBlockHead(
  input: {
    readonly topic: string;
    readonly count: number;
    readonly x: number;
    readonly width: number;
    readonly chosen: { readonly key: string; readonly at: number } | null;
  },
  measure: Measure,
): BlockHead {
  const { x, width, chosen } = input;
  const name = { text: input.topic, x, width: Math.min(width, measure(input.topic, NOTE)) };
  const text = String(input.count);
  const countWidth = measure(text, NOTE);
  const count =
    name.width + countWidth + APART <= width ? { text, x: x + width - countWidth, width: countWidth } : null;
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
