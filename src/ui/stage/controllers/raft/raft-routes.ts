import { rightOf, type Point, type Rect } from '../../../layout/geometry.ts';
import type { LinkPath } from '../../../layout/simple-layout.ts';
import type { MessageRoute } from '../../motion/message-route.ts';
import { REQUEST_ROWS, type RaftFrame } from './raft-frame.ts';

/** Who asks: a controller by its position, the brokers, or the user through a broker. */
export type Asker = number | 'brokers' | 'change';

/** A narrower card has no room for the names beside the waiting requests. */
const MIN_WIDTH_FOR_NAMES = 226;

const WAITING_HALF_WIDTH = 64;
const LANE_GAP = 26;

/** Whether the rows of the leader's card say whose requests wait there. */
export function hasNames({ form }: RaftFrame, card: Rect): boolean {
  return form !== 'small' && card.width >= MIN_WIDTH_FOR_NAMES;
}

/** Returns the positions of the other controllers that share each row of the leader's card. */
export function standbyRowsOf({ nodes, form }: RaftFrame, leaderIndex: number): readonly (readonly number[])[] {
  const others = nodes.map((_, i) => i).filter((i) => i !== leaderIndex);
  if (form === 'small') return others.length === 0 ? [] : [others];
  const [left, right] = [others.filter((i) => i < leaderIndex), others.filter((i) => i > leaderIndex)];
  if (left.length > 0 && right.length > 0) return [left, right];
  // The farthest controllers have the higher row, so that the links do not cross.
  const half = Math.ceil(others.length / 2);
  const rows = left.length > 0 ? [left.slice(0, half), left.slice(half)] : [right.slice(-half), right.slice(0, -half)];
  return rows.filter((row) => row.length > 0);
}

/** Returns the link from an asker to the controller at a position, or undefined if that is the asker itself. */
export function raftRoute(frame: RaftFrame, asker: Asker, index: number): MessageRoute | undefined {
  const server = frame.nodes[index];
  if (server === undefined || asker === index) return undefined;
  if (frame.form === 'stacked') return { path: inGutter(frame, asker, server.card), isCompact: true };
  if (server.posts !== null) return toLeader(frame, asker, index);
  if (typeof asker === 'number' && frame.nodes[asker]?.posts !== null)
    return { path: toLeader(frame, index, asker).path.toReversed() };
  const isRightward = typeof asker === 'number' && asker < index;
  const y =
    typeof asker === 'number' ? laneOf(frame, Math.abs(asker - index), isRightward) : rowOf(frame, asker, index);
  const end = { x: portOf(server.card, typeof asker === 'number' ? (isRightward ? 0.3 : 0.6) : 0.85), y: frame.top };
  return { path: [...startOf(frame, asker, y, isRightward ? 0.72 : 0.42), { x: end.x, y }, end] };
}

function toLeader(frame: RaftFrame, asker: Asker, index: number): MessageRoute {
  const card = frame.nodes[index]?.card ?? frame.gutter;
  const y = rowOf(frame, asker, index);
  const isFromRight = typeof asker === 'number' ? asker > index : asker === 'brokers' || frame.form !== 'wide';
  // A request waits on the side that it comes from, so that its link crosses no name.
  const atSide = isFromRight ? rightOf(card) - 8 - WAITING_HALF_WIDTH : card.x + 8 + WAITING_HALF_WIDTH;
  const waitingPlace = { x: hasNames(frame, card) ? atSide : card.x + card.width / 2, y };
  return { path: [...startOf(frame, asker, y, isFromRight ? 0.72 : 0.28), waitingPlace], waitingPlace, lane: 'above' };
}

function rowOf(frame: RaftFrame, asker: Asker, leaderIndex: number): number {
  if (asker === 'change') return REQUEST_ROWS[0];
  if (asker === 'brokers') return REQUEST_ROWS[1];
  return REQUEST_ROWS[2 + standbyRowsOf(frame, leaderIndex).findIndex((row) => row.includes(asker))] ?? REQUEST_ROWS[2];
}

/** Two candidates ask each other at once, so each direction has a lane of its own. */
function laneOf({ top, form }: RaftFrame, distance: number, isRightward: boolean): number {
  const lane = (2 * (distance - 1) + (isRightward ? 0 : 1)) % (form === 'small' ? 3 : 4);
  return top - 15 - lane * LANE_GAP;
}

function portOf(card: Rect, share: number): number {
  return Math.round(card.x + card.width * share);
}

/** Returns the start of a link, up to where it runs horizontally at a height. */
function startOf(frame: RaftFrame, asker: Asker, y: number, share: number): LinkPath {
  const { change, observers, form, top } = frame;
  if (asker === 'change') return [{ x: form === 'wide' ? rightOf(change) : change.x, y }];
  const from: Point =
    asker === 'brokers'
      ? { x: form === 'wide' ? portOf(observers, 0.5) : rightOf(observers) - 10, y: observers.y }
      : { x: portOf(frame.nodes[asker]?.card ?? observers, share), y: top };
  return [from, { x: from.x, y }];
}

function inGutter(frame: RaftFrame, asker: Asker, server: Rect): LinkPath {
  const from =
    typeof asker === 'number'
      ? (frame.nodes[asker]?.card ?? server)
      : frame[asker === 'change' ? 'change' : 'observers'];
  const x = typeof asker === 'number' ? 20 : 9;
  const [fromY, toY] = [from.y + Math.min(22, from.height / 2), server.y + (typeof asker === 'number' ? 46 : 76)];
  return [
    { x: from.x, y: fromY },
    { x, y: fromY },
    { x, y: toY },
    { x: server.x, y: toY },
  ];
}
