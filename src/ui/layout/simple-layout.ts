import { path as d3Path } from 'd3-path';
import { bottomOf, clamp, rightOf, type Point, type Rect } from './geometry.ts';

/**
 * Where the clients are: at both sides of the brokers, in one column to their left, or above and below them. In a small
 * embed they are menus above the brokers.
 */
export type SimpleForm = 'wide' | 'medium' | 'narrow' | 'small';

export function simpleFormOf(stageWidth: number, { isEmbedded = false } = {}): SimpleForm {
  if (isEmbedded && stageWidth >= 540 && stageWidth < 840) return 'small';
  return stageWidth >= 840 ? 'wide' : stageWidth >= 590 ? 'medium' : 'narrow';
}

export interface SimpleInput {
  readonly width: number;
  readonly height: number;
  readonly form: SimpleForm;
  readonly brokers: readonly { readonly host: string; readonly hasReplica: boolean }[];
  /** The broker whose card holds the waiting requests. */
  readonly leader: string | null;
  /** Whether that broker acts as the leader, so that it has a view of each log. */
  readonly hasPosts: boolean;
  /** The lines of text below each tank. */
  readonly detailRows: number;
  /** Whether there is a count of unflushed records, which needs a line of its own on a narrow card. */
  readonly hasUnflushedCount?: boolean;
  /** The most servers that a zone lists below the controller strip, if zones are drawn. */
  readonly zoneRows?: number;
  /** A list of consumers needs a wider column. */
  readonly hasSeveralConsumers?: boolean;
  /** The producers that are listed at the bottom of the producer's card. */
  readonly otherProducerCount?: number;
  /** The parts that will never be drawn, and so need no space. */
  readonly omitted?: Readonly<Record<'producer' | 'consumer' | 'strip', boolean>> | undefined;
}

/** The geometry of the Replicas view. All coordinates are relative to the top left corner of the scene. */
export interface SimpleLayout {
  readonly form: SimpleForm;
  readonly width: number;
  readonly height: number;
  /** The height below which the tanks would have too few rows, so that the stage scrolls instead. */
  readonly minHeight: number;
  readonly cards: readonly SimpleCard[];
  readonly tankRows: number;
  /** A compact footer has no icons, and a stacked one has the button below the name. */
  readonly footer: 'full' | 'compact' | 'stacked';
  /** The y positions of the links above the cards: the producer's, the consumer's, and up to two for followers. */
  readonly linkRows: readonly number[];
  /** Whether the leader's card has space for a caption above its waiting places. */
  readonly hasCaption: boolean;
  /** The clients' columns. On a narrow stage, the clients lie outside the scene and these only anchor their links. */
  readonly producer: Rect;
  readonly consumer: Rect;
  /** The space after the last card, for the label of the high watermark and the tab of the ISR. */
  readonly gutter: Rect;
  readonly strip: Rect;
}

export interface SimpleCard extends Rect {
  readonly host: string;
  readonly hasReplica: boolean;
  readonly isLeader: boolean;
  readonly tank: Rect;
  /** The leader's view of each log. Its width is 0 on other cards. */
  readonly posts: Rect;
  readonly footer: Rect;
  /** The broker's part of the controller strip. */
  readonly session: Rect;
}

/** A small embed has a row of menus above the cards, and a row of labels below them in place of the strip. */
const SMALL = { menuWidth: 170, menuHeight: 28, labelsHeight: 22 } as const;
const CAPTION_HEIGHT = 19;
const STRIP_HEIGHT = 34;
const DETAIL_ROW_HEIGHT = 17;
const FOOTER_HEIGHTS = { full: 57, compact: 57, stacked: 94 } as const;
const MIN_WIDTH_FOR_FULL_FOOTER = 200;
const MIN_WIDTH_FOR_COMPACT_FOOTER = 128;
const MAX_CARD_WIDTH = 290;
/** The leader's card needs this width for a name beside a waiting request. */
const LEADER_WIDTH = 224;
const EMPTY_WIDTHS = { min: 72, max: 130 } as const;
const CARD_PADDING = 6;
/** A lower row gets smaller text. */
const ROW_HEIGHT = 22.2;
/** With fewer, the summary and the free rows would leave one for a committed record. */
const MIN_TANK_ROWS = 5;
/** The heights that give way on a low stage. They grow together until the tanks have seven rows. */
const TIGHT = { linkRow: 17, controlGap: 10, tank: 72 } as const;
const ROOMY = { linkRow: 26, controlGap: 46, tank: 158 } as const;
const MAX_TANK_HEIGHT = 440;
const LABEL_HEIGHT = 24;
const EMPTY_CARD_HEIGHT = 112;

export function layoutSimple(input: SimpleInput): SimpleLayout {
  return input.form === 'narrow' ? stacked(input) : sideBySide(input);
}

function sideBySide(input: SimpleInput): SimpleLayout {
  const { width, form, brokers, leader } = input;
  const { producerWidth, consumerWidth, gutterWidth, lead } = columnsOf(input);
  const row = oneRow(input, {
    x: producerWidth + lead,
    width: width - producerWidth - lead - gutterWidth - consumerWidth,
  });
  const footer = footerOf(row.followerWidth);
  const footerHeight = FOOTER_HEIGHTS[footer] + detailsHeightOf(input, footer);
  const replicaCount = brokers.filter(({ hasReplica }) => hasReplica).length;
  // The rows of omitted clients keep their indexes, but lie above the scene.
  const skipped = input.omitted?.producer === true ? 1 + Number(input.omitted.consumer) : 0;
  const linkCount = 2 - skipped + clamp(replicaCount - 1, 0, 2);
  const zoneHeight = input.zoneRows === undefined ? 0 : zoneFooterHeight(input.zoneRows, row.followerWidth);
  const isSmall = form === 'small';
  const cardsTop = isSmall ? SMALL.menuHeight + 4 : 2;
  // The labels of a small embed also use the gap above the strip.
  const hasStrip = !isSmall && input.omitted?.strip !== true;
  const stripHeight = isSmall ? SMALL.labelsHeight - TIGHT.controlGap : hasStrip ? STRIP_HEIGHT : 0;
  const fixed = cardsTop + 2 * CARD_PADDING + footerHeight + stripHeight + zoneHeight;
  const heightOf = (sizes: typeof TIGHT | typeof ROOMY): number =>
    linkCount * sizes.linkRow + sizes.controlGap + sizes.tank;
  const minHeight = fixed + heightOf(TIGHT);
  const ease = clamp((input.height - minHeight) / (CAPTION_HEIGHT + heightOf(ROOMY) - heightOf(TIGHT)), 0, 1);
  const eased = (name: keyof typeof TIGHT, share: number): number =>
    Math.floor(TIGHT[name] + share * (ROOMY[name] - TIGHT[name]));
  const hasCaption = ease > 0.4 && !isSmall;
  // The links' rows grow first, until labels in adjacent rows no longer touch, and the gap above the strip grows last.
  const linkRow = Math.max(eased('linkRow', ease), Math.min(LABEL_HEIGHT, eased('linkRow', 2 * ease)));
  const [controlGap, caption] = [eased('controlGap', hasStrip ? ease ** 2 : 0), hasCaption ? CAPTION_HEIGHT : 0];
  const tankHeight = clamp(
    input.height - fixed - caption - linkCount * linkRow - controlGap,
    TIGHT.tank,
    MAX_TANK_HEIGHT,
  );
  const linkRows = Array.from(
    { length: skipped + linkCount },
    (_, i) => cardsTop + 2 + caption + Math.round((i - skipped + 0.5) * linkRow),
  );
  const top = cardsTop + CARD_PADDING + caption + linkCount * linkRow;
  const bottom = top + CARD_PADDING + tankHeight + footerHeight;
  const strip = { x: 0, y: bottom + controlGap, width, height: stripHeight };
  const cards = row.boxes.map((box): SimpleCard => {
    const isLeader = box.host === leader;
    const y = isLeader ? cardsTop : box.hasReplica ? top : bottom - EMPTY_CARD_HEIGHT;
    const pad = footer === 'full' && box.hasReplica ? 9 : 5;
    const inside = { x: box.x + pad, y: top + CARD_PADDING, width: box.width - 2 * pad, height: tankHeight };
    return {
      ...box,
      y,
      height: bottom - y,
      isLeader,
      ...tankAndPosts(inside, isLeader && input.hasPosts ? replicaCount : 0),
      footer: box.hasReplica
        ? { ...inside, y: bottomOf(inside), height: footerHeight }
        : { ...inside, y, height: bottom - y },
      session: { x: box.x, y: strip.y, width: box.width, height: STRIP_HEIGHT },
    };
  });
  const gutterX = Math.max(producerWidth + lead, ...cards.map(rightOf));
  return {
    form,
    width,
    height: bottomOf(strip) + zoneHeight,
    minHeight,
    cards,
    tankRows: Math.max(MIN_TANK_ROWS, Math.floor(tankHeight / (tankHeight < 280 ? ROW_HEIGHT : 28))),
    footer,
    linkRows,
    hasCaption,
    ...clientColumns(input, { linkRows, top, bottom: strip.y - 6 }),
    gutter: { x: gutterX, y: top, width: width - consumerWidth - gutterX, height: bottom - top },
    strip,
  };
}

function columnsOf({ width, form, hasSeveralConsumers = false, omitted }: SimpleInput) {
  if (form === 'small') return { producerWidth: 0, consumerWidth: 0, gutterWidth: CARD_PADDING, lead: CARD_PADDING };
  const isRoomy = width >= 1150;
  const minListWidth = hasSeveralConsumers ? 196 : 0;
  const share = (part: number, min: number, max: number): number => Math.round(clamp(width * part, min, max));
  const producerWidth = form === 'wide' ? share(0.162, 148, 250) : Math.max(minListWidth, share(0.26, 148, 204));
  return {
    producerWidth: form === 'wide' && omitted?.producer === true ? 0 : producerWidth,
    consumerWidth: form === 'wide' && omitted?.consumer !== true ? Math.max(minListWidth, share(0.136, 140, 230)) : 0,
    gutterWidth: isRoomy ? 116 : 92,
    /** The space between the producer's column and the first card. */
    lead: isRoomy ? 26 : form === 'medium' ? 22 : 16,
  };
}

function clientColumns(
  input: SimpleInput,
  { linkRows: [first = 0, second = 0], top, bottom }: Pick<SimpleLayout, 'linkRows'> & Record<'top' | 'bottom', number>,
): Pick<SimpleLayout, 'producer' | 'consumer'> {
  const menu = { x: 0, y: 0, width: SMALL.menuWidth, height: SMALL.menuHeight };
  if (input.form === 'small') return { producer: menu, consumer: { ...menu, x: input.width - menu.width } };
  const { producerWidth, consumerWidth } = columnsOf(input);
  const y = Math.round(first + 0.85 * (second - first));
  const column = { x: 0, y, width: producerWidth, height: bottom - y };
  if (input.form === 'medium') {
    const height = Math.min(230, Math.round(column.height / 2));
    return { producer: { ...column, height }, consumer: { ...column, y: y + height, height: column.height - height } };
  }
  // A low stage gives the consumer the space beside the followers' links.
  const consumerY = bottom - top < 260 || input.hasSeveralConsumers === true ? second + 18 : top;
  return {
    producer: column,
    consumer: { x: input.width - consumerWidth, y: consumerY, width: consumerWidth, height: bottom - consumerY },
  };
}

function detailsHeightOf({ detailRows, hasUnflushedCount }: SimpleInput, footer: SimpleLayout['footer']): number {
  const rows = detailRows + (hasUnflushedCount === true && (footer !== 'full' || detailRows < 2) ? 1 : 0);
  return rows === 0 ? 0 : rows * DETAIL_ROW_HEIGHT + 6;
}

function footerOf(cardWidth: number): SimpleLayout['footer'] {
  if (cardWidth >= MIN_WIDTH_FOR_FULL_FOOTER) return 'full';
  return cardWidth >= MIN_WIDTH_FOR_COMPACT_FOOTER ? 'compact' : 'stacked';
}

/** Spreads the cards over a range. The followers narrow before the leader does. */
function oneRow({ brokers, leader, zoneRows }: SimpleInput, range: Pick<Rect, 'x' | 'width'>) {
  const gap = zoneRows !== undefined ? 22 : range.width / brokers.length > 220 ? 20 : 10;
  const space = range.width - gap * (brokers.length - 1);
  const full = brokers.filter(({ hasReplica }) => hasReplica).length;
  const empty = brokers.length - full;
  const emptyWidth =
    zoneRows === undefined
      ? Math.min(space / brokers.length, clamp(space / (3 * full + empty), EMPTY_WIDTHS.min, EMPTY_WIDTHS.max))
      : Math.min(space / brokers.length, EMPTY_WIDTHS.max);
  const fullSpace = space - empty * emptyWidth;
  const even = Math.min(MAX_CARD_WIDTH, fullSpace / Math.max(1, full));
  const leaderWidth = Math.max(even, Math.min(LEADER_WIDTH, 1.45 * even, fullSpace - (full - 1) * EMPTY_WIDTHS.min));
  const followerWidth = full < 2 ? even : Math.min(even, (fullSpace - leaderWidth) / (full - 1));
  const widthOf = ({ host, hasReplica }: SimpleInput['brokers'][number]): number =>
    !hasReplica ? emptyWidth : host === leader ? leaderWidth : leader === null ? even : followerWidth;
  let x = range.x + (space - brokers.reduce((sum, broker) => sum + widthOf(broker), 0)) / 2;
  const boxes = brokers.map((broker) => {
    const box = { ...broker, x: Math.round(x), width: Math.floor(widthOf(broker)) };
    x += widthOf(broker) + gap;
    return box;
  });
  return { boxes, followerWidth };
}

const POST_WIDTH = 25;

/** Splits the inside of a card. The posts take at most half of it. */
function tankAndPosts(inside: Rect, postCount: number): Pick<SimpleCard, 'tank' | 'posts'> {
  const width = Math.floor(Math.min(postCount * POST_WIDTH, inside.width / 2));
  return {
    tank: { ...inside, width: inside.width - width - (postCount > 0 ? 4 : 0) },
    posts: { ...inside, x: rightOf(inside) - width, width },
  };
}

/** A narrow zone has its name above its buttons, and one server on each line. */
function zoneFooterHeight(serverCount: number, cardWidth: number): number {
  return (cardWidth >= MIN_WIDTH_FOR_FULL_FOOTER ? 31 : 48) + Math.ceil(serverCount / (cardWidth >= 236 ? 2 : 1)) * 24;
}

/** The width of the gutter in which messages travel on a narrow stage. */
export const SIDE_GUTTER = 30;
/** The space above the first card holds the high watermark's label. */
const STACKED_TOP = 30;
const OTHER_PRODUCER_HEIGHT = 22;
const STACKED = { gap: 8, footerWidth: 112, tankRows: 5, emptyHeight: 62, tabHeight: 26, sessionHeight: 22 } as const;

/** Puts each broker in a row of its own, with its name beside a short tank. */
function stacked(input: SimpleInput): SimpleLayout {
  const { width, brokers, leader, hasPosts } = input;
  const [x, cardWidth] = [SIDE_GUTTER, width - SIDE_GUTTER - CARD_PADDING];
  const tankHeight = Math.ceil(STACKED.tankRows * ROW_HEIGHT) + detailsHeightOf(input, 'stacked');
  const replicaCount = brokers.filter(({ hasReplica }) => hasReplica).length;
  const heights = brokers.map(({ hasReplica }) => (hasReplica ? tankHeight + 2 * CARD_PADDING : STACKED.emptyHeight));
  const topOf = (i: number): number => heights.slice(0, i).reduce((y, height) => y + height + STACKED.gap, STACKED_TOP);
  const gutter = { x, y: topOf(brokers.length) - 4, width: cardWidth, height: STACKED.tabHeight };
  const stripHeight = input.omitted?.strip === true ? 0 : STRIP_HEIGHT + brokers.length * STACKED.sessionHeight + 4;
  const strip = { x, y: bottomOf(gutter) + 14, width: width - x, height: stripHeight };
  const cards = brokers.map((broker, i): SimpleCard => {
    const box = { x, y: topOf(i), width: cardWidth, height: heights[i] ?? 0 };
    const footer = {
      x: x + CARD_PADDING,
      y: box.y + 2,
      width: broker.hasReplica ? STACKED.footerWidth : cardWidth - 2 * CARD_PADDING,
      height: box.height - 4,
    };
    const tankX = x + STACKED.footerWidth + 2 * CARD_PADDING;
    const inside = {
      x: tankX,
      y: box.y + CARD_PADDING,
      width: rightOf(box) - CARD_PADDING - tankX,
      height: tankHeight,
    };
    const isLeader = broker.host === leader;
    const sessionY = strip.y + STRIP_HEIGHT + i * STACKED.sessionHeight;
    return {
      ...broker,
      ...box,
      isLeader,
      ...tankAndPosts(inside, isLeader && hasPosts ? replicaCount : 0),
      footer,
      session: { ...strip, y: sessionY, height: STACKED.sessionHeight },
    };
  });
  const height = bottomOf(strip);
  return {
    form: 'narrow',
    width,
    height,
    minHeight: height,
    cards,
    tankRows: STACKED.tankRows,
    footer: 'stacked',
    linkRows: [],
    hasCaption: false,
    producer: { x, y: -50 - (input.otherProducerCount ?? 0) * OTHER_PRODUCER_HEIGHT, width: width - x, height: 50 },
    consumer: { x, y: height + 10, width: width - x, height: 50 },
    gutter,
    strip,
  };
}

/** A network link as a line through its corners, from the machine that asks to the server. */
export type LinkPath = readonly Point[];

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
    const [previous, next] = [points[i - 1], points[i + 1]];
    if (previous === undefined) path.moveTo(x, y);
    else if (next === undefined) path.lineTo(x, y);
    else {
      // Two corners share the line between them. If it is short, full arcs would overshoot it and leave a kink.
      const halves = [previous, next].map((other) => Math.hypot(other.x - x, other.y - y) / 2);
      path.arcTo(x, y, next.x, next.y, Math.min(7, ...halves));
    }
  });
  return path.toString();
}
