import type {
  BrokerView,
  PartitionView,
  ProcessView,
  ReplicaView,
  MetadataView,
  View,
} from '../../../projection/view.ts';
import { brokerByHost } from '../../../app/store/selectors.ts';
import { isCut } from '../../../projection/lookup.ts';

/**
 * A broker's displayed state. A `zombie` still acts as leader although it is no longer registered in ZooKeeper. An
 * `isolated` broker has lost its links to all brokers or all ZooKeeper servers.
 */
export type BrokerAppearance = 'live' | 'dead' | 'zombie' | 'isolated' | 'paused' | 'starting' | 'recovering';

export type MachineAppearance = Extract<BrokerAppearance, 'live' | 'dead' | 'isolated' | 'paused'>;

/** Returns a broker's displayed state, taking cut network links into account. */
export function brokerAppearanceInCluster(
  broker: BrokerView,
  view: Pick<View, 'metadata' | 'links' | 'brokers' | 'quorum'>,
): BrokerAppearance {
  const appearance = brokerAppearance(broker, view.metadata);
  return appearance === 'live' && isCutOff(broker.host, view) ? 'isolated' : appearance;
}

/** Returns the displayed state of a machine that is not a broker. `peers` are the machines that it needs to reach. */
export function machineAppearance(
  machine: { readonly host: string; readonly process: ProcessView },
  peers: readonly { readonly host: string }[],
  links: View['links'],
): MachineAppearance {
  const { host, process } = machine;
  if (process === 'killed' || process === 'stopped' || process === 'off') return 'dead';
  if (process === 'paused') return 'paused';
  const others = peers.filter((peer) => peer.host !== host);
  return links.length > 0 && others.length > 0 && others.every((peer) => isCut(links, host, peer.host))
    ? 'isolated'
    : 'live';
}

/** Returns the displayed state of the broker on a host, or null if there is none. */
export function appearanceOfHost(view: View, host: string): BrokerAppearance | null {
  const broker = brokerByHost(view, host);
  return broker === null ? null : brokerAppearanceInCluster(broker, view);
}

/** Checks whether all links to the other brokers, or all links to ZooKeeper, are cut. */
function isCutOff(
  host: string,
  { links, brokers, quorum: ensemble }: Pick<View, 'links' | 'brokers' | 'quorum'>,
): boolean {
  if (links.length === 0) return false;
  const cutFromAll = (peers: readonly string[]): boolean =>
    peers.length > 0 && peers.every((peer) => isCut(links, host, peer));
  const others = brokers.filter((other) => other.host !== host).map((other) => other.host);
  return (
    (others.length > 1 && cutFromAll(others)) ||
    cutFromAll(ensemble.servers.flatMap((server) => (server.host === host ? [] : server.host)))
  );
}

export function brokerAppearance(broker: BrokerView, metadata: MetadataView): BrokerAppearance {
  if (broker.process === 'killed' || broker.process === 'stopped' || broker.process === 'off') return 'dead';
  if (broker.recovering) return 'recovering';
  if (broker.process === 'starting') return 'starting';
  const isUnregistered = metadata.known && !metadata.liveBrokers.includes(broker.brokerId);
  if (isUnregistered && broker.replicas.some((replica) => replica.role === 'leader')) return 'zombie';
  return broker.process === 'paused' ? 'paused' : 'live';
}

/**
 * A replica's displayed role. `ghost` is a stale leader; `coming` and `going` are being added or removed by a
 * reassignment.
 */
export type ReplicaAppearance = 'leader' | 'ghost' | 'isr' | 'out' | 'coming' | 'going';

export function replicaAppearance(
  replica: ReplicaView,
  partition: PartitionView,
  broker: Pick<BrokerView, 'brokerId'>,
  isDead: boolean,
): ReplicaAppearance {
  const isCurrentLeader = partition.leader === broker.brokerId;
  if (isDead || replica.role === 'failed')
    return partition.leader === broker.brokerId ? 'ghost' : inIsr(partition, broker);
  if (replica.role === 'leader') return isCurrentLeader ? 'leader' : 'ghost';
  return inIsr(partition, broker);
}

function inIsr(partition: PartitionView, broker: Pick<BrokerView, 'brokerId'>): ReplicaAppearance {
  // A partition that is being created has no ISR yet.
  if (partition.leader === null) return 'coming';
  if (partition.removing.includes(broker.brokerId)) return 'going';
  if (partition.adding.includes(broker.brokerId) && !partition.isr.includes(broker.brokerId)) return 'coming';
  return partition.isr.includes(broker.brokerId) ? 'isr' : 'out';
}
