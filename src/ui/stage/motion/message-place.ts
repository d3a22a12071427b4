import type { StoryMessage } from '../../../projection/story/story-view.ts';
import { clamp, type Point } from '../../layout/geometry.ts';
import type { LinkPath } from '../../layout/simple-layout.ts';
import type { MessageRoute } from './message-route.ts';

/** The share of a trip after which the message stays at its destination while its records drop into their slot. */
const DROP_FROM = 0.78;
const CLEAR_SHARE = 0.25;
/** The room for the arrowhead, between a label and the card at either end. */
const END_GAP = 12;

export interface MessagePlace {
  readonly at: Point;
  readonly heading: 'left' | 'right' | 'up' | 'down';
  /** The length of the link behind it. */
  readonly trail: number;
  /** Where its records are once they have left it. */
  readonly cargoAt: Point | null;
}

interface Drawing {
  /** The size of its label, which must not cover the cards at the ends of the link. */
  readonly size: { readonly width: number; readonly height: number };
  readonly hasCargo: boolean;
  /** With reduced motion, a message stands halfway until it arrives. */
  readonly isStill: boolean;
}

/** Returns a route's path from the sender to the receiver. */
export function pathOf({ isResponse }: StoryMessage, { path }: MessageRoute): LinkPath {
  return isResponse ? path.toReversed() : path;
}

/** Returns where a message is at a time. A lost message stays where it failed. */
export function placeOf(message: StoryMessage, route: MessageRoute, nowUs: number, drawing: Drawing): MessagePlace {
  const { sentUs, arrivesUs, lostUs, state, isResponse } = message;
  const path = pathOf(message, route);
  const shareAt = (atUs: number): number => clamp((atUs - sentUs) / Math.max(1, arrivesUs - sentUs), 0, 1);
  const hasWaited = state === 'waiting' || (state === 'lost' && lostUs !== null && lostUs > arrivesUs);
  if (hasWaited && route.waitingPlace !== undefined)
    return { at: route.waitingPlace, heading: 'right', trail: 0, cargoAt: null };
  const share = state === 'travelling' && drawing.isStill ? 0.5 : shareAt(Math.min(nowUs, lostUs ?? Infinity));
  const slot = drawing.hasCargo && lostUs === null && !drawing.isStill ? route.slot : undefined;
  const legs = legsOf(path);
  const length = legs.reduce((sum, leg) => sum + leg.length, 0);
  const gapAt = (leg: Leg | undefined, isAtServer: boolean): number => {
    const end = route.path.at(-1);
    const endsWhereItWaits =
      route.waitingPlace !== undefined && end !== undefined && distance(route.waitingPlace, end) < 2;
    // A message that the server never received stops before it.
    if (
      leg === undefined ||
      drawing.size.width === 0 ||
      (isAtServer && endsWhereItWaits && (isResponse || lostUs === null || hasWaited || lostUs > arrivesUs))
    )
      return 0;
    const half = (isHorizontal(leg) ? drawing.size.width : drawing.size.height) / 2 + END_GAP;
    return isAtServer && endsWhereItWaits ? 2 * half + END_GAP : half;
  };
  const [first, last] = [gapAt(legs[0], isResponse), gapAt(legs.at(-1), !isResponse)];
  const [from, to] = first + last > length ? [length / 2, length / 2] : [first, length - last];
  const trail = from + (to - from) * eased(slot === undefined ? share : share / DROP_FROM);
  const { at: onLink, heading } = along(legs, trail) ?? { at: path[0] ?? { x: 0, y: 0 }, heading: 'right' };
  const { left = -Infinity, right = Infinity } = route.range ?? {};
  const at = { x: clamp(onLink.x, left + drawing.size.width / 2, right - drawing.size.width / 2), y: onLink.y };
  const isDropping = slot !== undefined && share > DROP_FROM;
  return {
    at,
    heading,
    trail,
    // The records appear clear of the label, which would otherwise be covered.
    cargoAt: isDropping
      ? between(at, slot, CLEAR_SHARE + (1 - CLEAR_SHARE) * eased((share - DROP_FROM) / (1 - DROP_FROM)))
      : null,
  };
}

export interface Leg {
  readonly from: Point;
  readonly to: Point;
  readonly length: number;
}

export function legsOf(path: LinkPath): readonly Leg[] {
  return path
    .slice(1)
    .map((to, i) => ({ from: path[i] ?? to, to, length: distance(path[i] ?? to, to) }))
    .filter(({ length }) => length > 0);
}

function along(legs: readonly Leg[], length: number): Pick<MessagePlace, 'at' | 'heading'> | null {
  let left = length;
  for (const leg of legs) {
    if (left <= leg.length || leg === legs.at(-1)) {
      const { from, to } = leg;
      const heading = isHorizontal(leg) ? (to.x > from.x ? 'right' : 'left') : to.y > from.y ? 'down' : 'up';
      return { at: between(from, to, left / leg.length), heading };
    }
    left -= leg.length;
  }
  return null;
}

export function isHorizontal({ from, to }: Leg): boolean {
  return Math.abs(to.x - from.x) >= Math.abs(to.y - from.y);
}

function distance(a: Point, b: Point): number {
  return Math.hypot(b.x - a.x, b.y - a.y);
}

function between(from: Point, to: Point, share: number): Point {
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

function eased(share: number): number {
  return (1 - Math.cos(Math.PI * clamp(share, 0, 1))) / 2;
}
