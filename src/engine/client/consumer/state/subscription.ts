import type { ConsumerConfig } from './consumer-state.ts';

/** Returns all topics that the consumer reads. */
export function subscribedTopics({ topic, moreTopics }: ConsumerConfig): readonly string[] {
  return moreTopics === undefined ? [topic] : [topic, ...moreTopics.filter((more) => more !== topic)];
}
