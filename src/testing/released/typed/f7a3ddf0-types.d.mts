// The types that release f7a3ddf0 declared.

export interface ClusterOptions {
  readonly brokers?: number;
  readonly mode?: 'kraft' | 'zookeeper';
  readonly controllers?: 1 | 3 | 5;
  readonly racks?: readonly string[];
  readonly timing?: 'fast' | 'kafka' | 'classroom';
  readonly topics?: readonly TopicOptions[];
  readonly brokerConfigs?: Configs;
  readonly port?: number;
  readonly host?: string;
  readonly advertisedHost?: string;
  readonly tls?: { readonly cert: string | Uint8Array; readonly key: string | Uint8Array };
  readonly saslUsers?: Readonly<Record<string, string>>;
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

export interface Fault {
  readonly api: string;
  readonly action: 'dropRequest' | 'dropResponse' | 'delayRequest' | 'delayResponse' | 'error';
  readonly clientId?: string;
  readonly topic?: string;
  readonly count?: number;
  readonly delayMs?: number;
  readonly error?: string;
}

export interface FaultStatus extends Fault {
  readonly count: number;
  readonly fired: number;
  readonly remaining: number;
}

export interface Cluster extends AsyncDisposable {
  readonly bootstrapServers: string[];
  kill(server: Server): Promise<void>;
  shutdown(server: Server, options?: WaitOptions): Promise<void>;
  restart(server: Server, options?: WaitOptions): Promise<void>;
  pause(server: Server): Promise<void>;
  resume(server: Server): Promise<void>;
  powerOff(server: Server): Promise<void>;
  replaceDisk(server: Server): Promise<void>;
  zone(rack: string, action: 'powerOff' | 'start' | 'isolate' | 'reconnect', options?: WaitOptions): Promise<void>;
  cutLink(from: LinkEnd, to: LinkEnd, options?: { readonly oneWay?: boolean }): Promise<void>;
  delayLink(from: LinkEnd, to: LinkEnd, latencyMs: number): Promise<void>;
  healLink(from: LinkEnd, to: LinkEnd): Promise<void>;
  injectFault(fault: Fault): Promise<void>;
  clearFaults(): Promise<void>;
  faults(): Promise<FaultStatus[]>;
  addBroker(options?: { readonly rack?: string } & WaitOptions): Promise<number>;
  createTopic(topic: TopicOptions, options?: WaitOptions): Promise<void>;
  leaderOf(topic: string, partition: number, options?: WaitOptions): Promise<number>;
  coordinatorOf(id: string, options?: { readonly type?: 'group' | 'transaction' } & WaitOptions): Promise<number>;
  describeGroup(groupId: string, options?: WaitOptions): Promise<GroupDescription>;
  describe(): Promise<ClusterDescription>;
  readRecords(
    topic: string,
    partition: number,
    options?: { readonly fromOffset?: number; readonly limit?: number } & WaitOptions,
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
  readonly isComplete: boolean;
  readonly brokers: readonly BrokerDescription[];
  readonly topics: readonly TopicDescription[];
  readonly clientIds: readonly string[];
  readonly groups: readonly GroupDescription[];
}

export interface GroupDescription {
  readonly groupId: string;
  readonly coordinator: number | null;
  readonly protocol: 'classic' | 'consumer' | 'share';
  readonly state: string;
  readonly members: readonly {
    readonly memberId: string;
    readonly clientId: string;
    readonly groupInstanceId: string | null;
    readonly assignment: readonly { readonly topic: string; readonly partition: number }[];
  }[];
  readonly offsets: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly committedOffset: number | null;
    readonly lag: number | null;
  }[];
  readonly lag: number | null;
}

export interface BrokerDescription {
  readonly id: number;
  readonly address: string;
  readonly status: 'starting' | 'running' | 'paused' | 'stopped' | 'killed' | 'poweredOff';
  readonly isRegistered: boolean | null;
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
