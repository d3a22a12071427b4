import type { BrokerId, HostName } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import { isServing } from '../leading-replica.ts';
import { roundRobinReplicas } from '../topics/round-robin.ts';
import type { PartitionView, View } from '../view.ts';
import { bufferBytesFor, bufferConfigFor } from './buffer-size.ts';
import { replayingReaders } from './finding.ts';
import type { Bottleneck, LoadFigures, LoadSender, LoadView } from '../load-view.ts';

/** A change that is worth trying against a bottleneck. */
export type Remedy = { readonly commands: readonly Command[] } & (
  | { readonly kind: 'batch' | 'partitions' | 'threads' | 'lowerLoad'; readonly count: number }
  | { readonly kind: 'lz4' | 'buffer' | 'reassign' | 'elect' }
  | { readonly kind: 'quota'; readonly clientId: string; readonly bytesPerSecond: number }
  | { readonly kind: 'removeQuota'; readonly clientId: string }
  | { readonly kind: 'restart'; readonly brokerId: BrokerId }
  /** The page chooses the new machine's name and settings. */
  | { readonly kind: 'addBroker' | 'addConsumer' }
);

const FULL_BATCH_BYTES = 16_384;
/** A replaying consumer is offered this part of a card. */
const QUOTA_SHARE = 0.02;
const MAX_PARTITIONS = 24;
const MAX_REMEDIES = 3;

/** Returns the changes that address a bottleneck and have not been made, the most promising first. */
export function remediesOf(
  view: View,
  load: LoadView,
  figures: LoadFigures,
  bottleneck: Bottleneck,
): readonly Remedy[] {
  const { limit, client } = bottleneck;
  const topic = [...view.producers, ...view.consumers].find(({ host }) => host === client)?.topic;
  const writers = view.producers.filter((producer) => producer.topic === topic).map(({ host }) => host);
  const senders = load.senders.filter(({ host }) => writers.includes(host));
  const partitions = view.partitions.filter((partition) => partition.topic === topic);
  const batch = reconfigure(senders, ({ batchSizeBytes, bufferBytes }) =>
    batchSizeBytes < FULL_BATCH_BYTES / 2
      ? { 'batch.size': String(FULL_BATCH_BYTES), ...bufferConfigFor(FULL_BATCH_BYTES, bufferBytes) }
      : null,
  ).map((commands): Remedy => ({ kind: 'batch', count: FULL_BATCH_BYTES, commands }));
  const bufferFor = (partitionCount: number): readonly (readonly Command[])[] =>
    reconfigure(senders, ({ batchSizeBytes, bufferBytes }) => {
      const wanted = bufferBytesFor(batchSizeBytes, partitionCount);
      return bufferBytes < wanted ? { 'buffer.memory': String(wanted) } : null;
    });
  const buffer = bufferFor(partitions.length).map((commands): Remedy => ({ kind: 'buffer', commands }));
  const lz4 = (from: readonly string[]): readonly Remedy[] =>
    reconfigure(senders, ({ codec }) => (from.includes(codec) ? { 'compression.type': 'lz4' } : null)).map(
      (commands) => ({ kind: 'lz4', commands }),
    );
  // Each partition fills a batch of its own, so more partitions need more memory.
  const withBuffer = (remedy: Remedy): Remedy =>
    remedy.kind === 'partitions'
      ? { ...remedy, commands: [...bufferFor(remedy.count).flat(), ...remedy.commands] }
      : remedy;
  const isMoving = partitions.some(({ adding }) => adding.length > 0);
  const spread = [
    ...restart(view),
    ...(isMoving ? lowerLoad(figures, senders) : evenOut(view, partitions).map(withBuffer)),
  ];
  const grow: readonly Remedy[] = spread.length === 0 && !isMoving ? [{ kind: 'addBroker', commands: [] }] : [];
  const remedies = (): readonly Remedy[] => {
    switch (limit) {
      case 'requestThreads':
        return [...batch, ...spread, ...moreThreads(figures, bottleneck.hosts)];
      case 'networkIn':
      case 'networkOut':
      case 'disk':
      case 'diskWait':
        return [...quotas(view, figures, client), ...spread, ...lz4(['none']), ...grow];
      case 'producerCpu':
        return lz4(['gzip', 'zstd', 'snappy']);
      case 'consumerProcessing':
        return moreConsumers(view, client, partitions);
      case 'quota':
        return removeQuota(figures, client);
      case 'stalled':
        return restart(view);
      default:
        return [...batch, ...buffer, ...spread, ...lz4(['none'])];
    }
  };
  return remedies().slice(0, MAX_REMEDIES);
}

/** Returns one list of commands that gives some producers new configs, or none if no producer needs them. */
function reconfigure(
  senders: readonly LoadSender[],
  changeOf: (configs: LoadSender['configs']) => Readonly<Record<string, string>> | null,
): readonly (readonly Command[])[] {
  const commands = senders.flatMap((sender): Command[] => {
    const configs = changeOf(sender.configs);
    return configs === null ? [] : [{ type: 'alterProducer', client: sender.host, configs }];
  });
  return commands.length === 0 ? [] : [commands];
}

function restart({ brokers }: View): readonly Remedy[] {
  return brokers
    .filter(({ process, replicas }) => ['killed', 'stopped', 'off'].includes(process) && replicas.length > 0)
    .slice(0, 1)
    .map(({ host, brokerId }) => ({ kind: 'restart', brokerId, commands: [{ type: 'start', machine: host }] }));
}

/** Gives all brokers the same number of leaders, or else of replicas, by continuing the round robin of the first partition. */
function evenOut({ brokers, metadata }: View, partitions: readonly PartitionView[]): readonly Remedy[] {
  const [first] = partitions;
  const ids = brokers.map(({ brokerId }) => brokerId);
  const isSettled = brokers.every(
    ({ process, brokerId }) => isServing(process) && metadata.liveBrokers.includes(brokerId),
  );
  if (first === undefined || !isSettled) return [];
  const { topic, replicas: firstReplicas } = first;
  const replicasOf = (partition: number): readonly BrokerId[] => roundRobinReplicas(firstReplicas, ids, partition);
  const count = Math.ceil(partitions.length / ids.length) * ids.length;
  if (count > MAX_PARTITIONS) return [];
  if (count > partitions.length) {
    const newReplicas = Array.from({ length: count - partitions.length }, (_, i) => replicasOf(partitions.length + i));
    return [
      { kind: 'partitions', count, commands: [{ type: 'createPartitions', topic, totalCount: count, newReplicas }] },
    ];
  }
  const isUneven = (holds: (partition: PartitionView, id: BrokerId) => boolean): boolean =>
    new Set(ids.map((id) => partitions.filter((partition) => holds(partition, id)).length)).size > 1;
  if (isUneven(({ replicas }, id) => replicas.includes(id)) || isUneven(({ replicas }, id) => replicas[0] === id)) {
    const commands = partitions
      .filter(({ partition, replicas }) => replicas.join() !== replicasOf(partition).join())
      .map(({ partition }): Command => ({
        type: 'alterPartitionReassignments',
        topic,
        partition,
        replicas: replicasOf(partition),
      }));
    return [{ kind: 'reassign', commands }];
  }
  const commands = partitions
    .filter(({ leader, replicas, isr }) => leader !== replicas[0] && isr.some((id) => id === replicas[0]))
    .map(({ partition }): Command => ({ type: 'electLeaders', electionType: 'PREFERRED', topic, partition }));
  return commands.length === 0 ? [] : [{ kind: 'elect', commands }];
}

/** A new replica catches up only with the capacity that the load leaves, so this offers a quarter of today's rate. */
function lowerLoad({ producers }: LoadFigures, senders: readonly LoadSender[]): readonly Remedy[] {
  const [busiest] = producers
    .filter(({ host, isHeldBack }) => isHeldBack && senders.some((sender) => sender.host === host))
    .toSorted((a, b) => b.offeredPerSecond - a.offeredPerSecond);
  const count = 5 * Math.floor((busiest?.acknowledgedPerSecond ?? 0) / 20);
  if (busiest === undefined || count === 0) return [];
  return [
    {
      kind: 'lowerLoad',
      count,
      commands: [{ type: 'alterProducer', client: busiest.host, workload: { recordsPerSecond: count } }],
    },
  ];
}

/** Kafka lets a running broker at most double its threads. */
function moreThreads({ brokers }: LoadFigures, hosts: readonly HostName[]): readonly Remedy[] {
  const counts = brokers.map(({ threadCount }) => threadCount);
  const count = 2 * Math.min(...counts);
  const helps = brokers.some(({ host, threadCount }) => hosts.includes(host) && threadCount < count);
  return helps && count <= 8
    ? [
        {
          kind: 'threads',
          count,
          commands: [{ type: 'alterConfig', broker: 'default', set: { 'num.io.threads': String(count) } }],
        },
      ]
    : [];
}

/** Limits a consumer that replays old records, for the sake of another client. */
function quotas({ run }: View, figures: LoadFigures, client: HostName): readonly Remedy[] {
  const readers = replayingReaders(figures);
  const replaying = figures.consumers.find(
    ({ host, isHeldBack, quota }) =>
      host !== client && isHeldBack && readers.includes(host) && quota.bytesPerSecond === null,
  );
  const { networkBytesPerSecond, diskBytesPerSecond } = run.hardware ?? {};
  const capacity = networkBytesPerSecond ?? diskBytesPerSecond;
  if (replaying === undefined || capacity === undefined) return [];
  const { clientId } = replaying.quota;
  const consumerByteRate = Math.round(capacity * QUOTA_SHARE);
  return [
    {
      kind: 'quota',
      clientId,
      bytesPerSecond: consumerByteRate,
      commands: [{ type: 'alterClientQuotas', clientId, consumerByteRate }],
    },
  ];
}

function removeQuota({ producers, consumers }: LoadFigures, client: HostName): readonly Remedy[] {
  const producer = producers.find(({ host }) => host === client);
  const clientId = (producer ?? consumers.find(({ host }) => host === client))?.quota.clientId;
  const removed = producer === undefined ? { consumerByteRate: null } : { producerByteRate: null };
  return clientId === undefined
    ? []
    : [{ kind: 'removeQuota', clientId, commands: [{ type: 'alterClientQuotas', clientId, ...removed }] }];
}

/** A partition is read by one member of a group, so a further member needs a partition of its own. */
function moreConsumers({ consumers }: View, client: HostName, partitions: readonly PartitionView[]): readonly Remedy[] {
  const group = consumers.find(({ host }) => host === client)?.group ?? null;
  const memberCount = consumers.filter((one) => one.group === group && isServing(one.process)).length;
  const topic = partitions[0]?.topic;
  if (group === null || topic === undefined) return [];
  if (memberCount < partitions.length) return [{ kind: 'addConsumer', commands: [] }];
  const count = 2 * partitions.length;
  return count > MAX_PARTITIONS
    ? []
    : [{ kind: 'partitions', count, commands: [{ type: 'createPartitions', topic, totalCount: count }] }];
}
