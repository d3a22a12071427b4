import { assignFields } from '../kernel/mutable.ts';
import type { DiskError } from '../kernel/system.ts';
import type { Offset } from '../kernel/units.ts';
import type { LogScope } from './log-scope.ts';
import { copyLog, floorSegmentIndex, segmentAt, segmentCount, type LogState, type PendingFlush } from './log-state.ts';
import { flushSegment } from './segment.ts';

/**
 * The flush operations of log n are numbered from n * 2^20, so that a `diskDone` identifies its log. Operation 0
 * belongs to no log.
 */
const OPERATIONS_PER_LOG = 1048576;

/** Returns the id of the log that a flush operation belongs to, or 0 for an unawaited flush. */
export function logIdOfOperation(operation: number): number {
  return Math.floor(operation / OPERATIONS_PER_LOG);
}

/** Flushes the entire log (UnifiedLog.flush). The recovery point advances when the flush completes. */
export function flushLog(log: LogState, scope: LogScope, by: PendingFlush['by']): LogState {
  return flushUpTo(log, log.logEndOffset, scope, by);
}

/**
 * Flushes the segments up to `offset` that no earlier flush covers, because the device completes flushes in order. The
 * recovery point becomes `offset` on completion. An append waits for the flush that it causes. A flush caused by a roll does
 * not count for `flush.messages`.
 */
export function flushUpTo(log: LogState, offset: Offset, scope: LogScope, by: PendingFlush['by']): LogState {
  const fromOffset = requestedRecoveryPoint(log);
  if (offset <= fromOffset) return log;
  const operation = log.logId * OPERATIONS_PER_LOG + log.nextOperation;
  let filesLeft = 0;
  for (let i = Math.max(0, floorSegmentIndex(log, fromOffset)); i < segmentCount(log); i++) {
    const segment = segmentAt(log, i);
    if (segment === undefined || segment.baseOffset >= offset) break;
    filesLeft += flushSegment(segment, by === 'append' ? { operation, isBlocking: true } : { operation }, scope);
  }
  const pending = { operation, recoveryPoint: offset, filesLeft, by };
  return assignFields(copyLog(log), {
    pendingFlushes: [...log.pendingFlushes, pending],
    nextOperation: (log.nextOperation + 1) % OPERATIONS_PER_LOG,
  });
}

/** Returns whether an append is waiting for its flush. In Kafka, it holds the log's lock meanwhile. */
export function isAppendFlushing(log: LogState): boolean {
  return log.pendingFlushes.some(({ by }) => by === 'append');
}

/** Makes the calling thread wait for an earlier append's flush, by queueing another one behind it on the device. */
export function awaitAppendFlush(log: LogState, scope: LogScope): void {
  if (isAppendFlushing(log)) flushSegment(log.active, { operation: 0, isBlocking: true }, scope);
}

/** Returns the recovery point that results once all pending flushes complete. */
function requestedRecoveryPoint(log: LogState): Offset {
  let offset = log.recoveryPoint;
  for (const pending of log.pendingFlushes) offset = Math.max(offset, pending.recoveryPoint);
  return offset;
}

/**
 * Returns the number of records that are neither flushed nor covered by a pending flush of the entire log
 * (LocalLog.unflushedMessages).
 */
export function unflushedCount(log: LogState): number {
  let offset = log.recoveryPoint;
  for (const pending of log.pendingFlushes) if (pending.by !== 'roll') offset = Math.max(offset, pending.recoveryPoint);
  return log.logEndOffset - offset;
}

/**
 * Handles the completion of one file of a flush. On an error the recovery point stays, and the broker takes the log dir
 * offline.
 */
export function onFlushDone(log: LogState, operation: number, error: DiskError | null, scope: LogScope): LogState {
  const done = log.pendingFlushes.find((pending) => pending.operation === operation);
  if (done === undefined) return log;
  if (error !== null)
    return assignFields(copyLog(log), { pendingFlushes: log.pendingFlushes.filter((pending) => pending !== done) });
  if (done.filesLeft > 1) {
    const pendingFlushes = log.pendingFlushes.map((pending) =>
      pending === done ? { ...pending, filesLeft: pending.filesLeft - 1 } : pending,
    );
    return assignFields(copyLog(log), { pendingFlushes });
  }
  const pendingFlushes = log.pendingFlushes.filter((pending) => pending !== done);
  if (done.recoveryPoint <= log.recoveryPoint) return assignFields(copyLog(log), { pendingFlushes });
  return assignFields(copyLog(log), {
    pendingFlushes,
    recoveryPoint: done.recoveryPoint,
    lastFlushedMs: scope.context.nowMs,
  });
}
