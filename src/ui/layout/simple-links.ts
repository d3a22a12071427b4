import { bottomOf, rightOf, type Point, type Rect } from './geometry.ts';
import { SIDE_GUTTER, type LinkPath, type SimpleCard, type SimpleLayout } from './simple-layout.ts';

/** A machine that sends requests to a replica: one of the clients, or the broker of a card. */
export type Requester = 'producer' | 'consumer' | SimpleCard;

/** The link of a requester to a replica. */
export interface ReplicaLink {
  readonly path: LinkPath;
  /** The centre of a request that waits at the replica. */
  readonly waitingPlace: Point;
  /** The index of the link's row. Requesters with the same row share a waiting place. */
  readonly row: number;
  readonly isFromLeft: boolean;
}

/** Half the width of a waiting request, with its margin. */
const WAITING_INSETS = { produce: 52, fetch: 76 } as const;
const GUTTER_X = SIDE_GUTTER / 2 - 4;

/**
 * Returns the row of each follower's link. The link that spans more gets the upper row, so that links do not cross. Of
 * more than two followers, the slowest has a row to itself.
 */
export function followerRows({ cards }: SimpleLayout, slowest: string | undefined): ReadonlyMap<string, number> {
  const leaderAt = cards.findIndex(({ isLeader }) => isLeader);
  const distanceOf = (card: SimpleCard): number => Math.abs(cards.indexOf(card) - leaderAt);
  const followers = cards
    .filter(({ hasReplica, isLeader }) => hasReplica && !isLeader)
    .toSorted((a, b) => distanceOf(b) - distanceOf(a) || b.x - a.x);
  const alone = (followers.length > 2 ? followers.find(({ host }) => host === slowest) : undefined) ?? followers[0];
  const [own, shared] = alone === followers[0] ? [2, 3] : [3, 2];
  return new Map(followers.map((card) => [card.host, card === alone ? own : shared]));
}

/** Returns the link to a replica. It ends at a waiting place in the leader's card, and at the top edge of any other card. */
export function replicaLink(
  layout: SimpleLayout,
  rows: ReadonlyMap<string, number>,
  from: Requester,
  to: SimpleCard,
): ReplicaLink {
  const row = from === 'producer' ? 0 : from === 'consumer' ? 1 : (rows.get(from.host) ?? 2);
  const box = typeof from === 'string' ? layout[from] : from;
  const isFromLeft = box.x < to.x;
  if (layout.form === 'narrow') {
    const y = to.y + 22 + 24 * row;
    return { path: downTheGutter(box.y + 22, y), waitingPlace: { x: SIDE_GUTTER - 10, y }, row, isFromLeft };
  }
  const y = layout.linkRows[row] ?? layout.linkRows.at(-1) ?? 0;
  const start = startOf(layout, from, { y, isFromLeft });
  if (!to.isLeader) {
    const x = Math.round(to.x + to.width * (from === 'producer' ? 0.3 : 0.7));
    const waitingPlace = { x: to.x + to.width / 2, y: to.y + (from === 'producer' ? -14 : 8) };
    return { path: [...start, { x, y }, { x, y: to.y }], waitingPlace, row, isFromLeft };
  }
  const inset = Math.min(to.width / 2, WAITING_INSETS[from === 'producer' ? 'produce' : 'fetch']);
  // Followers that share a row share its waiting place, which is on the side of the first.
  const waitsAtLeft = (layout.cards.find(({ host }) => rows.get(host) === row) ?? box).x < to.x;
  const waitingPlace = { x: waitsAtLeft ? to.x + inset : rightOf(to) - inset, y };
  return { path: [...start, waitingPlace], waitingPlace, row, isFromLeft };
}

/** Returns the corners from a requester to its row. */
function startOf(
  layout: SimpleLayout,
  from: Requester,
  { y, isFromLeft }: { readonly y: number; readonly isFromLeft: boolean },
): LinkPath {
  const box = typeof from === 'string' ? layout[from] : from;
  if (typeof from !== 'string' && from.isLeader) return [{ x: isFromLeft ? rightOf(box) : box.x, y }];
  if (from === 'consumer' && layout.form === 'medium') {
    const [x, portY] = [rightOf(box) + 9, box.y + 22];
    return [
      { x: rightOf(box), y: portY },
      { x, y: portY },
      { x, y },
    ];
  }
  const x = Math.round(box.x + box.width / 2);
  return [
    { x, y: y > box.y ? bottomOf(box) : box.y },
    { x, y },
  ];
}

function downTheGutter(fromY: number, toY: number): LinkPath {
  return [
    { x: SIDE_GUTTER, y: fromY },
    { x: GUTTER_X, y: fromY },
    { x: GUTTER_X, y: toY },
    { x: SIDE_GUTTER, y: toY },
  ];
}

/** A narrower part of the strip has no space for a waiting request beside the ring of the session. */
const MIN_WIDTH_FOR_WAITING = 160;
const METADATA_WAITING_INSET = 68;

/** Returns the link of a broker to the strip: for its heartbeats, or for its Fetch of the metadata log. */
export function stripLink(layout: SimpleLayout, card: SimpleCard, link: 'session' | 'controller'): LinkPath {
  const { session } = card;
  if (layout.form === 'narrow') return downTheGutter(bottomOf(card) - 14, session.y + session.height / 2);
  const x = Math.round(link === 'session' ? card.x + card.width / 4 : metadataX(session));
  return [
    { x, y: bottomOf(card) },
    { x, y: session.y },
  ];
}

/** Returns where a broker's Fetch of the metadata log waits, if there is space for it. */
export function metadataWaitingPlace({ form }: SimpleLayout, { session }: SimpleCard): Point | undefined {
  return form === 'narrow' || session.width < MIN_WIDTH_FOR_WAITING
    ? undefined
    : { x: metadataX(session), y: session.y + session.height / 2 };
}

function metadataX(session: Rect): number {
  return rightOf(session) - Math.min(METADATA_WAITING_INSET, session.width / 3);
}

/** Returns the link between a broker and the broker that is the controller in ZooKeeper mode. */
export function brokerLink(layout: SimpleLayout, [from, to]: readonly [SimpleCard, SimpleCard]): LinkPath {
  if (layout.form === 'narrow') return downTheGutter(bottomOf(from) - 14, bottomOf(to) - 36);
  const [fromX, toX] = [metadataX(from.session), metadataX(to.session) - (from === to ? 30 : 0)];
  const y = Math.round((bottomOf(from) + layout.strip.y) / 2) + 3;
  return [
    { x: fromX, y: bottomOf(from) },
    { x: fromX, y },
    { x: toX, y },
    { x: toX, y: bottomOf(to) },
  ];
}
