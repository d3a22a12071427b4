import type { GridTopic } from '../../../projection/grid/grid-view.ts';
import { clamp } from '../../layout/geometry.ts';
import type { GridFrame } from './grid-frame.ts';

/** A topic's heading, a partition's row, or under load the `rest` of a topic's rows. */
export interface GridLine {
  /** The partition's key, or the topic's name after a space, which no key has. */
  readonly id: string;
  readonly topic: GridTopic;
  readonly kind: 'row' | 'open' | 'folded' | 'rest';
  readonly height: number;
}

export interface PlacedLine extends GridLine {
  readonly y: number;
}

/** All lines, of which those from `from` up to `end` scroll. */
export interface LinePlan {
  readonly lines: readonly GridLine[];
  readonly from: number;
  readonly end: number;
  /** The highest number of lines that can be scrolled away. */
  readonly maxScroll: number;
  readonly cellHeight: number;
  /** The distance from the selected row's cells to its links. */
  readonly laneGap: number;
  /** Whether the open topics would not fit, so that only one is open. */
  readonly isCrowded: boolean;
}

export interface LinesInput {
  readonly topics: readonly GridTopic[];
  readonly selected: string | null;
  /** The topics that the user has folded. */
  readonly folded: readonly string[];
  /** The topic that stays open if not all fit. */
  readonly preferred: string | null;
}

const FOOT = 4;

function headingId(topic: string): string {
  return ` ${topic}`;
}

export function hasRoomForRates({ laneGap }: LinePlan): boolean {
  return laneGap >= 14;
}

/** Under load, a topic with more partitions than this may show only the selected one. */
const MAX_LOADED_ROWS = 3;
/** A lower row has room for only one line of its status. */
export const MIN_TWO_LINE_PITCH = 29;

/** The room for the selected row's links, and the lowest row on a desktop. */
interface Spacing {
  readonly links: number;
  readonly minPitch: number;
}

const LABELLED: Spacing = { links: 50, minPitch: 31 };
const BARE: Spacing = { links: 20, minPitch: MIN_TWO_LINE_PITCH };
/** With this spacing, the lowest stage has room for `MAX_LOADED_ROWS`. */
const LOWEST: Spacing = { links: 20, minPitch: 24 };

export function linePlanOf(frame: GridFrame, input: LinesInput): LinePlan {
  const plan = planOf(frame, input, LABELLED);
  if (frame.load === null || plan.maxScroll === 0) return plan;
  const tight = planOf(frame, input, BARE);
  const topic = tight.lines.find(({ id }) => id === input.selected)?.topic;
  if (tight.maxScroll === 0 || topic === undefined) return tight;
  if (topic.keys.length <= MAX_LOADED_ROWS) {
    const lowest = planOf(frame, input, LOWEST);
    return lowest.maxScroll === 0 ? lowest : tight;
  }
  const rest = { topic: topic.topic, keys: topic.keys.filter((key) => key !== input.selected) };
  const shortened = { topic: topic.topic, keys: [input.selected ?? '', restId(topic.topic)] };
  const topics = input.topics.map((one) => (one === topic ? shortened : one));
  const roomy = planOf(frame, { ...input, topics }, LABELLED);
  const folded = roomy.maxScroll === 0 ? roomy : planOf(frame, { ...input, topics }, BARE);
  const lines = folded.lines.map((line): GridLine => {
    if (line.topic !== shortened) return line;
    return line.id === restId(topic.topic) ? { ...line, kind: 'rest', topic: rest } : { ...line, topic };
  });
  return { ...folded, lines };
}

function restId(topic: string): string {
  return `${headingId(topic)} rest`;
}

function planOf(frame: GridFrame, { topics, selected, folded, preferred }: LinesInput, spacing: Spacing): LinePlan {
  const room = roomOf(frame);
  const isPhone = frame.form === 'phone';
  const hasLabels = frame.cells !== 'icons';
  // An embed's statuses have one line, so its rows can be lower.
  const minLabelled = frame.form === 'embed' ? 26 : spacing.minPitch;
  const [minPitch, maxPitch] = isPhone ? [40, 44] : hasLabels ? [minLabelled, 35] : [25, 35];
  const extra = hasLabels ? spacing.links : isPhone ? 0 : 14;
  const heights = { open: isPhone ? 30 : hasLabels ? 23 : 31, folded: isPhone ? 40 : minLabelled };
  const pitchFor = (open: readonly GridTopic[]): number =>
    (room - extra - open.length * heights.open - (topics.length - open.length) * heights.folded) /
    Math.max(
      1,
      open.reduce((sum, { keys }) => sum + keys.length, 0),
    );
  const wanted = topics.filter(({ topic }) => !folded.includes(topic));
  const isCrowded = pitchFor(wanted) < minPitch;
  const open = isCrowded ? wanted.filter(({ topic }) => topic === preferred) : wanted;
  const pitch = clamp(Math.floor(pitchFor(open)), minPitch, maxPitch);
  const lines = topics.flatMap((topic): GridLine[] => {
    const kind = open.includes(topic) ? 'open' : 'folded';
    const rows = (kind === 'open' ? topic.keys : []).map((id): GridLine => ({
      id,
      topic,
      kind: 'row',
      height: id === selected ? pitch + extra : pitch,
    }));
    return [{ id: headingId(topic.topic), topic, kind, height: heights[kind] }, ...rows];
  });
  // The headings stay in view, unless they leave too little room for the rows.
  const rowsRoom = room - heightOf(lines.filter(({ kind }) => kind !== 'row'));
  const pinsHeadings = open.length === 1 && rowsRoom >= 2 * pitch + extra;
  const from = pinsHeadings ? lines.findIndex(({ kind }) => kind === 'open') + 1 : 0;
  const end = pinsHeadings ? from + (open[0]?.keys.length ?? 0) : lines.length;
  const scrolling = lines.slice(from, end);
  return {
    lines,
    from,
    end,
    maxScroll: scrolling.length - countFitting(scrolling.toReversed(), pinsHeadings ? rowsRoom : room),
    cellHeight: pitch - (isPhone ? 10 : pitch < 31 ? 4 : 6),
    laneGap: !hasLabels ? 5 : spacing === LABELLED ? 14 : 7,
    isCrowded,
  };
}

function roomOf(frame: GridFrame): number {
  return frame.rowsBottom - frame.rowsTop - FOOT;
}

function heightOf(lines: readonly GridLine[]): number {
  return lines.reduce((sum, { height }) => sum + height, 0);
}

function countFitting(lines: readonly GridLine[], room: number): number {
  let left = room;
  const count = lines.findIndex(({ height }) => (left -= height) < 0);
  return count < 0 ? lines.length : Math.max(1, count);
}

function scrollingRoomOf(frame: GridFrame, { lines, from, end }: LinePlan): number {
  return roomOf(frame) - heightOf(lines.slice(0, from)) - heightOf(lines.slice(end));
}

/** Places the lines that are in view after `scroll` lines have been scrolled away. */
export function placedLinesOf(frame: GridFrame, plan: LinePlan, scroll: number): readonly PlacedLine[] {
  const { lines, from, end, maxScroll } = plan;
  const room = scrollingRoomOf(frame, plan);
  const rest = lines.slice(from + scroll, end);
  const place = (some: readonly GridLine[], top: number): PlacedLine[] => {
    let y = top;
    return some.map((line) => ({ ...line, y: (y += line.height) - line.height }));
  };
  const upper = [...lines.slice(0, from), ...rest.slice(0, countFitting(rest, room))];
  const lowerTop = frame.rowsTop + (maxScroll > 0 ? heightOf(lines.slice(0, from)) + room : heightOf(upper));
  return [...place(upper, frame.rowsTop), ...place(lines.slice(end), lowerTop)];
}

/** Returns the scroll position nearest to the current one at which a line is in view. */
export function scrollToShow(frame: GridFrame, plan: LinePlan, scroll: number, id: string): number {
  const { lines, from, end } = plan;
  const index = lines.findIndex((line) => line.id === id);
  if (index < from || index >= end) return scroll;
  const upTo = lines.slice(from, index + 1);
  return clamp(scroll, upTo.length - countFitting(upTo.toReversed(), scrollingRoomOf(frame, plan)), index - from);
}
