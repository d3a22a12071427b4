import type { ConsumerView, PositionView } from './machines-view.ts';
import { partitionsByKey, replicaOn } from './lookup.ts';
import type { BrokerOutline, BrokerView, PartitionKey, PartitionView, ReplicaView, View, ProcessView } from './view.ts';
import { highWatermarkOf } from './committed.ts';

export interface ReplicaRow {
  readonly broker: BrokerOutline;
  readonly replica: ReplicaView;
}

/**
 * Returns the replica whose log represents the partition: the leader, or while that is down, the running ISR member
 * with the highest high watermark.
 */
export function leadingReplica(
  rows: readonly ReplicaRow[],
  partition: Pick<PartitionView, 'leader' | 'isr'>,
): ReplicaView | undefined {
  const leader = rows.find((row) => row.broker.brokerId === partition.leader);
  if (leader !== undefined && !isDown(leader.broker)) return leader.replica;
  let highest: ReplicaView | undefined;
  for (const { broker, replica } of rows) {
    if (isDown(broker) || !partition.isr.includes(broker.brokerId)) continue;
    if (highest === undefined || replica.highWatermark > highest.highWatermark) highest = replica;
  }
  return highest ?? leader?.replica;
}

/** Returns all replicas of a partition with their brokers. */
export function replicaRows(brokers: readonly BrokerView[], key: PartitionKey): ReplicaRow[] {
  const rows: ReplicaRow[] = [];
  for (const broker of brokers) {
    const replica = broker.replicas.find((row) => row.key === key);
    if (replica !== undefined) rows.push({ broker, replica });
  }
  return rows;
}

/** Looks up `leadingReplica` by partition key. Returns undefined for an unknown partition. */
function leadingReplicaOf(
  { partitions, brokers }: Pick<View, 'partitions' | 'brokers'>,
  key: PartitionKey,
): ReplicaView | undefined {
  const partition = partitionsByKey(partitions).get(key);
  if (partition === undefined) return undefined;
  const leader = brokers.find((broker) => broker.brokerId === partition.leader && !isDown(broker));
  return replicaOn(leader, key) ?? leadingReplica(replicaRows(brokers, key), partition);
}

/**
 * Returns where a consumer will read next in each of its partitions. For a consumer that is not running, these are its
 * group's committed offsets in the partitions that no other member has taken over.
 */
export function nextOffsetsOf(
  { groups }: Pick<View, 'groups'>,
  consumer: Pick<ConsumerView, 'host' | 'process' | 'group' | 'positions'>,
): readonly Pick<PositionView, 'key' | 'position' | 'lag'>[] {
  if (!isDown(consumer)) return consumer.positions;
  const group = groups.find(({ groupId }) => groupId === consumer.group);
  const isTakenOver = (key: PartitionKey): boolean =>
    group?.members.some(({ host, assignment }) => host !== consumer.host && assignment.includes(key)) === true;
  return (group?.offsets ?? [])
    .filter(({ key, committedOffset }) => committedOffset !== null && !isTakenOver(key))
    .map(({ key, committedOffset }) => ({ key, position: committedOffset, lag: null }));
}

/**
 * Returns a consumer's lag in one partition or in all of them, including records committed since its last fetch. With
 * `read_committed`, it counts only up to the last stable offset.
 */
export function consumerLagOf(
  view: Pick<View, 'partitions' | 'brokers' | 'groups' | 'commits'>,
  consumer: Pick<ConsumerView, 'host' | 'process' | 'group' | 'positions' | 'isolation'>,
  only: PartitionKey | null = null,
): number {
  const endOf = (key: PartitionKey): number => {
    const replica = (consumer.isolation === 'read_committed' ? leadingReplicaOf(view, key) : null) ?? null;
    // Without a leader, a replica's own offsets are out of date, so they count only if a transaction is open.
    return replica !== null && replica.lastStableOffset < replica.highWatermark
      ? replica.lastStableOffset
      : highWatermarkOf(view, key);
  };
  // The consumer may know a later last stable offset, but the log may have lost records since.
  const knownLagOf = (key: PartitionKey, position: number, lag: number | null): number =>
    consumer.isolation === 'read_committed' ? Math.min(lag ?? 0, highWatermarkOf(view, key) - position) : 0;
  return nextOffsetsOf(view, consumer).reduce(
    (sum, { key, position, lag }) =>
      position === null || (only !== null && key !== only)
        ? sum
        : sum + Math.max(0, knownLagOf(key, position, lag), endOf(key) - position),
    0,
  );
}

/** Returns whether a machine's process is not running. Its files still exist. */
export function isDown({ process }: Pick<BrokerOutline, 'process'>): boolean {
  return process === 'killed' || process === 'stopped' || process === 'off';
}

/**
 * Returns whether a broker process is serving. It keeps serving during a graceful shutdown, until its leadership has
 * moved.
 */
export function isServing(process: ProcessView): boolean {
  return process === 'running' || process === 'stopping';
}

/** Returns whether a processor is in initTransactions(), which it calls before it polls or joins its group. */
export function isInitializing({ process, processor }: ConsumerView): boolean {
  return process === 'running' && processor?.step === 'starting' && processor.isTransactional;
}
