import type { InstantUs } from '../../engine/kernel/units.ts';

export interface Span {
  readonly fromUs: InstantUs;
  readonly toUs: InstantUs;
}

export interface TimeRangeInput {
  /** The times of event markers. */
  readonly events: readonly InstantUs[];
  /** The in-flight intervals of notable messages, in chronological order. */
  readonly traffic: readonly Span[];
  readonly fromUs: InstantUs;
  readonly nowUs: InstantUs;
  readonly screenUs: number;
  readonly screens: number;
  readonly unfolded: readonly InstantUs[];
}

/**
 * Fractions of a screen: the time expanded before an event, after an event and before the present, and the shortest
 * range worth collapsing.
 */
const BEFORE = 0.2;
const AFTER = 0.4;
const LATEST = 0.4;
const MIN_COLLAPSED = 0.3;
/** Range boundaries snap to multiples of this fraction of a screen, so that they move in steps. */
export const GRAIN = 0.125;

/** Splits the time from `fromUs` to `nowUs` into contiguous ranges that alternate between expanded and collapsed. */
export function splitTimeRanges(time: TimeRangeInput): readonly (Span & { readonly isOpen: boolean })[] {
  const { fromUs, nowUs, screenUs, unfolded } = time;
  const grainUs = Math.max(1, Math.round(screenUs * GRAIN));
  const edge = (span: Span): Span => ({
    fromUs: Math.max(fromUs, Math.floor(span.fromUs / grainUs) * grainUs),
    toUs: Math.min(nowUs, Math.ceil(span.toUs / grainUs) * grainUs),
  });
  const wanted = [
    ...time.events.map((atUs) => ({ fromUs: atUs - BEFORE * screenUs, toUs: atUs + AFTER * screenUs })),
    ...latestTraffic(time),
    { fromUs: nowUs - LATEST * screenUs, toUs: nowUs },
  ];
  const open = union(wanted.map(edge), MIN_COLLAPSED * screenUs);
  const ranges: (Span & { isOpen: boolean })[] = [];
  let at = fromUs;
  const put = (toUs: InstantUs, isOpen: boolean): void => {
    if (toUs <= at) return;
    const last = ranges.at(-1);
    const isWanted =
      isOpen || toUs - at < MIN_COLLAPSED * screenUs || unfolded.some((moment) => moment >= at && moment < toUs);
    if (last !== undefined && last.isOpen === isWanted) ranges[ranges.length - 1] = { ...last, toUs };
    else ranges.push({ fromUs: at, toUs, isOpen: isWanted });
    at = toUs;
  };
  for (const span of open) {
    put(span.fromUs, false);
    put(span.toUs, true);
  }
  return ranges;
}

/** Returns as much of the most recent traffic as fits on `screens` screens. */
function latestTraffic({ traffic, screenUs, screens }: TimeRangeInput): readonly Span[] {
  let leftUs = screens * screenUs;
  const taken: Span[] = [];
  const spans = union(traffic, 0);
  for (let i = spans.length - 1; i >= 0 && leftUs > 0; i--) {
    const { fromUs, toUs } = spans[i] as Span;
    // Round to whole screens, so that the content does not shift on every frame.
    const from = Math.max(fromUs, Math.floor((toUs - leftUs) / screenUs) * screenUs);
    leftUs -= toUs - from;
    taken.push({ fromUs: from, toUs });
  }
  return taken;
}

/** Sorts spans and merges those that overlap or are at most `gapUs` apart. */
function union(spans: readonly Span[], gapUs: number): readonly Span[] {
  const sorted = spans.filter((span) => span.toUs > span.fromUs).sort((a, b) => a.fromUs - b.fromUs);
  const merged: Span[] = [];
  for (const span of sorted) {
    const last = merged.at(-1);
    if (last === undefined || span.fromUs > last.toUs + gapUs) merged.push(span);
    else if (span.toUs > last.toUs) merged[merged.length - 1] = { fromUs: last.fromUs, toUs: span.toUs };
  }
  return merged;
}
