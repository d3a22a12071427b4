import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { TimeWindow } from '../layout/timeline-layout.ts';

export const LINE_Y = 34;
export const LABEL_Y = 13;
export const HEAD_Y = 60;

/**
 * Returns the padding at each end of the timeline: half the clock's width, or half a tick label's on a short timeline.
 */
export function padOf(width: number): number {
  return width < 260 ? 18 : 38;
}

/** Returns the font size of timeline labels, which is larger in projector mode. */
export function labelSize({ preferences }: PlaygroundState): number {
  return preferences.projector === true ? 14 : 11;
}

/** A time range and the pixels that it spans. */
export interface Span {
  readonly window: TimeWindow;
  readonly x0: number;
  readonly x1: number;
}

export function xAtTime({ window, x0, x1 }: Span, atUs: number): number {
  const t = (atUs - window.fromUs) / (window.toUs - window.fromUs);
  return x0 + Math.max(0, Math.min(1, t)) * (x1 - x0);
}

/** Returns the time at an x position, clamped to the range. */
export function timeAtX({ window, x0, x1 }: Span, x: number): number {
  const t = Math.max(0, Math.min(1, (x - x0) / (x1 - x0)));
  return Math.round(window.fromUs + t * (window.toUs - window.fromUs));
}
