// The package's type declarations are generated from this file alone, so it must not import anything.

export interface ClusterOptions {
  /** The number of brokers, whose ids count up from 1. The default is 3. */
  readonly brokers?: number;
  /** The control plane: `kraft` (Kafka 4.4, the default) or `zookeeper` (Kafka 3.9). */
  readonly mode?: 'kraft' | 'zookeeper';
  /** The number of KRaft controllers (`c101` and up) or ZooKeeper servers (`zk1` and up). The default is 1. */
  readonly controllers?: 1 | 3 | 5;
  /** The zones, over which the brokers and the controllers are each dealt out in turn. Real clients are in none. */
  readonly racks?: readonly string[];
  /** With `fast`, the default, a failover takes about 2 s. `kafka` has Kafka's timeouts, and `classroom` is slow motion. */
  readonly timing?: 'fast' | 'kafka' | 'classroom';
  /** The topics that exist from the start. Others are created on first use. */
  readonly topics?: readonly TopicOptions[];
  /** Kafka configs for every broker, such as `{ 'min.insync.replicas': 2 }`. */
  readonly brokerConfigs?: Configs;
  /** The first broker's port, from which the others count up. By default, each broker gets a free port. */
  readonly port?: number;
  /** The address to listen on. The default is 127.0.0.1. */
  readonly host?: string;
  /** The host that brokers advertise to clients, such as `host.docker.internal`. */
  readonly advertisedHost?: string;
  /** Makes the brokers accept only TLS, with this certificate chain and unencrypted private key in PEM format. */
  readonly tls?: { readonly cert: string | Uint8Array; readonly key: string | Uint8Array };
  /** The passwords by user name. Clients must then authenticate with SASL PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512. */
  readonly saslUsers?: Readonly<Record<string, string>>;
  /** Writes fail with KAFKA_STORAGE_ERROR while the stored records take more memory than this. The default is 1024. */
  readonly memoryMiB?: number;
  /** The seed of the cluster's random choices, such as the placement of replicas. The default is 1. */
  readonly seed?: number;
  /** A file to record the run in, with the clients' requests. `highwater run` and the page replay it. */
  readonly record?: string;
  /** Receives warnings, such as the reason for closing a connection. By default they go to standard error. */
  readonly log?: (line: string) => void;
}

export type Configs = Readonly<Record<string, string | number | boolean>>;

export interface TopicOptions {
  readonly name: string;
  /** The default is the brokers' `num.partitions`, which is 1. */
  readonly partitions?: number;
  /** The default is 3, or the number of brokers if there are fewer. */
  readonly replicationFactor?: number;
  readonly configs?: Configs;
}

/** A server: the node id of a broker or KRaft controller, or a host name such as `b1`, `c101` or `zk1`. */
export type Server = number | string;

/** One end of a network link: a server, or the real clients with one `client.id`, which need not have connected yet. */
export type LinkEnd = Server | { readonly clientId: string };

export interface WaitOptions {
  /** The default is 60,000. */
  readonly timeoutMs?: number;
}

export interface Fault {
  /** The Kafka API, such as `Produce` or `OffsetCommit`. */
  readonly api: string;
  /** A drop closes the connection, with `dropResponse` after the request is handled. docs/test/control.md says what an `error` stores. */
  readonly action: 'dropRequest' | 'dropResponse' | 'delayRequest' | 'delayResponse' | 'error';
  /** Matches only this `client.id`, which need not have connected yet. By default, every real client matches. */
  readonly clientId?: string;
  /** Matches only requests that name this topic, which need not exist yet. */
  readonly topic?: string;
  /** The number of requests, over all matching clients. The default is 1. */
  readonly count?: number;
  /** The delay, for `delayRequest` and `delayResponse`. */
  readonly delayMs?: number;
  /** The Kafka error for the action `error`, such as `NOT_ENOUGH_REPLICAS`. */
  readonly error?: string;
}

export interface FaultStatus extends Fault {
  readonly count: number;
  /** The number of requests that the fault has been applied to. A request counts as soon as its client has sent it. */
  readonly fired: number;
  /** The number of requests that the fault still waits for. It is 0 after `clearFaults`. */
  readonly remaining: number;
}

/** A running cluster. A method that cannot do what it is asked to rejects with a `ClusterError`. */
export interface Cluster extends AsyncDisposable {
  /** The `host:port` of every broker, including those that are down. */
  readonly bootstrapServers: string[];
  /** Sends SIGKILL. The broker's connections are reset and its port refuses new ones. */
  kill(server: Server): Promise<void>;
  /** Sends SIGTERM, after SIGCONT if the server is paused. It resolves once the server has handed over its leaderships and exited. */
  shutdown(server: Server, options?: WaitOptions): Promise<void>;
  /**
   * Starts a server that is down, after shutting it down if it is running or paused. A broker is registered and accepts
   * connections when this resolves, but it may not be back in every ISR yet.
   */
  restart(server: Server, options?: WaitOptions): Promise<void>;
  /** Sends SIGSTOP. Connections stay open and go silent. */
  pause(server: Server): Promise<void>;
  resume(server: Server): Promise<void>;
  /** Cuts the power. Connections go silent, and data that was not flushed may be lost. */
  powerOff(server: Server): Promise<void>;
  /** Kills the server if it runs, and gives it an empty disk, as after a lost volume. `restart` brings it back. */
  replaceDisk(server: Server): Promise<void>;
  /** Acts on all servers with one rack. After `start`, its brokers accept connections. */
  zone(rack: string, action: 'powerOff' | 'start' | 'isolate' | 'reconnect', options?: WaitOptions): Promise<void>;
  /** Cuts the link between two ends, in both directions unless `oneWay` is set. */
  cutLink(from: LinkEnd, to: LinkEnd, options?: { readonly oneWay?: boolean }): Promise<void>;
  /** Sets the latency of a link in each direction. */
  delayLink(from: LinkEnd, to: LinkEnd, latencyMs: number): Promise<void>;
  /** Removes a link's cut and delay, if it has any. */
  healLink(from: LinkEnd, to: LinkEnd): Promise<void>;
  /** Drops, delays or fails the next matching requests of real clients. A request gets only the first fault that matches. */
  injectFault(fault: Fault): Promise<void>;
  /** Removes the injected faults that no request has matched yet. */
  clearFaults(): Promise<void>;
  /** Resolves to every fault of `injectFault`, oldest first, with how often it has fired. */
  faults(): Promise<FaultStatus[]>;
  /** Adds a broker, and resolves to its id once it accepts connections. */
  addBroker(options?: { readonly rack?: string } & WaitOptions): Promise<number>;
  /** Creates a topic, and resolves once its partitions have leaders. */
  createTopic(topic: TopicOptions, options?: WaitOptions): Promise<void>;
  /** Resolves to the id of a partition's leader. During a failover, it waits for the new one. */
  leaderOf(topic: string, partition: number, options?: WaitOptions): Promise<number>;
  /** Resolves to the id of the broker that coordinates a group or a transactional id. It waits until there is one. */
  coordinatorOf(id: string, options?: { readonly type?: 'group' | 'transaction' } & WaitOptions): Promise<number>;
  /** Resolves to a group's members, offsets and lag. It waits until the group exists and its state is not `Unknown`. */
  describeGroup(groupId: string, options?: WaitOptions): Promise<GroupDescription>;
  describe(): Promise<ClusterDescription>;
  /**
   * Reads a partition's committed records from its leader, without transaction markers. Records of open and aborted
   * transactions are included, as for a `read_uncommitted` consumer. After a failover, it waits until the new leader
   * knows the high watermark. `limit` is the most records to return, and by default there is none.
   */
  readRecords(
    topic: string,
    partition: number,
    options?: { readonly fromOffset?: number; readonly limit?: number } & WaitOptions,
  ): Promise<StoredRecord[]>;
  /** Resolves to the condition's first truthy result. The condition is checked again whenever the cluster has advanced. */
  waitFor<T>(
    condition: (cluster: ClusterDescription) => T | Promise<T>,
    options?: WaitOptions,
  ): Promise<NonNullable<Exclude<T, false>>>;
  /** Resolves to the violations of Kafka's guarantees so far. Data loss that an injected fault explains is not one. */
  violations(): Promise<Violation[]>;
  /** Closes all ports and connections. The data is gone afterwards. */
  stop(): Promise<void>;
}

export interface ClusterDescription {
  readonly mode: 'kraft' | 'zookeeper';
  /** The node id of KRaft's active controller or of the controller broker, or null while none is running. */
  readonly controller: number | null;
  /** False while the controller or a group coordinator is missing. `topics` and `groups` may then lack entries. */
  readonly isComplete: boolean;
  readonly brokers: readonly BrokerDescription[];
  /** The topics, without Kafka's internal ones. */
  readonly topics: readonly TopicDescription[];
  /** The ids of the real clients that have sent a request. */
  readonly clientIds: readonly string[];
  readonly groups: readonly GroupDescription[];
}

export interface GroupDescription {
  readonly groupId: string;
  /** The coordinator's broker id, or null during a failover. */
  readonly coordinator: number | null;
  readonly protocol: 'classic' | 'consumer' | 'share';
  /**
   * Kafka's name of the state, such as `Stable` or `Empty`. It is `Unknown` during a failover and while a transaction's
   * offsets are taking effect. `members` may then be out of date, and a consumer group's offsets are null.
   */
  readonly state: string;
  readonly members: readonly {
    readonly memberId: string;
    readonly clientId: string;
    readonly groupInstanceId: string | null;
    readonly assignment: readonly { readonly topic: string; readonly partition: number }[];
  }[];
  /**
   * The partitions that are assigned or have a committed offset. For a share group, `committedOffset` is the start
   * offset, and `lag` leaves out the acknowledged and archived records above it.
   */
  readonly offsets: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly committedOffset: number | null;
    /** The high watermark minus the committed offset, or null if either is unknown. */
    readonly lag: number | null;
  }[];
  /**
   * The lag over all partitions of the group's topics, so 0 means that nothing is left to read. It is null if any part is
   * unknown, as for a partition that has records but no committed offset.
   */
  readonly lag: number | null;
}

export interface BrokerDescription {
  readonly id: number;
  /** The broker's `host:port`. */
  readonly address: string;
  readonly status: 'starting' | 'running' | 'paused' | 'stopped' | 'killed' | 'poweredOff';
  /**
   * Whether the controller considers the broker alive, as it does until a session expires. If no server knows, it is
   * false, and so is the description's `isComplete`.
   */
  readonly isRegistered: boolean;
}

export interface TopicDescription {
  readonly name: string;
  readonly partitions: readonly PartitionDescription[];
}

export interface PartitionDescription {
  readonly partition: number;
  /** The leader according to the controller, or null if there is none. */
  readonly leader: number | null;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** The offsets in the leader's log, or null while the leader is down or a new one does not know them yet. */
  readonly logStartOffset: number | null;
  readonly highWatermark: number | null;
  readonly logEndOffset: number | null;
}

export interface StoredRecord {
  readonly offset: number;
  /** The timestamp in epoch milliseconds. */
  readonly timestamp: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[];
}

export interface Violation {
  /** The invariant's id, such as `acknowledged-records`. */
  readonly invariant: string;
  /** The time of the violation, in milliseconds of the run. */
  readonly atMs: number;
  readonly detail: string;
}

/** Starts a cluster in a worker thread, and resolves once it accepts writes. */
export type StartCluster = (options?: ClusterOptions) => Promise<Cluster>;

/** An error that the caller can correct, such as an invalid option, a port in use or a fault that cannot be applied. */
export class ClusterError extends Error {
  override readonly name: string = 'ClusterError';
}
