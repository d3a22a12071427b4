import {
  type RaftState,
  type MetadataSnapshot,
  type OffsetAndEpoch,
  type RaftWork,
  traceRaft,
  flushAndBlock,
  type RaftScope,
  copyRaft,
} from './raft-state.ts';
import { latestLeaderEpoch, endOffsetForEpoch, logSizeBytes, updateHighWatermark } from '../../../log/log-state.ts';
import type { LeaderEpoch } from '../../../kernel/units.ts';
import { appendAsFollower } from '../../../log/append.ts';
import {
  isControlBatch,
  baseOffset,
  partitionLeaderEpoch,
  storedCrc,
  maxTimestamp,
} from '../../../protocol/record-batch.ts';
import {
  voterSetsIn,
  checkpointPath,
  type SnapshotContent,
  encodeMetadataSnapshot,
  writeCheckpointFile,
  snapshotSizeBytes,
} from './snapshot-files.ts';
import { deleteDueFiles } from '../../../log/delayed-deletion.ts';
import { truncateTo, truncateFully } from '../../../log/truncate.ts';
import { batchesBetween } from '../../../log/read.ts';
import { incrementLogStartOffset, deleteOldSegments } from '../../../log/retention.ts';

/** Returns the newest snapshot, unless that is the one written by formatting, which covers no record of the log. */
export function latestMetadataSnapshot({ snapshots }: Pick<RaftState, 'snapshots'>): MetadataSnapshot | null {
  const latest = snapshots.at(-1);
  return latest === undefined || latest.endOffset === 0 ? null : latest;
}

/** Returns the log's end. The epoch of an empty log is that of the snapshot that it continues. */
export function logEndOf(raft: Pick<RaftState, 'log' | 'snapshots'>): OffsetAndEpoch {
  const epoch = latestLeaderEpoch(raft.log);
  return { endOffset: raft.log.logEndOffset, epoch: epoch >= 0 ? epoch : (raft.snapshots.at(-1)?.epoch ?? 0) };
}

/** Returns the latest epoch at or below `epoch`, and where it ends in this log (KafkaRaftLog.endOffsetForEpoch). */
function endOfEpoch(raft: RaftState, epoch: LeaderEpoch): OffsetAndEpoch {
  const { leaderEpoch, endOffset } = endOffsetForEpoch(raft.log, epoch);
  if (endOffset < 0) return logEndOf(raft);
  const [earliest] = raft.snapshots;
  return earliest?.endOffset === endOffset && leaderEpoch === epoch ? earliest : { endOffset, epoch: leaderEpoch };
}

/** The result of comparing a follower's log end with the leader's log. */
export type FetchPositionCheck =
  | { readonly kind: 'valid' }
  | { readonly kind: 'diverging' | 'snapshot'; readonly position: OffsetAndEpoch };

/** Checks whether a follower can continue from its log end (RaftLog.validateOffsetAndEpoch). An empty one gets a snapshot if there is any. */
export function checkFetchPosition(raft: RaftState, { endOffset, epoch }: OffsetAndEpoch): FetchPositionCheck {
  const latest = latestMetadataSnapshot(raft);
  const earliestEpoch = raft.snapshots[0]?.epoch ?? 0;
  const { logStartOffset } = raft.log;
  const isBeforeLog =
    endOffset === 0 ||
    endOffset < logStartOffset ||
    epoch < earliestEpoch ||
    (endOffset === logStartOffset && epoch !== earliestEpoch);
  if (latest !== null && isBeforeLog) return { kind: 'snapshot', position: latest };
  if (endOffset === 0) return { kind: 'valid' };
  const position = endOfEpoch(raft, epoch);
  return position.epoch !== epoch || position.endOffset < endOffset
    ? { kind: 'diverging', position }
    : { kind: 'valid' };
}

/**
 * Appends batches that already have their offsets and epochs, and adopts any voter set in them. Kafka's leader assigns
 * both before it appends, so leaders and followers share this function.
 */
export function appendToMetadataLog(work: RaftWork, batches: readonly Uint8Array[]): void {
  const { raft } = work;
  for (const batch of batches) {
    const appended = appendAsFollower(raft.log, [batch], work.scope, raft.epoch);
    raft.log = appended.log;
    if (appended.error !== null)
      return void work.scope.effects.push({ type: 'exit', code: 1, reason: appended.message });
    if (appended.info.batches.length === 0) return;
    if (isControlBatch(batch)) raft.voterHistory = [...raft.voterHistory, ...voterSetsIn([batch])];
    traceRaft(work, {
      type: 'MetadataBatchAppended',
      nodeId: raft.config.local.id,
      baseOffset: baseOffset(batch),
      endOffset: raft.log.logEndOffset,
      epoch: partitionLeaderEpoch(batch),
      batchCrc: storedCrc(batch),
    });
  }
}

/** Makes the log durable. `Simplified:` the indexes are not flushed, because every start rebuilds them. */
export function flushMetadataLog(work: RaftWork): void {
  flushAndBlock(work, work.raft.log.active.paths.log);
}

/** Removes the records that the leader's log does not share (RaftLog.truncateToEndOffset). */
export function truncateDivergentRecords(work: RaftWork, leaderEnd: OffsetAndEpoch): void {
  const { raft, scope } = work;
  const localEnd = endOfEpoch(raft, leaderEnd.epoch);
  const to =
    localEnd.epoch === leaderEnd.epoch ? Math.min(localEnd.endOffset, leaderEnd.endOffset) : localEnd.endOffset;
  const committed = Math.max(raft.highWatermark, raft.snapshots.at(-1)?.endOffset ?? 0);
  if (to < committed) {
    const reason = `The leader requested truncation to offset ${to}, which is below the current high watermark ${committed}`;
    return void scope.effects.push({ type: 'exit', code: 1, reason });
  }
  traceRaft(work, { type: 'MetadataLogTruncated', nodeId: raft.config.local.id, from: raft.log.logEndOffset, to });
  raft.log = deleteDueFiles(truncateTo(raft.log, to, scope).log, scope);
  raft.voterHistory = raft.voterHistory.filter(({ offset }) => offset < to);
}

/** Empties the log, so that it continues the latest snapshot (RaftLog.truncateToLatestSnapshot). */
export function restartLogAtSnapshot(work: RaftWork, snapshot: MetadataSnapshot): void {
  const { raft, scope } = work;
  raft.log = deleteDueFiles(truncateFully(raft.log, { startAt: snapshot.endOffset }, scope), scope);
  for (const older of raft.snapshots.filter((other) => other !== snapshot))
    scope.effects.push({ type: 'delete', path: checkpointPath(raft.log.dir, older) });
  raft.snapshots = [snapshot];
}

/** Rebuilds the voter sets from the latest snapshot and the log after it, and reports the log's end. */
export function onMetadataLogOpened(work: RaftWork): void {
  const { raft } = work;
  const { endOffset = 0, batches = [] } = raft.snapshots.at(-1) ?? {};
  raft.voterHistory = [
    ...voterSetsIn(batches).map(({ voters }) => ({ offset: endOffset - 1, voters })),
    ...voterSetsIn(batchesBetween(raft.log, endOffset, raft.log.logEndOffset)),
  ];
  traceRaft(work, {
    type: 'MetadataLogOpened',
    nodeId: raft.config.local.id,
    logEndOffset: raft.log.logEndOffset,
    lastEpoch: logEndOf(raft).epoch,
  });
}

/** Stores a snapshot of committed records, and then applies the retention limits. */
export function storeMetadataSnapshot(
  state: RaftState,
  content: Omit<SnapshotContent, 'voters'>,
  scope: RaftScope,
): RaftState {
  if (content.endOffset <= (state.snapshots.at(-1)?.endOffset ?? 0)) return state;
  const work: RaftWork = { raft: copyRaft(state), scope };
  const { raft } = work;
  const included = raft.voterHistory.filter(({ offset }) => offset < content.endOffset);
  const voters = included.at(-1)?.voters ?? null;
  const snapshot = encodeMetadataSnapshot(raft.config, { ...content, voters }, scope.context);
  writeCheckpointFile(raft.log.dir, snapshot, scope);
  raft.snapshots = [...raft.snapshots, snapshot];
  traceRaft(work, {
    type: 'MetadataSnapshotWritten',
    nodeId: raft.config.local.id,
    endOffset: snapshot.endOffset,
    sizeBytes: snapshotSizeBytes(snapshot),
  });
  cleanMetadataLog(work);
  return raft;
}

/**
 * Deletes the oldest snapshot and the segments before the next one while `metadata.max.retention.bytes` or
 * `metadata.max.retention.ms` is exceeded (KafkaRaftLog.maybeClean). `Simplified:` this runs after each snapshot, and in
 * Kafka once a minute.
 */
function cleanMetadataLog({ raft, scope }: RaftWork): void {
  const { retentionBytes, retentionMs } = raft.config;
  for (;;) {
    const [oldest, next] = raft.snapshots;
    if (oldest?.batches[0] === undefined || next === undefined) return;
    const sizeBytes = raft.snapshots.reduce(
      (sum, snapshot) => sum + snapshotSizeBytes(snapshot),
      logSizeBytes(raft.log),
    );
    const isTooOld = retentionMs >= 0 && scope.context.nowMs - maxTimestamp(oldest.batches[0]) > retentionMs;
    if (!isTooOld && (retentionBytes < 0 || sizeBytes <= retentionBytes)) return;
    const started = incrementLogStartOffset(updateHighWatermark(raft.log, next.endOffset), next.endOffset, scope).log;
    raft.log = deleteDueFiles(deleteOldSegments(started, scope).log, scope);
    scope.effects.push({ type: 'delete', path: checkpointPath(raft.log.dir, oldest) });
    raft.snapshots = raft.snapshots.slice(1);
  }
}
