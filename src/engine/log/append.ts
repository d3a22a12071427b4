import { assignFields } from '../kernel/mutable.ts';
import { unreachable } from '../kernel/assert.ts';
import { MAX_INT, type EpochMs, type LeaderEpoch, type Offset } from '../kernel/units.ts';
import { batchError, partitionLeaderEpoch, producerId } from '../protocol/record-batch.ts';
import { batchEntry, producerHeader, stampForAppend } from './batch-header.ts';
import type { BatchEntry } from './batch-list.ts';
import { awaitAppendFlush, flushLog, unflushedCount } from './flush.ts';
import {
  corruptMessage,
  recompressForTopic,
  validateClientBatches,
  type AppendError,
  type AppendOrigin,
  type RecordError,
} from './log-validator.ts';
import type { LogScope } from './log-scope.ts';
import { assignEpoch, copyLog, logName, type LogState } from './log-state.ts';
import {
  checkCoordinatorEpoch,
  checkProducer,
  checkProducerEpoch,
  checkTransaction,
  findDuplicate,
  type ProducerBatch,
  type ProducerBatchHeader,
  type ProducerRejection,
} from './producer-state.ts';
import { updateMapEndOffset, applyBatches, type AppliedBatches, type ProducerStore } from './producer-store.ts';
import { rollSegment } from './roll.ts';
import { appendToSegment, appendToTxnIndex, preallocateIndexes, shouldRoll, type BatchSet } from './segment.ts';
import { NO_TIMESTAMP } from './segment-index.ts';
import type { AbortedTxn } from './txn-index.ts';
import { checkFirstSequence } from './verification-state.ts';

/**
 * The batches that a leader in this thread has validated, which its followers need not check again. Bytes are never
 * changed in place, so a corrupted batch is another array.
 */
const VALIDATED = new WeakSet<Uint8Array>();
/** A smaller batch is checked faster than it is remembered. */
const MIN_REMEMBERED_BYTES = 1024;

/** The result of appending a set of batches (LogAppendInfo). */
export interface AppendInfo {
  readonly firstOffset: Offset;
  readonly lastOffset: Offset;
  readonly maxTimestampMs: EpochMs;
  /** The append time with LogAppendTime, or the original batch's timestamp for a duplicate. Otherwise -1. */
  readonly logAppendTimeMs: EpochMs;
  readonly logStartOffset: Offset;
  readonly sizeBytes: number;
  /** The batches as stored in the log. Empty for a duplicate. */
  readonly batches: readonly Uint8Array[];
  /** True if nothing was written because the batch already exists at these offsets. */
  readonly duplicate: boolean;
  /** Base offset of the segment this append started, or null. */
  readonly rolledTo: Offset | null;
}

export type AppendResult =
  | { readonly log: LogState; readonly error: null; readonly info: AppendInfo }
  /** The log may still have changed, because Kafka assigns the epoch and rolls before it rejects a batch. */
  | {
      readonly log: LogState;
      readonly error: AppendError;
      readonly message: string;
      readonly recordErrors: readonly RecordError[];
    };

const NO_RECORD_ERRORS: readonly RecordError[] = [];

/**
 * Validates a producer's batch, assigns its offsets and leader epoch, and appends a copy unless it is a duplicate
 * (UnifiedLog.appendAsLeader).
 */
export function appendAsLeader(
  log: LogState,
  batches: readonly Uint8Array[],
  options: { readonly leaderEpoch: LeaderEpoch; readonly origin?: AppendOrigin },
  scope: LogScope,
): AppendResult {
  const origin = options.origin ?? 'client';
  const { context } = scope;
  const rules = { partition: logName(log), config: log.config, nowMs: context.nowMs, origin, codecs: context.codecs };
  const validated = validateClientBatches(batches, rules);
  if (typeof validated !== 'number') return { log, ...validated };
  const only = batches[0];
  if (only === undefined) return nothingAppended(log);
  const logAppendTimeMs = log.config.messageTimestampType === 'LogAppendTime' ? scope.context.nowMs : NO_TIMESTAMP;
  const recoded = recompressForTopic(only, rules, (sizeBytes) => context.allocate(sizeBytes));
  if (!recoded.ok) return { log, error: recoded.error, message: recoded.message, recordErrors: recoded.recordErrors };
  const stamped = stampForAppend(
    recoded.batch,
    { baseOffset: log.logEndOffset, leaderEpoch: options.leaderEpoch, logAppendTimeMs, maxTimestampMs: validated },
    scope.context,
  );
  if (stamped.length >= MIN_REMEMBERED_BYTES) VALIDATED.add(stamped);
  return appendSet(log, batchSet([stamped]), { origin, logAppendTimeMs }, scope);
}

/**
 * Appends fetched batches unchanged, rejecting offsets below logEndOffset (UnifiedLog.appendAsFollower). It stops at
 * the first batch with an epoch above `leaderEpoch`, which belongs to a later leader (KAFKA-18723).
 */
export function appendAsFollower(
  log: LogState,
  batches: readonly Uint8Array[],
  scope: LogScope,
  leaderEpoch: LeaderEpoch = MAX_INT,
): AppendResult {
  const beyond = batches.findIndex((batch) => partitionLeaderEpoch(batch) > leaderEpoch);
  const set = batchSet(beyond < 0 ? batches : batches.slice(0, beyond));
  const first = set.batches[0];
  if (first === undefined) return nothingAppended(log);
  const refused = checkFollowerSet(log, set.batches, first);
  return refused ?? appendSet(log, set, { origin: 'replication', logAppendTimeMs: NO_TIMESTAMP }, scope);
}

function checkFollowerSet(log: LogState, batches: readonly BatchEntry[], first: BatchEntry): AppendResult | null {
  let lastOffset = -1;
  for (const entry of batches) {
    if (lastOffset >= entry.lastOffset)
      return reject(log, 'OFFSETS_OUT_OF_ORDER', `Out of order offsets found in append to ${logName(log)}`);
    lastOffset = entry.lastOffset;
    if (!VALIDATED.has(entry.bytes) && batchError(entry.bytes) !== null)
      return reject(log, 'CORRUPT_MESSAGE', corruptMessage(entry.bytes, logName(log)));
  }
  if (first.baseOffset >= log.logEndOffset) return null;
  const message =
    `Unexpected offset in append to ${logName(log)}. First offset ${first.baseOffset} is less than the next offset ${log.logEndOffset}. ` +
    `Last offset in append: ${lastOffset}. Log start offset = ${log.logStartOffset}`;
  return reject(log, 'UNEXPECTED_APPEND_OFFSET', message);
}

/**
 * Runs the steps common to leader and follower in Kafka's order: assign epochs, check segment.bytes, roll, check
 * producers, write, and apply flush.messages. `Simplified:` a Fetch that arrives during that flush can
 * advance the high watermark before it ends.
 */
function appendSet(
  log: LogState,
  set: BatchSet,
  params: { readonly origin: AppendOrigin; readonly logAppendTimeMs: EpochMs },
  scope: LogScope,
): AppendResult {
  const { config } = log;
  let next = log;
  for (const entry of set.batches) next = assignEpoch(next, entry.leaderEpoch, entry.baseOffset, scope);
  if (set.sizeBytes > config.segmentBytes) {
    const message = `Message batch size is ${set.sizeBytes} bytes in append to partition ${logName(log)}, which exceeds the maximum configured segment size of ${config.segmentBytes}.`;
    return reject(next, 'RECORD_LIST_TOO_LARGE', message);
  }
  const firstOffset = set.batches[0]?.baseOffset ?? log.logEndOffset;
  const rolls = shouldRoll(next.active, set, config, scope.context.nowMs);
  next = rolls ? rollSegment(next, firstOffset, scope) : openIndexes(next, scope);
  const produced = analyzeProducerState(next.producers, set, { origin: params.origin, partition: logName(log) });
  const rolledTo = rolls ? next.active.baseOffset : null;
  switch (produced.outcome) {
    case 'refused':
      return reject(next, produced.error, produced.message);
    case 'duplicate':
      awaitAppendFlush(next, scope);
      return { log: next, error: null, info: duplicateInfo(log, produced.batch, rolledTo) };
    case 'new':
      next = write(next, { set, noted: produced.noted }, scope);
      return {
        log: next,
        error: null,
        info: appendInfo(next, set, { firstOffset, logAppendTimeMs: params.logAppendTimeMs, rolledTo }),
      };
    default:
      return unreachable(produced);
  }
}

/** Creates the index files. Kafka's roll check opens them, so even a duplicate append does this. */
function openIndexes(log: LogState, scope: LogScope): LogState {
  const active = preallocateIndexes(log.active, scope);
  return active === log.active ? log : assignFields(copyLog(log), { active });
}

function write(
  log: LogState,
  what: { readonly set: BatchSet; readonly noted: AppliedBatches },
  scope: LogScope,
): LogState {
  const { set, noted } = what;
  const appended = copyLog(log);
  appended.active = appendToTxnIndex(appendToSegment(log.active, set, log.config, scope), noted.aborted, scope);
  appended.logEndOffset = set.lastOffset + 1;
  appended.producers = noted.store;
  return unflushedCount(appended) >= log.config.flushMessages ? flushLog(appended, scope, 'append') : appended;
}

type ProducerOutcome =
  | { readonly outcome: 'new'; readonly noted: AppliedBatches }
  | { readonly outcome: 'duplicate'; readonly batch: ProducerBatch }
  | { readonly outcome: 'refused'; readonly error: AppendError; readonly message: string };

const NONE_ABORTED: readonly AbortedTxn[] = [];

/**
 * Validates batches against producer state (UnifiedLog.analyzeAndValidateProducerState). Only client batches are
 * checked for duplicates and sequence, and only a follower accepts an older epoch. The leader has already verified that
 * the partition is in the transaction (`transaction.partition.verification.enable`).
 */
function analyzeProducerState(
  before: ProducerStore,
  set: BatchSet,
  params: { readonly origin: AppendOrigin; readonly partition: string },
): ProducerOutcome {
  const headers: ProducerBatchHeader[] = [];
  for (const entry of set.batches) if (producerId(entry.bytes) >= 0) headers.push(producerHeader(entry.bytes));
  const endOffset = set.lastOffset + 1;
  if (headers.length === 0)
    return { outcome: 'new', noted: { store: updateMapEndOffset(before, endOffset), aborted: NONE_ABORTED } };
  for (const header of headers) {
    const response = checkDuplicateOrError(before, header, params);
    if (response !== null) return response;
  }
  return { outcome: 'new', noted: applyBatches(before, headers, endOffset) };
}

function checkDuplicateOrError(
  store: ProducerStore,
  header: ProducerBatchHeader,
  params: { readonly origin: AppendOrigin; readonly partition: string },
): ProducerOutcome | null {
  const { producers } = store;
  const duplicate = params.origin === 'client' ? findDuplicate(producers, header) : null;
  if (duplicate !== null) return { outcome: 'duplicate', batch: duplicate };
  if (params.origin === 'replication') return null;
  const rejection: ProducerRejection | null =
    checkProducerEpoch(producers, header, params.partition) ??
    (params.origin === 'client'
      ? (checkFirstSequence(store, header) ?? checkProducer(producers, header, params.partition))
      : checkCoordinatorEpoch(producers, header, params.partition)) ??
    checkTransaction(producers, header, params.partition);
  return rejection === null ? null : { outcome: 'refused', ...rejection };
}

/** Builds a batch set, with positions relative to its start. */
function batchSet(batches: readonly Uint8Array[]): BatchSet {
  const entries: BatchEntry[] = [];
  let sizeBytes = 0;
  let maxTimestampMs: EpochMs = NO_TIMESTAMP;
  let lastOffset: Offset = -1;
  for (const bytes of batches) {
    const entry = batchEntry(bytes, sizeBytes);
    entries.push(entry);
    sizeBytes += entry.sizeBytes;
    lastOffset = entry.lastOffset;
    if (entry.maxTimestampMs > maxTimestampMs) maxTimestampMs = entry.maxTimestampMs;
  }
  return { batches: entries, sizeBytes, lastOffset, maxTimestampMs };
}

function appendInfo(
  log: LogState,
  set: BatchSet,
  params: Pick<AppendInfo, 'firstOffset' | 'logAppendTimeMs' | 'rolledTo'>,
): AppendInfo {
  return {
    firstOffset: params.firstOffset,
    lastOffset: set.lastOffset,
    maxTimestampMs: set.maxTimestampMs,
    logAppendTimeMs: params.logAppendTimeMs,
    logStartOffset: log.logStartOffset,
    sizeBytes: set.sizeBytes,
    batches: set.batches.map((entry) => entry.bytes),
    duplicate: false,
    rolledTo: params.rolledTo,
  };
}

function duplicateInfo(log: LogState, batch: ProducerBatch, rolledTo: Offset | null): AppendInfo {
  return {
    firstOffset: batch.lastOffset - batch.offsetDelta,
    lastOffset: batch.lastOffset,
    maxTimestampMs: batch.timestampMs,
    logAppendTimeMs: batch.timestampMs,
    logStartOffset: log.logStartOffset,
    sizeBytes: 0,
    batches: [],
    duplicate: true,
    rolledTo,
  };
}

function nothingAppended(log: LogState): AppendResult {
  const info: AppendInfo = {
    firstOffset: -1,
    lastOffset: -1,
    maxTimestampMs: NO_TIMESTAMP,
    logAppendTimeMs: NO_TIMESTAMP,
    logStartOffset: log.logStartOffset,
    sizeBytes: 0,
    batches: [],
    duplicate: false,
    rolledTo: null,
  };
  return { log, error: null, info };
}

function reject(log: LogState, error: AppendError, message: string): AppendResult {
  return { log, error, message, recordErrors: NO_RECORD_ERRORS };
}
