import { field, type ObjectOf, type Check, type FieldSpecs } from './fields.ts';
import {
  MACHINE,
  TOPIC as topic,
  ANY_PARTITION as partition,
  PARTITION,
  BROKER_ID,
  CLIENT as client,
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
  VALIDATE_ONLY as validateOnly,
} from './command-fields.ts';
import { LIMITS } from '../kernel/limits.ts';
import { TOPOLOGY_COMMANDS } from './topology-commands.ts';
import { INJECT_FAULT } from './inject-fault-spec.ts';
import { ZONE } from './zone-spec.ts';
import { BROKER_QUERIES } from './broker-queries.ts';
import { EXTERNAL_CLIENT_COMMANDS } from './external-client-commands.ts';
import { GROUP_COMMANDS } from './group-commands.ts';
import { CONFIGURE_NETWORK } from './network-spec.ts';
import { CONFIG_COMMANDS } from './config-commands.ts';

const { described, text, integer, number, boolean, choice, list, table, nullable, optional, object } = field;

const machine = described(MACHINE, "The name of the machine, such as `b1`, `c101`, `zk1` or a client's name.");
const flag = optional(boolean());
const from = described(MACHINE, 'The machine at one end of the link.');
const to = described(MACHINE, 'The machine at the other end.');
const oneWay = described(flag, 'Affects only the packets that `from` sends to `to`.');
const dir = described(optional(text(1, 60)), "One of the broker's `log.dirs`. The default is the whole disk.");
const topicPartitions = described(
  optional(list(object({ topic, partition: PARTITION }), LIMITS.partitions)),
  'The partitions. The default is all of them.',
);
const voter = {
  controllerId: described(BROKER_ID, 'The node id of the controller.'),
  directoryId: described(
    optional(text(22, 22)),
    "The id of its metadata log directory. The default is the one that the quorum's leader reports.",
  ),
};

/** What a command acts on. `commands.ts` checks and delivers commands by their target. */
type Target = FaultTarget | 'topology' | 'network' | 'admin' | 'producer' | 'consumer' | 'application' | 'external';
type FaultTarget = 'site' | 'zone' | 'process' | 'disk' | 'link' | 'request';

export interface CommandSpec {
  readonly target: Target;
  /** The description in the command reference. */
  readonly summary: string;
  readonly fields: FieldSpecs;
  readonly check?: Check<never>;
}

/**
 * Every command, declared once. Clicks, the terminal, scenarios, links, lessons and the fault search all use these.
 * The `Command` type, validation, the link syntax and `docs/reference/commands.md` are derived from this table.
 */
export const COMMANDS = {
  siteReload: {
    target: 'site',
    summary: 'Cuts the power of every machine and starts it again. Each disk keeps what it held after the given flush.',
    fields: {
      flushSequences: described(
        table(integer(0), 200),
        "For each machine's name, the number of the last flush that its disk keeps.",
      ),
    },
  },
  zone: ZONE,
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
    fields: {
      machine,
      tornPages: described(flag, 'Leaves a partly written page in every file that had unflushed data.'),
    },
  },
  start: { target: 'process', summary: 'Powers the machine on and starts its process.', fields: { machine } },
  fillDisk: {
    target: 'disk',
    summary: 'Leaves `freeBytes` (default 0) of space. Larger writes fail with ENOSPC.',
    fields: { machine, freeBytes: described(optional(integer(0)), 'The space that remains.') },
  },
  freeDisk: { target: 'disk', summary: 'Removes the space limit.', fields: { machine } },
  failDisk: {
    target: 'disk',
    summary: 'Makes one log directory, or the whole disk, fail with EIO.',
    fields: { machine, dir },
  },
  healDisk: {
    target: 'disk',
    summary: 'Repairs one log directory, or the whole disk.',
    fields: { machine, dir },
  },
  replaceDisk: {
    target: 'disk',
    summary:
      'Gives a server an empty, healthy disk, as after a lost volume, and kills its process if it runs. In KRaft mode, the next `start` formats the disk with new directory ids.',
    fields: { machine },
  },
  corruptPage: {
    target: 'disk',
    summary: 'Flips a bit in a stored page of a file, in the given byte or a random one.',
    fields: {
      machine,
      path: described(text(1, LIMITS.nameChars), 'The file, such as `orders-0/00000000000000000000.log`.'),
      page: described(integer(0, LIMITS.pages), 'The number of the 4 KiB page in the file.'),
      byte: described(optional(integer(0, 4095)), 'The position within the page.'),
    },
  },
  slowDisk: {
    target: 'disk',
    summary: 'Multiplies the time of every disk operation. A factor of 1 restores it.',
    fields: { machine, factor: described(integer(1, 1000), 'How many times longer each operation takes.') },
  },
  cutLink: {
    target: 'link',
    summary: 'Cuts a network link, in both directions unless `oneWay` is set.',
    fields: { from, to, oneWay },
  },
  healLink: {
    target: 'link',
    summary: 'Restores a network link.',
    fields: { from, to, oneWay },
  },
  slowLink: {
    target: 'link',
    summary: 'Sets the latency, jitter, loss or bandwidth of a link in both directions.',
    fields: {
      from,
      to,
      latencyMs: described(number(0.001, LIMITS.latencyMs), 'The delay in each direction.'),
      jitterMs: described(
        optional(number(0, LIMITS.latencyMs)),
        'The longest random delay that is added. By default it is unchanged.',
      ),
      lossPercent: described(
        optional(number(0, 100)),
        'The share of packets that are lost and retransmitted. By default it is unchanged.',
      ),
      bytesPerSecond: described(optional(integer(1)), 'The bandwidth. By default it is unchanged.'),
    },
  },
  injectFault: INJECT_FAULT,
  ...TOPOLOGY_COMMANDS,
  configureNetwork: CONFIGURE_NETWORK,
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
    fields: {
      topic,
      totalCount: described(PARTITION_COUNT, 'The number of partitions afterwards, including the existing ones.'),
      newReplicas: described(
        optional(list(REPLICAS, LIMITS.partitions)),
        'The replicas of each new partition. By default the controller places them.',
      ),
    },
  },
  ...CONFIG_COMMANDS,
  resetOffsets: {
    target: 'admin',
    summary: 'Sets the committed offset of a group that has no members.',
    fields: { group: GROUP, topic, partition, to: POSITION },
  },
  listTopics: { target: 'admin', summary: 'Lists the topics.', fields: {} },
  describeMetadata: {
    target: 'admin',
    summary: "Requests any broker's metadata: the live brokers, and each partition's leader, replicas and ISR.",
    fields: {
      topics: described(optional(list(topic, LIMITS.partitions)), 'The topics to include. The default is all.'),
    },
  },
  listOffsets: {
    target: 'admin',
    summary:
      'Shows where the committed records of a partition end, or with `timestampMs` the first offset from that time on (-1 if there is none).',
    fields: {
      topic,
      partition,
      timestampMs: described(optional(integer(0)), 'The time to look up, in milliseconds since 1970.'),
      bound: described(
        optional(choice('earliest', 'lastStable')),
        'Without `timestampMs`, shows the log start offset or the last stable offset instead.',
      ),
    },
  },
  ...GROUP_COMMANDS,
  deleteRecords: {
    target: 'admin',
    summary: 'Deletes the records before an offset. -1 means the high watermark.',
    fields: { topic, partition, beforeOffset: described(integer(-1), 'The first offset to keep.') },
  },
  deleteTopic: {
    target: 'admin',
    summary: 'Deletes a topic. With ZooKeeper, that waits until all its replicas are reachable.',
    fields: { topic },
  },
  alterPartitionReassignments: {
    target: 'admin',
    summary: 'Moves a partition to other replicas, the first being the preferred leader. Null cancels the move.',
    fields: { topic, partition, replicas: nullable(REPLICAS) },
  },
  listPartitionReassignments: { target: 'admin', summary: 'Lists the reassignments in progress.', fields: {} },
  describeCluster: {
    target: 'admin',
    summary: 'Lists the unfenced brokers, or with `report` all registered brokers or the cluster id.',
    fields: {
      report: described(
        optional(choice('id', 'brokers', 'allBrokers')),
        'What to show: the cluster id, the unfenced brokers or all registered brokers.',
      ),
    },
  },
  describeMetadataQuorum: {
    target: 'admin',
    summary: 'Describes the controller quorum of a KRaft cluster. The default `report` is `status`.',
    fields: {
      report: described(
        optional(choice('status', 'replication', 'relativeReplication', 'endpoints')),
        "What to show: a summary, each replica's progress with absolute or relative times, or the controllers' addresses.",
      ),
    },
  },
  ...BROKER_QUERIES,
  describeFeatures: { target: 'admin', summary: 'Lists the supported and finalized feature levels.', fields: {} },
  updateFeatures: {
    target: 'admin',
    summary: 'Raises feature levels of a KRaft cluster, or lowers them with `downgrade`.',
    fields: {
      levels: described(
        table(integer(0, 32_767), LIMITS.configEntries),
        'The new levels by feature name, such as `kraft.version`.',
      ),
      downgrade: described(
        optional(choice('safe', 'unsafe')),
        'The kind of downgrade to request. An unsafe one may lose metadata.',
      ),
      validateOnly,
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
    fields: { ...voter, host: described(MACHINE, "The controller's machine, such as `c104`.") },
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
      topics: described(list(topic, LIMITS.partitions), 'The names of the topics.'),
      report: described(
        optional(choice('underReplicated', 'unavailable', 'underMinIsr', 'atMinIsr')),
        'Selects the partitions that have replicas outside the ISR, no leader, or an ISR below or at the minimum.',
      ),
    },
  },
  electLeaders: {
    target: 'admin',
    summary: 'Requests a preferred or unclean leader election.',
    fields: {
      electionType: described(
        choice('PREFERRED', 'UNCLEAN'),
        '`PREFERRED` elects the first replica if it is in sync. `UNCLEAN` elects any live replica if there is no leader.',
      ),
      topic,
      partition,
    },
  },
  alterProducer: {
    target: 'producer',
    summary: 'Changes the workload at once. Changing configs closes the producer and creates a new one.',
    fields: {
      client,
      workload: described(optional(WORKLOAD_CHANGE), 'The fields of the workload to change.'),
      configs: optional(CONFIG_CHANGES),
    },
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
      consumer: described(optional(MACHINE), 'The name of the consumer whose member id and generation are sent.'),
      offsets: described(
        list(
          object({
            topic,
            partition: PARTITION,
            offset: described(integer(0), 'The offset of the next record to read.'),
          }),
          LIMITS.partitions,
        ),
        'The offsets to commit with the transaction.',
      ),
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
      key: described(nullable(TEXT), 'The key of the record.'),
      value: described(nullable(TEXT), 'The value of the record.'),
      headers: described(
        optional(
          list(
            object({
              key: described(text(0, LIMITS.nameChars), 'The name of the header.'),
              value: described(TEXT, 'The value of the header.'),
            }),
            LIMITS.configEntries,
          ),
        ),
        'The headers of the record.',
      ),
      timestampMs: described(
        optional(integer(0, LIMITS.timestampMs)),
        'The timestamp of the record, in milliseconds since 1970.',
      ),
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
      processingMs: described(optional(integer(0, 3_600_000)), 'The processing time for each record.'),
      failEvery: described(
        optional(integer(0, 1_000_000)),
        'On average, one in this many records fails and is read again. With 0, none fails.',
      ),
      commit: described(
        optional(choice('auto', 'beforeProcessing', 'afterProcessing', 'never')),
        'When offsets are committed: periodically, before or after the records of a poll are processed, or never.',
      ),
    },
  },
  seek: {
    target: 'consumer',
    summary: 'Sets the position from which the next poll reads.',
    fields: { client, topic, partition: PARTITION, to: POSITION },
  },
  crashAtLine: {
    target: 'application',
    summary:
      'Makes an application crash once, when it next reaches a line while it has work to do. Its supervisor restarts it.',
    fields: {
      client,
      line: described(
        nullable(integer(1, 1000)),
        'The line that does not run any more, counted from 1. Null removes the mark.',
      ),
    },
  },
  ...EXTERNAL_CLIENT_COMMANDS,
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
