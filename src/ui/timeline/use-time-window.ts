import { useMemo } from 'react';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { usePlayground } from '../context/playground-context.tsx';
import { spanOf, timeWindow, wholeRunSpan, type TimeWindow } from '../layout/timeline-layout.ts';

function headOf({ view, time }: PlaygroundState): number {
  return time.standing === 'live' ? view.nowUs : Math.max(time.headUs, view.nowUs);
}

/** Returns the time range that the timeline and charts show. The object is stable until the range moves. */
export function useTimeWindow(showsWholeRun = false): TimeWindow {
  const spanUs = usePlayground((state) =>
    showsWholeRun
      ? wholeRunSpan(headOf(state), spanOf(state.view.run.timing, 1))
      : spanOf(state.view.run.timing, state.uiState.timelineZoom),
  );
  const fromUs = usePlayground(
    (state) => timeWindow({ nowUs: state.view.nowUs, headUs: headOf(state), spanUs }).fromUs,
  );
  return useMemo(() => ({ fromUs, toUs: fromUs + spanUs }), [fromUs, spanUs]);
}
