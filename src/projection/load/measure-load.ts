import type { BrokerId, HostName, InstantUs } from '../../engine/kernel/units.ts';
import type { Resource } from '../../engine/world/claim.ts';
import type { BrokerSample, ConsumerSample, LoadSample, MachineSample, ProducerSample } from './load-sample.ts';
import type { ClientQuotaView, ProducerSetup } from '../load-view.ts';

/** The use of the machines and the progress of the clients between two samples. */
export interface LoadMeasurement {
  readonly gauges: readonly Gauge[];
  readonly brokers: readonly BrokerLoad[];
  readonly producers: readonly ProducerLoad[];
  readonly consumers: readonly ConsumerLoad[];
}

export interface Gauge {
  readonly resource: Resource;
  readonly host: HostName;
  /** The part of the time for which the resource was busy, from 0 to 1. */
  readonly use: number;
}

export interface BrokerLoad {
  readonly host: HostName;
  readonly brokerId: BrokerId;
  readonly threadCount: number;
  /** Each counter's increase in a microsecond. For a time, that is its share. */
  readonly shares: BrokerSample['counters'];
}

interface ClientLoad {
  readonly host: HostName;
  readonly leaders: readonly HostName[];
  /** Whether the client has more to do than it gets done. */
  readonly isHeldBack: boolean;
  readonly isThrottled: boolean;
  readonly quota: ClientQuotaView;
}

export interface ProducerLoad extends ClientLoad {
  readonly awaitedReplicas: readonly HostName[];
  /** Whether new configs made it close its KafkaProducer. Its whole rate counts as offered meanwhile. */
  readonly isReplaced: boolean;
  readonly offeredPerSecond: number;
  readonly acknowledgedPerSecond: number;
  readonly failedPerSecond: number;
  readonly valueBytesPerSecond: number;
  /** The part of the time for which send() waited for buffer memory. */
  readonly bufferWaitShare: number;
  readonly bufferUse: number;
  readonly setup: ProducerSetup;
  /** Whether nothing was acknowledged, or a batch waits for a partition without a leader. */
  readonly isStalled: boolean;
  readonly isFailing: boolean;
}

export interface ConsumerLoad extends ClientLoad {
  readonly consumedPerSecond: number;
  readonly lag: number;
  readonly lagChange: number;
  readonly isLagGrowing: boolean;
}

const US_PER_SECOND = 1_000_000;
const MS_PER_SECOND = 1000;
/** A producer keeps up if this part of its records is acknowledged, and send() is not blocked for this part of the time. */
const KEEPING_UP = 0.95;
/** A client that is throttled for this part of the time is limited by its quota. */
const THROTTLED = 0.25;
const OVERDUE_US = 2_000_000;
/** A consumer is behind if its lag is more than it reads in this time. */
const BEHIND_SECONDS = 1;

/** Measures the machines that ran from the first sample to the second without a restart. */
export function measureLoad(before: LoadSample, after: LoadSample): LoadMeasurement {
  const durationUs = after.atUs - before.atUs;
  const brokers = increases(before.brokers, after.brokers, durationUs);
  const producers = increases(before.producers, after.producers, durationUs);
  const consumers = increases(before.consumers, after.consumers, durationUs);
  const gauge = (resource: Resource, { host }: { readonly host: HostName }, use: number): Gauge => ({
    resource,
    host,
    use: Math.min(1, use),
  });
  return {
    gauges: [
      ...brokers.flatMap(({ last, perUs }) => [
        gauge('networkIn', last, perUs.networkInUs),
        gauge('networkOut', last, perUs.networkOutUs),
        gauge('disk', last, perUs.diskUs),
        gauge('requestThreads', last, perUs.threadsUs / last.threadCount),
      ]),
      ...producers.map(({ last, perUs }) => gauge('producerCpu', last, perUs.compressionUs)),
      ...consumers.map(({ last, perUs }) =>
        gauge('consumerProcessing', last, (perUs.consumed * US_PER_SECOND * last.processingMs) / MS_PER_SECOND),
      ),
    ],
    brokers: brokers.map(({ last, perUs }) => ({
      host: last.host,
      brokerId: last.brokerId,
      threadCount: last.threadCount,
      shares: perUs,
    })),
    producers: producers.map((increase) => producerLoad(increase, before.atUs)),
    consumers: consumers.map((increase) => consumerLoad(increase)),
  };
}

interface Increase<Sample extends MachineSample<never>> {
  readonly first: Sample;
  readonly last: Sample;
  readonly durationUs: number;
  /** Each counter's increase in a microsecond. */
  readonly perUs: Sample['counters'];
}

function increases<Sample extends MachineSample<never>>(
  before: readonly Sample[],
  after: readonly Sample[],
  durationUs: number,
): readonly Increase<Sample>[] {
  return after.flatMap((last) => {
    const first = before.find(({ host, incarnation }) => host === last.host && incarnation === last.incarnation);
    if (first === undefined) return [];
    const earlier: Readonly<Record<string, number>> = first.counters;
    const rates = Object.entries<number>(last.counters).map(([name, total]) => [
      name,
      Math.max(0, total - (earlier[name] ?? 0)) / durationUs,
    ]);
    return [{ first, last, durationUs, perUs: Object.fromEntries(rates) as Sample['counters'] }];
  });
}

function producerLoad({ first, last, perUs }: Increase<ProducerSample>, sinceUs: InstantUs): ProducerLoad {
  const isReplaced = last.replacedUs > sinceUs;
  const configuredPerSecond = isReplaced ? Math.min(first.recordsPerSecond, last.recordsPerSecond) : 0;
  const offeredPerSecond = Math.max(perUs.offered * US_PER_SECOND, configuredPerSecond);
  const isBlocked = perUs.bufferWaitUs > 1 - KEEPING_UP;
  const isThrottled = perUs.throttledUs >= THROTTLED;
  const isFailing = perUs.failed > (1 - KEEPING_UP) * perUs.offered;
  // Records that only linger can make the counts differ too, so a shortfall needs a second sign.
  const isFallingBehind =
    perUs.acknowledged * US_PER_SECOND < KEEPING_UP * offeredPerSecond &&
    (last.hasBacklog ||
      last.lacksMetadata ||
      last.overdueUs > OVERDUE_US ||
      perUs.compressionUs > KEEPING_UP ||
      isThrottled);
  return {
    host: last.host,
    leaders: last.leaders,
    quota: last.quota,
    bufferUse: last.bufferUse,
    setup: last.setup,
    awaitedReplicas: last.awaitedReplicas,
    isReplaced,
    offeredPerSecond,
    acknowledgedPerSecond: perUs.acknowledged * US_PER_SECOND,
    failedPerSecond: perUs.failed * US_PER_SECOND,
    bufferWaitShare: Math.min(1, perUs.bufferWaitUs),
    valueBytesPerSecond: perUs.acknowledged * US_PER_SECOND * last.valueBytes,
    isHeldBack: isBlocked || isFailing || isFallingBehind || (first.hasBacklog && last.hasBacklog),
    isThrottled,
    isStalled: perUs.acknowledged === 0 || last.lacksLeader,
    isFailing,
  };
}

function consumerLoad({ first, last, perUs, durationUs }: Increase<ConsumerSample>): ConsumerLoad {
  const consumedPerSecond = perUs.consumed * US_PER_SECOND;
  const consumed = perUs.consumed * durationUs;
  return {
    host: last.host,
    leaders: last.leaders,
    quota: last.quota,
    consumedPerSecond,
    lag: last.lag,
    lagChange: last.lag - first.lag,
    isHeldBack: last.lag > consumedPerSecond * BEHIND_SECONDS && (first.lag > 0 || last.lag > consumed / 2),
    isLagGrowing: consumed < KEEPING_UP * (consumed + last.lag - first.lag - consumedPerSecond * BEHIND_SECONDS),
    isThrottled: perUs.throttledUs >= THROTTLED,
  };
}
