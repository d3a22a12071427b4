import { assert } from '../../kernel/assert.ts';
import { canTransition } from '../../kernel/transition-table.ts';
import type { EpochMs } from '../../kernel/units.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import { eventTo, TRANSACTION_TRANSITIONS, type TransactionState, TRANSACTION_V2_TRANSITIONS } from './transitions.ts';
import type { TopicPartition } from '../../kernel/partition-name.ts';

/** The coordinator's metadata for a transactional id (TransactionMetadata). */
export interface Transaction {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly lastProducerId: number;
  /** The id that replaces one with exhausted epochs when the transaction completes, or -1. */
  readonly nextProducerId: number;
  /** The transaction protocol version of the producer's last request (KIP-890). */
  readonly transactionVersion: number;
  /** This is -1 until the first InitProducerId is stored. */
  readonly producerEpoch: number;
  readonly lastProducerEpoch: number;
  readonly timeoutMs: number;
  readonly state: TransactionState;
  /** The state that is written but not yet committed. It blocks other operations. */
  readonly pendingState: TransactionState | null;
  readonly partitions: readonly TopicPartition[];
  readonly startMs: EpochMs;
  readonly lastUpdateMs: EpochMs;
  /** Whether writing a fencing epoch failed, in which case the retry does not bump the epoch again. */
  readonly hasFailedEpochFence: boolean;
}

/** A transaction's fields after a pending write to `__transaction_state` commits (TxnTransitMetadata). */
export type Transit = Pick<
  Transaction,
  | 'producerId'
  | 'lastProducerId'
  | 'nextProducerId'
  | 'transactionVersion'
  | 'producerEpoch'
  | 'lastProducerEpoch'
  | 'timeoutMs'
  | 'state'
  | 'partitions'
  | 'startMs'
  | 'lastUpdateMs'
>;

/** A transaction with a pending state, and the transition to write. */
export interface Prepared {
  readonly transaction: Transaction;
  readonly transit: Transit;
}

export const NO_ID = -1;
export const NO_EPOCH = -1;
export const MAX_EPOCH = 32767;
const NO_PARTITIONS: readonly TopicPartition[] = [];

export function newTransaction(
  transactionalId: string,
  producerId: number,
  at: { readonly timeoutMs: number; readonly nowMs: EpochMs },
): Transaction {
  return {
    transactionalId,
    producerId,
    lastProducerId: NO_ID,
    nextProducerId: NO_ID,
    transactionVersion: 0,
    producerEpoch: NO_EPOCH,
    lastProducerEpoch: NO_EPOCH,
    timeoutMs: at.timeoutMs,
    state: TRANSACTION_TRANSITIONS.initial,
    pendingState: null,
    partitions: NO_PARTITIONS,
    startMs: -1,
    lastUpdateMs: at.nowMs,
    hasFailedEpochFence: false,
  };
}

export function hasPartition(
  transaction: Pick<Transaction, 'partitions'>,
  { topic, partition }: TopicPartition,
): boolean {
  return transaction.partitions.some((each) => each.topic === topic && each.partition === partition);
}

/**
 * Returns whether the epochs are exhausted. One is reserved so that the coordinator can always fence the latest
 * producer.
 */
export function isEpochExhausted(producerEpoch: number): boolean {
  return producerEpoch >= MAX_EPOCH - 1;
}

/** Validates a transition and marks it as pending (TransactionMetadata.prepareTransitionTo). */
function prepare(transaction: Transaction, change: Partial<Transit> & Pick<Transit, 'state'>): Prepared {
  const transactionVersion = change.transactionVersion ?? transaction.transactionVersion;
  assert(transaction.pendingState === null, 'a transaction without a pending state');
  assert(
    canTransition(
      transactionVersion >= 2 ? TRANSACTION_V2_TRANSITIONS : TRANSACTION_TRANSITIONS,
      transaction.state,
      eventTo(change.state),
    ),
    `${transaction.state} to be followed by ${change.state}`,
  );
  const transit: Transit = {
    producerId: change.producerId ?? transaction.producerId,
    lastProducerId:
      change.state === 'Empty' || change.producerId !== undefined ? transaction.producerId : transaction.lastProducerId,
    nextProducerId: change.nextProducerId ?? NO_ID,
    transactionVersion,
    producerEpoch: change.producerEpoch ?? transaction.producerEpoch,
    lastProducerEpoch: change.lastProducerEpoch ?? transaction.lastProducerEpoch,
    timeoutMs: change.timeoutMs ?? transaction.timeoutMs,
    state: change.state,
    partitions: change.partitions ?? transaction.partitions,
    startMs: change.startMs ?? transaction.startMs,
    lastUpdateMs: change.lastUpdateMs ?? transaction.lastUpdateMs,
  };
  return { transaction: { ...transaction, pendingState: change.state }, transit };
}

/** Prepares the epoch that fences a producer with an open transaction. */
export function prepareFence(transaction: Transaction): Prepared {
  const producerEpoch = transaction.hasFailedEpochFence ? transaction.producerEpoch : transaction.producerEpoch + 1;
  assert(producerEpoch <= MAX_EPOCH, 'an epoch to fence with');
  return prepare(transaction, { state: 'PrepareEpochFence', producerEpoch, lastProducerEpoch: NO_EPOCH });
}

interface NewEpoch {
  readonly timeoutMs: number;
  /** The producer's current epoch, or null for a new producer. */
  readonly expectedEpoch: number | null;
  readonly nowMs: EpochMs;
}

/**
 * Prepares the next epoch, or the current one for a retried request
 * (TransactionMetadata.prepareIncrementProducerEpoch).
 */
export function prepareNextEpoch(
  transaction: Transaction,
  { timeoutMs, expectedEpoch, nowMs }: NewEpoch,
): Prepared | 'PRODUCER_FENCED' {
  const { producerEpoch, lastProducerEpoch } = transaction;
  const fresh = { state: 'Empty', timeoutMs, partitions: NO_PARTITIONS, startMs: -1, lastUpdateMs: nowMs } as const;
  if (expectedEpoch === null)
    return prepare(transaction, { ...fresh, producerEpoch: producerEpoch + 1, lastProducerEpoch: NO_EPOCH });
  if (producerEpoch === NO_EPOCH || expectedEpoch === producerEpoch)
    return prepare(transaction, { ...fresh, producerEpoch: producerEpoch + 1, lastProducerEpoch: producerEpoch });
  return expectedEpoch === lastProducerEpoch
    ? prepare(transaction, { ...fresh, producerEpoch, lastProducerEpoch })
    : 'PRODUCER_FENCED';
}

/** Prepares a new producer id once the old one's epochs are exhausted. */
export function prepareIdRotation(
  transaction: Transaction,
  producerId: number,
  { timeoutMs, expectedEpoch, nowMs }: NewEpoch,
): Prepared {
  const lastProducerEpoch = expectedEpoch === null ? NO_EPOCH : transaction.producerEpoch;
  return prepare(transaction, {
    state: 'Empty',
    producerId,
    producerEpoch: 0,
    lastProducerEpoch,
    timeoutMs,
    partitions: NO_PARTITIONS,
    startMs: -1,
    lastUpdateMs: nowMs,
  });
}

export function prepareAddPartitions(
  transaction: Transaction,
  added: readonly TopicPartition[],
  { nowMs, transactionVersion }: { readonly nowMs: EpochMs; readonly transactionVersion: number },
): Prepared {
  const partitions = [...transaction.partitions];
  for (const each of added) if (!hasPartition({ partitions }, each)) partitions.push(each);
  return prepare(transaction, {
    state: 'Ongoing',
    transactionVersion,
    partitions,
    startMs: transaction.state === 'Ongoing' ? transaction.startMs : nowMs,
    lastUpdateMs: nowMs,
  });
}

export function prepareEnd(
  transaction: Transaction,
  state: 'PrepareCommit' | 'PrepareAbort',
  nowMs: EpochMs,
): Prepared {
  return prepare(transaction, { state, lastUpdateMs: nowMs });
}

/** Prepares the end of a version 2 transaction, whose markers carry the next epoch and so fence its late records. */
export function prepareEndWithBump(
  transaction: Transaction,
  state: 'PrepareCommit' | 'PrepareAbort',
  { nowMs, nextProducerId }: { readonly nowMs: EpochMs; readonly nextProducerId: number },
): Prepared {
  return prepare(transaction, {
    state,
    transactionVersion: 2,
    nextProducerId,
    producerEpoch: transaction.producerEpoch + 1,
    lastProducerEpoch: transaction.producerEpoch,
    startMs: transaction.state === 'Ongoing' ? transaction.startMs : nowMs,
    lastUpdateMs: nowMs,
  });
}

/** Returns the id and epoch with which the producer continues after its transaction has ended. */
export function nextProducer({
  producerId,
  producerEpoch,
  nextProducerId,
}: Transaction): Pick<Transaction, 'producerId' | 'producerEpoch'> {
  return nextProducerId === NO_ID ? { producerId, producerEpoch } : { producerId: nextProducerId, producerEpoch: 0 };
}

export function prepareComplete(transaction: Transaction, nowMs: EpochMs): Prepared {
  const state = transaction.state === 'PrepareCommit' ? 'CompleteCommit' : 'CompleteAbort';
  return prepare(
    { ...transaction, hasFailedEpochFence: false },
    {
      state,
      partitions: NO_PARTITIONS,
      lastUpdateMs: nowMs,
      ...(transaction.nextProducerId === NO_ID ? {} : nextProducer(transaction)),
    },
  );
}

export function prepareDead(transaction: Transaction): Prepared {
  return prepare(transaction, { state: 'Dead', partitions: NO_PARTITIONS });
}

/** Applies a committed transition (TransactionMetadata.completeTransitionTo). */
export function completeTransit(transaction: Transaction, transit: Transit): Transaction {
  assert(transaction.pendingState === transit.state, `the pending state to be ${transit.state}`);
  const { transactionalId, hasFailedEpochFence } = transaction;
  return { transactionalId, hasFailedEpochFence, ...transit, pendingState: null };
}

/** Validates a producer id and epoch, as AddPartitionsToTxn and EndTxn do first. */
export function validateProducer(
  transaction: Transaction,
  producer: { readonly producerId: number; readonly producerEpoch: number },
): ErrorName | null {
  if (transaction.producerId !== producer.producerId) return 'INVALID_PRODUCER_ID_MAPPING';
  return transaction.producerEpoch === producer.producerEpoch ? null : 'PRODUCER_FENCED';
}
