import { area, curveBasis } from 'd3-shape';
import { memo, useMemo } from 'react';
import { SENT_BUCKET_US } from '../../projection/view.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import { useSampled } from '../context/use-sampled.ts';
import type { TimeWindow } from '../layout/timeline-layout.ts';

interface WaveProps {
  readonly window: TimeWindow;
  readonly x0: number;
  readonly x1: number;
  readonly y: number;
}

const REDRAW_US = 500_000;
const MAX_HEIGHT = 13;
const SAMPLES = 160;

/**
 * Shows network traffic as an area chart above the timeline. The square-root scale keeps one burst from flattening the
 * rest.
 */
export const TrafficWave = memo(function TrafficWave({ window, x0, x1, y }: WaveProps) {
  const { playground } = usePage();
  const untilUs = useSampled(
    ({ view, time }) => Math.floor((time.standing === 'live' ? view.nowUs : time.headUs) / REDRAW_US) * REDRAW_US,
  );
  // Counts arrive just before each view, so store updates cover them too.
  const counts = usePlayground(() => playground.traffic.counts());
  const path = useMemo(() => {
    const step = Math.max(SENT_BUCKET_US, (window.toUs - window.fromUs) / SAMPLES);
    const points: { readonly x: number; readonly count: number }[] = [];
    for (let atUs = window.fromUs; atUs <= Math.min(untilUs, window.toUs); atUs += step) {
      let count = 0;
      for (let inner = atUs; inner < atUs + step; inner += SENT_BUCKET_US)
        count += counts[Math.floor(inner / SENT_BUCKET_US)] ?? 0;
      points.push({ x: x0 + ((atUs - window.fromUs) / (window.toUs - window.fromUs)) * (x1 - x0), count });
    }
    const max = points.reduce((most, point) => Math.max(most, point.count), 4);
    return area<{ readonly x: number; readonly count: number }>()
      .x((point) => point.x)
      .y0(y)
      .y1((point) => y - Math.sqrt(point.count / max) * MAX_HEIGHT)
      .curve(curveBasis)(points);
  }, [counts, window, x0, x1, y, untilUs]);
  return path === null ? null : <path d={path} fill="var(--accent)" fillOpacity={0.34} />;
});
