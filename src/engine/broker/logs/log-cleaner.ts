import type { DiskError } from '../../kernel/system.ts';
import { assignFields } from '../../kernel/mutable.ts';
import { mapDelete, mapGet, mapSet, mapValues, type PersistentMap } from '../../kernel/persistent-map.ts';
import { msToUs, type Offset } from '../../kernel/units.ts';
import type { PartitionOffset } from '../../log/checkpoint-files.ts';
import { cleanableOf, isDue, segmentsBetween, type Cleanable } from '../../log/cleaner/cleanable.ts';
import {
  cleanedFiles,
  cleanGroup,
  NO_CLEANING_STATS,
  planCleaning,
  replaceSegments,
} from '../../log/cleaner/clean-log.ts';
import { NO_ONGOING_TRANSACTIONS } from '../../log/cleaner/cleaned-transactions.ts';
import { CLEANER_OFFSET_CHECKPOINT } from '../../log/file-names.ts';
import { logName, type LogState } from '../../log/log-state.ts';
import { copyBroker, getPartition, putPartition, requirePartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { LOG_CLEANER } from '../contract/owners.ts';
import { replicaTraceFields, withLog, type Partition } from '../partition/partition.ts';
import { allLogs, writeCheckpoints } from './checkpoints.ts';
import type { LogCleanerState, OngoingCleaning } from '../state/cleaner-state.ts';
import { scheduleFileDeletion } from './file-deletion.ts';
import { applyRetention } from './apply-retention.ts';

/** The name of the only cleaner thread (`Simplified:` log.cleaner.threads is 1). */
const THREAD = 'kafka-log-cleaner-thread-0';

/** Schedules the cleaner's first run if it is enabled (LogCleaner.startup). */
export function startLogCleaner(state: BrokerState, scope: BrokerScope): void {
  if (state.config.cleaner.enable) backOff(state, scope);
}

/** Simplified: with a backoff of 0 Kafka's cleaner spins, which would take no virtual time. */
const MIN_BACKOFF_MS = 10;

function backOff(state: BrokerState, scope: BrokerScope): void {
  wakeAfter(Math.max(MIN_BACKOFF_MS, state.config.cleaner.backoffMs), scope);
}

function wakeAfter(waitMs: number, scope: BrokerScope): void {
  scope.effects.push({
    type: 'setTimer',
    owner: LOG_CLEANER,
    name: THREAD,
    atUs: scope.context.nowUs + msToUs(waitMs),
  });
}

/**
 * Starts cleaning the dirtiest eligible log. If there is none, it applies retention to compacted logs and sleeps for
 * `log.cleaner.backoff.ms` (CleanerThread.doWork).
 */
export function onCleanerTimer(state: BrokerState, scope: BrokerScope): BrokerState {
  if (state.cleaner.ongoing !== null) return state;
  const current = resetCheckpoints(state, scope);
  const filthiest = filthiestLog(current, scope);
  if (filthiest !== null) return beginCleaning(current, filthiest, scope);
  backOff(state, scope);
  return applyRetentionToCompactedLogs(current, scope);
}

interface LogToClean {
  readonly partition: Partition;
  readonly cleanable: Cleanable;
}

/** Resets any checkpoint that is outside its log to the log's start (forceUpdateCheckpoint). */
function resetCheckpoints(state: BrokerState, scope: BrokerScope): BrokerState {
  let { checkpoints } = state.cleaner;
  for (const { key, log } of mapValues(state.partitions)) {
    const known = mapGet(checkpoints, key);
    if (known === undefined || !log.config.compact) continue;
    const { isOutOfRange, firstDirtyOffset } = cleanableOf(log, known, scope.context.nowMs);
    if (isOutOfRange) checkpoints = mapSet(checkpoints, key, firstDirtyOffset);
  }
  return checkpoints === state.cleaner.checkpoints ? state : checkpointCleaner(state, checkpoints, scope);
}

/** Returns the eligible log with the highest dirty ratio (LogCleanerManager.grabFilthiestCompactedLog). */
function filthiestLog(state: BrokerState, scope: BrokerScope): LogToClean | null {
  let filthiest: LogToClean | null = null;
  for (const partition of mapValues(state.partitions)) {
    const { log } = partition;
    if (!log.config.compact || state.cleaner.uncleanable.includes(partition.key)) continue;
    const cleanable = cleanableOf(log, mapGet(state.cleaner.checkpoints, partition.key) ?? null, scope.context.nowMs);
    if (isDue(log, cleanable) && (filthiest === null || cleanable.dirtyRatio > filthiest.cleanable.dirtyRatio))
      filthiest = { partition, cleanable };
  }
  return filthiest;
}

function beginCleaning(state: BrokerState, { partition, cleanable }: LogToClean, scope: BrokerScope): BrokerState {
  const { log } = partition;
  const { firstDirtyOffset, firstUncleanableOffset } = cleanable;
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'LogCleaningStarted',
      ...replicaTraceFields(partition, state.identity.brokerId),
      firstDirtyOffset,
      firstUncleanableOffset,
    },
  });
  const read = [firstDirtyOffset, 0].flatMap((from) => segmentsBetween(log, from, firstUncleanableOffset));
  for (const { paths, sizeBytes } of read)
    scope.effects.push({ type: 'read', path: paths.log, position: 0, sizeBytes, by: 'read' });
  // The disk returns corrupt data, and cleaning would make either the corrupt or the original version permanent.
  if (read.some(({ paths }) => scope.context.flippedBits(paths.log) !== null))
    return markUncleanable(state, partition.key, scope);
  const plan = planCleaning(log, cleanable, state.config.cleaner, scope);
  if (plan.map.unreadable) return markUncleanable(state, partition.key, scope);
  const number = state.cleaner.nextNumber;
  const ongoing: OngoingCleaning = {
    key: partition.key,
    number,
    cleanable,
    plan,
    groupsDone: 0,
    stats: NO_CLEANING_STATS,
    transactions: NO_ONGOING_TRANSACTIONS,
    written: null,
    flushesLeft: 0,
  };
  return writeNextGroup(withCleaner(state, { nextNumber: number + 1 }), ongoing, scope);
}

/** Writes and flushes the `.cleaned` files of the next segment group, or finishes if none is left. */
function writeNextGroup(state: BrokerState, ongoing: OngoingCleaning, scope: BrokerScope): BrokerState {
  const bases = ongoing.plan.groups[ongoing.groupsDone];
  if (bases === undefined) return endCleaning(state, ongoing, scope);
  const { log } = requirePartition(state, ongoing.key);
  const { plan, stats, transactions } = ongoing;
  const written = cleanGroup(log, bases, { plan, stats, config: state.config.cleaner, transactions }, scope);
  if (written.stats.unreadable > 0)
    return markUncleanable(withCleaner(state, { ongoing: { ...ongoing, written } }), ongoing.key, scope);
  const paths = cleanedFiles(written);
  for (const path of paths) scope.effects.push({ type: 'flush', owner: LOG_CLEANER, operation: ongoing.number, path });
  return withCleaner(state, { ongoing: { ...ongoing, written, flushesLeft: paths.length } });
}

/**
 * Excludes a partition with an unreadable batch from cleaning until the process restarts
 * (LogCleanerManager.markPartitionUncleanable).
 */
function markUncleanable(state: BrokerState, key: string, scope: BrokerScope): BrokerState {
  const uncleanable = [...state.cleaner.uncleanable, key];
  const { brokerId } = state.identity;
  scope.effects.push({
    type: 'trace',
    event: { type: 'LogUncleanable', ...replicaTraceFields(requirePartition(state, key), brokerId) },
  });
  if (state.cleaner.ongoing?.key === key) return withCleaner(abortCleaning(state, key, scope), { uncleanable });
  wakeAfter(0, scope);
  return withCleaner(state, { uncleanable });
}

/** Handles a flushed `.cleaned` file and swaps in the group after the last one. A disk error aborts the cleaning. */
export function onCleanerFlushed(
  state: BrokerState,
  done: { readonly operation: number; readonly error: DiskError | null },
  scope: BrokerScope,
): BrokerState {
  const { ongoing } = state.cleaner;
  if (ongoing?.number !== done.operation || ongoing.written === null) return state;
  if (done.error !== null) return abortCleaning(state, ongoing.key, scope);
  const flushesLeft = ongoing.flushesLeft - 1;
  if (flushesLeft > 0) return withCleaner(state, { ongoing: { ...ongoing, flushesLeft } });
  const partition = requirePartition(state, ongoing.key);
  // Compaction was disabled in the meantime.
  if (!partition.log.config.compact) return abortCleaning(state, ongoing.key, scope);
  const log = replaceSegments(partition.log, ongoing.written, scope);
  scheduleFileDeletion(log, scope);
  const { stats, transactions } = ongoing.written;
  return writeNextGroup(
    putPartition(state, withLog(partition, log)),
    { ...ongoing, stats, transactions, written: null, groupsDone: ongoing.groupsDone + 1 },
    scope,
  );
}

/** Finishes a cleaning and immediately looks for the next log (LogCleanerManager.doneCleaning). */
function endCleaning(state: BrokerState, ongoing: OngoingCleaning, scope: BrokerScope): BrokerState {
  const partition = requirePartition(state, ongoing.key);
  const { plan, stats } = ongoing;
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'LogCleaned',
      ...replicaTraceFields(partition, state.identity.brokerId),
      endOffset: plan.endOffset,
      records: stats.records,
      kept: stats.kept,
      tombstones: stats.tombstones,
      bytesBefore: stats.bytesBefore,
      bytesAfter: stats.bytesAfter,
      segments: plan.groups.flat(),
      cleanedSegments: plan.groups.flatMap((group) => group.slice(0, 1)),
    },
  });
  wakeAfter(0, scope);
  const checkpoints = mapSet(state.cleaner.checkpoints, ongoing.key, plan.endOffset);
  return applyRetentionToCompactedLogs(
    checkpointCleaner(withCleaner(state, { ongoing: null }), checkpoints, scope),
    scope,
  );
}

/**
 * Aborts any cleaning of a log that is being truncated or deleted or is no longer compacted
 * (LogCleanerManager.abortCleaning).
 */
export function abortCleaning(state: BrokerState, key: string, scope: BrokerScope): BrokerState {
  const { ongoing } = state.cleaner;
  if (ongoing?.key !== key) return state;
  for (const path of ongoing.written === null ? [] : cleanedFiles(ongoing.written))
    scope.effects.push({ type: 'delete', path });
  const partition = getPartition(state, key);
  if (partition !== null)
    scope.effects.push({
      type: 'trace',
      event: { type: 'LogCleaningAborted', ...replicaTraceFields(partition, state.identity.brokerId) },
    });
  backOff(state, scope);
  return withCleaner(state, { ongoing: null });
}

/**
 * Lowers the cleaner checkpoint after the log was truncated to `offset` (LogCleanerManager.maybeTruncateCheckpoint).
 */
export function truncateCleanerCheckpoint(
  state: BrokerState,
  key: string,
  offset: Offset,
  scope: BrokerScope,
): BrokerState {
  const known = mapGet(state.cleaner.checkpoints, key);
  return known === undefined || known <= offset
    ? state
    : checkpointCleaner(state, mapSet(state.cleaner.checkpoints, key, offset), scope);
}

/** Aborts the cleaning of a deleted log and removes it from the checkpoint. */
export function removeFromCleaner(state: BrokerState, key: string, scope: BrokerScope): BrokerState {
  const next = abortCleaning(state, key, scope);
  return mapGet(next.cleaner.checkpoints, key) === undefined
    ? next
    : checkpointCleaner(next, mapDelete(next.cleaner.checkpoints, key), scope);
}

/** Writes the cleaner checkpoint of each online log dir. */
export function checkpointCleaner(
  state: BrokerState,
  checkpoints: PersistentMap<Offset>,
  scope: BrokerScope,
): BrokerState {
  const entryOf = (log: LogState): PartitionOffset | null => {
    const offset = mapGet(checkpoints, logName(log));
    return offset === undefined ? null : { topic: log.topic, partition: log.partition, offset };
  };
  writeCheckpoints(state, { name: CLEANER_OFFSET_CHECKPOINT, logs: allLogs(state), entryOf }, scope);
  return withCleaner(state, { checkpoints });
}

/**
 * Abandons the cleaning in a failed log dir and drops its logs' checkpoints (LogCleanerManager.handleLogDirFailure).
 */
export function removeFailedDirFromCleaner(
  state: BrokerState,
  keys: readonly string[],
  scope: BrokerScope,
): BrokerState {
  let { checkpoints, ongoing } = state.cleaner;
  for (const key of keys) checkpoints = mapDelete(checkpoints, key);
  if (ongoing !== null && keys.includes(ongoing.key)) {
    ongoing = null;
    backOff(state, scope);
  }
  return withCleaner(state, { checkpoints, ongoing });
}

/**
 * Deletes segments of compacted logs that have expired or are below the log start offset (the second half of
 * LogCleaner.CleanerThread.cleanFilthiestLog).
 */
function applyRetentionToCompactedLogs(state: BrokerState, scope: BrokerScope): BrokerState {
  let next = state;
  for (const partition of mapValues(state.partitions)) {
    if (!partition.log.config.compact || next.cleaner.ongoing?.key === partition.key) continue;
    const log: LogState = applyRetention(partition, state.identity.brokerId, scope);
    if (log !== partition.log) next = putPartition(next, withLog(partition, log));
  }
  return next;
}

function withCleaner(state: BrokerState, cleaner: Partial<LogCleanerState>): BrokerState {
  return assignFields(copyBroker(state), { cleaner: { ...state.cleaner, ...cleaner } });
}
