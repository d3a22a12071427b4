import type { ControlMessage } from '../../../../projection/quorum/control-message.ts';
import type { StoryMessage } from '../../../../projection/story/story-view.ts';
import { bottomOf, rightOf, type Rect } from '../../../layout/geometry.ts';
import type { LinkPath } from '../../../layout/simple-layout.ts';
import type { MessageRoute } from '../../motion/message-route.ts';
import { controlMessageOf } from '../parts/control-label.ts';
import type { EnsembleFrame } from './ensemble-frame.ts';

/** Which machine is drawn where. */
export interface EnsemblePlaces {
  readonly frame: EnsembleFrame;
  readonly servers: readonly string[];
  /** The broker of each column. */
  readonly brokers: readonly string[];
  /** The broker whose controller has the box, while that controller works. */
  readonly controller: string | null;
}

/** How far from the left edge of a broker's card its session starts. */
export const SESSION_X = 18;

export function sessionPath({ columns }: EnsembleFrame, index: number): LinkPath | undefined {
  const { card, znode } = columns[index] ?? {};
  if (card === undefined || znode === undefined) return undefined;
  return [
    { x: card.x + SESSION_X, y: card.y },
    { x: card.x + SESSION_X, y: bottomOf(znode) },
  ];
}

/** Returns the link from the controller up to one of the znodes. All three are its broker's one session. */
export function controllerPath(frame: EnsembleFrame, znode: 'ids' | 'controllerZnode' | 'stateZnode'): LinkPath {
  const { controller, ids, form } = frame;
  const box = frame[znode];
  const x = form === 'stacked' ? rightOf(ids) - 9 : znode === 'ids' ? rightOf(ids) - 11 : box.x + box.width * 0.6;
  return [
    { x, y: controller.y },
    { x, y: bottomOf(form === 'stacked' ? ids : box) },
  ];
}

/** Returns the link between the controller, or a broker that wrongly acts as one, and a broker. */
export function brokerPath(
  { frame, brokers, controller }: EnsemblePlaces,
  from: string,
  to: string,
): LinkPath | undefined {
  const cardOf = (host: string): Rect | undefined => frame.columns[brokers.indexOf(host)]?.card;
  const [source, target] = [from === controller ? frame.controller : cardOf(from), cardOf(to)];
  if (source === undefined || target === undefined || source === target) return undefined;
  const isBelow = source.y > frame.linkY;
  const fromX = source === frame.controller ? rightOf(source) - 60 : source.x + source.width * 0.75;
  const toX = target.x + target.width / 2;
  return [
    { x: fromX, y: isBelow ? source.y : bottomOf(source) },
    { x: fromX, y: frame.linkY },
    { x: toX, y: frame.linkY },
    { x: toX, y: bottomOf(target) },
  ];
}

/** Returns the link on which a broker tries to create `/controller`. Neighbours use different heights. */
function racePath(frame: EnsembleFrame, index: number): LinkPath | undefined {
  const { columns, controllerZnode, ensemble, form } = frame;
  const card = columns[index]?.card;
  if (card === undefined || form === 'stacked') return sessionPath(frame, index);
  const lane = index % (form === 'small' ? 1 : 2);
  const [x, y] = [rightOf(card) - 14, bottomOf(ensemble) + 18 + lane * 27];
  const endX = controllerZnode.x + 20 + lane * 22;
  return [
    { x, y: card.y },
    { x, y },
    { x: endX, y },
    { x: endX, y: bottomOf(controllerZnode) },
  ];
}

export function serverPath({ servers, form }: EnsembleFrame, from: number, to: number): LinkPath | undefined {
  const [a, b] = [servers[from], servers[to]];
  if (a === undefined || b === undefined || a === b) return undefined;
  const isColumn = form === 'wide' || form === 'stacked';
  const portOf = (box: Rect, depth: number): LinkPath[number] =>
    isColumn
      ? { x: box.x - depth, y: box.y + box.height / 2 }
      : { x: box.x + box.width / 2, y: bottomOf(box) + depth * 0.7 };
  return [portOf(a, 0), portOf(a, 11), portOf(b, 11), portOf(b, 0)];
}

/** The link between the brokers has room for one label. A rejection comes first, and then the controller's request. */
export function labelledAmongBrokers(
  { brokers }: EnsemblePlaces,
  messages: readonly StoryMessage[],
): StoryMessage | undefined {
  const rankOf = (shown: StoryMessage): number => ['instruction', 'staleEpoch'].indexOf(controlMessageOf(shown).type);
  return messages
    .filter(({ isLabelled, state }) => isLabelled && state !== 'waiting')
    .filter(({ client, server }) => brokers.includes(client) && brokers.includes(server))
    .toSorted((a, b) => rankOf(b) - rankOf(a))[0];
}

/** `labelledId` is the message that `labelledAmongBrokers` chose. */
export function ensembleRoute(
  places: EnsemblePlaces,
  shown: StoryMessage,
  labelledId: string | undefined,
): MessageRoute | undefined {
  const { frame, servers, brokers } = places;
  const { client, server } = shown;
  const message = controlMessageOf(shown);
  const isAmongServers = servers.includes(client);
  const path = isAmongServers
    ? serverPath(frame, servers.indexOf(client), servers.indexOf(server))
    : servers.includes(server)
      ? pathToZooKeeper(places, brokers.indexOf(client), client, message)
      : shown.api === 'AlterPartition' || shown.api === 'ControlledShutdown'
        ? brokerPath(places, server, client)?.toReversed()
        : brokerPath(places, client, server);
  if (path === undefined) return undefined;
  const isCompact = isAmongServers || frame.form === 'stacked';
  const range = isCompact ? {} : { range: { left: 2, right: frame.width - 2 } };
  return { path, isCompact, isQuiet: brokers.includes(server) && shown.id !== labelledId, ...range };
}

function pathToZooKeeper(
  { frame, controller }: EnsemblePlaces,
  index: number,
  client: string,
  message: ControlMessage,
): LinkPath | undefined {
  const operation = 'operation' in message ? message.operation : null;
  const path = message.type === 'watch' ? message.path : operation?.path;
  if (operation?.purpose === 'claim' || (message.type === 'watch' && path === '/controller'))
    return racePath(frame, index);
  const isOfController = operation?.isOfController ?? path?.startsWith('/brokers/') === true;
  if (client !== controller || !isOfController) return sessionPath(frame, index);
  if (path?.startsWith('/brokers/ids') === true) return controllerPath(frame, 'ids');
  return controllerPath(frame, path?.startsWith('/brokers/topics') === true ? 'stateZnode' : 'controllerZnode');
}
