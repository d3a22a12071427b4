import { bisectLeft, extent } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { curveLinear, curveStepAfter, line } from 'd3-shape';
import { spreadAlong } from '../layout/spread.ts';
import type { TimeWindow } from '../layout/timeline-layout.ts';

/** One line of a chart, with a value per sample and NaN for gaps. */
export interface ChartLine {
  readonly id: string;
  readonly values: readonly number[];
  /** Draws steps instead of slopes, for offsets and counts. */
  readonly isStepped?: boolean;
}

export interface ChartBounds {
  readonly width: number;
  readonly height: number;
  /** The right margin for line labels. */
  readonly right: number;
}

export interface ChartInput {
  readonly timesUs: readonly number[];
  readonly lines: readonly ChartLine[];
  readonly window: TimeWindow;
  readonly bounds: ChartBounds;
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
  readonly ticks: readonly { readonly value: number; readonly y: number }[];
  /** The visible samples, with `to` exclusive. */
  readonly from: number;
  readonly to: number;
  readonly xOf: (atUs: number) => number;
  readonly yOf: (value: number) => number;
}

const TOP = 12;
const BOTTOM = 4;
const LABEL_HEIGHT = 12;
/** Below this height, two tick labels would overlap. */
const HEIGHT_FOR_TICKS = 70;

/** Computes a chart's scales and paths with D3. The caller renders them. */
export function layoutLineChart({ timesUs, lines, window, bounds, fromZero }: ChartInput): PlacedChart {
  const from = bisectLeft(timesUs, window.fromUs);
  const to = bisectLeft(timesUs, window.toUs);
  const shown = lines.map(({ values }) => values.slice(from, to));
  const [min = 0, max = 0] = extent(shown.flat().filter((value) => !Number.isNaN(value)));
  const low = fromZero ? Math.min(0, min) : min;
  const xOf = scaleLinear([window.fromUs, window.toUs], [0, bounds.width - bounds.right]);
  const yOf = scaleLinear([low, Math.max(max, low + 1)], [bounds.height - BOTTOM, TOP]).nice(3);
  const placed = lines.map((one, i) => {
    const values = shown[i] ?? [];
    const path = line<number>()
      .defined((value) => !Number.isNaN(value))
      .x((_, at) => xOf(timesUs[from + at] ?? 0))
      .y((value) => yOf(value))
      .curve(one.isStepped === true ? curveStepAfter : curveLinear)(values);
    const last = values.findLast((value) => !Number.isNaN(value));
    return { id: one.id, path: path ?? '', end: last === undefined ? null : { value: last, y: yOf(last) } };
  });
  const ends = placed
    .flatMap((one) => (one.end === null ? [] : [{ id: one.id, y: one.end.y }]))
    .toSorted((a, b) => a.y - b.y);
  const spread = spreadAlong(
    ends.map(({ y }) => ({ centre: y, width: LABEL_HEIGHT })),
    { from: 0, to: bounds.height, gap: 0 },
  );
  const labelYs = new Map(ends.map(({ id }, i) => [id, spread[i]?.centre ?? 0]));
  return {
    lines: placed.map(({ id, path, end }) => ({
      id,
      path,
      end: end === null ? null : { ...end, labelY: labelYs.get(id) ?? end.y },
    })),
    ticks: yOf.ticks(bounds.height < HEIGHT_FOR_TICKS ? 1 : 2).map((value) => ({ value, y: yOf(value) })),
    from,
    to,
    xOf: (atUs) => xOf(atUs),
    yOf: (value) => yOf(value),
  };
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
