import { assignFields } from '../kernel/mutable.ts';
import { assert, required } from '../kernel/assert.ts';
import { arrayGet, arrayToList, arrayTruncate, emptyArray } from '../kernel/persistent-array.ts';
import type { Offset } from '../kernel/units.ts';
import { truncateEpochsFromEnd } from './epoch-cache.ts';
import type { LogScope } from './log-scope.ts';
import {
  copyLog,
  dropEpochsBeyondEnd,
  segmentAt,
  segmentCount,
  segmentList,
  updateHighWatermark,
  withEpochs,
  type LogState,
} from './log-state.ts';
import { onHighWatermarkUpdated, rebuildProducers, restartProducers } from './producer-store.ts';
import { producerSource } from './producer-source.ts';
import { markSegmentsDeleted, markSegmentSnapshotsDeleted } from './delayed-deletion.ts';
import { createSegment, truncateSegment } from './segment.ts';
import { NO_TRANSACTIONS } from './transactions.ts';

/** `truncated` is false if the log already ended at or below the target. */
export interface Truncation {
  readonly log: LogState;
  readonly truncated: boolean;
}

/**
 * Removes everything from `target` on (UnifiedLog.truncateTo). A batch that straddles the target is removed entirely,
 * but the log end is still exactly `target`. A target below the first segment empties the log. The caller then
 * checkpoints the recovery points (LogManager.truncateTo).
 */
export function truncateTo(log: LogState, target: Offset, scope: LogScope): Truncation {
  assert(target >= 0, `an offset of 0 or more to truncate to, got ${target}`);
  // A leader that wrote no records leaves an epoch at the log end, which must still be dropped.
  if (target >= log.logEndOffset) return { log: dropEpochsBeyondEnd(log, scope), truncated: false };
  const first = arrayGet(log.rolled, 0) ?? log.active;
  if (first.baseOffset > target) return { log: truncateFully(log, { startAt: target }, scope), truncated: true };
  const toDelete = segmentList(log).filter((segment) => segment.baseOffset > target);
  const retired = markSegmentsDeleted(log, toDelete, scope);
  const shortened = truncateSegments(retired, { target, keptCount: segmentCount(log) - toDelete.length }, scope);
  const cut = withEpochs(
    markSegmentSnapshotsDeleted(
      shortened,
      toDelete.map((segment) => segment.baseOffset),
      scope,
    ),
    truncateEpochsFromEnd(log.leaderEpochs, target),
    scope,
  );
  const started: LogState = { ...cut, logStartOffset: Math.min(target, log.logStartOffset) };
  const { producerIdExpirationMs: expirationMs } = log.config;
  const goal = {
    dir: log.dir,
    lastOffset: target,
    expirationMs,
    reloadFromCleanShutdown: false,
    source: producerSource(started),
  };
  const producers = rebuildProducers(started.producers, goal, scope);
  const settled = updateHighWatermark({ ...started, producers }, log.highWatermark);
  // The rebuilt producer state needs the high watermark even if it is unchanged. Kafka passes it on the next append or
  // fetch.
  const hears = producers.transactions !== NO_TRANSACTIONS;
  return {
    log: hears ? { ...settled, producers: onHighWatermarkUpdated(settled.producers, settled.highWatermark) } : settled,
    truncated: true,
  };
}

function truncateSegments(
  log: LogState,
  cut: { readonly target: Offset; readonly keptCount: number },
  scope: LogScope,
): LogState {
  const last = required(segmentAt(log, cut.keptCount - 1), 'a segment at or below the target');
  return assignFields(copyLog(log), {
    ...endAt(log, cut.target),
    rolled: arrayTruncate(log.rolled, cut.keptCount - 1),
    active: truncateSegment(last, cut.target, scope),
  });
}

/** Returns the new log end, with the recovery point and pending flushes capped at it. */
function endAt(log: LogState, target: Offset): Pick<LogState, 'logEndOffset' | 'recoveryPoint' | 'pendingFlushes'> {
  return {
    logEndOffset: target,
    recoveryPoint: Math.min(log.recoveryPoint, target),
    pendingFlushes: log.pendingFlushes.map((pending) => ({
      ...pending,
      recoveryPoint: Math.min(pending.recoveryPoint, target),
    })),
  };
}

/**
 * Deletes all segments and starts an empty one at `startAt`, which is also the default `logStartOffset`
 * (UnifiedLog.truncateFullyAndStartAt).
 */
export function truncateFully(
  log: LogState,
  target: { readonly startAt: Offset; readonly logStartOffset?: Offset },
  scope: LogScope,
): LogState {
  const { startAt } = target;
  const logStartOffset = target.logStartOffset ?? startAt;
  const retired = markSegmentsDeleted(log, [...arrayToList(log.rolled), log.active], scope);
  const emptied: LogState = {
    ...retired,
    ...endAt(log, startAt),
    rolled: emptyArray(),
    active: createSegment(log.dir, startAt, log.config, scope),
    logStartOffset,
    highWatermark: Math.max(startAt, logStartOffset),
  };
  const cleared = withEpochs(emptied, [], scope);
  const restarted = restartProducers(cleared.producers, log.dir, startAt, scope);
  const { producerIdExpirationMs: expirationMs } = log.config;
  const goal = {
    dir: log.dir,
    lastOffset: startAt,
    expirationMs,
    reloadFromCleanShutdown: false,
    source: producerSource(cleared),
  };
  return { ...cleared, producers: rebuildProducers(restarted, goal, scope) };
}
