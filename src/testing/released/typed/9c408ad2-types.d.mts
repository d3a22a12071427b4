// The types that release 9c408ad2 declared.

export interface ClusterOptions {
  readonly brokers?: number;
  readonly mode?: 'kraft' | 'zookeeper';
  readonly controllers?: 1 | 3 | 5;
  readonly timing?: 'fast' | 'kafka' | 'classroom';
  readonly topics?: readonly TopicOptions[];
  readonly brokerConfigs?: Configs;
  readonly port?: number;
  readonly host?: string;
  readonly advertisedHost?: string;
  readonly memoryMiB?: number;
  readonly seed?: number;
  readonly record?: string;
  readonly log?: (line: string) => void;
}

export type Configs = Readonly<Record<string, string | number | boolean>>;

export interface TopicOptions {
  readonly name: string;
  readonly partitions?: number;
  readonly replicationFactor?: number;
  readonly configs?: Configs;
}

export type Server = number | string;

export type LinkEnd = Server | { readonly clientId: string };

export interface WaitOptions {
  readonly timeoutMs?: number;
}

export interface Cluster extends AsyncDisposable {
  readonly bootstrapServers: string[];
  kill(server: Server): Promise<void>;
  shutdown(server: Server, options?: WaitOptions): Promise<void>;
  restart(server: Server, options?: WaitOptions): Promise<void>;
  pause(server: Server): Promise<void>;
  resume(server: Server): Promise<void>;
  powerOff(server: Server): Promise<void>;
  cutLink(from: LinkEnd, to: LinkEnd, options?: { readonly oneWay?: boolean }): Promise<void>;
  delayLink(from: LinkEnd, to: LinkEnd, latencyMs: number): Promise<void>;
  healLink(from: LinkEnd, to: LinkEnd): Promise<void>;
  addBroker(options?: { readonly rack?: string } & WaitOptions): Promise<number>;
  createTopic(topic: TopicOptions, options?: WaitOptions): Promise<void>;
  leaderOf(topic: string, partition: number, options?: WaitOptions): Promise<number>;
  describe(): Promise<ClusterDescription>;
  readRecords(
    topic: string,
    partition: number,
    options?: { readonly fromOffset?: number } & WaitOptions,
  ): Promise<StoredRecord[]>;
  waitFor<T>(
    condition: (cluster: ClusterDescription) => T | Promise<T>,
    options?: WaitOptions,
  ): Promise<NonNullable<Exclude<T, false>>>;
  violations(): Promise<Violation[]>;
  stop(): Promise<void>;
}

export interface ClusterDescription {
  readonly mode: 'kraft' | 'zookeeper';
  readonly controller: number | null;
  readonly brokers: readonly BrokerDescription[];
  readonly topics: readonly TopicDescription[];
  readonly clientIds: readonly string[];
}

export interface BrokerDescription {
  readonly id: number;
  readonly address: string;
  readonly status: 'starting' | 'running' | 'paused' | 'stopped' | 'killed' | 'poweredOff';
  readonly isRegistered: boolean;
}

export interface TopicDescription {
  readonly name: string;
  readonly partitions: readonly PartitionDescription[];
}

export interface PartitionDescription {
  readonly partition: number;
  readonly leader: number | null;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly logStartOffset: number | null;
  readonly highWatermark: number | null;
  readonly logEndOffset: number | null;
}

export interface StoredRecord {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[];
}

export interface Violation {
  readonly invariant: string;
  readonly atMs: number;
  readonly detail: string;
}

export type StartCluster = (options?: ClusterOptions) => Promise<Cluster>;
