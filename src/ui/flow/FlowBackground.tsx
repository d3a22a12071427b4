import { memo } from 'react';
import type { FlowDowntime, FlowLeadership, CollapsedCount } from '../../projection/flow/flow-view.ts';
import { Glyph } from '../components/Icon.tsx';
import type { Dictionary } from '../i18n/en.ts';
import { useStrings } from '../context/playground-context.tsx';
import { pressable } from '../interactions/press.ts';
import { measure } from '../interactions/measure.ts';
import { fitText } from '../layout/text-measure.ts';
import { AXIS_PIXELS, type FlowLayout, type PlacedWait } from '../layout/flow-layout.ts';
import { flowTicks, secondsText, type PlacedRange } from '../layout/flow-scale.ts';
import { KIND_COLORS } from './FlowLines.tsx';
import type { FlowColumn } from './use-columns.ts';

const LIFELINES: Readonly<Record<FlowColumn['kind'], string>> = {
  producer: 'var(--produce)',
  broker: 'var(--isr)',
  zookeeper: 'var(--control)',
  consumer: 'var(--fetch)',
  admin: 'var(--ink-3)',
};

interface BackgroundProps {
  readonly layout: FlowLayout;
  readonly columns: readonly FlowColumn[];
  readonly downtimes: readonly FlowDowntime[];
  readonly leaderships: readonly FlowLeadership[];
  readonly height: number;
}

/** Draws the background: the time axis, lifelines and leadership intervals. */
export const FlowBackground = memo(function FlowBackground({
  layout,
  columns,
  downtimes,
  leaderships,
  height,
}: BackgroundProps) {
  const { scale, width } = layout;
  const ticks = flowTicks(scale, scale.timeAt(height - 8));
  return (
    <g aria-hidden="true">
      {ticks.map(({ atUs, y, label }) => (
        <g key={atUs}>
          <path d={`M${AXIS_PIXELS} ${y}H${width}`} stroke="var(--line)" opacity={0.6} />
          <text className="flow-tick" x={AXIS_PIXELS - 8} y={y + 4} textAnchor="end">
            {label}
          </text>
        </g>
      ))}
      {columns.map((column) => (
        <Lifeline
          key={column.id}
          x={layout.columns.get(column.id) ?? 0}
          color={LIFELINES[column.kind]}
          height={height}
          gaps={downtimes
            .filter((one) => one.host === column.id)
            .map(
              (one) => [scale.yOf(Math.max(0, one.fromUs)), one.toUs === null ? height : scale.yOf(one.toUs)] as const,
            )}
        />
      ))}
      <g clipPath="url(#flow-passed)">
        {leaderships.map((leadership) => (
          <LeadershipBar
            key={`${leadership.host} ${leadership.leaderEpoch}`}
            leadership={leadership}
            layout={layout}
            height={height}
          />
        ))}
        {layout.waits.map((placed) => (
          <Wait key={placed.wait.id} placed={placed} height={height} />
        ))}
      </g>
    </g>
  );
});

interface LifelineProps {
  readonly x: number;
  readonly color: string;
  readonly height: number;
  /** The intervals in which the process was not running. */
  readonly gaps: readonly (readonly [top: number, bottom: number])[];
}

function Lifeline({ x, color, height, gaps }: LifelineProps) {
  let alive = '';
  let dead = '';
  let at = 0;
  for (const [top, bottom] of gaps) {
    alive += `M${x} ${at}V${Math.max(at, top)}`;
    dead += `M${x} ${Math.max(at, top)}V${bottom}`;
    at = bottom;
  }
  return (
    <g>
      <path d={`${alive}M${x} ${at}V${Math.max(at, height)}`} stroke={color} strokeWidth={2} opacity={0.7} />
      {dead === '' ? null : <path d={dead} stroke="var(--dead)" strokeWidth={1.5} strokeDasharray="3 5" />}
    </g>
  );
}

/** Draws a leadership interval in gold, and striped once the leader is stale. */
function LeadershipBar({
  leadership,
  layout,
  height,
}: {
  readonly leadership: FlowLeadership;
  readonly layout: FlowLayout;
  readonly height: number;
}) {
  const x = layout.columns.get(leadership.host);
  if (x === undefined) return null;
  const top = layout.scale.yOf(Math.max(0, leadership.fromUs));
  const end = leadership.toUs === null ? height : layout.scale.yOf(leadership.toUs);
  const stale = leadership.staleFromUs === null ? end : layout.scale.yOf(leadership.staleFromUs);
  return (
    <g>
      <rect x={x - 3.5} y={top} width={7} height={Math.max(0, stale - top)} fill="var(--leader-rim)" />
      {stale < end ? (
        <rect
          x={x - 4.5}
          y={stale}
          width={9}
          height={end - stale}
          fill="url(#hatch-stale)"
          stroke="var(--stale)"
          strokeDasharray="3 2"
        />
      ) : null}
    </g>
  );
}

function Wait({ placed, height }: { readonly placed: PlacedWait; readonly height: number }) {
  const { wait, x, top, bottom } = placed;
  const color = KIND_COLORS[wait.kind];
  return (
    <rect
      x={x}
      y={top}
      width={7}
      height={Math.max(3, (bottom ?? height) - top)}
      rx={3}
      fill={color}
      fillOpacity={0.16}
      stroke={color}
      strokeWidth={1.3}
    />
  );
}

const ZIGZAG = 12;

function zigzag(width: number, y: number): string {
  let path = `M${AXIS_PIXELS} ${y}`;
  for (let x = AXIS_PIXELS; x < width; x += ZIGZAG) path += `l${ZIGZAG / 2} -4 ${ZIGZAG / 2} 4`;
  return path;
}

/** Draws a collapsed interval without events, with a summary of its messages. Clicking expands it. */
export const CollapsedInterval = memo(function CollapsedInterval({
  placed,
  width,
  onOpen,
}: {
  readonly placed: PlacedRange;
  readonly width: number;
  readonly onOpen: (atUs: number) => void;
}) {
  const strings = useStrings();
  const { range, top, bottom } = placed;
  if (range.folded === null) return null;
  const text = collapsedText(strings, range.toUs - range.fromUs, range.folded);
  const y = (top + bottom) / 2;
  return (
    <g
      className="flow-fold"
      aria-description={strings.flow.unfold}
      {...pressable(() => onOpen((range.fromUs + range.toUs) / 2))}
    >
      <rect
        className="hit"
        x={AXIS_PIXELS}
        y={top + 3}
        width={width - AXIS_PIXELS}
        height={bottom - top - 6}
        fill="var(--bg-2)"
      />
      <title>{text}</title>
      <path d={zigzag(width, top + 5)} stroke="var(--line-2)" fill="none" />
      <path d={zigzag(width, bottom - 1)} stroke="var(--line-2)" fill="none" />
      <text x={(AXIS_PIXELS + width - PLUS_PIXELS) / 2} y={y + 5} textAnchor="middle">
        {fitText(text, { size: 12 }, { width: width - AXIS_PIXELS - PLUS_PIXELS, measure })}
      </text>
      <Glyph name="plus" x={width - 26} y={y - 6} size={12} color="var(--ink-2)" />
    </g>
  );
});

/** The space for the plus icon at the right of a collapsed interval. */
const PLUS_PIXELS = 30;
const MAX_COUNTS = 3;
const SECOND_US = 1_000_000;

/** Summarises a collapsed interval, such as `3.1 s folded: 41 pings, 12 about fetching, no event`. */
function collapsedText(
  { flow, ago }: Pick<Dictionary, 'flow' | 'ago'>,
  spanUs: number,
  counts: readonly CollapsedCount[],
): string {
  const lasted = ago.seconds(secondsText(spanUs, spanUs >= SECOND_US ? SECOND_US / 10 : SECOND_US / 1000));
  const summary = counts.slice(0, MAX_COUNTS).map(({ what, count }) => flow.counts[what](count));
  return flow.folded(lasted, [...(summary.length === 0 ? [flow.foldedNothing] : summary), flow.noEvent].join(', '));
}
