import { remember } from './remember.ts';
import type { BrokerView, PartitionKey, PartitionView, ReplicaView } from './view.ts';

/** The partitions of a view; made once for as long as none of them changes. */
export const partitionsByKey = remember(
  (partitions: readonly PartitionView[]): ReadonlyMap<PartitionKey, PartitionView> => byKey(partitions),
);

/** Where a broker's replicas stood when it was last asked. Its list is a new one whenever a record comes, and its order nearly always the same. */
const lastPlaces = new Map<number, ReadonlyMap<PartitionKey, number>>();

const placesIn = remember(
  (replicas: readonly ReplicaView[]): ReadonlyMap<PartitionKey, number> =>
    new Map(replicas.map(({ key }, i) => [key, i])),
);

/** What a broker has of a partition; undefined where it has nothing, or there is no such broker. */
export function replicaOn(
  broker: Pick<BrokerView, 'brokerId' | 'replicas'> | undefined,
  key: PartitionKey,
): ReplicaView | undefined {
  if (broker === undefined) return undefined;
  const likely = broker.replicas[lastPlaces.get(broker.brokerId)?.get(key) ?? 0];
  if (likely?.key === key) return likely;
  const places = placesIn(broker.replicas);
  lastPlaces.set(broker.brokerId, places);
  const at = places.get(key);
  return at === undefined ? undefined : broker.replicas[at];
}

function byKey<Row extends { readonly key: PartitionKey }>(rows: readonly Row[]): ReadonlyMap<PartitionKey, Row> {
  const found = new Map<PartitionKey, Row>();
  for (const row of rows) found.set(row.key, row);
  return found;
}
