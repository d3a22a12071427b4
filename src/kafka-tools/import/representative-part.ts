import { LIMITS } from '../../engine/kernel/limits.ts';
import { MAX_MACHINES, MAX_TOPICS } from '../../scenario/format/parse-scenario.ts';
import { NOTES } from './config-notes.ts';
import { isInternalTopic, type DescribedCluster, type DescribedTopic } from './described-cluster.ts';
import type { AddNote } from './import-notes.ts';
import type { Nodes } from './imported-nodes.ts';
import { minReplicaCount, partitionCountOf } from './imported-topics.ts';

export interface ClusterWithNodes {
  readonly cluster: DescribedCluster;
  readonly nodes: Nodes;
}

/** Keeps at most `max` items in their order, taking one of each kind in turn. */
export function sample<T>(
  items: readonly T[],
  max: number,
  kindOf: (item: T) => unknown,
): { readonly kept: readonly T[]; readonly dropped: readonly T[] } {
  const counts = new Map<unknown, number>();
  const turns = items.map(kindOf).map((kind, index) => {
    const turn = counts.get(kind) ?? 0;
    counts.set(kind, turn + 1);
    return { index, turn };
  });
  const chosen = new Set(
    turns
      .sort((a, b) => a.turn - b.turn)
      .slice(0, max)
      .map(({ index }) => index),
  );
  return { kept: items.filter((_, i) => chosen.has(i)), dropped: items.filter((_, i) => !chosen.has(i)) };
}

/** Reduces a cluster to the limits of a scenario, keeping brokers of every rack and topics of every kind. */
export function representativePart({ cluster, nodes }: ClusterWithNodes, note: AddNote): ClusterWithNodes {
  const brokers = sample(nodes.brokers, MAX_MACHINES, ({ brokerId, rack }) =>
    nodes.controllers.some(({ nodeId }) => nodeId === brokerId) ? brokerId : rack,
  );
  const gone = new Set(brokers.dropped.map(({ brokerId }) => brokerId));
  if (gone.size > 0) note(NOTES.limit('broker', MAX_MACHINES, [...gone]));
  const read = new Set(cluster.groups.flatMap((group) => group.topics.map(({ topic }) => topic)));
  const { kept, dropped } = sample(
    cluster.topics.filter(({ topic }) => !isInternalTopic(topic)),
    MAX_TOPICS,
    (one) => `${read.has(one.topic)} ${kindOfTopic(one)}`,
  );
  if (dropped.length > 0)
    note(
      NOTES.limit(
        'topic',
        MAX_TOPICS,
        dropped.map(({ topic }) => topic),
      ),
    );
  const counts = kept.map(partitionCountOf);
  const totalWith = (max: number): number => counts.reduce((sum, count) => sum + Math.min(count, max), 0);
  let cap: number = LIMITS.partitions;
  while (totalWith(cap) > LIMITS.partitions) cap--;
  const reduced = kept.filter((one) => partitionCountOf(one) > cap).map(({ topic }) => topic);
  if (reduced.length > 0) note(NOTES.limit('partition', LIMITS.partitions, reduced));
  const isPlaceable = ({ replicas }: { readonly replicas: readonly number[] }): boolean =>
    replicas.every((id) => !gone.has(id));
  const topics = [...kept, ...cluster.topics.filter(({ topic }) => isInternalTopic(topic))].map(
    (one): DescribedTopic => {
      const partitions = one.partitions.filter(({ partition }) => partition < cap);
      return {
        ...one,
        partitionCount: Math.min(cap, partitionCountOf(one)),
        ...(partitions.every(isPlaceable)
          ? { partitions }
          : { partitions: [], replicationFactor: minReplicaCount(partitions) }),
      };
    },
  );
  const names = new Set(topics.map(({ topic }) => topic));
  // A broker may be in sync only in partitions that were left out.
  const inSync = cluster.topics.flatMap(({ partitions }) =>
    partitions.flatMap(({ leader, isr }) => (leader === null ? [] : isr)),
  );
  return {
    nodes: { ...nodes, brokers: brokers.kept },
    cluster: {
      ...cluster,
      topics,
      groups: cluster.groups.map((group) => ({
        ...group,
        topics: group.topics.filter(({ topic }) => names.has(topic) || isInternalTopic(topic)),
      })),
      moves: cluster.moves.filter((move) => names.has(move.topic) && move.partition < cap && isPlaceable(move)),
      liveBrokers: [...new Set([...cluster.liveBrokers, ...inSync])].filter((id) => !gone.has(id)),
    },
  };
}

/** Returns what decides how a topic behaves in a failure. */
function kindOfTopic({ partitions, replicationFactor, configs }: DescribedTopic): string {
  return JSON.stringify([
    partitions[0]?.replicas.length ?? replicationFactor,
    ['min.insync.replicas', 'unclean.leader.election.enable', 'cleanup.policy'].map((name) => configs[name]),
    partitions.some(({ leader }) => leader === null),
    partitions.some(({ isr, replicas }) => isr.length < replicas.length),
  ]);
}
