import { leadingReplica, type ReplicaRow } from '../leading-replica.ts';
import { minIsrOf } from '../min-isr.ts';
import type { BrokerView, PartitionView, View } from '../view.ts';
import type { WaterFact } from './why-view.ts';

interface Cluster extends Pick<View, 'topics' | 'configs' | 'run'> {
  readonly brokers: readonly Pick<BrokerView, 'brokerId' | 'process' | 'replicas'>[];
  readonly truth: Pick<View['truth'], 'liveBrokers'>;
}

/** Where the water stands. With nobody of the ISR at work, that is what the files of its last member say. */
export function waterOf(rows: readonly ReplicaRow[], partition: PartitionView): number {
  return (
    (leadingReplica(rows, partition) ?? rows.find(({ broker }) => partition.isr.includes(broker.brokerId))?.replica)
      ?.highWatermark ?? 0
  );
}

/**
 * Why the water of a partition stands where it stands, by the leader's own rule (Partition.maybeIncrementLeaderHW): each fact as the engine has it, the
 * last the nearest to the reason. Made of the view alone, so the page can tell it as it changes.
 */
export function waterFacts(cluster: Cluster, partition: PartitionView): readonly WaterFact[] {
  const { brokers, run } = cluster;
  const { leader: leaderId, key, leaderEpoch } = partition;
  if (leaderId === null) return [{ type: 'justCreated' }];
  if (leaderId < 0) return [withoutLeader(cluster, partition)];
  const leader = brokers.find((broker) => broker.brokerId === leaderId);
  const replica = leader?.replicas.find((row) => row.key === key);
  if (leader === undefined || replica === undefined || (leader.process !== 'running' && leader.process !== 'stopping'))
    return [{ type: 'leaderDown', leader: leaderId }];
  if (replica.role === 'failed') return [{ type: 'logOffline', leader: leaderId }];
  if (replica.role !== 'leader') return [{ type: 'hearsLater', leader: leaderId, leaderEpoch }];
  // What the leader goes by: the cluster may have decided otherwise, and he has not heard yet.
  const { highWatermark, logEndOffset, isr } = replica;
  const minIsr = minIsrOf(cluster, partition);
  // No more are needed than the leader knows of (Partition.effectiveMinIsr).
  const needed = Math.min(minIsr, replica.followers.length + 1);
  if (run.features.holdsBelowMinIsr !== false && isr.length < needed)
    return [tooFewInSync({ count: isr.length, needed, minIsr })];
  if (highWatermark >= logEndOffset) return [{ type: 'allHave', offset: highWatermark }];
  const facts: WaterFact[] = [{ type: 'leastEnd', isr, offset: highWatermark }];
  for (const { brokerId, logEndOffset: known } of replica.followers) {
    // One outside that is caught up is waited for, too, so that it can get in.
    if (!isr.includes(brokerId) && known !== highWatermark) continue;
    if (known === null) facts.push({ type: 'notFetched', brokerId, leader: leaderId, leaderEpoch });
    else if (known < logEndOffset) facts.push({ type: 'fetchedUpTo', brokerId, offset: known, logEndOffset });
  }
  return facts;
}

/** Why ZooKeeper names no leader: nobody may lead, or the controller, which has removed the old one, has yet to elect. */
export function withoutLeader({ brokers, truth }: Cluster, { key, isr }: PartitionView): WaterFact {
  const roleOn = (id: number): string | undefined =>
    brokers.find(({ brokerId }) => brokerId === id)?.replicas.find((row) => row.key === key)?.role;
  return isr.some((id) => truth.liveBrokers.includes(id) && roleOn(id) !== 'failed')
    ? { type: 'electing' }
    : { type: 'noLeader', isr };
}

/** `needed` is what decides; `minIsr` is what was configured, and may be more than there are replicas. */
export function tooFewInSync({
  count,
  needed,
  minIsr,
}: {
  readonly count: number;
  readonly needed: number;
  readonly minIsr: number;
}): WaterFact {
  return needed < minIsr
    ? { type: 'underAllReplicas', count, replicaCount: needed, minIsr }
    : { type: 'underMinIsr', count, minIsr };
}
