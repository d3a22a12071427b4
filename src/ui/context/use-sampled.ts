import { useRef } from 'react';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { usePlayground } from './playground-context.tsx';

/**
 * A part of the state that changes faster than anybody reads. While the run plays it is looked at once a second, by the whole page in the same frame, as
 * each change of the document has its price whatever it is; while time stands still, and with `pace` `'exact'`, it is what it is. When one of `causes` is another, it is looked at at once.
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

export interface ReaderClock {
  /** The one that `useSampled` goes by; null while time stands still. */
  readonly second: number | null;
  /** How many of the run's seconds one of these is. */
  readonly speed: number;
}

export function useReaderClock(): ReaderClock {
  return { second: usePlayground(secondOf), speed: usePlayground(speedOf) };
}

/** Counts the reader's seconds by the run's own, so that at 1× they turn with the clock. A run may be far slower than it was asked to be. */
function secondOf(state: PlaygroundState): number | null {
  return isTimeAdvancing(state) ? Math.floor(state.view.nowUs / 1_000_000 / speedOf(state)) : null;
}

function speedOf({ status }: PlaygroundState): number {
  return status?.reachedSpeed ?? status?.speed ?? 1;
}

export type Pace = 'sampled' | 'exact';
