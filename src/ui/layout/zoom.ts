import { CARD_PAD, layoutCard, type CardLayout } from './broker-card.ts';
import { clamp, type Point, type Rect } from './geometry.ts';
import { phoneCard } from './phone-layout.ts';
import { topicLoads, type StageInput, type StageLayout } from './stage-types.ts';

/** A zoom transform, which renders stage point `p` at `p * k + (x, y)`. */
export interface Zoom {
  readonly k: number;
  readonly x: number;
  readonly y: number;
}

export const NO_ZOOM: Zoom = { k: 1, x: 0, y: 0 };
export const MAX_ZOOM = 8;

/** A card at the current zoom. It gains detail first and is enlarged only once everything is shown. */
export interface ZoomedCard {
  readonly card: CardLayout;
  /** The scale factor of its content. */
  readonly scale: number;
}

/** The size at which a card shows everything. Beyond it the content is enlarged. */
const FULL_DETAIL_SIZE = { width: 300, height: 470 } as const;
const FULL_DETAIL_SIZE_LARGE = { width: 900, height: 640 } as const;
const WIDEST_SLOT = 24;
/** The width at which a phone card switches to the wide form. */
const MIN_WIDE_CARD = 190;

export function zoomedCard(layout: StageLayout, input: StageInput, k: number): ZoomedCard {
  if (k === 1) return { card: layout.card, scale: 1 };
  const size = { width: layout.card.width * k, height: layout.card.height * k };
  const oneRow = 2 * CARD_PAD + 116 + input.partitions.length * WIDEST_SLOT;
  const enough =
    oneRow <= FULL_DETAIL_SIZE_LARGE.width
      ? { width: Math.max(FULL_DETAIL_SIZE.width, oneRow), height: FULL_DETAIL_SIZE.height }
      : FULL_DETAIL_SIZE_LARGE;
  const scale = clamp(Math.min(size.width / enough.width, size.height / enough.height), 1, k);
  const space = { width: size.width / scale, height: size.height / scale };
  if (cardFormAt(layout, k) === 'wide')
    return {
      card: layoutCard({
        ...space,
        partitions: input.partitions,
        loads: topicLoads(input.partitions),
        focus: input.focus,
      }),
      scale,
    };
  return { card: phoneCard({ ...input, ...space }), scale };
}

export function cardFormAt(layout: StageLayout, k: number): StageLayout['cardForm'] {
  return layout.card.width * k >= MIN_WIDE_CARD && k > 1 ? 'wide' : layout.cardForm;
}

/** Clamps a zoom so that nothing outside the stage is visible. */
export function clampZoom(zoom: Zoom, stage: { readonly width: number; readonly height: number }): Zoom {
  const k = clamp(zoom.k, 1, MAX_ZOOM);
  return { k, x: clamp(zoom.x, stage.width * (1 - k), 0), y: clamp(zoom.y, stage.height * (1 - k), 0) };
}

/** Returns the visible part of the stage. */
export function visibleArea(zoom: Zoom, stage: { readonly width: number; readonly height: number }): Rect {
  return { x: -zoom.x / zoom.k, y: -zoom.y / zoom.k, width: stage.width / zoom.k, height: stage.height / zoom.k };
}

export function toStage(zoom: Zoom, at: Point): Point {
  return { x: (at.x - zoom.x) / zoom.k, y: (at.y - zoom.y) / zoom.k };
}

/** Pans by the minimum needed to make `part` visible. */
export function panToReveal(zoom: Zoom, part: Rect, stage: { readonly width: number; readonly height: number }): Zoom {
  const shift = (from: number, size: number, space: number): number =>
    from < 0 || size > space ? -from : Math.min(0, space - from - size);
  return clampZoom(
    {
      k: zoom.k,
      x: zoom.x + shift(part.x * zoom.k + zoom.x, part.width * zoom.k, stage.width),
      y: zoom.y + shift(part.y * zoom.k + zoom.y, part.height * zoom.k, stage.height),
    },
    stage,
  );
}

export function centredOn(at: Point, k: number, stage: { readonly width: number; readonly height: number }): Zoom {
  return { k, x: stage.width / 2 - at.x * k, y: stage.height / 2 - at.y * k };
}

export function movedBy(zoom: Zoom, by: Point, stage: { readonly width: number; readonly height: number }): Zoom {
  return clampZoom({ k: zoom.k, x: zoom.x + by.x, y: zoom.y + by.y }, stage);
}

/** Zooms by a factor around the centre of the visible area. */
export function zoomedBy(zoom: Zoom, factor: number, stage: { readonly width: number; readonly height: number }): Zoom {
  const k = clamp(zoom.k * factor, 1, MAX_ZOOM);
  const [x, y] = [stage.width / 2, stage.height / 2];
  const ratio = k / zoom.k;
  return clampZoom({ k, x: x - (x - zoom.x) * ratio, y: y - (y - zoom.y) * ratio }, stage);
}
