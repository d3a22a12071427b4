import type { GroupState } from '../../engine/broker/groups/transitions.ts';
import type { Group } from '../../engine/broker/groups/group.ts';
import { isUnderMinIsr } from '../../engine/broker/partition/partition.ts';
import type { ConsumerState } from '../../engine/client/consumer/state/consumer-state.ts';
import type { ProducerState } from '../../engine/client/producer/producer-state.ts';
import { mapEntries, mapValues } from '../../engine/kernel/persistent-map.ts';
import { lastStableOffset } from '../../engine/log/log-state.ts';
import type { KafkaServerState } from '../../engine/process/kafka-server-state.ts';
import type { World } from '../../engine/world/world-state.ts';
import { lagOf } from '../clients/project-machines.ts';
import { groupsOf } from '../groups/project-groups.ts';
import { leadersOf, runningBrokers } from '../leaders.ts';
import {
  committedSeries,
  lagSeries,
  leadSeries,
  offsetSeries,
  positionSeries,
  quotaMetricId,
  seriesOf,
} from './jmx.ts';
import { quotaUsages } from '../../engine/broker/quotas/client-throttling.ts';
import type { EpochMs } from '../../engine/kernel/units.ts';
import { QUOTA_KINDS } from '../../engine/metadata/client-quotas.ts';
import { dateAt } from '../clock.ts';
import { brokerInProcess, consumerInProcess, producerInProcess } from '../../engine/machine/process-kinds.ts';
import type { KRaftServerState } from '../../engine/process/kraft/kraft-state.ts';
import { partitionsWhere } from '../../engine/control-plane/kraft/image/metadata-image.ts';
import type { BrokerState } from '../../engine/broker/state/broker-state.ts';

export type Write = (series: string, value: number) => void;

/** Passes the current value of every gauge to `write`. Stopped machines report nothing. */
export function readGauges(world: World, write: Write): void {
  const leaders = leadersOf(runningBrokers(world));
  for (const [key, { log, topic }] of leaders) {
    if (topic.startsWith('__')) continue;
    write(offsetSeries(key, 'logEnd'), log.logEndOffset);
    write(offsetSeries(key, 'highWatermark'), log.highWatermark);
    write(offsetSeries(key, 'lastStable'), lastStableOffset(log));
  }
  for (const { groupId, offsets } of groupsOf(world)) {
    for (const { key, committedOffset } of offsets)
      if (committedOffset !== null) write(committedSeries(key, groupId), committedOffset);
  }
  for (const { environment, state } of world.runners) {
    const process = state.process.state;
    const { host } = environment.spec;
    const own = (id: string, value: number): void => write(seriesOf(host, id), value);
    const broker = brokerInProcess(process);
    if (broker !== null) {
      readBroker(broker, own);
      own('RequestQueueSize', state.load.threads.queue.length);
      readQuotaRates(broker, Math.floor(dateAt(world, world.nowUs)), own);
    }
    if (process?.kind === 'kafka') readZooKeeperController(process.state, own);
    else if (process?.kind === 'kraft') readKRaftServer(process.state, own);
    const producer = producerInProcess(process);
    if (producer !== null) readProducer(producer, own);
    const consumer = consumerInProcess(process);
    if (consumer !== null) readConsumer(consumer, { own, write, host });
  }
}

function readZooKeeperController({ controller }: KafkaServerState, own: Write): void {
  const { active } = controller;
  own('ActiveControllerCount', active === null ? 0 : 1);
  own(
    'OfflinePartitionsCount',
    active === null ? 0 : mapValues(active.partitions).filter((one) => one.state === 'OfflinePartition').length,
  );
  own('EventQueueSize', controller.queue.length);
}

/** Reads a node's position in the metadata log. Every controller reports its own image, whether it is active or not. */
function readKRaftServer(server: KRaftServerState, own: Write): void {
  const { raft, loader } = server;
  if (server.brokerServer !== null) own('last-applied-record-offset', loader.endOffset - 1);
  if (server.controllerRegistration === null) return;
  const brokers = mapValues(loader.image.brokers);
  const fencedCount = brokers.filter(({ fenced }) => fenced).length;
  own('ActiveControllerCount', server.activeController === null ? 0 : 1);
  own('OfflinePartitionsCount', partitionsWhere(loader.image, ({ leader }) => leader < 0).length);
  own('ActiveBrokerCount', brokers.length - fencedCount);
  own('FencedBrokerCount', fencedCount);
  own('LastAppliedRecordOffset', loader.endOffset - 1);
  own('current-leader', raft.leaderId);
  own('current-epoch', raft.epoch);
  own('high-watermark', raft.highWatermark);
  own('log-end-offset', raft.log.logEndOffset);
}

function readBroker(broker: BrokerState, own: Write): void {
  let leaderCount = 0;
  let underReplicated = 0;
  let underMinIsr = 0;
  for (const partition of mapValues(broker.partitions)) {
    const { role } = partition;
    if (role.kind === 'leader') {
      leaderCount += 1;
      if (role.committedIsr.length < partition.replicas.length) underReplicated += 1;
      if (isUnderMinIsr(partition, role, broker.features)) underMinIsr += 1;
    }
  }
  own('PartitionCount', broker.partitions.size);
  own('LeaderCount', leaderCount);
  own('UnderReplicatedPartitions', underReplicated);
  own('UnderMinIsrPartitionCount', underMinIsr);
  own('OfflineReplicaCount', broker.offlinePartitions.length);
  // A follower knows its lag only from its last Fetch response (FetcherLagStats).
  const fetched = mapValues(broker.fetchers).flatMap(({ partitions }) => partitions);
  own(
    'MaxLag',
    fetched.reduce((max, { lag }) => Math.max(max, lag ?? 0), 0),
  );
  readGroups(mapValues(broker.groupCoordinator.groups), own);
  own('PurgatorySize.Produce', broker.delayedProduce.operations.length);
  own('PurgatorySize.Fetch', broker.delayedFetch.operations.length);
}

function readQuotaRates(broker: BrokerState, nowMs: EpochMs, own: Write): void {
  for (const kind of QUOTA_KINDS)
    for (const { clientId, bytesPerSecond } of quotaUsages(broker, kind, nowMs))
      own(quotaMetricId('byte-rate', kind, clientId), bytesPerSecond);
}

const COUNTED_STATES: readonly GroupState[] = ['PreparingRebalance', 'CompletingRebalance', 'Stable', 'Empty'];
const GROUPS_IN_STATE = COUNTED_STATES.map((state) => ({ state, id: `NumGroups${state}` }));

function readGroups(groups: readonly Group[], own: Write): void {
  own('NumGroups', groups.length);
  for (const { state, id } of GROUPS_IN_STATE)
    own(id, groups.filter((group) => group.consumer === null && group.state === state).length);
  own(
    'NumOffsets',
    groups.reduce((sum, group) => sum + group.offsets.size, 0),
  );
}

function readProducer({ compressed, requests, settings, usedBytes, blocked }: ProducerState, own: Write): void {
  own('compression-rate-avg', compressed.recordBytes === 0 ? 1 : compressed.compressedBytes / compressed.recordBytes);
  own('requests-in-flight', requests.size);
  own('buffer-available-bytes', settings.bufferBytes - usedBytes);
  own('waiting-threads', blocked.length > 0 ? 1 : 0);
}

function readConsumer(
  state: ConsumerState,
  { own, write, host }: { readonly own: Write; readonly write: Write; readonly host: string },
): void {
  let greatestLag = 0;
  for (const [key, part] of mapEntries(state.partitions)) {
    const lag = lagOf(state.settings, part);
    if (part.position === null || lag === null) continue;
    write(positionSeries(key, host), part.position);
    write(lagSeries(key, host), lag);
    write(leadSeries(key, host), part.position - part.logStartOffset);
    greatestLag = Math.max(greatestLag, lag);
  }
  own('records-lag-max', greatestLag);
  own('assigned-partitions', state.partitions.size);
}
