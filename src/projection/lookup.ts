import { memoize } from './memoize.ts';
import type {
  BrokerView,
  PartitionKey,
  PartitionView,
  ReplicaView,
  View,
  QuorumServerView,
  ProcessView,
} from './view.ts';

/** Indexes a view's partitions by key. The index is cached per array. */
export const partitionsByKey = memoize(
  (partitions: readonly PartitionView[]): ReadonlyMap<PartitionKey, PartitionView> => byKey(partitions),
);

/**
 * Caches each replica's index in its broker's list. The list is recreated on every append, but its order rarely
 * changes.
 */
const cachedIndexes = new Map<number, ReadonlyMap<PartitionKey, number>>();

const indexesIn = memoize(
  (replicas: readonly ReplicaView[]): ReadonlyMap<PartitionKey, number> =>
    new Map(replicas.map(({ key }, i) => [key, i])),
);

/** Returns a broker's replica of a partition, or undefined if the broker or the replica does not exist. */
export function replicaOn(
  broker: Pick<BrokerView, 'brokerId' | 'replicas'> | undefined,
  key: PartitionKey,
): ReplicaView | undefined {
  if (broker === undefined) return undefined;
  const likely = broker.replicas[cachedIndexes.get(broker.brokerId)?.get(key) ?? 0];
  if (likely?.key === key) return likely;
  const places = indexesIn(broker.replicas);
  cachedIndexes.set(broker.brokerId, places);
  const at = places.get(key);
  return at === undefined ? undefined : broker.replicas[at];
}

function byKey<Row extends { readonly key: PartitionKey }>(rows: readonly Row[]): ReadonlyMap<PartitionKey, Row> {
  const found = new Map<PartitionKey, Row>();
  for (const row of rows) found.set(row.key, row);
  return found;
}

/** Returns the ZooKeeper servers, or the controllers that are not also brokers. */
export function dedicatedServers({ quorum, brokers }: Pick<View, 'quorum' | 'brokers'>): readonly QuorumServerView[] {
  return quorum.servers.filter((server) => !brokers.some(({ host }) => host === server.host));
}

/**
 * Returns a machine's peers. Clients connect to brokers, brokers to all but the admin client, and ZooKeeper servers to
 * each other and to brokers.
 */
export function peersOf(view: View, host: string): string[] {
  const brokers = view.brokers.map((row) => row.host);
  const servers = view.quorum.servers.map((row) => row.host);
  const clients = [...view.producers, ...view.consumers, ...view.externals].map((row) => row.host);
  const isServer = servers.includes(host);
  const peers = brokers.includes(host)
    ? [...servers, ...brokers, ...clients]
    : isServer
      ? [...servers, ...brokers]
      : brokers;
  return [...new Set(peers)].filter((peer) => peer !== host);
}

/** Returns whether at least one direction of the network link between two machines is cut. */
export function isCut(links: View['links'], a: string, b: string): boolean {
  return links.some((link) => link.cut !== 'no' && ((link.a === a && link.b === b) || (link.a === b && link.b === a)));
}

export function brokerById({ brokers }: Pick<View, 'brokers'>, id: number | null): BrokerView | undefined {
  return brokers.find(({ brokerId }) => brokerId === id);
}

/** Filters out the partitions of internal topics, except the selected one. */
export function shownPartitions<Row extends Pick<PartitionView, 'topic' | 'key'>>(
  partitions: readonly Row[],
  chosen: string | null,
): readonly Row[] {
  const isHidden = ({ topic, key }: Row): boolean => topic.startsWith('__') && key !== chosen;
  return partitions.some(isHidden) ? partitions.filter((row) => !isHidden(row)) : partitions;
}

export function processOnHost(view: View, host: string): ProcessView | null {
  const all = [...view.brokers, ...view.quorum.servers, ...view.producers, ...view.consumers, ...view.admins];
  return all.find((row) => row.host === host)?.process ?? null;
}
