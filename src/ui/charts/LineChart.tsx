import { useMemo, useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import { useSize } from '../interactions/use-size.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { useTimeWindow } from '../timeline/use-time-window.ts';
import { SvgText } from '../stage/shared/SvgText.tsx';
import { layoutLineChart, sampleAt, shortNumber, type ChartLine, type PlacedLine } from './chart-lines.ts';
import { pointerWithin } from '../interactions/pointer-within.ts';
import { usePanelStrings } from '../context/playground-context.tsx';

/** The style of a line. Lines must differ by more than colour. */
export interface LineStyle {
  readonly color: string;
  readonly dash?: string;
  readonly width?: number;
}

export interface NamedLine extends ChartLine {
  /** A short label shown at the end of the line. */
  readonly name: string;
  readonly look: LineStyle;
}

interface LineChartProps {
  readonly label: string;
  readonly timesUs: readonly number[];
  readonly lines: readonly NamedLine[];
  readonly height: number;
  readonly fromZero?: boolean;
  readonly format?: (value: number) => string;
  /** The width of the labels and values in the right margin. */
  readonly right?: number;
  /**
   * With `onRequest`, the labels show values only for a sample that the user points at. Use it where the page also shows
   * the current value, which can be newer than the last sample.
   */
  readonly values?: 'always' | 'onRequest';
}

/** The length of the piece of line before each label. */
const LINE_SAMPLE_WIDTH = 16;

const SAMPLE_STEP: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1, PageUp: -10, PageDown: 10 };

/** Draws a line chart over the timeline's visible range. Hovering or the arrow keys show all values at one time. */
export function LineChart({
  label,
  timesUs,
  lines,
  height,
  fromZero = true,
  format = shortNumber,
  right: labelWidth = 62,
  values = 'always',
}: LineChartProps) {
  const strings = usePanelStrings();
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const [readAtUs, setReadAtUs] = useState<number | null>(null);
  const { fromUs, toUs } = useTimeWindow();
  const width = size?.width ?? 0;
  const right = labelWidth + LINE_SAMPLE_WIDTH + 4;
  const chart = useMemo(
    () => layoutLineChart({ timesUs, lines, window: { fromUs, toUs }, bounds: { width, height, right }, fromZero }),
    [timesUs, lines, fromUs, toUs, width, height, right, fromZero],
  );
  const at = readAtUs === null ? -1 : timesUs.indexOf(readAtUs);
  const isRead = at >= chart.from && at < chart.to;
  const valueOf = (i: number): number | null => {
    const value = isRead ? lines[i]?.values[at] : chart.lines[i]?.end?.value;
    return value === undefined || Number.isNaN(value) ? null : value;
  };
  const text = lines
    .map((one, i) => `${one.name} ${valueOf(i) === null ? strings.metrics.noValue : format(valueOf(i) ?? 0)}`)
    .join(', ');
  const onPointerMove = (event: PointerEvent): void => {
    const sample = sampleAt(chart, timesUs, pointerWithin(event.currentTarget, event).x);
    setReadAtUs(sample === null ? null : (timesUs[sample] ?? null));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = SAMPLE_STEP[event.key];
    if (event.key === 'Escape') return setReadAtUs(null);
    if (step === undefined) return;
    event.preventDefault();
    const next = Math.max(chart.from, Math.min(chart.to - 1, (isRead ? at : chart.to) + step));
    setReadAtUs(timesUs[next] ?? null);
  };
  return (
    <div
      ref={frame}
      className="chart"
      style={{ height }}
      role="slider"
      tabIndex={0}
      aria-label={label}
      aria-valuemin={chart.from}
      aria-valuemax={Math.max(chart.from, chart.to - 1)}
      aria-valuenow={isRead ? at : Math.max(chart.from, chart.to - 1)}
      aria-valuetext={isRead ? `${clockText(readAtUs ?? 0, 'tenths')}: ${text}` : text}
      onPointerMove={onPointerMove}
      onPointerLeave={() => setReadAtUs(null)}
      onKeyDown={onKeyDown}
      onBlur={() => setReadAtUs(null)}
    >
      {width < 40 ? null : (
        <svg width={width} height={height} aria-hidden>
          {chart.ticks.map((tick) => (
            <path key={tick.value} d={`M0 ${tick.y}H${width - right}`} stroke="var(--line)" />
          ))}
          {chart.lines.map((one, i) => {
            const { look, name } = lines[i] as NamedLine;
            const value = valueOf(i);
            const legend = value === null ? null : isRead || values === 'always' ? `${name}: ${format(value)}` : name;
            return <Line key={one.id} line={one} look={look} label={legend} left={width - right} width={right} />;
          })}
          <g className="over-lines">
            {chart.ticks.map((tick) => (
              <SvgText
                key={tick.value}
                x={1}
                y={tick.y - 2}
                text={format(tick.value)}
                size={10}
                mono
                color="var(--ink-3)"
              />
            ))}
          </g>
          {isRead && readAtUs !== null ? <Cursor x={chart.xOf(readAtUs)} height={height} atUs={readAtUs} /> : null}
        </svg>
      )}
    </div>
  );
}

interface LineProps {
  readonly line: PlacedLine;
  readonly look: LineStyle;
  readonly label: string | null;
  /** The position and width of the right margin. */
  readonly left: number;
  readonly width: number;
}

/** Draws one line, and its legend entry in the right margin. */
function Line({ line: { path, end }, look, label, left, width }: LineProps) {
  const stroke = { fill: 'none', stroke: look.color, strokeWidth: look.width ?? 1.6, strokeDasharray: look.dash };
  const textOffset = LINE_SAMPLE_WIDTH + 10;
  return (
    <g>
      <path d={path} {...stroke} strokeLinejoin="round" />
      {end === null || label === null ? null : (
        <>
          <path className="line-sample" d={`M${left + 6} ${end.labelY}h${LINE_SAMPLE_WIDTH}`} {...stroke} />
          <SvgText
            x={left + textOffset}
            y={end.labelY + 4}
            text={label}
            size={11}
            color={look.color}
            maxWidth={width - textOffset}
          />
        </>
      )}
    </g>
  );
}

function Cursor({ x, height, atUs }: { readonly x: number; readonly height: number; readonly atUs: number }) {
  const toTheLeft = x > 60;
  return (
    <g>
      <path d={`M${x} 0V${height}`} stroke="var(--ink-2)" strokeDasharray="2 2" />
      <SvgText
        x={toTheLeft ? x - 4 : x + 4}
        y={10}
        text={clockText(atUs, 'tenths')}
        size={10}
        mono
        color="var(--ink-2)"
        anchor={toTheLeft ? 'end' : 'start'}
      />
    </g>
  );
}
