import type { FlowMarker, FlowMessage, FlowView, FlowWait } from '../../projection/flow/flow-view.ts';
import type { Point } from './geometry.ts';
import { flowScale, type FlowScale } from './flow-scale.ts';
import { boxesIntersect, uprightBox, type RotatedBox } from './rotated-box.ts';
import type { Measure, TextStyle } from './text-measure.ts';

const MESSAGE_TEXT: TextStyle = { size: 12 };
const MARK_TEXT: TextStyle = { size: 12, bold: true };

/** The layout of the message flow in pixels. */
export interface FlowLayout {
  readonly scale: FlowScale;
  readonly width: number;
  /** The x position of each column, from left to right. */
  readonly columns: ReadonlyMap<string, number>;
  readonly lines: readonly PlacedLine[];
  readonly marks: readonly PlacedMark[];
  readonly waits: readonly PlacedWait[];
}

export interface PlacedLine {
  readonly message: FlowMessage;
  readonly from: Point;
  readonly to: Point;
  /** Null if it does not fit or a more important label took the space. */
  readonly label: PlacedLabel | null;
}

export interface PlacedLabel {
  readonly text: string;
  readonly at: Point;
  readonly degrees: number;
  readonly box: RotatedBox;
}

export interface PlacedMark {
  readonly mark: FlowMarker;
  readonly text: string;
  /** The position on the column. */
  readonly at: Point;
  /** The bounds of the label, or null if it does not fit. */
  readonly pill: { readonly x: number; readonly y: number; readonly width: number; readonly height: number } | null;
}

export interface PlacedWait {
  readonly wait: FlowWait;
  readonly x: number;
  readonly top: number;
  /** Null if the request is still waiting. */
  readonly bottom: number | null;
}

export interface FlowInput {
  readonly view: FlowView;
  readonly width: number;
  readonly columns: readonly string[];
  readonly pixelsPerUs: number;
  readonly measure: Measure;
  readonly textOf: (message: FlowMessage) => string;
  /** Returns null for an event without a label. */
  readonly markText: (mark: FlowMarker) => string | null;
  /** The messages labelled in the previous layout. They keep their labels unless a much more important one appears. */
  readonly named: ReadonlySet<number>;
}

/** The width of the time axis. */
export const AXIS_PIXELS = 56;
const RIGHT_PIXELS = 14;
const PILL_HEIGHT = 21;
const TEXT_HEIGHT = 14;
/** The offsets of a label above and below its line. */
const ABOVE = -6;
const BELOW = 15;

export function layoutFlow(input: FlowInput): FlowLayout {
  const { view, width } = input;
  const scale = flowScale(view.ranges, input.pixelsPerUs);
  const columns = placeColumns(input.columns, width);
  const taken: RotatedBox[] = scale.ranges
    .filter(({ range }) => range.folded !== null)
    .map(({ top, bottom }) => uprightBox(0, top, width, bottom - top));
  const marks = placeMarks(input, { scale, columns, taken });
  const waits = placeWaits(view.waits, scale, columns);
  const lines = placeLines(input, { scale, columns, taken }, waits);
  return { scale, width, columns, lines, marks, waits };
}

interface LayoutContext {
  readonly scale: FlowScale;
  readonly columns: ReadonlyMap<string, number>;
  readonly taken: RotatedBox[];
}

function placeColumns(names: readonly string[], width: number): ReadonlyMap<string, number> {
  const gap = (width - AXIS_PIXELS - RIGHT_PIXELS) / Math.max(1, names.length);
  return new Map(names.map((name, i) => [name, Math.round(AXIS_PIXELS + gap * (i + 0.5))]));
}

/** Places the events first, because they are fewer and more important. */
function placeMarks(
  { view, measure, markText, width }: FlowInput,
  { scale, columns, taken }: LayoutContext,
): readonly PlacedMark[] {
  const placed: PlacedMark[] = [];
  for (const mark of view.marks) {
    const text = markText(mark);
    const x = columns.get(mark.column);
    if (text === null || x === undefined) continue;
    const at = { x, y: scale.yOf(mark.atUs) };
    const size = { width: Math.ceil(measure(text, MARK_TEXT)) + 16, height: PILL_HEIGHT };
    const spots = [0, 1, -1, 2, -2].flatMap((row) =>
      [x + 15, x - 15 - size.width].map((left) => ({
        x: left,
        y: at.y - PILL_HEIGHT / 2 + row * (PILL_HEIGHT + 3),
        ...size,
      })),
    );
    const free = spots.find((spot) => spot.x >= 4 && spot.x + spot.width <= width - 4 && isFree(boxOf(spot), taken));
    if (free !== undefined) taken.push(boxOf(free));
    taken.push(uprightBox(x - 10, at.y - 10, 20, 20));
    placed.push({ mark, text, at, pill: free ?? null });
  }
  return placed;
}

function boxOf({
  x,
  y,
  width,
  height,
}: {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}): RotatedBox {
  return uprightBox(x - 2, y - 2, width + 4, height + 4);
}

function isFree(box: RotatedBox, taken: readonly RotatedBox[]): boolean {
  return taken.every((other) => !boxesIntersect(box, other));
}

const IMPORTANT_WEIGHT = 8;
/** In a narrower flow, only important labels may cross another line or a wait bar. */
const MIN_WIDE_WIDTH = 600;
const NEAR = BELOW + TEXT_HEIGHT;
const PRESENT_REACH = 2;

function placeLines(input: FlowInput, ground: LayoutContext, waits: readonly PlacedWait[]): readonly PlacedLine[] {
  const { view, named } = input;
  const { scale, columns } = ground;
  const paths = view.messages.flatMap((message) => {
    const [fromX, toX] = [columns.get(message.from), columns.get(message.to)];
    if (fromX === undefined || toX === undefined) return [];
    const from = { x: fromX, y: scale.yOf(message.sentUs) };
    // A message held by a cut link is drawn half-way.
    const to =
      message.deliveryStatus === 'held'
        ? { x: (fromX + toX) / 2, y: from.y + 18 }
        : { x: toX, y: scale.yOf(message.arrivesUs) };
    return [{ message, from, to }];
  });
  const rank = ({ message }: { readonly message: FlowMessage }): number =>
    message.weight >= IMPORTANT_WEIGHT ? 2 : named.has(message.id) ? 1 : 0;
  const order = paths
    .slice()
    .sort((a, b) => rank(b) - rank(a) || b.message.weight - a.message.weight || a.message.sentUs - b.message.sentUs);
  const nowUs = view.ranges.at(-1)?.toUs ?? 0;
  // Reserve the current time line for in-flight packets.
  const present = uprightBox(0, scale.yOf(nowUs) - PRESENT_REACH, input.width, 2 * PRESENT_REACH);
  const strokes =
    input.width < MIN_WIDE_WIDTH ? paths.map((path) => ({ way: path, box: strokeOf(elapsedPart(path, nowUs)) })) : [];
  const bars =
    input.width < MIN_WIDE_WIDTH
      ? waits.map(({ x, top, bottom }) => uprightBox(x, top, WAIT_PIXELS - 3, (bottom ?? scale.yOf(nowUs)) - top))
      : [];
  const labelOf = (path: MessagePath): PlacedLabel | null => {
    const isNear = ({ way: other }: { readonly way: MessagePath }): boolean =>
      other !== path && other.from.y < path.to.y + NEAR && other.to.y > path.from.y - NEAR;
    const lines =
      path.message.weight >= IMPORTANT_WEIGHT ? [] : [...strokes.filter(isNear).map(({ box }) => box), ...bars];
    const place = (text: string): PlacedLabel | null =>
      placeLabel(text, elapsedPart(path, nowUs), input.measure, { ...ground, lines: [present, ...lines] });
    const { summary } = path.message;
    // Omit the epoch instead of abbreviating it.
    return (
      place(input.textOf(path.message)) ??
      (summary.type === 'request' && summary.leaderEpoch !== null ? place(summary.api) : null)
    );
  };
  const labels = new Map(order.map((path) => [path.message, labelOf(path)]));
  return paths.map((path) => ({ ...path, label: labels.get(path.message) ?? null }));
}

interface MessagePath {
  readonly message: FlowMessage;
  readonly from: Point;
  readonly to: Point;
}

function strokeOf({ from, to }: Pick<MessagePath, 'from' | 'to'>): RotatedBox {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const along = length === 0 ? { x: 1, y: 0 } : { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
  return { middle: { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, halfWidth: length / 2, halfHeight: 0, along };
}

/** Returns the part of a line before the current time, since the rest has no labels. */
function elapsedPart({ message, from, to }: MessagePath, nowUs: number): Pick<MessagePath, 'from' | 'to'> {
  if (message.deliveryStatus !== 'underWay' || message.arrivesUs <= message.sentUs) return { from, to };
  const part = Math.max(0, Math.min(1, (nowUs - message.sentUs) / (message.arrivesUs - message.sentUs)));
  return { from, to: { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part } };
}

/** Places a label above or below its line, between two columns if it fits and otherwise anywhere along it. */
function placeLabel(
  text: string,
  { from, to }: Pick<MessagePath, 'from' | 'to'>,
  measure: Measure,
  { columns, taken, lines }: LayoutContext & { readonly lines: readonly RotatedBox[] },
): PlacedLabel | null {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const halfWidth = measure(text, MESSAGE_TEXT) / 2;
  if (text === '' || 2 * halfWidth > length - 16) return null;
  const sign = to.x < from.x ? -1 : 1;
  const along = { x: (sign * (to.x - from.x)) / length, y: (sign * (to.y - from.y)) / length };
  const degrees = (Math.atan2(along.y, along.x) * 180) / Math.PI;
  for (const part of labelFractions(from, to, { columns, halfWidth, length })) {
    const on = { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
    for (const offset of [ABOVE, BELOW]) {
      const at = { x: on.x - along.y * offset, y: on.y + along.x * offset };
      // The text's centre is slightly above its baseline.
      const box = {
        middle: { x: at.x + along.y * 4, y: at.y - along.x * 4 },
        halfWidth: halfWidth + 3,
        halfHeight: TEXT_HEIGHT / 2,
        along,
      };
      if (!isFree(box, taken) || !isFree({ ...box, halfWidth, halfHeight: box.halfHeight - 2 }, lines)) continue;
      taken.push(box);
      return { text, at, degrees, box };
    }
  }
  return null;
}

/**
 * Returns candidate label positions as fractions of the line: the middle of each column gap, starting at the sender,
 * then fallbacks.
 */
function labelFractions(
  from: Point,
  to: Point,
  {
    columns,
    halfWidth,
    length,
  }: { readonly columns: ReadonlyMap<string, number>; readonly halfWidth: number; readonly length: number },
): readonly number[] {
  const [left, right] = [Math.min(from.x, to.x), Math.max(from.x, to.x)];
  const crossed = [...columns.values()]
    .filter((x) => x >= left && x <= right)
    .sort((a, b) => (to.x < from.x ? b - a : a - b));
  const gaps: number[] = [];
  for (let i = 1; i < crossed.length; i++) {
    const [start, end] = [fractionAt(from, to, crossed[i - 1] as number), fractionAt(from, to, crossed[i] as number)];
    if ((end - start) * length >= 2 * halfWidth + 10) gaps.push((start + end) / 2);
  }
  const edge = (halfWidth + 8) / length;
  return [...gaps, 0.5, Math.max(edge, 0.28), Math.min(1 - edge, 0.72)];
}

function fractionAt(from: Point, to: Point, x: number): number {
  return (x - from.x) / (to.x - from.x);
}

const WAIT_PIXELS = 10;
const WAIT_LANES = 3;

/** Places wait bars beside their broker's column, side by side if they overlap in time. */
function placeWaits(
  waits: readonly FlowWait[],
  scale: FlowScale,
  columns: ReadonlyMap<string, number>,
): readonly PlacedWait[] {
  const free = new Map<string, number[]>();
  return waits.flatMap((wait): PlacedWait[] => {
    const x = columns.get(wait.host);
    if (x === undefined) return [];
    const lanes = free.get(wait.host) ?? Array.from({ length: WAIT_LANES }, () => -Infinity);
    free.set(wait.host, lanes);
    const lane = lanes.findIndex((untilUs) => untilUs <= wait.fromUs);
    if (lane < 0) return [];
    lanes[lane] = wait.toUs ?? Infinity;
    const [top, bottom] = [scale.yOf(wait.fromUs), wait.toUs === null ? null : scale.yOf(wait.toUs)];
    return bottom !== null && bottom - top < 3 ? [] : [{ wait, x: x + 7 + lane * WAIT_PIXELS, top, bottom }];
  });
}
