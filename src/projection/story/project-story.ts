import { defaultLink } from '../../engine/machine/network.ts';
import type { World } from '../../engine/world/world-state.ts';
import { heldPacketsSince, isHeldByServer } from './connections.ts';
import { describePacket } from './describe-packet.ts';
import { isDrawnWhenLost, messageOf, type StoryTeller, type ToldMessage } from './story-teller.ts';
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

/** Returns the story at the world's time. The teller must have read up to that time. */
export function projectStory(world: World, watch: StoryWatch, teller: StoryTeller): StoryView {
  const { nowUs } = world;
  const settleUs = settleUsOf(world);
  const busyLinks = busyLinksOf(teller.messages, nowUs);
  const isOnBusyLink = ({ client, server, key, state, isLabelled }: StoryMessage): boolean =>
    !isLabelled && state === 'travelling' && busyLinks.some((one) => one.id === `${client} ${server} ${key}`);
  const messages = [
    ...teller.messages.flatMap((told) => currentMessage(world, teller, told, settleUs * LOST_SETTLES) ?? []),
    ...cutMessages(world, watch, teller, settleUs * LOST_SETTLES),
  ].filter((message) => !isOnBusyLink(message));
  return {
    cause: teller.frame.cause,
    record: teller.record,
    // A message that cannot be delivered is lost only when it gets there.
    steps: teller.steps
      .filter(({ atUs }) => atUs < nowUs)
      .sort((a, b) => a.atUs - b.atUs)
      .slice(-MAX_STEPS),
    messages: messages.filter(({ isLabelled }, i) => isLabelled || i < MAX_MESSAGES),
    busyLinks,
    settleUs,
  };
}

function currentMessage(world: World, teller: StoryTeller, told: ToldMessage, lostForUs: number): StoryMessage | null {
  const { nowUs } = world;
  const { described, part, prominence, lostUs, isOpen } = told;
  if (nowUs <= described.packet.arrivesUs) return prominence === 'hidden' ? null : messageOf(told);
  if (lostUs !== null) return isDrawnWhenLost(told) && nowUs < lostUs + lostForUs ? messageOf(told, 'lost') : null;
  const isSeated = prominence !== 'hidden' || part.content.kind === 'fetchMetadata';
  if (!isOpen || !isSeated || !isHeldByServer(world, described.packet)) return null;
  const isAwaited = teller.follower?.awaits(described.client, part.key, part.content) === true;
  return messageOf(isAwaited ? { ...told, prominence: 'labelled' } : told, 'waiting');
}

/** A message that is sent into a cut link gets halfway. */
function cutMessages(world: World, watch: StoryWatch, teller: StoryTeller, lostForUs: number): readonly StoryMessage[] {
  return heldPacketsSince(world, world.nowUs - lostForUs - SECOND_US).flatMap((held) => {
    const tripUs = defaultLink(world.topology, held.from, held.to).latencyUs;
    const lostUs = held.sentUs + Math.ceil(tripUs / 2);
    const described = describePacket(world, watch, { ...held, arrivesUs: held.sentUs + tripUs }, held.sentUs);
    if (described === null || world.nowUs >= lostUs + lostForUs) return [];
    return teller
      .partsOf(described)
      .map(([part]) => ({ part, prominence: 'quiet' as const, described, lostUs }))
      .filter(isDrawnWhenLost)
      .map((told) => messageOf(told, world.nowUs <= lostUs ? 'travelling' : 'lost'));
  });
}

function busyLinksOf(messages: readonly ToldMessage[], nowUs: number): StoryView['busyLinks'] {
  const links = new Map<string, ToldMessage[]>();
  for (const told of messages) {
    const { client, server, isResponse, sentUs } = told.described;
    if (isResponse || told.part.content.link !== 'records' || sentUs < nowUs - SECOND_US) continue;
    const name = `${client} ${server} ${told.part.key}`;
    links.set(name, [...(links.get(name) ?? []), told]);
  }
  return [...links]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([id, [first, ...more]]) =>
      first === undefined || more.length < BUSY_PER_SECOND ? [] : [{ ...messageOf(first), id }],
    );
}
