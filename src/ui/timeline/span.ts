import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { TimeWindow } from '../layout/timeline-layout.ts';

export const LINE_Y = 34;
export const LABEL_Y = 17;

/** The padding at each end of the timeline, which is half the width of a tick label. */
export const PAD_X = 18;

/** Returns the font size of timeline labels, which is larger in projector mode. */
export function labelSize({ preferences }: PlaygroundState): number {
  return preferences.projector === true ? 14 : 12;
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
