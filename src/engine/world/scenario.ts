import type { FeatureSwitches } from '../protocol/features.ts';
import type { Claim } from './claim.ts';
import type { Containers } from './containers.ts';
import type { Command } from './command.ts';
import type { ConsumerSpec, ProducerSpec } from './command-fields.ts';
import type { ProcessorSpec } from '../client/processor/processor-state.ts';
import type { ShareConsumerSpec } from '../client/share-consumer/share-consumer-state.ts';
import type { LocalizedText } from '../kernel/language.ts';
import type { ApplicationSpec } from '../client/application/application-spec.ts';
import type { DatabaseSpec } from '../client/database/database-state.ts';
import type { MemberSpec } from '../networks/network.ts';
import type { Hardware } from '../kernel/hardware.ts';

/** Version 1 of the scenario format, which includes claims that tests verify. */
export interface Scenario {
  readonly format: 1;
  readonly name: string;
  readonly title: LocalizedText;
  readonly seed: number;
  readonly cluster: ClusterSpec;
  readonly commands: readonly TimedCommand[];
  /** Lesson text by language, shown with the run. */
  readonly text?: LocalizedText;
  /** The story of the run in time order. It holds only for the scenario's own seed and commands. */
  readonly captions?: readonly Caption[];
  readonly claims: readonly Claim[];
  /** The default duration for the `run` command. */
  readonly untilMs: number;
  /** The time at which the page opens the scenario, if the cluster needs longer than usual to start. */
  readonly openMs?: number;
  /** The settings that an import chose because its input did not state them. Verdicts name them as assumptions. */
  readonly assumed?: readonly AssumedSetting[];
  /** What an import found in its input that a drill has to report. */
  readonly findings?: readonly Finding[];
  /** The names that the nodes had in the imported files. The terminal accepts them. */
  readonly nodeNames?: readonly NodeNames[];
  /** The containers of an imported Compose file, whose connections a drill checks. */
  readonly containers?: Containers;
}

export interface NodeNames {
  readonly machine: string;
  /** The name of its Compose service or its pod, followed by its container name and host name. */
  readonly names: readonly string[];
}

/** `cluster` means that the input described no server. */
export const ASSUMED_SETTINGS = [
  'acks',
  'replication.factor',
  'min.insync.replicas',
  'offsets.topic.replication.factor',
  'cluster',
] as const;
export type AssumedSetting = (typeof ASSUMED_SETTINGS)[number];

/** A drill gives no verdict if something is `unread`, and fails without a failure if something is `broken`. */
export const FINDING_KINDS = ['unread', 'broken', 'warning', 'assumed', 'leftOut'] as const;

export interface Finding {
  readonly kind: (typeof FINDING_KINDS)[number];
  readonly text: LocalizedText;
  /** The topic that was assumed, or that is broken because it has too few replicas. */
  readonly topic?: string;
}

/** A text that is shown from its time until the next caption's. */
export interface Caption {
  readonly atMs: number;
  readonly text: LocalizedText;
  /** Whether playback pauses at this time. */
  readonly pauses?: boolean;
}

export interface TimedCommand {
  readonly atMs: number;
  readonly command: Command;
}

export type TimingName = 'classroom' | 'kafka' | 'fast';

export type ClusterMode = 'zookeeper' | 'kraft';

export interface ControllerSpec {
  /** A controller that has a broker's id runs in that broker's process (combined mode). */
  readonly nodeId: number;
  /** The zone of a controller that has a machine of its own. */
  readonly rack?: string;
  /** In a dynamic quorum, an observer replicates the metadata log but does not vote until it is added as a voter. */
  readonly observer?: boolean;
  /** The time at which a controller's own machine is powered on, 0 by default. */
  readonly startMs?: number;
}

export interface ClusterSpec {
  /** The control plane, which also selects the release: Kafka 3.9 with ZooKeeper, or Kafka 4.4 with KRaft. */
  readonly mode: ClusterMode;
  /** The size of the ensemble. In KRaft mode, it is the number of controllers unless those are listed. */
  readonly zookeeperServers?: number;
  /** The zone of each ZooKeeper server, or of each controller unless those are listed. */
  readonly zookeeperRacks?: readonly string[];
  /** What a link between two zones adds to the latency, in each direction. */
  readonly crossZoneLatencyMs?: number;
  /** The KRaft controllers. By default there are three, on machines of their own, with ids from 101 up. */
  readonly controllers?: readonly ControllerSpec[];
  /** Whether the voters are stored in the metadata log, so that they can be changed (`kraft.version` 1, KIP-853). */
  readonly dynamicQuorum?: boolean;
  readonly brokers: readonly {
    readonly brokerId: number;
    readonly rack?: string;
    /** The time at which the machine is powered on, 0 by default. With ZooKeeper, the first broker to start becomes the controller. */
    readonly startMs?: number;
  }[];
  /** If false, a broker's `rack` is only the zone of its machine, and does not set `broker.rack`. */
  readonly rackAware?: boolean;
  /** Places all brokers, and any producers and consumers, in container networks or on their host. */
  readonly network?: readonly MemberSpec[];
  /** The broker configs that override the timing profile's on every broker and KRaft controller. */
  readonly brokerConfigs: Readonly<Record<string, string>>;
  /** Switches for older behaviour. Omitted ones behave as in the mode's release. */
  readonly features?: FeatureSwitches;
  readonly timing: TimingName;
  /** The limits of the machines. Without them, only the links' latencies limit the throughput. */
  readonly hardware?: Hardware;
  /** The epoch milliseconds at simulated time zero. */
  readonly epochMs: number;
  /** The seed of the cluster id and the topic ids. The default is the run's seed. */
  readonly idSeed?: number;
  /** The topics that the admin client creates once the brokers are registered. */
  readonly topics: readonly {
    readonly topic: string;
    readonly partitionCount: number;
    readonly replicationFactor: number;
    readonly configs?: Readonly<Record<string, string>>;
    readonly assignment?: Readonly<Record<string, readonly number[]>>;
  }[];
  readonly producers: readonly { readonly name: string; readonly rack?: string; readonly config: ProducerSpec }[];
  readonly consumers: readonly { readonly name: string; readonly rack?: string; readonly config: ConsumerSpec }[];
  readonly processors?: readonly { readonly name: string; readonly rack?: string; readonly config: ProcessorSpec }[];
  readonly shareConsumers?: readonly {
    readonly name: string;
    readonly rack?: string;
    readonly config: ShareConsumerSpec;
  }[];
  readonly applications?: readonly {
    readonly name: string;
    readonly rack?: string;
    readonly config: ApplicationSpec;
  }[];
  /** Adds the machine `db`, which applications need. */
  readonly database?: DatabaseSpec;
}
