import type { StoryMessage } from '../story-view.ts';

/** More labels than this cannot be read at once. */
const MAX_MOVING_LABELS = 4;

/**
 * Returns one message for each request or response, where a story has one for each partition in it. Requests are this
 * level's subject, so each link's oldest travelling message has a label.
 */
export function oneForEachPacket(messages: readonly StoryMessage[]): readonly StoryMessage[] {
  const packets = [...Map.groupBy(messages, ({ packetId }) => packetId).values()].flatMap(
    (parts) =>
      parts.find(({ error }) => error !== null) ?? parts.find(({ isLabelled }) => isLabelled) ?? parts[0] ?? [],
  );
  const travelling = packets.filter(({ state }) => state === 'travelling');
  const labelled = [...Map.groupBy(travelling, ({ server }) => server).values()]
    .map((onLink) => onLink.find(({ isLabelled }) => isLabelled) ?? onLink[0])
    .slice(0, MAX_MOVING_LABELS);
  return packets.map((message) =>
    message.state === 'travelling' ? { ...message, isLabelled: labelled.includes(message) } : message,
  );
}
