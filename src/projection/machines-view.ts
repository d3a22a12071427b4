import type { ConsumerSettings } from '../engine/client/consumer/state/consumer-settings.ts';
import type { MemberState } from '../engine/client/consumer/state/group-member.ts';
import type { TransactionManagerState } from '../engine/client/producer/transaction-manager.ts';
import type { BrokerId, HostName, InstantUs, LeaderEpoch, Offset } from '../engine/kernel/units.ts';
import type { ProcessStatus } from '../engine/machine/contract.ts';
import type { DiskView, PartitionKey, ProcessView } from './view.ts';
import type { ProcessorStep } from '../engine/client/trace.ts';
import type { Batch, ProcessorSpec } from '../engine/client/processor/processor-state.ts';
import type { RequestFault } from '../engine/machine/request-fault.ts';
import type { ShareConsumerSpec } from '../engine/client/share-consumer/share-consumer-state.ts';

/** A machine as its operating system sees it, whatever program it runs. The terminal's `docker ps`, `df` and `nc` read this. */
export interface MachineView {
  readonly host: HostName;
  readonly isPoweredOn: boolean;
  readonly status: ProcessStatus;
  readonly statusSinceUs: InstantUs;
  /** This is null unless the process has exited by itself. */
  readonly exitCode: number | null;
  /** Whether the supervisor is about to restart the failed process. */
  readonly willRestart: boolean;
  /** Whether a server was paused during its shutdown. */
  readonly stopsWhenResumed: boolean;
  /** The ports on which the process listens. */
  readonly ports: readonly number[];
  /** The size of the files, rounded up to a whole block. */
  readonly usedBytes: number;
  readonly diskFaults: DiskView['faults'];
}

/** A producer as the page sees it. */
export interface ProducerView {
  readonly host: HostName;
  readonly name: string;
  readonly process: ProcessView;
  /** The exception and its message, if the client has exited because its configs stop it from starting. */
  readonly startFailure?: string;
  readonly acks: -1 | 0 | 1;
  readonly idempotent: boolean;
  readonly topic: string;
  /** The workload's first few keys, which is empty if its records have none. It is absent if the keys have no names. */
  readonly sampleKeys?: readonly string[];
  readonly inFlightCount: number;
  readonly maxInFlightPerConnection: number;
  /** The codec and its statistics so far, or null without compression. */
  readonly compression: CompressionView | null;
  /** The number of unsent records in the accumulator. */
  readonly waitingRecordCount: number;
  /**
   * The killed brokers for which the producer has records in flight, queued or upcoming. Running brokers are omitted
   * because the list would change with every record.
   */
  readonly waitsFor: readonly BrokerId[];
  readonly leaders: readonly CachedLeader[];
  readonly acknowledgedCount: number;
  readonly failedCount: number;
  /** The Kafka error that put an idempotent or transactional producer into an abortable or fatal state. */
  readonly lastError: string | null;
  /** Null if the producer is not transactional or is not running. */
  readonly transactionState: TransactionManagerState | null;
}

export interface CompressionView {
  readonly codec: string;
  /** The size before compression. */
  readonly recordBytes: number;
  readonly compressedBytes: number;
  /** The CPU time that compression would take on a real server, estimated from a table. */
  readonly cpuUs: number;
}

export interface CachedLeader {
  readonly key: PartitionKey;
  readonly leader: BrokerId;
  readonly leaderEpoch: LeaderEpoch;
}

export interface ConsumerView {
  readonly host: HostName;
  readonly name: string;
  readonly process: ProcessView;
  /** The exception and its message, if the client has exited because its configs stop it from starting. */
  readonly startFailure?: string;
  readonly topic: string;
  /** The topics that it reads in addition to `topic`. */
  readonly moreTopics?: readonly string[];
  /** The consumer group. It is null if partitions are assigned manually, and for a share consumer. */
  readonly group: string | null;
  /** The consumer's own view of its membership. Null if it has no group or is not running. */
  readonly member: MemberView | null;
  readonly application: ApplicationView;
  readonly isolation: ConsumerSettings['isolation'];
  readonly positions: readonly PositionView[];
  readonly consumedCount: number;
  /** Set if the consumer is part of a read-process-write application. */
  readonly processor?: ProcessorView;
  /** Set for a share consumer, which has no positions. */
  readonly share?: ShareConsumerView;
}

export interface ShareConsumerView {
  /** Its configs include those of the timing profile. */
  readonly spec: ShareConsumerSpec;
  /** Empty while the process is down. */
  readonly memberId: string;
  /** The brokers with which it has a share session. */
  readonly brokers: readonly BrokerId[];
  /** The record that the application is processing. Its lock may have expired. */
  readonly current: {
    readonly key: PartitionKey;
    readonly offset: Offset;
    readonly value: string;
    readonly deliveryCount: number;
  } | null;
}

export interface ProcessorView {
  /** The config with which `addProcessor` adds another instance. */
  readonly spec: ProcessorSpec;
  readonly outputTopic: string;
  /** The leaders of the output topic in the producer's metadata. */
  readonly outputBrokers: readonly BrokerId[];
  readonly isTransactional: boolean;
  /** The epoch with which its producer writes, or -1 until it has one. */
  readonly producerEpoch: number;
  /** This is `starting`, with an empty batch, while the process is down. */
  readonly step: ProcessorStep;
  /** The call that the `committing` step has reached. */
  readonly call: Batch['call'];
  /** The input values of the current batch. */
  readonly readValues: readonly string[];
  /** The number of the batch's output records that are acknowledged. */
  readonly writtenCount: number;
  /** The input offsets that the batch will commit. */
  readonly commitOffsets: readonly { readonly key: PartitionKey; readonly offset: Offset }[];
  /** The error that ended the last batch, until the next one begins. */
  readonly error: string | null;
}

/** A consumer's own view of its group membership (AbstractCoordinator). */
export interface MemberView {
  /** Empty until the coordinator assigns one. */
  readonly memberId: string;
  /** `group.instance.id` of a static member. */
  readonly instanceId: string | null;
  readonly state: MemberState;
  /** -1 if the consumer is not in a generation. */
  readonly generation: number;
  /** The group's assignor, or null until one is chosen. */
  readonly assignor: string | null;
  readonly isLeader: boolean;
  /** -1 if unknown. */
  readonly coordinator: BrokerId;
  /** Why the consumer needs to rejoin, or null if it does not. */
  readonly rejoinReason: string | null;
}

/** The simulated application that calls the consumer. */
export interface ApplicationView {
  readonly status: 'polling' | 'processing' | 'committing' | 'closing';
  readonly isPaused: boolean;
  /** The number of records from the last poll() that are not processed yet. */
  readonly waitingCount: number;
  /** The processing time per record. */
  readonly processingMs: number;
  /** On average, one in this many records fails and is read again. Zero disables failures. */
  readonly failEvery: number;
  /** When the application commits offsets. `never` means that it does not commit by itself. */
  readonly commit: 'auto' | 'beforeProcessing' | 'afterProcessing' | 'never';
  readonly processedCount: number;
  readonly failedCount: number;
  /** The value that the application always fails to process, if any. */
  readonly poisonValue?: string;
  /** The first poison record that blocks one of the consumer's partitions, and how often it has failed. */
  readonly blockedAt: { readonly key: PartitionKey; readonly offset: Offset; readonly attempts: number } | null;
}

export interface PositionView {
  readonly key: PartitionKey;
  /** Null until the initial position is known. */
  readonly position: Offset | null;
  /** The group's committed offset as last seen by this consumer, or null if there is none. */
  readonly committed: Offset | null;
  /** The high watermark (or last stable offset) minus the position. Null before the first fetch. */
  readonly lag: number | null;
  readonly isPaused: boolean;
  /** The follower that the leader has sent the consumer to, if any (KIP-392). */
  readonly readReplica?: number;
  /** From the last fetch response. */
  readonly highWatermark: Offset | null;
  /** The leader in the consumer's metadata, or -1 if unknown. */
  readonly leader: BrokerId;
}

/** The real clients with one `client.id`, as far as their connections show them. */
export interface ExternalClientView {
  readonly host: HostName;
  /** The `client.id`, which can be any text and may be empty. */
  readonly name: string;
  /** The client's side of the stage. It is a consumer if it has acted as one, and not as a producer. */
  readonly side: 'producer' | 'consumer';
  readonly connectionCount: number;
  /** The brokers to which it has a connection, ascending. */
  readonly brokers: readonly BrokerId[];
  readonly requestCount: number;
  readonly produced: TopicTraffic | null;
  readonly fetched: TopicTraffic | null;
  /** The error in a response of the last few seconds, if any. */
  readonly recentError: string | null;
  /** The shares of the producer and the consumer, if both use this `client.id`. */
  readonly parts?: readonly ExternalClientView[];
}

/** The number of records so far, and the topic of the latest ones. */
export interface TopicTraffic {
  readonly count: number;
  readonly topic: string;
}

/** An injected fault that waits for `count` more messages. `clientId` is the name of the client's machine. */
export interface PendingFaultView extends Pick<RequestFault, 'api' | 'action' | 'count'> {
  readonly clientId: HostName;
  readonly topic?: string;
}

/** A stored batch whose acknowledgment an injected fault has dropped. */
export interface LostAcknowledgmentView {
  readonly client: HostName;
  readonly key: PartitionKey;
  readonly offset: Offset;
  readonly recordCount: number;
  readonly atUs: InstantUs;
  /** The records that were stored again. The closed connection makes the producer retry its other batches too. */
  readonly duplicateCount: number;
  /** The acknowledgment of the retry. It has the same offset if the broker recognized the duplicate. */
  readonly retry: { readonly offset: Offset; readonly atUs: InstantUs } | null;
}
