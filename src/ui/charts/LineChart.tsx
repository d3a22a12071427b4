import { useMemo, useRef, useState, type KeyboardEvent, type MouseEvent } from 'react';
import { usePanelStrings } from '../context/playground-context.tsx';
import { pointerWithin } from '../interactions/pointer-within.ts';
import { useSize } from '../interactions/use-size.ts';
import type { TimeWindow } from '../layout/timeline-layout.ts';
import { layoutLineChart, sampleAt, shortfallPath, shortNumber, type ChartLine } from './chart-lines.ts';
import {
  Axes,
  Cursor,
  legendWidth,
  Line,
  Marks,
  type ChartMark,
  type LineStyle,
  type TimeAxis,
} from './ChartParts.tsx';
import '../theme/chart.css';

export interface NamedLine extends ChartLine {
  readonly name: string;
  readonly look: LineStyle;
}

export interface LineChartProps {
  readonly label: string;
  readonly timesUs: readonly number[];
  readonly lines: readonly NamedLine[];
  readonly window: TimeWindow;
  readonly formatTime: (atUs: number) => string;
  readonly format?: (value: number) => string;
  /** Without a height, the chart fills the rest of a flex column. */
  readonly height?: number;
  readonly fromZero?: boolean;
  /** Shades the area in which the first line is above the second. */
  readonly shadesShortfall?: boolean;
  /**
   * Names the lines in the right margin. With `onRequest`, it shows values only for a sample that the user points at. Use
   * that where the page also shows the current value, which can be newer than the last sample.
   */
  readonly legend?: { readonly width: number; readonly values: 'always' | 'onRequest' };
  readonly timeAxis?: TimeAxis;
  readonly marks?: readonly ChartMark[];
  /** Keeps a row above the lines for the labels of the marks. */
  readonly labelsMarks?: boolean;
  /** Receives the time of the sample that the user points at, or null. The caller then shows that time and its values. */
  readonly onRead?: (atUs: number | null) => void;
  /** Receives the time of the sample that the user chooses with a click or Enter. */
  readonly onPick?: (atUs: number) => void;
}

const MARGIN = { left: 40, right: 4, top: 7, bottom: 6 };
const MARK_LABELS_HEIGHT = 13;
const TIME_AXIS_HEIGHT = 12;
const MIN_WIDTH = 60;

const SAMPLE_STEP: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1, PageUp: -10, PageDown: 10 };

/** Draws values over time. Hovering or the arrow keys show all values at one time. */
export function LineChart(props: LineChartProps) {
  const { label, timesUs, lines, window, legend, timeAxis, marks = [], onRead, onPick } = props;
  const { formatTime, format = shortNumber, fromZero = true } = props;
  const { noValue } = usePanelStrings().metrics;
  const frame = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(frame) ?? { width: 0, height: 0 };
  const [readAtUs, setReadAtUs] = useState<number | null>(null);
  const right = width - MARGIN.right - (legend === undefined ? 0 : legendWidth(legend.width));
  const top = MARGIN.top + (props.labelsMarks === true ? MARK_LABELS_HEIGHT : 0);
  const bottom = height - MARGIN.bottom - (timeAxis === undefined ? 0 : TIME_AXIS_HEIGHT);
  const plot = useMemo(() => ({ left: MARGIN.left, right, top, bottom }), [right, top, bottom]);
  const chart = useMemo(
    () => layoutLineChart({ timesUs, lines, window, plot, fromZero }),
    [timesUs, lines, window, plot, fromZero],
  );
  const last = Math.max(chart.from, chart.to - 1);
  const readIndex = readAtUs === null ? -1 : timesUs.indexOf(readAtUs);
  const isRead = readIndex >= chart.from && readIndex < chart.to;
  const index = isRead ? readIndex : last;
  const atUs = timesUs[index] ?? 0;
  const valueTexts = lines.map(({ values }, i) => {
    // A legend names the last value of a line that has ended.
    const value = isRead || legend === undefined ? values[index] : chart.lines[i]?.end?.value;
    return value !== undefined && Number.isFinite(value) ? format(value) : null;
  });
  const readMarks = isRead ? marks.filter((mark) => mark.atUs < atUs && mark.atUs >= (timesUs[index - 1] ?? 0)) : [];
  const text = [
    ...lines.map(({ name }, i) => `${name} ${valueTexts[i] ?? noValue}`.trim()),
    ...readMarks.flatMap((mark) => mark.label ?? []),
  ].join(', ');

  const read = (timeUs: number | null): void => {
    setReadAtUs(timeUs);
    onRead?.(timeUs);
  };
  const pick = (timeUs: number | null): void => {
    if (timeUs !== null) onPick?.(timeUs);
  };
  const timeAt = (event: MouseEvent): number | null =>
    timesUs[sampleAt(chart, timesUs, pointerWithin(event.currentTarget, event).x) ?? -1] ?? null;
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = SAMPLE_STEP[event.key];
    if (step !== undefined) read(timesUs[Math.max(chart.from, Math.min(last, index + step))] ?? null);
    else if (event.key === 'Enter') pick(timesUs[index] ?? null);
    else if (event.key === 'Escape' && isRead) read(null);
    else return;
    event.preventDefault();
  };
  return (
    <div
      ref={frame}
      className="chart"
      style={{ height: props.height }}
      role="slider"
      tabIndex={0}
      aria-label={label}
      aria-valuemin={chart.from}
      aria-valuemax={last}
      aria-valuenow={index}
      aria-valuetext={isRead ? `${formatTime(atUs)}: ${text}` : text}
      onPointerMove={(event) => read(timeAt(event))}
      onPointerLeave={() => read(null)}
      onClick={(event) => pick(timeAt(event))}
      onKeyDown={onKeyDown}
      onBlur={() => read(null)}
    >
      {width < MIN_WIDTH ? null : (
        <svg width={width} height={height} aria-hidden>
          {props.shadesShortfall === true ? (
            <path d={shortfallPath(chart, timesUs, lines)} fill="var(--raised)" />
          ) : null}
          <Axes chart={chart} plot={plot} window={window} format={format} timeAxis={timeAxis} />
          <Marks
            marks={marks}
            chart={chart}
            plot={plot}
            hasLabels={props.labelsMarks === true}
            preferred={readMarks.at(-1)}
          />
          {chart.lines.map((one, i) => {
            const { look, name } = lines[i] as NamedLine;
            const value = valueTexts[i] ?? null;
            const entry = isRead || legend?.values === 'always' ? `${name}: ${value}` : name;
            const shown = legend === undefined || value === null ? null : { text: entry, width: legend.width };
            return <Line key={one.id} line={one} look={look} legend={shown} plot={plot} />;
          })}
          {isRead ? <Cursor x={chart.xOf(atUs)} plot={plot} text={onRead ? null : formatTime(atUs)} /> : null}
        </svg>
      )}
    </div>
  );
}
