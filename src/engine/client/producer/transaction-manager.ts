import type { TransitionTable } from '../../kernel/transition-table.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { emptyMap, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { InstantUs, Offset } from '../../kernel/units.ts';
import type { NodeAddress } from '../../network-client/contract.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { Features } from '../../protocol/features.ts';

/**
 * The states of TransactionManager.State. A non-transactional idempotent producer uses only the first three and
 * FATAL_ERROR.
 */
export type TransactionManagerState =
  | 'UNINITIALIZED'
  | 'INITIALIZING'
  | 'READY'
  | 'IN_TRANSACTION'
  | 'COMMITTING_TRANSACTION'
  | 'ABORTING_TRANSACTION'
  | 'ABORTABLE_ERROR'
  | 'FATAL_ERROR';

/**
 * The state transitions, the inverse of TransactionManager.State.isTransitionValid. Any state may move to FATAL_ERROR.
 */
export const TRANSACTION_MANAGER_TRANSITIONS: TransitionTable<TransactionManagerState> = {
  initial: 'UNINITIALIZED',
  states: {
    UNINITIALIZED: { on: { INITIALIZING: 'INITIALIZING', FATAL_ERROR: 'FATAL_ERROR' } },
    INITIALIZING: { on: { READY: 'READY', ABORTABLE_ERROR: 'ABORTABLE_ERROR', FATAL_ERROR: 'FATAL_ERROR' } },
    READY: { on: { IN_TRANSACTION: 'IN_TRANSACTION', UNINITIALIZED: 'UNINITIALIZED', FATAL_ERROR: 'FATAL_ERROR' } },
    IN_TRANSACTION: {
      on: {
        COMMITTING_TRANSACTION: 'COMMITTING_TRANSACTION',
        ABORTING_TRANSACTION: 'ABORTING_TRANSACTION',
        ABORTABLE_ERROR: 'ABORTABLE_ERROR',
        FATAL_ERROR: 'FATAL_ERROR',
      },
    },
    COMMITTING_TRANSACTION: { on: { READY: 'READY', ABORTABLE_ERROR: 'ABORTABLE_ERROR', FATAL_ERROR: 'FATAL_ERROR' } },
    ABORTING_TRANSACTION: { on: { READY: 'READY', INITIALIZING: 'INITIALIZING', FATAL_ERROR: 'FATAL_ERROR' } },
    ABORTABLE_ERROR: {
      on: {
        ABORTING_TRANSACTION: 'ABORTING_TRANSACTION',
        ABORTABLE_ERROR: 'ABORTABLE_ERROR',
        UNINITIALIZED: 'UNINITIALIZED',
        FATAL_ERROR: 'FATAL_ERROR',
      },
    },
    FATAL_ERROR: { on: { FATAL_ERROR: 'FATAL_ERROR' } },
  },
};

/** A consumer offset to commit within the transaction. */
export interface OffsetToCommit {
  readonly topic: string;
  readonly partition: number;
  readonly offset: Offset;
}

/**
 * The consumer that read the offsets (ConsumerGroupMetadata, KIP-447). Its offsets are rejected once it has left the
 * group.
 */
export interface GroupMetadata {
  readonly groupId: string;
  /** The member fields are -1, empty and null if no member is specified, which skips the check. */
  readonly generationId: number;
  readonly memberId: string;
  readonly groupInstanceId: string | null;
}

/** A request in the transaction manager's queue (TxnRequestHandler). Only one is in flight at a time. */
export type TxnRequest = TxnRetry &
  (
    | { readonly kind: 'FindCoordinator'; readonly keyType: 'group' | 'transaction'; readonly key: string }
    /** `isEpochBump` requests a new epoch after an aborted transaction. */
    | { readonly kind: 'InitProducerId'; readonly isEpochBump: boolean }
    | { readonly kind: 'AddPartitionsToTxn'; readonly partitions: readonly string[] }
    | { readonly kind: 'AddOffsetsToTxn'; readonly group: GroupMetadata; readonly offsets: readonly OffsetToCommit[] }
    | { readonly kind: 'TxnOffsetCommit'; readonly group: GroupMetadata; readonly offsets: readonly OffsetToCommit[] }
    | { readonly kind: 'EndTxn'; readonly committed: boolean }
  );

interface TxnRetry {
  readonly isRetry: boolean;
  /** This is 0 until the retry backoff starts, which happens when the node is ready. */
  readonly notBeforeUs: InstantUs;
  /** A shorter backoff than `retry.backoff.ms`, or null to use that. */
  readonly backoffMs: number | null;
}

/** A batch with sequence numbers that is in flight or waiting for a retry. */
export interface SequencedBatch {
  readonly batchId: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly recordCount: number;
  /** Whether its sequence has changed since it was last sent (ProducerBatch.sequenceHasBeenReset). */
  readonly isReset: boolean;
}

/** A partition's next and last acknowledged sequences (TxnPartitionEntry). */
export interface PartitionSequences {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly nextSequence: number;
  /** This is -1 before the first acknowledgement. */
  readonly lastAckedSequence: number;
  readonly lastAckedOffset: Offset;
  /** The unacknowledged batches in sequence order. */
  readonly inFlight: readonly SequencedBatch[];
}

export interface ProducerException {
  readonly error:
    | ErrorName
    | 'KafkaException'
    | 'CommitFailedException'
    | 'TimeoutException'
    | 'BufferExhaustedException'
    | 'IllegalArgumentException'
    | 'IllegalStateException'
    | 'TransactionAbortedException'
    | 'ConfigException';
  readonly message: string;
}

/**
 * The id, epoch and sequences of an idempotent producer, and the transaction of a transactional one
 * (TransactionManager).
 */
export interface TransactionManager {
  readonly transactionalId: string | null;
  readonly transactionTimeoutMs: number;
  /** With version 2 (KIP-890), brokers add the partitions, and EndTxn returns the epoch of the next transaction. */
  readonly transactionVersion: Features['transactionVersion'];
  readonly state: TransactionManagerState;
  /** This is -1 until an id is assigned. */
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastError: ProducerException | null;
  /** The entries are keyed by `topic-partition`. */
  readonly partitions: PersistentMap<PartitionSequences>;
  /**
   * The partitions with an expired batch that may or may not have been written, each with the sequence after that
   * batch.
   */
  readonly unresolved: PersistentMap<number>;
  /** The partitions whose batches are renumbered after the next epoch bump. */
  readonly toRewrite: readonly string[];
  readonly epochBumpRequired: boolean;
  readonly pending: readonly TxnRequest[];
  readonly inFlight: TxnRequest | null;
  readonly coordinator: NodeAddress | null;
  readonly groupCoordinator: NodeAddress | null;
  /** The transaction's partitions that are not yet sent to the coordinator, in flight and added. */
  readonly newPartitions: readonly string[];
  readonly pendingPartitions: readonly string[];
  readonly addedPartitions: readonly string[];
  /** Whether the coordinator has an open transaction to end. */
  readonly transactionStarted: boolean;
  /** The initTransactions(), commitTransaction() or abortTransaction() call that blocks the application, or null. */
  readonly awaited: AwaitedCall | null;
}

/** A call that returns when the coordinator responds, or throws after `max.block.ms` (TransactionalRequestResult). */
export interface AwaitedCall {
  /** The name of the awaited request. */
  readonly operation: string;
  readonly untilUs: InstantUs;
}

export const NO_PRODUCER_ID = -1;
export const NO_SEQUENCE = -1;
const NO_SEQUENCED: readonly SequencedBatch[] = [];

export const NEW_PARTITION: PartitionSequences = {
  producerId: NO_PRODUCER_ID,
  producerEpoch: -1,
  nextSequence: 0,
  lastAckedSequence: NO_SEQUENCE,
  lastAckedOffset: -1,
  inFlight: NO_SEQUENCED,
};

export function newTransactionManager(
  settings: {
    readonly transactionalId: string | null;
    readonly transactionTimeoutMs: number;
  },
  transactionVersion: Features['transactionVersion'] = 0,
): TransactionManager {
  return {
    transactionVersion,
    transactionalId: settings.transactionalId,
    transactionTimeoutMs: settings.transactionTimeoutMs,
    state: TRANSACTION_MANAGER_TRANSITIONS.initial,
    producerId: NO_PRODUCER_ID,
    producerEpoch: -1,
    lastError: null,
    partitions: emptyMap(),
    unresolved: emptyMap(),
    toRewrite: [],
    epochBumpRequired: false,
    pending: [],
    inFlight: null,
    coordinator: null,
    groupCoordinator: null,
    newPartitions: [],
    pendingPartitions: [],
    addedPartitions: [],
    transactionStarted: false,
    awaited: null,
  };
}

/** Returns a shallow mutable copy for the hot path of sending and completing batches. */
export function copyManager(manager: TransactionManager): Mutable<TransactionManager> {
  return {
    transactionalId: manager.transactionalId,
    transactionTimeoutMs: manager.transactionTimeoutMs,
    transactionVersion: manager.transactionVersion,
    state: manager.state,
    producerId: manager.producerId,
    producerEpoch: manager.producerEpoch,
    lastError: manager.lastError,
    partitions: manager.partitions,
    unresolved: manager.unresolved,
    toRewrite: manager.toRewrite,
    epochBumpRequired: manager.epochBumpRequired,
    pending: manager.pending,
    inFlight: manager.inFlight,
    coordinator: manager.coordinator,
    groupCoordinator: manager.groupCoordinator,
    newPartitions: manager.newPartitions,
    pendingPartitions: manager.pendingPartitions,
    addedPartitions: manager.addedPartitions,
    transactionStarted: manager.transactionStarted,
    awaited: manager.awaited,
  };
}
