import type { DescribedCluster } from './described-cluster.ts';
import type { ImportNote } from './import-notes.ts';
import { LIMITS } from '../../engine/world/command-fields.ts';

/** Brokers that got their ids from ZooKeeper begin at 1001 (`reserved.broker.max.id`); here ids end before that, so such a cluster is counted from 1. */
export function withKnownBrokers(described: DescribedCluster, note: (one: ImportNote) => void): DescribedCluster {
  const { topics, moves } = described;
  const ids = new Set([
    ...topics.flatMap(({ partitions }) => partitions.flatMap((row) => row.replicas)),
    ...moves.flatMap((move) => move.replicas),
  ]);
  const from = [...ids].sort((a, b) => a - b);
  if (from.every((id) => id <= LIMITS.brokerId)) return described;
  const to = from.map((_, i) => i + 1);
  note({ type: 'brokersRenumbered', from, to });
  const renamed = (id: number): number => to[from.indexOf(id)] ?? id;
  return {
    ...described,
    topics: topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((row) => ({
        ...row,
        replicas: row.replicas.map(renamed),
        isr: row.isr.map(renamed),
        leader: row.leader === null ? null : renamed(row.leader),
      })),
    })),
    moves: moves.map((move) => ({ ...move, replicas: move.replicas.map(renamed) })),
  };
}
