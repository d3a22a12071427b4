import { sum } from 'd3-array';
import { useEffect, useMemo, useRef } from 'react';
import { memoize } from '../../../projection/memoize.ts';
import type { PartitionView, View } from '../../../projection/view.ts';
import { useFrame, usePage, usePlayground } from '../../context/playground-context.tsx';
import { overlaps } from '../../layout/geometry.ts';
import { gridCells, type ReplicaGrid } from '../../layout/replica-grid.ts';
import type { StageLayout } from '../../layout/stage-types.ts';
import { visibleArea, type ZoomedCard, type Zoom } from '../../layout/zoom.ts';
import { changedMarks, gridMarks, markOf, updateMarks } from './grid-marks.ts';
import { GRID_TOKENS, onStage, type GridColors } from './grid-painter.ts';
import {
  IncrementalGridPainter,
  paintCard,
  type CardPaintData,
  type GridPaintData,
} from './incremental-grid-painter.ts';
import { LayerCanvas, pixelRatio, readTokens } from './layer-canvas.ts';
import { MAX_SVG_MARKS, SpritePool, type Sprite } from './sprites.ts';
import type { StageZoom } from '../gestures/use-zoom.ts';
import { shownPartitions } from '../../../projection/lookup.ts';

interface Painted {
  readonly scene: Scene;
  /** The device pixel ratio that it was painted for. */
  readonly ratio: number;
  readonly isSvg: boolean;
  /** The content of the canvas for each card. */
  readonly pictures: Map<PlacedCard, SeenCard>;
}

/** A card's painted state and the view that it came from. */
interface SeenCard {
  readonly view: View;
  readonly picture: CardPaintData;
}

type PlacedCard = StageLayout['cards'][number];

/** The inputs shared by all cards. */
interface Scene {
  readonly view: View;
  readonly shown: Shown;
  readonly zoom: Zoom;
  readonly colors: GridColors;
}

interface Shown {
  readonly layout: StageLayout;
  readonly focus: string | null;
  readonly card: ZoomedCard;
  /** The zoom level that the card is laid out for. */
  readonly k: number;
}

interface ReplicaGridLayerProps extends Omit<Shown, 'k'> {
  readonly zoom: StageZoom;
}

/**
 * Draws the replica grids, as SVG for up to a few hundred replicas and on a canvas for more. Only changes are redrawn.
 */
export function ReplicaGridLayer({ layout, focus, card, zoom }: ReplicaGridLayerProps) {
  const { k } = zoom.settled;
  const shown = useMemo(() => ({ layout, focus, card, k }), [layout, focus, card, k]);
  const { playground, packets: drawn } = usePage();
  const theme = usePlayground((state) => state.preferences.theme);
  const layer = useRef<HTMLDivElement>(null);
  const surfaces = useRef<{ readonly svg: SpritePool; readonly canvas: LayerCanvas } | null>(null);
  const colors = useRef<GridColors | null>(null);
  const painted = useRef<Painted | null>(null);
  const painting = useRef<IncrementalGridPainter | null>(null);

  useEffect(() => {
    colors.current = null;
  }, [theme]);

  useFrame(() => {
    const target = layer.current;
    if (target === null) return;
    const { svg, canvas } = (surfaces.current ??= {
      svg: new SpritePool(target),
      canvas: new LayerCanvas(target),
    });
    colors.current ??= readTokens(target, GRID_TOKENS);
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
      if (painting.current !== null) repaintChanges(painting.current, { ...before.scene, view }, before.pictures);
      return;
    }
    const scene = { view, shown, zoom: zoom.live.current, colors: colors.current };
    const pictures = picturesOf(scene);
    const isSvg = sum(pictures.values(), ({ picture }) => picture.marks.length) <= MAX_SVG_MARKS;
    painted.current = { scene, pictures, isSvg, ratio: pixelRatio() };
    svg.show(isSvg ? Array.from(pictures.values(), ({ picture }) => spriteOf(picture, scene.colors)) : []);
    const whole = fieldPicture(painted.current);
    painting.current = null;
    if (isSvg) canvas.remove();
    else canvas.paint(layout, (drawing) => (painting.current = new IncrementalGridPainter(drawing, whole)));
    drawn.paintFields = (drawing, element) => {
      const now = {
        view: playground.store.getState().view,
        shown,
        zoom: zoom.live.current,
        colors: readTokens(element, GRID_TOKENS),
      };
      for (const { picture } of picturesOf(now).values()) paintCard(drawing, picture, now.colors);
    };
  });
  useEffect(
    () => () => {
      drawn.paintFields = () => undefined;
      surfaces.current?.canvas.remove();
      painted.current = null;
    },
    [drawn],
  );

  return <div ref={layer} className="sprites" aria-hidden="true" />;
}

/** Returns the painted state of the visible cards. */
function picturesOf(scene: Scene): Painted['pictures'] {
  const { layout } = scene.shown;
  const viewport = visibleArea(scene.zoom, layout);
  return new Map(
    layout.cards.filter((placed) => overlaps(placed, viewport)).map((placed) => [placed, cardIn(scene, placed)]),
  );
}

function fieldPicture({ scene, pictures, ratio }: Painted): GridPaintData {
  return { cards: Array.from(pictures.values(), ({ picture }) => picture), colors: scene.colors, ratio };
}

function hasChanged(before: View, view: View): boolean {
  return before.brokers !== view.brokers || before.partitions !== view.partitions;
}

function spriteOf(picture: CardPaintData, colors: GridColors): Sprite {
  return {
    id: picture.brokerId,
    box: picture.box,
    appearance: null,
    paint: (drawing) => paintCard(drawing, picture, colors),
  };
}

/** Repaints the marks that have changed since each card was last painted. */
function repaintChanges(painting: IncrementalGridPainter, scene: Scene, pictures: Painted['pictures']): void {
  for (const [placed, before] of pictures) {
    if (!hasChanged(before.view, scene.view)) continue;
    const now = cardIn(scene, placed, before);
    pictures.set(placed, now);
    const marks = changedMarks(before.picture.marks, now.picture.marks);
    painting.change(marks === null ? { card: now.picture } : { brokerId: placed.brokerId, marks });
  }
}

const placesOf = memoize(
  ({ brokerId }: PlacedCard, field: ReplicaGrid, partitions: readonly PartitionView[], focus: string | null) =>
    gridCells(field, { brokerId, partitions: shownPartitions(partitions, focus) }),
);

/** Returns a card's painted state. It has no marks if the card has tanks or its broker is not in the view. */
function cardIn({ view, shown, zoom }: Scene, placed: PlacedCard, before: SeenCard | null = null): SeenCard {
  const { focus, card, k } = shown;
  const { field } = card.card;
  const broker = view.brokers.find((row) => row.host === placed.host);
  const marks =
    field === null || broker === undefined
      ? []
      : ((before === null ? null : updateMarks({ marks: before.picture.marks, view: before.view }, broker, view)) ??
        gridMarks(broker, placesOf(placed, field, view.partitions, focus), view));
  const box = onStage(placed, { x: zoom.x, y: zoom.y, scale: zoom.k });
  const frame = { x: box.x, y: box.y, scale: (card.scale * zoom.k) / k };
  return {
    view,
    picture: {
      brokerId: placed.brokerId,
      form: field?.form ?? 'bars',
      marks,
      chosen: markOf(marks, focus),
      frame,
      box,
    },
  };
}
