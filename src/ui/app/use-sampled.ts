import { useRef } from 'react';
import type { PlaygroundState } from '../../playground/store/playground-store.ts';
import { playsOn } from '../../playground/store/selectors.ts';
import { usePlayground } from './playground-context.tsx';

/** By the clock on the wall: a run may be far slower than it was asked to be. */
const SAMPLE_MS = 1000;

/**
 * A part of the state that changes faster than anybody reads. While the run plays it is looked at once a second, by all of one part of the page in the same frame
 * and by each part in another; while time stands still, and with `pace` `'exact'`, it is what it is.
 */
export function useSampled<T>(selector: (state: PlaygroundState) => T, pace: Pace): T {
  const kept = useRef<{ readonly sample: number | null; readonly value: T } | null>(null);
  return usePlayground((state) => {
    const sample = pace !== 'exact' && playsOn(state) ? Math.floor(performance.now() / SAMPLE_MS + TURNS[pace]) : null;
    if (sample === null || kept.current?.sample !== sample) kept.current = { sample, value: selector(state) };
    return kept.current.value;
  });
}

const TURNS = { stage: 0, panel: 1 / 3, timeline: 2 / 3 } as const;

export type Pace = keyof typeof TURNS | 'exact';
