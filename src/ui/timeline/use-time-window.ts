import { useMemo } from 'react';
import { usePlayground } from '../context/playground-context.tsx';
import { spanOf, timeWindow, type TimeWindow } from '../layout/timeline-layout.ts';

/** Returns the time range that the timeline and charts show. The object is stable until the range moves. */
export function useTimeWindow(): TimeWindow {
  const spanUs = usePlayground((state) => spanOf(state.view.run.timing, state.uiState.timelineZoom));
  const fromUs = usePlayground(({ view, time, uiState }) => {
    const headUs = time.standing === 'live' ? view.nowUs : Math.max(time.headUs, view.nowUs);
    return timeWindow({ nowUs: view.nowUs, headUs, spanUs: spanOf(view.run.timing, uiState.timelineZoom) }).fromUs;
  });
  return useMemo(() => ({ fromUs, toUs: fromUs + spanUs }), [fromUs, spanUs]);
}
