import { bisectLeft, bisectRight, extent, range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { area, curveLinear, curveStepAfter, line } from 'd3-shape';
import { spreadAlong } from '../layout/spread.ts';
import type { TimeWindow } from '../layout/timeline-layout.ts';

/** One line of a chart, with a value per sample and NaN for gaps. */
export interface ChartLine {
  readonly id: string;
  readonly values: readonly number[];
  /** Draws steps instead of slopes, for offsets and counts. */
  readonly isStepped?: boolean;
}

export interface ChartInput {
  readonly timesUs: readonly number[];
  readonly lines: readonly ChartLine[];
  readonly window: TimeWindow;
  /** The edges of the area that the lines fill. */
  readonly plot: { readonly left: number; readonly right: number; readonly top: number; readonly bottom: number };
  /** Starts the y axis at zero. */
  readonly fromZero: boolean;
}

export interface PlacedLine {
  readonly id: string;
  readonly path: string;
  /** The last value in the window and the position of its label, or null if there are no values. */
  readonly end: { readonly value: number; readonly y: number; readonly labelY: number } | null;
}

export interface PlacedChart {
  readonly lines: readonly PlacedLine[];
  /** The two ends of the y axis. */
  readonly ticks: readonly { readonly value: number; readonly y: number }[];
  /** The visible samples, with `to` exclusive. */
  readonly from: number;
  readonly to: number;
  readonly xOf: (atUs: number) => number;
  readonly yOf: (value: number) => number;
}

const LABEL_HEIGHT = 12;

/** Computes a chart's scales and paths with D3. The caller renders them. */
export function layoutLineChart({ timesUs, lines, window, plot, fromZero }: ChartInput): PlacedChart {
  const from = bisectLeft(timesUs, window.fromUs);
  const to = bisectRight(timesUs, window.toUs);
  const shown = lines.map(({ values }) => values.slice(from, to));
  const [min = 0, max = 0] = extent(shown.flat().filter(Number.isFinite));
  const low = fromZero ? Math.min(0, min) : min;
  const xOf = scaleLinear([window.fromUs, window.toUs], [plot.left, plot.right]);
  const yOf = scaleLinear([low, Math.ceil(Math.max(max, low + 1))], [plot.bottom, plot.top]).nice(3);
  const placed = lines.map((one, i) => {
    const values = shown[i] ?? [];
    const path = line<number>((_, at) => xOf(timesUs[from + at] ?? 0), yOf)
      .defined(Number.isFinite)
      .curve(one.isStepped === true ? curveStepAfter : curveLinear)(values);
    const last = values.findLast(Number.isFinite);
    return { id: one.id, path: path ?? '', end: last === undefined ? null : { value: last, y: yOf(last) } };
  });
  const ends = placed
    .flatMap((one) => (one.end === null ? [] : [{ id: one.id, y: one.end.y }]))
    .toSorted((a, b) => a.y - b.y);
  const spread = spreadAlong(
    ends.map(({ y }) => ({ centre: y, width: LABEL_HEIGHT })),
    { from: 0, to: plot.bottom + LABEL_HEIGHT / 2, gap: 0 },
  );
  const labelYs = new Map(ends.map(({ id }, i) => [id, spread[i]?.centre ?? 0]));
  return {
    lines: placed.map(({ id, path, end }) => ({
      id,
      path,
      end: end === null ? null : { ...end, labelY: labelYs.get(id) ?? end.y },
    })),
    ticks: yOf.domain().map((value) => ({ value, y: yOf(value) })),
    from,
    to,
    xOf,
    yOf,
  };
}

/** Returns the path of the area in which the line `upper` is above the line `lower`. */
export function shortfallPath(
  { xOf, yOf, from, to }: PlacedChart,
  timesUs: readonly number[],
  [upper, lower]: readonly ChartLine[],
): string {
  const lowerAt = (i: number): number => lower?.values[i] ?? 0;
  const upperAt = (i: number): number => Math.max(upper?.values[i] ?? 0, lowerAt(i));
  const path = area<number>()
    .x((i) => xOf(timesUs[i] ?? 0))
    .y0((i) => yOf(lowerAt(i)))
    .y1((i) => yOf(upperAt(i)));
  return path(range(from, to)) ?? '';
}

/** Returns the index of the sample nearest to `x`. */
export function sampleAt({ xOf, from, to }: PlacedChart, timesUs: readonly number[], x: number): number | null {
  let nearest: number | null = null;
  for (let i = from; i < to; i++) {
    const distance = Math.abs(xOf(timesUs[i] ?? 0) - x);
    if (nearest === null || distance < Math.abs(xOf(timesUs[nearest] ?? 0) - x)) nearest = i;
  }
  return nearest;
}

/** Formats a number compactly, such as `0.4`, `12` or `12.8k`. */
export function shortNumber(value: number): string {
  const size = Math.abs(value);
  if (size >= 1_000_000) return `${trimmed(value / 1_000_000)}M`;
  if (size >= 10_000) return `${trimmed(value / 1000)}k`;
  return trimmed(value);
}

function trimmed(value: number): string {
  const size = Math.abs(value);
  return size >= 100 || Number.isInteger(value)
    ? String(Math.round(value))
    : value.toFixed(size >= 10 ? 1 : 2).replace(/\.?0+$/, '');
}
