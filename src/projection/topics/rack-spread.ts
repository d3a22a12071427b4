import type { BrokerId } from '../../engine/kernel/units.ts';
import type { BrokerOutline, PartitionView } from '../view.ts';

/** A topic's replicas grouped by rack. */
export interface RackSpread {
  /** Sorted. A final null represents the brokers without a rack. */
  readonly racks: readonly (string | null)[];
  readonly rows: readonly SpreadRow[];
  /** The partitions that have several replicas, all on one rack. */
  readonly poor: readonly string[];
  /** The smallest number of racks that any partition spans. */
  readonly minRacks: number;
}

export interface SpreadRow {
  readonly key: string;
  readonly leader: BrokerId | null;
  /** The replicas on each rack, in the order of `RackSpread.racks`. */
  readonly replicas: readonly (readonly BrokerId[])[];
}

/** Returns a topic's replicas by rack, or null if no broker has a rack or the topic does not exist. */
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
  // A broker without a rack could be on any rack.
  const isKnown = (row: SpreadRow): boolean => row.replicas.every((ids, i) => racks[i] !== null || ids.length === 0);
  const rackCount = (row: SpreadRow): number =>
    row.replicas.filter((ids, i) => racks[i] !== null && ids.length > 0).length;
  return {
    racks,
    rows,
    poor: rows
      .filter((row) => isKnown(row) && rackCount(row) === 1 && row.replicas.some((ids) => ids.length > 1))
      .map((row) => row.key),
    minRacks: Math.min(...rows.map(rackCount)),
  };
}

/**
 * Suggests the rack with the fewest brokers for a new broker, or an empty string if there are no racks. Kafka cannot
 * place replicas while only some brokers have a rack.
 */
export function rackForNewBroker(brokers: readonly Pick<BrokerOutline, 'rack'>[]): string {
  const counts = new Map<string, number>();
  for (const { rack } of brokers) if (rack !== null) counts.set(rack, (counts.get(rack) ?? 0) + 1);
  const [fewest] = [...counts].toSorted(
    ([a, brokersOnA], [b, brokersOnB]) => brokersOnA - brokersOnB || (a < b ? -1 : 1),
  );
  return fewest?.[0] ?? '';
}

/** Returns whether only some brokers would have a rack after adding one on rack `added` (empty for none). */
export function leavesSomeWithoutRack(brokers: readonly Pick<BrokerOutline, 'rack'>[], added: string): boolean {
  const racks = [...brokers.map(({ rack }) => rack), added === '' ? null : added];
  return racks.includes(null) && racks.some((rack) => rack !== null);
}
