import { useMemo, useState } from 'react';
import type { Chart } from '../../lessons/on-call/charts.ts';
import { shortNumber } from '../charts/chart-lines.ts';
import { LineSample, type TimeAxis } from '../charts/ChartParts.tsx';
import { LineChart, type NamedLine } from '../charts/LineChart.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { peerStyleOf } from '../panels/metrics/line-styles.ts';
import { clockOf } from './case-text.ts';

interface MetricChartProps {
  readonly chart: Chart;
  readonly shows: 'total' | 'sources';
  readonly isAlert?: boolean;
  /** The times of the learner's actions. */
  readonly marksMs?: readonly number[];
  readonly onPick?: (atMs: number) => void;
}

const formatTime = (atUs: number): string => clockOf(atUs / 1000);
const MINUTES: TimeAxis = { unitUs: 60_000_000, format: (atUs) => formatTime(atUs).slice(0, 5) };

/** Draws a metric over the whole case. The pointer, or Left and Right, read out its values. */
export function MetricChart({ chart, shows, isAlert = false, marksMs, onPick }: MetricChartProps) {
  const strings = usePanelStrings().onCall;
  const [readAtUs, setReadAtUs] = useState<number | null>(null);
  const series = useMemo(() => seriesOf(chart, shows), [chart, shows]);
  const index = readAtUs === null ? -1 : series.timesUs.indexOf(readAtUs);
  const valueIn = (values: readonly number[]): string =>
    Number.isFinite(values.at(index)) ? shortNumber(values.at(index) ?? 0) : strings.noData;
  return (
    <figure className="case-chart" data-alert={isAlert}>
      <figcaption>
        <span title={chart.metric}>{chart.metric}</span>{' '}
        {readAtUs === null ? null : <time>{formatTime(readAtUs)}</time>} <b>{valueIn(chart.total)}</b>
      </figcaption>
      {shows === 'total' ? null : (
        <p className="case-legend">
          {series.lines.map(({ name, look, values }) => (
            <span key={name}>
              <LineSample look={look} />
              {name} <b>{valueIn(values)}</b>
            </span>
          ))}
        </p>
      )}
      <LineChart
        label={chart.metric}
        {...series}
        formatTime={formatTime}
        timeAxis={MINUTES}
        marks={(marksMs ?? []).map((ms) => ({ atUs: ms * 1000 }))}
        onRead={setReadAtUs}
        onPick={(atUs) => onPick?.(atUs / 1000)}
      />
    </figure>
  );
}

function seriesOf(chart: Chart, shows: MetricChartProps['shows']) {
  const timesUs = chart.timesMs.map((ms) => ms * 1000);
  const sources = shows === 'total' ? [{ source: '', values: chart.total }] : chart.lines;
  const lines = sources.map(({ source, values }, i): NamedLine => ({
    id: source,
    name: source,
    values,
    isStepped: true,
    look: { ...(shows === 'total' ? { color: 'currentColor' } : peerStyleOf(i)), width: 2 },
  }));
  return { timesUs, lines, window: { fromUs: timesUs[0] ?? 0, toUs: timesUs.at(-1) ?? 0 } };
}
