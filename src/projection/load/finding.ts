import type { Hardware } from '../../engine/kernel/hardware.ts';
import type { BrokerId, HostName } from '../../engine/kernel/units.ts';
import {
  type Bottleneck,
  BROKER_RESOURCES,
  type BrokerLoadView,
  type BrokerResource,
  type GaugePart,
  type GaugeView,
  type LinkLoadView,
  type LoadFigures,
  type ProducerLoadView,
} from '../load-view.ts';
import { bufferBytesFor } from './buffer-size.ts';

/** The figures that show why a resource is full, or what a client waits for. With several brokers, they are means. */
export type Arithmetic =
  /** A leader sends each record to the same number of followers and readers. */
  | (CardUse & {
      readonly kind: 'copies';
      readonly followerCount: number;
      readonly readerCount: number;
      readonly eachBytesPerSecond: number;
    })
  | (CardUse & {
      readonly kind: 'card';
      readonly side: 'networkIn' | 'networkOut';
      readonly parts: readonly GaugePart[];
    })
  /** A reassignment takes this part of one broker's card. */
  | (CardUse & { readonly kind: 'move'; readonly brokerId: BrokerId })
  | {
      readonly kind: 'requests';
      readonly use: number;
      readonly threadCount: number;
      readonly requestsPerSecond: number;
      readonly requestMs: number;
      /** This is set if each record has a Produce of its own. */
      readonly fetchesPerRecord: number | null;
    }
  | { readonly kind: 'disk'; readonly writing: number; readonly reading: number; readonly readers: readonly HostName[] }
  | {
      readonly kind: 'producerCpu' | 'consumerProcessing';
      readonly use: number;
      readonly recordsPerSecond: number;
      readonly recordMs: number;
    }
  | { readonly kind: 'quota'; readonly bytesPerSecond: number | null }
  | {
      readonly kind: 'followerRoundTrip' | 'clientRoundTrip' | 'requestHandling' | 'diskWait';
      /** How long each Produce waits for it, if that is known. */
      readonly waitMs: number | null;
    }
  /** The buffer is used up by batches that are still filling, so the producer sends them early. */
  | { readonly kind: 'buffer'; readonly batchCount: number; readonly partitionCount: number }
  | { readonly kind: 'stalled' };

interface CardUse {
  readonly use: number;
  readonly capacityBytesPerSecond: number;
}

/** A gauge of one broker. */
export interface GaugeId {
  readonly host: HostName;
  readonly resource: BrokerResource;
}

/** A reassignment that takes less of a card does not explain why that is full. */
const NOTABLE_MOVE = 0.15;

/** Returns the figures that explain a bottleneck, from the interval in which it was measured. */
export function arithmeticOf(figures: LoadFigures, bottleneck: Bottleneck, hardware: Hardware): Arithmetic {
  const { limit, hosts, client } = bottleneck;
  const brokers = figures.brokers.filter(({ host }) => hosts.includes(host));
  const producer = figures.producers.find(({ host }) => host === client);
  const consumer = figures.consumers.find(({ host }) => host === client);
  switch (limit) {
    case 'networkIn':
    case 'networkOut': {
      const { use, parts } = meanGauge(brokers, limit);
      const card = { use, capacityBytesPerSecond: hardware.networkBytesPerSecond ?? 0 };
      const [move] = brokers
        .map(({ brokerId, gauges }) => ({ brokerId, use: shareOfPart(gauges[limit].parts, 'move') }))
        .toSorted((a, b) => b.use - a.use);
      if (move !== undefined && move.use >= NOTABLE_MOVE) return { kind: 'move', ...card, ...move };
      const copies = limit === 'networkOut' ? copiesOf(figures, hosts, parts) : null;
      if (copies === null) return { kind: 'card', side: limit, parts, ...card };
      const eachBytesPerSecond = copies.eachUse * card.capacityBytesPerSecond;
      return {
        kind: 'copies',
        followerCount: copies.followerCount,
        readerCount: copies.readerCount,
        eachBytesPerSecond,
        ...card,
        use: use - shareOfPart(parts, 'move'),
      };
    }
    case 'requestThreads':
      return requestsOf(brokers, producer?.recordsPerRequest ?? null);
    case 'disk': {
      const { parts } = meanGauge(brokers, 'disk');
      const readers = replayingReaders(figures);
      return { kind: 'disk', writing: shareOfPart(parts, 'writing'), reading: shareOfPart(parts, 'reading'), readers };
    }
    case 'producerCpu':
      return perRecord(limit, producer?.cpuUse, producer?.acknowledgedPerSecond);
    case 'consumerProcessing':
      return perRecord(limit, consumer?.processingUse, consumer?.consumedPerSecond);
    case 'quota':
      return { kind: limit, bytesPerSecond: (producer ?? consumer)?.quota.bytesPerSecond ?? null };
    case 'stalled':
      return { kind: limit };
    default: {
      if (producer !== undefined && lacksBuffer(producer)) {
        const { bufferBytes, batchBytes, partitionCount } = producer.setup;
        return { kind: 'buffer', batchCount: Math.floor(bufferBytes / batchBytes), partitionCount };
      }
      const part = (
        {
          followerRoundTrip: 'followersMs',
          clientRoundTrip: 'networkMs',
          requestHandling: 'appendMs',
          diskWait: 'appendMs',
        } as const
      )[limit];
      const isOwn = producer !== undefined && figures.producers.length === 1;
      return { kind: limit, waitMs: isOwn ? (figures.acknowledgment?.[part] ?? null) : null };
    }
  }
}

/** Returns the consumers that read from the disk, unless followers read more from it than they do. */
export function replayingReaders({ links }: LoadFigures): readonly HostName[] {
  const cold = links.filter(({ isFromDisk }) => isFromDisk);
  const own = cold.filter(({ kind }) => kind === 'consumers');
  const bytesOf = (some: readonly LinkLoadView[]): number => sum(some.map(({ bytesPerSecond }) => bytesPerSecond));
  return 2 * bytesOf(own) < bytesOf(cold) ? [] : [...new Set(own.map(({ peer }) => peer))];
}

/** Returns whether send() waits for memory although the batches leave less than half full. */
function lacksBuffer({ setup, bufferWaitShare, bytesPerRecord, recordsPerRequest }: ProducerLoadView): boolean {
  const { batchBytes, bufferBytes, partitionCount } = setup;
  const requestBytes = (bytesPerRecord ?? Infinity) * (recordsPerRequest ?? Infinity);
  return (
    bufferWaitShare > 0 && bufferBytes < bufferBytesFor(batchBytes, partitionCount) && requestBytes < batchBytes / 2
  );
}

/** Returns the fullest gauge of some brokers. */
export function busiestGauge(brokers: readonly BrokerLoadView[]): (GaugeId & { readonly use: number }) | null {
  const all = brokers.flatMap(({ host, gauges }) =>
    BROKER_RESOURCES.map((resource) => ({ host, resource, use: gauges[resource].use })),
  );
  return all.toSorted((a, b) => b.use - a.use)[0] ?? null;
}

export function shareOfPart(parts: readonly GaugePart[], kind: GaugePart['kind']): number {
  return parts.find((part) => part.kind === kind)?.use ?? 0;
}

function meanGauge(brokers: readonly BrokerLoadView[], resource: BrokerResource): GaugeView {
  const all = brokers.flatMap(({ gauges }) => gauges[resource].parts);
  const parts = [...Map.groupBy(all, ({ kind }) => kind)].map(([kind, same]) => ({
    kind,
    use: sum(same.map(({ use }) => use)) / brokers.length,
    peers: [...new Set(same.flatMap(({ peers }) => peers))],
  }));
  return { use: sum(parts.map(({ use }) => use)), parts };
}

/** A follower and a reader get the same bytes, but within three seconds one may be some batches ahead. */
const MAX_IMBALANCE = 1.8;

/** Counts the copies that leaders send of each record, or returns null unless they all get about the same. */
function copiesOf({ links, brokers, consumers }: LoadFigures, hosts: readonly HostName[], parts: readonly GaugePart[]) {
  const ids = brokers.filter(({ host }) => hosts.includes(host)).map(({ brokerId }) => brokerId);
  const countsOf = (kind: GaugePart['kind']): readonly number[] => {
    const own = links.filter((link) => link.kind === kind && ids.includes(link.brokerId));
    return [...Map.groupBy(own, ({ key, brokerId }) => `${key} ${brokerId}`).values()].map(({ length }) => length);
  };
  const [followerCount, readerCount] = [Math.max(0, ...countsOf('followers')), Math.max(0, ...countsOf('consumers'))];
  // While a broker is down, some of a leader's partitions have fewer followers.
  if (countsOf('followers').some((count) => count < followerCount)) return null;
  const [followers, readers] = [shareOfPart(parts, 'followers'), shareOfPart(parts, 'consumers')];
  const ratio = followerCount === 0 || readerCount === 0 ? 1 : followers / followerCount / (readers / readerCount);
  const isReplaying = consumers.some(({ isHeldBack, bytesPerSecond }) => isHeldBack && bytesPerSecond > 0);
  const isEven = !isReplaying && ratio < MAX_IMBALANCE && ratio > 1 / MAX_IMBALANCE;
  const count = followerCount + readerCount;
  return isEven && count > 1 ? { followerCount, readerCount, eachUse: (followers + readers) / count } : null;
}

const UNBATCHED = 1.05;

function requestsOf(brokers: readonly BrokerLoadView[], recordsPerRequest: number | null): Arithmetic {
  const mean = (valueOf: (broker: BrokerLoadView) => number): number =>
    sum(brokers.map(valueOf)) / Math.max(1, brokers.length);
  const use = mean(({ gauges }) => gauges.requestThreads.use);
  const threadCount = Math.round(mean((broker) => broker.threadCount));
  const requestsPerSecond = mean((broker) => sum(Object.values(broker.requestsPerSecond)));
  const produces = mean((broker) => broker.requestsPerSecond.produce);
  const fetches = mean(({ requestsPerSecond: { followerFetch, consumerFetch } }) => followerFetch + consumerFetch);
  return {
    kind: 'requests',
    use,
    threadCount,
    requestsPerSecond,
    requestMs: requestsPerSecond === 0 ? 0 : (use * threadCount * 1000) / requestsPerSecond,
    fetchesPerRecord:
      recordsPerRequest !== null && recordsPerRequest < UNBATCHED && produces > 0
        ? Math.round(fetches / produces)
        : null,
  };
}

function perRecord(kind: 'producerCpu' | 'consumerProcessing', use = 0, recordsPerSecond = 0): Arithmetic {
  return { kind, use, recordsPerSecond, recordMs: recordsPerSecond === 0 ? 0 : (use * 1000) / recordsPerSecond };
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
