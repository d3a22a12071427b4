import { range } from 'd3-array';
import { scaleBand } from 'd3-scale';
import type { Rect } from './geometry.ts';

/** Things of one size side by side, or below one another, on whole pixels. */
export interface Bands {
  readonly size: number;
  /** Where the first begins, and where the last ends. */
  readonly from: number;
  readonly to: number;
  /** Where one of them begins, counted from 0. */
  readonly at: (index: number) => number;
}

export interface BandsRoom {
  readonly from: number;
  readonly length: number;
  readonly gap: number;
  /** None becomes larger, however much room there is. */
  readonly greatest?: number;
  /** Where they stand in room that is left: 0 at its beginning, 1 at its end; in the middle unless told. */
  readonly align?: number;
}

/** So many, as large as their room allows: D3's band scale, with the gap in pixels. */
export function bandsOf(count: number, { from, length, gap, greatest = Infinity, align = 0.5 }: BandsRoom): Bands {
  const indexes = range(Math.max(1, count));
  const step = Math.max(gap + 1, Math.min(greatest + gap, Math.floor((length + gap) / indexes.length)));
  const span = indexes.length * step - gap;
  const start = from + Math.round((length - span) * align);
  // With the gap after the last one as outer padding; without, D3 would make a single band narrower.
  const scale = scaleBand(indexes, [start, start + span + gap])
    .paddingInner(gap / step)
    .paddingOuter(gap / step / 2)
    .align(0);
  const at = (index: number): number => start + Math.round((scale(index) ?? start) - start);
  return { size: Math.round(scale.bandwidth()), from: start, to: start + span, at };
}

/** So many of a size that is given. */
export function bandsFrom(
  count: number,
  { from, size, gap }: Readonly<Record<'from' | 'size' | 'gap', number>>,
): Bands {
  return bandsOf(count, { from, length: Math.max(1, count) * (size + gap), gap, greatest: size, align: 0 });
}

/** Bands both ways. */
export interface Grid {
  readonly columnCount: number;
  readonly columns: Bands;
  readonly rows: Bands;
}

/** Each thing with its cell, row by row. */
export function inCells<T>(
  things: readonly T[],
  { columnCount, columns, rows }: Grid,
): (T & Rect & Readonly<Record<'row' | 'column', number>>)[] {
  return things.map((thing, i) => {
    const [row, column] = [Math.floor(i / columnCount), i % columnCount];
    return { ...thing, row, column, x: columns.at(column), y: rows.at(row), width: columns.size, height: rows.size };
  });
}
