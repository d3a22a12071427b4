import { clusterImage, serversOf } from '../../engine/world/cluster-image.ts';
import type { World } from '../../engine/world/world-state.ts';
import { listWithAnd, pluralize } from '../../projection/words-en.ts';
import { minIsrOf } from '../../simulation/tolerated-faults.ts';

/** A topic with partitions that need all their replicas. */
export interface FragileTopic {
  readonly topic: string;
  readonly replicaCount: number;
  readonly minIsr: number;
  readonly brokerIds: readonly number[];
}

const MAX_NAMED_TOPICS = 3;

export function fragileTopics(world: World): FragileTopic[] {
  const image = clusterImage(world);
  const minIsrs = new Map(image.topics.map(({ topic }) => [topic, minIsrOf(world, image, topic)]));
  const found = new Map<string, FragileTopic>();
  for (const { topic, replicas } of image.partitions) {
    const minIsr = minIsrs.get(topic) ?? 1;
    if (replicas.length > minIsr) continue;
    const brokerIds = [...new Set([...(found.get(topic)?.brokerIds ?? []), ...replicas])];
    found.set(topic, { topic, replicaCount: replicas.length, minIsr, brokerIds });
  }
  return [...found.values()];
}

export function describeFragileTopics(topics: readonly FragileTopic[]): string {
  const named = topics
    .slice(0, MAX_NAMED_TOPICS)
    .map(
      ({ topic, replicaCount, minIsr }) =>
        `topic ${topic} has ${pluralize(replicaCount, 'replica')} with min.insync.replicas=${minIsr}`,
    );
  const more = topics.length > named.length ? ` (${topics.length} topics in all)` : '';
  return `${listWithAnd(named)}${more}. Give each topic more replicas than its min.insync.replicas.`;
}

/** Returns the sentences that say which brokers the settings keep chaos from taking down, and why. Null if there is none. */
export function describeObstacle(world: World): string | null {
  const servers = serversOf(world);
  const brokers = servers.filter(({ brokerId }) => brokerId !== null);
  if (brokers.length === 1) return 'No broker can be taken down, because there is only one. Use --brokers 3.';
  const topics = fragileTopics(world);
  const voters = servers.filter(({ quorumId }) => quorumId !== null);
  const needed = brokers.filter((broker) =>
    topics.length > 0
      ? topics.some(({ brokerIds }) => brokerIds.includes(broker.brokerId ?? -1))
      : voters.length < 3 && voters.includes(broker),
  );
  if (needed.length === 0) return null;
  const subject =
    needed.length === brokers.length ? 'No broker can' : `${listWithAnd(needed.map(({ host }) => host))} cannot`;
  const reason =
    topics.length > 0 ? describeFragileTopics(topics) : 'the quorum needs all its voters. Use --controllers 3.';
  return `${subject} be taken down, because ${reason}`;
}
