import { topicNameOf } from '../engine/broker/metadata/metadata-cache.ts';
import { topicNameOf as topicNameInClient } from '../engine/client/shared/metadata.ts';
import { consumerInProcess, producerInProcess } from '../engine/machine/process-kinds.ts';
import type { World } from '../engine/world/world-state.ts';
import { runningBrokers } from './leaders.ts';

/** Returns a topic's name from a message, or looks it up if the message identifies the topic only by its id. */
export function topicNameIn(world: World, name: string, topicId: string): string {
  if (name !== '') return name;
  for (const { metadata } of runningBrokers(world)) {
    const known = topicNameOf(metadata, topicId);
    if (known !== null) return known;
  }
  // Brokers that have all just restarted know no topic, but a client knows the ids that it sends.
  for (const { state: machine } of world.runners) {
    const process = machine.process.state;
    const share = process?.kind === 'shareConsumer' ? process.state : null;
    for (const client of [consumerInProcess(process), producerInProcess(process), share]) {
      const known = client === null ? null : topicNameInClient(client.metadata, topicId);
      if (known !== null) return known;
    }
  }
  return '';
}
