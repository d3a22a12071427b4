import { leadingReplica, type ReplicaRow } from '../leading-replica.ts';
import { minIsrOf } from '../min-isr.ts';
import type { BrokerView, PartitionView, View } from '../view.ts';
import type { HighWatermarkFact } from './why-view.ts';

interface Cluster extends Pick<View, 'topics' | 'configs' | 'run'> {
  readonly brokers: readonly Pick<BrokerView, 'brokerId' | 'process' | 'replicas'>[];
  readonly metadata: Pick<View['metadata'], 'liveBrokers'>;
}

/** Returns a partition's high watermark. If no ISR member is running, it comes from the files of the last member. */
export function partitionHighWatermark(rows: readonly ReplicaRow[], partition: PartitionView): number {
  return (
    (leadingReplica(rows, partition) ?? rows.find(({ broker }) => partition.isr.includes(broker.brokerId))?.replica)
      ?.highWatermark ?? 0
  );
}

/**
 * Returns the facts that determine a partition's high watermark, following Partition.maybeIncrementLeaderHW. The last
 * fact is closest to the root cause.
 */
export function highWatermarkFacts(cluster: Cluster, partition: PartitionView): readonly HighWatermarkFact[] {
  const { brokers, run } = cluster;
  const { leader: leaderId, key, leaderEpoch } = partition;
  if (leaderId === null) return [{ type: 'justCreated' }];
  if (leaderId < 0) return [withoutLeader(cluster, partition)];
  const leader = brokers.find((broker) => broker.brokerId === leaderId);
  const replica = leader?.replicas.find((row) => row.key === key);
  if (leader === undefined || replica === undefined || (leader.process !== 'running' && leader.process !== 'stopping'))
    return [{ type: 'leaderDown', leader: leaderId }];
  if (replica.role === 'failed') return [{ type: 'logOffline', leader: leaderId }];
  if (replica.role !== 'leader') return [{ type: 'leaderNotNotified', leader: leaderId, leaderEpoch }];
  // Use the leader's own state, which may lag behind ZooKeeper.
  const { highWatermark, logEndOffset, isr } = replica;
  const minIsr = minIsrOf(cluster, partition);
  // The minimum is capped at the number of replicas (Partition.effectiveMinIsr).
  const needed = Math.min(minIsr, replica.followers.length + 1);
  if (run.features.holdsBelowMinIsr !== false && isr.length < needed)
    return [tooFewInSync({ count: isr.length, needed, minIsr })];
  if (highWatermark >= logEndOffset) return [{ type: 'allCaughtUp', offset: highWatermark }];
  const facts: HighWatermarkFact[] = [{ type: 'lowestLogEnd', isr, offset: highWatermark }];
  for (const { brokerId, logEndOffset: known } of replica.followers) {
    // The leader also waits for a caught-up follower outside the ISR, so that it can rejoin.
    if (!isr.includes(brokerId) && known !== highWatermark) continue;
    if (known === null) facts.push({ type: 'notFetched', brokerId, leader: leaderId, leaderEpoch });
    else if (known < logEndOffset) facts.push({ type: 'fetchedUpTo', brokerId, offset: known, logEndOffset });
  }
  return facts;
}

/**
 * Returns why the metadata names no leader: no replica is eligible, or the controller has removed the old leader and not
 * yet elected a new one.
 */
export function withoutLeader(
  { brokers, metadata }: Cluster,
  { key, isr, elr = [], lastKnownElr = [] }: PartitionView,
): HighWatermarkFact {
  if (isr.length === 0) return { type: 'emptyIsr', elr, lastKnownElr };
  const roleOn = (id: number): string | undefined =>
    brokers.find(({ brokerId }) => brokerId === id)?.replicas.find((row) => row.key === key)?.role;
  return isr.some((id) => metadata.liveBrokers.includes(id) && roleOn(id) !== 'failed')
    ? { type: 'electing' }
    : { type: 'noLeader', isr };
}

/**
 * Creates the fact for an ISR below the minimum. `needed` is the effective minimum; `minIsr` is the configured one and
 * may exceed the replica count.
 */
export function tooFewInSync({
  count,
  needed,
  minIsr,
}: {
  readonly count: number;
  readonly needed: number;
  readonly minIsr: number;
}): HighWatermarkFact {
  return needed < minIsr
    ? { type: 'underAllReplicas', count, replicaCount: needed, minIsr }
    : { type: 'underMinIsr', count, minIsr };
}
