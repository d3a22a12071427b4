import { field, type ObjectOf, type Check, type FieldSpecs } from './fields.ts';
import {
  MACHINE,
  TOPIC,
  ANY_PARTITION,
  PARTITION,
  BROKER_ID,
  PRODUCER_SPEC,
  CONSUMER_SPEC,
  PARTITION_COUNT,
  REPLICATION_FACTOR,
  ASSIGNMENT,
  CONFIGS,
  GROUP,
  POSITION,
  REPLICAS,
  WORKLOAD_CHANGE,
  CONFIG_CHANGES,
  TEXT,
} from './command-fields.ts';
import { LIMITS } from '../kernel/limits.ts';

const { text, integer, number, boolean, bytes, choice, numberOr, list, table, nullable, optional, object } = field;

const machine = MACHINE;
const client = MACHINE;
const topic = TOPIC;
const partition = ANY_PARTITION;
const flag = optional(boolean());
const topicPartitions = optional(list(object({ topic, partition: PARTITION }), LIMITS.partitions));
const connection = integer(1, 2_147_483_647);
const voter = { controllerId: BROKER_ID, directoryId: optional(text(22, 22)) };
const configResource = { topic: optional(TOPIC), broker: optional(numberOr(BROKER_ID, 'default')) };

const namesOneResource: Check<ObjectOf<typeof configResource>> = (resource) =>
  (resource.topic === undefined) === (resource.broker === undefined)
    ? { path: '', reason: 'needs either a "topic" or a "broker" (its id, or "default" for all)' }
    : null;

/** What a command acts on. `commands.ts` checks and delivers commands by their target. */
type Target = 'site' | 'process' | 'disk' | 'link' | 'topology' | 'admin' | 'producer' | 'consumer' | 'external';

export interface CommandSpec {
  readonly target: Target;
  /** The description in the command reference. */
  readonly summary: string;
  readonly fields: FieldSpecs;
  readonly check?: Check<never>;
}

/**
 * Every command, declared once. Clicks, the terminal, scenarios, links, lessons and the fault generator all use these.
 * The `Command` type, validation, the link syntax and `docs/commands.md` are derived from this table.
 */
export const COMMANDS = {
  siteReload: {
    target: 'site',
    summary: 'Cuts the power of every machine and starts it again. Each disk keeps what it held after the given flush.',
    fields: { flushSequences: table(integer(0), 200) },
  },
  stopProcess: {
    target: 'process',
    summary: 'Sends SIGTERM. A broker performs a controlled shutdown.',
    fields: { machine },
  },
  killProcess: {
    target: 'process',
    summary: 'Sends SIGKILL. Sockets close and the page cache survives.',
    fields: { machine },
  },
  pauseProcess: { target: 'process', summary: 'Sends SIGSTOP. Sockets stay open.', fields: { machine } },
  resumeProcess: { target: 'process', summary: 'Sends SIGCONT.', fields: { machine } },
  powerOff: {
    target: 'process',
    summary: 'Cuts the power. Unflushed data may be lost, and `tornPages` tears a page of every dirty file.',
    fields: { machine, tornPages: flag },
  },
  start: { target: 'process', summary: 'Powers the machine on and starts its process.', fields: { machine } },
  fillDisk: {
    target: 'disk',
    summary: 'Leaves `freeBytes` (default 0) of space. Larger writes fail with ENOSPC.',
    fields: { machine, freeBytes: optional(integer(0)) },
  },
  freeDisk: { target: 'disk', summary: 'Removes the space limit.', fields: { machine } },
  failDisk: {
    target: 'disk',
    summary: 'Makes one log directory, or the whole disk, fail with EIO.',
    fields: { machine, dir: optional(text(1, 60)) },
  },
  healDisk: {
    target: 'disk',
    summary: 'Repairs one log directory, or the whole disk.',
    fields: { machine, dir: optional(text(1, 60)) },
  },
  corruptPage: {
    target: 'disk',
    summary: 'Flips a bit in a stored page of a file, in the given byte or a random one.',
    fields: {
      machine,
      path: text(1, LIMITS.nameChars),
      page: integer(0, LIMITS.pages),
      byte: optional(integer(0, 4095)),
    },
  },
  slowDisk: {
    target: 'disk',
    summary: 'Multiplies the time of every disk operation. A factor of 1 restores it.',
    fields: { machine, factor: integer(1, 1000) },
  },
  cutLink: {
    target: 'link',
    summary: 'Cuts a network link, in both directions unless `oneWay` is set.',
    fields: { from: MACHINE, to: MACHINE, oneWay: flag },
  },
  healLink: {
    target: 'link',
    summary: 'Restores a network link.',
    fields: { from: MACHINE, to: MACHINE, oneWay: flag },
  },
  slowLink: {
    target: 'link',
    summary: 'Sets the latency, jitter, loss or bandwidth of a link in both directions.',
    fields: {
      from: MACHINE,
      to: MACHINE,
      latencyMs: number(0.001, LIMITS.latencyMs),
      jitterMs: optional(number(0, LIMITS.latencyMs)),
      lossPercent: optional(number(0, 100)),
      bytesPerSecond: optional(integer(1)),
    },
  },
  addBroker: {
    target: 'topology',
    summary: 'Adds a broker and starts it.',
    fields: { brokerId: BROKER_ID, rack: optional(text(1, 60)) },
  },
  addProducer: {
    target: 'topology',
    summary: 'Adds a producer on a machine of its own.',
    fields: { name: MACHINE, config: PRODUCER_SPEC },
  },
  addConsumer: {
    target: 'topology',
    summary: 'Adds a consumer on a machine of its own.',
    fields: { name: MACHINE, config: CONSUMER_SPEC },
  },
  removeClient: {
    target: 'topology',
    summary: 'Closes a producer or consumer and removes its machine. An unresponsive client is killed.',
    fields: { client },
  },
  createTopic: {
    target: 'admin',
    summary: 'Creates a topic.',
    fields: {
      topic,
      partitionCount: optional(PARTITION_COUNT),
      replicationFactor: optional(REPLICATION_FACTOR),
      assignment: optional(ASSIGNMENT),
      configs: optional(CONFIGS),
    },
  },
  createPartitions: {
    target: 'admin',
    summary: 'Raises the partition count of a topic.',
    fields: { topic, totalCount: PARTITION_COUNT },
  },
  alterConfig: {
    target: 'admin',
    summary: 'Changes the configs of a topic, a broker or all brokers (`default`) with IncrementalAlterConfigs.',
    fields: {
      ...configResource,
      set: optional(CONFIGS),
      remove: optional(list(text(0, LIMITS.nameChars), LIMITS.configEntries)),
      append: optional(CONFIGS),
      subtract: optional(CONFIGS),
      validateOnly: flag,
    },
    check: namesOneResource,
  },
  describeConfigs: {
    target: 'admin',
    summary: 'Shows the dynamic configs of a topic or broker, or every config with `all`.',
    fields: { ...configResource, all: flag },
    check: namesOneResource,
  },
  resetOffsets: {
    target: 'admin',
    summary: 'Sets the committed offset of a group that has no members.',
    fields: { group: GROUP, topic, partition, to: POSITION },
  },
  listTopics: { target: 'admin', summary: 'Lists the topics.', fields: {} },
  listOffsets: {
    target: 'admin',
    summary:
      'Shows where the committed records of a partition end, or with `timestampMs` the first offset from that time on (-1 if there is none).',
    fields: { topic, partition, timestampMs: optional(integer(0)) },
  },
  deleteGroup: {
    target: 'admin',
    summary: 'Deletes a group that has no members, together with its offsets.',
    fields: { group: GROUP },
  },
  deleteRecords: {
    target: 'admin',
    summary: 'Deletes the records before an offset. -1 means the high watermark.',
    fields: { topic, partition, beforeOffset: integer(-1) },
  },
  deleteTopic: { target: 'admin', summary: 'Deletes a topic once all its replicas are reachable.', fields: { topic } },
  alterPartitionReassignments: {
    target: 'admin',
    summary: 'Moves a partition to other replicas, the first being the preferred leader. Null cancels the move.',
    fields: { topic, partition, replicas: nullable(REPLICAS) },
  },
  listPartitionReassignments: { target: 'admin', summary: 'Lists the reassignments in progress.', fields: {} },
  describeCluster: {
    target: 'admin',
    summary: 'Lists the unfenced brokers, or with `report` all registered brokers or the cluster id.',
    fields: { report: optional(choice('id', 'brokers', 'allBrokers')) },
  },
  describeMetadataQuorum: {
    target: 'admin',
    summary: 'Describes the controller quorum of a KRaft cluster. The default `report` is `status`.',
    fields: { report: optional(choice('status', 'replication', 'relativeReplication', 'endpoints')) },
  },
  describeFeatures: { target: 'admin', summary: 'Lists the supported and finalized feature levels.', fields: {} },
  updateFeatures: {
    target: 'admin',
    summary: 'Raises feature levels of a KRaft cluster, or lowers them with `downgrade`.',
    fields: {
      levels: table(integer(0, 32_767), LIMITS.configEntries),
      downgrade: optional(choice('safe', 'unsafe')),
      validateOnly: flag,
    },
  },
  unregisterBroker: {
    target: 'admin',
    summary: "Removes a broker's registration from a KRaft cluster.",
    fields: { brokerId: BROKER_ID },
  },
  addRaftVoter: {
    target: 'admin',
    summary: 'Makes the controller that runs on `host` a voter of a dynamic quorum.',
    fields: { ...voter, host: MACHINE },
  },
  removeRaftVoter: {
    target: 'admin',
    summary: 'Removes a controller from the voters of a dynamic quorum.',
    fields: voter,
  },
  describeTopics: {
    target: 'admin',
    summary: 'Describes topics, or only the partitions that match `report`.',
    fields: {
      topics: list(TOPIC, LIMITS.partitions),
      report: optional(choice('underReplicated', 'unavailable', 'underMinIsr', 'atMinIsr')),
    },
  },
  electLeaders: {
    target: 'admin',
    summary: 'Requests a preferred or unclean leader election.',
    fields: { electionType: choice('PREFERRED', 'UNCLEAN'), topic, partition },
  },
  alterProducer: {
    target: 'producer',
    summary: 'Changes the workload at once. Changing configs closes the producer and creates a new one.',
    fields: { client, workload: optional(WORKLOAD_CHANGE), configs: optional(CONFIG_CHANGES) },
  },
  beginTransaction: {
    target: 'producer',
    summary: 'Begins a transaction. The producer needs a `transactional.id`.',
    fields: { client },
  },
  commitTransaction: { target: 'producer', summary: 'Commits the open transaction.', fields: { client } },
  abortTransaction: { target: 'producer', summary: 'Aborts the open transaction.', fields: { client } },
  sendOffsetsToTransaction: {
    target: 'producer',
    summary: 'Adds the offsets of a group to the transaction. With `consumer`, that member can be fenced (KIP-447).',
    fields: {
      client,
      group: GROUP,
      consumer: optional(MACHINE),
      offsets: list(object({ topic, partition: PARTITION, offset: integer(0) }), LIMITS.partitions),
    },
  },
  produce: {
    target: 'producer',
    summary:
      'Sends one record. A null partition leaves the choice to the partitioner, and a null value is a tombstone. The timestamp defaults to the current time.',
    fields: {
      client,
      topic,
      partition: nullable(partition),
      key: nullable(TEXT),
      value: nullable(TEXT),
      headers: optional(list(object({ key: text(0, LIMITS.nameChars), value: TEXT }), LIMITS.configEntries)),
      timestampMs: optional(integer(0, LIMITS.timestampMs)),
    },
  },
  pauseConsumer: {
    target: 'consumer',
    summary: 'Pauses all partitions or the given ones. The consumer stays in its group.',
    fields: { client, partitions: topicPartitions },
  },
  resumeConsumer: {
    target: 'consumer',
    summary: 'Resumes all partitions or the given ones.',
    fields: { client, partitions: topicPartitions },
  },
  alterConsumer: {
    target: 'consumer',
    summary: 'Changes the configs or the behaviour of a consumer, which restarts it.',
    fields: {
      client,
      configs: optional(CONFIG_CHANGES),
      processingMs: optional(integer(0, 3_600_000)),
      failEvery: optional(integer(0, 1_000_000)),
      commit: optional(choice('auto', 'beforeProcessing', 'afterProcessing', 'never')),
    },
  },
  seek: {
    target: 'consumer',
    summary: 'Sets the position from which the next poll reads.',
    fields: { client, topic, partition: PARTITION, to: POSITION },
  },
  addExternalClient: {
    target: 'external',
    summary: 'Adds a machine that represents the real clients with one `client.id`.',
    fields: { name: MACHINE, clientId: text(0, LIMITS.nameChars) },
  },
  externalConnect: {
    target: 'external',
    summary: 'Opens a connection from a real client to a broker. The `connection` number is unique within the run.',
    fields: { client, connection, brokerId: BROKER_ID },
  },
  externalSend: {
    target: 'external',
    summary: 'Sends one complete request, with its length prefix. An invalid request closes the connection.',
    fields: { client, connection, frame: bytes(LIMITS.requestBytes) },
  },
  externalClose: { target: 'external', summary: "Closes a real client's connection.", fields: { client, connection } },
} as const satisfies Readonly<Record<string, CommandSpec>>;

type Commands = typeof COMMANDS;

/** The commands that have one of the given targets. */
export type CommandFor<T extends Target> = {
  [Type in keyof Commands]: Commands[Type]['target'] extends T
    ? ObjectOf<Commands[Type]['fields'], { readonly type: Type }>
    : never;
}[keyof Commands];

export type Command = CommandFor<Target>;
export type ProcessCommand = CommandFor<'process'>;
export type DiskCommand = CommandFor<'disk'>;
export type LinkCommand = CommandFor<'link'>;
export type ProducerCommand = Exclude<CommandFor<'producer'>, { type: 'produce' }>;
export type ConsumerCommand = CommandFor<'consumer'>;

export function hasTarget<T extends Target>(command: Command, target: T): command is Command & CommandFor<T> {
  return COMMANDS[command.type].target === target;
}
