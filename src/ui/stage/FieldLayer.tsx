import { sum } from 'd3-array';
import { useEffect, useMemo, useRef } from 'react';
import { remember } from '../../projection/remember.ts';
import type { PartitionView, View } from '../../projection/view.ts';
import { useFrame, usePage, usePlayground } from '../app/playground-context.tsx';
import { overlaps, type Rect } from '../layout/geometry.ts';
import { fieldPlaces, type ReplicaField } from '../layout/replica-field.ts';
import type { StageLayout } from '../layout/stage-types.ts';
import { sightOf, type ShownCard, type Zoom } from '../layout/zoom.ts';
import { shownPartitions } from './cast.ts';
import { changedMarks, fieldMarks, markOf, marksAround, marksSince, type FieldMark } from './field-marks.ts';
import { FIELD_TOKENS, onStage, paintField, paintRing, RING_PIXELS, withCap, type CardFrame, type FieldColors } from './field-painter.ts';
import { LayerCanvas, pixelRatio, readTokens } from './layer-canvas.ts';
import type { Pen } from './packet-painter.ts';
import { MOST_SVG_MARKS, SpritePool, type Sprite } from './sprites.ts';
import type { StageZoom } from './use-zoom.ts';

/** Of thousands of replicas that changed at once, one frame paints about so many; the cards that are left come first in the next. */
const MARKS_A_FRAME = 16;

interface Painted {
  readonly scene: Scene;
  /** Of the screen that it was painted for. */
  readonly ratio: number;
  readonly isSvg: boolean;
  /** What stands on the canvas for each card, those that have waited longest first. */
  readonly pictures: Map<PlacedCard, CardPicture>;
}

type PlacedCard = StageLayout['cards'][number];

/** What every card's painting goes by. */
interface Scene {
  readonly view: View;
  readonly shown: Shown;
  readonly zoom: Zoom;
  readonly colors: FieldColors;
}

interface Shown {
  readonly layout: StageLayout;
  readonly focus: string | null;
  readonly card: ShownCard;
  /** What that card is laid out for. */
  readonly k: number;
}

interface FieldLayerProps extends Omit<Shown, 'k'> {
  readonly zoom: StageZoom;
}

/** Replicas that are too many for tanks. Up to some hundred they are SVG; thousands are painted. Only what changed is drawn again. */
export function FieldLayer({ layout, focus, card, zoom }: FieldLayerProps) {
  const { k } = zoom.settled;
  const shown = useMemo(() => ({ layout, focus, card, k }), [layout, focus, card, k]);
  const { playground, frames, packets: drawn } = usePage();
  const theme = usePlayground((state) => state.preferences.theme);
  const layer = useRef<HTMLDivElement>(null);
  const surfaces = useRef<{ readonly svg: SpritePool; readonly canvas: LayerCanvas } | null>(null);
  const colors = useRef<FieldColors | null>(null);
  const painted = useRef<Painted | null>(null);
  const seen = useRef<{ readonly view: View | null; readonly wasBusy: boolean }>({ view: null, wasBusy: false });

  useEffect(() => {
    colors.current = null;
  }, [theme]);

  useFrame(() => {
    const target = layer.current;
    if (target === null) return;
    const { svg, canvas } = (surfaces.current ??= { svg: new SpritePool(target), canvas: new LayerCanvas(target) });
    colors.current ??= readTokens(target, FIELD_TOKENS);
    const { view } = playground.store.getState();
    const before = painted.current;
    const isSamePlace =
      before !== null &&
      before.ratio === pixelRatio() &&
      before.scene.shown === shown &&
      before.scene.zoom === zoom.live.current &&
      before.scene.colors === colors.current;
    if (isSamePlace && before.isSvg && !hasChanged(before.scene.view, view)) return;
    if (isSamePlace && !before.isSvg) {
      // A frame that brings a new view has all else to render and draw, so it is left out, though not twice in a row.
      const isBusy = seen.current.view !== view && !seen.current.wasBusy;
      seen.current = { view, wasBusy: isBusy };
      if (isBusy || !catchUp(canvas, { ...before.scene, view }, before.pictures)) frames.wake();
      return;
    }
    const scene = { view, shown, zoom: zoom.live.current, colors: colors.current };
    const pictures = picturesOf(scene);
    const isSvg = sum(pictures.values(), ({ marks }) => marks.length) <= MOST_SVG_MARKS;
    painted.current = { scene, pictures, isSvg, ratio: pixelRatio() };
    svg.show(isSvg ? Array.from(pictures, ([placed, picture]) => spriteOf(placed, picture, scene)) : []);
    if (isSvg) canvas.remove();
    else canvas.paint(layout, (pen) => pictures.forEach((picture) => paintCard(pen, picture, scene)));
    drawn.paintFields = (pen, element) => {
      const now = { view: playground.store.getState().view, shown, zoom: zoom.live.current, colors: readTokens(element, FIELD_TOKENS) };
      for (const picture of picturesOf(now).values()) paintCard(pen, picture, now);
    };
  });
  useEffect(
    () => () => {
      drawn.paintFields = () => undefined;
    },
    [drawn],
  );

  return <div ref={layer} className="sprites" aria-hidden="true" />;
}

/** Of the cards that are in sight. */
function picturesOf(scene: Scene): Map<PlacedCard, CardPicture> {
  const { layout } = scene.shown;
  const sight = sightOf(scene.zoom, layout);
  const pictures = new Map<PlacedCard, CardPicture>();
  for (const placed of layout.cards) {
    const picture = overlaps(placed, sight) ? pictureOf(placed, scene) : null;
    if (picture !== null) pictures.set(placed, picture);
  }
  return pictures;
}

function hasChanged(before: View, view: View): boolean {
  return before.brokers !== view.brokers || before.partitions !== view.partitions;
}

function spriteOf(placed: PlacedCard, picture: CardPicture, scene: Scene): Sprite {
  return { id: placed.brokerId, box: inSight(placed, scene.zoom), look: null, paint: (pen) => paintCard(pen, picture, scene) };
}

function inSight(placed: PlacedCard, { x, y, k }: Zoom): Rect {
  return onStage(placed, { x, y, scale: k });
}

/** Paints what has changed, as far as one frame goes. True when nothing is left. */
function catchUp(canvas: LayerCanvas, scene: Scene, pictures: Painted['pictures']): boolean {
  const due = Array.from(pictures).filter(([, { view }]) => hasChanged(view, scene.view));
  let paintedCount = 0;
  for (const [placed, before] of due) {
    if (paintedCount >= MARKS_A_FRAME) return false;
    const picture = pictureOf(placed, scene, before);
    pictures.delete(placed);
    if (picture === null) continue;
    pictures.set(placed, picture);
    paintedCount += repaint(canvas, { placed, before, picture }, scene);
  }
  return true;
}

/** Where more of a card's marks changed, to paint it whole costs less. */
const MOST_TOUCHED_UP = 1 / 4;

interface CardChange {
  readonly placed: PlacedCard;
  readonly before: CardPicture;
  readonly picture: CardPicture;
}

/** Paints what changed of a card since it was last painted, and answers with how many marks that is. */
function repaint(canvas: LayerCanvas, { placed, before, picture }: CardChange, scene: Scene): number {
  const { marks, frame } = picture;
  const changed = changedMarks(before.marks, marks);
  if (changed === null || changed.length > marks.length * MOST_TOUCHED_UP) {
    canvas.touchUp([inSight(placed, scene.zoom)], (pen) => paintCard(pen, picture, scene));
    return marks.length;
  }
  const parts = changed.map((mark) => onStage(withCap(mark), frame));
  canvas.touchUp(parts, (pen, at) => paintCard(pen, around(picture, changed[at]), scene));
  return changed.length;
}

/** As much of a card as shows where a mark is: whole pixels are painted, and its neighbours may reach into those. */
function around(picture: CardPicture, mark: FieldMark | undefined): CardPicture {
  if (mark === undefined) return picture;
  const reach = grownBy(withCap(mark), NEIGHBOURS_PIXELS / picture.frame.scale);
  const marks = marksAround(picture.marks, mark, (other) => Math.abs(other.x - mark.x) < 2 * reach.width && overlaps(withCap(other), reach));
  const { chosen, field } = picture;
  const isRinged = chosen !== undefined && overlaps(grownBy(ringAround(chosen, field.form === 'cells'), RING_PIXELS / picture.frame.scale), reach);
  return { ...picture, marks, chosen: isRinged ? chosen : undefined };
}

const NEIGHBOURS_PIXELS = 1;

function grownBy({ x, y, width, height }: Rect, by: number): Rect {
  return { x: x - by, y: y - by, width: width + 2 * by, height: height + 2 * by };
}

const placesOf = remember(({ brokerId }: PlacedCard, field: ReplicaField, partitions: readonly PartitionView[], focus: string | null) =>
  fieldPlaces(field, { brokerId, partitions: shownPartitions(partitions, focus) }),
);

/** What is painted of a card. */
interface CardPicture {
  readonly field: ReplicaField;
  readonly view: View;
  readonly marks: readonly FieldMark[];
  readonly chosen: FieldMark | undefined;
  readonly frame: CardFrame;
}

function pictureOf(placed: PlacedCard, { view, shown, zoom }: Scene, before: CardPicture | null = null): CardPicture | null {
  const { focus, card, k } = shown;
  const { field } = card.card;
  const broker = view.brokers.find((row) => row.host === placed.host);
  if (field === null || broker === undefined) return null;
  const marks = (before === null ? null : marksSince(before, broker, view)) ?? fieldMarks(broker, placesOf(placed, field, view.partitions, focus), view);
  const frame = { x: placed.x * zoom.k + zoom.x, y: placed.y * zoom.k + zoom.y, scale: (card.scale * zoom.k) / k };
  return { field, view, marks, chosen: markOf(marks, focus), frame };
}

function paintCard(pen: Pen, picture: CardPicture, { colors }: Scene): void {
  const { field, marks, chosen, frame } = picture;
  paintField(pen, field, { marks, frame, colors });
  if (chosen !== undefined) paintRing(pen, onStage(ringAround(chosen, field.form === 'cells'), frame), colors);
}

function ringAround({ x, y, width, height }: Rect, isCell: boolean): Rect {
  const above = isCell ? 2 : 7;
  return { x: x - 2, y: y - above, width: width + 4, height: height + above + 2 };
}
