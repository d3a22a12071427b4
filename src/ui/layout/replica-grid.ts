import { bottomOf, clamp, rightOf, type Point, type Rect } from './geometry.ts';
import { roughMeasure } from './text-measure.ts';

/**
 * The replica grid of a broker with too many replicas for tanks. It has one named block per topic, and blocks wrap like
 * words.
 */
export interface ReplicaGrid extends Rect {
  /**
   * `tanks` are wide enough for a number below and `bars` are not. `cells` replace bars that would be too short to
   * compare.
   */
  readonly form: 'tanks' | 'bars' | 'cells';
  readonly blocks: readonly GridBlock[];
  /** The size of one mark and the distance between marks. */
  readonly mark: { readonly width: number; readonly height: number };
  readonly pitch: { readonly x: number; readonly y: number };
}

/** The replicas of one topic. All cards share the same blocks, so a topic is at the same position on each. */
export interface GridBlock extends Rect {
  /** The block's topics. There are several only if names do not fit. */
  readonly topics: readonly string[];
  /** The baseline of the name, or null if names do not fit. */
  readonly nameY: number | null;
  /** The top of the first mark. */
  readonly markY: number;
  readonly perLine: number;
  readonly capacity: number;
}

/** A topic and its maximum number of replicas on one broker. */
export interface TopicLoad {
  readonly topic: string;
  readonly count: number;
}

const NAME_HEIGHT = 15;
const BLOCK_GAP_X = 10;
const BLOCK_GAP_Y = 5;
/** The space above a bar for the leader and out-of-sync indicators. */
export const GRID_CAP = 7;
/** The space between a name and its cells, for the focus ring. */
const ABOVE_CELLS = 2;
/** The space below a tank for its partition number. */
const GRID_NUMBER = 13;
const MIN_NAMED_BLOCK = 34;
const MAX_NAMED_BLOCK = 84;
const MAX_BAR = 190;
const PITCHES = [20, 18, 16, 14, 12, 10, 8, 7, 6, 5, 4.4, 3.8, 3.2, 2.8, 2.5];
const CELLS = [15, 13, 12, 11, 10, 9, 8, 7, 6, 5.2, 4.6, 4, 3.5, 3];
/** In a narrower grid, names would take half the space, so they are dropped before the cells become too small. */
const MIN_WIDE_GRID = 90;
const MIN_NAMED_PITCH = 4.6;
const MIN_NUMBERED_PITCH = 14;
const MIN_BAR = 15;
/** The minimum height-to-width ratio of a bar, below which it looks like a cell. */
const MIN_BAR_ASPECT = 3.2;

/** Lays out the replicas as large as possible: as tanks, else bars, else cells. Names are dropped last. */
export function layoutReplicaGrid(space: Rect, topics: readonly TopicLoad[]): ReplicaGrid {
  for (const pitch of PITCHES) {
    const isNumbered = pitch >= MIN_NUMBERED_PITCH;
    const extra = GRID_CAP + (isNumbered ? GRID_NUMBER : 2);
    const lines = flow(topics, { width: space.width, pitch });
    const height = Math.min(MAX_BAR, Math.floor(lineHeight(lines, space.height)) - extra);
    if (height < Math.max(MIN_BAR, pitch * MIN_BAR_ASPECT)) continue;
    const mark = { width: pitch - (pitch >= 8 ? 3 : pitch >= 4 ? 1.4 : 0.9), height };
    return {
      ...space,
      form: isNumbered ? 'tanks' : 'bars',
      mark,
      pitch: { x: pitch, y: height + extra },
      blocks: placeBlocks(lines, space, height + extra, GRID_CAP),
    };
  }
  for (const pitch of CELLS) {
    if (space.width < MIN_WIDE_GRID && pitch < MIN_NAMED_PITCH) break;
    const lines = flow(topics, { width: space.width, pitch });
    if (lineHeight(lines, space.height - ABOVE_CELLS) < pitch) continue;
    return cells(space, pitch, placeBlocks(lines, space, pitch, ABOVE_CELLS));
  }
  return namelessCells(space, topics);
}

function cells(space: Rect, pitch: number, blocks: readonly GridBlock[]): ReplicaGrid {
  const size = pitch - (pitch > 6 ? 1.5 : 0.8);
  return { ...space, form: 'cells', mark: { width: size, height: size }, pitch: { x: pitch, y: pitch }, blocks };
}

/** Puts all topics in one block, for when there are too many for names. */
function namelessCells(space: Rect, topics: readonly TopicLoad[]): ReplicaGrid {
  const capacity = topics.reduce((sum, topic) => sum + topic.count, 0);
  let pitch = 12;
  while (pitch > 1 && Math.ceil(capacity / Math.max(1, Math.floor(space.width / pitch))) * pitch > space.height)
    pitch -= 0.25;
  const perLine = Math.max(1, Math.floor(space.width / pitch));
  return cells(space, pitch, [
    { ...space, topics: topics.map((topic) => topic.topic), nameY: null, markY: space.y, perLine, capacity },
  ]);
}

interface FlowBlock {
  readonly topic: TopicLoad;
  readonly x: number;
  readonly width: number;
  readonly perLine: number;
}

/** A row of blocks, whose height is that of the block with the most lines. */
interface FlowLine {
  readonly blocks: FlowBlock[];
  lineCount: number;
}

function flow(topics: readonly TopicLoad[], size: { readonly width: number; readonly pitch: number }): FlowLine[] {
  const lines: FlowLine[] = [];
  let x = 0;
  for (const topic of topics) {
    const name = clamp(roughMeasure(topic.topic, { size: 11 }) + 4, MIN_NAMED_BLOCK, MAX_NAMED_BLOCK);
    const width = Math.min(size.width, Math.max(topic.count * size.pitch, name));
    const line = lines[lines.length - 1];
    const perLine = Math.max(1, Math.floor((width + 0.01) / size.pitch));
    const lineCount = Math.ceil(topic.count / perLine);
    if (line !== undefined && x + width <= size.width) {
      line.blocks.push({ topic, x, width, perLine });
      line.lineCount = Math.max(line.lineCount, lineCount);
    } else {
      x = 0;
      lines.push({ blocks: [{ topic, x, width, perLine }], lineCount });
    }
    x += width + BLOCK_GAP_X;
  }
  return lines;
}

/** Returns the height available for one line of marks. */
function lineHeight(lines: readonly FlowLine[], height: number): number {
  const count = lines.reduce((sum, line) => sum + line.lineCount, 0);
  return (height - lines.length * NAME_HEIGHT - (lines.length - 1) * BLOCK_GAP_Y) / Math.max(1, count);
}

function placeBlocks(lines: readonly FlowLine[], space: Rect, pitchY: number, cap: number): GridBlock[] {
  const blocks: GridBlock[] = [];
  let y = space.y;
  for (const line of lines) {
    const height = NAME_HEIGHT + line.lineCount * pitchY;
    for (const block of line.blocks)
      blocks.push({
        topics: [block.topic.topic],
        x: space.x + block.x,
        y,
        width: block.width,
        height,
        nameY: y + 11,
        markY: y + NAME_HEIGHT + cap,
        perLine: block.perLine,
        capacity: Math.max(block.topic.count, 1),
      });
    y += height + BLOCK_GAP_Y;
  }
  return blocks;
}

/** Returns the bounds of the replica at an index in its block. */
function markAt(field: ReplicaGrid, block: GridBlock, index: number): Rect {
  const line = Math.floor(index / block.perLine);
  const x = block.x + (index - line * block.perLine) * field.pitch.x;
  return { x, y: block.markY + line * field.pitch.y, ...field.mark };
}

/** A broker's replica and its position in the grid. */
export interface GridCell extends Rect {
  readonly key: string;
  readonly partition: number;
  readonly block: GridBlock;
}

interface Assigned {
  readonly key: string;
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
}

/**
 * Returns the positions of a broker's replicas in partition order. They depend only on the assignment, so state changes
 * move nothing.
 */
export function gridCells(
  field: ReplicaGrid,
  input: { readonly brokerId: number; readonly partitions: readonly Assigned[] },
): GridCell[] {
  const blocks = new Map<string, { readonly block: GridBlock; taken: number }>();
  for (const block of field.blocks) {
    const own = { block, taken: 0 };
    for (const topic of block.topics) blocks.set(topic, own);
  }
  const places: GridCell[] = [];
  for (const { key, topic, partition, replicas } of input.partitions) {
    const own = replicas.includes(input.brokerId) ? blocks.get(topic) : undefined;
    if (own === undefined || own.taken >= own.block.capacity) continue;
    places.push({ key, partition, block: own.block, ...markAt(field, own.block, own.taken++) });
  }
  return places;
}

const OUTLINE_PAD = 4;

/** Returns the grid's click target and focus outline, padded on all sides but the top, where the card's header is. */
export function gridOutline({ x, y, width, height }: Rect): Rect {
  return { x: x - OUTLINE_PAD, y, width: width + 2 * OUTLINE_PAD, height: height + OUTLINE_PAD / 2 };
}

/** Converts a viewport point to grid coordinates. `box` is the rendered outline. */
export function pointIn(
  field: ReplicaGrid,
  box: { readonly left: number; readonly top: number; readonly width: number },
  at: Point,
): Point {
  const { x, y, width } = gridOutline(field);
  const scale = width / box.width;
  return { x: x + (at.x - box.left) * scale, y: y + (at.y - box.top) * scale };
}

/** Returns the replica at or near a point, for hit testing. */
export function gridCellAt(field: ReplicaGrid, places: readonly GridCell[], at: Point): GridCell | null {
  const reach = Math.max(HIT_DISTANCE, field.pitch.x);
  let nearest: GridCell | null = null;
  let min = reach;
  for (const place of places) {
    const x = Math.max(place.x - at.x, 0, at.x - rightOf(place));
    const y = Math.max(place.y - GRID_CAP - at.y, 0, at.y - bottomOf(place));
    const distance = Math.hypot(x, y);
    if (distance >= min) continue;
    min = distance;
    nearest = place;
  }
  return nearest;
}

const HIT_DISTANCE = 12;
