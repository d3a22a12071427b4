import { range } from 'd3-array';
import { scaleBand } from 'd3-scale';
import type { Rect } from './geometry.ts';

/** Equally sized, pixel-aligned bands along one axis. */
export interface Bands {
  readonly size: number;
  /** The start of the first band and the end of the last. */
  readonly from: number;
  readonly to: number;
  /** Returns the start of the band at a zero-based index. */
  readonly at: (index: number) => number;
}

export interface BandsOptions {
  readonly from: number;
  readonly length: number;
  readonly gap: number;
  /** The maximum size of a band. */
  readonly greatest?: number;
  /** The alignment in any spare space, from 0 (start) to 1 (end). Defaults to the centre. */
  readonly align?: number;
}

/** Fits `count` bands into the space, using D3's band scale with a gap in pixels. */
export function bandsOf(
  count: number,
  { from, length, gap, greatest: max = Infinity, align = 0.5 }: BandsOptions,
): Bands {
  const indexes = range(Math.max(1, count));
  const step = Math.max(gap + 1, Math.min(max + gap, Math.floor((length + gap) / indexes.length)));
  const span = indexes.length * step - gap;
  const start = from + Math.round((length - span) * align);
  // The trailing gap acts as outer padding. Without it, D3 would make a single band narrower.
  const scale = scaleBand(indexes, [start, start + span + gap])
    .paddingInner(gap / step)
    .paddingOuter(gap / step / 2)
    .align(0);
  const at = (index: number): number => start + Math.round((scale(index) ?? start) - start);
  return { size: Math.round(scale.bandwidth()), from: start, to: start + span, at };
}

/** Lays out `count` bands of a fixed size. */
export function bandsFrom(
  count: number,
  { from, size, gap }: Readonly<Record<'from' | 'size' | 'gap', number>>,
): Bands {
  return bandsOf(count, { from, length: Math.max(1, count) * (size + gap), gap, greatest: size, align: 0 });
}

/** A grid of column and row bands. */
export interface Grid {
  readonly columnCount: number;
  readonly columns: Bands;
  readonly rows: Bands;
}

/** Assigns each item a grid cell in row-major order. */
export function inCells<T>(
  things: readonly T[],
  { columnCount, columns, rows }: Grid,
): (T & Rect & Readonly<Record<'row' | 'column', number>>)[] {
  return things.map((thing, i) => {
    const [row, column] = [Math.floor(i / columnCount), i % columnCount];
    return { ...thing, row, column, x: columns.at(column), y: rows.at(row), width: columns.size, height: rows.size };
  });
}
