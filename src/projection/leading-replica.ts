import type { ConsumerView } from './clients/machines-view.ts';
import { partitionsByKey, replicaOn } from './look-up.ts';
import type { BrokerOutline, BrokerView, PartitionKey, PartitionView, ReplicaView, View } from './view.ts';

export interface ReplicaRow {
  readonly broker: BrokerOutline;
  readonly replica: ReplicaView;
}

/**
 * The replica whose high watermark and log end stand for the partition: the leader's. While the leader is down, its files tell
 * only the last checkpoint, so the highest water that is still known in the ISR stands for it; a high watermark never goes back.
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

/** Whose numbers `leadingReplica` gives while the leader is down or has been removed; null while it is not, or there are none to give. */
export function standInOf(
  rows: readonly ReplicaRow[],
  partition: Pick<PartitionView, 'leader' | 'isr'>,
): 'follower' | 'checkpoint' | null {
  const leader = rows.find((row) => row.broker.brokerId === partition.leader);
  if (partition.leader !== null && partition.leader < 0)
    return leadingReplica(rows, partition) === undefined ? null : 'follower';
  if (leader === undefined || !isDown(leader.broker)) return null;
  return leadingReplica(rows, partition) === leader.replica ? 'checkpoint' : 'follower';
}

/** Every copy that there is of a partition, by broker. */
export function replicaRows(brokers: readonly BrokerView[], key: PartitionKey): ReplicaRow[] {
  const rows: ReplicaRow[] = [];
  for (const broker of brokers) {
    const replica = broker.replicas.find((row) => row.key === key);
    if (replica !== undefined) rows.push({ broker, replica });
  }
  return rows;
}

/** `leadingReplica` by the partition's key; undefined for one that the cluster does not have. */
export function leadingReplicaOf(
  { partitions, brokers }: Pick<View, 'partitions' | 'brokers'>,
  key: PartitionKey,
): ReplicaView | undefined {
  const partition = partitionsByKey(partitions).get(key);
  if (partition === undefined) return undefined;
  const leader = brokers.find((broker) => broker.brokerId === partition.leader && !isDown(broker));
  return replicaOn(leader, key) ?? leadingReplica(replicaRows(brokers, key), partition);
}

/** Records that a reader may read and has not, whatever its last fetch has told it: with `read_committed` none from the last stable offset on. */
export function unreadOf(
  view: Pick<View, 'partitions' | 'brokers'>,
  { isolation, positions }: Pick<ConsumerView, 'isolation' | 'positions'>,
): number {
  const end = isolation === 'read_committed' ? 'lastStableOffset' : 'highWatermark';
  return positions.reduce(
    (sum, { key, position, lag }) =>
      sum + (position === null ? 0 : Math.max(lag ?? 0, (leadingReplicaOf(view, key)?.[end] ?? 0) - position)),
    0,
  );
}

/** Its process is gone; its files are there. */
export function isDown(broker: BrokerOutline): boolean {
  return broker.process === 'killed' || broker.process === 'stopped' || broker.process === 'off';
}
