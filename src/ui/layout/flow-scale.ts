import type { TimeRange } from '../../projection/flow/flow-view.ts';

/** Maps time to vertical position. Collapsed intervals have a fixed height. */
export interface FlowScale {
  yOf(atUs: number): number;
  /** Returns the time at a vertical position. */
  timeAt(y: number): number;
  readonly ranges: readonly PlacedRange[];
  readonly pixelsPerUs: number;
}

export interface PlacedRange {
  readonly range: TimeRange;
  readonly top: number;
  readonly bottom: number;
}

/** The zoom levels of the time axis. */
export const FLOW_ZOOMS = [0.25, 0.5, 1, 2, 4, 8] as const;

const COLLAPSED_PIXELS = 38;
const TOP = 14;

/** Builds the scale, which continues linearly after the last interval. */
export function flowScale(ranges: readonly TimeRange[], pixelsPerUs: number): FlowScale {
  const placed: PlacedRange[] = [];
  let top = TOP;
  for (const range of ranges) {
    const height = range.folded === null ? (range.toUs - range.fromUs) * pixelsPerUs : COLLAPSED_PIXELS;
    placed.push({ range, top, bottom: top + height });
    top += height;
  }
  const last = placed.at(-1);
  const within = (value: number, from: number, to: number): number => (to > from ? (value - from) / (to - from) : 0);
  return {
    ranges: placed,
    pixelsPerUs,
    yOf: (atUs) => {
      if (last === undefined) return TOP;
      if (atUs >= last.range.toUs) return last.bottom + (atUs - last.range.toUs) * pixelsPerUs;
      const at = placed.find(({ range }) => atUs < range.toUs) ?? last;
      return at.top + Math.max(0, within(atUs, at.range.fromUs, at.range.toUs)) * (at.bottom - at.top);
    },
    timeAt: (y) => {
      if (last === undefined) return 0;
      if (y >= last.bottom) return last.range.toUs + (y - last.bottom) / pixelsPerUs;
      const at = placed.find(({ bottom }) => y < bottom) ?? last;
      return at.range.fromUs + Math.max(0, within(y, at.top, at.bottom)) * (at.range.toUs - at.range.fromUs);
    },
  };
}

export interface FlowTick {
  readonly atUs: number;
  readonly y: number;
  readonly label: string;
}

const TICK_PIXELS = 36;
/** Tick steps of 1, 2 and 5, from a microsecond up. */
const TICK_STEPS = [1, 10, 100, 1000, 10_000, 100_000, 1_000_000, 10_000_000].flatMap((unit) => [
  unit,
  2 * unit,
  5 * unit,
]);
const SECOND_US = 1_000_000;

/**
 * Returns ticks at round times in the expanded intervals, away from their edges. `untilUs` may be after the last
 * interval.
 */
export function flowTicks(scale: FlowScale, untilUs: number): readonly FlowTick[] {
  const stepUs = TICK_STEPS.find((step) => step * scale.pixelsPerUs >= TICK_PIXELS) ?? 60 * SECOND_US;
  const ticks: FlowTick[] = [];
  for (const [i, { range, top }] of scale.ranges.entries()) {
    if (range.folded !== null) continue;
    const isLast = i === scale.ranges.length - 1;
    const toUs = isLast ? untilUs : range.toUs;
    const bottom = scale.yOf(toUs);
    for (let n = Math.ceil(range.fromUs / stepUs); n * stepUs <= toUs; n++) {
      const y = scale.yOf(n * stepUs);
      if (y - top >= 8 && (isLast || bottom - y >= 8))
        ticks.push({ atUs: n * stepUs, y, label: secondsText(n * stepUs, stepUs) });
    }
  }
  return ticks;
}

/** Formats a time such as `24.1` or `1:24.1`, with as many decimals as the step needs. */
export function secondsText(atUs: number, stepUs: number): string {
  const digits = Math.max(0, Math.min(6, Math.ceil(-Math.log10(stepUs / SECOND_US) - 1e-9)));
  const seconds = atUs / SECOND_US;
  const minutes = Math.floor(seconds / 60);
  if (minutes === 0) return seconds.toFixed(digits);
  return `${minutes}:${(seconds - 60 * minutes).toFixed(digits).padStart(digits === 0 ? 2 : digits + 3, '0')}`;
}
