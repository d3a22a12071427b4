import { unreachable } from '../../../engine/kernel/assert.ts';
import type { StoryMessage } from '../../../projection/story/story-view.ts';
import { bottomOf, clamp, rightOf, type Point, type Rect } from '../../layout/geometry.ts';
import type { LinkPath } from '../../layout/simple-layout.ts';
import type { MessageRoute } from '../motion/message-route.ts';
import type { TopicLink } from './topic-links.ts';

/** The places of the cards and of the anchors inside them, by name. An end that is scrolled out of view is missing. */
export type Ends = ReadonlyMap<string, Rect>;

export interface RoutedLink extends TopicLink {
  /** The line between the two cards. */
  readonly wire: LinkPath;
}

export interface RouteContext {
  readonly links: readonly RoutedLink[];
  readonly ends: Ends;
  /** The centre of each open lane's next slot, from the left edge of its track. */
  readonly nextSlotXs: ReadonlyMap<string, number>;
  readonly isNarrow: boolean;
}

const TRANSACTION_APIS = new Set(['InitProducerId', 'AddPartitionsToTxn', 'AddOffsetsToTxn', 'EndTxn']);
/** The distance of a link from the cards that it passes. */
const MARGIN = 12;
const TURN_SPACING = 14;
/** With more Fetch links than this, those of one client share their turn. */
const MAX_SEPARATE_FETCHES = 4;

function middleY({ y, height }: Rect): number {
  return y + height / 2;
}

function centreOf(rect: Rect): Point {
  return { x: rect.x + rect.width / 2, y: middleY(rect) };
}

/** Joins two points with a vertical line at `x`, or with one straight line if they are nearly level. */
function elbow(from: Point, x: number, to: Point): LinkPath {
  const isBetween = (x - from.x) * (to.x - x) > 0;
  return isBetween && Math.abs(from.y - to.y) < 10
    ? [{ x: from.x, y: to.y }, to]
    : [from, { x, y: from.y }, { x, y: to.y }, to];
}

/** Returns the height at which a link meets its lane or coordinator. */
function serverY({ kind, key, client }: TopicLink, card: Rect, ends: Ends): number {
  if (kind === 'fetch') return middleY(ends.get(`waiting ${key}`) ?? card);
  if (key !== null) return middleY(ends.get(`corridor ${key}`) ?? card);
  const session = kind === 'group' ? ends.get(`session ${client}`) : undefined;
  return session === undefined ? bottomOf(card) - Math.min(16, card.height / 2) : middleY(session);
}

/** Returns the height at which a link leaves its client. */
function clientY({ kind, key, client }: TopicLink, card: Rect, ends: Ends): number {
  if (kind === 'marker') return middleY(card);
  if (kind === 'fetch') return middleY(ends.get(`owned ${client} ${key}`) ?? ends.get(`owned ${client}`) ?? card);
  return bottomOf(card) - Math.min(card.height / 2, { produce: 40, group: 24, transaction: 10 }[kind]);
}

/** Routes the links through the gutters. Each link turns at a place of its own. */
export function routeLinks(links: readonly TopicLink[], ends: Ends, isNarrow: boolean): readonly RoutedLink[] {
  const fetches = links.filter(({ kind, line }) => kind === 'fetch' && line !== 'none');
  const separate = fetches.length <= MAX_SEPARATE_FETCHES ? fetches : [];
  const turnOf = (link: TopicLink): string => `${link.kind} ${link.from} ${separate.includes(link) ? link.key : ''}`;
  const turns = [...new Set(links.filter(({ from, kind }) => from !== 'producer' && kind !== 'marker').map(turnOf))];
  // Links to lanes turn nearer to the lanes than links to coordinators, which avoids most crossings.
  turns.sort((a, b) => Number(b.startsWith('fetch')) - Number(a.startsWith('fetch')));
  return links.flatMap((link) => {
    const [client, server] = [ends.get(link.from), ends.get(link.to)];
    if (client === undefined || server === undefined) return [];
    const fromY = link.from === 'producer' ? client.y + Math.min(60, client.height / 2) : clientY(link, client, ends);
    const toY = serverY(link, server, ends);
    const [left, right] = [server.x, rightOf(server)];
    if (isNarrow)
      return { ...link, wire: elbow({ x: rightOf(client), y: fromY }, right + MARGIN, { x: right, y: toY }) };
    if (client.x < right) {
      const fromX = rightOf(client) <= left ? rightOf(client) : client.x;
      return { ...link, wire: elbow({ x: fromX, y: fromY }, left - MARGIN, { x: left, y: toY }) };
    }
    const spacing = Math.min(TURN_SPACING, (client.x - right - 4 * MARGIN) / turns.length);
    const x = (right + client.x) / 2 - 4 + (turns.indexOf(turnOf(link)) - (turns.length - 1) / 2) * spacing;
    return { ...link, wire: elbow({ x: client.x, y: fromY }, x, { x: right, y: toY }) };
  });
}

/** Returns the link on which a message travels. A request for metadata takes any link between its two machines. */
function linkOf(
  { client, server, key, api, content }: StoryMessage,
  links: readonly RoutedLink[],
): RoutedLink | undefined {
  const own = links.filter((link) => link.client === client);
  switch (content.link) {
    case 'records': {
      const kind = api === 'Produce' ? 'produce' : api === 'WriteTxnMarkers' ? 'marker' : 'fetch';
      return own.find((link) => link.kind === kind && link.key === key);
    }
    case 'coordinator':
      return own.find(({ kind }) => kind === (TRANSACTION_APIS.has(api) ? 'transaction' : 'group'));
    case 'metadata':
      return own.findLast((link) => link.server === server && link.kind !== 'marker');
    case 'session':
    case 'controller':
      return undefined;
    default:
      return unreachable(content);
  }
}

/** Returns where a message of the story is drawn, or undefined if one of its machines is not on the stage. */
export function routeMessage(message: StoryMessage, context: RouteContext): MessageRoute | undefined {
  const link = linkOf(message, context.links);
  if (link === undefined) return undefined;
  return context.isNarrow
    ? { path: link.wire, isCompact: true }
    : { ...routeOnLink(message, link, context), range: rangeOf(link, context.ends) };
}

/** A gutter is narrower than a label, which then lies over the lanes. */
function rangeOf({ from, to }: RoutedLink, ends: Ends): NonNullable<MessageRoute['range']> {
  const [client, server] = [ends.get(from), ends.get(to)];
  if (client === undefined || server === undefined) return { left: 0, right: Infinity };
  return {
    left: rightOf(client) <= server.x ? rightOf(client) : 0,
    right: client.x >= rightOf(server) ? client.x : Infinity,
  };
}

function routeOnLink(
  message: StoryMessage,
  { wire, kind, key, client }: RoutedLink,
  { ends, nextSlotXs }: RouteContext,
): MessageRoute {
  if (message.content.link !== 'records') return { path: wire };
  if (kind === 'fetch') {
    const [waitingPlace, work] = [ends.get(`waiting ${key}`), ends.get(`work ${client}`)];
    return {
      path: waitingPlace === undefined ? wire : [...wire.slice(0, -1), centreOf(waitingPlace)],
      ...(waitingPlace === undefined ? {} : { waitingPlace: centreOf(waitingPlace) }),
      ...(work !== undefined && message.isResponse ? { slot: { x: work.x + 44, y: middleY(work) } } : {}),
    };
  }
  const [track, well, end] = [ends.get(`track ${key}`), ends.get(`well ${key}`), wire.at(-1)];
  if (track === undefined || well === undefined || end === undefined) return { path: wire };
  const x = clamp(track.x + (nextSlotXs.get(key ?? '') ?? 0), track.x, rightOf(track));
  const path = [...wire.slice(0, -1), { x, y: end.y }];
  if (!message.isResponse) return { path, slot: { x, y: middleY(well) } };
  // A lost response stays at the end of its path, so the path ends before a title above the track.
  const title = ends.get(`title ${key}`);
  const passesTitle = title !== undefined && rightOf(title) > track.x && rightOf(title) < x;
  return {
    path:
      message.lostUs !== null && passesTitle
        ? [
            { x: rightOf(title), y: end.y },
            { x, y: end.y },
          ]
        : path,
  };
}
