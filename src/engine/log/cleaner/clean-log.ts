import { assignFields } from '../../kernel/mutable.ts';
import { assert } from '../../kernel/assert.ts';
import { arrayFrom, arrayToList } from '../../kernel/persistent-array.ts';
import { EMPTY_BYTES } from '../../kernel/bytes.ts';
import { MAX_INT, type Offset } from '../../kernel/units.ts';
import { batchError, isControlBatch, readRecords } from '../../protocol/record-batch.ts';
import { batchEntry } from '../batch-header.ts';
import { bytesAt, lastOffsetAt, type BatchEntry } from '../batch-list.ts';
import { CLEANED_SUFFIX, SWAP_SUFFIX } from '../file-names.ts';
import type { LogScope } from '../log-scope.ts';
import { copyLog, segmentList, type LogState } from '../log-state.ts';
import { markSegmentsDeleted, markSegmentSnapshotsDeleted } from '../delayed-deletion.ts';
import {
  appendToSegment,
  copySegment,
  emptySegment,
  filesOfSegment,
  preallocateIndexes,
  sealIndexes,
  type BatchSet,
  type Segment,
} from '../segment.ts';
import { NO_TIMESTAMP, OFFSET_ENTRY_BYTES, TIME_ENTRY_BYTES } from '../segment-index.ts';
import { abortedBetween } from '../read.ts';
import { encodeTxnIndex } from '../txn-index.ts';
import { segmentsBetween, type Cleanable } from './cleanable.ts';
import type { CleanerConfig } from './cleaner-config.ts';
import {
  addAborted,
  isDiscardable,
  newCleanedTransactions,
  NO_ONGOING_TRANSACTIONS,
  toOngoingTransactions,
  type CleanedTransactions,
  type OngoingTransactions,
} from './cleaned-transactions.ts';
import { filterBatch, type CleanerStats, type RecordFilter } from './filter-batches.ts';
import { newOffsetMap, putOffset, type OffsetMap } from './offset-map.ts';

/** The immutable plan of a compaction pass: the offset map and the groups of segments to merge. */
export interface CleaningPlan {
  readonly map: Readonly<OffsetMap>;
  /** One past the last offset that the map holds: the new first dirty offset. */
  readonly endOffset: Offset;
  /** Base offsets of the segments of each group. */
  readonly groups: readonly (readonly Offset[])[];
}

/** Running totals of a compaction pass. */
export interface CleaningStats extends Readonly<CleanerStats> {
  readonly bytesBefore: number;
  readonly bytesAfter: number;
}

export const NO_CLEANING_STATS: CleaningStats = {
  records: 0,
  kept: 0,
  tombstones: 0,
  unreadable: 0,
  bytesBefore: 0,
  bytesAfter: 0,
};

/** The `.cleaned` segment that will replace a group. */
export interface CleanedGroup {
  readonly segment: Segment;
  readonly bases: readonly Offset[];
  readonly stats: CleaningStats;
  /** The transaction state to carry into the next group. */
  readonly transactions: OngoingTransactions;
}

/**
 * Plans a pass (first half of Cleaner.doClean): maps each key in the dirty range to its latest offset, then groups the
 * segments below the mapped end. The active segment is never included.
 */
export function planCleaning(
  log: LogState,
  cleanable: Cleanable,
  config: CleanerConfig,
  scope: LogScope,
): CleaningPlan {
  const map = mapOffsets(log, cleanable, config, scope);
  const endOffset = map.latestOffset + 1;
  const groups = groupSegments(segmentsBetween(log, 0, endOffset), log, cleanable.firstUncleanableOffset);
  return { map, endOffset, groups: groups.map((group) => group.map((segment) => segment.baseOffset)) };
}

/** Runs a complete compaction pass without waiting for flushes. */
export function cleanLog(
  log: LogState,
  cleanable: Cleanable,
  config: CleanerConfig,
  scope: LogScope,
): { readonly log: LogState; readonly endOffset: Offset; readonly stats: CleaningStats } {
  const plan = planCleaning(log, cleanable, config, scope);
  let next = log;
  let stats = NO_CLEANING_STATS;
  let transactions = NO_ONGOING_TRANSACTIONS;
  for (const bases of plan.groups) {
    const cleaned = cleanGroup(next, bases, { plan, stats, config, transactions }, scope);
    ({ stats, transactions } = cleaned);
    next = replaceSegments(next, cleaned, scope);
  }
  return { log: next, endOffset: plan.endOffset, stats };
}

/** Builds the offset map, stopping when it is full (Cleaner.buildOffsetMap). */
function mapOffsets(
  log: LogState,
  { firstDirtyOffset, firstUncleanableOffset }: Cleanable,
  config: CleanerConfig,
  scope: LogScope,
): OffsetMap {
  const map = newOffsetMap(config.dedupeBufferBytes, config.loadFactor);
  const dirty = segmentsBetween(log, firstDirtyOffset, firstUncleanableOffset);
  const transactions = newCleanedTransactions(NO_ONGOING_TRANSACTIONS);
  addAborted(transactions, abortedBetween(log, firstDirtyOffset, firstUncleanableOffset));
  for (const [i, segment] of dirty.entries()) {
    if (segment.damaged.length > 0) return { ...map, unreadable: true };
    for (let at = 0; at < segment.batches.length; at++) {
      const batch = bytesAt(segment.batches, at);
      if (lastOffsetAt(segment.batches, at) < firstDirtyOffset) continue;
      const isControl = isControlBatch(batch);
      const discarded = isDiscardable(transactions, batch, isControl);
      if (!isControl && !discarded && !mapBatch(map, batch, firstDirtyOffset, scope)) return map;
      map.latestOffset = lastOffsetAt(segment.batches, at);
    }
    map.latestOffset = Math.max(map.latestOffset, (dirty[i + 1]?.baseOffset ?? firstUncleanableOffset) - 1);
  }
  return map;
}

/**
 * Adds a batch's keys to the map. Returns false if the map is full, or if the batch is unreadable, which aborts the
 * pass (LogCleaningException).
 */
function mapBatch(map: OffsetMap, batch: Uint8Array, from: Offset, scope: LogScope): boolean {
  const read = readRecords(batch, scope.context.codecs);
  if (!read.ok || batchError(batch) !== null) {
    map.unreadable = true;
    return false;
  }
  for (const record of read.records)
    if (record.key !== null && record.offset >= from && !putOffset(map, record.key, record.offset)) return false;
  return true;
}

/** Groups adjacent segments that fit into one segment and its indexes (Cleaner.groupSegmentsBySize). */
function groupSegments(
  segments: readonly Segment[],
  { config }: Pick<LogState, 'config'>,
  firstUncleanableOffset: Offset,
): readonly (readonly Segment[])[] {
  const groups: Segment[][] = [];
  segments.forEach((segment, i) => {
    const group = groups[groups.length - 1];
    const first = group?.[0];
    const lastOffset = (segments[i + 1]?.baseOffset ?? firstUncleanableOffset) - 1;
    const total = (size: (one: Segment) => number): number =>
      (group ?? []).reduce((sum, one) => sum + size(one), size(segment));
    const fits =
      first !== undefined &&
      total((one) => one.sizeBytes) <= config.segmentBytes &&
      total((one) => one.offsetIndex.length * OFFSET_ENTRY_BYTES) <= config.segmentIndexBytes &&
      total((one) => one.timeIndex.length * TIME_ENTRY_BYTES) <= config.segmentIndexBytes &&
      (segment.sizeBytes === 0 || lastOffset - first.baseOffset <= MAX_INT);
    if (fits) group?.push(segment);
    else groups.push([segment]);
  });
  return groups;
}

export interface CleaningPass {
  readonly plan: CleaningPlan;
  readonly stats: CleaningStats;
  readonly config: CleanerConfig;
  /** The transaction state after the previous group. */
  readonly transactions: OngoingTransactions;
}

/** Writes one group's `.cleaned` files (Cleaner.cleanSegments), appending once per I/O buffer as Kafka does. */
export function cleanGroup(log: LogState, bases: readonly Offset[], pass: CleaningPass, scope: LogScope): CleanedGroup {
  const group = segmentsAt(log, bases);
  const { records, kept: retained, tombstones, unreadable } = pass.stats;
  const stats: CleanerStats = { records, kept: retained, tombstones, unreadable };
  const transactions = newCleanedTransactions(pass.transactions);
  const segment = writeCleaned(log, group, { ...pass, stats, transactions }, scope);
  const bytesBefore = pass.stats.bytesBefore + group.reduce((sum, one) => sum + one.sizeBytes, 0);
  const bytesAfter = pass.stats.bytesAfter + segment.sizeBytes;
  return {
    segment,
    bases,
    stats: { ...stats, bytesBefore, bytesAfter },
    transactions: toOngoingTransactions(transactions),
  };
}

/** Returns a group's segments. They all still exist, because any other removal of a rolled segment aborts the pass. */
function segmentsAt(log: LogState, bases: readonly Offset[]): readonly Segment[] {
  const rolled = arrayToList(log.rolled).filter((segment) => bases.includes(segment.baseOffset));
  assert(rolled.length === bases.length, `rolled segments ${bases.join(', ')} of ${log.dir}`);
  return rolled;
}

interface WritePass {
  readonly plan: CleaningPlan;
  readonly stats: CleanerStats;
  readonly config: CleanerConfig;
  readonly transactions: CleanedTransactions;
}

function writeCleaned(
  log: LogState,
  group: readonly Segment[],
  { plan, stats, config, transactions }: WritePass,
  scope: LogScope,
): Segment {
  const { map } = plan;
  const first = group[0]?.baseOffset ?? 0;
  const filter: RecordFilter = {
    map,
    transactions,
    producers: log.producers.producers,
    nowMs: scope.context.nowMs,
    deleteRetentionMs: log.config.deleteRetentionMs,
  };
  const opened = emptySegment(log.dir, first, log.config, scope.context);
  scope.effects.push({ type: 'append', path: `${opened.paths.log}${CLEANED_SUFFIX}`, bytes: EMPTY_BYTES });
  let cleaned = preallocateIndexes(assignFields(copySegment(opened), { paths: cleanedPaths(opened) }), scope);
  const all = segmentList(log);
  for (const segment of group) {
    stats.unreadable += segment.damaged.length;
    const below =
      all[all.findIndex((one) => one.baseOffset === segment.baseOffset) + 1]?.baseOffset ?? log.logEndOffset;
    addAborted(transactions, abortedBetween(log, segment.baseOffset, below));
    let set: BatchEntry[] = [];
    let readBytes = 0;
    for (let i = 0; i < segment.batches.length; i++) {
      const batch = bytesAt(segment.batches, i);
      readBytes += batch.length;
      const retained = filterBatch(batch, filter, stats, scope.context);
      if (retained !== null)
        set.push(
          batchEntry(
            retained,
            set.reduce((sum, one) => sum + one.sizeBytes, 0),
          ),
        );
      if (readBytes < config.ioBufferBytes) continue;
      cleaned = appendSet(cleaned, set, log, scope);
      set = [];
      readBytes = 0;
    }
    cleaned = appendSet(cleaned, set, log, scope);
  }
  if (transactions.kept.length > 0) {
    scope.effects.push({ type: 'append', path: cleaned.paths.txnIndex, bytes: encodeTxnIndex(transactions.kept) });
    cleaned = assignFields(copySegment(cleaned), { txnIndex: transactions.kept });
  }
  const lastModifiedMs = group[group.length - 1]?.lastModifiedMs ?? cleaned.lastModifiedMs;
  scope.effects.push({ type: 'utimes', path: cleaned.paths.log, modifiedMs: lastModifiedMs });
  return assignFields(copySegment(sealIndexes(cleaned, scope)), { lastModifiedMs });
}

function cleanedPaths(segment: Segment): Segment['paths'] {
  const { log, index, timeIndex, txnIndex } = segment.paths;
  return {
    log: log + CLEANED_SUFFIX,
    index: index + CLEANED_SUFFIX,
    timeIndex: timeIndex + CLEANED_SUFFIX,
    txnIndex: txnIndex + CLEANED_SUFFIX,
  };
}

function appendSet(segment: Segment, entries: readonly BatchEntry[], log: LogState, scope: LogScope): Segment {
  const last = entries[entries.length - 1];
  if (last === undefined) return segment;
  const maxTimestampMs = entries.reduce((max, entry) => Math.max(max, entry.maxTimestampMs), NO_TIMESTAMP);
  const set: BatchSet = {
    batches: entries,
    sizeBytes: last.position + last.sizeBytes,
    lastOffset: last.lastOffset,
    maxTimestampMs,
  };
  return appendToSegment(segment, set, log.config, scope);
}

/** Returns the paths of the `.cleaned` files, which must be flushed before `replaceSegments`. */
export function cleanedFiles({ segment }: CleanedGroup): readonly string[] {
  return filesOfSegment(segment);
}

/**
 * Replaces a group with its cleaned segment (LocalLog.replaceSegments). The new files become `.swap`, the old ones
 * `.deleted`, and only then do the new ones get their final names, so a crash leaves either the old or the new
 * segments.
 */
export function replaceSegments(log: LogState, cleaned: CleanedGroup, scope: LogScope): LogState {
  const { segment, bases } = cleaned;
  const group = segmentsAt(log, bases);
  const files = filesOfSegment(segment);
  const stemOf = (path: string): string => path.slice(0, path.length - CLEANED_SUFFIX.length);
  for (const path of files) scope.effects.push({ type: 'rename', from: path, to: stemOf(path) + SWAP_SUFFIX });
  const retired = markSegmentsDeleted(log, group, scope);
  for (const path of files) scope.effects.push({ type: 'rename', from: stemOf(path) + SWAP_SUFFIX, to: stemOf(path) });
  const { paths } = emptySegment(log.dir, segment.baseOffset, log.config, scope.context);
  const settled = assignFields(copySegment(segment), { paths });
  const rolled = arrayToList(retired.rolled).flatMap((one) =>
    one === group[0] ? [settled] : group.includes(one) ? [] : [one],
  );
  const replaced = assignFields(copyLog(retired), { rolled: arrayFrom(rolled) });
  const gone = bases.slice(1);
  return gone.length === 0 ? replaced : markSegmentSnapshotsDeleted(replaced, gone, scope);
}
