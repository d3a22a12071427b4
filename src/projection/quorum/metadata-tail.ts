import type { MetadataImage } from '../../engine/control-plane/kraft/image/metadata-image.ts';
import { latestMetadataSnapshot } from '../../engine/control-plane/kraft/raft/raft-log.ts';
import type { RaftState } from '../../engine/control-plane/kraft/raft/raft-state.ts';
import { readCheckpointFiles } from '../../engine/control-plane/kraft/raft/snapshot-files.ts';
import { decodeMetadataBatch, validBatchesOf } from '../../engine/control-plane/kraft/records/metadata-batch.ts';
import type { MetadataRecord } from '../../engine/control-plane/kraft/records/metadata-record.ts';
import { namesInFolder, readFile, type FileTree } from '../../engine/kernel/files.ts';
import type { LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import { LOG_SUFFIX } from '../../engine/log/file-names.ts';
import type { LogState } from '../../engine/log/log-state.ts';
import { batchesBetween } from '../../engine/log/read.ts';
import { baseOffset as baseOffsetOf, lastOffset, storedCrc } from '../../engine/protocol/record-batch.ts';
import { memoize } from '../memoize.ts';
import { topicNamesOf, topicOf } from '../metadata-log/record-topic.ts';
import type { OffsetRange } from '../view.ts';
import type { MetadataLogTail, RecordGroup } from './raft-view.ts';

/** This is more than the deepest tank has rows. */
const MAX_GROUPS = 20;

/** One request can write thousands of each of these. */
const REPEATED_TYPES: ReadonlySet<MetadataRecord['type']> = new Set([
  'PartitionRecord',
  'PartitionChangeRecord',
  'ConfigRecord',
  'ClientQuotaRecord',
  'FeatureLevelRecord',
]);

/** A node's log, with what is needed to compare it with another. */
export interface ComparableLog {
  readonly tail: MetadataLogTail;
  /** The checksum of each batch, by its first offset. Epochs alone can repeat after the loss of disks. */
  readonly checksums: Readonly<Record<Offset, number>>;
  /** The epoch of its last record, or of the snapshot that an empty log continues. */
  readonly lastEpoch: LeaderEpoch;
}

interface Run extends OffsetRange {
  readonly epoch: LeaderEpoch;
  readonly batchOffset: Offset;
  readonly records: readonly [MetadataRecord, ...MetadataRecord[]];
}

/** Returns the log of a running node. `image` supplies the names of topics that only a snapshot has. */
export function runningLogOf({ log, snapshots }: RaftState, image: MetadataImage): ComparableLog {
  return logInMemory(log, snapshots, image);
}

const logInMemory = memoize((log: LogState, snapshots: RaftState['snapshots'], image: MetadataImage) =>
  logOf(batchesBetween(log, log.logStartOffset, log.logEndOffset), snapshots, image),
);

/** Returns the log that a stopped node has in a folder. */
export const storedLogOf = memoize((files: FileTree, dir: string, image: MetadataImage): ComparableLog => {
  const { batches, snapshots } = storedFilesOf(files, dir);
  const [first, last] = [batches[0], batches.at(-1)];
  if (first === undefined || last === undefined || lastOffset(last) < (snapshots.at(-1)?.endOffset ?? 0))
    return logOf([], snapshots, image);
  // As at startup, a log that has lost its beginning starts at the oldest snapshot, which may be inside a segment.
  const startOffset = snapshots.length > 1 || baseOffsetOf(first) > 0 ? (snapshots[0]?.endOffset ?? 0) : 0;
  return logOf(
    batches.filter((batch) => baseOffsetOf(batch) >= startOffset),
    snapshots,
    image,
  );
});

const storedFiles = new WeakMap<FileTree, { batches: readonly Uint8Array[]; snapshots: RaftState['snapshots'] }>();

function storedFilesOf(files: FileTree, dir: string): NonNullable<ReturnType<typeof storedFiles.get>> {
  const stored = storedFiles.get(files) ?? {
    batches: namesInFolder(files, dir)
      .filter((name) => name.endsWith(LOG_SUFFIX))
      .flatMap((name) => validBatchesOf(readFile(files, `${dir}/${name}`) ?? new Uint8Array())),
    snapshots: readCheckpointFiles(files, dir),
  };
  storedFiles.set(files, stored);
  return stored;
}

function logOf(batches: readonly Uint8Array[], snapshots: RaftState['snapshots'], image: MetadataImage): ComparableLog {
  const names = topicNamesOf(image);
  const runs: Run[] = [];
  for (const run of batches.flatMap((batch) => runsOf(batch))) {
    const [record] = run.records;
    const last = runs.at(-1);
    if (record.type === 'TopicRecord') names.set(record.data.topicId, record.data.name);
    if (record.type === 'NoOpRecord' && last?.records[0].type === 'NoOpRecord')
      runs[runs.length - 1] = { ...last, end: run.end };
    else runs.push(run);
  }
  const snapshot = latestMetadataSnapshot({ snapshots });
  const snapshotOffset = snapshot?.endOffset ?? 0;
  return {
    tail: {
      logStartOffset: runs[0]?.from ?? snapshotOffset,
      logEndOffset: runs.at(-1)?.end ?? snapshotOffset,
      snapshotOffset,
      groups: runs.slice(-MAX_GROUPS).map((run) => groupOf(run, names)),
    },
    checksums: Object.fromEntries(batches.map((batch) => [baseOffsetOf(batch), storedCrc(batch)])),
    lastEpoch: runs.at(-1)?.epoch ?? snapshot?.epoch ?? 0,
  };
}

/** Splits a batch into its single records and its runs of one repeated type. */
const runsOf = memoize((batch: Uint8Array): readonly Run[] => {
  const { baseOffset, epoch, records } = decodeMetadataBatch(batch);
  const starts = records.flatMap((record, i) =>
    REPEATED_TYPES.has(record.type) && record.type === records[i - 1]?.type ? [] : [{ i, record }],
  );
  return starts.map(({ i, record }, n) => {
    const next = starts[n + 1]?.i ?? records.length;
    const range = { from: baseOffset + i, end: baseOffset + next };
    return { ...range, epoch, batchOffset: baseOffset, records: [record, ...records.slice(i + 1, next)] };
  });
});

/** A run is named after a record of the user's own topic, if it has one. */
function groupOf({ records, ...run }: Run, names: ReadonlyMap<string, string>): RecordGroup {
  const own = records.findIndex((record) => topicOf(record, names)?.startsWith('__') === false);
  const record = records[own] ?? records[0];
  return { ...run, record, offset: run.from + Math.max(0, own), topic: topicOf(record, names) };
}

/** Returns the item whose record says most about them all, such as the fencing that comes with many new leaders. */
export function mostSignificant<Item>(
  items: readonly Item[],
  typeOf: (item: Item) => MetadataRecord['type'],
): Item | undefined {
  const changes = items.filter((item) => typeOf(item) !== 'NoOpRecord');
  return changes.find((item) => !REPEATED_TYPES.has(typeOf(item))) ?? changes[0] ?? items[0];
}

/** Returns the first offset at which two logs have different batches, or null. */
export const divergenceOf = memoize((log: ComparableLog, other: ComparableLog): Offset | null => {
  const first = Object.entries(log.checksums).find(([at, checksum]) => hasOtherBatch(other, Number(at), checksum));
  return first === undefined ? null : Number(first[0]);
});

/** Returns whether `divergenceOf` can speak for the records of a log that the other has replaced with a snapshot. */
export function isComparable(log: ComparableLog, other: ComparableLog): boolean {
  // Two logs that have the same batch, or end in the same epoch, also agree on all earlier records.
  return (
    other.tail.logStartOffset <= log.tail.logStartOffset ||
    log.lastEpoch === other.lastEpoch ||
    Object.entries(other.checksums).some(([offset, checksum]) => log.checksums[Number(offset)] === checksum)
  );
}

/** Returns whether a log has records at an offset that are not the batch with this checksum. */
export function hasOtherBatch({ tail, checksums }: ComparableLog, offset: Offset, checksum: number): boolean {
  return tail.logStartOffset <= offset && offset < tail.logEndOffset && checksums[offset] !== checksum;
}
