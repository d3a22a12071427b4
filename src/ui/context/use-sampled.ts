import { useRef } from 'react';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { usePlayground } from './playground-context.tsx';

/**
 * Selects a value that changes too fast to read. While the run plays it updates once per second, in the same frame for
 * the whole page. It updates at once while time is stopped, with the pace `'exact'`, or when one of `causes` changes.
 */
export function useSampled<T>(
  selector: (state: PlaygroundState) => T,
  pace: Pace = 'sampled',
  causes: readonly unknown[] = [],
): T {
  const retained = useRef<{
    readonly sample: number | null;
    readonly causes: readonly unknown[];
    readonly value: T;
  } | null>(null);
  return usePlayground((state) => {
    const sample = pace === 'exact' ? null : secondOf(state);
    if (
      sample === null ||
      retained.current?.sample !== sample ||
      retained.current.causes.some((cause, i) => cause !== causes[i])
    )
      retained.current = { sample, causes, value: selector(state) };
    return retained.current.value;
  });
}

/** Derives the sample number from virtual time and the actual speed, which can be far below the requested one. */
function secondOf(state: PlaygroundState): number | null {
  return isTimeAdvancing(state) ? Math.floor(state.view.nowUs / 1_000_000 / speedOf(state)) : null;
}

function speedOf({ status }: PlaygroundState): number {
  return status?.reachedSpeed ?? status?.speed ?? 1;
}

export type Pace = 'sampled' | 'exact';
