import { topicNameOf } from '../engine/broker/metadata/metadata-cache.ts';
import type { World } from '../engine/world/world-state.ts';
import { runningBrokers } from './leaders.ts';

/** Returns a topic's name from a message, or looks it up if the message identifies the topic only by its id. */
export function topicNameIn(world: World, name: string, topicId: string): string {
  if (name !== '') return name;
  for (const { metadata } of runningBrokers(world)) {
    const known = topicNameOf(metadata, topicId);
    if (known !== null) return known;
  }
  return '';
}
