import type { Point, Rect } from '../../layout/geometry.ts';
import type { ReplicaGrid } from '../../layout/replica-grid.ts';
import type { GridMark } from './grid-marks.ts';
import type { DrawingContext } from '../../layout/pen.ts';

/** The colour tokens that marks use. */
export const GRID_TOKENS = [
  'well',
  'water-1',
  'surf',
  'dry',
  'dead',
  'out',
  'stale',
  'leader-rim',
  'accent',
  'ink',
  'bg',
] as const;
export type GridColors = Readonly<Record<(typeof GRID_TOKENS)[number], string>>;

/** Rectangles of one colour. They are filled one by one, because a single path of hundreds is several times slower. */
type Layer = Rect[];
type Layers = Readonly<
  Record<'ground' | 'water' | 'dry' | 'surface' | 'dead' | 'deadGaps' | 'out' | 'leader' | 'stale' | 'accent', Layer>
>;

const ORDER = ['ground', 'water', 'dry', 'surface', 'dead', 'deadGaps', 'out', 'leader', 'stale', 'accent'] as const;
const LAYER_TOKENS: Readonly<Record<(typeof ORDER)[number], keyof GridColors>> = {
  ground: 'well',
  water: 'water-1',
  dry: 'dry',
  surface: 'surf',
  dead: 'dead',
  deadGaps: 'well',
  out: 'out',
  leader: 'leader-rim',
  stale: 'stale',
  accent: 'accent',
};

/** The origin of a card's contents on the stage, and their scale. */
export interface CardTransform extends Point {
  readonly scale: number;
}

export function onStage(rect: Rect, { x, y, scale }: CardTransform): Rect {
  return { x: x + rect.x * scale, y: y + rect.y * scale, width: rect.width * scale, height: rect.height * scale };
}

/** Paints the replicas of one broker. */
export function paintGrid(
  drawing: DrawingContext,
  field: Pick<ReplicaGrid, 'form'>,
  input: { readonly marks: readonly GridMark[]; readonly frame: CardTransform; readonly colors: GridColors },
): void {
  const layers: Layers = {
    ground: [],
    water: [],
    dry: [],
    surface: [],
    dead: [],
    deadGaps: [],
    out: [],
    leader: [],
    stale: [],
    accent: [],
  };
  for (const mark of input.marks) {
    if (field.form === 'cells') addCell(layers, mark);
    else addBar(layers, mark);
  }
  const { x, y, scale } = input.frame;
  for (const name of ORDER) {
    const rects = layers[name];
    if (rects.length === 0) continue;
    drawing.fillStyle = input.colors[LAYER_TOKENS[name]];
    for (const rect of rects)
      drawing.fillRect(x + rect.x * scale, y + rect.y * scale, rect.width * scale, rect.height * scale);
  }
}

const STRIPE = 4;

/**
 * Adds a bar: committed records below uncommitted ones. A gold cap marks the leader, stripes mean out of sync, and grey
 * with gaps means down.
 */
function addBar(layers: Layers, mark: GridMark): void {
  const { x, y, width, height } = mark;
  const levelAt = (share: number): number => y + height * (1 - share);
  const [surface, top] = [levelAt(mark.wet), levelAt(mark.full)];
  const foot = y + height;
  layers.ground.push({ x, y, width, height });
  if (mark.isDead) {
    layers.dead.push({ x, y: top, width, height: foot - top });
    for (let gap = foot - STRIPE; gap > top; gap -= STRIPE) layers.deadGaps.push({ x, y: gap, width, height: 1.6 });
    return;
  }
  layers.water.push({ x, y: surface, width, height: foot - surface });
  if (top < surface) layers.dry.push({ x, y: top, width, height: surface - top });
  if (mark.wet > 0) layers.surface.push({ x, y: surface, width, height: 1 });
  if (mark.appearance === 'out')
    for (let stripe = foot - STRIPE; stripe >= Math.min(top, foot - 3 * STRIPE); stripe -= STRIPE)
      layers.out.push({ x, y: stripe, width, height: 1.3 });
  addCap(layers, mark);
}

/** Returns the bounds of a mark including its cap. */
export function withCap({ x, y, width, height }: Rect): Rect {
  return { x, y: y - CAP_HEIGHT, width, height: height + CAP_HEIGHT };
}

const CAP_HEIGHT = 5;

function addCap(layers: Layers, { x, y, width, appearance, isDead }: GridMark): void {
  if (appearance === 'leader') layers.leader.push({ x, y: y - CAP_HEIGHT, width, height: 3.5 });
  else if (appearance === 'ghost')
    layers[isDead ? 'dead' : 'stale'].push(
      { x, y: y - CAP_HEIGHT, width, height: 1.2 },
      { x, y: y - 2.8, width, height: 1.2 },
    );
  else if (appearance === 'out') layers.out.push({ x, y: y - 3, width, height: 1.5 });
  else if (appearance === 'coming' || appearance === 'going') layers.accent.push({ x, y: y - 4, width, height: 2 });
}

/**
 * Adds a cell: gold for the leader, blue for in sync, hollow for out of sync, half filled for a stale leader, a dash
 * for reassignment, and small for down.
 */
function addCell(layers: Layers, mark: GridMark): void {
  const { x, y, width, height } = mark;
  if (mark.isDead) {
    const inset = width * 0.3;
    layers.ground.push({ x, y, width, height });
    layers.dead.push({ x: x + inset, y: y + inset, width: width - 2 * inset, height: height - 2 * inset });
    return;
  }
  switch (mark.appearance) {
    case 'leader':
      layers.leader.push({ x, y, width, height });
      return;
    case 'isr':
      layers.water.push({ x, y, width, height });
      return;
    case 'out':
      frame(layers.out, mark);
      return;
    case 'ghost':
      frame(layers.stale, mark);
      layers.stale.push({ x, y, width, height: height / 2 });
      return;
    default:
      layers.accent.push({ x, y: y + height / 3, width, height: height / 3 });
  }
}

function frame(layer: Layer, { x, y, width, height }: Rect): void {
  const line = Math.max(0.8, width * 0.2);
  layer.push({ x, y, width, height: line }, { x, y: y + height - line, width, height: line });
  layer.push(
    { x, y: y + line, width: line, height: height - 2 * line },
    { x: x + width - line, y: y + line, width: line, height: height - 2 * line },
  );
}

/** The stroke width of the ring, including its halo. */
export const RING_PIXELS = 4;

/** Paints a ring around the focused partition's mark. */
export function paintRing(drawing: DrawingContext, rect: Rect, colors: GridColors): void {
  for (const [color, width] of [
    [colors.bg, RING_PIXELS],
    [colors.ink, 1.8],
  ] as const) {
    drawing.beginPath();
    drawing.roundRect(rect.x, rect.y, rect.width, rect.height, 3);
    drawing.strokeStyle = color;
    drawing.lineWidth = width;
    drawing.stroke();
  }
}
