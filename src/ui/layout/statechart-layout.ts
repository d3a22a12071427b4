import type { TransitionTable } from '../../projection/controller/controller-view.ts';
import type { Point, Rect } from './geometry.ts';

/** The layout of a state machine diagram. */
export interface StatechartLayout {
  readonly width: number;
  readonly height: number;
  readonly states: readonly PlacedState[];
  readonly edges: readonly PlacedEdge[];
}

export interface PlacedState extends Rect {
  readonly name: string;
  /** True if the state has a self-transition. */
  readonly repeats: boolean;
}

export interface PlacedEdge {
  readonly from: string;
  readonly to: string;
  readonly points: readonly Point[];
}

const BOX_HEIGHT = 36;
const ROW_GAP = 16;
const STEP = BOX_HEIGHT + ROW_GAP;
/** The distance from the boxes to the first lane, and between lanes. */
const LANES = { first: 20, apart: 12 } as const;
/** The offset from the middle of a side, so that incoming and outgoing arrows never overlap. */
const PORT_OFFSET = 7;
/** Corners are chamfered, so that joining a lane looks different from crossing it. */
const CORNER = 5;

/** A transition between two row indexes. */
interface Move {
  readonly from: number;
  readonly to: number;
}

/**
 * Lays out the states in one column, so that no arrow passes behind one. Neighbours are joined directly. Other arrows
 * run down on the left and up on the right, in one lane per target state.
 */
export function layoutStatechart<State extends string>(chart: TransitionTable<State>, width: number): StatechartLayout {
  const names = Object.keys(chart.states) as State[];
  const targets = (name: State): State[] => [...new Set(Object.values(chart.states[name].on) as State[])];
  const order = [chart.initial, ...names.filter((name) => name !== chart.initial)];
  const edges = names.flatMap((from) =>
    targets(from)
      .filter((to) => to !== from)
      .map((to) => ({ from, to, move: { from: order.indexOf(from), to: order.indexOf(to) } })),
  );
  const moves = edges.map((edge) => edge.move);
  const lanes = {
    down: lanesOf(moves.filter(({ from, to }) => to > from + 1)),
    up: lanesOf(moves.filter(({ from, to }) => to < from - 1)),
  };
  const margin = Math.max(width / 5, LANES.first + (Math.max(lanes.down.length, lanes.up.length) - 1) * LANES.apart);
  const column = { x: Math.round(margin), width: width - 2 * Math.round(margin) };
  return {
    width,
    height: order.length * STEP - ROW_GAP,
    states: names.map((name) => ({
      name,
      ...column,
      y: order.indexOf(name) * STEP,
      height: BOX_HEIGHT,
      repeats: targets(name).includes(name),
    })),
    edges: edges.map(({ from, to, move }) => ({
      from,
      to,
      points: edgePoints(move, column, move.to > move.from ? lanes.down : lanes.up),
    })),
  };
}

/** Returns the target rows from the innermost lane outwards, so that short arrows nest inside long ones. */
function lanesOf(moves: readonly Move[]): number[] {
  const reach = (row: number): number =>
    Math.max(...moves.filter(({ to }) => to === row).map(({ from }) => Math.abs(from - row)));
  return [...new Set(moves.map(({ to }) => to))].toSorted((a, b) => reach(a) - reach(b) || a - b);
}

function edgePoints({ from, to }: Move, column: Pick<Rect, 'x' | 'width'>, lanes: readonly number[]): Point[] {
  const down = Math.sign(to - from);
  const besideMiddle = (by: number): number => column.x + column.width / 2 - down * by;
  const heightIn = (row: number, ahead: number): number => row * STEP + BOX_HEIGHT / 2 + down * ahead;
  if (Math.abs(to - from) === 1)
    return [heightIn(from, BOX_HEIGHT / 2), heightIn(to, -BOX_HEIGHT / 2)].map((y) => ({
      x: besideMiddle(PORT_OFFSET),
      y,
    }));
  const wall = column.width / 2;
  const lane = wall + LANES.first + lanes.indexOf(to) * LANES.apart;
  return [
    { x: besideMiddle(wall), y: heightIn(from, PORT_OFFSET) },
    { x: besideMiddle(lane - CORNER), y: heightIn(from, PORT_OFFSET) },
    { x: besideMiddle(lane), y: heightIn(from, PORT_OFFSET + CORNER) },
    { x: besideMiddle(lane), y: heightIn(to, -PORT_OFFSET - CORNER) },
    { x: besideMiddle(lane - CORNER), y: heightIn(to, -PORT_OFFSET) },
    { x: besideMiddle(wall), y: heightIn(to, -PORT_OFFSET) },
  ];
}
