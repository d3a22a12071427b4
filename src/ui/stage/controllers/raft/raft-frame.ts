import type { Size } from '../../../interactions/use-size.ts';
import { bottomOf, clamp, rightOf, type Rect } from '../../../layout/geometry.ts';

/** `wide` has the election and the observers beside the tanks, and `medium` below them. An embed is `small`. */
export type RaftForm = 'wide' | 'medium' | 'small' | 'stacked';

export interface NodeFrame {
  /** The leader's card reaches up over the requests that wait there. */
  readonly card: Rect;
  readonly tank: Rect;
  /** Only the leader has posts. */
  readonly posts: Rect | null;
  readonly foot: Rect;
}

/** The place of every part of the KRaft close-up. */
export interface RaftFrame {
  readonly form: RaftForm;
  readonly width: number;
  readonly height: number;
  readonly nodes: readonly NodeFrame[];
  /** The top of the cards other than the leader's. */
  readonly top: number;
  readonly levelCount: number;
  readonly change: Rect;
  readonly meanwhile: Rect;
  /** The place of the high watermark's label. */
  readonly gutter: Rect;
  readonly election: Rect;
  readonly observers: Rect;
  readonly recordLine: Rect | null;
}

export interface RaftContent {
  readonly nodeCount: number;
  /** The position of the leader among the nodes, or -1. */
  readonly leaderIndex: number;
  readonly postCount: number;
}

/** The rows of the leader's card: the admin request, the brokers, and two for the other controllers. */
export const REQUEST_ROWS = [33, 59, 85, 111] as const;

const GAP = 12;
const PADDING = 9;
const FOOT_HEIGHT = 60;
const LEVEL_HEIGHT = 24;
const ELECTION_WIDTH = 204;
const OBSERVERS_WIDTH = 172;
const GUTTER_WIDTH = 120;
const MIN_WIDE_CARD = 236;
const MIN_CARD = 150;
const MAX_CARD = 340;

export function raftFrame(size: Size, content: RaftContent, isEmbedded: boolean): RaftFrame {
  const margin = size.width >= 1200 ? Math.max(24, (size.width - 1560) / 2) : 8;
  const cardWidth = (others: number): number => (size.width - 2 * margin - others + GAP) / content.nodeCount - GAP;
  const wide = cardWidth(ELECTION_WIDTH + GAP + GUTTER_WIDTH + OBSERVERS_WIDTH);
  if (wide >= MIN_WIDE_CARD && size.height >= 400) return inColumns('wide', size, content, { margin, width: wide });
  const form = isEmbedded && size.height < 420 ? 'small' : 'medium';
  const width = cardWidth(form === 'small' ? GUTTER_WIDTH - 20 : GUTTER_WIDTH + 8);
  return width >= MIN_CARD && size.width >= 560
    ? inColumns(form, size, content, { margin, width })
    : stacked(size, content);
}

function inColumns(
  form: Exclude<RaftForm, 'stacked'>,
  size: Size,
  { nodeCount, leaderIndex, postCount }: RaftContent,
  cards: { readonly margin: number; readonly width: number },
): RaftFrame {
  const { margin } = cards;
  const [isWide, isSmall] = [form === 'wide', form === 'small'];
  const width = Math.floor(Math.min(MAX_CARD, cards.width));
  const inner = size.width - 2 * margin;
  const top = isSmall ? 102 : 126;
  const [lineHeight, bottomHeight] = [isSmall ? 0 : isWide ? 40 : 34, isWide ? 0 : 70];
  const freeHeight = size.height - top - lineHeight - bottomHeight - 4 - PADDING - FOOT_HEIGHT;
  const levelCount = clamp(Math.floor(freeHeight / LEVEL_HEIGHT), isSmall ? 4 : 5, 12);
  const tankHeight = clamp(freeHeight, levelCount * (isSmall ? 20 : LEVEL_HEIGHT), levelCount * 30);
  const bottom = top + PADDING + tankHeight + FOOT_HEIGHT;
  const left = isWide ? margin + ELECTION_WIDTH + GAP : margin;
  const right = isWide ? size.width - margin - OBSERVERS_WIDTH : size.width - margin;
  const rowWidth = nodeCount * (width + GAP) - GAP;
  const x = Math.round(left + Math.max(0, right - left - rowWidth - GUTTER_WIDTH - 8) / 2);
  const nodes = Array.from({ length: nodeCount }, (_, i): NodeFrame => {
    const card = { x: x + i * (width + GAP), y: top, width, height: bottom - top };
    const area = { x: card.x + PADDING, y: top + PADDING, width: width - 2 * PADDING, height: tankHeight };
    const foot = { ...area, y: bottomOf(area), height: FOOT_HEIGHT };
    if (i !== leaderIndex) return { card, tank: area, posts: null, foot };
    return { card: { ...card, y: 1, height: bottom - 1 }, foot, ...withPosts(area, postCount) };
  });
  const gutter = { x: x + rowWidth, y: top, width: right - x - rowWidth, height: bottom - top };
  const below = { x: margin, y: bottom + 6, width: inner, height: bottomHeight - 6 };
  const electionWidth = Math.round(inner * (isSmall ? 0.58 : 0.52));
  const lineY = bottom + bottomHeight + 6;
  const buttonWidth = isSmall ? 94 : 112;
  return {
    form,
    width: size.width,
    height: bottom + bottomHeight + lineHeight + 2,
    nodes,
    top,
    levelCount,
    change: isWide
      ? { x: margin, y: REQUEST_ROWS[0] - 16, width: ELECTION_WIDTH, height: 32 }
      : { x: size.width - margin - buttonWidth, y: 6, width: buttonWidth, height: 40 },
    meanwhile: isWide
      ? { x: left, y: 0, width: size.width - margin - left, height: 20 }
      : { x: margin, y: 0, width: inner - buttonWidth - 8, height: isSmall ? 34 : 20 },
    gutter,
    election: isWide
      ? { x: margin, y: top, width: ELECTION_WIDTH, height: bottom - top }
      : { ...below, width: electionWidth },
    observers: isWide
      ? { x: right, y: top, width: OBSERVERS_WIDTH, height: bottom - top }
      : { ...below, x: margin + electionWidth + 6, width: inner - electionWidth - 6 },
    recordLine: isSmall ? null : { x: margin, y: lineY, width: inner, height: lineHeight - 6 },
  };
}

function withPosts(area: Rect, postCount: number): Pick<NodeFrame, 'tank' | 'posts'> {
  const width = Math.round(Math.min(postCount * 27, area.width * (postCount > 3 ? 0.6 : 0.45)));
  return { tank: { ...area, width: area.width - width - 5 }, posts: { ...area, x: rightOf(area) - width, width } };
}

function stacked({ width }: Size, { nodeCount, leaderIndex, postCount }: RaftContent): RaftFrame {
  const x = 34;
  const inner = width - x - 8;
  let bottom = 0;
  const next = (height: number): Rect => {
    const box = { x, y: bottom + 6, width: inner, height };
    bottom = bottomOf(box);
    return box;
  };
  const change = next(44);
  const gutter = next(34);
  const nodes = Array.from({ length: nodeCount }, (_, i): NodeFrame => {
    const card = next(134);
    const foot = { x: x + 6, y: card.y + 4, width: 118, height: card.height - 10 };
    const area = { x: rightOf(foot) + 6, y: card.y + 6, width: inner - foot.width - 20, height: 120 };
    return { card, foot, ...(i === leaderIndex ? withPosts(area, postCount) : { tank: area, posts: null }) };
  });
  const [election, observers, recordLine] = [next(124), next(118), next(108)];
  return {
    form: 'stacked',
    width,
    height: bottom + 8,
    nodes,
    top: gutter.y,
    levelCount: 5,
    change,
    meanwhile: { ...gutter, y: gutter.y - 2, height: gutter.height + 6 },
    gutter,
    election,
    observers,
    recordLine,
  };
}
