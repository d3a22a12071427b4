import type { MessageKind, MessageView } from '../../../projection/view.ts';
import type { Dictionary } from '../../i18n/en.ts';
import type { Measure } from '../../layout/text-measure.ts';
import type { Rect, Point } from '../../layout/geometry.ts';
import { zoomedRoute, routeOf, type Route } from '../../layout/routes.ts';
import type { StageLayout } from '../../layout/stage-types.ts';
import { placeTags, type PlacedTag, type TagPlace, type TagRequest } from '../../layout/tag-placement.ts';
import { pointAlong, progressOf, sliceTrack } from '../../layout/track.ts';
import { NO_ZOOM, type Zoom } from '../../layout/zoom.ts';
import { memoizedTagText } from '../shared/tag-text.ts';
import type { DrawingContext } from '../../layout/pen.ts';

/** The colours of packets, read from the tokens when the theme changes. */
export interface PacketColors {
  readonly produce: string;
  readonly fetch: string;
  readonly control: string;
  readonly dead: string;
  readonly ground: string;
  readonly tag: string;
}

/** A message as it is drawn in one frame. */
export interface DrawnPacket {
  readonly message: MessageView;
  readonly route: Route;
  readonly at: Point;
  /** The distance from the start of its route, in pixels. */
  readonly along: number;
  /** The text of its tag. */
  readonly text: string;
}

/** A message held by a cut link waits before the cut marker, which is at the middle of the route. */
const HELD_AT = 0.25;
/**
 * With reduced motion, a request rests at the middle of its route and a response slightly further on, so that they do
 * not overlap.
 */
function reducedMotionProgress({ answer }: MessageView, { track }: Route): number {
  return answer ? 0.5 + Math.min(0.25, RESPONSE_OFFSET / track.length) : 0.5;
}

const RESPONSE_OFFSET = 16;

interface PacketsInput {
  readonly layout: StageLayout;
  readonly messages: readonly MessageView[];
  readonly nowUs: number;
  readonly routes: RouteCache;
  readonly still: boolean;
  readonly strings: Dictionary['stage']['tag'];
}

/** Returns the position of each message at `nowUs`, omitting those that are not in flight or have no visible route. */
export function packetsAt(input: PacketsInput): DrawnPacket[] {
  const drawn: DrawnPacket[] = [];
  for (const message of input.messages) {
    if (!message.held && (input.nowUs < message.sentUs || input.nowUs >= message.arrivesUs)) continue;
    const route = input.routes.get(message);
    if (route === null) continue;
    const progress = message.held
      ? HELD_AT
      : input.still
        ? reducedMotionProgress(message, route)
        : progressOf(message, input.nowUs);
    const along = progress * route.track.length;
    drawn.push({
      message,
      route,
      along,
      at: pointAlong(route.track, along),
      text: memoizedTagText(message, input.strings),
    });
  }
  return drawn;
}

/** Caches routes by endpoints and message kind, since they depend only on the layout and zoom. */
export interface RouteCache {
  get(message: Pick<MessageView, 'from' | 'to' | 'kind'>): Route | null;
}

export function routeCache(layout: StageLayout, zoom: Zoom = NO_ZOOM): RouteCache {
  const known = new Map<string, Route | null>();
  return {
    get: (message) => {
      const key = `${message.from} ${message.to} ${message.kind}`;
      const before = known.get(key);
      if (before !== undefined) return before;
      const way = routeOf(layout, message.from, message.to, message.kind);
      const route = way === null || zoom === NO_ZOOM ? way : zoomedRoute(way, zoom);
      known.set(key, route);
      return route;
    },
  };
}

const WEIGHTS: Readonly<Record<MessageKind, number>> = { control: 5, data: 4, produce: 3, fetch: 2, zk: 0 };
const TAG_PAD = 14;
export const TAG_TEXT = { size: 11, bold: true } as const;

/**
 * Checks whether a message concerns the focused partition: it is a controller message, or an exchange with one of
 * `leaders`, which may include stale leaders.
 */
function concernsLeaders({ kind, answer, from, to }: MessageView, leaders: readonly string[]): boolean {
  return kind === 'control' || leaders.includes(answer ? from : to);
}

/**
 * A phone shows one partition, so this drops Produce and Fetch traffic of brokers that do not lead it, unless the
 * message is held or rejected.
 */
export function messagesInFocus(
  messages: readonly MessageView[],
  leaders: readonly string[] | null,
): readonly MessageView[] {
  if (leaders === null) return messages;
  return messages.filter(
    (one) =>
      (one.api !== 'Fetch' && one.api !== 'Produce') ||
      one.held ||
      one.label === 'refused' ||
      concernsLeaders(one, leaders),
  );
}

export interface TagOptions {
  /**
   * The leaders of the partition shown on a phone. Only their traffic gets tags, one per lane, and a packet keeps its
   * tag until it arrives.
   */
  readonly leaders?: readonly string[] | null;
  /** The bounds of cut-link labels, which tags avoid. */
  readonly texts?: readonly Rect[];
}

/** Places the tags for a frame's packets. `before` holds their previous positions. */
export function tagsFor(
  packets: readonly DrawnPacket[],
  before: ReadonlyMap<number, TagPlace>,
  measure: Measure,
  { leaders = null, texts = [] }: TagOptions = {},
): PlacedTag[] {
  const requests = packets.map((packet): TagRequest => {
    const { id, kind, label } = packet.message;
    const hasTag = kind !== 'zk' && label !== '' && (leaders === null || concernsLeaders(packet.message, leaders));
    return {
      id,
      at: packet.at,
      width: hasTag ? measure(packet.text, TAG_TEXT) + TAG_PAD : 0,
      tag: hasTag ? packet.route.tag : 'none',
      bounds: packet.route.tagBounds,
      weight: WEIGHTS[kind] + (leaders !== null && before.has(id) ? WEIGHTS.control : 0),
      before: before.get(id),
    };
  });
  return placeTags(requests, leaders === null ? { texts } : { texts, maxInLane: 1 });
}

export const TAIL_PIXELS = 46;
/** The number of steps in which a tail fades. With many packets it has only one. */
const TAIL_STEPS = { fine: 5, plain: 1, none: 0 } as const;
export type Tail = keyof typeof TAIL_STEPS;
const MAX_PACKETS_WITH_FINE_TAIL = 60;

export function tailStyle(packetCount: number, still: boolean): Tail {
  return still ? 'none' : packetCount > MAX_PACKETS_WITH_FINE_TAIL ? 'plain' : 'fine';
}

export function paintPacket(context: DrawingContext, packet: DrawnPacket, colors: PacketColors, tail: Tail): void {
  const color = packet.message.held ? colors.dead : colorOf(packet.message.kind, colors);
  if (!packet.message.held) paintTail(context, packet, { color, steps: TAIL_STEPS[tail] });
  paintShape(context, { kind: packet.message.kind, at: packet.at, color, ground: colors.ground });
}

/** Paints the tail behind a packet, thinner and fainter with distance. */
function paintTail(
  context: DrawingContext,
  packet: DrawnPacket,
  { color, steps }: { readonly color: string; readonly steps: number },
): void {
  const tail = Math.min(TAIL_PIXELS, packet.along);
  context.strokeStyle = color;
  context.lineCap = 'round';
  for (let step = 0; step < steps; step++) {
    const from = packet.along - tail + (tail * step) / steps;
    const points = sliceTrack(packet.route.track, from, from + tail / steps);
    context.globalAlpha = steps === 1 ? 0.4 : 0.1 + step * 0.17;
    context.lineWidth = 1 + step * 0.55;
    context.beginPath();
    points.forEach((point, i) => (i === 0 ? context.moveTo(point.x, point.y) : context.lineTo(point.x, point.y)));
    context.stroke();
  }
  context.globalAlpha = 1;
}

function paintShape(
  context: DrawingContext,
  packet: { kind: MessageKind; at: Point; color: string; ground: string },
): void {
  const { x, y } = packet.at;
  context.beginPath();
  switch (packet.kind) {
    case 'fetch':
      context.arc(x, y, 4.8, 0, Math.PI * 2);
      context.fillStyle = packet.ground;
      context.fill();
      context.strokeStyle = packet.color;
      context.lineWidth = 2.4;
      context.stroke();
      return;
    case 'produce':
      context.arc(x, y, 5.5, 0, Math.PI * 2);
      break;
    case 'data':
      context.moveTo(x, y - 6.4);
      context.bezierCurveTo(x + 2.2, y - 3.4, x + 4.2, y - 1.2, x + 4.2, y + 1.4);
      context.arc(x, y + 1.4, 4.2, 0, Math.PI);
      context.bezierCurveTo(x - 4.2, y - 1.2, x - 2.2, y - 3.4, x, y - 6.4);
      break;
    case 'control':
      context.moveTo(x, y - 7);
      context.lineTo(x + 7, y);
      context.lineTo(x, y + 7);
      context.lineTo(x - 7, y);
      context.closePath();
      break;
    default:
      context.roundRect(x - 4, y - 4, 8, 8, 1.5);
  }
  context.fillStyle = packet.color;
  context.fill();
  context.strokeStyle = packet.ground;
  context.lineWidth = 1.5;
  context.stroke();
}

export function paintTag(
  context: DrawingContext,
  input: { tag: PlacedTag; message: MessageView; text: string; colors: PacketColors },
): void {
  const { rect } = input.tag;
  const color = input.message.held ? input.colors.dead : colorOf(input.message.kind, input.colors);
  context.beginPath();
  context.roundRect(rect.x, rect.y, rect.width, rect.height, 9);
  context.fillStyle = input.colors.tag;
  context.fill();
  context.strokeStyle = color;
  context.lineWidth = 1.2;
  context.stroke();
  context.fillStyle = color;
  context.fillText(input.text, rect.x + TAG_PAD / 2, rect.y + 13);
}

function colorOf(kind: MessageKind, colors: PacketColors): string {
  if (kind === 'produce') return colors.produce;
  return kind === 'fetch' || kind === 'data' ? colors.fetch : colors.control;
}

const HIT_RADIUS = 12;

/** Returns the message whose tag contains the point, or else the nearest packet within reach. */
export function packetUnder(
  packets: readonly DrawnPacket[],
  tags: readonly PlacedTag[],
  at: Point,
): MessageView | null {
  const tagged = tags.find((tag) => contains(tag.rect, at));
  if (tagged !== undefined) return packets.find((packet) => packet.message.id === tagged.id)?.message ?? null;
  let nearest: DrawnPacket | null = null;
  let minDistance = HIT_RADIUS;
  for (const packet of packets) {
    const distance = Math.hypot(packet.at.x - at.x, packet.at.y - at.y);
    if (distance <= minDistance) {
      minDistance = distance;
      nearest = packet;
    }
  }
  return nearest?.message ?? null;
}

function contains(rect: Rect, at: Point): boolean {
  return at.x >= rect.x && at.x <= rect.x + rect.width && at.y >= rect.y && at.y <= rect.y + rect.height;
}
