import { clockText } from '../../layout/timeline-layout.ts';
import { useTimeWindow } from '../../timeline/use-time-window.ts';
import { LineChart, type LineChartProps } from '../../charts/LineChart.tsx';

/** Draws a line chart over the run's recent time. */
export function TimelineChart(props: Omit<LineChartProps, 'window' | 'formatTime'>) {
  return <LineChart {...props} window={useTimeWindow()} formatTime={(atUs) => clockText(atUs, 'tenths')} />;
}
