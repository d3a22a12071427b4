import {
  TRANSACTION_MANAGER_CHART,
  type TransactionManagerState,
} from '../../engine/client/producer/transaction-manager.ts';
import type { HostName, InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { PartitionKey } from '../view.ts';

/** The engine's own chart of a producer's transaction manager, for those who draw it. */
export { TRANSACTION_MANAGER_CHART };
export type { TransactionManagerState };

/** Inside one producer: its accumulator by partition, what is under way by broker, its sequences and its transaction. For an open panel only. */
export interface ProducerInsideView {
  readonly host: HostName;
  readonly batchSizeBytes: number;
  readonly lingerMs: number;
  /** `buffer.memory`, and what the buffers of batches that are not done with hold of it. */
  readonly memoryBytes: number;
  readonly usedBytes: number;
  readonly maxInFlight: number;
  /** Records whose send() blocks, for want of memory or metadata, and since when the first one does. */
  readonly blockedCount: number;
  readonly blockedSinceUs: InstantUs | null;
  /** By name; only partitions that ever had a batch. */
  readonly partitions: readonly AccumulatorView[];
  /** One row a Produce request under way, in the order of brokers. */
  readonly requests: readonly ProduceRequestView[];
  /** Null without idempotence. */
  readonly producerId: ProducerIdView | null;
  /** Null without a transactional id. */
  readonly transaction: TransactionView | null;
}

/** The deque of one partition. */
export interface AccumulatorView {
  readonly key: PartitionKey;
  /** -1: none is known. */
  readonly leader: number;
  /** The next to be sent first; the last one may still grow. */
  readonly batches: readonly BatchView[];
  /** Records without a key go here now. */
  readonly isSticky: boolean;
  /** One batch is under way, and `max.in.flight.requests.per.connection` is 1. */
  readonly isMuted: boolean;
  /** Null without idempotence. */
  readonly sequences: SequencesView | null;
}

export interface BatchView {
  /** Stays the same however often it is sent. */
  readonly id: number;
  readonly recordCount: number;
  /** As large as it will be, by what is known of compression. */
  readonly sizeBytes: number;
  /** Full at this size. */
  readonly bufferBytes: number;
  /** Its age counts from here: `linger.ms`, then `delivery.timeout.ms`. */
  readonly createdUs: InstantUs;
  /** How often it was sent in vain. */
  readonly attempts: number;
  /** A retry leaves at this time at the earliest; 0: no retry. */
  readonly notBeforeUs: InstantUs;
  readonly baseSequence: number | null;
}

export interface SequencesView {
  /** Of the next batch that has none yet. */
  readonly next: number;
  /** -1: nothing is acknowledged yet. */
  readonly lastAcked: number;
  readonly lastAckedOffset: Offset;
  /** A batch that had been sent expired: nothing new leaves before it is known whether it was written. */
  readonly isUnresolved: boolean;
}

export interface ProduceRequestView {
  readonly brokerId: number;
  readonly batches: readonly (BatchView & { readonly key: PartitionKey })[];
}

export interface ProducerIdView {
  /** -1: not yet given. */
  readonly producerId: number;
  readonly producerEpoch: number;
}

export interface TransactionView {
  readonly transactionalId: string;
  readonly state: TransactionManagerState;
  /** Broker id; null: to be found. */
  readonly coordinator: number | null;
  /** Partitions that the coordinator knows to be part of it, and those that it is being told of. */
  readonly partitions: readonly PartitionKey[];
  readonly pendingPartitions: readonly PartitionKey[];
  /** The request to a coordinator that is under way or next, such as `AddPartitionsToTxn`. */
  readonly request: string | null;
  readonly lastError: string | null;
}
