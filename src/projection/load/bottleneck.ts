import type { HostName } from '../../engine/kernel/units.ts';
import type { Limit } from '../../engine/world/claim.ts';
import type { Bottleneck } from '../load-view.ts';
import type { BrokerLoad, ConsumerLoad, Gauge, LoadMeasurement, ProducerLoad } from './measure-load.ts';

/**
 * A resource that is busy for this part of the time is full. With acks=all, even the resource that limits the rate
 * idles during round trips: real Kafka's plateaus with default batches are at 81 to 93 % of its network cards.
 */
export const FULL = 0.8;
/** A resource that is this busy would be full after a small rise of the rate. */
export const TIED = 0.7;
/** A disk holds a client back only if its reads or writes wait for at least this part of the time. */
const NOTICEABLE_WAIT = 0.2;

type Found = Pick<Bottleneck, 'limit' | 'hosts'>;

const STALLED: Found = { limit: 'stalled', hosts: [] };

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
  const involved = gaugesOn(load, [host, ...leaders, ...awaitedReplicas]);
  const fullest = fullestOf(involved.filter((gauge) => holdsProducer(load, producer, gauge)));
  const found = producerLimit(load, producer, fullest);
  const handled = connectionsOf(load, producer).filter(({ localShare }) => localShare >= TIED);
  return withTies(found, host, [...busyResources(involved), ...handled.map(({ localWait }) => localWait)]);
}

function producerLimit(load: LoadMeasurement, producer: ProducerLoad, fullest: Found | null): Found {
  if (producer.isThrottled) return { limit: 'quota', hosts: [producer.host] };
  if (producer.isStalled) return STALLED;
  return fullest ?? (producer.isFailing ? STALLED : longestWait(load, producer));
}

/** Returns whether a producer's records wait for a resource of one of its machines when that is full. */
function holdsProducer(load: LoadMeasurement, producer: ProducerLoad, { resource, host }: Gauge): boolean {
  const isLeader = producer.leaders.includes(host);
  if (resource === 'disk') return waitsNoticeably(load, host, 'diskWriteWaitUs');
  if (resource === 'requestThreads') return isLeader;
  // If compressed batches fill the buffer behind a busy connection, a faster CPU does not help.
  if (resource === 'producerCpu') return producer.bufferUse < FULL || connectionUse(load, producer) < FULL;
  // A card is shared fairly, so it does not limit a connection that moves far less than one that keeps up.
  const isOutdone = load.producers.some(
    (other) =>
      !other.isHeldBack && other.leaders.includes(host) && other.valueBytesPerSecond > 2 * producer.valueBytesPerSecond,
  );
  // A leader's responses to a producer are small, so its outgoing side matters only for the copies to followers.
  const sendsCopies = isLeader && producer.awaitedReplicas.some((other) => other !== host);
  return !isOutdone && (resource === 'networkIn' || sendsCopies);
}

/** Returns null for a consumer that is behind, but that is catching up while nothing is full. */
function consumerBottleneck(load: LoadMeasurement, consumer: ConsumerLoad): Bottleneck | null {
  const { host, leaders, isThrottled, isLagGrowing, consumedPerSecond } = consumer;
  const involved = gaugesOn(load, [host, ...leaders]);
  const needed = involved.filter((gauge) =>
    gauge.resource === 'disk' ? waitsNoticeably(load, gauge.host, 'diskReadWaitUs') : gauge.resource !== 'networkIn',
  );
  const wait: Found = consumedPerSecond === 0 ? STALLED : { limit: 'clientRoundTrip', hosts: [host] };
  const found: Found | null = isThrottled
    ? { limit: 'quota', hosts: [host] }
    : (fullestOf(needed) ?? (isLagGrowing ? wait : null));
  return found === null ? null : withTies(found, host, busyResources(involved));
}

/** Returns some machines' gauges. Request threads that mostly wait for the disk count as that disk. */
function gaugesOn(load: LoadMeasurement, hosts: readonly HostName[]): readonly Gauge[] {
  return load.gauges
    .filter(({ host }) => hosts.includes(host))
    .map((gauge): Gauge => (waitsForDisk(load, gauge) ? { ...gauge, resource: 'disk' } : gauge));
}

/** Returns the fullest resource, with all machines on which it is full, or null if none is. */
function fullestOf(gauges: readonly Gauge[]): Found | null {
  const full = gauges.filter(({ use }) => use >= FULL);
  const limit = full.toSorted((a, b) => b.use - a.use)[0]?.resource;
  if (limit === undefined) return null;
  return { limit, hosts: [...new Set(full.filter(({ resource }) => resource === limit).map(({ host }) => host))] };
}

function busyResources(gauges: readonly Gauge[]): readonly Limit[] {
  return gauges.filter(({ use }) => use >= TIED).map(({ resource }) => resource);
}

function withTies(found: Found, client: HostName, reached: readonly Limit[]): Bottleneck {
  return { ...found, client, tiedWith: [...new Set(reached)].filter((limit) => limit !== found.limit) };
}

/** The page cache can hide a full disk, which then holds no client back. */
function waitsNoticeably(load: LoadMeasurement, host: HostName, wait: 'diskWriteWaitUs' | 'diskReadWaitUs'): boolean {
  return (sharesOf(load, host)?.[wait] ?? 0) >= NOTICEABLE_WAIT;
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

/** Returns the part of the time for which a leader has a request of the producer's busiest connection. */
function connectionUse(load: LoadMeasurement, producer: ProducerLoad): number {
  const [busiest] = connectionsOf(load, producer);
  return busiest === undefined ? 0 : busiest.localShare + busiest.remoteShare;
}

/** Names what a producer's requests wait for although nothing is full. Its busiest connection sets the pace. */
function longestWait(load: LoadMeasurement, producer: ProducerLoad): Found {
  const [busiest] = connectionsOf(load, producer);
  if (busiest === undefined) return STALLED;
  const { leader, localShare, remoteShare, localWait } = busiest;
  if (localShare + remoteShare < 1 / 2) return { limit: 'clientRoundTrip', hosts: [producer.host] };
  return { limit: remoteShare > localShare ? 'followerRoundTrip' : localWait, hosts: [leader] };
}

function sharesOf({ brokers }: LoadMeasurement, host: HostName): BrokerLoad['shares'] | undefined {
  return brokers.find((broker) => broker.host === host)?.shares;
}
