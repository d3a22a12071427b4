import type { CodecName } from '../../kernel/codecs.ts';
import type { Hardware } from '../../kernel/hardware.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import type { PersistentArray } from '../../kernel/persistent-array.ts';
import type { PersistentMap } from '../../kernel/persistent-map.ts';
import type { Scope } from '../../kernel/scope.ts';
import type { SystemEffect } from '../../kernel/system.ts';
import type { HostName, InstantUs } from '../../kernel/units.ts';
import type { NetworkClientState } from '../../network-client/network-client.ts';
import type { RecordToWrite } from '../../protocol/record-batch.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import type { Configs } from '../shared/client-configs.ts';
import type { ClientMetadata } from '../shared/metadata.ts';
import type { CompressionStats } from './compression.ts';
import type { ClientTrace } from '../trace.ts';
import type { StickyPartition } from './partitioner.ts';
import type { ProducerSettings } from './producer-settings.ts';
import type { SendTimes } from './send-times.ts';
import type { GroupMetadata, OffsetToCommit, SequencedBatch, TransactionManager } from './transaction-manager.ts';
import { FEATURES, type Features } from '../../protocol/features.ts';

export interface ProducerConfig {
  readonly clientId: string;
  readonly bootstrap: readonly { readonly host: HostName; readonly port: number }[];
  /** Set if the client's connections go by the names and ports of the cluster's network. */
  readonly isInNetwork?: true;
  readonly configs: Configs;
  /** The features of the cluster, which a real client learns from ApiVersions. The default is Kafka 3.9. */
  readonly features?: Features;
  readonly workload: Workload;
  /** The speed of the machine's CPU. An omitted codec takes no time. */
  readonly compressionNsPerByte?: NonNullable<Hardware['compressionNsPerByte']>;
  /** Set inside an application, whose program calls initTransactions() itself. */
  readonly isDriven?: true;
}

/** The records that the application generates, in the form used by scenarios and commands. */
export interface Workload {
  readonly topic: string;
  /** The records per simulated second. With 0, records are only sent by commands. */
  readonly recordsPerSecond: number;
  /** The keys are `key-0` to `key-(keyCount-1)`. With 0, records have no key. */
  readonly keyCount: number;
  /** The names that replace `key-0`, `key-1` and so on. `keyCount` still decides how many keys are used. */
  readonly keys?: readonly string[];
  readonly valueBytes: number;
  /** The number of records to generate. The default is unlimited. */
  readonly recordCount?: number;
  /** Whether `RecordsAcknowledged` has the latency of each record. */
  readonly reportsLatency?: boolean;
  /** Connects to the leaders before the first record, and chooses sticky partitions by weighted round-robin, not at random. */
  readonly repeatable?: boolean;
  /** The arrival pattern. The default is a constant rate. */
  readonly arrivals?: Arrivals;
  /** The Zipf exponent. 0, the default, is uniform, and 1 makes the second key half as frequent as the first. */
  readonly keySkew?: number;
  /** If set, value sizes are uniformly distributed between `valueBytes` and this. */
  readonly maxValueBytes?: number;
  /** Generates readable values such as `order #1042` from this label, padded to `valueBytes` with spaces. */
  readonly valueLabel?: string;
  /** Pads values with random capital letters, as Kafka's performance test sends. It has no effect with `valueLabel`. */
  readonly randomPadding?: boolean;
  /** Pads values with JSON text, which compresses like typical events. It takes precedence over other padding. */
  readonly jsonPadding?: boolean;
  /** The values to send once each, in order, instead of generated ones. */
  readonly lines?: readonly string[];
  /** The automatic transactions of a producer with a `transactional.id`. By default, commands control them. */
  readonly transaction?: TransactionPlan;
}

/** The arrival pattern of records. `recordsPerSecond` is the mean rate, or the initial rate of a ramp. */
export type Arrivals =
  | { readonly type: 'constant' }
  /** Sends `burstRecords` at once and then pauses to keep the mean rate. */
  | { readonly type: 'bursty'; readonly burstRecords: number }
  /** Records arrive independently, as if from many applications. */
  | { readonly type: 'poisson' }
  | { readonly type: 'ramp'; readonly toRecordsPerSecond: number; readonly overMs: number };

export interface TransactionPlan {
  readonly recordCount: number;
  /** Aborts every nth transaction. By default none is aborted. */
  readonly abortEvery?: number;
}

/** A command that sends one record. */
export interface ProduceCommand {
  readonly type: 'produce';
  readonly client: string;
  readonly topic: string;
  readonly partition: number | null;
  readonly key: string | null;
  /** Null sends a tombstone. */
  readonly value: string | null;
  readonly headers?: readonly { readonly key: string; readonly value: string }[];
  /** The record's CreateTime. The default is the current time. */
  readonly timestampMs?: number;
  readonly commandId: number;
}

/**
 * Changes a running producer. The workload changes immediately, while new configs close and replace the KafkaProducer.
 */
export interface AlterProducerCommand {
  readonly type: 'alterProducer';
  readonly config: ProducerConfig;
  /** Restarts from the first line, even if the lines are unchanged. */
  readonly fromFirstLine?: true;
  readonly commandId: number;
}

/** A transactional call. If Kafka would reject it, it has no effect and the error is traced. */
export interface TransactionCommand {
  readonly type: 'beginTransaction' | 'commitTransaction' | 'abortTransaction';
  readonly commandId: number;
}

/** Commits a group's offsets atomically with the transaction. */
export interface SendOffsetsCommand {
  readonly type: 'sendOffsetsToTransaction';
  readonly group: GroupMetadata;
  readonly offsets: readonly OffsetToCommit[];
  readonly commandId: number;
}

/** A call to a KafkaProducer method. */
export type ProducerCall = ProduceCommand | TransactionCommand | SendOffsetsCommand;

export type ProducerCommand = ProducerCall | AlterProducerCommand;

/** A record that has not been added to a batch yet. */
export interface OutgoingRecord {
  readonly topic: string;
  readonly partition: number | null;
  readonly record: RecordToWrite;
  readonly value: string;
}

/** A record in a batch, with its value as text for trace events. */
export interface BatchedRecord {
  readonly record: RecordToWrite;
  readonly value: string;
}

/** The records of one partition that are sent together (ProducerBatch). */
export interface ProducerBatch {
  readonly id: number;
  readonly topic: string;
  readonly partition: number;
  readonly records: PersistentArray<BatchedRecord>;
  /** Exact size without compression. */
  readonly sizeBytes: number;
  /** The buffer size, which limits the batch and counts against `buffer.memory`. */
  readonly bufferBytes: number;
  /** Whether the batch came from a split, in which case it does not count against `buffer.memory`. */
  readonly isSplit: boolean;
  /** The topic's estimated compression ratio when the batch was created. */
  readonly estimatedRatio: number;
  readonly createdUs: InstantUs;
  /** Timestamp of its first record. */
  readonly baseTimestamp: number;
  readonly attempts: number;
  /** The end of the retry backoff. */
  readonly notBeforeUs: InstantUs;
  /** Whether the batch accepts no more records, because it is full or has been sent. */
  readonly closed: boolean;
  /** Whether flush() closed it. */
  readonly isFlushed: boolean;
  /** The leader epoch at the last send, or -1. A retry skips its backoff if a newer leader is known. */
  readonly sentLeaderEpoch: number;
  /** Its size in the last request, after compression, or 0 if it has not been sent. */
  readonly sentBytes: number;
}

export interface ProducerRequest {
  readonly nodeId: number;
  readonly batches: readonly ProducerBatch[];
  /** The CRC of each batch as it was sent. */
  readonly crcs: readonly number[];
  readonly sentUs: InstantUs;
  /** The batches of this request that expired in flight, with their sequences. */
  readonly expired: readonly ExpiredBatch[];
  /** The names of the topics that the request identifies by id, because the response has only the ids. */
  readonly topicNames: readonly { readonly topicId: string; readonly name: string }[];
}

export interface ExpiredBatch {
  readonly batch: ProducerBatch;
  readonly sequence: SequencedBatch | null;
}

/**
 * Why a batch left the accumulator. With `sameBroker` it was not ready, and joined the request of one that was. With
 * `late`, something held it up after `linger.ms` had run out.
 */
export type DrainReason =
  | 'retry'
  | 'full'
  | 'flush'
  | 'linger'
  | 'late'
  | 'memory'
  | 'closing'
  | 'transaction'
  | 'sameBroker';

/** The figures of a batch as it was put into a request. */
export interface DrainedBatch {
  readonly id: number;
  readonly topic: string;
  readonly partition: number;
  readonly reason: DrainReason;
  readonly createdUs: InstantUs;
  readonly drainedUs: InstantUs;
  readonly recordCount: number;
  readonly codec: CodecName;
  readonly uncompressedBytes: number;
  readonly sentBytes: number;
}

/** The partition that a record was given. */
export interface Placement {
  readonly record: OutgoingRecord;
  readonly partition: number;
  readonly atUs: InstantUs;
}

/** The replacement of a producer after a change of configs, with the counters at its start and at its end. */
export interface Replacement {
  readonly start: Pick<ProducerState, 'acknowledged' | 'failed'>;
  readonly end: (Replacement['start'] & { readonly atUs: InstantUs }) | null;
  /** Whether closing aborted an open transaction. */
  readonly hasAborted: boolean;
}

export interface ProducerState {
  readonly config: ProducerConfig;
  readonly settings: ProducerSettings;
  readonly net: NetworkClientState;
  readonly metadata: ClientMetadata;
  /** The accumulator: a deque of batches per partition (`orders-0`); the last one may still grow. */
  readonly queues: PersistentMap<readonly ProducerBatch[]>;
  /** The requests in flight, keyed by tag. */
  readonly requests: PersistentMap<ProducerRequest>;
  /** The partitions with a batch in flight when only one is allowed (max.in.flight 1). */
  readonly muted: readonly string[];
  /** The FIFO queue of records whose send() has not returned. The first is being compressed, or waits for metadata or memory. */
  readonly blocked: readonly { readonly record: OutgoingRecord; readonly sinceUs: InstantUs }[];
  readonly sendTimes: SendTimes;
  /** The FIFO queue of calls that starts with a transactional call made while send() was blocked. */
  readonly deferredCalls: readonly ProducerCall[];
  /** The sticky partition of each topic, for records without a key. */
  readonly sticky: PersistentMap<StickyPartition>;
  /** The RoundRobinPartitioner's call count for each topic. */
  readonly turns: PersistentMap<{ readonly callCount: number }>;
  /**
   * The time since which each node with ready batches has been unavailable. It is tracked only with
   * `partitioner.availability.timeout.ms`.
   */
  readonly unreadySinceUs: PersistentMap<InstantUs>;
  /** The partition that did not fit into the last request, where the next drain starts. */
  readonly drainFrom: string | null;
  /** This is null without idempotence. */
  readonly transactionManager: TransactionManager | null;
  readonly nextBatchId: number;
  /** The part of `buffer.memory` held by incomplete batches. */
  readonly usedBytes: number;
  readonly generated: number;
  /** The value of `generated` when the workload's lines were set. */
  readonly linesSince: number;
  /** When the current workload began. */
  readonly workloadSinceUs: InstantUs;
  /** The number of transactions begun, and the number of records in the latest. */
  readonly inTransaction: { readonly count: number; readonly recordCount: number };
  /** Set while the producer is closing: the replacement's config, or `exit` if the process exits. */
  readonly successor: ProducerConfig | 'exit' | null;
  /**
   * The workload schedule, in which record n is due n intervals after `sinceUs`. It is null before the first record.
   */
  readonly grid: { readonly sinceUs: InstantUs; readonly count: number } | null;
  /** When the workload's next record is or was due. It is set only while send() holds up the workload. */
  readonly heldUpDueUs: InstantUs | null;
  /** The number of records by which restarts of the schedule have put the workload behind. It may be fractional. */
  readonly skipped: number;
  /** The number of process starts. Later incarnations include it in their values to keep them unique. */
  readonly incarnation: number;
  readonly acknowledged: number;
  readonly failed: number;
  /** The CompressionRatioEstimator's estimate for each topic. It is empty without compression. */
  readonly compressionRatios: PersistentMap<number>;
  readonly compressed: CompressionStats;
  /** The last few drained batches, oldest first, the last appended record and the last replacement. They are only displayed. */
  readonly lastDrained: readonly DrainedBatch[];
  readonly lastPlacement: Placement | null;
  readonly lastReplacement: Replacement | null;
}

export type ProducerScope = Scope<SystemEffect<WireMessage, ClientTrace>>;

/** Returns a shallow copy that one step may mutate. */
export function copyProducer(state: ProducerState): Mutable<ProducerState> {
  return {
    config: state.config,
    settings: state.settings,
    net: state.net,
    metadata: state.metadata,
    queues: state.queues,
    requests: state.requests,
    muted: state.muted,
    blocked: state.blocked,
    sendTimes: state.sendTimes,
    deferredCalls: state.deferredCalls,
    sticky: state.sticky,
    turns: state.turns,
    unreadySinceUs: state.unreadySinceUs,
    drainFrom: state.drainFrom,
    transactionManager: state.transactionManager,
    nextBatchId: state.nextBatchId,
    usedBytes: state.usedBytes,
    generated: state.generated,
    linesSince: state.linesSince,
    workloadSinceUs: state.workloadSinceUs,
    inTransaction: state.inTransaction,
    successor: state.successor,
    grid: state.grid,
    heldUpDueUs: state.heldUpDueUs,
    skipped: state.skipped,
    incarnation: state.incarnation,
    acknowledged: state.acknowledged,
    failed: state.failed,
    compressionRatios: state.compressionRatios,
    compressed: state.compressed,
    lastDrained: state.lastDrained,
    lastPlacement: state.lastPlacement,
    lastReplacement: state.lastReplacement,
  };
}

/** The mutable state of one step. */
export interface Work {
  readonly state: Mutable<ProducerState>;
  readonly scope: ProducerScope;
}

/** What a function needs that only reads a producer. */
export interface Reading {
  readonly state: ProducerState;
}

/** Returns the features of the producer's release. */
export function featuresOf({ state }: Work): Features {
  return state.config.features ?? FEATURES;
}
