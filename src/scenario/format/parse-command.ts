import type { Command, ConsumerSpec, ProducerSpec } from '../../engine/world/command.ts';
import {
  demanding,
  flag,
  integer,
  list,
  nullable,
  object,
  oneOf,
  optional,
  real,
  record,
  tagged,
  text,
  type Parsed,
  type Parser,
} from './schema.ts';

/** Limits that keep a page alive; what Kafka itself refuses (an odd topic name, too many replicas) is left to Kafka. */
export const LIMITS = {
  nameChars: 300,
  textChars: 20_000,
  configEntries: 200,
  partitions: 5000,
  replicas: 50,
  brokerId: 1000,
  recordsPerSecond: 10_000,
  valueBytes: 1_048_576,
  latencyMs: 60_000,
  pages: 1_000_000,
} as const;

/** A day of virtual time. */
const MOST_MS = 86_400_000;
export const instantMs = real({ least: 0, most: MOST_MS });
export const machineName = text({ least: 1, most: 60 });
const topicName = text({ most: LIMITS.nameChars });
const partition = integer({ least: -1, most: 1_000_000 });
export const configs = record(text({ most: LIMITS.textChars }), LIMITS.configEntries);
export const assignment = record(
  list(integer({ least: 0, most: LIMITS.brokerId }), LIMITS.replicas),
  LIMITS.partitions,
);
export const partitionCount = integer({ least: -1, most: LIMITS.partitions });
export const replicationFactor = integer({ least: -1, most: LIMITS.replicas });

const rate = real({ least: 0, most: LIMITS.recordsPerSecond });
const arrivals = tagged('how records come', {
  constant: object({ type: oneOf('constant') }),
  bursty: object({ type: oneOf('bursty'), burstRecords: integer({ least: 1, most: 100_000 }) }),
  poisson: object({ type: oneOf('poisson') }),
  ramp: object({
    type: oneOf('ramp'),
    toRecordsPerSecond: real({ least: 0.01, most: LIMITS.recordsPerSecond }),
    overMs: integer({ least: 1, most: MOST_MS }),
  }),
});
const workload = {
  topic: topicName,
  recordsPerSecond: rate,
  keyCount: integer({ least: 0, most: 1_000_000 }),
  valueBytes: integer({ least: 0, most: LIMITS.valueBytes }),
} as const;
const workloadOptions = {
  recordCount: optional(integer({ least: 0, most: 1_000_000_000 })),
  arrivals: optional(arrivals),
  keySkew: optional(real({ least: 0, most: 5 })),
  maxValueBytes: optional(integer({ least: 0, most: LIMITS.valueBytes })),
  lines: optional(list(text({ most: LIMITS.valueBytes }), 100_000)),
  transaction: optional(
    object({
      recordCount: integer({ least: 1, most: 1_000_000 }),
      abortEvery: optional(integer({ least: 1, most: 1_000_000 })),
    }),
  ),
} as const;

export const producerSpec: Parser<ProducerSpec> = object({ configs, ...workload, ...workloadOptions });

const workloadChange = object({
  topic: optional(workload.topic),
  recordsPerSecond: optional(workload.recordsPerSecond),
  keyCount: optional(workload.keyCount),
  valueBytes: optional(workload.valueBytes),
  ...workloadOptions,
});

function onClient<const Type extends string>(type: Type): Parser<{ readonly type: Type; readonly client: string }> {
  return object({ type: oneOf(type), client: machineName });
}

export const consumerSpec: Parser<ConsumerSpec> = demanding(
  object({
    configs,
    topic: topicName,
    moreTopics: optional(list(topicName, LIMITS.partitions)),
    group: optional(text({ least: 1, most: LIMITS.nameChars })),
    partitions: optional(list(partition, LIMITS.partitions)),
    processingMs: optional(integer({ least: 0, most: MOST_MS })),
    failEvery: optional(integer({ least: 1, most: 1_000_000 })),
    commit: optional(oneOf('beforeProcessing', 'afterProcessing')),
  }),
  ({ group, partitions, commit }) => {
    if (group !== undefined && partitions !== undefined)
      return { path: 'partitions', reason: 'are given out by the group: leave out one of the two' };
    return commit !== undefined && group === undefined
      ? { path: 'commit', reason: 'needs a "group" to commit for' }
      : null;
  },
);

const topicPartition = object({ topic: topicName, partition: integer({ least: 0, most: 1_000_000 }) });

function pausing<const Type extends string>(type: Type) {
  return object({
    type: oneOf(type),
    client: machineName,
    partitions: optional(list(topicPartition, LIMITS.partitions)),
  });
}

const offsetOrEnd: Parser<number | 'earliest' | 'latest'> = (value, path) =>
  typeof value === 'string'
    ? oneOf('earliest', 'latest')(value, path)
    : integer({ least: 0, most: Number.MAX_SAFE_INTEGER })(value, path);

function onMachine<const Type extends string>(type: Type): Parser<{ readonly type: Type; readonly machine: string }> {
  return object({ type: oneOf(type), machine: machineName });
}

/** A broker by its id, or `default`: the whole cluster. */
const brokerOrDefault: Parser<number | 'default'> = (value, path) =>
  typeof value === 'string' ? oneOf('default')(value, path) : integer({ least: 0, most: LIMITS.brokerId })(value, path);
const configured = { topic: optional(topicName), broker: optional(brokerOrDefault) } as const;

/** Configs are those of a topic or of a broker, never of both or of nobody. */
function ofOne<T extends { readonly topic?: string; readonly broker?: number | 'default' }>(
  parser: Parser<T>,
): Parser<T> {
  return demanding(parser, ({ topic, broker }) =>
    (topic === undefined) === (broker === undefined)
      ? { path: '', reason: 'names whose configs: either a "topic" or a "broker" (its id, or "default" for all)' }
      : null,
  );
}

const link = { from: machineName, to: machineName } as const;
const logDir = text({ least: 1, most: 60 });
const percent = real({ least: 0, most: 100 });

/** One parser a command; links use the same table to read commands written out in words. */
export const COMMAND_PARSERS = {
  siteReload: object({
    type: oneOf('siteReload'),
    flushSequences: record(integer({ least: 0, most: Number.MAX_SAFE_INTEGER }), 200),
  }),
  stopProcess: onMachine('stopProcess'),
  killProcess: onMachine('killProcess'),
  pauseProcess: onMachine('pauseProcess'),
  resumeProcess: onMachine('resumeProcess'),
  powerOff: object({ type: oneOf('powerOff'), machine: machineName, tornPages: optional(flag) }),
  start: onMachine('start'),
  fillDisk: object({
    type: oneOf('fillDisk'),
    machine: machineName,
    freeBytes: optional(integer({ least: 0, most: Number.MAX_SAFE_INTEGER })),
  }),
  freeDisk: onMachine('freeDisk'),
  failDisk: object({ type: oneOf('failDisk'), machine: machineName, dir: optional(logDir) }),
  healDisk: object({ type: oneOf('healDisk'), machine: machineName, dir: optional(logDir) }),
  corruptPage: object({
    type: oneOf('corruptPage'),
    machine: machineName,
    path: text({ least: 1, most: LIMITS.nameChars }),
    page: integer({ least: 0, most: LIMITS.pages }),
    byte: optional(integer({ least: 0, most: 4095 })),
  }),
  slowDisk: object({ type: oneOf('slowDisk'), machine: machineName, factor: integer({ least: 1, most: 1000 }) }),
  cutLink: object({ type: oneOf('cutLink'), ...link, oneWay: optional(flag) }),
  healLink: object({ type: oneOf('healLink'), ...link, oneWay: optional(flag) }),
  slowLink: object({
    type: oneOf('slowLink'),
    ...link,
    latencyMs: real({ least: 0.001, most: LIMITS.latencyMs }),
    jitterMs: optional(real({ least: 0, most: LIMITS.latencyMs })),
    lossPercent: optional(percent),
    bytesPerSecond: optional(integer({ least: 1, most: Number.MAX_SAFE_INTEGER })),
  }),
  addBroker: object({
    type: oneOf('addBroker'),
    brokerId: integer({ least: 0, most: LIMITS.brokerId }),
    rack: optional(text({ least: 1, most: 60 })),
  }),
  addProducer: object({ type: oneOf('addProducer'), name: machineName, config: producerSpec }),
  addConsumer: object({ type: oneOf('addConsumer'), name: machineName, config: consumerSpec }),
  removeClient: onClient('removeClient'),
  createTopic: object({
    type: oneOf('createTopic'),
    topic: topicName,
    partitionCount: optional(partitionCount),
    replicationFactor: optional(replicationFactor),
    assignment: optional(assignment),
    configs: optional(configs),
  }),
  createPartitions: object({
    type: oneOf('createPartitions'),
    topic: topicName,
    totalCount: integer({ least: -1, most: LIMITS.partitions }),
  }),
  alterConfig: ofOne(
    object({
      type: oneOf('alterConfig'),
      ...configured,
      set: optional(configs),
      remove: optional(list(text({ most: LIMITS.nameChars }), LIMITS.configEntries)),
      append: optional(configs),
      subtract: optional(configs),
      validateOnly: optional(flag),
    }),
  ),
  describeConfigs: ofOne(object({ type: oneOf('describeConfigs'), ...configured, all: optional(flag) })),
  resetOffsets: object({
    type: oneOf('resetOffsets'),
    group: text({ least: 1, most: LIMITS.nameChars }),
    topic: topicName,
    partition,
    to: offsetOrEnd,
  }),
  listTopics: object({ type: oneOf('listTopics') }),
  listOffsets: object({ type: oneOf('listOffsets'), topic: topicName, partition }),
  deleteRecords: object({
    type: oneOf('deleteRecords'),
    topic: topicName,
    partition,
    beforeOffset: integer({ least: -1, most: Number.MAX_SAFE_INTEGER }),
  }),
  deleteTopic: object({ type: oneOf('deleteTopic'), topic: topicName }),
  alterPartitionReassignments: object({
    type: oneOf('alterPartitionReassignments'),
    topic: topicName,
    partition,
    replicas: nullable(list(integer({ least: 0, most: LIMITS.brokerId }), LIMITS.replicas)),
  }),
  listPartitionReassignments: object({ type: oneOf('listPartitionReassignments') }),
  describeTopics: object({
    type: oneOf('describeTopics'),
    topics: list(topicName, LIMITS.partitions),
    report: optional(oneOf('underReplicated', 'unavailable', 'underMinIsr', 'atMinIsr')),
  }),
  electLeaders: object({
    type: oneOf('electLeaders'),
    electionType: oneOf('PREFERRED', 'UNCLEAN'),
    topic: topicName,
    partition,
  }),
  alterProducer: object({
    type: oneOf('alterProducer'),
    client: machineName,
    workload: optional(workloadChange),
    configs: optional(record(nullable(text({ most: LIMITS.textChars })), LIMITS.configEntries)),
  }),
  beginTransaction: onClient('beginTransaction'),
  commitTransaction: onClient('commitTransaction'),
  abortTransaction: onClient('abortTransaction'),
  sendOffsetsToTransaction: object({
    type: oneOf('sendOffsetsToTransaction'),
    client: machineName,
    group: text({ least: 1, most: LIMITS.nameChars }),
    consumer: optional(machineName),
    offsets: list(
      object({
        topic: topicName,
        partition: integer({ least: 0, most: 1_000_000 }),
        offset: integer({ least: 0, most: Number.MAX_SAFE_INTEGER }),
      }),
      LIMITS.partitions,
    ),
  }),
  pauseConsumer: pausing('pauseConsumer'),
  resumeConsumer: pausing('resumeConsumer'),
  alterConsumer: object({
    type: oneOf('alterConsumer'),
    client: machineName,
    configs: optional(record(nullable(text({ most: LIMITS.textChars })), LIMITS.configEntries)),
    processingMs: optional(integer({ least: 0, most: 3_600_000 })),
    failEvery: optional(integer({ least: 0, most: 1_000_000 })),
    commit: optional(oneOf('auto', 'beforeProcessing', 'afterProcessing', 'never')),
  }),
  seek: object({
    type: oneOf('seek'),
    client: machineName,
    topic: topicName,
    partition: integer({ least: 0, most: 1_000_000 }),
    to: offsetOrEnd,
  }),
  produce: object({
    type: oneOf('produce'),
    client: machineName,
    topic: topicName,
    partition: nullable(partition),
    key: nullable(text({ most: LIMITS.textChars })),
    value: nullable(text({ most: LIMITS.textChars })),
    headers: optional(
      list(
        object({ key: text({ most: LIMITS.nameChars }), value: text({ most: LIMITS.textChars }) }),
        LIMITS.configEntries,
      ),
    ),
  }),
} satisfies { readonly [Type in Command['type']]: Parser<Extract<Command, { type: Type }>> };

/** A command from outside: an unknown one, a wrong type, an unknown or missing field are refused with path and reason. */
export const commandParser: Parser<Command> = tagged('a command', COMMAND_PARSERS);

export function parseCommand(value: unknown): Parsed<Command> {
  return commandParser(value, '');
}
