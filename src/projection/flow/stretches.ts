import type { InstantUs } from '../../engine/kernel/units.ts';

export interface Span {
  readonly fromUs: InstantUs;
  readonly toUs: InstantUs;
}

export interface OpenTime {
  /** Moments of events. */
  readonly events: readonly InstantUs[];
  /** When something worth a look was said, in order of time. */
  readonly traffic: readonly Span[];
  readonly fromUs: InstantUs;
  readonly nowUs: InstantUs;
  readonly screenUs: number;
  readonly screens: number;
  readonly unfolded: readonly InstantUs[];
}

/** Parts of a screen: what is shown before an event, after it, always before the present, and what is too short to fold. */
const BEFORE = 0.2;
const AFTER = 0.4;
const LATEST = 0.4;
const SHORTEST_FOLD = 0.3;
/** Edges stand on multiples of this part of a screen, so that they move in steps. */
export const GRAIN = 0.125;

/** Open and folded stretches by turns, from `fromUs` to the present, without gaps. */
export function stretchesOf(time: OpenTime): readonly (Span & { readonly isOpen: boolean })[] {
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
  const open = union(wanted.map(edge), SHORTEST_FOLD * screenUs);
  const stretches: (Span & { isOpen: boolean })[] = [];
  let at = fromUs;
  const put = (toUs: InstantUs, isOpen: boolean): void => {
    if (toUs <= at) return;
    const last = stretches.at(-1);
    const isWanted =
      isOpen || toUs - at < SHORTEST_FOLD * screenUs || unfolded.some((moment) => moment >= at && moment < toUs);
    if (last !== undefined && last.isOpen === isWanted) stretches[stretches.length - 1] = { ...last, toUs };
    else stretches.push({ fromUs: at, toUs, isOpen: isWanted });
    at = toUs;
  };
  for (const span of open) {
    put(span.fromUs, false);
    put(span.toUs, true);
  }
  return stretches;
}

/** As much of what was said last as fits on so many screens. */
function latestTraffic({ traffic, screenUs, screens }: OpenTime): readonly Span[] {
  let leftUs = screens * screenUs;
  const taken: Span[] = [];
  const spans = union(traffic, 0);
  for (let i = spans.length - 1; i >= 0 && leftUs > 0; i--) {
    const { fromUs, toUs } = spans[i] as Span;
    // In steps of a screen, so that what the reader looks at keeps its place between them.
    const from = Math.max(fromUs, Math.floor((toUs - leftUs) / screenUs) * screenUs);
    leftUs -= toUs - from;
    taken.push({ fromUs: from, toUs });
  }
  return taken;
}

/** Spans in order; those that touch, or have less than `gapUs` between them, are one. */
export function union(spans: readonly Span[], gapUs: number): readonly Span[] {
  const sorted = spans.filter((span) => span.toUs > span.fromUs).sort((a, b) => a.fromUs - b.fromUs);
  const merged: Span[] = [];
  for (const span of sorted) {
    const last = merged.at(-1);
    if (last === undefined || span.fromUs > last.toUs + gapUs) merged.push(span);
    else if (span.toUs > last.toUs) merged[merged.length - 1] = { fromUs: last.fromUs, toUs: span.toUs };
  }
  return merged;
}
