import { defaultLink } from '../../engine/machine/network.ts';
import type { World } from '../../engine/world/world-state.ts';
import { hasUndeliveredResponse, heldPacketsSince, isHeldByServer } from './connections.ts';
import { isDrawnWhenLost, messageOf, type TrackedMessage } from './message-tracker.ts';
import type { StoryBuilder } from './story-builder.ts';
import type { StoryMessage, StoryView, StoryWatch } from './story-view.ts';

/** A lost message is drawn for this many times `settleUs`. */
export const LOST_SETTLES = 12;
const MAX_STEPS = 40;
const MAX_MESSAGES = 80;
/** A link on which a client sends more messages than this in a second is drawn thick. */
const BUSY_PER_SECOND = 5;
const SECOND_US = 1_000_000;

/** Returns the time over which an effect is drawn, which is half a trip between two brokers. */
export function settleUsOf({ topology }: World): number {
  return Math.ceil(topology.links.brokerToBroker.latencyUs / 2);
}

/** Returns the story at the world's time. The builder must have read up to that time. */
export function projectStory(world: World, watch: StoryWatch, builder: StoryBuilder): StoryView {
  const { nowUs } = world;
  const settleUs = settleUsOf(world);
  const busyLinks = busyLinksOf(builder.tracker.messages, nowUs);
  const isOnBusyLink = ({ client, server, key, state, isLabelled }: StoryMessage): boolean =>
    !isLabelled && state === 'travelling' && busyLinks.some((link) => link.id === `${client} ${server} ${key}`);
  const messages = drawnMessages(world, watch, builder, settleUs * LOST_SETTLES).filter(
    (message) => !isOnBusyLink(message),
  );
  return {
    cause: builder.frame.cause,
    record: builder.record,
    // A message that cannot be delivered is lost only when it gets there.
    steps: builder.steps
      .filter(({ atUs }) => atUs < nowUs)
      .sort((a, b) => a.atUs - b.atUs)
      .slice(-MAX_STEPS),
    messages: messages.filter(({ isLabelled }, i) => isLabelled || i < MAX_MESSAGES),
    busyLinks,
    settleUs,
  };
}

/** Under load, Cluster draws rates instead of messages. */
function drawnMessages(
  world: World,
  watch: StoryWatch,
  builder: StoryBuilder,
  lostForUs: number,
): readonly StoryMessage[] {
  if (watch.stage === 'cluster' && world.profile.machine.hardware !== null) return [];
  return [
    ...builder.tracker.messages.flatMap((tracked) => currentMessage(world, builder, tracked, lostForUs) ?? []),
    ...cutMessages(world, watch, builder, lostForUs),
  ];
}

function currentMessage(
  world: World,
  builder: StoryBuilder,
  tracked: TrackedMessage,
  lostForUs: number,
): StoryMessage | null {
  const { nowUs } = world;
  const { described, part, prominence, status } = tracked;
  if (nowUs <= described.packet.arrivesUs) return prominence === 'hidden' ? null : messageOf(tracked);
  if (status.name === 'lost')
    return isDrawnWhenLost(tracked) &&
      nowUs < status.atUs + lostForUs &&
      !hasUndeliveredResponse(world, described.packet)
      ? messageOf(tracked, 'lost')
      : null;
  const isShownWaiting = prominence !== 'hidden' || part.content.kind === 'fetchMetadata';
  if (status.name === 'complete' || !isShownWaiting || !isHeldByServer(world, described.packet)) return null;
  const isAwaited = builder.follower?.isAwaitedBy(described.client, part) === true;
  return messageOf(isAwaited ? { ...tracked, prominence: 'labelled' } : tracked, 'waiting');
}

/** A message that is sent into a cut link gets halfway. */
function cutMessages(
  world: World,
  watch: StoryWatch,
  builder: StoryBuilder,
  lostForUs: number,
): readonly StoryMessage[] {
  return heldPacketsSince(world, world.nowUs - lostForUs - SECOND_US).flatMap((held) => {
    const tripUs = defaultLink(world.topology, held.from, held.to).latencyUs;
    const lostUs = held.sentUs + Math.ceil(tripUs / 2);
    const described = builder.log.rules.describe(
      world,
      watch,
      { ...held, arrivesUs: held.sentUs + tripUs },
      held.sentUs,
    );
    if (described === null || world.nowUs >= lostUs + lostForUs) return [];
    return builder.tracker
      .partsOf(described)
      .map(([part]) => ({
        part,
        prominence: 'quiet' as const,
        described,
        status: { name: 'lost' as const, atUs: lostUs },
      }))
      .filter(isDrawnWhenLost)
      .map((tracked) => messageOf(tracked, world.nowUs <= lostUs ? 'travelling' : 'lost'));
  });
}

function busyLinksOf(messages: readonly TrackedMessage[], nowUs: number): StoryView['busyLinks'] {
  const links = new Map<string, TrackedMessage[]>();
  for (const tracked of messages) {
    const { client, server, isResponse, sentUs } = tracked.described;
    if (isResponse || tracked.part.content.link !== 'records' || sentUs < nowUs - SECOND_US) continue;
    const name = `${client} ${server} ${tracked.part.key}`;
    const requests = links.get(name) ?? [];
    requests.push(tracked);
    links.set(name, requests);
  }
  return [...links]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([id, [first, ...more]]) =>
      first === undefined || more.length < BUSY_PER_SECOND ? [] : [{ ...messageOf(first), id }],
    );
}
