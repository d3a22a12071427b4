import { remember } from './remember.ts';
import type { BrokerView, PartitionKey, PartitionView, ReplicaView } from './view.ts';

/** The partitions of a view; made once for as long as none of them changes. */
export const partitionsByKey = remember((partitions: readonly PartitionView[]): ReadonlyMap<PartitionKey, PartitionView> => byKey(partitions));

const replicasByKey = remember((replicas: readonly ReplicaView[]) => byKey(replicas));

/** What a broker has of a partition; undefined where it has nothing, or there is no such broker. */
export function replicaOn(broker: Pick<BrokerView, 'replicas'> | undefined, key: PartitionKey): ReplicaView | undefined {
  return broker === undefined ? undefined : replicasByKey(broker.replicas).get(key);
}

function byKey<Row extends { readonly key: PartitionKey }>(rows: readonly Row[]): ReadonlyMap<PartitionKey, Row> {
  const found = new Map<PartitionKey, Row>();
  for (const row of rows) found.set(row.key, row);
  return found;
}
