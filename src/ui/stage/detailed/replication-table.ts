import type { PartitionView } from '../../../projection/view.ts';

/** A follower broker and a leader broker that it replicates partitions from. */
export interface ReplicationPair {
  readonly follower: number;
  readonly leader: number;
  readonly count: number;
  /** The number of those partitions for which the follower is out of sync. */
  readonly behind: number;
}

export interface ReplicationTable {
  readonly pairs: readonly ReplicationPair[];
  readonly greatest: number;
  of(follower: number, leader: number): ReplicationPair | null;
}

/** Counts the replicated partitions for each follower and leader pair, according to ZooKeeper. */
export function replicationTable(partitions: readonly PartitionView[]): ReplicationTable {
  const pairs = new Map<string, ReplicationPair>();
  for (const { leader, replicas, isr } of partitions) {
    if (leader === null || leader < 0) continue;
    for (const follower of replicas) {
      if (follower === leader) continue;
      const key = `${follower} ${leader}`;
      const { count, behind } = pairs.get(key) ?? { count: 0, behind: 0 };
      pairs.set(key, { follower, leader, count: count + 1, behind: behind + (isr.includes(follower) ? 0 : 1) });
    }
  }
  const all = [...pairs.values()];
  return {
    pairs: all,
    greatest: Math.max(1, ...all.map((pair) => pair.count)),
    of: (follower, leader) => pairs.get(`${follower} ${leader}`) ?? null,
  };
}
