import type { Chart } from '../../kernel/chart.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { emptyMap, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { InstantUs, Offset } from '../../kernel/units.ts';
import type { NodeAddress } from '../../network-client/contract.ts';
import type { ErrorName } from '../../protocol/errors.ts';

/** TransactionManager.State. A producer that is idempotent and no more uses the first three and FATAL_ERROR. */
export type TransactionManagerState =
  | 'UNINITIALIZED'
  | 'INITIALIZING'
  | 'READY'
  | 'IN_TRANSACTION'
  | 'COMMITTING_TRANSACTION'
  | 'ABORTING_TRANSACTION'
  | 'ABORTABLE_ERROR'
  | 'FATAL_ERROR';

/** TransactionManager.State.isTransitionValid, the other way round; every state may become FATAL_ERROR. */
export const TRANSACTION_MANAGER_CHART: Chart<TransactionManagerState> = {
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

/** Where a consumer of this group would go on, committed within the transaction. */
export interface OffsetToCommit {
  readonly topic: string;
  readonly partition: number;
  readonly offset: Offset;
}

/** Who has read that far (ConsumerGroupMetadata, KIP-447): a member that is out of its group can no longer have its offsets committed. */
export interface GroupMetadata {
  readonly groupId: string;
  /** -1, empty and null where nobody is named: then nobody is asked. */
  readonly generationId: number;
  readonly memberId: string;
  readonly groupInstanceId: string | null;
}

/** A request of the transaction manager's own queue (TxnRequestHandler). One at a time is under way. */
export type TxnRequest = TxnRetry &
  (
    | { readonly kind: 'FindCoordinator'; readonly keyType: 'group' | 'transaction'; readonly key: string }
    /** `isEpochBump`: after an aborted transaction, to go on with a new epoch. */
    | { readonly kind: 'InitProducerId'; readonly isEpochBump: boolean }
    | { readonly kind: 'AddPartitionsToTxn'; readonly partitions: readonly string[] }
    | { readonly kind: 'AddOffsetsToTxn'; readonly group: GroupMetadata; readonly offsets: readonly OffsetToCommit[] }
    | { readonly kind: 'TxnOffsetCommit'; readonly group: GroupMetadata; readonly offsets: readonly OffsetToCommit[] }
    | { readonly kind: 'EndTxn'; readonly committed: boolean }
  );

interface TxnRetry {
  readonly isRetry: boolean;
  /** 0 until the back-off of a retry begins: when its node is ready. */
  readonly notBeforeUs: InstantUs;
  /** Shorter than `retry.backoff.ms`; null: that. */
  readonly backoffMs: number | null;
}

/** A batch that has sequence numbers and is not settled: under way, or waiting to be sent again. */
export interface SequencedBatch {
  readonly batchId: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly recordCount: number;
  /** Its numbers are not those it was last sent with (ProducerBatch.sequenceHasBeenReset). */
  readonly isReset: boolean;
}

/** TxnPartitionEntry: what a partition's next batch will carry, and what is settled. */
export interface PartitionSequences {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly nextSequence: number;
  /** -1 before the first acknowledgement. */
  readonly lastAckedSequence: number;
  readonly lastAckedOffset: Offset;
  /** In order of their sequences. */
  readonly inFlight: readonly SequencedBatch[];
}

export interface ProducerException {
  readonly error:
    | ErrorName
    | 'KafkaException'
    | 'CommitFailedException'
    | 'TimeoutException'
    | 'BufferExhaustedException'
    | 'IllegalStateException'
    | 'TransactionAbortedException'
    | 'ConfigException';
  readonly message: string;
}

/** TransactionManager: producer id, epoch and sequences of an idempotent producer, and the transaction of a transactional one. */
export interface TransactionManager {
  readonly transactionalId: string | null;
  readonly transactionTimeoutMs: number;
  readonly state: TransactionManagerState;
  /** -1 while there is none. */
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastError: ProducerException | null;
  /** By `topic-partition`. */
  readonly partitions: PersistentMap<PartitionSequences>;
  /** Partitions of which a sent batch has expired, with the sequence that follows it: nobody knows whether it was written. */
  readonly unresolved: PersistentMap<number>;
  /** Partitions that asked for a new epoch: their batches get new sequences with it. */
  readonly toRewrite: readonly string[];
  readonly epochBumpRequired: boolean;
  readonly pending: readonly TxnRequest[];
  readonly underWay: TxnRequest | null;
  readonly coordinator: NodeAddress | null;
  readonly groupCoordinator: NodeAddress | null;
  /** Partitions of the transaction: to be told to the coordinator, being told, and added. */
  readonly newPartitions: readonly string[];
  readonly pendingPartitions: readonly string[];
  readonly addedPartitions: readonly string[];
  /** The coordinator knows of something to end. */
  readonly transactionStarted: boolean;
  /** The application waits in initTransactions(), commitTransaction() or abortTransaction(); null: in none. */
  readonly awaited: AwaitedCall | null;
}

/** TransactionalRequestResult: a call that returns when the coordinator has answered, or throws when `max.block.ms` are over. */
export interface AwaitedCall {
  /** What it waits for, by the name of the request. */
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

export function newTransactionManager(settings: {
  readonly transactionalId: string | null;
  readonly transactionTimeoutMs: number;
}): TransactionManager {
  return {
    transactionalId: settings.transactionalId,
    transactionTimeoutMs: settings.transactionTimeoutMs,
    state: TRANSACTION_MANAGER_CHART.initial,
    producerId: NO_PRODUCER_ID,
    producerEpoch: -1,
    lastError: null,
    partitions: emptyMap(),
    unresolved: emptyMap(),
    toRewrite: [],
    epochBumpRequired: false,
    pending: [],
    underWay: null,
    coordinator: null,
    groupCoordinator: null,
    newPartitions: [],
    pendingPartitions: [],
    addedPartitions: [],
    transactionStarted: false,
    awaited: null,
  };
}

/** A step's own copy, as every batch sent and answered changes it. */
export function copyManager(manager: TransactionManager): Mutable<TransactionManager> {
  return {
    transactionalId: manager.transactionalId,
    transactionTimeoutMs: manager.transactionTimeoutMs,
    state: manager.state,
    producerId: manager.producerId,
    producerEpoch: manager.producerEpoch,
    lastError: manager.lastError,
    partitions: manager.partitions,
    unresolved: manager.unresolved,
    toRewrite: manager.toRewrite,
    epochBumpRequired: manager.epochBumpRequired,
    pending: manager.pending,
    underWay: manager.underWay,
    coordinator: manager.coordinator,
    groupCoordinator: manager.groupCoordinator,
    newPartitions: manager.newPartitions,
    pendingPartitions: manager.pendingPartitions,
    addedPartitions: manager.addedPartitions,
    transactionStarted: manager.transactionStarted,
    awaited: manager.awaited,
  };
}
