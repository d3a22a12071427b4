import { path as d3Path } from 'd3-path';
import { clamp, type Point, type Rect, bottomOf } from './geometry.ts';

/** Where the clients are: at both sides of the brokers, in one column to their left, or above and below them. */
export type SimpleForm = 'wide' | 'medium' | 'narrow';

export function simpleFormOf(stageWidth: number): SimpleForm {
  return stageWidth >= 840 ? 'wide' : stageWidth >= 620 ? 'medium' : 'narrow';
}

export interface SimpleInput {
  readonly width: number;
  readonly height: number;
  readonly isNarrow: boolean;
  readonly brokers: readonly { readonly host: string; readonly hasReplica: boolean }[];
  /** The lines of text below each tank. */
  readonly detailRows: number;
  /** The height of the zones' heads above this area, if it has zones. */
  readonly headHeight?: number;
}

/** The geometry of the area between the producer and the consumer in Simple. */
export interface SimpleLayout {
  readonly width: number;
  readonly height: number;
  /** The height below which the tanks would have too few rows, so that the stage scrolls instead. */
  readonly minHeight: number;
  /** The height at which a link meets a client's card. */
  readonly portY: number;
  readonly cards: readonly SimpleCard[];
  /** The space beside the cards for links. The right gutter also holds the label of the high watermark. */
  readonly gutters: { readonly left: number; readonly right: number };
  /** The tank's position within its card, and its number of record rows. */
  readonly tank: { readonly top: number; readonly height: number; readonly rows: number };
  /** A compact header has no icons, and a stacked one has the button below the name. */
  readonly header: 'full' | 'compact' | 'stacked';
  /** The y positions of the network lanes, or null if the cards are in several rows and have no lanes. */
  readonly lanes: { readonly replication: number; readonly clients: number } | null;
}

export interface SimpleCard extends Rect {
  readonly host: string;
  readonly hasReplica: boolean;
  /** The margin at each side of the tank. */
  readonly pad: number;
}

const MIN_TANK_HEIGHT = 90;
const MAX_CARD_HEIGHT = 560;
const NARROW_CARD_HEIGHT = 316;
const EMPTY_CARD_HEIGHT = 168;
const MAX_CARD_WIDTH = 280;
const MIN_WIDTH_FOR_FULL_HEADER = 200;
const MIN_WIDTH_FOR_COMPACT_HEADER = 136;
const HEADER_HEIGHTS = { full: 86, compact: 78, stacked: 116, narrow: 140 } as const;
const MIN_NARROW_CARD_WIDTH = 104;
/** The width of a broker without a replica, relative to one with a replica. */
const EMPTY_WEIGHT = 0.5;
const MIN_EMPTY_WIDTH = 76;
const DETAIL_ROW_HEIGHT = 18;
/** A lower area moves the network lanes closer together. */
const MIN_HEIGHT_FOR_WIDE_LANES = 420;
const ZONE_GAP = 14;
const PORT_Y = 64;

export function layoutSimple(input: SimpleInput): SimpleLayout {
  const { width, isNarrow, brokers, detailRows } = input;
  const gap = isNarrow
    ? 6
    : input.headHeight !== undefined
      ? ZONE_GAP
      : brokers.length > 4 || width < 700
        ? 8
        : clamp(Math.floor(width / 38), 10, 24);
  const columns = isNarrow ? Math.max(1, Math.floor((width + gap) / (MIN_NARROW_CARD_WIDTH + gap))) : brokers.length;
  const rowCount = Math.max(1, Math.ceil(brokers.length / columns));
  const lane = isNarrow || input.height >= MIN_HEIGHT_FOR_WIDE_LANES ? 22 : 15;
  const lanesHeight = rowCount > 1 ? 0 : (isNarrow ? lane : 2 * lane) + 10;
  const row = oneRow(input, gap);
  // A phone's buttons are too tall for a one-line header.
  const header = isNarrow ? 'stacked' : headerOf(Math.max(0, ...row.map((box) => box.width)));
  const top = HEADER_HEIGHTS[isNarrow ? 'narrow' : header];
  const frameHeight = top + (header === 'full' ? 14 : 6) + detailRows * DETAIL_ROW_HEIGHT;
  const height = isNarrow
    ? NARROW_CARD_HEIGHT
    : clamp(input.height - lanesHeight, frameHeight + MIN_TANK_HEIGHT, MAX_CARD_HEIGHT);
  const boxes = rowCount === 1 ? row.map((box) => ({ ...box, y: 0, height })) : severalRows(input, columns, gap);
  const cards = brokers.map((broker, i): SimpleCard => {
    const box = boxes[i] ?? { x: 0, y: 0, width: 0, height: 0 };
    return { ...broker, ...box, pad: box.width < MIN_WIDTH_FOR_FULL_HEADER ? 5 : 14 };
  });
  const tankHeight = height - frameHeight;
  return {
    width,
    height: Math.max(0, ...cards.map(bottomOf)) + lanesHeight,
    minHeight: frameHeight + MIN_TANK_HEIGHT + lanesHeight,
    cards,
    portY: Math.max(16, PORT_Y - (input.headHeight ?? 0)),
    gutters: guttersOf(input),
    tank: {
      top,
      height: tankHeight,
      rows: Math.max(4, Math.floor(tankHeight / (header !== 'full' || tankHeight < 280 ? 22.5 : 30))),
    },
    header,
    lanes: rowCount > 1 ? null : { replication: height + lane, clients: height + 2 * lane },
  };
}

function headerOf(cardWidth: number): SimpleLayout['header'] {
  if (cardWidth >= MIN_WIDTH_FOR_FULL_HEADER) return 'full';
  return cardWidth >= MIN_WIDTH_FOR_COMPACT_HEADER ? 'compact' : 'stacked';
}

function guttersOf({ width, isNarrow, brokers }: SimpleInput): SimpleLayout['gutters'] {
  if (isNarrow) return { left: 0, right: 0 };
  return width > 760 && brokers.length <= 4 ? { left: 48, right: 128 } : { left: 24, right: 92 };
}

/** Spreads the cards between the gutters. */
function oneRow(input: SimpleInput, gap: number): { readonly x: number; readonly width: number }[] {
  const { width, brokers } = input;
  const { left, right } = guttersOf(input);
  const space = width - left - right - gap * (brokers.length - 1);
  const full = brokers.filter(({ hasReplica }) => hasReplica).length;
  const empty = brokers.length - full;
  const share = space / (full + EMPTY_WEIGHT * empty);
  const emptyWidth = Math.min(
    MAX_CARD_WIDTH / 2,
    space / brokers.length,
    input.headHeight === undefined ? Math.max(MIN_EMPTY_WIDTH, share * EMPTY_WEIGHT) : Infinity,
  );
  const fullWidth = Math.min(MAX_CARD_WIDTH, (space - empty * emptyWidth) / Math.max(1, full));
  let x = left + (space - full * fullWidth - empty * emptyWidth) / 2;
  return brokers.map(({ hasReplica }) => {
    const box = { x: Math.round(x), width: Math.floor(hasReplica ? fullWidth : emptyWidth) };
    x += box.width + gap;
    return box;
  });
}

/** Puts the brokers with a replica in the first rows, and the others in short rows below them. */
function severalRows({ width, brokers }: SimpleInput, columns: number, gap: number): Rect[] {
  const hosting = brokers.filter(({ hasReplica }) => hasReplica);
  const others = brokers.filter(({ hasReplica }) => !hasReplica);
  return brokers.map((broker) => {
    const [group, top, height] = broker.hasReplica
      ? [hosting, 0, NARROW_CARD_HEIGHT]
      : [others, Math.ceil(hosting.length / columns) * (NARROW_CARD_HEIGHT + gap), EMPTY_CARD_HEIGHT];
    const i = group.indexOf(broker);
    return {
      x: ((i % columns) * (width + gap)) / columns,
      y: top + Math.floor(i / columns) * (height + gap),
      width: (width + gap) / columns - gap,
      height,
    };
  });
}

/** A network link as a line through its corners, in the direction in which records move. */
export type LinkPath = readonly Point[];

/** Returns where the clients' links meet the leader: on a side without followers, so that they cross no other link. */
function clientPortsOf(
  { cards }: SimpleLayout,
  leader: SimpleCard,
): { readonly produce: number; readonly fetch: number } {
  const hasFollower = (side: -1 | 1): boolean =>
    cards.some(({ x, hasReplica }) => hasReplica && Math.sign(x - leader.x) === side);
  const [produce, fetch] = !hasFollower(-1) ? [0.18, 0.34] : hasFollower(1) ? [0.25, 0.75] : [0.66, 0.82];
  return { produce: leader.x + leader.width * produce, fetch: leader.x + leader.width * fetch };
}

/** Returns the link from the producer at the left edge to the leader. */
export function produceLink(layout: SimpleLayout, leader: SimpleCard): LinkPath {
  const { cards, lanes } = layout;
  const start = { x: 0, y: layout.portY };
  if (leader === cards[0] || lanes === null) return [start, { x: leader.x, y: layout.portY }];
  const x = clientPortsOf(layout, leader).produce;
  return [
    start,
    { x: 14, y: layout.portY },
    { x: 14, y: lanes.clients },
    { x, y: lanes.clients },
    { x, y: leader.height },
  ];
}

/** Returns the link from the leader to a follower, below the cards. */
export function replicationLink(laneY: number, leader: SimpleCard, follower: SimpleCard): LinkPath {
  const [from, to] = [leader.x + leader.width / 2, follower.x + follower.width / 2];
  return [
    { x: from, y: leader.height },
    { x: from, y: laneY },
    { x: to, y: laneY },
    { x: to, y: follower.height },
  ];
}

/** Returns the link from the replica that it reads to the consumer at the right edge. */
export function fetchLink(layout: SimpleLayout, laneY: number, leader: SimpleCard): LinkPath {
  const { width } = layout;
  const [from, turn] = [clientPortsOf(layout, leader).fetch, width - 14];
  return [
    { x: from, y: leader.height },
    { x: from, y: laneY },
    { x: turn, y: laneY },
    { x: turn, y: layout.portY },
    { x: width, y: layout.portY },
  ];
}

/** Returns the point at a fraction of a link's length. */
export function pointAlong(path: LinkPath, fraction: number): Point {
  const legs = path.slice(1).map((to, i) => ({ from: path[i] ?? to, to }));
  const lengthOf = ({ from, to }: (typeof legs)[number]): number => Math.hypot(to.x - from.x, to.y - from.y);
  let left = clamp(fraction, 0, 1) * legs.reduce((sum, leg) => sum + lengthOf(leg), 0);
  for (const leg of legs) {
    const share = left / lengthOf(leg);
    if (share <= 1)
      return { x: leg.from.x + (leg.to.x - leg.from.x) * share, y: leg.from.y + (leg.to.y - leg.from.y) * share };
    left -= lengthOf(leg);
  }
  return path.at(-1) ?? { x: 0, y: 0 };
}

/** Returns the SVG path of a link with rounded corners. */
export function linkOutline(points: LinkPath): string {
  const path = d3Path();
  points.forEach(({ x, y }, i) => {
    const next = points[i + 1];
    if (i === 0) path.moveTo(x, y);
    else if (next === undefined) path.lineTo(x, y);
    else path.arcTo(x, y, next.x, next.y, 7);
  });
  return path.toString();
}
