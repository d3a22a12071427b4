import type { TransactionManagerState } from '../../engine/client/producer/transaction-manager.ts';
import type { HostName, InstantUs } from '../../engine/kernel/units.ts';
import type { PartitionKey } from '../view.ts';

/** The engine's transaction manager statechart, re-exported for the component that draws it. */
export type { TransactionManagerState };

/**
 * A producer's internals: its accumulator, in-flight requests and transaction. They are projected
 * only while the panel is open.
 */
export interface ProducerInternalsView {
  readonly host: HostName;
  readonly lingerMs: number;
  /** `buffer.memory`. `usedBytes` is the part that incomplete batches hold. */
  readonly memoryBytes: number;
  readonly usedBytes: number;
  /** The number of records whose send() is blocked on memory or metadata. */
  readonly blockedCount: number;
  /** Sorted by name. Includes only partitions that have had a batch. */
  readonly partitions: readonly AccumulatorView[];
  /** The in-flight Produce requests, sorted by broker. */
  readonly requests: readonly ProduceRequestView[];
  /** This is null without idempotence. */
  readonly producerId: ProducerIdView | null;
  /** Null without a transactional id. */
  readonly transaction: TransactionView | null;
}

/** One partition's batch queue in the accumulator. */
export interface AccumulatorView {
  readonly key: PartitionKey;
  /** -1 if unknown. */
  readonly leader: number;
  /** In send order. The last batch may still grow. */
  readonly batches: readonly BatchView[];
}

export interface BatchView {
  /** Stable across retries. */
  readonly id: number;
  readonly recordCount: number;
  /** The estimated size after compression. */
  readonly sizeBytes: number;
  /** The capacity of the batch's buffer. */
  readonly bufferBytes: number;
  /**
   * `linger.ms` and `delivery.timeout.ms` count from this time. The page computes the age, so that ageing alone does
   * not change the view.
   */
  readonly createdUs: InstantUs;
  /** The number of failed send attempts. */
  readonly attempts: number;
}

export interface ProduceRequestView {
  readonly brokerId: number;
  readonly batches: readonly (BatchView & { readonly key: PartitionKey })[];
}

export interface ProducerIdView {
  /** -1 until one is assigned. */
  readonly producerId: number;
  readonly producerEpoch: number;
}

export interface TransactionView {
  readonly transactionalId: string;
  readonly state: TransactionManagerState;
  /** The coordinator's broker id, or null if it is not known yet. */
  readonly coordinator: number | null;
  /** The partitions that the coordinator has added to the transaction. `pendingPartitions` are still being added. */
  readonly partitions: readonly PartitionKey[];
  readonly pendingPartitions: readonly PartitionKey[];
  /** The in-flight or next coordinator request, such as `AddPartitionsToTxn`. */
  readonly request: string | null;
  readonly lastError: string | null;
}
