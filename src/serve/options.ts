import { randomInt } from 'node:crypto';
import { isIPv6 } from 'node:net';
import type { ClusterSpec, Scenario, TimingName } from '../engine/world/scenario.ts';
import { parseScenario } from '../scenario/format/parse-scenario.ts';
import { expected, integer, isObject, list, object, oneOf, optional, text, refine } from '../scenario/format/schema.ts';
import * as v from 'valibot';
import { ClusterError, type ClusterOptions, type Configs, type TopicOptions } from './run/api.ts';
import type { CommandFor } from '../engine/world/command.ts';
import { checkFault } from '../engine/world/request-commands.ts';
import { CONFIGS, FAULT_FIELDS, TOPIC_FIELDS } from './run/methods.ts';
import { isDeepStrictEqual } from 'node:util';
import { parseOptions } from './run/parse-options.ts';
import { withoutSecrets } from '../engine/configs/secret-configs.ts';

const MAX_BROKERS = 30;

/** The cluster starts at full speed, this far in the past, so that its clock has reached the present when it is ready. */
const START_UP_MS: Readonly<Record<TimingName, number>> = { fast: 1000, kafka: 5000, classroom: 20_000 };

export const DEFAULT_MEMORY_MIB = 1024;
const MIB = 1024 * 1024;

/** With Kafka's defaults, every node would hold a 1 GiB segment of old metadata in memory. */
const SHORT_METADATA_LOG = configTexts({
  'metadata.log.segment.ms': 10_000,
  'metadata.log.max.record.bytes.between.snapshots': MIB / 4,
  'metadata.max.retention.bytes': MIB / 4,
});

const topicOptions = object(TOPIC_FIELDS);
const faultOptions = object(FAULT_FIELDS);

// The messages about keys and passwords must not quote the value.
const isPem = (value: unknown): boolean =>
  (typeof value === 'string' || value instanceof Uint8Array) && value.length > 0;
const tls = v.custom<NonNullable<ClusterOptions['tls']>>(
  (value) => isObject(value) && Object.keys(value).length === 2 && isPem(value['cert']) && isPem(value['key']),
  'expected only a cert and a key, each the contents of a PEM file',
);
const saslUsers = v.custom<Readonly<Record<string, string>>>(
  (value) =>
    isObject(value) &&
    Object.keys(value).length > 0 &&
    Object.entries(value)
      .flat()
      .every((part) => typeof part === 'string' && part !== '' && !part.includes('\0')),
  'expected at least one user, as { name: password } with texts that are not empty',
);

const clusterOptions = object({
  brokers: optional(integer({ min: 1, max: MAX_BROKERS })),
  mode: optional(oneOf('kraft', 'zookeeper')),
  controllers: optional(oneOf(1, 3, 5)),
  racks: optional(list(text({ min: 1, max: 60 }), MAX_BROKERS)),
  timing: optional(oneOf('fast', 'kafka', 'classroom')),
  topics: optional(list(topicOptions, 200)),
  brokerConfigs: optional(CONFIGS),
  port: optional(integer({ min: 0, max: 65_535 })),
  host: optional(text({ min: 1, max: 255 })),
  advertisedHost: optional(
    refine(text({ min: 1, max: 255 }), (host) =>
      /[:/\s]/.test(host) && !isIPv6(host.replace(/^\[(.*)\]$/, '$1'))
        ? { path: '', reason: 'expected a host name or address without a port' }
        : null,
    ),
  ),
  tls: optional(tls),
  saslUsers: optional(saslUsers),
  memoryMiB: optional(integer({ min: 1, max: 1_000_000 })),
  seed: optional(integer({ min: 0, max: 2 ** 32 - 1 })),
  record: optional(text({ min: 1, max: 4096 })),
  log: optional(v.custom<(line: string) => void>((value) => typeof value === 'function', expected('a function'))),
});

/** Validates the options of `startCluster`, and throws a `ClusterError` that names an invalid one. */
export function parseClusterOptions(options: unknown): ClusterOptions {
  return parseOptions(clusterOptions, options);
}

export function parseTopicOptions(options: unknown): TopicOptions {
  return parseOptions(topicOptions, options);
}

export function parseFault(fault: unknown): CommandFor<'request'> {
  const command = { ...parseOptions(faultOptions, fault), type: 'injectFault' } as const;
  const reason = checkFault(command);
  if (reason !== null) throw new ClusterError(reason);
  return command;
}

/** Returns the scenario to serve. With a `base` scenario, the options change only what they name, and the timing. */
export function servedScenario(options: ClusterOptions, base: Scenario | null): Scenario {
  const { timing = 'fast', brokers: count = base === null ? 3 : undefined } = options;
  const given = withControllers(base?.cluster ?? emptyCluster(), options);
  const brokers = count === undefined ? given.brokers : Array.from({ length: count }, (_, i) => ({ brokerId: i + 1 }));
  const brokerConfigs = { ...given.brokerConfigs, ...configTexts(options.brokerConfigs) };
  const declared = [...given.topics, ...(options.topics ?? []).map(topicSpec)];
  const topics = declared.filter((one) => one === declared.find(({ topic }) => topic === one.topic));
  const ignored = declared.filter((one) => !topics.some((first) => isDeepStrictEqual(first, one)));
  for (const name of new Set(ignored.map(({ topic }) => topic)))
    options.log?.(`Warning: topic ${JSON.stringify(name)} is declared twice. Only its first settings apply.`);
  const mode = options.mode ?? given.mode;
  const keepsRetention =
    timing === 'kafka' || ['ms', 'minutes', 'hours'].some((unit) => `log.retention.${unit}` in brokerConfigs);
  const scenario = {
    format: 1,
    name: base?.name ?? 'served',
    title: base?.title ?? { en: 'Served cluster', ko: '실행 중인 클러스터' },
    seed: options.seed ?? base?.seed ?? 1,
    cluster: {
      ...withRacks({ ...given, brokers }, options),
      mode,
      timing,
      epochMs: Date.now() - START_UP_MS[timing],
      idSeed: given.idSeed ?? randomInt(2 ** 32),
      brokerConfigs: {
        ...fittedConfigs(brokers.length, options.memoryMiB ?? DEFAULT_MEMORY_MIB, mode),
        ...(mode === 'kraft' ? SHORT_METADATA_LOG : {}),
        // The shorter timings check retention so often that records with old timestamps would vanish during a test.
        ...(keepsRetention ? {} : { 'log.retention.ms': '-1' }),
        ...brokerConfigs,
      },
      topics,
    },
    commands: base?.commands ?? [],
    claims: [],
    untilMs: base?.untilMs ?? 60_000,
  };
  const parsed = parseScenario(withoutSecrets(scenario));
  if (parsed.ok) return parsed.value;
  throw new ClusterError(`${parsed.path.replace(/^cluster\./, '')}: ${parsed.reason}`);
}

type UntimedCluster = Omit<ClusterSpec, 'timing' | 'epochMs'>;

function withControllers(cluster: UntimedCluster, { controllers }: ClusterOptions): UntimedCluster {
  const { controllers: _listed, zookeeperRacks: _racks, ...rest } = cluster;
  return controllers === undefined ? cluster : { ...rest, zookeeperServers: controllers };
}

function withRacks(cluster: UntimedCluster, { racks = [] }: ClusterOptions): UntimedCluster {
  if (racks.length === 0) return cluster;
  const rackAt = (index: number): string => racks[index % racks.length] ?? '';
  const brokers = cluster.brokers.map((one, i) => ({ ...one, rack: rackAt(i) }));
  const controllers = cluster.controllers?.map((one, i) => ({
    ...one,
    rack: brokers.find(({ brokerId }) => brokerId === one.nodeId)?.rack ?? rackAt(i),
  }));
  const zookeeperRacks = Array.from({ length: cluster.zookeeperServers ?? 3 }, (_, i) => rackAt(i));
  return { ...cluster, brokers, ...(controllers === undefined ? { zookeeperRacks } : { controllers }) };
}

function emptyCluster(): UntimedCluster {
  return {
    mode: 'kraft',
    zookeeperServers: 1,
    brokers: [],
    brokerConfigs: { 'auto.create.topics.enable': 'true' },
    topics: [],
    producers: [],
    consumers: [],
  };
}

/** Returns replication factors that fit the number of brokers, and segments so small that retention frees memory. */
function fittedConfigs(brokerCount: number, memoryMiB: number, mode: ClusterSpec['mode']): Record<string, string> {
  const factor = Math.min(3, brokerCount);
  // Retention by size deletes only whole segments, and Kafka 4.4 allows none below 1 MiB.
  const segmentMiB = Math.min(16, Math.max(1, Math.floor(memoryMiB / 256)));
  const segmentBytes = segmentMiB * MIB;
  const internalSegmentBytes = Math.min(2, segmentMiB) * MIB;
  return configTexts({
    'default.replication.factor': factor,
    'offsets.topic.replication.factor': factor,
    'transaction.state.log.replication.factor': factor,
    'transaction.state.log.min.isr': Math.max(1, factor - 1),
    'log.segment.bytes': segmentBytes,
    'offsets.topic.segment.bytes': internalSegmentBytes,
    'transaction.state.log.segment.bytes': internalSegmentBytes,
    ...(mode === 'kraft' && {
      'share.coordinator.state.topic.segment.bytes': internalSegmentBytes,
    }),
  });
}

/** Converts a topic's options. As in CreateTopics, -1 selects the brokers' default. */
export function topicSpec({
  name,
  partitions = -1,
  replicationFactor = -1,
  configs: own,
}: TopicOptions): ClusterSpec['topics'][number] {
  return withoutSecrets({ topic: name, partitionCount: partitions, replicationFactor, configs: configTexts(own) });
}

function configTexts(values: Configs = {}): Record<string, string> {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value)]));
}
