import { assignFields } from '../kernel/mutable.ts';
import { emptyTree, namesInFolder, readFile, type FileTree } from '../kernel/files.ts';
import { arrayFrom, arrayToList, emptyArray } from '../kernel/persistent-array.ts';
import { mapGet } from '../kernel/persistent-map.ts';
import type { Offset, PartitionId, Uuid } from '../kernel/units.ts';
import { EMPTY_BYTES } from '../kernel/bytes.ts';
import { assert, required } from '../kernel/assert.ts';
import { batchAt, emptyBatches } from './batch-list.ts';
import { decodeEpochCheckpoint, readText } from './checkpoint-files.ts';
import { assignEpochStart, truncateEpochsFromEnd, truncateEpochsFromStart, type EpochCache } from './epoch-cache.ts';
import {
  LEADER_EPOCH_CHECKPOINT,
  LOG_SUFFIX,
  logDirName,
  offsetOfFileName,
  PARTITION_METADATA,
  SNAPSHOT_SUFFIX,
} from './file-names.ts';
import { validateIndexes } from './index-check.ts';
import { deleteOrphanedIndexes, cleanUpTemporaryFiles, type Folder } from './load-files.ts';
import type { LogConfig } from './log-config.ts';
import type { LogScope } from './log-scope.ts';
import { writeEpochCheckpoint, type LogState } from './log-state.ts';
import { readPartitionMetadata } from './partition-metadata.ts';
import { sourceOfSegments } from './producer-source.ts';
import {
  emptyProducerStore,
  rebuildProducers,
  removeStraySnapshots,
  restartProducers,
  takeSnapshot,
  type ProducerStore,
  type Snapshot,
} from './producer-store.ts';
import { NO_CORRUPT_RANGES } from './corruption.ts';
import { recoverSegment, type TruncationCause } from './recovery.ts';
import { scanSegment } from './scan.ts';
import { sharedWithFile } from './shared-batches.ts';
import { readLogTail, readEntireFile } from './startup-reads.ts';
import { markSegmentsDeleted, markSegmentSnapshotsDeleted } from './delayed-deletion.ts';
import { copySegment, createSegment, emptySegment, nextOffset, preallocateIndexes, type Segment } from './segment.ts';
import { decodeOffsetIndex, decodeTimeIndex, lastTimeEntry } from './segment-index.ts';
import { decodeTxnIndex } from './txn-index.ts';

export interface LoadOptions {
  readonly topic: string;
  readonly partition: PartitionId;
  /** The path prefix: the log dir and a slash if the broker has several log dirs, and otherwise empty. */
  readonly parent?: string;
  /** The log's id within its broker. Ids start at 1 and are not reused while the process runs. */
  readonly logId: number;
  readonly config: LogConfig;
  /** Whether `.kafka_cleanshutdown` existed. */
  readonly cleanShutdown: boolean;
  /** From the checkpoint files; 0 when they have no entry. */
  readonly recoveryPoint: Offset;
  readonly logStartOffset: Offset;
}

/** What recovery did. All fields are zero or empty if nothing needed recovery. */
export interface RecoveryInfo {
  /** The base offsets of the recovered segments. */
  readonly segments: readonly Offset[];
  /** The bytes discarded from the first invalid batch on, including later segments. */
  readonly discardedBytes: number;
  /** The position of the first invalid batch and why it was invalid, or null if nothing was truncated. */
  readonly cut: {
    readonly reason: TruncationCause;
    readonly segmentBaseOffset: Offset;
    readonly position: number;
  } | null;
  /** The index errors that forced segments to be recovered. */
  readonly indexProblems: readonly string[];
}

const NOTHING_RECOVERED: RecoveryInfo = { segments: [], discardedBytes: 0, cut: null, indexProblems: [] };

export type LoadResult = { readonly ok: true; readonly log: LogState; readonly recovered: RecoveryInfo } | LoadError;

/**
 * A failure to load a log. An IOException takes the log dir offline (KAFKA_STORAGE_ERROR), and a KafkaException stops
 * the broker from starting.
 */
export interface LoadError {
  readonly ok: false;
  readonly exception: 'IOException' | 'KafkaException';
  readonly message: string;
}

/** Creates a new log by loading an empty directory (LogManager.getOrCreateLog). */
export function createLog(
  options: Pick<LoadOptions, 'topic' | 'partition' | 'parent' | 'logId' | 'config'>,
  scope: LogScope,
): LogState {
  const loaded = loadLog(emptyTree(), { cleanShutdown: true, recoveryPoint: 0, logStartOffset: 0, ...options }, scope);
  assert(loaded.ok, 'an empty folder to load');
  return loaded.log;
}

/**
 * Loads a partition's log (LogLoader.load). It cleans up temporary files, opens the segments, recovers from the
 * recovery point after an unclean shutdown, and rebuilds the epoch cache and producer state. The high watermark starts
 * at logStartOffset, and the caller sets the checkpointed one.
 */
export function loadLog(files: FileTree, options: LoadOptions, scope: LogScope): LoadResult {
  const dir = (options.parent ?? '') + logDirName(options.topic, options.partition);
  const metadata = readPartitionMetadata(files, dir);
  if (!metadata.ok) return { ok: false, exception: 'IOException', message: metadata.message };
  readEntireFile(files, `${dir}/${PARTITION_METADATA}`, scope);
  const epochs = readEpochs(files, dir, scope);
  if (!epochs.ok) return epochs;
  const folder = cleanUpTemporaryFiles({ dir, files, names: namesInFolder(files, dir) }, scope);
  deleteOrphanedIndexes(folder, scope);
  const loading = openSegments(folder, { leaderEpochs: epochs.entries, ...options }, scope);
  if (typeof loading === 'string') return { ok: false, exception: 'KafkaException', message: loading };
  const recovered = options.cleanShutdown ? loading : recoverUnflushed(loading, folder.files, scope);
  return {
    ok: true,
    log: finish(recovered, { topicId: metadata.topicId, storedEpochs: epochs.entries }, scope),
    recovered: recovered.recovered,
  };
}

interface LoadState extends LoadOptions {
  readonly dir: string;
  readonly segments: readonly Segment[];
  readonly leaderEpochs: EpochCache;
  readonly snapshots: readonly Snapshot[];
  readonly recovered: RecoveryInfo;
  /** Segments dropped from the log. Their files are renamed once the log state exists. */
  readonly toDelete: readonly Segment[];
}

function readEpochs(
  files: FileTree,
  dir: string,
  scope: LogScope,
): { readonly ok: true; readonly entries: EpochCache } | LoadError {
  const path = `${dir}/${LEADER_EPOCH_CHECKPOINT}`;
  const text = readText(files, path);
  // Kafka creates an empty file if none exists.
  if (text === null) scope.effects.push({ type: 'append', path, bytes: EMPTY_BYTES });
  readEntireFile(files, path, scope);
  const read = decodeEpochCheckpoint(text ?? '', path);
  if (!read.ok) return { ok: false, exception: 'IOException', message: read.message };
  const impossible = read.entries.find((entry) => entry.epoch < 0 || entry.startOffset < 0);
  if (impossible !== undefined) {
    const shown = `EpochEntry(epoch=${impossible.epoch}, startOffset=${impossible.startOffset})`;
    return {
      ok: false,
      exception: 'KafkaException',
      message: `Received invalid partition leader epoch entry ${shown}`,
    };
  }
  let entries: EpochCache = [];
  for (const entry of read.entries) entries = assignEpochStart(entries, entry);
  return { ok: true, entries };
}

/** Opens all segments in offset order, or returns Kafka's message for a fatal error. */
function openSegments(
  folder: Folder,
  options: LoadOptions & { readonly leaderEpochs: EpochCache },
  scope: LogScope,
): LoadState | string {
  const { dir, files } = folder;
  let loading: LoadState = {
    dir,
    segments: [],
    snapshots: snapshotsOf(folder),
    recovered: NOTHING_RECOVERED,
    toDelete: [],
    // In V8, fields that are added after a spread give each object a hidden class of its own, which is slow.
    ...options,
  };
  const bases = segmentBases(folder);
  const recoverFrom = options.cleanShutdown ? Infinity : floorBase(bases, options.recoveryPoint);
  for (const [index, base] of bases.entries()) {
    const nextBaseOffset = bases[index + 1] ?? Infinity;
    const segment = emptySegment(dir, base, options.config, scope.context);
    const opened = openSegment(
      files,
      segment,
      { cleanShutdown: options.cleanShutdown, recoveredLater: base >= recoverFrom, nextBaseOffset },
      scope,
    );
    if (opened.how === 'refused') return opened.message;
    if (opened.how === 'asItIs') loading = { ...loading, segments: [...loading.segments, opened.segment] };
    else
      loading = recoverOne(
        withIndexError(loading, opened.problem),
        { segment: opened.segment, position: loading.segments.length, nextBaseOffset },
        files,
        scope,
      );
  }
  return loading;
}

/** Returns the base offset of the segment that holds `offset`. */
function floorBase(bases: readonly Offset[], offset: Offset): Offset {
  let floor = 0;
  for (const base of bases) if (base <= offset) floor = base;
  return floor;
}

function segmentBases({ names }: Folder): readonly Offset[] {
  const bases: Offset[] = [];
  for (const name of names) {
    const base = offsetOfFileName(name);
    if (base !== null && name.endsWith(LOG_SUFFIX)) bases.push(base);
  }
  return bases;
}

function withIndexError(loading: LoadState, error: string | null): LoadState {
  if (error === null) return loading;
  return {
    ...loading,
    recovered: { ...loading.recovered, indexProblems: [...loading.recovered.indexProblems, error] },
  };
}

function snapshotsOf({ dir, files, names }: Folder): readonly Snapshot[] {
  const snapshots: Snapshot[] = [];
  for (const name of names) {
    const offset = offsetOfFileName(name);
    if (offset !== null && name.endsWith(SNAPSHOT_SUFFIX))
      snapshots.push({ offset, bytes: readFile(files, `${dir}/${name}`) ?? EMPTY_BYTES });
  }
  return snapshots;
}

type OpenedSegment =
  | { readonly how: 'asItIs'; readonly segment: Segment }
  /** The index error, or null if the `.log` itself needs recovery. */
  | { readonly how: 'toRecover'; readonly segment: Segment; readonly problem: string | null }
  | { readonly how: 'refused'; readonly message: string };

/**
 * Opens a segment from its files, or marks it for recovery if an index is missing or corrupt (LogSegment.sanityCheck).
 */
function openSegment(
  files: FileTree,
  empty: Segment,
  start: { readonly cleanShutdown: boolean; readonly recoveredLater: boolean; readonly nextBaseOffset: Offset },
  scope: LogScope,
): OpenedSegment {
  const { baseOffset, paths } = empty;
  const txnBytes = readFile(files, paths.txnIndex);
  const lastModifiedMs = mapGet(files, paths.log)?.modifiedMs ?? empty.lastModifiedMs;
  const segment: Segment = assignFields(copySegment(empty), {
    txnIndex: txnBytes === null ? null : [],
    lastModifiedMs,
  });
  const indexBytes = readFile(files, paths.index);
  if (indexBytes === null)
    return { how: 'toRecover', segment, problem: `Offset index file ${paths.index} does not exist` };
  readEntireFile(files, paths.txnIndex, scope);
  const txns = decodeTxnIndex(txnBytes ?? EMPTY_BYTES, { path: paths.txnIndex, baseOffset });
  if (!txns.ok)
    return txns.reason === 'corrupt'
      ? { how: 'toRecover', segment, problem: txns.message }
      : { how: 'refused', message: txns.message };
  const timeIndexBytes = readFile(files, paths.timeIndex);
  if (timeIndexBytes === null) scope.effects.push({ type: 'resize', path: paths.timeIndex, sizeBytes: 0 });
  const file = readFile(files, paths.log) ?? EMPTY_BYTES;
  // A segment that will be recovered is not scanned here.
  const offsetIndex = decodeOffsetIndex(indexBytes, baseOffset);
  const { batches, sizeBytes, damaged } = start.recoveredLater
    ? { batches: emptyBatches(), sizeBytes: file.length, damaged: NO_CORRUPT_RANGES }
    : scanSegment(file, { from: baseOffset, below: start.nextBaseOffset }, offsetIndex);
  const timeIndex = decodeTimeIndex(timeIndexBytes ?? EMPTY_BYTES, baseOffset);
  const last = lastTimeEntry(timeIndex, baseOffset);
  const opened: Segment = assignFields(copySegment(segment), {
    batches: sharedWithFile(batches, mapGet(files, paths.log)),
    damaged,
    sizeBytes,
    offsetIndex,
    timeIndex,
    txnIndex: txnBytes === null ? null : txns.entries,
    indexFiles: 'trimmed',
    maxTimestampMs: last.timestampMs,
    offsetOfMaxTimestamp: last.offset,
    rollingTimestampMs: batches.length === 0 ? null : batchAt(batches, 0).maxTimestampMs,
  });
  if (start.recoveredLater) return { how: 'asItIs', segment: opened };
  const error = validateIndexes(opened, {
    index: fileSizeBytes(files, paths.index),
    timeIndex: fileSizeBytes(files, paths.timeIndex),
  });
  if (error !== null) return { how: 'toRecover', segment, problem: error };
  // Unlike in Kafka, trailing garbage triggers recovery, so that the next append does not land after it.
  if (sizeBytes < file.length) return { how: 'toRecover', segment, problem: null };
  return { how: 'asItIs', segment: opened };
}

function fileSizeBytes(files: FileTree, path: string): number {
  return mapGet(files, path)?.sizeBytes ?? 0;
}

/**
 * Recovers a segment and writes a producer snapshot at its end for the next one to start from
 * (LogLoader.recoverSegment).
 */
function recoverOne(
  loading: LoadState,
  at: { readonly segment: Segment; readonly position: number; readonly nextBaseOffset: Offset },
  files: FileTree,
  scope: LogScope,
): LoadState {
  const { dir, config, logStartOffset } = loading;
  const { segment, position } = at;
  const before = sourceOfSegments(loading.segments, logStartOffset);
  const goal = {
    dir,
    lastOffset: segment.baseOffset,
    expirationMs: config.producerIdExpirationMs,
    reloadFromCleanShutdown: false,
    source: before,
  };
  const producers = rebuildProducers(emptyProducerStore(loading.snapshots), goal, scope);
  const seenBefore = loading.recovered.segments.includes(segment.baseOffset);
  const whole = readFile(files, segment.paths.log) ?? EMPTY_BYTES;
  const file = seenBefore ? whole.subarray(0, segment.sizeBytes) : whole;
  if (file.length > 0)
    scope.effects.push({ type: 'read', path: segment.paths.log, position: 0, sizeBytes: file.length, by: 'read' });
  const outcome = recoverSegment(
    segment,
    { file, nextBaseOffset: at.nextBaseOffset, leaderEpochs: loading.leaderEpochs, producers, config },
    scope,
  );
  const { leaderEpochs, truncatedBytes, cut } = outcome;
  const sound: Segment = assignFields(copySegment(outcome.segment), {
    batches: sharedWithFile(outcome.segment.batches, mapGet(files, segment.paths.log)),
  });
  const { snapshots } = takeSnapshot(outcome.producers, dir, scope).store;
  return {
    ...loading,
    segments: [...loading.segments.slice(0, position), sound, ...loading.segments.slice(position + 1)],
    leaderEpochs,
    snapshots,
    recovered: {
      segments: seenBefore ? loading.recovered.segments : [...loading.recovered.segments, segment.baseOffset],
      discardedBytes: loading.recovered.discardedBytes + truncatedBytes,
      cut:
        loading.recovered.cut ??
        (cut === null ? null : { reason: cut, segmentBaseOffset: segment.baseOffset, position: sound.sizeBytes }),
      indexProblems: loading.recovered.indexProblems,
    },
  };
}

/** Recovers the segments from the recovery point on. If one is truncated, all later ones are discarded. */
function recoverUnflushed(loading: LoadState, files: FileTree, scope: LogScope): LoadState {
  let current = loading;
  const below = current.segments.filter((segment) => segment.baseOffset <= loading.recoveryPoint).length;
  for (let position = Math.max(0, below - 1); position < current.segments.length; position++) {
    const before = current.recovered.discardedBytes;
    const segment = required(current.segments[position], 'a segment to recover');
    const nextBaseOffset = current.segments[position + 1]?.baseOffset ?? Infinity;
    current = recoverOne(current, { segment, position, nextBaseOffset }, files, scope);
    if (current.recovered.discardedBytes > before) return discardAfter(current, position);
  }
  return current;
}

function discardAfter(loading: LoadState, position: number): LoadState {
  const toDelete = loading.segments.slice(position + 1);
  const lostBytes = toDelete.reduce((sum, segment) => sum + segment.sizeBytes, 0);
  return {
    ...loading,
    segments: loading.segments.slice(0, position + 1),
    toDelete,
    recovered: { ...loading.recovered, discardedBytes: loading.recovered.discardedBytes + lostBytes },
  };
}

function finish(
  loading: LoadState,
  found: { readonly topicId: Uuid | null; readonly storedEpochs: EpochCache },
  scope: LogScope,
): LogState {
  const last = loading.segments[loading.segments.length - 1];
  const keep = last !== undefined && nextOffset(last) >= loading.logStartOffset;
  if (last !== undefined) readLogTail(last, scope);
  // If the log ends below logStartOffset, its newer files were lost and none of its segments can be used.
  const segments = keep ? loading.segments : [];
  const toDelete = keep ? loading.toDelete : [...loading.segments, ...loading.toDelete];
  const log = initialState(loading, { segments, topicId: found.topicId }, scope);
  const retired = markSegmentsDeleted(log, toDelete, scope);
  const active = preallocateIndexes(
    keep ? log.active : createSegment(loading.dir, loading.logStartOffset, loading.config, scope),
    scope,
  );
  const settled = markSegmentSnapshotsDeleted(
    { ...retired, active },
    toDelete.map((segment) => segment.baseOffset),
    scope,
  );
  const leaderEpochs = trimEpochs(settled, loading.logStartOffset, keep);
  if (!sameEpochs(leaderEpochs, found.storedEpochs)) writeEpochCheckpoint(loading.dir, leaderEpochs, scope);
  const producers = loadProducers(
    settled,
    { cleanShutdown: loading.cleanShutdown, restart: last !== undefined && !keep },
    scope,
  );
  return { ...settled, leaderEpochs, producers };
}

function initialState(
  loading: LoadState,
  found: { readonly segments: readonly Segment[]; readonly topicId: Uuid | null },
  scope: LogScope,
): LogState {
  const { topic, partition, logId, config, dir } = loading;
  const active =
    found.segments[found.segments.length - 1] ?? emptySegment(dir, loading.logStartOffset, config, scope.context);
  const logEndOffset = nextOffset(active);
  const logStartOffset = Math.max(loading.logStartOffset, found.segments[0]?.baseOffset ?? active.baseOffset);
  const flushed =
    loading.cleanShutdown && found.segments.length > 0 ? logEndOffset : Math.min(loading.recoveryPoint, logEndOffset);
  return {
    dir,
    topic,
    partition,
    topicId: found.topicId,
    logId,
    config,
    rolled: found.segments.length > 1 ? arrayFrom(found.segments.slice(0, -1)) : emptyArray(),
    active,
    logStartOffset,
    logEndOffset,
    highWatermark: logStartOffset,
    recoveryPoint: Math.max(flushed, logStartOffset),
    leaderEpochs: loading.leaderEpochs,
    producers: emptyProducerStore(loading.snapshots),
    pendingFlushes: [],
    nextOperation: 0,
    lastFlushedMs: scope.context.nowMs,
    deletions: [],
  };
}

/**
 * Trims the epochs to the log's range. The checkpoint can hold later epochs, because its rewrite on truncation is not
 * awaited.
 */
function trimEpochs(log: LogState, logStartOffsetCheckpoint: Offset, keep: boolean): EpochCache {
  const upToEnd = truncateEpochsFromEnd(keep ? log.leaderEpochs : [], log.logEndOffset);
  return truncateEpochsFromStart(upToEnd, logStartOffsetCheckpoint);
}

function sameEpochs(a: EpochCache, b: EpochCache): boolean {
  return (
    a.length === b.length &&
    a.every((entry, i) => entry.epoch === b[i]?.epoch && entry.startOffset === b[i]?.startOffset)
  );
}

function loadProducers(
  log: LogState,
  params: { readonly cleanShutdown: boolean; readonly restart: boolean },
  scope: LogScope,
): ProducerStore {
  const segments = [...arrayToList(log.rolled), log.active];
  const bases = segments.map((segment) => segment.baseOffset);
  const known = params.restart ? restartProducers(log.producers, log.dir, log.logStartOffset, scope) : log.producers;
  const tidy = removeStraySnapshots(known, log.dir, bases, scope);
  const goal = {
    dir: log.dir,
    lastOffset: log.logEndOffset,
    expirationMs: log.config.producerIdExpirationMs,
    reloadFromCleanShutdown: params.cleanShutdown,
    source: sourceOfSegments(segments, log.logStartOffset),
  };
  return rebuildProducers(tidy, goal, scope);
}
