import type { OffsetAndEpoch, RaftState, RaftScope } from '../raft/raft-state.ts';
import { type MetadataImage, EMPTY_IMAGE } from '../image/metadata-image.ts';
import type { EpochMs } from '../../../kernel/units.ts';
import { type Mutable, assignFields } from '../../../kernel/mutable.ts';
import { latestMetadataSnapshot, storeMetadataSnapshot } from '../raft/raft-log.ts';
import { replayBatches, replayRecord } from '../image/replay.ts';
import { controllerReplayError, replayError } from '../image/replay-error.ts';
import { batchesBetween } from '../../../log/read.ts';
import { decodeMetadataBatch, type MetadataBatch } from '../records/metadata-batch.ts';
import { commitEvents } from './commit-events.ts';
import { updateChecksum } from '../image/image-changes.ts';
import { recordsOfImage } from '../image/image-records.ts';

/** Replays a node's committed records into its image, and takes snapshots (MetadataLoader, SnapshotGenerator). */
export interface MetadataLoader extends OffsetAndEpoch {
  readonly image: MetadataImage;
  readonly checksum: number;
  /** The timestamp of the last replayed batch. */
  readonly timestampMs: EpochMs;
  readonly bytesSinceSnapshot: number;
  readonly lastSnapshotMs: EpochMs;
  /** Whether a record did not fit the image, after which this process takes no snapshot. */
  readonly hasSkippedRecord: boolean;
}

interface LoadingNode {
  readonly raft: RaftState;
  readonly hasLed: boolean;
  readonly isController: boolean;
}

export interface SnapshotPolicy {
  readonly maxBytesBetweenSnapshots: number;
  /** Zero disables snapshots by time. */
  readonly maxSnapshotIntervalMs: number;
}

export function newMetadataLoader(nowMs: EpochMs): MetadataLoader {
  return {
    image: EMPTY_IMAGE,
    checksum: 0,
    endOffset: 0,
    epoch: 0,
    timestampMs: 0,
    bytesSinceSnapshot: 0,
    lastSnapshotMs: nowMs,
    hasSkippedRecord: false,
  };
}

/**
 * Replays up to the high watermark. It starts from the latest snapshot at startup, and if the log lacks the next record.
 * `hasLed` is true if the node was the leader during this step, which makes it trace what the records mean.
 */
export function loadCommitted(
  loader: MetadataLoader,
  { raft, hasLed, isController }: LoadingNode,
  scope: RaftScope,
): MetadataLoader {
  if (raft.highWatermark <= loader.endOffset) return loader;
  const next: Mutable<MetadataLoader> = { ...loader };
  const snapshot = latestMetadataSnapshot(raft);
  if (snapshot !== null && (loader.endOffset === 0 || loader.endOffset < raft.log.logStartOffset))
    assignFields(next, {
      image: replayBatches(EMPTY_IMAGE, snapshot.batches),
      endOffset: snapshot.endOffset,
      epoch: snapshot.epoch,
      bytesSinceSnapshot: 0,
    });
  const nodeId = raft.config.local.id;
  for (const bytes of batchesBetween(raft.log, next.endOffset, raft.highWatermark)) {
    const batch = decodeMetadataBatch(bytes);
    const { image } = next;
    const fatalError = loadBatch(next, batch, isController);
    if (fatalError !== null) {
      scope.effects.push({ type: 'exit', code: 1, reason: fatalError });
      return loader;
    }
    if (hasLed) for (const event of commitEvents(image, batch, nodeId)) scope.effects.push({ type: 'trace', event });
    next.endOffset = batch.endOffset;
    next.epoch = batch.epoch;
    next.timestampMs = batch.timestampMs;
    next.bytesSinceSnapshot += bytes.length;
  }
  next.checksum = updateChecksum(loader.checksum, loader.image, next.image);
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'MetadataReplayed',
      nodeId,
      endOffset: next.endOffset,
      epoch: next.epoch,
      imageChecksum: next.checksum,
    },
  });
  return next;
}

/**
 * Replays a batch into the image, and returns the error that ends the process, or null. A record that does not fit is
 * fatal for a controller, while a broker skips it (MetadataBatchLoader, SharedServer.metadataLoaderFaultHandler).
 */
function loadBatch(loader: Mutable<MetadataLoader>, batch: MetadataBatch, isController: boolean): string | null {
  if (batch.baseOffset !== loader.endOffset) return `The metadata log has no record at offset ${loader.endOffset}`;
  for (const [i, record] of batch.records.entries()) {
    const error = isController ? controllerReplayError(loader.image, record) : replayError(loader.image, record);
    if (error === null) loader.image = replayRecord(loader.image, record);
    else if (isController) return `Error loading metadata log record from offset ${batch.baseOffset + i}: ${error}`;
    else loader.hasSkippedRecord = true;
  }
  return null;
}

/** Writes a snapshot of the image if enough bytes or time have passed since the last one. */
export function maybeTakeSnapshot(
  node: { readonly loader: MetadataLoader; readonly raft: RaftState },
  { maxBytesBetweenSnapshots, maxSnapshotIntervalMs }: SnapshotPolicy,
  scope: RaftScope,
): { readonly loader: MetadataLoader; readonly raft: RaftState } {
  const { nowMs } = scope.context;
  const { image, endOffset, epoch, timestampMs, bytesSinceSnapshot, lastSnapshotMs } = node.loader;
  const isDue =
    bytesSinceSnapshot >= maxBytesBetweenSnapshots ||
    (maxSnapshotIntervalMs > 0 && nowMs - lastSnapshotMs >= maxSnapshotIntervalMs);
  if (!isDue || image.features.size === 0 || node.loader.hasSkippedRecord) return node;
  return {
    loader: { ...node.loader, bytesSinceSnapshot: 0, lastSnapshotMs: nowMs },
    raft: storeMetadataSnapshot(node.raft, { endOffset, epoch, timestampMs, records: recordsOfImage(image) }, scope),
  };
}
