import type { HostName } from '../../engine/kernel/units.ts';
import type { Limit } from '../../engine/world/claim.ts';
import type { BrokerLoad, ConsumerLoad, Gauge, LoadMeasurement, ProducerLoad } from './measure-load.ts';

/** What holds a client back. A producer's limit comes before a consumer's. */
export interface Bottleneck {
  readonly limit: Exclude<Limit, 'none'>;
  /** The machines that have the resource, or at which the records wait. For a quota, this is the client. */
  readonly hosts: readonly HostName[];
  readonly client: HostName;
  /** The other limits that the client has reached, or nearly reached. Lifting the first alone may then change little. */
  readonly tiedWith: readonly Limit[];
}

/**
 * A resource that is busy for this part of the time is full. With acks=all, even the resource that limits the rate
 * idles during round trips: real Kafka's plateaus with default batches are at 81 to 93 % of its network cards.
 */
const FULL = 0.8;
/** A resource that is this busy would be full after a small rise of the rate. */
const TIED = 0.7;
/** A disk holds a client back only if its reads or writes wait for at least this part of the time. */
const NOTICEABLE_WAIT = 0.2;

/** Returns the bottleneck of a cluster with hardware, or null if every client keeps up. */
export function findBottleneck(load: LoadMeasurement): Bottleneck | null {
  const found = [
    ...load.producers.filter(({ isHeldBack }) => isHeldBack).map((producer) => producerBottleneck(load, producer)),
    ...load.consumers.filter(({ isHeldBack }) => isHeldBack).map((consumer) => consumerBottleneck(load, consumer)),
  ].filter((bottleneck) => bottleneck !== null);
  // A quota is set on purpose, so any other limit matters more.
  return found.find(({ limit }) => limit !== 'quota') ?? found[0] ?? null;
}

function producerBottleneck(load: LoadMeasurement, producer: ProducerLoad): Bottleneck {
  const { host, leaders, awaitedReplicas } = producer;
  if (producer.isThrottled) return waitOf('quota', [host], host);
  const needed = load.gauges.filter((gauge) => {
    if (gauge.resource === 'producerCpu') return gauge.host === host;
    const isLeader = leaders.includes(gauge.host);
    const isAwaited = awaitedReplicas.includes(gauge.host);
    // A leader's responses to a producer are small, so its outgoing side matters only for the copies to followers.
    if (gauge.resource === 'networkOut') return isLeader && awaitedReplicas.some((other) => other !== gauge.host);
    return isLeader || (isAwaited && gauge.resource !== 'requestThreads');
  });
  const fullest = fullestOf(load, needed, { client: host, diskWait: 'diskWriteWaitUs' });
  if (fullest === null) {
    const tiedWith = [...new Set(needed.filter(({ use }) => use >= TIED).map(({ resource }) => resource))];
    return { ...longestWait(load, producer), tiedWith };
  }
  const handled = connectionsOf(load, producer).find(({ localShare }) => localShare >= TIED);
  return handled === undefined ? fullest : { ...fullest, tiedWith: [...fullest.tiedWith, handled.localWait] };
}

function consumerBottleneck(load: LoadMeasurement, { host, leaders, isThrottled }: ConsumerLoad): Bottleneck | null {
  if (isThrottled) return waitOf('quota', [host], host);
  const needed = load.gauges.filter((gauge) => {
    if (gauge.resource === 'consumerProcessing') return gauge.host === host;
    return gauge.resource !== 'networkIn' && leaders.includes(gauge.host);
  });
  return fullestOf(load, needed, { client: host, diskWait: 'diskReadWaitUs' });
}

/**
 * Returns the fullest of the resources that a client needs, if one is full. A full disk that the client does not wait for
 * is only tied with it, because the page cache still hides it.
 */
function fullestOf(
  load: LoadMeasurement,
  needed: readonly Gauge[],
  { client, diskWait }: { readonly client: HostName; readonly diskWait: 'diskWriteWaitUs' | 'diskReadWaitUs' },
): Bottleneck | null {
  const busy = needed
    .filter(({ use }) => use >= TIED)
    .map((gauge): Gauge => (waitsForDisk(load, gauge) ? { ...gauge, resource: 'disk' } : gauge));
  const holding = busy.filter(
    ({ resource, host, use }) =>
      use >= FULL && (resource !== 'disk' || (sharesOf(load, host)?.[diskWait] ?? 0) >= NOTICEABLE_WAIT),
  );
  const limit = holding.toSorted((a, b) => b.use - a.use)[0]?.resource;
  if (limit === undefined) return null;
  return {
    limit,
    hosts: [...new Set(holding.filter(({ resource }) => resource === limit).map(({ host }) => host))],
    client,
    tiedWith: [...new Set(busy.map(({ resource }) => resource).filter((resource) => resource !== limit))],
  };
}

/** Returns whether a gauge is that of request threads which spend most of their busy time waiting for the disk. */
function waitsForDisk(load: LoadMeasurement, { resource, host }: Gauge): boolean {
  const shares = sharesOf(load, host);
  return resource === 'requestThreads' && shares !== undefined && mostlyWaitsForDisk(shares);
}

function mostlyWaitsForDisk({ threadsDiskWaitUs, threadsUs }: BrokerLoad['shares']): boolean {
  return threadsDiskWaitUs > threadsUs / 2;
}

/** How a producer's connection to one leader spends its time. The leader handles one of its requests at a time. */
interface Connection {
  readonly leader: HostName;
  /** The parts of the time that its requests spent with the request threads, and in the purgatory. */
  readonly localShare: number;
  readonly remoteShare: number;
  readonly localWait: 'diskWait' | 'requestHandling';
}

/** Returns a producer's connections, the busiest first. A leader's time is divided equally among its producers. */
function connectionsOf({ brokers, producers }: LoadMeasurement, { leaders }: ProducerLoad): readonly Connection[] {
  return brokers
    .filter(({ host }) => leaders.includes(host))
    .map(({ host, shares }): Connection => {
      const count = producers.filter((other) => other.isHeldBack && other.leaders.includes(host)).length;
      return {
        leader: host,
        localShare: shares.produceLocalUs / count,
        remoteShare: shares.produceRemoteUs / count,
        localWait: mostlyWaitsForDisk(shares) ? 'diskWait' : 'requestHandling',
      };
    })
    .toSorted((a, b) => b.localShare + b.remoteShare - (a.localShare + a.remoteShare));
}

/** Names what a producer's requests wait for although nothing is full. Its busiest connection sets the pace. */
function longestWait(load: LoadMeasurement, producer: ProducerLoad): Bottleneck {
  const { host, acknowledgedPerSecond } = producer;
  const [busiest] = connectionsOf(load, producer);
  if (busiest === undefined || acknowledgedPerSecond === 0) return waitOf('stalled', [], host);
  const { leader, localShare, remoteShare, localWait } = busiest;
  if (localShare + remoteShare < 1 / 2) return waitOf('clientRoundTrip', [host], host);
  return waitOf(remoteShare > localShare ? 'followerRoundTrip' : localWait, [leader], host);
}

function waitOf(limit: Bottleneck['limit'], hosts: readonly HostName[], client: HostName): Bottleneck {
  return { limit, hosts, client, tiedWith: [] };
}

function sharesOf({ brokers }: LoadMeasurement, host: HostName): BrokerLoad['shares'] | undefined {
  return brokers.find((broker) => broker.host === host)?.shares;
}
