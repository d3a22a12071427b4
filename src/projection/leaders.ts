import type { BrokerState } from '../engine/broker/state/broker-state.ts';
import type { Partition } from '../engine/broker/partition/partition.ts';
import { partitionFor, TRANSACTION_STATE_TOPIC } from '../engine/broker/metadata/internal-topics.ts';
import { partitionName } from '../engine/kernel/partition-name.ts';
import { mapGet, mapValues } from '../engine/kernel/persistent-map.ts';
import type { World } from '../engine/world/world-state.ts';
import type { PartitionKey } from './view.ts';
import { brokerInProcess } from '../engine/machine/process-kinds.ts';

/** Returns the brokers that have loaded their logs, including paused ones. */
export function runningBrokers(world: World): readonly BrokerState[] {
  return world.runners.flatMap(({ state: { process } }) => brokerInProcess(process.state) ?? []);
}

/** Returns the leader replica of a partition, or null if there is none. */
export function leaderOf(brokers: readonly BrokerState[], key: PartitionKey): Partition | null {
  let leader: Partition | null = null;
  for (const { partitions } of brokers) leader = laterLeader(leader, mapGet(partitions, key) ?? null);
  return leader;
}

/** Returns the leader replica of every partition that has one. */
export function leadersOf(brokers: readonly BrokerState[]): ReadonlyMap<PartitionKey, Partition> {
  const leaders = new Map<PartitionKey, Partition>();
  for (const { partitions } of brokers) {
    for (const replica of mapValues(partitions)) {
      const leader = laterLeader(leaders.get(replica.key) ?? null, replica);
      if (leader !== null) leaders.set(replica.key, leader);
    }
  }
  return leaders;
}

/** Returns whether another broker has replaced this one as the coordinator of a transactional id. */
export function isDeposedCoordinator(world: World, brokerId: number, transactionalId: string): boolean {
  const brokers = runningBrokers(world);
  const broker = brokers.find(({ identity }) => identity.brokerId === brokerId);
  if (broker === undefined) return false;
  const key = partitionName(TRANSACTION_STATE_TOPIC, partitionFor(transactionalId, TRANSACTION_STATE_TOPIC, broker));
  const leader = leaderOf(brokers, key);
  return leader !== null && leader !== mapGet(broker.partitions, key);
}

/** If several replicas consider themselves the leader, the one with the highest epoch wins. */
function laterLeader(known: Partition | null, replica: Partition | null): Partition | null {
  if (replica === null || replica.role.kind !== 'leader') return known;
  return known === null || known.leaderEpoch < replica.leaderEpoch ? replica : known;
}
