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
import type { CompressionTally } from './compression.ts';
import type { ClientTrace } from '../trace.ts';
import type { StickyPartition } from './partitioner.ts';
import type { ProducerSettings } from './producer-settings.ts';
import type { GroupMetadata, OffsetToCommit, SequencedBatch, TransactionManager } from './transaction-manager.ts';

export interface ProducerConfig {
  readonly clientId: string;
  readonly bootstrap: readonly { readonly host: HostName; readonly port: number }[];
  readonly configs: Configs;
  readonly workload: Workload;
}

/** What the application sends, as scenarios and commands say it, too. */
export interface Workload {
  readonly topic: string;
  /** Records a virtual second; 0: only records sent by hand. */
  readonly recordsPerSecond: number;
  /** Keys are `key-0` ... `key-(keyCount-1)`; 0: no keys. */
  readonly keyCount: number;
  readonly valueBytes: number;
  /** Stop after this many generated records; absent: never. */
  readonly recordCount?: number;
  /** When records come; absent: evenly spaced. */
  readonly arrivals?: Arrivals;
  /** Zipf's exponent: 0 or absent, all keys alike; 1, the second key half as often as the first. */
  readonly keySkew?: number;
  /** Sizes are drawn evenly from `valueBytes` up to this; absent: all alike. */
  readonly maxValueBytes?: number;
  /** Sent one after the other, each once, instead of made values; none: made values. */
  readonly lines?: readonly string[];
  /** With a `transactional.id`: so many records a transaction, and one in so many aborted. Absent: by commands. */
  readonly transaction?: TransactionPlan;
}

/** When records come. `recordsPerSecond` is the mean rate, or that at the beginning of a ramp. */
export type Arrivals =
  | { readonly type: 'constant' }
  /** So many at once, then none for as long as that takes. */
  | { readonly type: 'bursty'; readonly burstRecords: number }
  /** Each independent of all others, as from many applications. */
  | { readonly type: 'poisson' }
  | { readonly type: 'ramp'; readonly toRecordsPerSecond: number; readonly overMs: number };

export interface TransactionPlan {
  readonly recordCount: number;
  /** Every so many transactions one is aborted; absent: none. */
  readonly abortEvery?: number;
}

/** A record sent by hand. */
export interface ProduceCommand {
  readonly type: 'produce';
  readonly client: string;
  readonly topic: string;
  readonly partition: number | null;
  readonly key: string | null;
  /** Null: a tombstone. */
  readonly value: string | null;
  readonly headers?: readonly { readonly key: string; readonly value: string }[];
  readonly commandId: number;
}

/** The application changes: its workload at once; other configs need a new KafkaProducer, so the present one is closed first. */
export interface AlterProducerCommand {
  readonly type: 'alterProducer';
  readonly config: ProducerConfig;
  /** Lines were given: the first of them comes next, even if they are the same as before. */
  readonly fromFirstLine?: true;
  readonly commandId: number;
}

/** Calls of a transactional producer; one that Kafka refuses changes nothing and is told. */
export interface TransactionCommand {
  readonly type: 'beginTransaction' | 'commitTransaction' | 'abortTransaction';
  readonly commandId: number;
}

/** Offsets of a group that are committed with the transaction, or not at all. */
export interface SendOffsetsCommand {
  readonly type: 'sendOffsetsToTransaction';
  readonly group: GroupMetadata;
  readonly offsets: readonly OffsetToCommit[];
  readonly commandId: number;
}

/** A call of a KafkaProducer's method. */
export type ProducerCall = ProduceCommand | TransactionCommand | SendOffsetsCommand;

export type ProducerCommand = ProducerCall | AlterProducerCommand;

/** A record on its way into a batch. */
export interface OutgoingRecord {
  readonly topic: string;
  readonly partition: number | null;
  readonly record: RecordToWrite;
  readonly value: string;
}

/** A record in a batch, and its value as text, by which events name it. */
export interface BatchedRecord {
  readonly record: RecordToWrite;
  readonly value: string;
}

/** ProducerBatch: the records of one partition that travel together. */
export interface ProducerBatch {
  readonly id: number;
  readonly topic: string;
  readonly partition: number;
  readonly records: PersistentArray<BatchedRecord>;
  /** Exact size without compression. */
  readonly sizeBytes: number;
  /** Its buffer: how large it may grow, and what it holds of `buffer.memory`. */
  readonly bufferBytes: number;
  /** Made of a batch that was too large, out of memory that `buffer.memory` does not count. */
  readonly isSplit: boolean;
  /** What its topic's batches shrink to, by what was known when it began. */
  readonly estimatedRatio: number;
  readonly createdUs: InstantUs;
  /** Timestamp of its first record. */
  readonly baseTimestamp: number;
  readonly attempts: number;
  /** A retry waits until then. */
  readonly notBeforeUs: InstantUs;
  /** Takes no more records: it is full, or it has been sent. */
  readonly closed: boolean;
  /** Leader epoch of its partition when it was last sent, -1 before: a retry does not wait where a newer leader is known. */
  readonly sentLeaderEpoch: number;
}

export interface ProducerRequest {
  readonly nodeId: number;
  readonly batches: readonly ProducerBatch[];
  /** Of `batches`, as they were sent. */
  readonly crcs: readonly number[];
  /** Batches of this request that have expired meanwhile, with the sequences that they had. */
  readonly expired: readonly ExpiredBatch[];
}

export interface ExpiredBatch {
  readonly batch: ProducerBatch;
  readonly sequence: SequencedBatch | null;
}

export interface ProducerState {
  readonly config: ProducerConfig;
  readonly settings: ProducerSettings;
  readonly net: NetworkClientState;
  readonly metadata: ClientMetadata;
  /** The accumulator: a deque of batches per partition (`orders-0`); the last one may still grow. */
  readonly queues: PersistentMap<readonly ProducerBatch[]>;
  /** Requests under way by tag. */
  readonly requests: PersistentMap<ProducerRequest>;
  /** Partitions with a batch under way, when only one may be (max.in.flight 1). */
  readonly muted: readonly string[];
  /** Records whose send() blocks: no metadata yet, or no memory. First in, first out. */
  readonly blocked: readonly { readonly record: OutgoingRecord; readonly sinceUs: InstantUs }[];
  /** A transactional call that came while send() blocked, and all calls since. First in, first out. */
  readonly deferredCalls: readonly ProducerCall[];
  /** Where records without a key go, by topic. */
  readonly sticky: PersistentMap<StickyPartition>;
  /** Calls of the RoundRobinPartitioner, by topic. */
  readonly turns: PersistentMap<{ readonly callCount: number }>;
  /** Since when a node with something to send to has taken nothing; only with `partitioner.availability.timeout.ms`. */
  readonly unreadySinceUs: PersistentMap<InstantUs>;
  /** The partition that did not fit into a request any more: the next one begins there. */
  readonly drainFrom: string | null;
  /** Null without idempotence. */
  readonly transactionManager: TransactionManager | null;
  readonly nextBatchId: number;
  /** Buffers of batches that are not done with, of `buffer.memory`. */
  readonly usedBytes: number;
  readonly generated: number;
  /** `generated` when the workload's lines were given: they count from there. */
  readonly linesSince: number;
  /** When the present workload began. */
  readonly workloadSinceUs: InstantUs;
  /** Transactions that the application has begun, and records in the last one. */
  readonly inTransaction: { readonly count: number; readonly recordCount: number };
  /** This producer is being closed, and another one with these configs takes its place, or nobody does; null as a rule. */
  readonly successor: ProducerConfig | 'nobody' | null;
  /** The workload's grid: record n since `sinceUs` is due n intervals after it; null before the first. */
  readonly grid: { readonly sinceUs: InstantUs; readonly count: number } | null;
  /** Counts starts of this process; values of a later one have it in their text, so that none comes twice. */
  readonly incarnation: number;
  readonly acknowledged: number;
  readonly failed: number;
  /** CompressionRatioEstimator's estimate by topic; none without compression. */
  readonly compressionRatios: PersistentMap<number>;
  readonly compressed: CompressionTally;
}

export type ProducerScope = Scope<SystemEffect<WireMessage, ClientTrace>>;

/** A step's own copy of the state, changed in place until the step ends. */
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
    incarnation: state.incarnation,
    acknowledged: state.acknowledged,
    failed: state.failed,
    compressionRatios: state.compressionRatios,
    compressed: state.compressed,
  };
}

/** One step in the making. */
export interface Work {
  readonly state: Mutable<ProducerState>;
  readonly scope: ProducerScope;
}
