import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { clockStartUs } from '../../../app/store/selectors.ts';
import { figureText } from '../../../projection/load/figure-text.ts';
import { CHARTED_SECONDS, type LoadPoint } from '../../../projection/load-view.ts';
import { changeLabel } from '../../charts/change-labels.ts';
import { LineSample } from '../../charts/ChartParts.tsx';
import { LineChart, type NamedLine } from '../../charts/LineChart.tsx';
import { RadioSwitch } from '../../components/RadioSwitch.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { clockText } from '../../layout/timeline-layout.ts';
import { useSubject } from '../shared/use-subject.ts';
import { AcknowledgmentChart } from './AcknowledgmentChart.tsx';
import { latencyText } from './chart-figures.ts';
import { useChartStrings } from './use-chart-strings.ts';
import '../../theme/load-charts.css';

type Form = 'wide' | 'narrow' | 'phone' | 'embed';

const CHARTS = ['throughput', 'latency', 'acknowledgment'] as const;
type ChartName = (typeof CHARTS)[number];

const NONE: readonly never[] = [];
const SECOND_US = 1_000_000;
const OFFERED = { color: 'var(--ink-3)', dash: '4 3', width: 1.5 };
const ACKNOWLEDGED = { color: 'var(--produce)', width: 2 };
const LATENCY = { color: 'var(--ink-2)', width: 2 };

/** Charts the throughput and latency of a run under load, and where the median acknowledgment's time went. It fills its parent. */
export function LoadCharts({ form }: { readonly form: Form }) {
  const charts = useChartStrings();
  const latest = usePlayground(({ view }) => view.load?.points.at(-1));
  const outlined = {
    throughput: useSubject({ kind: 'chart', name: 'throughput' }),
    latency: useSubject({ kind: 'chart', name: 'latency' }),
    acknowledgment: useSubject({ kind: 'chart', name: 'acknowledgment' }),
  };
  // A phone shows the chart that a lesson is about, until the user chooses another.
  const subject = CHARTS.find((name) => outlined[name] !== undefined);
  const [choice, setChoice] = useState<{ readonly name: ChartName; readonly subject: ChartName | undefined }>();
  const chosen = subject !== undefined && subject !== choice?.subject ? subject : (choice?.name ?? 'throughput');
  const element = useRef<HTMLElement>(null);
  // The charts carry no paragraph's number, which is what a small stage otherwise scrolls to.
  useEffect(() => {
    if (subject !== undefined) element.current?.scrollIntoView({ block: 'nearest' });
  }, [subject]);
  if (form === 'embed')
    return (
      <p className="load-rates" data-subject={outlined.throughput}>
        <b>{charts.recordsPerSecond}</b> <Rates point={latest} />
      </p>
    );
  const content: Readonly<Record<ChartName, ReactNode>> = {
    throughput: <ThroughputChart form={form} />,
    latency: <LatencyChart form={form} />,
    acknowledgment: <AcknowledgmentChart isShort={form === 'narrow'} />,
  };
  return (
    <section ref={element} className="load-charts" data-form={form} aria-label={charts.label}>
      {form === 'phone' ? (
        <RadioSwitch
          className="load-chart-tabs"
          label={charts.label}
          names={CHARTS}
          texts={charts.tabs}
          chosen={chosen}
          onChoose={(name) => setChoice({ name, subject })}
        />
      ) : null}
      {(form === 'phone' ? [chosen] : CHARTS).map((name) => (
        <figure key={name} data-chart={name} data-subject={outlined[name]}>
          {content[name]}
        </figure>
      ))}
    </section>
  );
}

function ThroughputChart({ form }: { readonly form: Form }) {
  const charts = useChartStrings();
  const { points, point, readTime, chartProps } = useLoadChart();
  const lines = useMemo(
    (): readonly NamedLine[] => [
      { id: 'offered', name: charts.offered, look: OFFERED, values: points.map((one) => one.offeredPerSecond) },
      {
        id: 'acknowledged',
        name: charts.acknowledged,
        look: ACKNOWLEDGED,
        values: points.map((one) => one.acknowledgedPerSecond),
      },
    ],
    [points, charts],
  );
  return (
    <>
      <figcaption>
        <span className="load-chart-title">
          <b>{form === 'phone' ? charts.shortRecordsPerSecond : charts.recordsPerSecond}</b> {readTime}
        </span>{' '}
        <Rates point={point} />
      </figcaption>
      <LineChart
        label={charts.recordsPerSecond}
        lines={lines}
        format={figureText}
        shadesShortfall
        labelsMarks
        {...chartProps}
      />
    </>
  );
}

function Rates({ point }: { readonly point: LoadPoint | undefined }) {
  const charts = useChartStrings();
  if (point === undefined) return <span>{charts.measuring}</span>;
  return (
    <>
      <span>
        <LineSample look={OFFERED} /> <b>{figureText(point.offeredPerSecond)}</b> {charts.offered}
      </span>{' '}
      <span>
        <LineSample look={ACKNOWLEDGED} /> <b>{figureText(point.acknowledgedPerSecond)}</b> {charts.acknowledged}
      </span>
    </>
  );
}

function LatencyChart({ form }: { readonly form: Form }) {
  const charts = useChartStrings();
  const { points, point, readTime, chartProps } = useLoadChart();
  const lines = useMemo(
    (): readonly NamedLine[] => [
      { id: 'median', name: charts.median, look: LATENCY, values: points.map((one) => one.latencyMs ?? Number.NaN) },
    ],
    [points, charts],
  );
  const format = (ms: number): string => latencyText(charts, ms);
  const latencyMs = point?.latencyMs ?? null;
  return (
    <>
      <figcaption>
        <span className="load-chart-title">
          <b>{charts.latency}</b> {readTime ?? (form === 'narrow' ? null : charts.lastSeconds(CHARTED_SECONDS))}
        </span>{' '}
        {latencyMs === null ? null : (
          <span>
            <b>{format(latencyMs)}</b> {charts.median}
          </span>
        )}
      </figcaption>
      <LineChart label={charts.latency} lines={lines} format={format} labelsMarks={form === 'phone'} {...chartProps} />
    </>
  );
}

/** Returns what both line charts share, with the point that the user points at, or else the latest. */
function useLoadChart() {
  const { session } = usePage().playground;
  const strings = usePanelStrings();
  const points: readonly LoadPoint[] = usePlayground(({ view }) => view.load?.points ?? NONE);
  const changes = usePlayground(({ view }) => view.load?.changes ?? NONE);
  const servers = usePlayground(({ view }) => view.run.servers);
  const startUs = usePlayground(clockStartUs);
  const [readAtUs, setReadAtUs] = useState<number | null>(null);
  const times = useMemo(() => {
    // The window ends a second after the last point, so that a change is marked at once.
    const fromUs = Math.max(points[0]?.atUs ?? 0, (points.at(-1)?.atUs ?? 0) - (CHARTED_SECONDS - 1) * SECOND_US);
    return { timesUs: points.map(({ atUs }) => atUs), window: { fromUs, toUs: fromUs + CHARTED_SECONDS * SECOND_US } };
  }, [points]);
  const marks = useMemo(
    () => changes.map((change) => ({ atUs: change.atUs, label: changeLabel(servers, strings, change) })),
    [changes, servers, strings],
  );
  const formatTime = (atUs: number): string => clockText(Math.max(0, atUs - startUs), 'seconds');
  const read = points.find(({ atUs }) => atUs === readAtUs);
  return {
    points,
    point: read ?? points.at(-1),
    readTime: read === undefined ? null : formatTime(read.atUs),
    chartProps: {
      ...times,
      marks,
      formatTime,
      onRead: setReadAtUs,
      onPick: (atUs: number) => session.seekTo(Math.max(startUs, atUs)),
    },
  };
}
