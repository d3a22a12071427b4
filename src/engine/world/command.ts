import type { Workload } from '../client/producer/producer-state.ts';

/**
 * One vocabulary for all that comes from outside: a click, a key, a scenario step, a link, a fault generator.
 * Machines are named by host (`b1`, `zk2`, `producer-1`). Times are given by the conductor or scenario, never here.
 */
export type Command =
  | SiteCommand
  | ProcessCommand
  | DiskCommand
  | LinkCommand
  | TopologyCommand
  | ClientCommand
  | ConsumerCommand
  | ProducerCommand;

/**
 * The page was reloaded: every machine loses power at once, keeps exactly what its device held after the given flush (by
 * host; absent: what it holds now), and starts again.
 */
export type SiteCommand = { readonly type: 'siteReload'; readonly flushSequences: Readonly<Record<string, number>> };

/** On the one main process of a machine, or on its power. */
export type ProcessCommand =
  /** SIGTERM: a broker does its controlled shutdown. */
  | { readonly type: 'stopProcess'; readonly machine: string }
  /** SIGKILL: sockets are closed by the system, the page cache stays. */
  | { readonly type: 'killProcess'; readonly machine: string }
  | { readonly type: 'pauseProcess'; readonly machine: string }
  | { readonly type: 'resumeProcess'; readonly machine: string }
  /**
   * The machine is off at once: peers hear nothing, what was not flushed may be gone. Chance may leave the last page of a file torn;
   * with `tornPages` write-back was at every dirty file and in the middle of a page.
   */
  | { readonly type: 'powerOff'; readonly machine: string; readonly tornPages?: boolean }
  /** Power on if off, and start the process if it does not run. */
  | { readonly type: 'start'; readonly machine: string };

/** On the disk of a machine. */
export type DiskCommand =
  /** So much may still be written (absent: nothing); what needs more gets ENOSPC. */
  | { readonly type: 'fillDisk'; readonly machine: string; readonly freeBytes?: number }
  | { readonly type: 'freeDisk'; readonly machine: string }
  /** From now on the device answers with EIO: the one under a log dir (`data1`), or the whole disk. */
  | { readonly type: 'failDisk'; readonly machine: string; readonly dir?: string }
  | { readonly type: 'healDisk'; readonly machine: string; readonly dir?: string }
  /** A bit flips in a page of a file that is on the device: in the byte of that page, or wherever chance has it. */
  | {
      readonly type: 'corruptPage';
      readonly machine: string;
      readonly path: string;
      readonly page: number;
      readonly byte?: number;
    }
  /** Everything takes so many times as long; 1 is as before. */
  | { readonly type: 'slowDisk'; readonly machine: string; readonly factor: number };

export type LinkCommand =
  | { readonly type: 'cutLink'; readonly from: string; readonly to: string; readonly oneWay?: boolean }
  | { readonly type: 'healLink'; readonly from: string; readonly to: string; readonly oneWay?: boolean }
  /** Replaces latency, jitter, loss or bandwidth of the link in both directions. */
  | {
      readonly type: 'slowLink';
      readonly from: string;
      readonly to: string;
      readonly latencyMs: number;
      readonly jitterMs?: number;
      readonly lossPercent?: number;
      readonly bytesPerSecond?: number;
    };

export type TopologyCommand =
  | { readonly type: 'addBroker'; readonly brokerId: number; readonly rack?: string }
  | { readonly type: 'addProducer'; readonly name: string; readonly config: ProducerSpec }
  | { readonly type: 'addConsumer'; readonly name: string; readonly config: ConsumerSpec }
  /**
   * A producer or consumer goes for good: its application closes it (what it holds is sent, its group is told), and then its machine is gone, too. One that cannot
   * answer is killed. The name is free again afterwards.
   */
  | { readonly type: 'removeClient'; readonly client: string };

/** For a client process: the admin client's machine, or the producer that `client` names. */
export type ClientCommand =
  | {
      readonly type: 'createTopic';
      readonly topic: string;
      readonly partitionCount?: number;
      readonly replicationFactor?: number;
      readonly assignment?: Readonly<Record<string, readonly number[]>>;
      readonly configs?: Readonly<Record<string, string>>;
    }
  | { readonly type: 'createPartitions'; readonly topic: string; readonly totalCount: number }
  /** IncrementalAlterConfigs of one topic, one broker or (`default`) the whole cluster: what is set, and what goes back to the value below. */
  | {
      readonly type: 'alterConfig';
      readonly topic?: string;
      readonly broker?: number | 'default';
      readonly set?: Readonly<Record<string, string>>;
      readonly remove?: readonly string[];
      /** Elements of a list, parted by commas. */
      readonly append?: Readonly<Record<string, string>>;
      readonly subtract?: Readonly<Record<string, string>>;
      /** Only asks whether it would be done. */
      readonly validateOnly?: boolean;
    }
  /** What was set for it while the cluster runs; with `all`, everything that it goes by. */
  | {
      readonly type: 'describeConfigs';
      readonly topic?: string;
      readonly broker?: number | 'default';
      readonly all?: boolean;
    }
  /** Everything below `beforeOffset` goes (-1: all that is committed). */
  | {
      readonly type: 'deleteRecords';
      readonly topic: string;
      readonly partition: number;
      readonly beforeOffset: number;
    }
  /** Goes when all its replicas can be reached. */
  | { readonly type: 'deleteTopic'; readonly topic: string }
  /** Moves the replicas of a partition to these brokers, the first of which is the preferred leader; null takes back the move under way. */
  | {
      readonly type: 'alterPartitionReassignments';
      readonly topic: string;
      readonly partition: number;
      readonly replicas: readonly number[] | null;
    }
  | { readonly type: 'listPartitionReassignments' }
  /** Where a group without members reads on in one partition; an offset is kept within the log. */
  | {
      readonly type: 'resetOffsets';
      readonly group: string;
      readonly topic: string;
      readonly partition: number;
      readonly to: number | 'earliest' | 'latest';
    }
  | { readonly type: 'listTopics' }
  /** Where the committed records of a partition end. */
  | { readonly type: 'listOffsets'; readonly topic: string; readonly partition: number }
  /** With `report` only partitions of which that is true. */
  | {
      readonly type: 'describeTopics';
      readonly topics: readonly string[];
      readonly report?: 'underReplicated' | 'unavailable' | 'underMinIsr' | 'atMinIsr';
    }
  | {
      readonly type: 'electLeaders';
      readonly electionType: 'PREFERRED' | 'UNCLEAN';
      readonly topic: string;
      readonly partition: number;
    }
  /** One record sent by hand by a producer machine; `partition` null lets the partitioner choose. */
  | {
      readonly type: 'produce';
      readonly client: string;
      readonly topic: string;
      readonly partition: number | null;
      readonly key: string | null;
      /** Null: a tombstone, which deletes the key where a topic is compacted. */
      readonly value: string | null;
      readonly headers?: readonly { readonly key: string; readonly value: string }[];
    };

/** For the application of the producer that `client` names. */
export type ProducerCommand =
  /**
   * What is given replaces what was, the rest stays. A workload changes at once; a KafkaProducer keeps its configs, so for others the application closes it
   * and makes a new one. A config that is null goes back to its default.
   */
  | {
      readonly type: 'alterProducer';
      readonly client: string;
      readonly workload?: Partial<Workload>;
      readonly configs?: Readonly<Record<string, string | null>>;
    }
  /** With a `transactional.id`. What Kafka refuses at the moment is told, and changes nothing. */
  | { readonly type: 'beginTransaction'; readonly client: string }
  | { readonly type: 'commitTransaction'; readonly client: string }
  | { readonly type: 'abortTransaction'; readonly client: string }
  /**
   * Where the group reads on, committed with the transaction or not at all: what was read and what was made of it count together. `consumer` is the member that has read
   * so far: its groupMetadata() goes along, and the offsets are refused once it is out of its group (KIP-447).
   */
  | {
      readonly type: 'sendOffsetsToTransaction';
      readonly client: string;
      readonly group: string;
      readonly consumer?: string;
      readonly offsets: readonly { readonly topic: string; readonly partition: number; readonly offset: number }[];
    };

/** For the application of the consumer that `client` names. */
export type ConsumerCommand =
  /** KafkaConsumer.pause and resume, of all partitions or of those named: it stays in its group and its lag grows. */
  | {
      readonly type: 'pauseConsumer';
      readonly client: string;
      readonly partitions?: readonly { readonly topic: string; readonly partition: number }[];
    }
  | {
      readonly type: 'resumeConsumer';
      readonly client: string;
      readonly partitions?: readonly { readonly topic: string; readonly partition: number }[];
    }
  /**
   * What its program goes by from now on: configs by Kafka's names, null as if one had not been given, and what the application does. A KafkaConsumer reads its
   * configs once, so the process ends in order and starts again.
   */
  | {
      readonly type: 'alterConsumer';
      readonly client: string;
      readonly configs?: Readonly<Record<string, string | null>>;
      readonly processingMs?: number;
      /** One in so many records fails; 0: none. */
      readonly failEvery?: number;
      /** `never`: somebody else does, as a producer with its transaction. */
      readonly commit?: 'auto' | 'beforeProcessing' | 'afterProcessing' | 'never';
    }
  /** Where the next poll() reads on. */
  | {
      readonly type: 'seek';
      readonly client: string;
      readonly topic: string;
      readonly partition: number;
      readonly to: number | 'earliest' | 'latest';
    };

/** A producer machine. Kafka config names; the rest is what its application does. */
export interface ProducerSpec extends Workload {
  readonly configs: Readonly<Record<string, string>>;
}

/** A consumer machine and the program around it. */
export interface ConsumerSpec {
  /** Kafka config names; `group.id` comes from `group`. */
  readonly configs: Readonly<Record<string, string>>;
  readonly topic: string;
  /** Topics that it reads besides. */
  readonly moreTopics?: readonly string[];
  /** The consumer group it subscribes in; absent: it assigns partitions to itself, and commits nothing. */
  readonly group?: string;
  /** Without a group; absent: all partitions of its topics. */
  readonly partitions?: readonly number[];
  /** How long the application takes for each record, one after another; absent: no time. */
  readonly processingMs?: number;
  /** On average one in so many records fails, by chance, and is read again; absent: none. */
  readonly failEvery?: number;
  /** The application commits by itself, before or after it processes what a poll returned; absent: as `enable.auto.commit` says. */
  readonly commit?: 'beforeProcessing' | 'afterProcessing';
}
