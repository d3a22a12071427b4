import { useRef } from 'react';
import type { PlaygroundState } from '../../playground/store/playground-store.ts';
import { playsOn } from '../../playground/store/selectors.ts';
import { usePlayground } from './playground-context.tsx';

/** By the clock on the wall: a run may be far slower than it was asked to be. */
const SAMPLE_MS = 500;

/**
 * A part of the state that changes faster than anybody reads. While the run plays it is looked at twice a second, by all who ask in the same frame; while time
 * stands still, and with `pace` `'exact'`, it is what it is.
 */
export function useSampled<T>(selector: (state: PlaygroundState) => T, pace: Pace = 'sampled'): T {
  const kept = useRef<{ readonly sample: number | null; readonly value: T } | null>(null);
  return usePlayground((state) => {
    const sample = pace === 'sampled' && playsOn(state) ? Math.floor(performance.now() / SAMPLE_MS) : null;
    if (sample === null || kept.current?.sample !== sample) kept.current = { sample, value: selector(state) };
    return kept.current.value;
  });
}

export type Pace = 'sampled' | 'exact';
