import { useMemo } from 'react';
import type { TransitionTable } from '../../../projection/controller/controller-view.ts';
import { layoutStatechart, type PlacedEdge, type PlacedState } from '../../layout/statechart-layout.ts';
import { SvgText } from '../../components/SvgText.tsx';
import { usePanelStrings } from '../../context/playground-context.tsx';

interface StateChartProps<State extends string> {
  /** True if the chart tracks a single item, so counts are hidden. */
  readonly isSingleItem?: boolean;
  readonly chart: TransitionTable<State>;
  readonly counts: Readonly<Record<State, number>>;
  /** The states of the focused partition, with the brokers whose replicas are in each. */
  readonly ringed: Readonly<Record<string, string>>;
  /** The most recent transition. */
  readonly last?: { readonly from: string; readonly to: string } | null;
}

const WIDTH = 292;

/** Draws one of the engine's state machines and highlights the occupied states. */
export function StateChart<State extends string>({
  chart,
  counts,
  ringed,
  isSingleItem = false,
  last = null,
}: StateChartProps<State>) {
  const strings = usePanelStrings();
  const layout = useMemo(() => layoutStatechart(chart, WIDTH), [chart]);
  const isLast = (edge: PlacedEdge): boolean => edge.from === last?.from && edge.to === last.to;
  // Arrows share lanes, so the highlighted one is drawn last.
  const edges = layout.edges.toSorted((a, b) => Number(isLast(a)) - Number(isLast(b)));
  const label = layout.states.map(({ name }) => strings.controller.stateAria(name, counts[name as State])).join(', ');
  return (
    <svg
      className="state-chart"
      viewBox={`-2 -2 ${layout.width + 4} ${layout.height + 4}`}
      role="img"
      aria-label={label}
    >
      <defs>
        <marker
          id="chart-arrow"
          viewBox="0 0 8 8"
          refX={7}
          refY={4}
          markerWidth={9}
          markerHeight={9}
          markerUnits="userSpaceOnUse"
          orient="auto"
        >
          <path d="M0 .8 7 4 0 7.2z" fill="var(--line-2)" />
        </marker>
      </defs>
      {edges.map((edge) => (
        <path
          key={`${edge.from} ${edge.to}`}
          d={pathOf(edge)}
          fill="none"
          stroke={isLast(edge) ? 'var(--accent)' : 'var(--line-2)'}
          strokeWidth={isLast(edge) ? 2.5 : 1}
          markerEnd="url(#chart-arrow)"
        />
      ))}
      {layout.states.map((state) => (
        <State
          key={state.name}
          state={state}
          count={counts[state.name as State]}
          isSingleItem={isSingleItem}
          brokers={ringed[state.name] ?? null}
        />
      ))}
    </svg>
  );
}

function pathOf({ points }: PlacedEdge): string {
  return points.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x} ${y}`).join('');
}

interface StateProps {
  readonly state: PlacedState;
  readonly count: number;
  readonly isSingleItem: boolean;
  readonly brokers: string | null;
}

function State({ state, count, isSingleItem, brokers }: StateProps) {
  const strings = usePanelStrings();
  const isOccupied = count > 0;
  return (
    <g>
      <title>{state.name}</title>
      <rect
        x={state.x}
        y={state.y}
        width={state.width}
        height={state.height}
        rx={8}
        fill={isOccupied ? 'var(--control-soft)' : 'var(--bg-2)'}
        stroke={brokers !== null ? 'var(--focus)' : isOccupied ? 'var(--control)' : 'var(--line)'}
        strokeWidth={brokers !== null ? 2 : 1}
      />
      <SvgText
        x={state.x + (isSingleItem ? 6 : 9)}
        y={state.y + (brokers === null || brokers === '' ? 22 : 15)}
        text={shortName(state.name)}
        size={11}
        bold={isOccupied}
        color={isOccupied ? 'var(--ink)' : 'var(--ink-3)'}
        maxWidth={state.width - (isSingleItem ? 8 : isOccupied ? 34 : 14)}
      />
      {brokers === null || brokers === '' ? null : (
        <SvgText
          x={state.x + 9}
          y={state.y + 29}
          text={strings.controller.brokersInState(brokers)}
          size={11}
          color="var(--ink-2)"
          maxWidth={state.width - 34}
        />
      )}
      <SvgText
        x={state.x + state.width - 8}
        y={state.y + 22}
        text={isOccupied && !isSingleItem ? String(count) : ''}
        size={13}
        bold
        anchor="end"
        color="var(--control)"
      />
    </g>
  );
}

/** Removes the subject from a state name, since the chart's title has it. */
function shortName(name: string): string {
  return name.replace(/(Partition|Replica)$/, '').replace(/^Replica/, '');
}
