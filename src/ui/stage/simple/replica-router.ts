import { brokerByHost } from '../../../app/store/selectors.ts';
import { committedOffsetOf, highWatermarkOf } from '../../../projection/committed.ts';
import { replicaOn } from '../../../projection/lookup.ts';
import type { StoryMessage } from '../../../projection/story/story-view.ts';
import type { View } from '../../../projection/view.ts';
import { bottomOf, clamp, rightOf, type Point } from '../../layout/geometry.ts';
import type { SimpleCard } from '../../layout/simple-layout.ts';
import {
  brokerLink,
  metadataWaitingPlace,
  replicaLink,
  stripLink,
  type ReplicaLink,
  type Requester,
} from '../../layout/simple-links.ts';
import { levelOf, replicaWindow, slidingWindow } from '../../layout/tank-window.ts';
import type { MessageRoute } from '../motion/message-route.ts';
import { maxLogEndOffset } from '../shared/max-log-end-offset.ts';
import { isSessionHealthy } from './session-status.ts';
import { drawnReplica } from './shown-details.ts';
import type { ReplicaScene } from './use-replica-scene.ts';

/** A scene with the partition that it draws. */
interface RoutedScene extends ReplicaScene {
  readonly key: string;
  readonly hasStrip: boolean;
}

/** Returns where the Replicas view draws a message, or undefined if it does not draw its link. */
export function routeMessage(scene: RoutedScene, view: View, message: StoryMessage): MessageRoute | undefined {
  const route = routeOnLink(scene, view, message);
  return route !== undefined && scene.layout.form === 'narrow' ? { ...route, isCompact: true } : route;
}

function routeOnLink(scene: RoutedScene, view: View, message: StoryMessage): MessageRoute | undefined {
  const { link } = message.content;
  if (link === 'coordinator') return undefined;
  if (link === 'session' || link === 'controller')
    return scene.hasStrip ? controlRoute(scene, view, message) : undefined;
  if (link === 'records' && message.key !== scene.key) return undefined;
  const drawn = linkOf(scene, view, message);
  // A client asks any broker for metadata, and no line leads there for a quiet message to follow.
  if (drawn === undefined || (link === 'metadata' && !message.isLabelled)) return undefined;
  const slot = slotOf(scene, view, message);
  const route = {
    path: drawn.path,
    waitingPlace: drawn.waitingPlace,
    showsEpoch: scene.details.epochs,
    ...(slot === undefined ? {} : { slot }),
  };
  // On a medium stage the consumer's link passes the producer's card, whose controls a label must not cover.
  const { form, producer } = scene.layout;
  const passesProducer = form === 'medium' && requesterOf(scene, view, message) === 'consumer';
  return passesProducer ? { ...route, range: { left: rightOf(producer), right: Infinity } } : route;
}

function cardOf({ layout }: ReplicaScene, host: string): SimpleCard | undefined {
  return layout.cards.find((card) => card.host === host);
}

function requesterOf(scene: ReplicaScene, view: View, { client: host, api }: StoryMessage): Requester | undefined {
  const external = view.externals.find((client) => client.host === host);
  // A real client that both produces and consumes has a card at each side.
  const side = external !== undefined && api.endsWith('Fetch') ? 'consumer' : external?.side;
  if (side === 'producer' || view.producers.some((client) => client.host === host))
    return scene.hasProducer ? 'producer' : undefined;
  if (side === 'consumer' || view.consumers.some((client) => client.host === host))
    return scene.hasConsumer ? 'consumer' : undefined;
  return cardOf(scene, host);
}

function linkOf(scene: ReplicaScene, view: View, message: StoryMessage): ReplicaLink | undefined {
  const [from, to] = [requesterOf(scene, view, message), cardOf(scene, message.server)];
  if (from === undefined || to === undefined || from === to) return undefined;
  // A transaction coordinator's marker is not replication, so it has no link here.
  return typeof from !== 'string' && (message.content.kind === 'marker' || !from.hasReplica)
    ? undefined
    : replicaLink(scene.layout, scene.rows, from, to);
}

/** The distance from the top of the consumer's card to its newest value. */
const NEWEST_VALUE_Y = 74;

function slotOf(scene: RoutedScene, view: View, { content, client, server }: StoryMessage): Point | undefined {
  if (content.kind !== 'produce' && content.kind !== 'fetched') return undefined;
  const { layout, key } = scene;
  const host = content.kind === 'produce' ? server : client;
  const card = cardOf(scene, host);
  if (card === undefined) {
    const { x, y, width } = layout.consumer;
    return layout.form === 'wide' && view.consumers.length === 1
      ? { x: x + width / 2, y: y + NEWEST_VALUE_Y }
      : undefined;
  }
  const replica = replicaOn(brokerByHost(view, host) ?? undefined, key);
  // A broker that is not the leader rejects a Produce request.
  if (replica === undefined || (content.kind === 'produce' && replica.role !== 'leader')) return undefined;
  const rows = layout.tankRows;
  const highWatermark = highWatermarkOf(view, key);
  const window = replicaWindow(
    slidingWindow(maxLogEndOffset(view.brokers, key), rows, highWatermark),
    drawnReplica(replica, scene.details),
    { highWatermark, behindCount: highWatermark - committedOffsetOf(replica) },
  );
  const row = clamp(levelOf(window, replica.logEndOffset) - window.base, 0, rows - 1);
  const { tank } = card;
  return { x: tank.x + tank.width / 2, y: bottomOf(tank) - ((row + 0.5) * tank.height) / rows };
}

function controlRoute(
  scene: RoutedScene,
  view: View,
  { client, server, content }: StoryMessage,
): MessageRoute | undefined {
  const { layout } = scene;
  const from = cardOf(scene, client);
  // In ZooKeeper mode the controller is a broker, and only ZooKeeper itself is in the strip.
  const to = view.run.mode === 'zookeeper' ? brokerByHost(view, server) : null;
  if (from === undefined) return undefined;
  if (to !== null) {
    const card = cardOf(scene, to.host);
    return card === undefined ? undefined : { path: brokerLink(layout, [from, card]) };
  }
  if (content.link === 'session' || view.run.mode === 'zookeeper') return { path: stripLink(layout, from, 'session') };
  const path = stripLink(layout, from, 'controller');
  const broker = brokerByHost(view, client);
  // The metadata offset, or the text of a session that is in trouble, is drawn where a Fetch request would wait.
  const waitingPlace =
    broker !== null && isSessionHealthy(view, broker) && !scene.details.metadata
      ? metadataWaitingPlace(layout, from)
      : undefined;
  return waitingPlace === undefined ? { path } : { path: [...path.slice(0, -1), waitingPlace], waitingPlace };
}
