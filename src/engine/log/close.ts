import { assignFields } from '../kernel/mutable.ts';
import { randomUuid } from '../kernel/random.ts';
import type { Uuid } from '../kernel/units.ts';
import { writeTextAtomically, type PartitionOffset } from './checkpoint-files.ts';
import { deletedDirName, PARTITION_METADATA } from './file-names.ts';
import { LOG_OWNER, UNAWAITED_OPERATION, type LogScope } from './log-scope.ts';
import { copyLog, floorSegmentIndex, logName, segmentAt, segmentCount, type LogState } from './log-state.ts';
import { encodePartitionMetadata, uuidToBase64 } from './partition-metadata.ts';
import { takeSnapshot } from './producer-store.ts';
import { flushSegment, sealIndexes, type Segment } from './segment.ts';

/**
 * Closes a log cleanly: writes a producer snapshot, trims the indexes and flushes (LogManager.shutdown,
 * UnifiedLog.close). The recovery point moves to the log end immediately, for the checkpoint that follows.
 * `Simplified:` the indexes are trimmed before the flush, so one flush is enough.
 */
export function closeLog(log: LogState, scope: LogScope): LogState {
  const { store, path } = takeSnapshot(log.producers, log.dir, scope);
  if (path !== null) scope.effects.push({ type: 'flush', owner: LOG_OWNER, operation: UNAWAITED_OPERATION, path });
  const active: Segment = sealIndexes(log.active, scope);
  const closed: LogState = assignFields(copyLog(log), { active, producers: store });
  for (let i = Math.max(0, floorSegmentIndex(log, log.recoveryPoint)); i < segmentCount(closed); i++) {
    const segment = segmentAt(closed, i);
    if (segment !== undefined) flushSegment(segment, { operation: UNAWAITED_OPERATION }, scope);
  }
  return { ...closed, recoveryPoint: log.logEndOffset, pendingFlushes: [], lastFlushedMs: scope.context.nowMs };
}

export type TopicIdAssignment =
  | { readonly log: LogState; readonly error: null }
  | { readonly log: LogState; readonly error: 'INCONSISTENT_TOPIC_ID'; readonly message: string };

/**
 * Sets the log's topic id and writes `partition.metadata`. An id that differs from an existing one is rejected
 * (UnifiedLog.assignTopicId).
 */
export function assignTopicId(log: LogState, topicId: Uuid, scope: Pick<LogScope, 'effects'>): TopicIdAssignment {
  if (log.topicId === topicId) return { log, error: null };
  if (log.topicId !== null) {
    const message = `Tried to assign topic ID ${uuidToBase64(topicId)} to log for topic partition ${logName(log)}, but log already contained topic ID ${uuidToBase64(log.topicId)}`;
    return { log, error: 'INCONSISTENT_TOPIC_ID', message };
  }
  writeTextAtomically(`${log.dir}/${PARTITION_METADATA}`, encodePartitionMetadata(topicId), scope);
  return { log: assignFields(copyLog(log), { topicId }), error: null };
}

/**
 * Renames a deleted log's directory to a unique name and returns it (UnifiedLog.renameDir). The files are removed
 * later, but the name can be reused immediately.
 */
export function markLogDeleted(log: LogState, scope: LogScope): string {
  const parent = log.dir.slice(0, log.dir.length - logName(log).length);
  const uniqueId = randomUuid(() => scope.context.draw('deleted-log'));
  const dir = parent + deletedDirName(log.topic, log.partition, uniqueId);
  scope.effects.push({ type: 'rename', from: log.dir, to: dir });
  return dir;
}

/** The log's line in `recovery-point-offset-checkpoint`. */
export function recoveryPointEntry(log: LogState): PartitionOffset {
  return { topic: log.topic, partition: log.partition, offset: log.recoveryPoint };
}

/**
 * Returns the log's entry for `log-start-offset-checkpoint`, or null unless the start offset is above the first
 * segment's base.
 */
export function logStartEntry(log: LogState): PartitionOffset | null {
  const first = segmentAt(log, 0) ?? log.active;
  return log.logStartOffset > first.baseOffset
    ? { topic: log.topic, partition: log.partition, offset: log.logStartOffset }
    : null;
}

/** The log's line in `replication-offset-checkpoint`. */
export function highWatermarkEntry(log: LogState): PartitionOffset {
  return { topic: log.topic, partition: log.partition, offset: log.highWatermark };
}
