import { mapGet } from '../engine/kernel/persistent-map.ts';
import { brokerInProcess, consumerInProcess, producerInProcess } from '../engine/machine/process-kinds.ts';
import { brokerHost } from '../engine/metadata/hosts.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import type { Command } from '../engine/world/command.ts';
import type { ProducerSpec } from '../engine/world/command-fields.ts';
import type { ClusterSpec } from '../engine/world/scenario.ts';
import { runnerOf, type World } from '../engine/world/world-state.ts';
import { type Aim, type Fault, pause } from './faults.ts';
import { pick, type Prng } from './prng.ts';

/** The topic that receives bursts of large records. They would not fit in the stable topic's small segments. */
const BULK_TOPIC = 'uploads';
export const BULK_PRODUCERS = ['uploader-1', 'uploader-2'];
export const BULK_CONSUMER = 'downloader';
/** The smallest machines can replicate this many bursts well within the time that healing allows. */
const MAX_BURSTS = 4;

/** Adds the bulk topic, its consumer, and its producers, which are idle until a burst. */
export function withBulkClients(cluster: ClusterSpec, prng: Prng): ClusterSpec {
  const { replicationFactor = 1, configs = {} } = cluster.topics[0] ?? {};
  const topic = {
    topic: BULK_TOPIC,
    partitionCount: pick(prng, [1, 2]),
    replicationFactor,
    configs: {
      'min.insync.replicas': configs['min.insync.replicas'] ?? '1',
      'segment.bytes': pick(prng, ['1048576', '1073741824']),
    },
  };
  const consumerConfigs = {
    'auto.offset.reset': 'earliest',
    'metadata.max.age.ms': '15000',
    // As in Kafka, a consumer never gets a response that takes longer than its request.timeout.ms.
    'fetch.max.bytes': pick(prng, ['20000', '120000']),
  };
  return {
    ...cluster,
    topics: [...cluster.topics, topic],
    producers: [...cluster.producers, ...BULK_PRODUCERS.map((name) => ({ name, config: bulkProducer(prng) }))],
    consumers: [...cluster.consumers, { name: BULK_CONSUMER, config: { topic: BULK_TOPIC, configs: consumerConfigs } }],
  };
}

function bulkProducer(prng: Prng): ProducerSpec {
  return {
    topic: BULK_TOPIC,
    recordsPerSecond: 0,
    keyCount: pick(prng, [0, 6]),
    valueBytes: pick(prng, [5000, 15_000, 40_000]),
    randomPadding: true,
    configs: {
      acks: pick(prng, ['0', '1', 'all']),
      'compression.type': pick(prng, ['none', 'none', 'none', 'gzip', 'lz4']),
      'batch.size': pick(prng, ['16384', '65536']),
      'buffer.memory': pick(prng, ['200000', '33554432']),
      'max.block.ms': pick(prng, ['1000', '60000']),
      'metadata.max.age.ms': '15000',
      ...pick<Record<string, string>>(prng, [{}, { 'delivery.timeout.ms': '12000', 'request.timeout.ms': '4000' }]),
    },
  };
}

/** Makes a bulk producer send up to a megabyte, at up to twenty times the speed of the slowest card or disk. */
export function burst({ world, prng }: Pick<Aim, 'world' | 'prng'>): Fault {
  const client = pick(prng, BULK_PRODUCERS);
  const producer = producerInProcess(runnerOf(world, client)?.state.process.state);
  if (producer === null || workloadChanges(world).filter(({ isBurst }) => isBurst).length >= MAX_BURSTS)
    return { commands: [], undo: [] };
  const count = Math.ceil(pick(prng, [300_000, 1_000_000]) / producer.config.workload.valueBytes);
  const workload = { recordsPerSecond: count / pick(prng, [1, 4, 16]), recordCount: producer.generated + count };
  return { commands: [{ type: 'alterProducer', client, workload }], undo: [] };
}

/** Pauses the bulk consumer, or makes it read a partition again, from pages that may have been evicted. */
export function bulkConsumerFault({ prng }: Aim): Fault {
  const replay: Command = { type: 'seek', client: BULK_CONSUMER, topic: BULK_TOPIC, partition: 0, to: 'earliest' };
  return pick(prng, [pause(BULK_CONSUMER), { commands: [replay], undo: [] }]);
}

function workloadChanges({ commands }: World): { readonly client: string; readonly isBurst: boolean }[] {
  return commands.flatMap(({ command }) =>
    command.type === 'alterProducer' && BULK_PRODUCERS.includes(command.client)
      ? [{ client: command.client, isBurst: command.workload?.recordsPerSecond !== 0 }]
      : [],
  );
}

/** Returns the commands that end the bursts, and that resume the bulk consumer. */
export function endBulkLoad(world: World): Command[] {
  const changes = workloadChanges(world);
  const busy = BULK_PRODUCERS.filter((client) => changes.findLast((change) => change.client === client)?.isBurst);
  const isPaused = runnerOf(world, BULK_CONSUMER)?.state.process.status === 'paused';
  return [
    ...busy.map((client): Command => ({ type: 'alterProducer', client, workload: { recordsPerSecond: 0 } })),
    ...(isPaused ? [{ type: 'resumeProcess', machine: BULK_CONSUMER } as const] : []),
  ];
}

/** Checks that the bulk producers have freed their buffers, and that the consumer has reached the end of each partition. */
export function unfinishedBulkLoad(world: World): string[] {
  const stateOf = (host: string) => runnerOf(world, host)?.state.process.state;
  const consumer = consumerInProcess(stateOf(BULK_CONSUMER));
  const busy = BULK_PRODUCERS.filter((host) => {
    const producer = producerInProcess(stateOf(host));
    return producer !== null && producer.usedBytes + producer.blocked.length > 0;
  });
  const unread = clusterImage(world).partitions.filter(({ topic, key, leader }) => {
    if (consumer === null || topic !== BULK_TOPIC || leader === null) return false;
    const replicas = brokerInProcess(stateOf(brokerHost(leader)))?.partitions;
    const highWatermark = (replicas && mapGet(replicas, key)?.log.highWatermark) ?? 0;
    return (mapGet(consumer.partitions, key)?.position ?? 0) < highWatermark;
  });
  return [
    ...busy.map((host) => `${host} still has records in its buffer after healing`),
    ...unread.map(({ key }) => `${BULK_CONSUMER} has not read all of ${key} after healing`),
  ];
}
