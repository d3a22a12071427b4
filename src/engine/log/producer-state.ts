import { MAX_INT, type EpochMs, type Offset } from '../kernel/units.ts';
import { incrementSequence } from '../protocol/record-batch.ts';

/** BatchMetadata: one of the last five batches of a producer in this partition. */
export interface ProducerBatch {
  readonly lastSequence: number;
  readonly lastOffset: Offset;
  readonly offsetDelta: number;
  readonly timestampMs: EpochMs;
}

/** ProducerStateEntry. `batches` are oldest first, at most five, of the current epoch only. */
export interface ProducerEntry {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly coordinatorEpoch: number;
  readonly lastTimestampMs: EpochMs;
  /** -1 when no transaction is open. */
  readonly currentTxnFirstOffset: Offset;
  readonly batches: readonly ProducerBatch[];
}

/** Producer entries sorted by id. A partition has few producers, so updates copy the array. */
export type Producers = readonly ProducerEntry[];

/** The batch header fields that producer state needs. */
export interface ProducerBatchHeader {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly baseOffset: Offset;
  readonly lastOffset: Offset;
  readonly maxTimestampMs: EpochMs;
  readonly isTransactional: boolean;
  readonly isControl: boolean;
  /** The transaction marker, or null for a data batch or a control batch that the cleaner emptied. */
  readonly marker: ProducerMarker | null;
}

/** EndTransactionMarker: how the producer's transaction ended. */
export interface ProducerMarker {
  readonly isAbort: boolean;
  readonly coordinatorEpoch: number;
  readonly timestampMs: EpochMs;
}

export type ProducerError =
  | 'INVALID_PRODUCER_EPOCH'
  | 'OUT_OF_ORDER_SEQUENCE_NUMBER'
  | 'TRANSACTION_COORDINATOR_FENCED'
  | 'INVALID_TXN_STATE';

export interface ProducerRejection {
  readonly error: ProducerError;
  readonly message: string;
}

const NO_PRODUCER_EPOCH = -1;
const NO_SEQUENCE = -1;
const NO_COORDINATOR_EPOCH = -1;
const BATCHES_TO_RETAIN = 5;

export function findProducer(producers: Producers, producerId: number): ProducerEntry | undefined {
  return producers.find((entry) => entry.producerId === producerId);
}

/**
 * Returns the batch among the producer's last five with the same epoch and sequence range, or null
 * (ProducerStateEntry.findDuplicateBatch).
 */
export function findDuplicate(producers: Producers, batch: ProducerBatchHeader): ProducerBatch | null {
  const entry = findProducer(producers, batch.producerId);
  if (entry === undefined || entry.producerEpoch !== batch.producerEpoch) return null;
  const last = lastSequenceOf(batch);
  return (
    entry.batches.find((known) => known.lastSequence === last && firstSequence(known) === batch.baseSequence) ?? null
  );
}

/** Rejects a client or coordinator batch with an older producer epoch (ProducerAppendInfo.checkProducerEpoch). */
export function checkProducerEpoch(
  producers: Producers,
  batch: ProducerBatchHeader,
  partition: string,
): ProducerRejection | null {
  const entry = findProducer(producers, batch.producerId);
  const { producerId, baseOffset, producerEpoch } = batch;
  if (entry === undefined || producerEpoch >= entry.producerEpoch) return null;
  return {
    error: 'INVALID_PRODUCER_EPOCH',
    message: `Epoch of producer ${producerId} at offset ${baseOffset} in ${partition} is ${producerEpoch}, which is smaller than the last seen epoch ${entry.producerEpoch}`,
  };
}

/** Rejects a marker from a fenced transaction coordinator (ProducerAppendInfo.checkCoordinatorEpoch). */
export function checkCoordinatorEpoch(
  producers: Producers,
  batch: ProducerBatchHeader,
  partition: string,
): ProducerRejection | null {
  const known = findProducer(producers, batch.producerId)?.coordinatorEpoch ?? NO_COORDINATOR_EPOCH;
  if (batch.marker === null || known <= batch.marker.coordinatorEpoch) return null;
  return {
    error: 'TRANSACTION_COORDINATOR_FENCED',
    message:
      `Invalid coordinator epoch for producerId ${batch.producerId} at offset ${batch.baseOffset} in partition ${partition}: ` +
      `${batch.marker.coordinatorEpoch} (zombie), ${known} (current)`,
  };
}

/** Rejects a non-transactional batch from a producer with an open transaction (ProducerAppendInfo.appendDataBatch). */
export function checkTransaction(
  producers: Producers,
  batch: ProducerBatchHeader,
  partition: string,
): ProducerRejection | null {
  if (
    batch.isTransactional ||
    batch.isControl ||
    (findProducer(producers, batch.producerId)?.currentTxnFirstOffset ?? -1) < 0
  )
    return null;
  return {
    error: 'INVALID_TXN_STATE',
    // Kafka prints the offset as a LogOffsetMetadata with no segment position.
    message: `Expected transactional write from producer ${batch.producerId} at offset (offset=${batch.baseOffset}, segment=[-1:-1]) in partition ${partition}`,
  };
}

/**
 * Rejects a client batch that is out of sequence (ProducerAppendInfo.checkSequence). Its epoch must already be checked.
 * An unknown producer may start at any epoch and sequence.
 */
export function checkProducer(
  producers: Producers,
  batch: ProducerBatchHeader,
  partition: string,
): ProducerRejection | null {
  const entry = findProducer(producers, batch.producerId);
  if (entry === undefined || entry.producerEpoch === NO_PRODUCER_EPOCH) return null;
  const { producerId, baseOffset, producerEpoch, baseSequence } = batch;
  if (producerEpoch > entry.producerEpoch) {
    if (baseSequence === 0) return null;
    return {
      error: 'OUT_OF_ORDER_SEQUENCE_NUMBER',
      // Kafka's message also lacks this space.
      message:
        `Invalid sequence number for new epoch of producer ${producerId}at offset ${baseOffset} in partition ${partition}: ` +
        `${producerEpoch} (request epoch), ${baseSequence} (seq. number), ${entry.producerEpoch} (current producer epoch)`,
    };
  }
  const last = lastSequence(entry);
  if (baseSequence === last + 1 || (baseSequence === 0 && last === MAX_INT)) return null;
  return {
    error: 'OUT_OF_ORDER_SEQUENCE_NUMBER',
    message:
      `Out of order sequence number for producer ${producerId} at offset ${baseOffset} in partition ${partition}: ` +
      `${baseSequence} (incoming seq. number), ${last} (current end sequence number)`,
  };
}

/** Returns the producer state after a leader or follower appends a batch (ProducerAppendInfo.append). */
export function updateProducers(producers: Producers, batch: ProducerBatchHeader): Producers {
  const entry = findProducer(producers, batch.producerId) ?? newEntry(batch.producerId);
  if (batch.isControl)
    return putProducer(producers, batch.marker === null ? entry : afterMarker(entry, batch, batch.marker));
  const epochChanged = entry.producerEpoch !== batch.producerEpoch;
  const known = epochChanged ? [] : entry.batches;
  const txnFirst =
    batch.isTransactional && entry.currentTxnFirstOffset < 0 ? batch.baseOffset : entry.currentTxnFirstOffset;
  const updated: ProducerEntry = {
    producerId: entry.producerId,
    producerEpoch: batch.producerEpoch,
    coordinatorEpoch: entry.coordinatorEpoch,
    lastTimestampMs: batch.maxTimestampMs,
    currentTxnFirstOffset: txnFirst,
    batches: [...known.slice(-(BATCHES_TO_RETAIN - 1)), batchOf(batch)],
  };
  return putProducer(producers, updated);
}

function afterMarker(entry: ProducerEntry, batch: ProducerBatchHeader, marker: ProducerMarker): ProducerEntry {
  return {
    producerId: entry.producerId,
    producerEpoch: batch.producerEpoch,
    coordinatorEpoch: marker.coordinatorEpoch,
    lastTimestampMs: marker.timestampMs,
    currentTxnFirstOffset: -1,
    batches: entry.producerEpoch === batch.producerEpoch ? entry.batches : [],
  };
}

/** Inserts or replaces a producer's entry. */
export function putProducer(producers: Producers, entry: ProducerEntry): Producers {
  const put = producers.slice();
  let at = 0;
  while (at < put.length && (put[at]?.producerId ?? 0) < entry.producerId) at += 1;
  if (put[at]?.producerId === entry.producerId) put[at] = entry;
  else put.splice(at, 0, entry);
  return put;
}

/** Removes the producers that have been idle for `producer.id.expiration.ms` and have no open transaction. */
export function withoutExpired(producers: Producers, nowMs: EpochMs, expirationMs: number): Producers {
  const retained = producers.filter(
    (entry) => entry.currentTxnFirstOffset >= 0 || nowMs - entry.lastTimestampMs < expirationMs,
  );
  return retained.length === producers.length ? producers : retained;
}

export function lastSequence(entry: ProducerEntry): number {
  return entry.batches.at(-1)?.lastSequence ?? NO_SEQUENCE;
}

function newEntry(producerId: number): ProducerEntry {
  return {
    producerId,
    producerEpoch: NO_PRODUCER_EPOCH,
    coordinatorEpoch: NO_COORDINATOR_EPOCH,
    lastTimestampMs: -1,
    currentTxnFirstOffset: -1,
    batches: [],
  };
}

function batchOf(batch: ProducerBatchHeader): ProducerBatch {
  return {
    lastSequence: lastSequenceOf(batch),
    lastOffset: batch.lastOffset,
    offsetDelta: batch.lastOffset - batch.baseOffset,
    timestampMs: batch.maxTimestampMs,
  };
}

function lastSequenceOf(batch: ProducerBatchHeader): number {
  return batch.baseSequence === NO_SEQUENCE
    ? NO_SEQUENCE
    : incrementSequence(batch.baseSequence, batch.lastOffset - batch.baseOffset);
}

function firstSequence(batch: ProducerBatch): number {
  const first = batch.lastSequence - batch.offsetDelta;
  return first < 0 ? MAX_INT - (batch.offsetDelta - batch.lastSequence) + 1 : first;
}
