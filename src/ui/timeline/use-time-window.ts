import { useMemo } from 'react';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { clockStartUs } from '../../app/store/selectors.ts';
import { usePlayground } from '../context/playground-context.tsx';
import { spanOf, timeWindow, wholeRunSpan, type TimeWindow } from '../layout/timeline-layout.ts';

function headOf({ view, time }: PlaygroundState): number {
  return time.mode === 'live' ? view.nowUs : Math.max(time.headUs, view.nowUs);
}

/** Returns the time range that the timeline and charts show. The object is stable until the range moves. */
export function useTimeWindow(showsWholeRun = false): TimeWindow {
  const startUs = usePlayground((state) => (showsWholeRun ? clockStartUs(state) : 0));
  const spanUs = usePlayground((state) =>
    showsWholeRun
      ? wholeRunSpan(headOf(state) - startUs, spanOf(state.view.run.timing, 1))
      : spanOf(state.view.run.timing, 1),
  );
  const fromUs = usePlayground(
    (state) =>
      startUs + timeWindow({ nowUs: state.view.nowUs - startUs, headUs: headOf(state) - startUs, spanUs }).fromUs,
  );
  return useMemo(() => ({ fromUs, toUs: fromUs + spanUs }), [fromUs, spanUs]);
}
