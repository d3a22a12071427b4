import { range } from 'd3-array';
import { measure } from '../interactions/measure.ts';
import { placeMarkLabels, type TimeWindow } from '../layout/timeline-layout.ts';
import { SvgText } from '../components/SvgText.tsx';
import type { ChartInput, PlacedChart, PlacedLine } from './chart-lines.ts';

/** The style of a line. Lines must differ by more than colour. */
export interface LineStyle {
  readonly color: string;
  readonly dash?: string;
  readonly width?: number;
}

/** A vertical line at the time of a change. */
export interface ChartMark {
  readonly atUs: number;
  readonly label?: string;
}

/** Labels below the chart, at multiples of `unitUs`. */
export interface TimeAxis {
  readonly unitUs: number;
  readonly format: (atUs: number) => string;
}

type Plot = ChartInput['plot'];

const TEXT_SIZE = 11;
const MIN_TICK_DISTANCE = 55;
/** The length of the piece of line before a legend entry, and where the entry's text starts. */
const LINE_SAMPLE_WIDTH = 16;
const LEGEND_INDENT = LINE_SAMPLE_WIDTH + 10;

/** Returns the margin that a legend needs, given the width of its text. */
export function legendWidth(textWidth: number): number {
  return textWidth + LINE_SAMPLE_WIDTH;
}

interface AxesProps {
  readonly chart: PlacedChart;
  readonly plot: Plot;
  readonly window: TimeWindow;
  readonly format: (value: number) => string;
  readonly timeAxis: TimeAxis | undefined;
}

export function Axes({ chart, plot, window, format, timeAxis }: AxesProps) {
  const text = { size: TEXT_SIZE, color: 'var(--ink-3)' };
  return (
    <g>
      {chart.ticks.map(({ value, y }) => (
        <g key={value}>
          <path d={`M${plot.left} ${y}H${plot.right}`} stroke="var(--line)" />
          <SvgText x={plot.left - 5} y={y + 4} text={format(value)} anchor="end" {...text} />
        </g>
      ))}
      {timeAxis === undefined
        ? null
        : tickTimes(chart, window, timeAxis.unitUs).map((atUs) => (
            <SvgText
              key={atUs}
              x={Math.min(chart.xOf(atUs), plot.right - 12)}
              y={plot.bottom + 15}
              text={timeAxis.format(atUs)}
              anchor="middle"
              {...text}
            />
          ))}
    </g>
  );
}

function tickTimes({ xOf }: PlacedChart, { fromUs, toUs }: TimeWindow, unitUs: number): readonly number[] {
  const stepUs = Math.ceil(MIN_TICK_DISTANCE / (xOf(unitUs) - xOf(0))) * unitUs;
  return range(Math.ceil(fromUs / stepUs) * stepUs, toUs + 1, stepUs);
}

interface MarksProps {
  readonly marks: readonly ChartMark[];
  readonly chart: PlacedChart;
  readonly plot: Plot;
  readonly hasLabels: boolean;
  /** Of labels that would overlap, this one is shown, or else the latest. */
  readonly preferred: ChartMark | undefined;
}

export function Marks({ marks, chart, plot, hasLabels, preferred }: MarksProps) {
  const maxWidth = plot.right / 2;
  const placed = marks
    .map((mark) => ({
      label: mark.label ?? '',
      x: chart.xOf(mark.atUs),
      width: Math.min(maxWidth, measure(mark.label ?? '', { size: TEXT_SIZE })),
      weight: mark === preferred ? 1 : 0,
      canShift: true,
    }))
    .filter(({ x }) => x >= plot.left && x <= plot.right);
  const spots = hasLabels ? placeMarkLabels(placed, 0, plot.right) : [];
  const color = 'var(--accent)';
  return (
    <g className="chart-marks">
      <path d={placed.map(({ x }) => `M${x} ${plot.top - 6}V${plot.bottom}`).join('')} stroke={color} opacity={0.6} />
      {placed.map(({ label }, i) =>
        spots[i] ? (
          <SvgText key={i} x={spots[i].x} y={10} text={label} size={TEXT_SIZE} color={color} maxWidth={maxWidth} />
        ) : null,
      )}
    </g>
  );
}

interface LineProps {
  readonly line: PlacedLine;
  readonly look: LineStyle;
  readonly legend: { readonly text: string; readonly width: number } | null;
  readonly plot: Plot;
}

/** Draws one line, and its legend entry in the right margin. */
export function Line({ line: { path, end }, look, legend, plot }: LineProps) {
  return (
    <g>
      <path d={path} {...strokeOf(look)} strokeLinejoin="round" />
      {end === null || legend === null ? null : (
        <>
          <path
            className="line-sample"
            d={`M${plot.right + 6} ${end.labelY}h${LINE_SAMPLE_WIDTH}`}
            {...strokeOf(look)}
          />
          <SvgText
            x={plot.right + LEGEND_INDENT}
            y={end.labelY + 4}
            text={legend.text}
            size={TEXT_SIZE}
            color={look.color}
            maxWidth={legendWidth(legend.width) + 4 - LEGEND_INDENT}
          />
        </>
      )}
    </g>
  );
}

/** Draws a piece of a line, for a legend outside the chart. */
export function LineSample({ look }: { readonly look: LineStyle }) {
  return (
    <svg width={14} height={4} aria-hidden>
      <path d="M0 2h14" {...strokeOf(look)} />
    </svg>
  );
}

function strokeOf({ color, width = 1.6, dash }: LineStyle) {
  return { fill: 'none', stroke: color, strokeWidth: width, strokeDasharray: dash };
}

export function Cursor({ x, plot, text }: { readonly x: number; readonly plot: Plot; readonly text: string | null }) {
  const toTheLeft = x - plot.left > 60;
  return (
    <g>
      <path d={`M${x} ${plot.top - 6}V${plot.bottom}`} stroke="var(--ink-2)" strokeDasharray="2 2" />
      {text === null ? null : (
        <g paintOrder="stroke" stroke="var(--bg-2)" strokeWidth={4} strokeLinejoin="round">
          <SvgText
            x={toTheLeft ? x - 4 : x + 4}
            y={plot.top + 3}
            text={text}
            size={10}
            mono
            color="var(--ink-2)"
            anchor={toTheLeft ? 'end' : 'start'}
          />
        </g>
      )}
    </g>
  );
}
