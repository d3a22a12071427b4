import type { MessageKind } from '../../projection/view.ts';
import { bottomOf, rightOf, type Point, type Rect } from './geometry.ts';
import type { PlacedCard, StageLayout } from './stage-types.ts';
import { CARD_EDGE, TAG_HEIGHT } from './tag-placement.ts';
import { reverseTrack, transformTrack, trackThrough, type Track } from './track.ts';
import type { Zoom } from './zoom.ts';

/** The path between two machines and where a packet's tag may be placed. */
export interface Route {
  readonly track: Track;
  /** `above` puts the tag over a short route, and `beside` puts it before or after the packet in its lane. */
  readonly tag: 'above' | 'beside' | 'none';
  /** The bounds that tags must stay within. */
  readonly tagBounds: Rect | null;
}

const MIN_GUTTER_FOR_TAGS = 44;

/** Returns the route of a message, or null if the stage does not show it. */
export function routeOf(layout: StageLayout, from: string, to: string, kind: MessageKind): Route | null {
  const cardFrom = cardOf(layout, from);
  const cardTo = cardOf(layout, to);
  if (cardFrom !== null && cardTo !== null)
    return kind === 'control' || kind === 'zk'
      ? controlRoute(layout, cardFrom, cardTo)
      : replicationRoute(layout, cardFrom, cardTo);
  const serverFrom = isServer(layout, from);
  const serverTo = isServer(layout, to);
  if (serverFrom && serverTo) return ensembleRoute(layout, from, to);
  if (cardFrom !== null && serverTo) return sessionRoute(layout, cardFrom, 'up');
  if (cardTo !== null && serverFrom) return sessionRoute(layout, cardTo, 'down');
  if (cardTo !== null) return clientRoute(layout, from, cardTo);
  if (cardFrom !== null) return backwards(clientRoute(layout, to, cardFrom));
  return null;
}

/** Applies the zoom to a route. The path scales but the tags do not. */
export function zoomedRoute(route: Route, { k, x, y }: Zoom): Route {
  const track = transformTrack(route.track, (point) => ({ x: point.x * k + x, y: point.y * k + y }));
  if (route.tagBounds === null) return { ...route, track };
  const { tagBounds: space } = route;
  const lineY = route.tag === 'above' ? (route.track.points[0]?.y ?? 0) : space.y + space.height / 2;
  return {
    ...route,
    track,
    tagBounds: {
      x: space.x * k + x,
      y: lineY * k + y - (lineY - space.y),
      width: space.width * k,
      height: space.height,
    },
  };
}

function cardOf(layout: StageLayout, host: string): PlacedCard | null {
  return layout.cards.find((card) => card.host === host) ?? null;
}

/** On a phone the strip represents all ZooKeeper servers. */
function isServer(layout: StageLayout, host: string): boolean {
  return (
    layout.servers.some((server) => server.host === host) ||
    (layout.form === 'phone' && layout.serverHosts.includes(host))
  );
}

function backwards(route: Route | null): Route | null {
  return route === null ? null : { ...route, track: reverseTrack(route.track) };
}

/** A lane contains only tracks, so a tag may be placed anywhere along it, even past its own route. */
function laneRoute(layout: StageLayout, corners: readonly Point[], laneY: number, radius?: number): Route {
  const xs = [...corners.map((corner) => corner.x), ...layout.cards.flatMap((card) => [card.x, rightOf(card)])];
  const left = Math.min(...xs);
  return {
    track: trackThrough(corners, radius),
    tag: 'beside',
    tagBounds: { x: left, y: laneY - TAG_HEIGHT / 2, width: Math.max(...xs) - left, height: TAG_HEIGHT },
  };
}

/**
 * Routes between neighbours across their gutter, with one lane per direction, and between other brokers through the
 * lanes below their row.
 */
function replicationRoute(layout: StageLayout, from: PlacedCard, to: PlacedCard): Route | null {
  if (haveGutter(layout, from, to)) return gutterRoute(layout, from, to);
  const upper = Math.min(from.row, to.row);
  const lanes = layout.lanes[upper]?.brokers ?? [];
  const laneY = lanes[from.brokerId < to.brokerId ? 0 : lanes.length - 1];
  if (laneY === undefined) return null;
  // A single lane carries both directions on one track.
  if (lanes.length === 1 && from.brokerId > to.brokerId) return backwards(replicationRoute(layout, to, from));
  if (layout.form === 'phone') return busRoute(layout, busPort(from), to);
  const portOut = { x: Math.round(from.x + from.width * 0.42), y: from.row > upper ? from.y : bottomOf(from) };
  const portIn = { x: Math.round(to.x + to.width * 0.58), y: to.row > upper ? to.y : bottomOf(to) };
  return laneRoute(layout, [portOut, { x: portOut.x, y: laneY }, { x: portIn.x, y: laneY }, portIn], laneY);
}

const MIN_GUTTER = 30;

/** Returns whether two cards are neighbours with space between them for their link. */
export function haveGutter(layout: StageLayout, a: PlacedCard, b: PlacedCard): boolean {
  return layout.form === 'wide' && layout.gap >= MIN_GUTTER && a.row === b.row && Math.abs(a.column - b.column) === 1;
}

/** The positions of the two gutter lanes, as fractions of the tank height. */
const GUTTER_RIGHTWARDS = 0.34;
const GUTTER_LEFTWARDS = 0.6;

function gutterRoute(layout: StageLayout, from: PlacedCard, to: PlacedCard): Route {
  const rightwards = from.x < to.x;
  const y = gutterY(layout, from, rightwards);
  const start = { x: rightwards ? rightOf(from) : from.x, y };
  const end = { x: rightwards ? to.x : rightOf(to), y };
  const left = Math.min(start.x, end.x);
  const space = { x: left - CARD_EDGE, y: y - TAG_HEIGHT - 9, width: layout.gap + 2 * CARD_EDGE, height: TAG_HEIGHT };
  return {
    track: trackThrough([start, end]),
    tag: layout.gap >= MIN_GUTTER_FOR_TAGS ? 'above' : 'none',
    tagBounds: space,
  };
}

export function gutterY(layout: StageLayout, card: PlacedCard, rightwards: boolean): number {
  return Math.round(
    card.y + layout.card.tankTop + layout.card.tankHeight * (rightwards ? GUTTER_RIGHTWARDS : GUTTER_LEFTWARDS),
  );
}

/** Routes controller traffic through the lane above the target's row. */
function controlRoute(layout: StageLayout, from: PlacedCard, to: PlacedCard): Route | null {
  const out = Math.round(from.x + from.width * (from.brokerId < to.brokerId ? 0.7 : 0.5));
  const into = Math.round(to.x + to.width * (from.brokerId < to.brokerId ? 0.5 : 0.7));
  const lower = Math.max(from.row, to.row);
  const laneY = lower === 0 ? layout.controlLaneY : layout.lanes[lower - 1]?.brokers[0];
  if (laneY === undefined) return null;
  const start = { x: out, y: from.row < lower ? bottomOf(from) : from.y };
  const end = { x: into, y: to.row < lower ? bottomOf(to) : to.y };
  return laneRoute(layout, [start, { x: out, y: laneY }, { x: into, y: laneY }, end], laneY);
}

/** Routes a ZooKeeper session straight up to the strip, or through the gutter from the second row. */
export function sessionRoute(layout: StageLayout, card: PlacedCard, direction: 'up' | 'down'): Route {
  const corners = sessionCorners(layout, card);
  const track = trackThrough(direction === 'up' ? corners.slice().reverse() : corners);
  return { track, tag: 'none', tagBounds: null };
}

function sessionCorners(layout: StageLayout, card: PlacedCard): Point[] {
  const top = bottomOf(layout.strip);
  const x = Math.round(card.x + (layout.form === 'phone' ? 30 : 24));
  if (card.row === 0)
    return [
      { x, y: top },
      { x, y: card.y },
    ];
  const isPhone = layout.form === 'phone';
  const channel = Math.round(card.column === 0 ? card.x - (isPhone ? 5 : 12) : card.x - layout.gap / 2);
  const laneY = card.y - (isPhone ? 5 : 10);
  return [
    { x: channel, y: top },
    { x: channel, y: laneY },
    { x, y: laneY },
    { x, y: card.y },
  ];
}

export function ensembleRoute(layout: StageLayout, from: string, to: string): Route | null {
  const start = layout.servers.find((server) => server.host === from);
  const end = layout.servers.find((server) => server.host === to);
  if (start === undefined || end === undefined) return null;
  const rightwards = start.x < end.x;
  const out = start.x + start.width * (rightwards ? 0.62 : 0.38);
  const into = end.x + end.width * (rightwards ? 0.38 : 0.62);
  const y = layout.ensembleLaneY + (rightwards ? 0 : 5);
  return {
    track: trackThrough([
      { x: out, y: layout.strip.y },
      { x: out, y },
      { x: into, y },
      { x: into, y: layout.strip.y },
    ]),
    tag: 'none',
    tagBounds: null,
  };
}

/** Routes a client through a channel beside its column and its lane below the broker's row. */
function clientRoute(layout: StageLayout, host: string, to: PlacedCard): Route | null {
  const producer = layout.left.boxes.findIndex((box) => box.host === host);
  const producerBox = layout.left.boxes[producer];
  const lanes = layout.lanes[to.row];
  if (lanes === undefined) return null;
  if (layout.form === 'phone') return lineRoute(layout, host, to);
  if (producerBox !== undefined)
    return leftRoute(layout, { box: producerBox, lane: producer % lanes.producers.length }, to);
  const admin = layout.admins.find((box) => box.host === host);
  if (admin !== undefined) return leftRoute(layout, { box: admin, lane: lanes.producers.length - 1 }, to);
  const consumer = layout.right.boxes.findIndex((box) => box.host === host);
  const consumerBox = layout.right.boxes[consumer];
  return consumerBox === undefined
    ? null
    : rightRoute(layout, { box: consumerBox, lane: consumer % lanes.consumers.length }, to);
}

/** Routes a client on a phone, where clients are in a row below the lane. */
function lineRoute(layout: StageLayout, host: string, to: PlacedCard): Route | null {
  const box = [...layout.left.boxes, ...layout.right.boxes].find((one) => one.host === host);
  return box === undefined ? null : busRoute(layout, clientBusPort(layout, box), to);
}

/** Four larger corners meeting would look like the controller's diamond. */
const BUS_CORNER = 3;

/**
 * Routes through the phone's single bus below the brokers. Each machine has one connection to it, so no lines cross.
 */
function busRoute(layout: StageLayout, start: Point, to: PlacedCard): Route | null {
  const laneY = layout.lanes[to.row]?.brokers[0];
  if (laneY === undefined) return null;
  const port = busPort(to);
  return laneRoute(
    layout,
    start.x === port.x ? [start, port] : [start, { x: start.x, y: laneY }, { x: port.x, y: laneY }, port],
    laneY,
    BUS_CORNER,
  );
}

export function busPort(card: PlacedCard): Point {
  return { x: Math.round(card.x + card.width / 2), y: bottomOf(card) };
}

/** The width of a client box's rounded corner. */
const CLIENT_CORNER = 14;

/** Returns a client's bus port, directly below a broker's if possible so that the link is straight. */
export function clientBusPort({ cards }: StageLayout, box: Rect): Point {
  const above = cards
    .map(busPort)
    .find(({ x }) => Math.abs(x - box.x - box.width / 2) <= box.width / 2 - CLIENT_CORNER);
  return { x: above?.x ?? Math.round(box.x + box.width / 2), y: box.y };
}

interface ClientSlot {
  readonly box: Rect;
  readonly lane: number;
}

/** Upper boxes use the inner channel and upper lane, so that routes nest without crossing. */
function leftRoute(layout: StageLayout, slot: ClientSlot, to: PlacedCard): Route | null {
  const lanes = layout.lanes[to.row]?.producers ?? [];
  const laneY = lanes[slot.lane];
  if (laneY === undefined) return null;
  const start = clientPort(slot.box, 'right');
  const channel = start.x + 14 + (lanes.length - 1 - slot.lane) * 14;
  const port = { x: Math.round(to.x + to.width * 0.24) + slot.lane * 10, y: bottomOf(to) };
  return laneRoute(
    layout,
    [start, { x: channel, y: start.y }, { x: channel, y: laneY }, { x: port.x, y: laneY }, port],
    laneY,
  );
}

function rightRoute(layout: StageLayout, slot: ClientSlot, to: PlacedCard): Route | null {
  const lanes = layout.lanes[to.row]?.consumers ?? [];
  const laneY = lanes[slot.lane];
  if (laneY === undefined) return null;
  const start = clientPort(slot.box, 'left');
  const channel = start.x - 14 - (lanes.length - 1 - slot.lane) * 14;
  const port = { x: Math.round(to.x + to.width * 0.8) - slot.lane * 10, y: bottomOf(to) };
  return laneRoute(
    layout,
    [start, { x: channel, y: start.y }, { x: channel, y: laneY }, { x: port.x, y: laneY }, port],
    laneY,
  );
}

export function clientPort(box: Rect, side: 'left' | 'right'): Point {
  return { x: side === 'right' ? rightOf(box) : box.x, y: Math.round(box.y + Math.min(box.height / 2, 64)) };
}
