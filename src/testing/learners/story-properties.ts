import { isDeepStrictEqual } from 'node:util';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { Packet } from '../../engine/machine/contract.ts';
import { brokerInProcess, consumerInProcess } from '../../engine/machine/process-kinds.ts';
import { BATCH_OVERHEAD_BYTES } from '../../engine/protocol/record-batch.ts';
import type { World } from '../../engine/world/world-state.ts';
import { unusualLinksOf } from '../../projection/links.ts';
import { messageId } from '../../projection/messages.ts';
import type { StoryMessage, StoryView } from '../../projection/story/story-view.ts';
import { recordsOfBatch } from '../../projection/world-queries.ts';
import { newStory, storyViewAt } from '../story-run.ts';
import type { LearnerPage } from './learner-page.test-support.tsx';
import { check } from './properties.ts';

/** Checks the drawn messages against the packets that the engine sent, and against the state of their receivers. */
export function checkStory({ playground, session, container }: LearnerPage): void {
  const { stageStory: story } = playground.store.getState();
  if (story === null) return;
  const world = session.shown.world();
  const held = world.runners.flatMap(unusualLinksOf).flatMap(({ link }) => link.held);
  for (const element of container.querySelectorAll('[data-message]')) {
    const id = element.getAttribute('data-message');
    check(
      story.messages.some((message) => message.id === id),
      'a drawn message is in the story',
      element.textContent,
    );
  }
  for (const message of story.messages) {
    const packet = held.find((one) => messageId(one) === message.packetId) ?? session.packets.get(message.packetId);
    const detail = JSON.stringify(message);
    check(packet !== undefined && isSameMessage(message, packet, world), 'a drawn message is a real one', detail);
    check(hasSameRecords(message, packet, world), 'a message carries the records that it shows', detail);
    check(isInState(message, packet, world, session.packets), 'a message is where it is drawn', detail);
    check(!hasEarlyEffect(message, story, world), 'no effect comes before its cause', detail);
  }
  const moving = story.messages.filter(({ isLabelled, state }) => isLabelled && state === 'travelling');
  check(moving.length <= 4, 'at most four labels move at once', `${moving.length} move`);
  check(
    story.steps.every(({ atUs }) => atUs < world.nowUs),
    'no effect comes before its cause',
    'a step is in the future',
  );
}

/** Checks that a link to this moment would tell the same story as the visit that led to it. */
export function checkStoryIsPure({ playground, session }: LearnerPage): void {
  const { stageStory } = playground.store.getState();
  if (session.storyWatch === null) return;
  const fresh = storyViewAt(newStory(session.shown.line, session.storyWatch), session.shown.world());
  check(
    isDeepStrictEqual(fresh, stageStory),
    'the story is a function of the run and the time',
    `at ${session.nowUs} µs, only one has ${JSON.stringify([...onlyIn(fresh, stageStory), ...onlyIn(stageStory, fresh)])}`,
  );
}

function onlyIn(story: StoryView | null, other: StoryView | null): readonly unknown[] {
  const [own, others] = [story, other].map((one) => [
    ...(one?.steps ?? []),
    ...(one?.messages ?? []),
    one?.disk?.changes,
  ]);
  return own?.filter((item) => others?.some((one) => isDeepStrictEqual(one, item)) !== true) ?? [];
}

function isSameMessage(
  { client, server, isResponse, api }: StoryMessage,
  packet: Packet,
  { topology }: World,
): boolean {
  const ends = [topology.hosts[packet.from], topology.hosts[packet.to]];
  const { message } = packet;
  const isSameApi =
    message?.kind === 'request' || message?.kind === 'response'
      ? message.api === api && (message.kind === 'response') === isResponse
      : message !== null;
  return isSameApi && isDeepStrictEqual(ends, isResponse ? [server, client] : [client, server]);
}

function hasSameRecords({ content }: StoryMessage, { message }: Packet, { codecs }: World): boolean {
  const shown = 'records' in content ? content.records?.shown : null;
  if (shown === null || shown === undefined || shown.control !== null) return true;
  const parts =
    message?.kind === 'request' && message.api === 'Produce'
      ? message.body.topicData.flatMap(({ partitionData }) => partitionData)
      : message?.kind === 'response' && (message.api === 'Fetch' || message.api === 'ShareFetch')
        ? message.body.responses.flatMap(({ partitions }) => [...partitions])
        : [];
  return parts
    .flatMap(({ records }) => records ?? [])
    .filter((batch) => batch.length >= BATCH_OVERHEAD_BYTES)
    .flatMap((batch) => recordsOfBatch(batch, codecs))
    .some(({ offset, value }) => (shown.offset ?? offset) === offset && isShownAs(value ?? '', shown.value ?? ''));
}

/** A long value is cut off with an ellipsis. */
function isShownAs(value: string, shown: string): boolean {
  return value === shown || (shown.endsWith('…') && value.startsWith(shown.slice(0, -1)));
}

function isInState(
  { state, sentUs, arrivesUs, lostUs }: StoryMessage,
  request: Packet,
  { nowUs }: World,
  packets: ReadonlyMap<number, Packet>,
): boolean {
  if (state === 'travelling') return sentUs < nowUs && nowUs <= arrivesUs;
  const isAnswered = [...packets.values()].some(
    ({ from, fromSocket, message, sentUs: answeredUs }) =>
      from === request.to &&
      fromSocket === request.toSocket &&
      answeredUs < nowUs &&
      message?.kind === 'response' &&
      request.message?.kind === 'request' &&
      message.correlationId === request.message.correlationId,
  );
  return !isAnswered && (state === 'waiting' ? arrivesUs < nowUs : lostUs !== null && lostUs < nowUs);
}

/** Returns whether the receiver already has what a message is bringing it. */
function hasEarlyEffect(
  { state, client, key, content, lostUs }: StoryMessage,
  story: StoryView,
  world: World,
): boolean {
  if (state !== 'travelling' || lostUs !== null) return false;
  const process = world.runners.find(({ environment }) => environment.spec.host === client)?.state.process.state;
  if (content.kind === 'assign') {
    const consumer = consumerInProcess(process);
    return consumer !== null && content.partitions.some((one) => mapGet(consumer.partitions, one) !== undefined);
  }
  if (content.kind !== 'fetched' || content.records === null) return false;
  const { shown, lastOffset } = content.records;
  if (shown?.isFollowed === true && story.record?.isSent === true && !story.record.offsets.includes(shown.offset ?? -1))
    return true;
  const broker = brokerInProcess(process);
  const replica = broker === null ? undefined : mapGet(broker.partitions, key ?? '');
  return replica?.role.kind === 'follower' && replica.log.logEndOffset > (lastOffset ?? Infinity);
}
