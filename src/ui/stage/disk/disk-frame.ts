import {
  TILES_PER_COLUMN,
  type HiddenSegments,
  type ReplicaDiskView,
  type SegmentView,
  type Tile,
} from '../../../projection/disk/replica-disk-view.ts';
import type { Size } from '../../interactions/use-size.ts';
import { bottomOf, clamp, rightOf, type Rect } from '../../layout/geometry.ts';

/** The parts of the drawing that depend only on its size. */
export interface DiskFrame {
  /** A `wide` stage has a card for the checkpoints. A `small` one is an embed. */
  readonly form: 'wide' | 'medium' | 'small' | 'phone';
  readonly width: number;
  readonly height: number;
  readonly columnCount: number;
  readonly bar: Rect;
  /** The area of the segments, which lie across both bands. */
  readonly files: Rect;
  readonly cache: Rect;
  readonly disk: Rect;
  readonly tileHeight: number;
  readonly cacheTileY: number;
  readonly diskTileY: number;
  readonly indexY: number;
  readonly footer: Rect;
  readonly checkpoints: Rect;
}

const METRICS = {
  regular: {
    bar: 48,
    gap: 8,
    header: 46,
    aboveCache: 20,
    belowCache: 36,
    between: 30,
    aboveDisk: 12,
    arrow: 16,
    index: 50,
    footer: 32,
  },
  small: {
    bar: 34,
    gap: 5,
    header: 38,
    aboveCache: 17,
    belowCache: 30,
    between: 20,
    aboveDisk: 6,
    arrow: 9,
    index: 38,
    footer: 26,
  },
  phone: {
    bar: 116,
    gap: 8,
    header: 46,
    aboveCache: 46,
    belowCache: 36,
    between: 30,
    aboveDisk: 32,
    arrow: 16,
    index: 50,
    footer: 104,
  },
} as const;
const CARD_WIDTH = 274;
const MIN_COLUMN_WIDTH = 215;
const HIDDEN_WIDTH = 36;
const SEGMENT_GAP = 8;
const PADDING = 6;
const TILE_GAP = 4;

export function diskFrame({ width, height }: Size, isEmbedded: boolean, { hasFooter = true } = {}): DiskFrame {
  const form = width < 520 ? 'phone' : isEmbedded && height < 400 ? 'small' : width < 1180 ? 'medium' : 'wide';
  const metrics = METRICS[form === 'wide' || form === 'medium' ? 'regular' : form];
  const m = hasFooter || form === 'wide' ? metrics : { ...metrics, footer: 0 };
  const margin = form === 'wide' ? 24 : 8;
  const inner = width - 2 * margin - (form === 'wide' ? CARD_WIDTH + 12 : 0);
  const gutter = form === 'phone' ? 4 : width < 760 ? 104 : 122;
  const fixedHeight = Object.values(m).reduce((sum: number, part) => sum + part, m.gap + 4);
  const tileHeight = clamp(Math.floor((height - fixedHeight) / 2), 36, Math.max(50, Math.round(width / 12)));
  const row = (y: number, rowHeight: number): Rect => ({ x: margin, y, width: inner, height: rowHeight });
  const top = m.bar + m.gap;
  const cache = row(top + m.header, m.aboveCache + tileHeight + m.belowCache);
  const disk = row(bottomOf(cache) + m.between, m.aboveDisk + tileHeight + m.arrow + m.index);
  const footer = row(bottomOf(disk) + m.gap, m.footer);
  const files = { x: margin + gutter, y: top, width: inner - gutter + 2, height: bottomOf(disk) - top - 4 };
  return {
    form,
    width,
    height: bottomOf(footer),
    columnCount: form === 'phone' ? 1 : clamp(Math.floor((files.width - HIDDEN_WIDTH) / MIN_COLUMN_WIDTH), 1, 3),
    bar: row(0, m.bar),
    files,
    cache,
    disk,
    tileHeight,
    cacheTileY: cache.y + m.aboveCache,
    diskTileY: disk.y + m.aboveDisk,
    indexY: disk.y + m.aboveDisk + tileHeight + m.arrow,
    footer,
    checkpoints:
      form === 'wide' ? { x: rightOf(footer) + 12, y: 0, width: CARD_WIDTH, height: bottomOf(footer) } : footer,
  };
}

/** A horizontal extent. */
export interface Span {
  readonly x: number;
  readonly width: number;
}

export interface PlacedTile extends Span {
  readonly id: string;
  readonly tile: Tile;
}

export interface PlacedSegment extends Span {
  readonly segment: SegmentView;
  readonly tiles: readonly PlacedTile[];
}

export interface PlacedHidden extends Span {
  readonly hidden: HiddenSegments;
}

/** Places the segments from left to right, with a narrow column for each run of hidden ones. */
export function placeSegments(
  { files }: DiskFrame,
  { segments, hiddenAfter, columnCount }: Pick<ReplicaDiskView, 'segments' | 'hiddenAfter' | 'columnCount'>,
): { readonly segments: readonly PlacedSegment[]; readonly hidden: readonly PlacedHidden[] } {
  const hiddenCount = [hiddenAfter, ...segments.map((one) => one.hiddenBefore)].filter((one) => one !== null).length;
  const columnWidth = (files.width - hiddenCount * HIDDEN_WIDTH) / columnCount;
  const hidden: PlacedHidden[] = [];
  let { x } = files;
  const placeHidden = (one: HiddenSegments | null): void => {
    if (one === null) return;
    hidden.push({ hidden: one, x: x - 2, width: HIDDEN_WIDTH - 4 });
    x += HIDDEN_WIDTH;
  };
  const placed = segments.map((segment) => {
    placeHidden(segment.hiddenBefore);
    const span = { x: Math.round(x), width: Math.round(segment.span * columnWidth - SEGMENT_GAP) };
    x += segment.span * columnWidth;
    return { ...span, segment, tiles: placeTiles(span, segment) };
  });
  placeHidden(hiddenAfter);
  return { segments: placed, hidden };
}

function placeTiles({ x, width }: Span, { tiles, span, baseOffset }: SegmentView): readonly PlacedTile[] {
  const pitch = (width - 2 * PADDING + TILE_GAP) / Math.max(span * TILES_PER_COLUMN, tiles.length);
  return tiles.map((tile, i) => ({
    id: `${baseOffset}-${tile.position}-${tile.removed}`,
    tile,
    x: Math.round(x + PADDING + i * pitch),
    width: Math.round(pitch - TILE_GAP),
  }));
}

export function middleOf({ x, width }: Span): number {
  return x + width / 2;
}

/** Returns the extent from the first of some tiles to the last, or null if there are none. */
export function extentOf(tiles: readonly Span[]): Span | null {
  const [first, last] = [tiles[0], tiles.at(-1)];
  return first === undefined || last === undefined ? null : { x: first.x, width: last.x + last.width - first.x };
}
