import type { ConsumerView } from './clients/machines-view.ts';
import { remember } from './remember.ts';
import type { BrokerView, PartitionView, ReplicaView, View } from './view.ts';

export interface ReplicaRow {
  readonly broker: BrokerView;
  readonly replica: ReplicaView;
}

/**
 * The replica whose high watermark and log end stand for the partition: the leader's. While the leader is down, its files tell
 * only the last checkpoint, so the highest water that is still known in the ISR stands for it; a high watermark never goes back.
 */
export function leadingReplica(rows: readonly ReplicaRow[], partition: Pick<PartitionView, 'leader' | 'isr'>): ReplicaView | undefined {
  const leader = rows.find((row) => row.broker.brokerId === partition.leader);
  if (leader !== undefined && !isDown(leader.broker)) return leader.replica;
  let highest: ReplicaView | undefined;
  for (const { broker, replica } of rows) {
    if (isDown(broker) || !partition.isr.includes(broker.brokerId)) continue;
    if (highest === undefined || replica.highWatermark > highest.highWatermark) highest = replica;
  }
  return highest ?? leader?.replica;
}

/** Whose numbers `leadingReplica` gives while the leader is down; null while it is not, or nobody is leader. */
export function standInOf(rows: readonly ReplicaRow[], partition: Pick<PartitionView, 'leader' | 'isr'>): 'follower' | 'checkpoint' | null {
  const leader = rows.find((row) => row.broker.brokerId === partition.leader);
  if (leader === undefined || !isDown(leader.broker)) return null;
  return leadingReplica(rows, partition) === leader.replica ? 'checkpoint' : 'follower';
}

/** The replica that stands for each partition, by its key. */
export const leadingReplicas = remember(
  (brokers: readonly BrokerView[], partitions: readonly PartitionView[]): Readonly<Record<string, ReplicaView | undefined>> => {
    const rows = new Map<string, ReplicaRow[]>();
    for (const broker of brokers)
      for (const replica of broker.replicas) {
        const known = rows.get(replica.key);
        if (known === undefined) rows.set(replica.key, [{ broker, replica }]);
        else known.push({ broker, replica });
      }
    return Object.fromEntries(partitions.map((partition) => [partition.key, leadingReplica(rows.get(partition.key) ?? [], partition)]));
  },
);

/** Records that a reader may read and has not, whatever its last fetch has told it: with `read_committed` none from the last stable offset on. */
export function unreadOf(
  { partitions, brokers }: Pick<View, 'partitions' | 'brokers'>,
  { isolation, positions }: Pick<ConsumerView, 'isolation' | 'positions'>,
): number {
  const leading = leadingReplicas(brokers, partitions);
  const end = isolation === 'read_committed' ? 'lastStableOffset' : 'highWatermark';
  return positions.reduce((sum, { key, position, lag }) => sum + (position === null ? 0 : Math.max(lag ?? 0, (leading[key]?.[end] ?? 0) - position)), 0);
}

function isDown(broker: BrokerView): boolean {
  return broker.process === 'killed' || broker.process === 'stopped' || broker.process === 'off';
}
