import type { RowLink } from '../../../projection/grid/grid-view.ts';
import type { StoryMessage } from '../../../projection/story/story-view.ts';
import type { View } from '../../../projection/view.ts';
import { bottomOf, rightOf } from '../../layout/geometry.ts';
import type { LinkPath } from '../../layout/simple-layout.ts';
import type { MessageRoute } from '../motion/message-route.ts';
import { middleOf, type GridColumn, type GridFrame } from './grid-frame.ts';
import type { GridScene } from './use-grid-scene.ts';

/** The height at which a client's link leaves its card or menu, by `producer HOST` or `consumer HOST`. */
export type ClientEnds = ReadonlyMap<string, number>;

type RoutedScene = Pick<GridScene, 'frame' | 'columns' | 'lines' | 'plan' | 'selected'>;

/** The distance of a client's link from the middle of the cell, so that producers and consumers end apart. */
const CLIENT_OFFSET = 14;

export function sessionX(frame: GridFrame, column: GridColumn): number {
  return frame.heads === 'full' ? column.x + 19 : middleOf(column);
}

/** Returns the heights of the selected row's cells and of the lanes above and below them, if it is in view. */
export function lanesOf({ lines, plan, selected }: RoutedScene) {
  const line = lines.find(({ id }) => id === selected);
  if (line === undefined) return undefined;
  const top = line.y + (line.height - plan.cellHeight) / 2;
  const bottom = top + plan.cellHeight;
  return { top, bottom, over: top - plan.laneGap, under: bottom + plan.laneGap };
}

/** Returns a link of the selected row, from the machine that asks. Clients run above the cells, and followers below. */
export function pathOfLink(scene: RoutedScene, ends: ClientEnds, link: Omit<RowLink, 'isLive'>): LinkPath | undefined {
  const { frame, columns } = scene;
  const { role, host, server } = link;
  const lanes = lanesOf(scene);
  const [from, to] = [host, server].map((one) => columns.find((column) => column.host === one));
  if (lanes === undefined || to === undefined) return undefined;
  const { top, bottom, over, under } = lanes;
  if (role === 'follower')
    return from === undefined || from === to
      ? undefined
      : [
          { x: middleOf(from), y: bottom },
          { x: middleOf(from), y: under },
          { x: middleOf(to), y: under },
          { x: middleOf(to), y: bottom },
        ];
  const y = ends.get(`${role} ${host}`);
  if (y === undefined) return undefined;
  const side = role === 'producer' ? -1 : 1;
  const edgeX = role === 'producer' ? frame.grid.x : rightOf(frame.grid);
  const x = middleOf(to) + side * Math.min(CLIENT_OFFSET, to.width / 6);
  const inRow = [
    { x, y: over },
    { x, y: top },
  ];
  if (frame.form === 'phone') return [{ x: edgeX, y: over }, ...inRow];
  const gutterX = edgeX + side * (frame.clients === 'cards' ? 14 : 7);
  const cardX = role === 'producer' ? rightOf(frame.producers) : frame.readers.x;
  return [{ x: frame.clients === 'menus' ? edgeX : cardX, y }, { x: gutterX, y }, { x: gutterX, y: over }, ...inRow];
}

/** Returns where Cluster draws a message, or undefined if it does not draw its link. */
export function routeMessage(
  scene: RoutedScene,
  ends: ClientEnds,
  view: View,
  message: StoryMessage,
): MessageRoute | undefined {
  const { link } = message.content;
  const route =
    link === 'session' || link === 'controller'
      ? controlRoute(scene, view, message)
      : rowRoute(scene, ends, view, message);
  // Every follower and consumer loses a Fetch with the leader, and their labels would cover its row. So would a lost
  // response, which shares its place with a lost request.
  const isMinorLoss = message.state === 'lost' && (message.content.kind === 'fetch' || message.isResponse);
  const isCompact = scene.frame.cells === 'icons' || isMinorLoss;
  return route !== undefined && isCompact ? { ...route, isCompact: true } : route;
}

function rowRoute(scene: RoutedScene, ends: ClientEnds, view: View, message: StoryMessage): MessageRoute | undefined {
  const { client, server, content, api, key, isLabelled, state } = message;
  // A client asks any broker for metadata, and no line leads there for a quiet message to follow.
  if (content.link === 'records' ? key !== scene.selected : content.link !== 'metadata' || !isLabelled)
    return undefined;
  const isFollower = view.brokers.some(({ host }) => host === client);
  const writes = api === 'Produce' || (content.link === 'metadata' && ends.has(`producer ${client}`));
  const role = isFollower ? 'follower' : writes ? 'producer' : 'consumer';
  const path = pathOfLink(scene, ends, { role, host: client, server });
  if (path === undefined || isFollower) return path && { path, lane: 'below' };
  const { grid, columnsX } = scene.frame;
  // The lane passes the names of the row and its topic, which a lost message must not rest on.
  const left = state === 'lost' ? columnsX : grid.x - 10;
  const route = { path, lane: 'above', range: { left, right: rightOf(grid) + 10 } } as const;
  const corner = path.at(-2);
  const canWait = api === 'Produce' && corner !== undefined && (isLabelled || state === 'lost');
  return canWait ? { ...route, waitingPlace: { x: corner.x - 20, y: corner.y } } : route;
}

function controlRoute(
  { frame, columns }: RoutedScene,
  view: View,
  { client, server }: StoryMessage,
): MessageRoute | undefined {
  const [from, to] = [client, server].map((one) => columns.find(({ host }) => host === one));
  if (from === undefined || frame.strip.height === 0) return undefined;
  const [x, y] = [sessionX(frame, from), bottomOf(frame.grid)];
  // In ZooKeeper mode the controller is a broker, and only ZooKeeper itself is in the strip.
  if (view.run.mode === 'kraft' || !view.brokers.some(({ host }) => host === server))
    return {
      path: [
        { x, y },
        { x, y: frame.strip.y },
      ],
    };
  if (to === undefined) return undefined;
  const [toX, laneY] = [sessionX(frame, to), (y + frame.strip.y) / 2];
  return {
    path: [
      { x, y },
      { x, y: laneY },
      { x: toX, y: laneY },
      { x: toX, y },
    ],
  };
}
