import type { BrokerId } from '../../engine/kernel/units.ts';
import type { BrokerOutline, PartitionView } from '../view.ts';

/** Replicas of a topic by the rack of their broker. */
export interface RackSpread {
  /** In order; null, the last one, stands for brokers without a rack. */
  readonly racks: readonly (string | null)[];
  readonly rows: readonly SpreadRow[];
  /** Partitions with several replicas on a single rack. */
  readonly poor: readonly string[];
  /** On so many racks is every partition. */
  readonly leastRacks: number;
}

export interface SpreadRow {
  readonly key: string;
  readonly leader: BrokerId | null;
  /** For each rack of the spread. */
  readonly replicas: readonly (readonly BrokerId[])[];
}

/** Null where no broker has a rack, or there is no such topic. */
export function rackSpread(
  brokers: readonly BrokerOutline[],
  partitions: readonly PartitionView[],
  topic: string,
): RackSpread | null {
  const rackOf = new Map(brokers.map((broker) => [broker.brokerId, broker.rack]));
  const named = [...new Set(brokers.flatMap(({ rack }) => rack ?? []))].toSorted();
  const own = partitions.filter((partition) => partition.topic === topic);
  if (named.length === 0 || own.length === 0) return null;
  const racks = brokers.some(({ rack }) => rack === null) ? [...named, null] : named;
  const rows = own.map(({ key, replicas, leader }): SpreadRow => ({
    key,
    leader,
    replicas: racks.map((rack) => replicas.filter((id) => (rackOf.get(id) ?? null) === rack)),
  }));
  // Where a broker without a rack stands, nobody knows.
  const isKnown = (row: SpreadRow): boolean => row.replicas.every((ids, i) => racks[i] !== null || ids.length === 0);
  const rackCount = (row: SpreadRow): number =>
    row.replicas.filter((ids, i) => racks[i] !== null && ids.length > 0).length;
  return {
    racks,
    rows,
    poor: rows
      .filter((row) => isKnown(row) && rackCount(row) === 1 && row.replicas.some((ids) => ids.length > 1))
      .map((row) => row.key),
    leastRacks: Math.min(...rows.map(rackCount)),
  };
}

/** For a broker that comes: the rack with the fewest brokers, so that Kafka can go on placing replicas; empty where no broker has one. */
export function rackForNewBroker(brokers: readonly Pick<BrokerOutline, 'rack'>[]): string {
  const counts = new Map<string, number>();
  for (const { rack } of brokers) if (rack !== null) counts.set(rack, (counts.get(rack) ?? 0) + 1);
  const [fewest] = [...counts].toSorted(
    ([a, brokersOnA], [b, brokersOnB]) => brokersOnA - brokersOnB || (a < b ? -1 : 1),
  );
  return fewest?.[0] ?? '';
}

/** Whether some brokers have a rack and some have none once this one (without a rack: empty) is there. */
export function leavesSomeWithoutRack(brokers: readonly Pick<BrokerOutline, 'rack'>[], added: string): boolean {
  const racks = [...brokers.map(({ rack }) => rack), added === '' ? null : added];
  return racks.includes(null) && racks.some((rack) => rack !== null);
}
