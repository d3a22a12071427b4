import type { ConsumerState } from '../../engine/client/consumer/state/consumer-state.ts';
import type { ProducerState } from '../../engine/client/producer/producer-state.ts';
import { sendTimesAt } from '../../engine/client/producer/send-times.ts';
import { offeredCount } from '../../engine/client/producer/workload.ts';
import { limitOf } from '../../engine/broker/quotas/client-throttling.ts';
import type { Partition } from '../../engine/broker/partition/partition.ts';
import { mapEntries, mapGet, mapValues } from '../../engine/kernel/persistent-map.ts';
import { msToUs, type BrokerId, type HostName, type InstantUs } from '../../engine/kernel/units.ts';
import type { MachineState } from '../../engine/machine/contract.ts';
import { cardBusyUs, threadsBusyUs } from '../../engine/machine/load-state.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import type { NetworkClientState } from '../../engine/network-client/network-client.ts';
import type { World } from '../../engine/world/world-state.ts';
import { leadersOf, runningBrokers } from '../leaders.ts';
import type { ClientQuotaView, ProducerSetup } from '../load-view.ts';
import { sendBlockedOn } from '../producer/blocked-send.ts';

/** The counters of the running brokers, producers and consumers at one time. Two samples give a measurement. */
export interface LoadSample {
  readonly atUs: InstantUs;
  readonly brokers: readonly BrokerSample[];
  readonly producers: readonly ProducerSample[];
  readonly consumers: readonly ConsumerSample[];
}

/** `counters` only grow while the process with this incarnation runs. */
export interface MachineSample<Counter extends string> {
  readonly host: HostName;
  readonly incarnation: number;
  readonly counters: Readonly<Record<Counter, number>>;
}

export interface BrokerSample extends MachineSample<
  | 'networkInUs'
  | 'networkOutUs'
  | 'diskUs'
  | 'diskReadUs'
  | 'diskWriteUs'
  | 'diskWriteWaitUs'
  | 'diskReadWaitUs'
  | 'threadsUs'
  | 'threadsDiskWaitUs'
  | 'produceLocalUs'
  | 'produceRemoteUs'
  | 'produces'
  | 'followerFetches'
  | 'consumerFetches'
  | 'requests'
> {
  readonly brokerId: BrokerId;
  readonly threadCount: number;
}

interface ClientSample {
  /** The brokers that lead the client's partitions. */
  readonly leaders: readonly HostName[];
  readonly quota: ClientQuotaView;
}

export interface ProducerSample
  extends
    ClientSample,
    MachineSample<'offered' | 'acknowledged' | 'failed' | 'compressionUs' | 'bufferWaitUs' | 'throttledUs'> {
  /** With acks=all, the brokers in the ISRs of its partitions. Otherwise no follower can hold the producer back. */
  readonly awaitedReplicas: readonly HostName[];
  /** Whether a partition has two full batches that wait in the accumulator. */
  readonly hasBacklog: boolean;
  /** How much longer than `linger.ms` its oldest unacknowledged batch has waited. */
  readonly overdueUs: number;
  /** Whether a batch waits for a partition that has no running leader. */
  readonly lacksLeader: boolean;
  /** Whether send() waits for the topic's metadata. Its record is then in no batch. */
  readonly lacksMetadata: boolean;
  readonly valueBytes: number;
  readonly recordsPerSecond: number;
  /** Until when new configs last kept the application from sending, while it closed its KafkaProducer. */
  readonly replacedUs: InstantUs;
  /** The part of `buffer.memory` that is in use. */
  readonly bufferUse: number;
  readonly setup: ProducerSetup;
}

export interface ConsumerSample extends ClientSample, MachineSample<'consumed' | 'throttledUs'> {
  readonly lag: number;
  readonly processingMs: number;
}

type Leaders = ReadonlyMap<string, { readonly brokerId: number; readonly replica: Partition }>;

export function sampleLoad(world: World): LoadSample {
  const leaders = leadersIn(world);
  const brokers: BrokerSample[] = [];
  const producers: ProducerSample[] = [];
  const consumers: ConsumerSample[] = [];
  for (const { environment, state } of world.runners) {
    const { state: process, incarnation } = state.process;
    const machine = { host: environment.spec.host, incarnation };
    const broker = brokerInProcess(process);
    if (broker !== null)
      brokers.push({
        ...machine,
        brokerId: broker.identity.brokerId,
        threadCount: broker.config.numIoThreads,
        counters: brokerCounters(state, world.nowUs),
      });
    else if (process?.kind === 'producer')
      producers.push({ ...machine, ...sampleProducer(world, leaders, process.state) });
    else if (process?.kind === 'consumer')
      consumers.push({ ...machine, ...sampleConsumer(world, leaders, process.state) });
  }
  return { atUs: world.nowUs, brokers, producers, consumers };
}

function leadersIn(world: World): Leaders {
  const brokers = runningBrokers(world);
  const leaders = leadersOf(brokers);
  return new Map(
    brokers.flatMap(({ identity: { brokerId }, partitions }) =>
      mapValues(partitions)
        .filter((replica) => leaders.get(replica.key) === replica)
        .map((replica) => [replica.key, { brokerId, replica }] as const),
    ),
  );
}

function brokerCounters({ load, disk }: MachineState, nowUs: InstantUs): BrokerSample['counters'] {
  const { readBusyUs, writeBusyUs, throttledUs, flushWaitUs, readWaitUs } = disk.counters;
  const produce = mapGet(load.requests, 'Produce');
  return {
    networkInUs: cardBusyUs(load.in, nowUs),
    networkOutUs: cardBusyUs(load.out, nowUs),
    diskWriteUs: writeBusyUs,
    diskUs: readBusyUs + writeBusyUs - Math.max(0, disk.deviceFreeUs - nowUs),
    diskReadUs: readBusyUs,
    diskWriteWaitUs: throttledUs + flushWaitUs,
    diskReadWaitUs: readWaitUs,
    threadsUs: threadsBusyUs(load.threads, nowUs),
    threadsDiskWaitUs: load.threads.diskWaitUs,
    produceLocalUs: (produce?.queueUs ?? 0) + (produce?.localUs ?? 0),
    produceRemoteUs: produce?.remoteUs ?? 0,
    produces: produce?.count ?? 0,
    followerFetches: mapGet(load.requests, 'FetchFollower')?.count ?? 0,
    consumerFetches: mapGet(load.requests, 'FetchConsumer')?.count ?? 0,
    requests: mapValues(load.requests).reduce((sum, { count }) => sum + count, 0),
  };
}

function sampleProducer(
  world: World,
  leaders: Leaders,
  producer: ProducerState,
): Omit<ProducerSample, 'host' | 'incarnation'> {
  const { acknowledged, config, failed, net, queues, requests, settings } = producer;
  const partitions = [...leaders.values()].filter(({ replica }) => replica.topic === config.workload.topic);
  const inSync = partitions.flatMap(({ replica: { role } }) => (role.kind === 'leader' ? role.committedIsr : []));
  const oldest = [...mapValues(queues), ...mapValues(requests).map(({ batches }) => batches)].flatMap(
    (batches) => batches[0] ?? [],
  );
  const createdUs = Math.min(world.nowUs, ...oldest.map((batch) => batch.createdUs));
  return {
    counters: {
      offered: offeredCount(producer, world.nowUs),
      acknowledged,
      failed,
      ...sendTimesAt(producer, world.nowUs),
      throttledUs: throttledUsOf(world, net, 'produce'),
    },
    leaders: hostsOf(partitions.map(({ brokerId }) => brokerId)),
    awaitedReplicas: settings.acks === -1 ? hostsOf(inSync) : [],
    hasBacklog: mapValues(queues).some((batches) => batches.length > 2),
    overdueUs: world.nowUs - createdUs - msToUs(settings.lingerMs),
    lacksLeader: mapEntries(queues).some(([key, batches]) => batches.length > 0 && !leaders.has(key)),
    lacksMetadata: sendBlockedOn(producer) === 'metadata',
    valueBytes: config.workload.valueBytes,
    recordsPerSecond: config.workload.recordsPerSecond,
    replacedUs: producer.successor === null ? (producer.lastReplacement?.end?.atUs ?? -1) : world.nowUs,
    bufferUse: producer.usedBytes / Math.max(1, settings.bufferBytes),
    setup: {
      acks: settings.acks,
      batchBytes: settings.batchSizeBytes,
      bufferBytes: settings.bufferBytes,
      partitionCount: partitions.length,
    },
    quota: quotaOf(world, net, 'produce'),
  };
}

function sampleConsumer(
  world: World,
  leaders: Leaders,
  { config, consumedBefore, net, partitions }: ConsumerState,
): Omit<ConsumerSample, 'host' | 'incarnation'> {
  let [consumed, lag] = [consumedBefore, 0];
  const leaderIds: number[] = [];
  for (const [key, partition] of mapEntries(partitions)) {
    const leader = leaders.get(key);
    consumed += partition.consumed;
    if (leader === undefined || partition.paused) continue;
    leaderIds.push(leader.brokerId);
    lag += Math.max(0, leader.replica.log.highWatermark - (partition.position ?? Infinity));
  }
  return {
    counters: { consumed, throttledUs: throttledUsOf(world, net, 'fetch') },
    leaders: hostsOf(leaderIds),
    quota: quotaOf(world, net, 'fetch'),
    lag,
    processingMs: config.processingMs ?? 0,
  };
}

function quotaOf(world: World, { config }: NetworkClientState, kind: 'produce' | 'fetch'): ClientQuotaView {
  const clientId = config.configuredClientId ?? config.clientId;
  const limits = runningBrokers(world).flatMap(({ clientQuotas }) => limitOf(clientQuotas[kind], clientId) ?? []);
  return { clientId, bytesPerSecond: limits[0] ?? null };
}

/** Returns the throttle time that has passed. The brokers count it, because a producer with acks=0 never learns of it. */
function throttledUsOf(world: World, { config, nodes }: NetworkClientState, kind: 'produce' | 'fetch'): number {
  const clientId = config.configuredClientId ?? config.clientId;
  let throttledUs = 0;
  for (const { clientQuotas } of runningBrokers(world))
    throttledUs += msToUs(mapGet(clientQuotas[kind].sensors, clientId)?.throttleTimeMs ?? 0);
  for (const { throttledUntilUs } of mapValues(nodes)) throttledUs -= Math.max(0, throttledUntilUs - world.nowUs);
  return throttledUs;
}

function hostsOf(brokerIds: readonly number[]): readonly HostName[] {
  return [...new Set(brokerIds)].toSorted((a, b) => a - b).map((id) => brokerHost(id));
}
