import type { HostName } from '../../engine/kernel/units.ts';
import type { Resource } from '../../engine/world/claim.ts';
import type {
  BrokerLoadView,
  ConsumerLoadView,
  GaugePart,
  GaugeView,
  LoadFigures,
  ProducerLoadView,
} from '../load-view.ts';
import type { BrokerLoad, ConsumerLoad, LoadMeasurement, ProducerLoad } from './measure-load.ts';
import type { LinkTraffic, Traffic } from './traffic.ts';

/** The counters and the messages of the same interval. */
export interface MeasuredInterval {
  readonly load: LoadMeasurement;
  readonly traffic: Traffic;
  readonly seconds: number;
  readonly cardBytesPerSecond: number;
}

/** Returns what the machines and the links did during an interval. */
export function machineFigures(
  interval: MeasuredInterval,
): Pick<LoadFigures, 'brokers' | 'producers' | 'consumers' | 'links'> {
  const { load, traffic, seconds } = interval;
  return {
    brokers: load.brokers.map((broker) => brokerFigures(interval, broker)),
    producers: load.producers.map((producer) => producerFigures(interval, producer)),
    consumers: load.consumers.map((consumer) => consumerFigures(interval, consumer)),
    links: [...traffic.links]
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([, { key, brokerId, peer, kind, bytes, isFromDisk }]) => ({
        key,
        isFromDisk,
        brokerId,
        peer,
        kind,
        bytesPerSecond: bytes / seconds,
      })),
  };
}

function brokerFigures(
  { load, traffic, seconds, cardBytesPerSecond }: MeasuredInterval,
  { host, brokerId, shares, threadCount }: BrokerLoad,
): BrokerLoadView {
  const links = [...traffic.links.values()];
  const incoming = links.filter((link) => (link.kind === 'producers' ? link.host : link.peer) === host);
  const outgoing = links.filter((link) => link.kind !== 'producers' && link.host === host);
  const otherEnd = (link: LinkTraffic): HostName => (link.host === host ? link.peer : link.host);
  const cardParts = (carried: readonly LinkTraffic[], allBytes = 0): readonly Weight[] => [
    ...(['producers', 'followers', 'consumers', 'move'] as const).map((kind) => {
      const ofKind = carried.filter((link) => link.kind === kind);
      return { kind, weight: bytesOf(ofKind), peers: [...new Set(ofKind.map(otherEnd))].toSorted() };
    }),
    { kind: 'other', weight: allBytes - bytesOf(carried) },
  ];
  // A faster card is done with a message before its sender is, so its busy time would not match the links.
  const receivedUse = Math.min(1, Math.max(0, traffic.receivedBytes.get(host) ?? 0) / seconds / cardBytesPerSecond);
  const perSecond = (perUs: number): number => perUs * 1_000_000;
  const { produces, followerFetches, consumerFetches, requests } = shares;
  return {
    host,
    brokerId,
    threadCount,
    gauges: {
      networkIn: divided(receivedUse, cardParts(incoming, traffic.receivedBytes.get(host))),
      networkOut: divided(busyShareOf(load, host, 'networkOut'), cardParts(outgoing, traffic.sentBytes.get(host))),
      disk: divided(busyShareOf(load, host, 'disk'), [
        { kind: 'writing', weight: shares.diskWriteUs },
        { kind: 'reading', weight: shares.diskReadUs },
      ]),
      requestThreads: divided(busyShareOf(load, host, 'requestThreads'), [
        { kind: 'requests', weight: shares.threadsUs - shares.threadsDiskWaitUs },
        { kind: 'diskWait', weight: shares.threadsDiskWaitUs },
      ]),
    },
    requestsPerSecond: {
      produce: perSecond(produces),
      followerFetch: perSecond(followerFetches),
      consumerFetch: perSecond(consumerFetches),
      other: Math.max(0, perSecond(requests - produces - followerFetches - consumerFetches)),
    },
  };
}

interface Weight {
  readonly kind: GaugePart['kind'];
  readonly weight: number;
  readonly peers?: readonly HostName[];
}

/** Divides a resource's use among its parts, in proportion to their weights. */
function divided(use: number, weights: readonly Weight[]): GaugeView {
  const present = use === 0 ? [] : weights.filter(({ weight }) => weight > 0);
  const total = present.reduce((sum, { weight }) => sum + weight, 0);
  if (total === 0) return { use, parts: use === 0 ? [] : [{ kind: 'other', use, peers: [] }] };
  return { use, parts: present.map(({ kind, weight, peers = [] }) => ({ kind, use: (use * weight) / total, peers })) };
}

function producerFigures({ load, traffic }: MeasuredInterval, producer: ProducerLoad): ProducerLoadView {
  const { host, offeredPerSecond, acknowledgedPerSecond, failedPerSecond, bufferWaitShare, isHeldBack, isThrottled } =
    producer;
  const links = [...traffic.links.values()].filter(({ peer }) => peer === host);
  const recordCount = links.reduce((sum, link) => sum + link.recordCount, 0);
  return {
    host,
    offeredPerSecond,
    acknowledgedPerSecond,
    failedPerSecond,
    bytesPerRecord: recordCount <= 0 ? null : bytesOf(links) / recordCount,
    recordsPerRequest: recordCount <= 0 ? null : recordCount / (traffic.produceCounts.get(host) ?? 1),
    cpuUse: busyShareOf(load, host, 'producerCpu'),
    bufferWaitShare,
    bufferUse: producer.bufferUse,
    setup: producer.setup,
    quota: producer.quota,
    isHeldBack,
    isThrottled,
  };
}

function consumerFigures({ load, traffic, seconds }: MeasuredInterval, consumer: ConsumerLoad): ConsumerLoadView {
  const { host, consumedPerSecond, lag, lagChange, isHeldBack, isLagGrowing, isThrottled } = consumer;
  const links = [...traffic.links.values()].filter(({ peer }) => peer === host);
  return {
    host,
    consumedPerSecond,
    bytesPerSecond: bytesOf(links) / seconds,
    processingUse: busyShareOf(load, host, 'consumerProcessing'),
    quota: consumer.quota,
    lag,
    isHeldBack,
    lagTrend: !isHeldBack ? 'steady' : isLagGrowing ? 'rising' : lagChange < 0 ? 'falling' : 'steady',
    readsFromDisk: links.some(({ isFromDisk }) => isFromDisk),
    isThrottled,
  };
}

function busyShareOf({ gauges }: LoadMeasurement, host: HostName, resource: Resource): number {
  return gauges.find((gauge) => gauge.host === host && gauge.resource === resource)?.use ?? 0;
}

function bytesOf(links: readonly LinkTraffic[]): number {
  return links.reduce((sum, { bytes }) => sum + bytes, 0);
}
