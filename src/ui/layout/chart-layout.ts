import type { Chart } from '../../projection/controller/controller-view.ts';
import type { Point, Rect } from './geometry.ts';

/** Where the states and transitions of a chart stand. */
export interface ChartLayout {
  readonly width: number;
  readonly height: number;
  readonly states: readonly PlacedState[];
  readonly edges: readonly PlacedEdge[];
}

export interface PlacedState extends Rect {
  readonly name: string;
  /** It may be entered again from itself. */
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
/** From the boxes to the first lane beside them, and from lane to lane. */
const LANES = { first: 20, apart: 12 } as const;
/** From the middle of a side, so that what leaves a state and what enters it never share a line. */
const APART = 7;
/** Corners are cut, so that a way that joins a lane differs from one that crosses it. */
const CORNER = 5;

/** A transition, by the rows of its states. */
interface Move {
  readonly from: number;
  readonly to: number;
}

/**
 * States in one column, so that no arrow passes behind one. Neighbours are joined directly; other ways run down at the left and up at the right, in one
 * lane for each state that they lead to.
 */
export function layoutChart<State extends string>(chart: Chart<State>, width: number): ChartLayout {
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
      points: wayOf(move, column, move.to > move.from ? lanes.down : lanes.up),
    })),
  };
}

/** The rows that are led to, from the innermost lane out: short ways lie within long ones. */
function lanesOf(moves: readonly Move[]): number[] {
  const reach = (row: number): number =>
    Math.max(...moves.filter(({ to }) => to === row).map(({ from }) => Math.abs(from - row)));
  return [...new Set(moves.map(({ to }) => to))].toSorted((a, b) => reach(a) - reach(b) || a - b);
}

function wayOf({ from, to }: Move, column: Pick<Rect, 'x' | 'width'>, lanes: readonly number[]): Point[] {
  const down = Math.sign(to - from);
  const besideMiddle = (by: number): number => column.x + column.width / 2 - down * by;
  const heightIn = (row: number, ahead: number): number => row * STEP + BOX_HEIGHT / 2 + down * ahead;
  if (Math.abs(to - from) === 1)
    return [heightIn(from, BOX_HEIGHT / 2), heightIn(to, -BOX_HEIGHT / 2)].map((y) => ({ x: besideMiddle(APART), y }));
  const wall = column.width / 2;
  const lane = wall + LANES.first + lanes.indexOf(to) * LANES.apart;
  return [
    { x: besideMiddle(wall), y: heightIn(from, APART) },
    { x: besideMiddle(lane - CORNER), y: heightIn(from, APART) },
    { x: besideMiddle(lane), y: heightIn(from, APART + CORNER) },
    { x: besideMiddle(lane), y: heightIn(to, -APART - CORNER) },
    { x: besideMiddle(lane - CORNER), y: heightIn(to, -APART) },
    { x: besideMiddle(wall), y: heightIn(to, -APART) },
  ];
}
