import { required } from '../../kernel/assert.ts';
import { assignFields, type Mutable } from '../../kernel/mutable.ts';
import { arrayFrom, arrayPush, arrayToList } from '../../kernel/persistent-array.ts';
import { mapEntries, mapGet, mapMin, mapSet } from '../../kernel/persistent-map.ts';
import { msToUs, type InstantUs } from '../../kernel/units.ts';
import { BATCH_OVERHEAD_BYTES, type RecordToWrite } from '../../protocol/record-batch.ts';
import { exactRecordSize, recordSizeUpperBound } from '../../protocol/record-size.ts';
import { requestUpdate, topicOf, wantTopic, type TopicMetadata } from '../shared/metadata.ts';
import { estimatedBytes, estimatedRatio } from './compression.ts';
import { failTransaction, hasSequence } from './idempotence.ts';
import {
  updateStickyPartition,
  fixedPartition,
  roundRobinPartition,
  stickyPartition,
  type Topic,
} from './partitioner.ts';
import {
  featuresOf,
  type OutgoingRecord,
  type ProducerBatch,
  type ProducerState,
  type Reading,
  type Work,
} from './producer-state.ts';
import { METADATA_UNSUPPORTED } from '../shared/error-messages.ts';
import { endSend, isCompressing, startAllocation, startCompression } from './send-times.ts';
import type { ProducerException } from './transaction-manager.ts';
import { maybeAddPartition } from './transactions.ts';
import { partitionName } from '../../kernel/partition-name.ts';

/** This module implements RecordAccumulator. */

/**
 * Appends a record to a batch. It is blocked in order while it is compressed, or while metadata or buffer memory is
 * unavailable.
 */
export function sendRecord(work: Work, record: OutgoingRecord): void {
  const { state } = work;
  if (state.blocked.length > 0 || !appendRecord(work, record)) {
    work.state.blocked = [...work.state.blocked, { record, sinceUs: work.scope.context.nowUs }];
    noteAllocation(work);
  }
}

/**
 * Retries the blocked records in order, and fails one that has waited for `max.block.ms`. The application has one
 * thread, so each send() starts to wait only when the one before it has returned.
 */
export function unblock(work: Work): void {
  while (work.state.blocked.length > 0) {
    if (!finishCompression(work)) return;
    const [first, next, ...rest] = work.state.blocked;
    if (first === undefined) return;
    const { nowUs } = work.scope.context;
    const waited = nowUs - first.sinceUs;
    if (!appendRecord(work, first.record)) {
      if (isCompressing(work.state) || waited < msToUs(work.state.settings.maxBlockMs)) return noteAllocation(work);
      failBlocked(work, first.record);
    }
    endSend(work);
    work.state.blocked = next === undefined ? [] : [{ record: next.record, sinceUs: nowUs }, ...rest];
  }
}

/** Returns when the first blocked record is compressed or times out, or Infinity if there is none. */
export function unblockAtUs({ blocked, sendTimes: { current }, settings }: ProducerState): InstantUs {
  if (current?.type === 'compressing') return current.untilUs;
  return blocked[0] === undefined ? Infinity : blocked[0].sinceUs + msToUs(settings.maxBlockMs);
}

/** Returns false while the first blocked record is being compressed. That time does not count for `max.block.ms`. */
function finishCompression(work: Work): boolean {
  const { blocked, sendTimes } = work.state;
  const { current } = sendTimes;
  if (current?.type !== 'compressing') return true;
  if (work.scope.context.nowUs < current.untilUs) return false;
  const { record, sinceUs } = required(blocked[0], 'the record that is being compressed');
  work.state.blocked = blocked.with(0, { record, sinceUs: sinceUs + current.untilUs - current.sinceUs });
  startAllocation(work);
  return true;
}

function noteAllocation(work: Work): void {
  if (work.state.sendTimes.current === null && isMemoryExhausted(work)) startAllocation(work);
}

/** Fails a blocked record with the timeout message of KafkaProducer.waitOnMetadata or BufferPool.allocate. */
function failBlocked(work: Work, record: OutgoingRecord): void {
  const { maxBlockMs, bufferBytes, batchSizeBytes } = work.state.settings;
  const partitionCount = topicOf(work.state.metadata, record.topic)?.partitions.length ?? 0;
  if (partitionCount === 0)
    return failSend(work, record, {
      error: 'TimeoutException',
      message: `Topic ${record.topic} not present in metadata after ${maxBlockMs} ms.`,
    });
  if (record.partition !== null && record.partition >= partitionCount) {
    const message = `Partition ${record.partition} of topic ${record.topic} with partition count ${partitionCount} is not present in metadata after ${maxBlockMs} ms.`;
    return failSend(work, record, { error: 'TimeoutException', message });
  }
  const wantedBytes = bufferFor(work, recordSizeUpperBound(record.record));
  const message = `Failed to allocate ${wantedBytes} bytes within the configured max blocking time ${maxBlockMs} ms. Total memory: ${bufferBytes} bytes. Available memory: ${bufferBytes - work.state.usedBytes} bytes. Poolable size: ${batchSizeBytes} bytes`;
  failSend(work, record, { error: 'BufferExhaustedException', message });
}

/** Fails the blocked records when the producer closes, except one that is being compressed (KafkaProducer.close). */
export function failAllBlocked(work: Work): void {
  const keptCount = isCompressing(work.state) ? 1 : 0;
  for (const { record } of work.state.blocked.slice(keptCount))
    failRecord(work, record, { error: 'KafkaException', message: 'Producer closed while send in progress' });
  work.state.blocked = work.state.blocked.slice(0, keptCount);
  if (keptCount === 0) endSend(work);
}

/** Fails a record and makes any open transaction abort-only, as KafkaProducer.doSend does for an ApiException. */
function failSend(work: Work, record: OutgoingRecord, exception: ProducerException): void {
  failRecord(work, record, exception);
  if (work.state.transactionManager?.state === 'IN_TRANSACTION') failTransaction(work, exception);
}

/** Fails a record that never reached a batch. */
export function failRecord(work: Work, record: OutgoingRecord, failure: ProducerException): void {
  work.scope.effects.push({
    type: 'trace',
    event: {
      type: 'RecordsFailed',
      client: work.state.config.clientId,
      topic: record.topic,
      partition: record.partition ?? -1,
      recordCount: 1,
      values: [record.value],
      ...failure,
    },
  });
  work.state.failed = work.state.failed + 1;
}

/**
 * Appends a record and returns false if it must block. An immediate failure such as RecordTooLargeException returns
 * true.
 */
function appendRecord(work: Work, record: OutgoingRecord): boolean {
  const topicError = topicOf(work.state.metadata, record.topic)?.error;
  if (topicError === 'UNSUPPORTED_VERSION') {
    failSend(work, record, METADATA_UNSUPPORTED);
    return true;
  }
  if (topicError === 'INVALID_TOPIC_EXCEPTION') {
    failSend(work, record, { error: 'INVALID_TOPIC_EXCEPTION', message: `Invalid topics: [${record.topic}]` });
    return true;
  }
  const known = metadataFor(work, record);
  if (known === null) {
    work.state.metadata = requestUpdate(wantTopic(work.state.metadata, record.topic));
    return false;
  }
  const upperBound = recordSizeUpperBound(record.record);
  const tooLarge = tooLargeMessage(work, BATCH_OVERHEAD_BYTES + upperBound);
  if (tooLarge !== null) {
    failSend(work, record, { error: 'MESSAGE_TOO_LARGE', message: tooLarge });
    return true;
  }
  const { batchSizeBytes, bufferBytes } = work.state.settings;
  // BufferPool.allocate throws this from send(), so a transaction is not affected.
  if (batchSizeBytes > bufferBytes) {
    const message = `Attempt to allocate ${batchSizeBytes} bytes, but there is a hard limit of ${bufferBytes} on memory allocations.`;
    failRecord(work, record, { error: 'IllegalArgumentException', message });
    return true;
  }
  if (startCompression(work, upperBound)) return false;
  const topic: Topic = { name: record.topic, partitionCount: known.partitions.length };
  const own = fixedPartition(work, record, topic.partitionCount);
  if (own !== null) return appendTo(work, record, { partition: own, upperBound }) !== null;
  if (work.state.settings.partitioner.isRoundRobin) {
    const turn = roundRobinPartition(
      work,
      topic,
      (partition) => lastBatchWithSpace(work, record, { partition, upperBound }) !== null,
    );
    if (appendTo(work, record, { partition: turn.partition, upperBound }) === null) return false;
    work.state.turns = mapSet(work.state.turns, topic.name, { callCount: turn.callCount });
    return true;
  }
  // Closing a full batch allows a switch before the next batch is opened (RecordAccumulator.partitionChanged).
  closeIfFull(work, record, { partition: stickyPartition(work, topic), upperBound });
  const appended = appendTo(work, record, { partition: stickyPartition(work, topic), upperBound });
  if (appended === null) return false;
  updateStickyPartition(work, topic, appended);
  return true;
}

/**
 * Returns the topic's metadata, or null if the topic or the record's partition is unknown
 * (KafkaProducer.waitOnMetadata).
 */
function metadataFor(work: Reading, record: OutgoingRecord): TopicMetadata | null {
  const known = topicOf(work.state.metadata, record.topic);
  return known !== undefined && (record.partition ?? 0) < known.partitions.length ? known : null;
}

/** Returns whether a send() is blocked on buffer memory (BufferPool.queued). */
export function isMemoryExhausted(work: Reading): boolean {
  const first = work.state.blocked[0];
  return first !== undefined && !isCompressing(work.state) && metadataFor(work, first.record) !== null;
}

/** Returns the error message for an oversized record, or null (KafkaProducer.ensureValidRecordSize). */
function tooLargeMessage(work: Work, serializedBytes: number): string | null {
  const { maxRequestBytes, bufferBytes } = work.state.settings;
  if (serializedBytes <= maxRequestBytes && serializedBytes <= bufferBytes) return null;
  const limit =
    serializedBytes > maxRequestBytes
      ? `${maxRequestBytes}, which is the value of the max.request.size configuration.`
      : 'the total memory buffer you have configured with the buffer.memory configuration.';
  return `The message is ${serializedBytes} bytes when serialized which is larger than ${limit}`;
}

interface AppendTarget {
  readonly partition: number;
  /** An upper bound on the record's size. */
  readonly upperBound: number;
}

const FAILED = { bytes: 0, batchIsFull: false };

/**
 * Appends to the partition's last batch or a new one and returns the bytes added. Returns null if there is no buffer
 * memory.
 */
function appendTo(
  work: Work,
  record: OutgoingRecord,
  place: AppendTarget,
): { readonly bytes: number; readonly batchIsFull: boolean } | null {
  const key = partitionName(record.topic, place.partition);
  const last = lastBatchWithSpace(work, record, place);
  const wantedBytes = last === null ? bufferFor(work, place.upperBound) : 0;
  if (work.state.usedBytes + wantedBytes > work.state.settings.bufferBytes) return null;
  const exception = maybeAddPartition(work, key);
  if (exception !== null) {
    failRecord(work, record, exception);
    return FAILED;
  }
  const before = last === null ? 0 : estimatedBytes(work, last);
  const queue = mapGet(work.state.queues, key) ?? [];
  const batches = queue.slice();
  const batch =
    last === null
      ? newBatch(work, record, place, wantedBytes)
      : withRecord(last, record, exactBytes(last, record, place.upperBound));
  if (last === null) closeLast(batches);
  batches[last === null ? queue.length : queue.length - 1] = batch;
  work.state.queues = mapSet(work.state.queues, key, batches);
  work.state.usedBytes = work.state.usedBytes + wantedBytes;
  work.state.lastPlacement = { record, partition: place.partition, atUs: work.scope.context.nowUs };
  const after = estimatedBytes(work, batch);
  return { bytes: after - before, batchIsFull: after >= batch.bufferBytes };
}

/** Returns the buffer size for a new batch: `batch.size`, or more for a larger record. */
function bufferFor(work: Work, upperBound: number): number {
  return Math.max(work.state.settings.batchSizeBytes, BATCH_OVERHEAD_BYTES + upperBound);
}

/** Returns the partition's last batch if the record fits in it (MemoryRecordsBuilder.hasRoomFor). */
function lastBatchWithSpace(
  work: Work,
  record: OutgoingRecord,
  { partition, upperBound }: AppendTarget,
): ProducerBatch | null {
  const queue = mapGet(work.state.queues, partitionName(record.topic, partition));
  const last = queue?.at(-1);
  if (last === undefined || last.closed) return null;
  return estimatedBytes(work, last) + exactBytes(last, record, upperBound) <= last.bufferBytes ? last : null;
}

function exactBytes(batch: ProducerBatch, { record }: OutgoingRecord, upperBound: number): number {
  return exactRecordSize(upperBound, {
    timestampDelta: record.timestamp - batch.baseTimestamp,
    offsetDelta: batch.records.length,
  });
}

/** Closes the partition's last batch if the record does not fit in it (RecordAccumulator.tryAppend). */
function closeIfFull(work: Work, record: OutgoingRecord, place: AppendTarget): void {
  const key = partitionName(record.topic, place.partition);
  const queue = mapGet(work.state.queues, key) ?? [];
  if (queue.at(-1)?.closed !== false || lastBatchWithSpace(work, record, place) !== null) return;
  const batches = queue.slice();
  closeLast(batches);
  work.state.queues = mapSet(work.state.queues, key, batches);
}

/** Closes every batch, so that none lingers (RecordAccumulator.beginFlush). */
export function closeAllBatches(work: Work): void {
  for (const [key, queue] of mapEntries(work.state.queues)) {
    const batches = queue.map((batch) =>
      batch.closed ? batch : assignFields(copyBatch(batch), { closed: true, isFlushed: true }),
    );
    work.state.queues = mapSet(work.state.queues, key, batches);
  }
}

/** Closes the last batch before another is queued behind it. */
function closeLast(batches: ProducerBatch[]): void {
  const last = batches.at(-1);
  if (last !== undefined && !last.closed) batches[batches.length - 1] = assignFields(copyBatch(last), { closed: true });
}

function newBatch(
  work: Work,
  { topic, record, value }: OutgoingRecord,
  { partition, upperBound }: AppendTarget,
  bufferBytes: number,
): ProducerBatch {
  const id = work.state.nextBatchId;
  work.state.nextBatchId = id + 1;
  return {
    id,
    topic,
    partition,
    records: arrayFrom([{ record, value }]),
    sizeBytes: BATCH_OVERHEAD_BYTES + exactRecordSize(upperBound, { timestampDelta: 0, offsetDelta: 0 }),
    bufferBytes,
    isSplit: false,
    estimatedRatio: estimatedRatio(work, topic),
    createdUs: work.scope.context.nowUs,
    baseTimestamp: record.timestamp,
    attempts: 0,
    notBeforeUs: 0,
    closed: false,
    isFlushed: false,
    sentLeaderEpoch: -1,
    sentBytes: 0,
  };
}

function withRecord(batch: ProducerBatch, record: OutgoingRecord, sizeBytes: number): ProducerBatch {
  const next = copyBatch(batch);
  next.records = arrayPush(batch.records, { record: record.record, value: record.value });
  next.sizeBytes += sizeBytes;
  return next;
}

export function copyBatch(batch: ProducerBatch): Mutable<ProducerBatch> {
  return {
    id: batch.id,
    topic: batch.topic,
    partition: batch.partition,
    records: batch.records,
    sizeBytes: batch.sizeBytes,
    bufferBytes: batch.bufferBytes,
    isSplit: batch.isSplit,
    estimatedRatio: batch.estimatedRatio,
    createdUs: batch.createdUs,
    baseTimestamp: batch.baseTimestamp,
    attempts: batch.attempts,
    notBeforeUs: batch.notBeforeUs,
    closed: batch.closed,
    isFlushed: batch.isFlushed,
    sentLeaderEpoch: batch.sentLeaderEpoch,
    sentBytes: batch.sentBytes,
  };
}

/**
 * Requeues a batch for a retry. As in Kafka it goes to the front, which may reorder records, or into sequence order
 * with idempotence.
 */
export function requeue(work: Work, batch: ProducerBatch, notBeforeUs: InstantUs): void {
  putBack(work, assignFields(copyBatch(batch), { attempts: batch.attempts + 1, notBeforeUs, closed: true }));
}

export function putBack(work: Work, batch: ProducerBatch): void {
  const key = partitionName(batch.topic, batch.partition);
  const queue = mapGet(work.state.queues, key) ?? [];
  const inFlight =
    work.state.transactionManager === null
      ? null
      : (mapGet(work.state.transactionManager.partitions, key)?.inFlight ?? []);
  const order = (id: number): number => inFlight?.findIndex((each) => each.batchId === id) ?? -1;
  let at = 0;
  if (inFlight !== null) {
    const own = order(batch.id);
    // A batch without a sequence has never been sent, so it stays behind all sent batches.
    while (at < queue.length && order(queue[at]?.id ?? -1) >= 0 && order(queue[at]?.id ?? -1) < own) at++;
  }
  work.state.queues = mapSet(work.state.queues, key, [...queue.slice(0, at), batch, ...queue.slice(at)]);
}

/**
 * Splits a batch that the broker rejected as too large (ProducerBatch.split). The pieces keep
 * its creation time and start with no attempts.
 */
export function splitBatch(work: Work, batch: ProducerBatch): readonly ProducerBatch[] {
  const pieceBytes = splitSizeBytes(work, batch);
  const pieces: ProducerBatch[] = [];
  for (const { record, value } of arrayToList(batch.records)) {
    const outgoing: OutgoingRecord = { topic: batch.topic, partition: batch.partition, record, value };
    const upperBound = recordSizeUpperBound(record);
    const last = pieces.at(-1);
    const sizeBytes = last === undefined ? 0 : exactBytes(last, outgoing, upperBound);
    if (last !== undefined && estimatedBytes(work, last) + sizeBytes <= last.bufferBytes)
      pieces[pieces.length - 1] = withRecord(last, outgoing, sizeBytes);
    else {
      const piece = newBatch(
        work,
        outgoing,
        { partition: batch.partition, upperBound },
        Math.max(pieceBytes, BATCH_OVERHEAD_BYTES + upperBound),
      );
      pieces.push(assignFields(copyBatch(piece), { createdUs: batch.createdUs, isSplit: true }));
    }
  }
  return pieces.map((piece) => assignFields(copyBatch(piece), { closed: true }));
}

/** Returns `batch.size`, or half the size of a batch that has been split before (RecordAccumulator.splitAndReenqueue). */
function splitSizeBytes(work: Work, batch: ProducerBatch): number {
  if (!batch.isSplit || !featuresOf(work).halvesSplitBatches) return work.state.settings.batchSizeBytes;
  const largest = recordsOf(batch).reduce((max, record) => Math.max(max, recordSizeUpperBound(record)), 0);
  return Math.max(BATCH_OVERHEAD_BYTES + largest, Math.floor(estimatedBytes(work, batch) / 2));
}

/** Frees the buffer memory of a completed or failed batch. */
export function release(work: Work, batch: ProducerBatch): void {
  if (!batch.isSplit) work.state.usedBytes = work.state.usedBytes - batch.bufferBytes;
}

/** Returns whether any batch is queued or in flight. */
export function hasIncompleteBatches({ queues, requests }: ProducerState): boolean {
  return (
    mapMin(queues, (queue) => (queue.length > 0 ? 0 : 1)) === 0 ||
    mapMin(requests, (request) => (request.batches.length > 0 ? 0 : 1)) === 0
  );
}

/** Removes and returns the unsent batches when their transaction aborts (RecordAccumulator.abortUndrainedBatches). */
export function takeUndrained(work: Work): readonly ProducerBatch[] {
  return takeFromQueues(work, (batch) => !hasSequence(work, batch));
}

/** Removes and returns the queued batches that match a predicate. */
export function takeFromQueues(work: Work, matches: (batch: ProducerBatch) => boolean): readonly ProducerBatch[] {
  const taken: ProducerBatch[] = [];
  for (const [key, queue] of mapEntries(work.state.queues)) {
    const left = queue.filter((batch) => !matches(batch));
    if (left.length === queue.length) continue;
    for (const batch of queue) if (matches(batch)) taken.push(batch);
    work.state.queues = mapSet(work.state.queues, key, left);
  }
  return taken;
}

export function recordsOf(batch: ProducerBatch): readonly RecordToWrite[] {
  return arrayToList(batch.records).map((each) => each.record);
}

export function valuesOf(batch: ProducerBatch): readonly string[] {
  return arrayToList(batch.records).map((each) => each.value);
}
