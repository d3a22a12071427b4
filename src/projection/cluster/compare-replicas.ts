import { commonEnd, currentHighWatermark, type CommitLookup, type CommitPoint } from '../commit-history.ts';
import { replicaOn } from '../lookup.ts';
import { memoize } from '../memoize.ts';
import { divergence } from '../replica-rows.ts';
import type { BrokerView, CommitView, PartitionKey, PartitionView, ReplicaView, View } from '../view.ts';

/**
 * Adds what no single broker knows: how far each partition and replica is committed, and where a replica diverges from
 * the leader. Brokers to which nothing is added keep their identity.
 */
export function compareReplicas(
  brokers: readonly BrokerView[],
  partitions: readonly PartitionView[],
  lookup: CommitLookup | undefined,
): Pick<View, 'brokers' | 'commits'> {
  const byId = new Map(brokers.map((broker) => [broker.brokerId, broker]));
  const sources = highWatermarkSources(brokers);
  const commits: CommitView[] = [];
  const facts = new Map<PartitionKey, readonly [ReplicaView | undefined, number, CommitPoint['epochs']]>();
  for (const { key, leader: leaderId } of partitions) {
    const [point, source, leader] = [lookup?.(key), sources.get(key), replicaOn(byId.get(leaderId ?? -1), key)];
    const highWatermark = currentHighWatermark(
      point,
      point === undefined || source?.role === 'leader' ? source : undefined,
    );
    const rollback = point?.rollback ?? null;
    if (highWatermark !== (leader?.highWatermark ?? 0) || rollback !== null)
      commits.push({ key, highWatermark, rollback });
    facts.set(key, [leader, highWatermark, (point ?? source)?.epochs ?? []]);
  }
  const compared = brokers.map((broker) => {
    const replicas = broker.replicas.map((replica) => {
      const known = facts.get(replica.key);
      return known === undefined ? replica : compareReplica(replica, ...known);
    });
    return replicas.every((replica, i) => replica === broker.replicas[i]) ? broker : withReplicas(broker, replicas);
  });
  return { brokers: compared, commits };
}

/** Returns each partition's acting leader of the highest epoch, or else its replica with the highest high watermark. */
function highWatermarkSources(brokers: readonly BrokerView[]): ReadonlyMap<PartitionKey, ReplicaView> {
  const sources = new Map<PartitionKey, ReplicaView>();
  const epochOf = ({ role, leaderEpoch }: ReplicaView): number => (role === 'leader' ? leaderEpoch : -1);
  for (const { replicas } of brokers) {
    for (const replica of replicas) {
      const best = sources.get(replica.key);
      if (best === undefined || (epochOf(replica) - epochOf(best) || replica.highWatermark - best.highWatermark) > 0)
        sources.set(replica.key, replica);
    }
  }
  return sources;
}

const compareReplica = memoize(
  (
    replica: ReplicaView,
    leader: ReplicaView | undefined,
    highWatermark: number,
    epochs: CommitPoint['epochs'],
  ): ReplicaView => {
    const committedOffset = commonEnd(
      replica.epochs,
      epochs,
      Math.min(highWatermark, replica.logEndOffset),
      replica.holes.count + (leader?.holes.count ?? 0) > 0,
    );
    const differs = leader === undefined || leader === replica ? null : divergence(replica, leader);
    // An elected broker that lacks committed records has not discarded them until it acts as the leader.
    const divergedFrom = differs !== null && differs >= committedOffset ? differs : null;
    const marked = divergedFrom === null ? replica : { ...replica, divergedFrom };
    return committedOffset === replica.highWatermark ? marked : { ...marked, committedOffset };
  },
);

const withReplicas = memoize((broker: BrokerView, replicas: readonly ReplicaView[]): BrokerView => ({
  ...broker,
  replicas,
}));
