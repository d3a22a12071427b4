import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { isTimeAdvancing } from '../../../app/store/selectors.ts';
import { clamp } from '../../layout/geometry.ts';

let stillness: MediaQueryList | undefined;

/**
 * Returns how much of an effect that happened at `sinceUs` to draw, from 0 to 1. A paused run shows the whole effect,
 * because a lesson may pause in the instant after it.
 */
export function settledShare(
  state: Pick<PlaygroundState, 'phase' | 'stageStory'>,
  sinceUs: number,
  nowUs: number,
  settles = 1,
): number {
  if (state.stageStory === null || !isTimeAdvancing(state)) return 1;
  stillness ??= matchMedia('(prefers-reduced-motion: reduce)');
  if (stillness.matches) return 1;
  return (1 - Math.cos(Math.PI * clamp((nowUs - sinceUs) / (state.stageStory.settleUs * settles), 0, 1))) / 2;
}
