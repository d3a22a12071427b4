import type { FeatureSwitches } from '../protocol/features.ts';
import type { Claim } from './claim.ts';
import type { Command } from './command.ts';
import type { ConsumerSpec, ProducerSpec } from './command-fields.ts';

/** Version 1 of the scenario format, which includes claims that tests verify. */
export interface Scenario {
  readonly format: 1;
  readonly name: string;
  readonly title: Readonly<Record<'en' | 'ko', string>>;
  readonly seed: number;
  readonly cluster: ClusterSpec;
  readonly commands: readonly TimedCommand[];
  /** Lesson text by language, shown with the run. */
  readonly text?: Readonly<Record<'en' | 'ko', string>>;
  /** The story of the run in time order. It holds only for the scenario's own seed and commands. */
  readonly captions?: readonly Caption[];
  readonly claims: readonly Claim[];
  /** The default duration for the `run` command. */
  readonly untilMs: number;
  /** The time at which the page opens the scenario, if the cluster needs longer than usual to start. */
  readonly openMs?: number;
}

/** A text that is shown from its time until the next caption's. */
export interface Caption {
  readonly atMs: number;
  readonly text: Readonly<Record<'en' | 'ko', string>>;
  /** Whether playback pauses at this time. */
  readonly pauses?: boolean;
}

export interface TimedCommand {
  readonly atMs: number;
  readonly command: Command;
}

export interface ClusterSpec {
  readonly mode: 'zookeeper';
  readonly zookeeperServers: number;
  readonly brokers: readonly {
    readonly brokerId: number;
    readonly rack?: string;
    /** The time at which the machine is powered on, 0 by default. The first broker to start becomes the controller. */
    readonly startMs?: number;
  }[];
  /** The broker configs that override the timing profile's on every broker. */
  readonly brokerConfigs: Readonly<Record<string, string>>;
  /** Switches for behaviour from before Kafka 3.9. Omitted ones behave as in 3.9. */
  readonly features?: FeatureSwitches;
  readonly timing: 'classroom' | 'kafka';
  /** The epoch milliseconds at simulated time zero. */
  readonly epochMs: number;
  /** The topics that the admin client creates once the brokers are registered. */
  readonly topics: readonly {
    readonly topic: string;
    readonly partitionCount: number;
    readonly replicationFactor: number;
    readonly configs?: Readonly<Record<string, string>>;
    readonly assignment?: Readonly<Record<string, readonly number[]>>;
  }[];
  readonly producers: readonly { readonly name: string; readonly config: ProducerSpec }[];
  readonly consumers: readonly { readonly name: string; readonly config: ConsumerSpec }[];
}
