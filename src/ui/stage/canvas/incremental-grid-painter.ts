import { overlaps, type Rect } from '../../layout/geometry.ts';
import type { ReplicaGrid } from '../../layout/replica-grid.ts';
import { repaintRegion, type CanvasDrawingContext } from './canvas-region.ts';
import type { GridMark } from './grid-marks.ts';
import {
  onStage,
  paintGrid,
  paintRing,
  RING_PIXELS,
  withCap,
  type CardTransform,
  type GridColors,
} from './grid-painter.ts';
import type { DrawingContext } from '../../layout/pen.ts';

/** What is painted of a card. */
export interface CardPaintData {
  readonly brokerId: number;
  readonly form: ReplicaGrid['form'];
  readonly marks: readonly GridMark[];
  /** The cell of the focused partition. */
  readonly chosen: Rect | undefined;
  readonly frame: CardTransform;
  /** The card's bounds on the stage. */
  readonly box: Rect;
}

/** Everything needed to paint the canvas. */
export interface GridPaintData {
  readonly cards: readonly CardPaintData[];
  readonly colors: GridColors;
  /** Canvas pixels per stage pixel. */
  readonly ratio: number;
}

/** A replacement for a whole card, or the marks that changed appearance without moving. */
export type CardChange =
  | { readonly card: CardPaintData }
  | { readonly brokerId: number; readonly marks: readonly GridMark[] };

export function paintCard(
  drawing: DrawingContext,
  { form, marks, chosen, frame }: CardPaintData,
  colors: GridColors,
): void {
  paintGrid(drawing, { form }, { marks, frame, colors });
  if (chosen !== undefined) paintRing(drawing, onStage(ringAround(chosen, form), frame), colors);
}

/** If a larger fraction of a card's marks changed, repainting the whole card is cheaper. */
const MAX_INCREMENTAL_FRACTION = 1 / 4;
const NEIGHBOURS_PIXELS = 1;

interface CachedCard {
  readonly picture: CardPaintData;
  readonly marks: Map<string, GridMark>;
  /** For each mark that has changed so far, its key and the keys of adjacent marks. */
  readonly neighbours: Map<string, readonly string[]>;
}

/** A canvas with the replicas of all cards. It paints them when it is made, and then only what changes. */
export class IncrementalGridPainter {
  private readonly drawing: CanvasDrawingContext;
  private readonly picture: GridPaintData;
  private readonly cards: Map<number, CachedCard>;

  /** The context must belong to an empty canvas and use stage coordinates. */
  constructor(drawing: CanvasDrawingContext, picture: GridPaintData) {
    this.drawing = drawing;
    this.picture = picture;
    this.cards = new Map(picture.cards.map((card) => [card.brokerId, toCachedCard(card)]));
    for (const card of picture.cards) paintCard(drawing, card, picture.colors);
  }

  change(change: CardChange): void {
    if ('card' in change) {
      this.cards.set(change.card.brokerId, toCachedCard(change.card));
      this.repaint(change.card.box, change.card);
      return;
    }
    const card = this.cards.get(change.brokerId);
    if (card === undefined) throw new Error(`expected a painted card of broker ${change.brokerId}`);
    const { picture, marks } = card;
    for (const mark of change.marks) marks.set(mark.key, mark);
    if (change.marks.length > marks.size * MAX_INCREMENTAL_FRACTION)
      this.repaint(picture.box, { ...picture, marks: [...marks.values()] });
    else
      for (const mark of change.marks) this.repaint(onStage(withCap(mark), picture.frame), cardAroundMark(card, mark));
  }

  private repaint(part: Rect, card: CardPaintData): void {
    repaintRegion(this.drawing, part, this.picture.ratio, () => paintCard(this.drawing, card, this.picture.colors));
  }
}

function toCachedCard(picture: CardPaintData): CachedCard {
  return { picture, marks: new Map(picture.marks.map((mark) => [mark.key, mark])), neighbours: new Map() };
}

/**
 * Returns the part of a card needed to repaint one mark. Repainting covers whole pixels, which adjacent marks may
 * overlap.
 */
function cardAroundMark({ picture, marks, neighbours }: CachedCard, mark: GridMark): CardPaintData {
  const { chosen, form, frame } = picture;
  const reach = inflate(withCap(mark), NEIGHBOURS_PIXELS / frame.scale);
  const keys =
    neighbours.get(mark.key) ?? picture.marks.filter((other) => overlaps(withCap(other), reach)).map(({ key }) => key);
  neighbours.set(mark.key, keys);
  const isRinged =
    chosen !== undefined && overlaps(inflate(ringAround(chosen, form), RING_PIXELS / frame.scale), reach);
  return { ...picture, marks: keys.flatMap((key) => marks.get(key) ?? []), chosen: isRinged ? chosen : undefined };
}

function inflate({ x, y, width, height }: Rect, by: number): Rect {
  return { x: x - by, y: y - by, width: width + 2 * by, height: height + 2 * by };
}

function ringAround({ x, y, width, height }: Rect, form: CardPaintData['form']): Rect {
  const above = form === 'cells' ? 2 : 7;
  return { x: x - 2, y: y - above, width: width + 4, height: height + above + 2 };
}
