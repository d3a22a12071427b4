import { assert, required } from '../../kernel/assert.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { mapDelete, mapEntries, mapGet, mapSet } from '../../kernel/persistent-map.ts';
import { isRetriable, type ErrorName } from '../../protocol/errors.ts';
import { incrementSequence } from '../../protocol/record-batch.ts';
import { featuresOf, type ProducerBatch, type Reading, type Work } from './producer-state.ts';
import { abortableError, enqueue, fatalError, isCompleting, managerOf, transitionTo } from './txn-state.ts';
import {
  copyManager,
  NEW_PARTITION,
  NO_PRODUCER_ID,
  NO_SEQUENCE,
  type PartitionSequences,
  type ProducerException,
  type SequencedBatch,
  type TransactionManager,
} from './transaction-manager.ts';
import { partitionName } from '../../kernel/partition-name.ts';

/**
 * This module manages producer ids, epochs and sequences (TransactionManager, TxnPartitionMap, TxnPartitionEntry;
 * KIP-98, KIP-360).
 */

const FIRST_SEQUENCE = 0;
const MAX_EPOCH = 32767;

function sequencesOf(manager: TransactionManager, key: string): PartitionSequences {
  return mapGet(manager.partitions, key) ?? NEW_PARTITION;
}

function keyOf(batch: ProducerBatch): string {
  return partitionName(batch.topic, batch.partition);
}

function sequencedOf(manager: TransactionManager, batch: ProducerBatch): SequencedBatch | undefined {
  return sequencesOf(manager, keyOf(batch)).inFlight.find((each) => each.batchId === batch.id);
}

function putSequences(manager: Mutable<TransactionManager>, key: string, sequences: PartitionSequences): void {
  manager.partitions = mapSet(manager.partitions, key, sequences);
}

/**
 * Returns whether a partition's first batch may be sent (the inverse of
 * RecordAccumulator.shouldStopDrainBatchesForPartition). It needs a producer id, and during retries it must be next in
 * sequence.
 */
export function mayDrain(manager: TransactionManager, batch: ProducerBatch): boolean {
  const key = keyOf(batch);
  if (manager.state === 'FATAL_ERROR' || manager.producerId === NO_PRODUCER_ID) return false;
  if (manager.transactionalId !== null && !manager.addedPartitions.includes(key)) return false;
  const { inFlight, producerId, producerEpoch } = sequencesOf(manager, key);
  const first = inFlight[0];
  if (inFlight.some((each) => each.batchId === batch.id)) return first?.batchId === batch.id;
  const isStale = producerId !== manager.producerId || producerEpoch !== manager.producerEpoch;
  return !(first !== undefined && isStale) && mapGet(manager.unresolved, key) === undefined;
}

/** Assigns a sequence to a drained batch. A retry keeps its sequence so that the broker can deduplicate it. */
export function assignSequence(work: Work, batch: ProducerBatch): void {
  const before = work.state.transactionManager;
  if (before === null) return;
  const manager = copyManager(before);
  const key = keyOf(batch);
  let sequences = sequencesOf(manager, key);
  if (sequences.inFlight.some((each) => each.batchId === batch.id)) {
    if (!sequences.inFlight.some((each) => each.batchId === batch.id && each.isReset)) return;
    const inFlight = sequences.inFlight.map((each) => (each.batchId === batch.id ? { ...each, isReset: false } : each));
    putSequences(manager, key, { ...sequences, inFlight });
  } else {
    const isStale = sequences.producerId !== manager.producerId || sequences.producerEpoch !== manager.producerEpoch;
    if (isStale && sequences.inFlight.length === 0) sequences = startAtBeginning(sequences, manager);
    const recordCount = batch.records.length;
    const sequenced: SequencedBatch = {
      batchId: batch.id,
      producerId: manager.producerId,
      producerEpoch: manager.producerEpoch,
      baseSequence: sequences.nextSequence,
      recordCount,
      isReset: false,
    };
    putSequences(manager, key, {
      producerId: sequences.producerId,
      producerEpoch: sequences.producerEpoch,
      nextSequence: incrementSequence(sequences.nextSequence, recordCount),
      lastAckedSequence: sequences.lastAckedSequence,
      lastAckedOffset: sequences.lastAckedOffset,
      inFlight: [...sequences.inFlight, sequenced],
    });
  }
  work.state.transactionManager = manager;
}

/**
 * Renumbers the in-flight batches from 0 under the current id and epoch (TxnPartitionEntry.startSequencesAtBeginning).
 */
function startAtBeginning(
  sequences: PartitionSequences,
  manager: Pick<TransactionManager, 'producerId' | 'producerEpoch'>,
): PartitionSequences {
  const { producerId, producerEpoch } = manager;
  let next = FIRST_SEQUENCE;
  const inFlight = sequences.inFlight.map((batch): SequencedBatch => {
    const baseSequence = next;
    next += batch.recordCount;
    return { ...batch, producerId, producerEpoch, baseSequence, isReset: true };
  });
  return {
    producerId,
    producerEpoch,
    nextSequence: next,
    lastAckedSequence: NO_SEQUENCE,
    lastAckedOffset: sequences.lastAckedOffset,
    inFlight,
  };
}

/** Returns the producer fields for a batch header, which are empty without idempotence. */
export function producerFields(
  work: Work,
  batch: ProducerBatch,
): Partial<Record<'producerId' | 'producerEpoch' | 'baseSequence', number>> & { readonly isTransactional?: boolean } {
  const manager = work.state.transactionManager;
  if (manager === null) return {};
  const { producerId, producerEpoch, baseSequence } = required(
    sequencedOf(manager, batch),
    'a batch with a sequence to send',
  );
  return { producerId, producerEpoch, baseSequence, isTransactional: manager.transactionalId !== null };
}

export function hasSequence(work: Work, batch: ProducerBatch): boolean {
  return work.state.transactionManager !== null && sequencedOf(work.state.transactionManager, batch) !== undefined;
}

function lastSequenceOf(batch: SequencedBatch): number {
  return incrementSequence(batch.baseSequence, batch.recordCount - 1);
}

/**
 * Records an acknowledged batch (TransactionManager.handleCompletedBatch). For a batch that has already expired, the
 * caller passes its sequence.
 */
export function onBatchCompleted(
  work: Work,
  batch: ProducerBatch,
  result: { readonly baseOffset: number; readonly expired?: SequencedBatch | null },
): void {
  const before = work.state.transactionManager;
  if (before === null) return;
  const key = keyOf(batch);
  const sequences = sequencesOf(before, key);
  const sequenced = sequences.inFlight.find((each) => each.batchId === batch.id) ?? result.expired ?? null;
  if (sequenced === null) return;
  const { baseOffset } = result;
  const isCurrent =
    sequenced.producerEpoch === sequences.producerEpoch && sequenced.producerId === sequences.producerId;
  const manager = copyManager(before);
  putSequences(manager, key, {
    producerId: sequences.producerId,
    producerEpoch: sequences.producerEpoch,
    nextSequence: sequences.nextSequence,
    lastAckedSequence: isCurrent
      ? Math.max(sequences.lastAckedSequence, lastSequenceOf(sequenced))
      : sequences.lastAckedSequence,
    lastAckedOffset:
      baseOffset < 0
        ? sequences.lastAckedOffset
        : Math.max(sequences.lastAckedOffset, baseOffset + batch.records.length - 1),
    inFlight: withoutBatch(sequences.inFlight, batch.id),
  });
  work.state.transactionManager = manager;
}

function withoutBatch(inFlight: readonly SequencedBatch[], batchId: number): readonly SequencedBatch[] {
  if (inFlight.length === 1 && inFlight[0]?.batchId === batchId) return NEW_PARTITION.inFlight;
  return inFlight.filter((each) => each.batchId !== batchId);
}

/** Distributes a split batch's sequences over its pieces (ProducerBatch.split). */
export function onBatchSplit(work: Work, batch: ProducerBatch, pieces: readonly ProducerBatch[]): void {
  const before = work.state.transactionManager;
  if (before === null) return;
  const key = keyOf(batch);
  const sequences = sequencesOf(before, key);
  const original = sequences.inFlight.find((each) => each.batchId === batch.id);
  if (original === undefined) return;
  let { baseSequence } = original;
  const parts = pieces.map((piece): SequencedBatch => {
    const part = { ...original, batchId: piece.id, baseSequence, recordCount: piece.records.length };
    baseSequence = incrementSequence(baseSequence, piece.records.length);
    return part;
  });
  const manager = copyManager(before);
  putSequences(manager, key, {
    ...sequences,
    inFlight: sequences.inFlight.flatMap((each) => (each === original ? parts : [each])),
  });
  work.state.transactionManager = manager;
}

export interface BatchFailure {
  readonly exception: ProducerException;
  /** Whether the batch was definitely not written, so that later batches can reuse its sequences. */
  readonly adjustSequences: boolean;
}

/** Handles a batch that has failed permanently (TransactionManager.handleFailedBatch). */
export function onBatchFailed(work: Work, batch: ProducerBatch, failure: BatchFailure): void {
  if (work.state.transactionManager === null) return;
  const { exception } = failure;
  const hasExpiredId =
    exception.error === 'INVALID_PRODUCER_ID_MAPPING' && featuresOf(work).classifiesTransactionErrors;
  if (exception.error === 'PRODUCER_FENCED' || hasExpiredId) fatalError(work, exception);
  else if (
    work.state.transactionManager.transactionalId !== null &&
    work.state.transactionManager.state !== 'FATAL_ERROR'
  )
    failTransaction(work, exception);
  const manager = copyManager(work.state.transactionManager);
  const key = keyOf(batch);
  const sequences = sequencesOf(manager, key);
  const failed = sequences.inFlight.find((each) => each.batchId === batch.id);
  work.state.transactionManager = manager;
  if (failed === undefined) return;
  const left = { ...sequences, inFlight: withoutBatch(sequences.inFlight, batch.id) };
  putSequences(manager, key, left);
  if (manager.state === 'FATAL_ERROR') return;
  const isTransactional = manager.transactionalId !== null;
  if (exception.error === 'OUT_OF_ORDER_SEQUENCE_NUMBER' && !isTransactional) requestEpochBump(manager, key);
  else if (exception.error === 'UNKNOWN_PRODUCER_ID') removePartition(manager, key);
  else if (failure.adjustSequences) {
    if (isTransactional) putSequences(manager, key, withoutGap(left, failed));
    else requestEpochBump(manager, key);
  }
}

/**
 * Makes the transaction abort-only after a record failed, and requires an epoch bump
 * (TransactionManager.maybeTransitionToErrorState).
 */
export function failTransaction(work: Work, exception: ProducerException): void {
  const manager = managerOf(work);
  if (!isCompleting(manager)) work.state.transactionManager = withEpochBump(manager);
  abortableError(work, exception);
}

function withEpochBump(manager: TransactionManager): TransactionManager {
  const next = copyManager(manager);
  next.epochBumpRequired = true;
  return next;
}

/**
 * Shifts later batches down to reuse an unwritten batch's sequences
 * (TxnPartitionEntry.adjustSequencesDueToFailedBatch).
 */
function withoutGap(sequences: PartitionSequences, failed: SequencedBatch): PartitionSequences {
  const inFlight = sequences.inFlight.map((batch) => {
    if (batch.baseSequence < failed.baseSequence) return batch;
    const baseSequence = batch.baseSequence - failed.recordCount;
    assert(baseSequence >= 0, 'a sequence number that is not negative');
    return { ...batch, baseSequence, isReset: true };
  });
  return { ...sequences, nextSequence: sequences.nextSequence - failed.recordCount, inFlight };
}

function removePartition(manager: Mutable<TransactionManager>, key: string): void {
  manager.partitions = mapDelete(manager.partitions, key);
  manager.unresolved = mapDelete(manager.unresolved, key);
}

function requestEpochBump(manager: Mutable<TransactionManager>, key: string): void {
  manager.epochBumpRequired = true;
  if (!manager.toRewrite.includes(key)) manager.toRewrite = [...manager.toRewrite, key];
}

/** Blocks new sequences on a partition until it is known whether an expired batch was written. */
export function markUnresolved(work: Work, batch: ProducerBatch, sequenced: SequencedBatch | null): void {
  const before = work.state.transactionManager;
  if (before === null || sequenced === null) return;
  const manager = copyManager(before);
  const next = lastSequenceOf(sequenced) + 1;
  manager.unresolved = mapSet(
    manager.unresolved,
    keyOf(batch),
    Math.max(next, mapGet(manager.unresolved, keyOf(batch)) ?? 0),
  );
  work.state.transactionManager = manager;
}

/** Returns a batch's sequence before it expires, for use if a late response arrives. */
export function sequenceOf(work: Reading, batch: ProducerBatch): SequencedBatch | null {
  return work.state.transactionManager === null ? null : (sequencedOf(work.state.transactionManager, batch) ?? null);
}

/**
 * Unblocks partitions whose expired batch was written, and requests an epoch bump for the others
 * (TransactionManager.maybeResolveSequences).
 */
export function resolveSequences(work: Work): void {
  const before = work.state.transactionManager;
  if (before === null || before.unresolved.size === 0) return;
  for (const [key] of mapEntries(before.unresolved)) {
    const manager = copyManager(work.state.transactionManager ?? before);
    const { inFlight, nextSequence, lastAckedSequence } = sequencesOf(manager, key);
    if (inFlight.length > 0) continue;
    manager.unresolved = mapDelete(manager.unresolved, key);
    work.state.transactionManager = manager;
    if (nextSequence - lastAckedSequence === 1) continue;
    if (manager.transactionalId === null) {
      requestEpochBump(manager, key);
      continue;
    }
    manager.epochBumpRequired = true;
    const message =
      "The client hasn't received acknowledgment for some previously sent messages and can no longer retry them. It is safe to abort the transaction and continue.";
    abortableError(work, { error: 'KafkaException', message });
  }
}

/**
 * Bumps the epoch locally if required. It requests a producer id at startup or when the epochs are exhausted (KIP-360).
 */
export function bumpEpochAndResetId(work: Work): void {
  const before = work.state.transactionManager;
  if (before === null || before.transactionalId !== null) return;
  if (before.epochBumpRequired) bumpEpoch(work, before);
  const manager = work.state.transactionManager ?? before;
  if (manager.state === 'INITIALIZING' || manager.state === 'FATAL_ERROR' || manager.producerId !== NO_PRODUCER_ID)
    return;
  transitionTo(work, 'INITIALIZING');
  enqueue(work, { kind: 'InitProducerId', isEpochBump: false });
}

function bumpEpoch(work: Work, before: TransactionManager): void {
  const manager = copyManager(before);
  work.state.transactionManager = manager;
  if (manager.producerEpoch === MAX_EPOCH) {
    manager.producerId = NO_PRODUCER_ID;
    manager.producerEpoch = -1;
    transitionTo(work, 'UNINITIALIZED');
  } else {
    manager.producerEpoch += 1;
    const { producerId, producerEpoch } = manager;
    const partitions = [...manager.toRewrite];
    work.scope.effects.push({
      type: 'trace',
      event: { type: 'ProducerEpochBumped', client: work.state.config.clientId, producerId, producerEpoch, partitions },
    });
  }
  const next = copyManager(work.state.transactionManager ?? manager);
  for (const key of next.toRewrite) {
    putSequences(next, key, startAtBeginning(sequencesOf(next, key), next));
    next.unresolved = mapDelete(next.unresolved, key);
  }
  next.toRewrite = [];
  next.epochBumpRequired = false;
  work.state.transactionManager = next;
}

/** The error in a Produce response for one batch. */
export interface ProduceError {
  readonly error: ErrorName;
  readonly logStartOffset: number;
}

/**
 * Returns whether a batch can be retried, and requests an epoch bump if the retry needs one
 * (TransactionManager.canRetry).
 */
export function canRetryProduce(work: Work, batch: ProducerBatch, rejection: ProduceError): boolean {
  const { error } = rejection;
  const before = work.state.transactionManager;
  if (before === null || (error !== 'UNKNOWN_PRODUCER_ID' && error !== 'OUT_OF_ORDER_SEQUENCE_NUMBER'))
    return isRetriable(error);
  const key = keyOf(batch);
  const sequences = sequencesOf(before, key);
  const sequenced = sequences.inFlight.find((each) => each.batchId === batch.id);
  if (sequenced === undefined) return false;
  const isTransactional = before.transactionalId !== null;
  const manager = copyManager(before);
  if (error === 'UNKNOWN_PRODUCER_ID') {
    if (rejection.logStartOffset === -1 || sequenced.isReset) return true;
    const headIsGone = sequences.lastAckedOffset < rejection.logStartOffset;
    if (isTransactional && !headIsGone) return false;
    if (isTransactional) putSequences(manager, key, startAtBeginning(sequences, manager));
    else requestEpochBump(manager, key);
    work.state.transactionManager = manager;
    return true;
  }
  const unresolved = mapGet(before.unresolved, key);
  const isNext = sequenced.baseSequence - sequences.lastAckedSequence === 1;
  if (unresolved === undefined && (sequenced.isReset || !isNext)) return true;
  if (isTransactional) return false;
  if (unresolved === undefined || unresolved === sequenced.baseSequence) {
    requestEpochBump(manager, key);
    work.state.transactionManager = manager;
  }
  return true;
}
