import { isCut } from '../engine/world/commands.ts';
import type { FeatureSwitches } from '../engine/protocol/features.ts';
import type { Command } from '../engine/world/command.ts';
import type { Scenario, ClusterMode, ClusterSpec } from '../engine/world/scenario.ts';
import { runnerOf, type World } from '../engine/world/world-state.ts';
import { groupOf } from './members.ts';
import { CHURNED_TOPIC, STABLE_TOPIC } from './operator.ts';
import { TRANSACTIONAL_PRODUCER } from './producers.ts';
import { rolesOf } from '../engine/machine/runner.ts';
import type { ConsumerSpec, ProducerSpec } from '../engine/world/command-fields.ts';
import { brokerInProcess } from '../engine/machine/process-kinds.ts';
import type { Prng } from './prng.ts';

/** The time at which fault injection starts. The seed determines both the cluster and its faults. */
export const FAULTS_START_MS = 22_000;
const BROKERS = ['b1', 'b2', 'b3'];

/** Returns all servers, including added ones. Client faults are in `members.ts` and `producers.ts`. */
function machinesOf(world: World): readonly string[] {
  return world.runners
    .filter((_, rank) => !rolesOf(world.topology, rank).includes('client'))
    .map((runner) => runner.environment.spec.host);
}

function brokersOf(world: World): readonly string[] {
  return world.topology.hosts.filter((_, rank) => rolesOf(world.topology, rank).includes('broker'));
}

export function faultScenario(seed: number, features: FeatureSwitches = {}, mode: ClusterMode = 'zookeeper'): Scenario {
  const producer = (acks: string, topic: string) => ({
    configs: { acks, 'compression.type': codecOf(seed), ...FAST_METADATA_REFRESH },
    topic,
    recordsPerSecond: 3,
    keyCount: 6,
    valueBytes: 20,
  });
  const consumer = (topic: string) => ({
    configs: { 'auto.offset.reset': 'earliest', ...FAST_METADATA_REFRESH },
    topic,
  });
  return {
    format: 1,
    name: `seed-${seed}`,
    title: { en: `Seed ${seed}`, ko: `시드 ${seed}` },
    seed,
    cluster: {
      ...(mode === 'kraft' ? quorumOf(seed) : { mode, zookeeperServers: 3 }),
      brokers: BROKERS.map((_, i) => ({ brokerId: i + 1 })),
      brokerConfigs: {
        ...SMALL_REPLICA_FETCH,
        ...(mode === 'kraft' && seed % 3 === 2 ? FREQUENT_SNAPSHOTS : {}),
        ...(hasTwoDisks(seed) ? { 'log.dirs': LOG_DIRS.join(',') } : {}),
        ...(seed % 9 === 4 ? AUTO_CREATE_CONFIGS : {}),
      },
      timing: seed % 5 === 0 ? 'kafka' : 'classroom',
      features,
      epochMs: 1_700_000_000_000,
      topics: [
        { topic: STABLE_TOPIC, partitionCount: 3, replicationFactor: 3, configs: topicConfigs(seed) },
        ...(seed % 2 === 0 ? [] : [{ topic: CHURNED_TOPIC, partitionCount: 2, replicationFactor: 2 }]),
      ],
      producers: [
        { name: 'all', config: producer('all', STABLE_TOPIC) },
        // For odd seeds, this producer writes to the topic that is repeatedly deleted and recreated.
        {
          name: 'other',
          config: seed % 2 === 0 ? producer('1', STABLE_TOPIC) : producer(seed % 4 === 1 ? 'all' : '1', CHURNED_TOPIC),
        },
        ...(isTransactional(seed)
          ? [{ name: TRANSACTIONAL_PRODUCER, config: transactionalProducer(producer('all', STABLE_TOPIC)) }]
          : []),
      ],
      consumers: [
        {
          name: 'reader',
          config: isTransactional(seed) ? committedOnly(consumer(STABLE_TOPIC)) : consumer(STABLE_TOPIC),
        },
        ...(seed % 8 === 3 ? [{ name: 'other-reader', config: consumer(CHURNED_TOPIC) }] : []),
        ...groupOf(seed, FAST_METADATA_REFRESH, groupProtocolOf(seed, features, mode)),
      ],
    },
    commands: [],
    claims: [],
    untilMs: 200_000,
  };
}

/** Varies the quorum: most seeds have three isolated controllers, and the others have five, one, or combined ones. */
function quorumOf(seed: number): Pick<ClusterSpec, 'mode' | 'controllers' | 'dynamicQuorum'> {
  const nodeIds = [[1, 2, 3], [101, 102, 103, 104, 105], [1, 2, 3], [101]][seed % 11] ?? [101, 102, 103];
  return { mode: 'kraft', controllers: nodeIds.map((nodeId) => ({ nodeId })), dynamicQuorum: seed % 7 < 3 };
}

/** These settings make the metadata log roll and lose its start, so that a node that falls behind needs a snapshot. */
export const FREQUENT_SNAPSHOTS = {
  'metadata.log.max.record.bytes.between.snapshots': '1200',
  'metadata.max.retention.bytes': '1',
  'metadata.log.segment.ms': '5000',
  'controller.quorum.fetch.snapshot.max.bytes': '500',
};

/** Returns the protocol of the seed's consumer group. Kafka 4.4 has both, so its seeds alternate. */
function groupProtocolOf(seed: number, features: FeatureSwitches, mode: ClusterMode): 'consumer' | 'classic' {
  return (features.consumerGroupProtocol ?? (mode === 'kraft' && (seed >> 2) % 2 === 1)) ? 'consumer' : 'classic';
}

/** Returns true for every third seed, which runs committed and aborted transactions with a read_committed consumer. */
export function isTransactional(seed: number): boolean {
  return seed % 3 === 1;
}

function transactionalProducer(config: ProducerSpec): ProducerSpec {
  const configs = { ...config.configs, 'transactional.id': 'payer', 'transaction.timeout.ms': '20000' };
  return { ...config, configs, transaction: { recordCount: 5, abortEvery: 3 } };
}

function committedOnly(config: ConsumerSpec): ConsumerSpec {
  return { ...config, configs: { ...config.configs, 'isolation.level': 'read_committed' } };
}

/** By default, a client without errors discovers new partitions only every five minutes. */
export const FAST_METADATA_REFRESH = { 'metadata.max.age.ms': '15000' };

/**
 * A follower that receives more than `segment.bytes` at once fails permanently (RecordBatchTooLargeException in
 * UnifiedLog.append).
 */
export const SMALL_REPLICA_FETCH = { 'replica.fetch.max.bytes': '1000' };

/**
 * A producer recreates a topic that is deleted while in use. These defaults also suit the stable topic if it is
 * auto-created.
 */
const AUTO_CREATE_CONFIGS = {
  'auto.create.topics.enable': 'true',
  'num.partitions': '3',
  'default.replication.factor': '3',
};

/** Most seeds use production settings. Some allow data loss, which the checker must then explain. */
function topicConfigs(seed: number): Record<string, string> {
  const safety = {
    'min.insync.replicas': seed % 3 === 0 ? '1' : '2',
    'unclean.leader.election.enable': String(seed % 7 === 3),
  };
  return seed % 6 === 1 ? { ...safety, ...COMPACTED } : safety;
}

/** These settings make segments roll and get compacted within a run. */
export const COMPACTED = {
  'cleanup.policy': 'compact',
  'segment.bytes': '1500',
  'min.cleanable.dirty.ratio': '0.1',
  'delete.retention.ms': '5000',
};

/**
 * Varies the codec, so that batches are decompressed and recompressed under faults while replicas must stay
 * byte-identical.
 */
function codecOf(seed: number): string {
  return ['none', 'gzip', 'snappy', 'lz4', 'zstd'][(seed >> 1) % 5] ?? 'none';
}

/** For every fourth seed, brokers have two disks that fail independently. */
export const LOG_DIRS = ['/data-1', '/data-2'];

function hasTwoDisks(seed: number): boolean {
  return seed % 4 === 2;
}

/** Returns the next random fault, or null if the chosen one does not apply now. */
export function nextFault(world: World, prng: Prng): Command | null {
  const machines = machinesOf(world);
  const machine = machines[prng.below(machines.length)] as string;
  const other = machines[prng.below(machines.length)] as string;
  const status = runnerOf(world, machine)?.state.process.status;
  const down = status === 'killed' || status === 'exited' || status === 'off';
  switch (prng.below(10)) {
    case 0:
    case 1:
      return down ? { type: 'start', machine } : { type: 'killProcess', machine };
    case 2:
      return status === 'running' ? { type: 'stopProcess', machine } : null;
    case 3:
      return down ? null : { type: 'powerOff', machine };
    case 4:
    case 5:
      return status === 'running'
        ? { type: 'pauseProcess', machine }
        : status === 'paused'
          ? { type: 'resumeProcess', machine }
          : { type: 'start', machine };
    case 6:
      return other === machine ? null : { type: 'cutLink', from: machine, to: other, oneWay: prng.below(3) === 0 };
    case 7:
      return healOne(world, prng);
    case 8:
      return other === machine ? null : { type: 'slowLink', from: machine, to: other, latencyMs: 50 + prng.below(900) };
    default:
      return down
        ? { type: 'start', machine }
        : hasTwoDisks(world.scenario.seed) && brokersOf(world).includes(machine)
          ? toggleDiskFailure(world, machine, prng)
          : null;
  }
}

/** Fails or heals one of a broker's disks. The broker uses a healed disk only after a restart. */
function toggleDiskFailure(world: World, machine: string, prng: Prng): Command {
  const dir = LOG_DIRS[prng.below(LOG_DIRS.length)] as string;
  return { type: failedDirs(world, machine).includes(dir) ? 'healDisk' : 'failDisk', machine, dir };
}

function failedDirs(world: World, machine: string): readonly string[] {
  return (runnerOf(world, machine)?.state.disk.faults?.failedDirs ?? []).map((folder) => `/${folder}`);
}

/** Returns whether a broker is running with an offline log dir. */
function hasOfflineDir(world: World, machine: string): boolean {
  const process = runnerOf(world, machine)?.state.process.state;
  return (brokerInProcess(process)?.logDirs.offline.length ?? 0) > 0;
}

function healOne(world: World, prng: Prng): Command | null {
  const machines = machinesOf(world);
  const cut = machines.flatMap((from) =>
    machines.filter((to) => isLinkCut(world, from, to)).map((to) => ({ from, to })),
  );
  const chosen = cut[prng.below(Math.max(1, cut.length))];
  return chosen === undefined ? null : { type: 'healLink', ...chosen };
}

function isLinkCut(world: World, from: string, to: string): boolean {
  const [a, b] = [runnerOf(world, from), runnerOf(world, to)];
  return a !== undefined && b !== undefined && from !== to && isCut(a, b);
}

/** Returns whether a KRaft broker waits for the controller's permission to stop, which needs a working quorum. */
export function isAwaitingShutdown(world: World): boolean {
  return brokersOf(world).some((machine) => {
    const process = runnerOf(world, machine)?.state.process.state;
    return process?.kind === 'kraft' && process.state.brokerServer?.lifecycle.state === 'PENDING_CONTROLLED_SHUTDOWN';
  });
}

/** Returns the commands that heal all faults and restart all servers. */
export function healAll(world: World): Command[] {
  const commands: Command[] = [];
  const machines = machinesOf(world);
  machines.forEach((from, i) => {
    for (const to of machines.slice(i + 1)) {
      if (isLinkCut(world, from, to) || isLinkCut(world, to, from)) commands.push({ type: 'healLink', from, to });
      commands.push({ type: 'slowLink', from, to, latencyMs: 100 });
    }
  });
  for (const machine of brokersOf(world))
    for (const dir of failedDirs(world, machine)) commands.push({ type: 'healDisk', machine, dir });
  for (const machine of machines) {
    const status = runnerOf(world, machine)?.state.process.status;
    if (status === 'paused') commands.push({ type: 'resumeProcess', machine });
    else if (status === 'running' && hasOfflineDir(world, machine)) commands.push({ type: 'stopProcess', machine });
    else if (status !== 'running' && status !== 'starting') commands.push({ type: 'start', machine });
  }
  return commands;
}
