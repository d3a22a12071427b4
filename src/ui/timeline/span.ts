import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { TimeWindow } from '../layout/timeline-layout.ts';

export const LINE_Y = 34;
export const LABEL_Y = 13;
export const HEAD_Y = 60;

/** At either end of a line so wide: for half the clock, or, where the line is short, half a tick's time. */
export function padOf(width: number): number {
  return width < 260 ? 18 : 38;
}

/** Of the names of events and times. On a projector the line keeps its height, and they grow for the back row. */
export function labelSize({ preferences }: PlaygroundState): number {
  return preferences.projector === true ? 14 : 11;
}

/** A stretch of time, and the pixels that it takes. */
export interface Span {
  readonly window: TimeWindow;
  readonly x0: number;
  readonly x1: number;
}

export function placeOf({ window, x0, x1 }: Span, atUs: number): number {
  const t = (atUs - window.fromUs) / (window.toUs - window.fromUs);
  return x0 + Math.max(0, Math.min(1, t)) * (x1 - x0);
}

/** The instant at a place, within the window. */
export function instantAt({ window, x0, x1 }: Span, x: number): number {
  const t = Math.max(0, Math.min(1, (x - x0) / (x1 - x0)));
  return Math.round(window.fromUs + t * (window.toUs - window.fromUs));
}
