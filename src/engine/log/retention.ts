import { assignFields } from '../kernel/mutable.ts';
import { arrayFrom, arrayToList } from '../kernel/persistent-array.ts';
import type { EpochMs, Offset } from '../kernel/units.ts';
import { truncateEpochsFromStart } from './epoch-cache.ts';
import type { LogScope } from './log-scope.ts';
import { copyLog, logSizeBytes, segmentList, withEpochs, type LogState } from './log-state.ts';
import { onLogStartIncremented } from './producer-store.ts';
import { markSegmentsDeleted, markSegmentSnapshotsDeleted } from './delayed-deletion.ts';
import { rollSegment } from './roll.ts';
import { openTimeIndex, retentionTimestampMs, type Segment } from './segment.ts';

export type DeletionReason = 'logStartOffset' | 'retention.bytes' | 'retention.ms';

export interface SegmentsDeleted {
  readonly reason: DeletionReason;
  readonly baseOffsets: readonly Offset[];
}

export type LogStartIncrement =
  | { readonly log: LogState; readonly error: null; readonly changed: boolean }
  | { readonly log: LogState; readonly error: 'OFFSET_OUT_OF_RANGE'; readonly changed: false };

/**
 * Advances logStartOffset for retention, DeleteRecords or to follow the leader. An offset above the high watermark is
 * rejected (UnifiedLog.maybeIncrementLogStartOffset).
 */
export function incrementLogStartOffset(
  log: LogState,
  offset: Offset,
  scope: Pick<LogScope, 'effects'>,
): LogStartIncrement {
  if (offset > log.highWatermark) return { log, error: 'OFFSET_OUT_OF_RANGE', changed: false };
  if (offset <= log.logStartOffset) return { log, error: null, changed: false };
  const raised: LogState = assignFields(copyLog(log), {
    logStartOffset: offset,
    recoveryPoint: Math.max(log.recoveryPoint, offset),
    producers: onLogStartIncremented(log.producers, offset),
  });
  return {
    log: withEpochs(raised, truncateEpochsFromStart(log.leaderEpochs, offset), scope),
    error: null,
    changed: true,
  };
}

/**
 * Deletes the segments below logStartOffset and then, if cleanup.policy includes delete, by size and by age
 * (UnifiedLog.deleteOldSegments).
 */
export function deleteOldSegments(
  log: LogState,
  scope: LogScope,
): { readonly log: LogState; readonly deleted: readonly SegmentsDeleted[] } {
  const deleted: SegmentsDeleted[] = [];
  const run = (current: LogState, reason: DeletionReason): LogState => {
    const { toDelete, firstRetained } = deletableSegments(current, retentionRule(current, reason, scope.context.nowMs));
    if (toDelete.length > 0) deleted.push({ reason, baseOffsets: toDelete.map((segment) => segment.baseOffset) });
    const left = toDelete.length === 0 ? current : deleteSegments(current, toDelete, scope);
    if (reason !== 'retention.ms' || firstRetained !== current.active || current.config.retentionMs < 0) return left;
    const active = openTimeIndex(left.active, scope);
    return active === left.active ? left : assignFields(copyLog(left), { active });
  };
  let retained = run(log, 'logStartOffset');
  if (retained.config.delete) {
    retained = run(retained, 'retention.bytes');
    retained = run(retained, 'retention.ms');
  }
  return { log: retained, deleted };
}

type RetentionRule = (segment: Segment, next: Segment | undefined) => boolean;

function retentionRule(log: LogState, reason: DeletionReason, nowMs: EpochMs): RetentionRule {
  const { retentionBytes, retentionMs } = log.config;
  if (reason === 'logStartOffset') return (_, next) => next !== undefined && next.baseOffset <= log.logStartOffset;
  if (reason === 'retention.ms')
    return (segment) => retentionMs >= 0 && nowMs - retentionTimestampMs(segment) > retentionMs;
  let excessBytes = retentionBytes < 0 ? -1 : logSizeBytes(log) - retentionBytes;
  return (segment) => {
    if (excessBytes - segment.sizeBytes < 0) return false;
    excessBytes -= segment.sizeBytes;
    return true;
  };
}

interface DeletableSegments {
  readonly toDelete: readonly Segment[];
  /** The first segment that the rule retained, or null if the scan ended before one. */
  readonly firstRetained: Segment | null;
}

/** Returns the oldest segments that match the rule and are fully committed. An empty last segment is never included. */
function deletableSegments(log: LogState, rule: RetentionRule): DeletableSegments {
  const segments = segmentList(log);
  const toDelete: Segment[] = [];
  for (const [index, segment] of segments.entries()) {
    const next = segments[index + 1];
    const end = next?.baseOffset ?? log.logEndOffset;
    if (log.highWatermark < end) break;
    if (!rule(segment, next) || (next === undefined && segment.sizeBytes === 0))
      return { toDelete, firstRetained: segment };
    toDelete.push(segment);
  }
  return { toDelete, firstRetained: null };
}

function deleteSegments(log: LogState, toDelete: readonly Segment[], scope: LogScope): LogState {
  // A log always has a segment, so roll first if all are being deleted.
  const rolled = toDelete.length === log.rolled.length + 1 ? rollSegment(log, 0, scope) : log;
  const left = arrayToList(rolled.rolled).slice(toDelete.length);
  const newStart = left[0]?.baseOffset ?? rolled.active.baseOffset;
  const started = incrementLogStartOffset(rolled, newStart, scope).log;
  const removed = markSegmentsDeleted({ ...started, rolled: arrayFrom(left) }, toDelete, scope);
  return markSegmentSnapshotsDeleted(
    removed,
    toDelete.map((segment) => segment.baseOffset),
    scope,
  );
}
