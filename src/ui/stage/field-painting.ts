import { overlaps, type Rect } from '../layout/geometry.ts';
import type { ReplicaField } from '../layout/replica-field.ts';
import { touchUp, type CanvasPen } from './canvas-parts.ts';
import type { FieldMark } from './field-marks.ts';
import {
  onStage,
  paintField,
  paintRing,
  RING_PIXELS,
  withCap,
  type CardFrame,
  type FieldColors,
} from './field-painter.ts';
import type { Pen } from '../layout/pen.ts';

/** What is painted of a card. */
export interface CardPicture {
  readonly brokerId: number;
  readonly form: ReplicaField['form'];
  readonly marks: readonly FieldMark[];
  /** The cell of the focused partition. */
  readonly chosen: Rect | undefined;
  readonly frame: CardFrame;
  /** The card's bounds on the stage. */
  readonly box: Rect;
}

/** Everything needed to paint the canvas. */
export interface FieldPicture {
  readonly cards: readonly CardPicture[];
  readonly colors: FieldColors;
  /** Canvas pixels per stage pixel. */
  readonly ratio: number;
}

/** A replacement for a whole card, or the marks that changed appearance without moving. */
export type CardChange =
  { readonly card: CardPicture } | { readonly brokerId: number; readonly marks: readonly FieldMark[] };

export function paintCard(pen: Pen, { form, marks, chosen, frame }: CardPicture, colors: FieldColors): void {
  paintField(pen, { form }, { marks, frame, colors });
  if (chosen !== undefined) paintRing(pen, onStage(ringAround(chosen, form), frame), colors);
}

/** If a larger fraction of a card's marks changed, repainting the whole card is cheaper. */
const MOST_TOUCHED_UP = 1 / 4;
const NEIGHBOURS_PIXELS = 1;

interface KeptCard {
  readonly picture: CardPicture;
  readonly marks: Map<string, FieldMark>;
  /** For each mark that has changed so far, its key and the keys of adjacent marks. */
  readonly neighbours: Map<string, readonly string[]>;
}

/** A canvas with the replicas of all cards. It paints them when it is made, and then only what changes. */
export class FieldPainting {
  private readonly pen: CanvasPen;
  private readonly picture: FieldPicture;
  private readonly cards: Map<number, KeptCard>;

  /** The context must belong to an empty canvas and use stage coordinates. */
  constructor(pen: CanvasPen, picture: FieldPicture) {
    this.pen = pen;
    this.picture = picture;
    this.cards = new Map(picture.cards.map((card) => [card.brokerId, kept(card)]));
    for (const card of picture.cards) paintCard(pen, card, picture.colors);
  }

  change(change: CardChange): void {
    if ('card' in change) {
      this.cards.set(change.card.brokerId, kept(change.card));
      this.repaint(change.card.box, change.card);
      return;
    }
    const card = this.cards.get(change.brokerId);
    if (card === undefined) throw new Error(`expected a painted card of broker ${change.brokerId}`);
    const { picture, marks } = card;
    for (const mark of change.marks) marks.set(mark.key, mark);
    if (change.marks.length > marks.size * MOST_TOUCHED_UP)
      this.repaint(picture.box, { ...picture, marks: [...marks.values()] });
    else for (const mark of change.marks) this.repaint(onStage(withCap(mark), picture.frame), around(card, mark));
  }

  private repaint(part: Rect, card: CardPicture): void {
    touchUp(this.pen, part, this.picture.ratio, () => paintCard(this.pen, card, this.picture.colors));
  }
}

function kept(picture: CardPicture): KeptCard {
  return { picture, marks: new Map(picture.marks.map((mark) => [mark.key, mark])), neighbours: new Map() };
}

/**
 * Returns the part of a card needed to repaint one mark. Repainting covers whole pixels, which adjacent marks may
 * overlap.
 */
function around({ picture, marks, neighbours }: KeptCard, mark: FieldMark): CardPicture {
  const { chosen, form, frame } = picture;
  const reach = grownBy(withCap(mark), NEIGHBOURS_PIXELS / frame.scale);
  const keys =
    neighbours.get(mark.key) ?? picture.marks.filter((other) => overlaps(withCap(other), reach)).map(({ key }) => key);
  neighbours.set(mark.key, keys);
  const isRinged =
    chosen !== undefined && overlaps(grownBy(ringAround(chosen, form), RING_PIXELS / frame.scale), reach);
  return { ...picture, marks: keys.flatMap((key) => marks.get(key) ?? []), chosen: isRinged ? chosen : undefined };
}

function grownBy({ x, y, width, height }: Rect, by: number): Rect {
  return { x: x - by, y: y - by, width: width + 2 * by, height: height + 2 * by };
}

function ringAround({ x, y, width, height }: Rect, form: CardPicture['form']): Rect {
  const above = form === 'cells' ? 2 : 7;
  return { x: x - 2, y: y - above, width: width + 4, height: height + above + 2 };
}
