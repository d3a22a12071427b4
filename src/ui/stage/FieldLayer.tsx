import { useEffect, useMemo, useRef } from 'react';
import { remember } from '../../projection/remember.ts';
import type { PartitionView, View } from '../../projection/view.ts';
import { useFrame, usePage, usePlayground } from '../app/playground-context.tsx';
import { bottomOf, overlaps, rightOf, type Rect } from '../layout/geometry.ts';
import { fieldPlaces, type ReplicaField } from '../layout/replica-field.ts';
import type { StageLayout } from '../layout/stage-types.ts';
import { sightOf, type ShownCard, type Zoom } from '../layout/zoom.ts';
import { shownPartitions } from './cast.ts';
import { changedMarks, fieldMarks, type FieldMark } from './field-marks.ts';
import { FIELD_TOKENS, onStage, paintField, paintRing, withCap, type CardFrame, type FieldColors } from './field-painter.ts';
import { readTokens } from './layer-canvas.ts';
import type { Pen } from './packet-painter.ts';
import { SpritePool, type Sprite } from './sprites.ts';
import type { StageZoom } from './use-zoom.ts';

/** Bars of a few pixels need no more pictures than this. */
const LEAST_PAUSE_MS = 90;
/** Of thousands of replicas that changed at once, one frame paints a part. */
const CARDS_A_FRAME = 1;

interface Painted {
  readonly scene: Scene;
  /** What changed and is not painted yet. */
  readonly due: PlacedCard[];
  readonly atMs: number;
  /** What stands on each card's canvas. */
  readonly pictures: Map<PlacedCard, CardPicture | null>;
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

/** Replicas that are too many for tanks. There are thousands, so they are painted, and only when one of them changed. */
export function FieldLayer({ layout, focus, card, zoom }: FieldLayerProps) {
  const { k } = zoom.settled;
  const shown = useMemo(() => ({ layout, focus, card, k }), [layout, focus, card, k]);
  const { playground, frames, packets: drawn } = usePage();
  const theme = usePlayground((state) => state.preferences.theme);
  const layer = useRef<HTMLDivElement>(null);
  const pool = useRef<SpritePool | null>(null);
  const colors = useRef<FieldColors | null>(null);
  const painted = useRef<Painted | null>(null);

  useEffect(() => {
    colors.current = null;
  }, [theme]);

  useFrame(() => {
    const target = layer.current;
    if (target === null) return;
    pool.current ??= new SpritePool(target);
    colors.current ??= readTokens(target, FIELD_TOKENS);
    const { view } = playground.store.getState();
    const before = painted.current;
    const isSamePlace = before !== null && before.scene.shown === shown && before.scene.zoom === zoom.live.current && before.scene.colors === colors.current;
    if (isSamePlace) {
      const isNews = before.scene.view.brokers !== view.brokers || before.scene.view.partitions !== view.partitions;
      for (const placed of before.due.splice(0, CARDS_A_FRAME)) repaint(pool.current, placed, { ...before, scene: { ...before.scene, view } });
      if (!isNews && before.due.length === 0) return;
      frames.wake();
      if (before.due.length > 0 || performance.now() - before.atMs < LEAST_PAUSE_MS) return;
    }
    const scene = { view, shown, zoom: zoom.live.current, colors: colors.current };
    const pictures = isSamePlace ? before.pictures : new Map(cardsInSight(scene).map((placed) => [placed, pictureOf(placed, scene)]));
    painted.current = { scene, pictures, due: isSamePlace ? cardsInSight(scene) : [], atMs: performance.now() };
    if (isSamePlace) return;
    pool.current.show(Array.from(pictures, ([placed, picture]) => cardSprite(placed, scene, picture)));
    drawn.paintFields = (pen, element) => {
      const now = { view: playground.store.getState().view, shown, zoom: zoom.live.current, colors: readTokens(element, FIELD_TOKENS) };
      for (const placed of cardsInSight(now)) paintCard(pen, pictureOf(placed, now), now);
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

function cardsInSight({ shown: { layout }, zoom }: Scene): PlacedCard[] {
  const sight = sightOf(zoom, layout);
  return layout.cards.filter((placed) => overlaps(placed, sight));
}

/** As much of a card as is in sight, on whole pixels. */
function cardSprite(placed: PlacedCard, scene: Scene, picture: CardPicture | null): Sprite {
  const { zoom, shown } = scene;
  const card = onStage(placed, { x: zoom.x, y: zoom.y, scale: zoom.k });
  const [x, y] = [Math.max(0, Math.floor(card.x)), Math.max(0, Math.floor(card.y))];
  const width = Math.ceil(Math.min(shown.layout.width, rightOf(card))) - x;
  const height = Math.ceil(Math.min(shown.layout.height, bottomOf(card))) - y;
  return { id: placed.brokerId, box: { x, y, width, height }, look: null, paint: (pen) => paintCard(pen, picture, scene) };
}

/** Where more of a card's marks changed, to paint it whole costs less. */
const MOST_TOUCHED_UP = 1 / 4;

/** Paints what changed of a card since it was last painted. */
function repaint(pool: SpritePool, placed: PlacedCard, { scene, pictures }: Pick<Painted, 'scene' | 'pictures'>): void {
  const [before, picture] = [pictures.get(placed) ?? null, pictureOf(placed, scene)];
  pictures.set(placed, picture);
  const sprite = cardSprite(placed, scene, picture);
  const changed = before === null || picture === null ? null : changedMarks(before.marks, picture.marks);
  if (picture === null || changed === null || changed.length > picture.marks.length * MOST_TOUCHED_UP) return pool.update(sprite);
  const reaches = picture.marks.map((mark) => onStage(withCap(mark), picture.frame));
  pool.touchUp(
    sprite,
    changed.map((mark) => onStage(withCap(mark), picture.frame)),
    (pen, part) => paintCard(pen, { ...picture, marks: picture.marks.filter((_, i) => overlaps(reaches[i] ?? part, part)) }, scene),
  );
}

const placesOf = remember(({ brokerId }: PlacedCard, field: ReplicaField, partitions: readonly PartitionView[], focus: string | null) =>
  fieldPlaces(field, { brokerId, partitions: shownPartitions(partitions, focus) }),
);

/** What is painted of a card. */
interface CardPicture {
  readonly field: ReplicaField;
  readonly marks: readonly FieldMark[];
  readonly chosen: FieldMark | undefined;
  readonly frame: CardFrame;
}

function pictureOf(placed: PlacedCard, { view, shown, zoom }: Scene): CardPicture | null {
  const { focus, card, k } = shown;
  const { field } = card.card;
  const broker = view.brokers.find((row) => row.host === placed.host);
  if (field === null || broker === undefined) return null;
  const marks = fieldMarks(broker, placesOf(placed, field, view.partitions, focus), view);
  const frame = { x: placed.x * zoom.k + zoom.x, y: placed.y * zoom.k + zoom.y, scale: (card.scale * zoom.k) / k };
  return { field, marks, chosen: marks.find((mark) => mark.key === focus), frame };
}

function paintCard(pen: Pen, picture: CardPicture | null, { colors }: Scene): void {
  if (picture === null) return;
  const { field, marks, chosen, frame } = picture;
  paintField(pen, field, { marks, frame, colors });
  if (chosen !== undefined) paintRing(pen, onStage(ringAround(chosen, field.form === 'cells'), frame), colors);
}

function ringAround({ x, y, width, height }: Rect, isCell: boolean): Rect {
  const above = isCell ? 2 : 7;
  return { x: x - 2, y: y - above, width: width + 4, height: height + above + 2 };
}
