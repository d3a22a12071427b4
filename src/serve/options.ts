import { isIPv6 } from 'node:net';
import { LIMITS } from '../engine/kernel/limits.ts';
import type { ClusterSpec, Scenario, TimingName } from '../engine/world/scenario.ts';
import { parseScenario } from '../scenario/format/parse-scenario.ts';
import {
  expected,
  integer,
  isObject,
  list,
  object,
  oneOf,
  optional,
  parseWith,
  record,
  text,
  type Parser,
  refine,
} from '../scenario/format/schema.ts';
import * as v from 'valibot';
import { ClusterError, type ClusterOptions, type Configs, type TopicOptions } from './run/api.ts';

const MAX_BROKERS = 30;

/** The cluster starts at full speed, this far in the past, so that its clock has reached the present when it is ready. */
const START_UP_MS: Readonly<Record<TimingName, number>> = { fast: 1000, kafka: 5000, classroom: 20_000 };

export const DEFAULT_MEMORY_MIB = 1024;
const MIB = 1024 * 1024;

const configs = record(
  v.union([v.string(), v.number(), v.boolean()], expected('text, a number, true or false')),
  LIMITS.configEntries,
);

const topicOptions = object({
  name: text({ min: 1, max: LIMITS.nameChars }),
  partitions: optional(integer({ min: 1, max: LIMITS.partitions })),
  replicationFactor: optional(integer({ min: 1, max: LIMITS.replicas })),
  configs: optional(configs),
});

const clusterOptions = object({
  brokers: optional(integer({ min: 1, max: MAX_BROKERS })),
  mode: optional(oneOf('kraft', 'zookeeper')),
  controllers: optional(oneOf(1, 3, 5)),
  timing: optional(oneOf('fast', 'kafka', 'classroom')),
  topics: optional(list(topicOptions, 200)),
  brokerConfigs: optional(configs),
  port: optional(integer({ min: 0, max: 65_535 })),
  host: optional(text({ min: 1, max: 255 })),
  advertisedHost: optional(
    refine(text({ min: 1, max: 255 }), (host) =>
      /[:/\s]/.test(host) && !isIPv6(host.replace(/^\[(.*)\]$/, '$1'))
        ? { path: '', reason: 'expected a host name or address without a port' }
        : null,
    ),
  ),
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

function parseOptions<T>(parser: Parser<T>, options: unknown): T {
  const parsed = parseWith(parser, withoutUndefined(options));
  if (parsed.ok) return parsed.value;
  throw new ClusterError(`${parsed.path === '' ? 'options' : parsed.path}: ${parsed.reason}`);
}

/** Drops the properties that are `undefined`, which JavaScript callers pass to mean the default. */
function withoutUndefined(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutUndefined);
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, item]) => (item === undefined ? [] : [[name, withoutUndefined(item)]])),
  );
}

/** Returns the scenario to serve. With a `base` scenario, the options change only what they name, and the timing. */
export function servedScenario(options: ClusterOptions, base: Scenario | null): Scenario {
  const { timing = 'fast', brokers: count = base === null ? 3 : undefined } = options;
  const given = base?.cluster ?? emptyCluster(options);
  const brokers = count === undefined ? given.brokers : Array.from({ length: count }, (_, i) => ({ brokerId: i + 1 }));
  const parsed = parseScenario({
    format: 1,
    name: base?.name ?? 'served',
    title: base?.title ?? { en: 'Served cluster', ko: '실행 중인 클러스터' },
    seed: options.seed ?? base?.seed ?? 1,
    cluster: {
      ...given,
      mode: options.mode ?? given.mode,
      brokers,
      timing,
      epochMs: Date.now() - START_UP_MS[timing],
      brokerConfigs: {
        ...fittedConfigs(brokers.length, options.memoryMiB ?? DEFAULT_MEMORY_MIB),
        ...given.brokerConfigs,
        ...configTexts(options.brokerConfigs),
      },
      topics: [...given.topics, ...(options.topics ?? []).map(topicSpec)],
    },
    commands: base?.commands ?? [],
    claims: [],
    untilMs: base?.untilMs ?? 60_000,
  });
  if (parsed.ok) return parsed.value;
  throw new ClusterError(`${parsed.path.replace(/^cluster\./, '')}: ${parsed.reason}`);
}

function emptyCluster({ controllers = 1 }: ClusterOptions): Omit<ClusterSpec, 'timing' | 'epochMs'> {
  return {
    mode: 'kraft',
    zookeeperServers: controllers,
    brokers: [],
    brokerConfigs: { 'auto.create.topics.enable': 'true' },
    topics: [],
    producers: [],
    consumers: [],
  };
}

/** Returns replication factors that fit the number of brokers, and segments so small that retention frees memory. */
function fittedConfigs(brokerCount: number, memoryMiB: number): Record<string, string> {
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
  });
}

/** Converts a topic's options. As in CreateTopics, -1 selects the brokers' default. */
export function topicSpec({
  name,
  partitions = -1,
  replicationFactor = -1,
  configs: own,
}: TopicOptions): ClusterSpec['topics'][number] {
  return { topic: name, partitionCount: partitions, replicationFactor, configs: configTexts(own) };
}

function configTexts(values: Configs = {}): Record<string, string> {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value)]));
}
