import { isUnderMinIsr, type LeaderRole, type Partition } from '../../engine/broker/partition/partition.ts';
import type { BrokerState } from '../../engine/broker/state/broker-state.ts';
import { currentPartitionKey } from '../../engine/invariants/topic-identities.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { LogState } from '../../engine/log/log-state.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';
import type { PartitionImage } from '../../engine/metadata/cluster-image.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { javaHashCode, kafkaAbs } from '../../engine/protocol/murmur2.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import { runnerOf, type World } from '../../engine/world/world-state.ts';
import type { ServedRun } from '../run/served-run.ts';

/** Working followers copy a record within this time, even after a fetch backoff. */
const REPLICATION_WAIT_MS = 150;
/** With the fast timing, a failed follower leaves the ISR within this time, which commits what acks=1 has acknowledged. */
const ISR_SHRINK_WAIT_MS = 4000;

/** A partition's leader, which is running and acts in the controller's latest leader epoch. */
export interface Leader {
  readonly brokerId: number;
  readonly broker: BrokerState;
  readonly replica: Partition;
  readonly role: LeaderRole;
}

/** Returns a partition's leader, or null during a failover. */
export function currentLeader(world: World, { leader, leaderEpoch, key, replicas }: PartitionImage): Leader | null {
  const broker = leader === null ? null : runningBroker(world, leader);
  const replica = broker === null ? undefined : mapGet(broker.partitions, key);
  if (broker === null || replica?.role.kind !== 'leader' || replica.leaderEpoch < leaderEpoch) return null;
  // While the quorum restarts, the brokers can know of a later leader than the image does.
  const isDeposed = replicas.some((id) => {
    const other = runningBroker(world, id);
    return other !== null && (mapGet(other.partitions, key)?.leaderEpoch ?? -1) > replica.leaderEpoch;
  });
  return isDeposed ? null : { brokerId: broker.identity.brokerId, broker, replica, role: replica.role };
}

/**
 * Returns the leader's log, or null while its high watermark may be below that of an earlier leader. As for ListOffsets
 * (KIP-207), it must reach the start of the epoch. Below the min ISR it cannot rise, so it need only be the highest so far.
 */
export function readableLog(
  { world, checker: { checkerState } }: ServedRun,
  partition: PartitionImage,
): LogState | null {
  const leader = currentLeader(world, partition);
  if (leader === null) return null;
  const { broker, replica, role } = leader;
  const { log } = replica;
  if (log.highWatermark >= role.epochStartOffset) return log;
  const highest = checkerState.highWatermarks.get(currentPartitionKey(checkerState, partition)) ?? 0;
  return isUnderMinIsr(replica, role, broker.features) && log.highWatermark >= highest ? log : null;
}

/** Returns how long a read waits for the records above a log's high watermark to be committed. */
export function replicationWaitMs({ checker: { checkerState } }: ServedRun, log: LogState): number {
  const acknowledged = checkerState.leaderAcks.get(currentPartitionKey(checkerState, log))?.kept ?? [];
  return [...acknowledged].some(({ endOffset }) => endOffset > log.highWatermark)
    ? ISR_SHRINK_WAIT_MS
    : REPLICATION_WAIT_MS;
}

/** Returns the coordinators of an internal topic by partition, with null where no leader has loaded the partition. */
export function coordinatorsOf(world: World, topic: string): (Leader | null)[] {
  return clusterImage(world)
    .partitions.filter((one) => one.topic === topic)
    .sort((a, b) => a.partition - b.partition)
    .map((partition) => {
      const leader = currentLeader(world, partition);
      const isLoaded =
        leader !== null && mapGet(leader.broker.coordinatorPartitions, partition.key)?.state === 'Loaded';
      return isLoaded ? leader : null;
    });
}

/** Returns the coordinator of a group id or transactional id, or null. */
export function coordinatorFor(coordinators: readonly (Leader | null)[], id: string): Leader | null {
  return coordinators[kafkaAbs(javaHashCode(id)) % coordinators.length] ?? null;
}

/** Returns whether the controller has registered a broker's current process, and the broker knows that. */
export function isServing(world: World, brokerId: number): boolean {
  const broker = runningBroker(world, brokerId);
  return (
    broker !== null &&
    broker.metadata.brokers.some((one) => one.brokerId === brokerId) &&
    clusterImage(world).liveBrokers.includes(brokerId)
  );
}

/** Returns whether a topic exists and each of its partitions has a leader. */
export function hasLeaders(world: World, topic: string): boolean {
  const partitions = clusterImage(world).partitions.filter((partition) => partition.topic === topic);
  return partitions.length > 0 && partitions.every((partition) => currentLeader(world, partition) !== null);
}

/** Returns the state of a broker whose process is running and not paused, or null. */
function runningBroker(world: World, brokerId: number): BrokerState | null {
  const process = runnerOf(world, brokerHost(brokerId))?.state.process;
  return process?.status === 'running' ? brokerInProcess(process.state) : null;
}
