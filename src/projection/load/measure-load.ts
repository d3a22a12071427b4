import type { HostName } from '../../engine/kernel/units.ts';
import type { Resource } from '../../engine/world/claim.ts';
import type { BrokerSample, ConsumerSample, LoadSample, MachineSample, ProducerSample } from './load-sample.ts';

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
  /** Each counter's increase, in seconds for each second. */
  readonly shares: BrokerSample['counters'];
}

interface ClientLoad {
  readonly host: HostName;
  readonly leaders: readonly HostName[];
  /** Whether the client has more to do than it gets done. */
  readonly isHeldBack: boolean;
  readonly isThrottled: boolean;
}

export interface ProducerLoad extends ClientLoad {
  readonly awaitedReplicas: readonly HostName[];
  readonly offeredPerSecond: number;
  readonly acknowledgedPerSecond: number;
}

export interface ConsumerLoad extends ClientLoad {
  readonly consumedPerSecond: number;
  readonly lag: number;
}

const US_PER_SECOND = 1_000_000;
const MS_PER_SECOND = 1000;
/** A producer keeps up if this part of its records is acknowledged, and send() is not blocked for this part of the time. */
const KEEPING_UP = 0.95;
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
    brokers: brokers.map(({ last, perUs }) => ({ host: last.host, shares: perUs })),
    producers: producers.map((increase) => producerLoad(increase)),
    consumers: consumers.map((increase) => consumerLoad(increase)),
  };
}

interface Increase<Sample extends MachineSample<never>> {
  readonly first: Sample;
  readonly last: Sample;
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
    return [{ first, last, perUs: Object.fromEntries(rates) as Sample['counters'] }];
  });
}

function producerLoad({ first, last, perUs }: Increase<ProducerSample>): ProducerLoad {
  const isBlocked = perUs.bufferWaitUs > 1 - KEEPING_UP;
  const isFallingBehind = perUs.acknowledged < KEEPING_UP * perUs.offered;
  const isCpuBound = perUs.compressionUs > KEEPING_UP && isFallingBehind;
  return {
    host: last.host,
    leaders: last.leaders,
    awaitedReplicas: last.awaitedReplicas,
    offeredPerSecond: perUs.offered * US_PER_SECOND,
    acknowledgedPerSecond: perUs.acknowledged * US_PER_SECOND,
    isHeldBack: isBlocked || isCpuBound || (last.hasBacklog && (first.hasBacklog || isFallingBehind)),
    isThrottled: perUs.throttledCount > 0 || first.isThrottled,
  };
}

function consumerLoad({ first, last, perUs }: Increase<ConsumerSample>): ConsumerLoad {
  const consumedPerSecond = perUs.consumed * US_PER_SECOND;
  return {
    host: last.host,
    leaders: last.leaders,
    consumedPerSecond,
    lag: last.lag,
    isHeldBack: first.lag > 0 && last.lag > consumedPerSecond * BEHIND_SECONDS,
    isThrottled: perUs.throttledCount > 0 || first.isThrottled,
  };
}
