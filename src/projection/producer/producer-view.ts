import type { TransactionManagerState } from '../../engine/client/producer/transaction-manager.ts';
import type { HostName } from '../../engine/kernel/units.ts';
import type { PartitionKey } from '../view.ts';

/** The engine's transaction manager statechart, re-exported for the component that draws it. */
export type { TransactionManagerState };

/** A producer's id and transaction. They are projected only while the panel is open. */
export interface ProducerInternalsView {
  readonly host: HostName;
  /** This is null without idempotence. */
  readonly producerId: ProducerIdView | null;
  /** Null without a transactional id. */
  readonly transaction: TransactionView | null;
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
