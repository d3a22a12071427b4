import type { Codecs } from '../engine/kernel/codecs.ts';
import { namesInFolder, contentOfFile, type FileImage, type FileTree } from '../engine/kernel/files.ts';
import { mapGet, mapHas, mapValues } from '../engine/kernel/persistent-map.ts';
import type { BrokerId, Offset } from '../engine/kernel/units.ts';
import { isOffline, type BrokerState } from '../engine/broker/state/broker-state.ts';
import type { LogDir } from '../engine/broker/contract/log-dirs.ts';
import { leaderOf, type Partition } from '../engine/broker/partition/partition.ts';
import { batchAt, emptyBatches, lastOffsetAt, positionAt } from '../engine/log/batch-list.ts';
import { NO_CORRUPT_RANGES } from '../engine/log/corruption.ts';
import { decodeEpochCheckpoint, readOffsetCheckpoint, readText } from '../engine/log/checkpoint-files.ts';
import {
  LEADER_EPOCH_CHECKPOINT,
  LOG_SUFFIX,
  logDirName,
  offsetOfFileName,
  parseLogDirName,
  REPLICATION_OFFSET_CHECKPOINT,
} from '../engine/log/file-names.ts';
import { lastStableOffset, segmentList, type LogState } from '../engine/log/log-state.ts';
import { scanBatches } from '../engine/log/scan.ts';
import { sharedWithFile } from '../engine/log/shared-batches.ts';
import { emptyIndex } from '../engine/log/segment-index.ts';
import { findPartition } from '../engine/broker/metadata/metadata-cache.ts';
import type { DiskState } from '../engine/machine/contract.ts';
import { holesOf, NO_HOLES, type LogPart } from './log-holes.ts';
import { memoize } from './memoize.ts';
import {
  type DiskView,
  type EpochSpan,
  type FollowerView,
  type PartitionView,
  type ReplicaView,
  type OffsetRange,
  NEWEST_OFFSETS,
} from './view.ts';

/** The files and codecs from which a broker's replicas are read. */
export interface ReplicaSource {
  readonly cache: FileTree;
  readonly device: FileTree;
  readonly codecs: Codecs;
}

/**
 * Returns the replicas of a running broker. Replicas that the controller has not announced since the broker started are
 * read from its files, so that the disk never appears empty.
 */
export function replicasOfRunning(
  broker: BrokerState,
  source: ReplicaSource,
  order: readonly PartitionView[],
): ReplicaView[] {
  const readFiles = readerOfFiles(source, broker.config.logDirs);
  const rows: ReplicaView[] = [];
  for (const committed of candidatePartitions(broker, order)) {
    const partition = mapGet(broker.partitions, committed.key);
    if (partition !== undefined) {
      rows.push(replicaOf(broker, partition, source));
      continue;
    }
    const failed = isOffline(broker, committed.key);
    const retained = readFiles(committed);
    if (retained === null && !failed && !committed.replicas.includes(broker.identity.brokerId)) continue;
    const shown = retained ?? emptyReplica(committed.key);
    rows.push(failed ? { ...shown, role: 'failed' } : shown);
  }
  return rows;
}

/**
 * Returns the partitions that may have a replica on the broker: the assigned ones, or all if it may have other logs on
 * disk.
 */
function candidatePartitions(broker: BrokerState, order: readonly PartitionView[]): readonly PartitionView[] {
  if (broker.idleLogs.size > 0 || broker.logDirs.offline.length > 0) return order;
  const assigned = assignedTo(broker.identity, order);
  return hostsNoOther(broker.partitions, assigned) ? assigned : order;
}

const assignedTo = memoize(({ brokerId }: BrokerState['identity'], order: readonly PartitionView[]) =>
  order.filter((committed) => committed.replicas.includes(brokerId)),
);

function hostsNoOther(hosted: BrokerState['partitions'], assigned: readonly PartitionView[]): boolean {
  let count = 0;
  for (const { key } of assigned) if (mapHas(hosted, key)) count++;
  return count === hosted.size;
}

function replicaOf(broker: BrokerState, partition: Partition, { device, codecs }: ReplicaSource): ReplicaView {
  const { role, topic, log } = partition;
  const isr =
    role.kind === 'leader'
      ? role.committedIsr
      : (findPartition(broker.metadata, topic, partition.partition)?.isr ?? NO_BROKERS);
  return replicaRow(
    partition,
    broker.identity.brokerId,
    flushedOffset(log, device),
    codecs,
    isr,
    broker.failedPartitions.includes(partition.key),
  );
}

const NO_BROKERS: readonly number[] = [];

/** Memoized because most partitions do not change in a given frame. */
const replicaRow = memoize(
  (
    partition: Partition,
    brokerId: BrokerId,
    flushed: Offset,
    codecs: Codecs,
    isr: readonly BrokerId[],
    isFailed: boolean,
  ): ReplicaView => {
    const { log, role } = partition;
    return {
      key: partition.key,
      role: role.kind,
      leaderEpoch: partition.leaderEpoch,
      leader: leaderOf(partition, brokerId),
      isr,
      logStartOffset: log.logStartOffset,
      highWatermark: log.highWatermark,
      lastStableOffset: lastStableOffset(log),
      logEndOffset: log.logEndOffset,
      holes: holesOfLog(log, codecs),
      rolledAt: newestSegmentStarts(
        segmentList(log).map((segment) => segment.baseOffset),
        log.logEndOffset,
      ),
      flushedOffset: flushed,
      epochs: log.leaderEpochs.map((entry): EpochSpan => ({ epoch: entry.epoch, startOffset: entry.startOffset })),
      divergedFrom: null,
      ...(isFailed && role.kind === 'follower' ? { hasStoppedFetching: true } : {}),
      ...(role.kind === 'leader' ? { minIsr: log.config.minInsyncReplicas } : {}),
      followers:
        role.kind === 'leader'
          ? role.followers.map((follower): FollowerView => ({
              brokerId: follower.brokerId,
              logEndOffset: follower.logEndOffset < 0 ? null : follower.logEndOffset,
            }))
          : [],
    };
  },
);

const holesOfLog = memoize((log: LogState, codecs: Codecs) =>
  holesOf(segmentList(log), { from: log.logStartOffset, end: log.logEndOffset }, codecs),
);

function newestSegmentStarts(baseOffsets: readonly Offset[], logEndOffset: Offset): readonly Offset[] {
  return baseOffsets.filter((baseOffset, i) => i > 0 && baseOffset > logEndOffset - NEWEST_OFFSETS);
}

function emptyReplica(key: string): ReplicaView {
  return {
    key,
    role: 'none',
    leaderEpoch: -1,
    leader: -1,
    isr: [],
    logStartOffset: 0,
    highWatermark: 0,
    lastStableOffset: 0,
    logEndOffset: 0,
    holes: NO_HOLES,
    rolledAt: [],
    flushedOffset: 0,
    epochs: [],
    divergedFrom: null,
    followers: [],
  };
}

/** Returns the end offset of the last batch that is fully on the device, with no unflushed batch before it. */
const flushedOffset = memoize((log: LogState, device: FileTree): number => {
  let flushed = log.logStartOffset;
  for (const segment of segmentList(log)) {
    const onDevice = mapGet(device, segment.paths.log)?.dataEnd ?? 0;
    let low = 0;
    let high = segment.batches.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const end = middle + 1 < segment.batches.length ? positionAt(segment.batches, middle + 1) : segment.sizeBytes;
      if (end <= onDevice) low = middle + 1;
      else high = middle;
    }
    if (low > 0) flushed = Math.max(flushed, batchAt(segment.batches, low - 1).lastOffset + 1);
    if (low < segment.batches.length) break;
  }
  return flushed;
});

/** Reads the replicas of a stopped broker from its files. A partial batch at the end of a log is ignored. */
export function replicasOfFiles(
  source: ReplicaSource,
  logDirs: readonly LogDir[],
  order: readonly PartitionView[],
): ReplicaView[] {
  const readFiles = readerOfFiles(source, logDirs);
  return order.flatMap((committed) => readFiles(committed) ?? []);
}

/** A log directory with its checkpointed high watermarks by `topic-partition`, which are read on first use. */
interface ReadDir {
  readonly prefix: string;
  readonly highWatermarks: () => ReadonlyMap<string, Offset>;
}

function readerOfFiles(
  source: ReplicaSource,
  logDirs: readonly LogDir[],
): (committed: PartitionView) => ReplicaView | null {
  const dirs = logDirs.map(({ prefix }): ReadDir => {
    let highWatermarks: ReadonlyMap<string, Offset> | null = null;
    return { prefix, highWatermarks: () => (highWatermarks ??= readHighWatermarks(source.cache, prefix)) };
  });
  return (committed) => {
    for (const dir of dirs) {
      const replica = replicaOfFiles(source, dir, committed);
      if (replica !== null) return replica;
    }
    return null;
  };
}

function readHighWatermarks(files: FileTree, prefix: string): ReadonlyMap<string, Offset> {
  const read = readOffsetCheckpoint(files, prefix + REPLICATION_OFFSET_CHECKPOINT);
  return new Map(
    read.ok ? read.entries.map(({ topic, partition, offset }) => [logDirName(topic, partition), offset]) : [],
  );
}

function replicaOfFiles(source: ReplicaSource, dir: ReadDir, committed: PartitionView): ReplicaView | null {
  const { cache: files, device } = source;
  const folder = dir.prefix + committed.key;
  const logs = logPaths(files, folder);
  if (logs.length === 0 || parseLogDirName(committed.key) === null) return null;
  const first = logs[0] ?? '';
  const logStartOffset = offsetOfFileName(first.slice(folder.length + 1)) ?? 0;
  const epochs = decodeEpochCheckpoint(
    readText(files, `${folder}/${LEADER_EPOCH_CHECKPOINT}`) ?? '',
    LEADER_EPOCH_CHECKPOINT,
  );
  const spans = epochs.ok
    ? epochs.entries.map((entry): EpochSpan => ({ epoch: entry.epoch, startOffset: entry.startOffset }))
    : [];
  const segments = logs.map((path) => readLog(files, path));
  const logEndOffset = endOf(segments, logStartOffset);
  const checkpointed = dir.highWatermarks().get(committed.key) ?? 0;
  return {
    key: committed.key,
    role: 'none',
    leaderEpoch: spans[spans.length - 1]?.epoch ?? -1,
    leader: -1,
    isr: [],
    logStartOffset,
    highWatermark: Math.min(Math.max(checkpointed, logStartOffset), logEndOffset),
    lastStableOffset: Math.min(Math.max(checkpointed, logStartOffset), logEndOffset),
    logEndOffset,
    holes: holesOf(segments, { from: logStartOffset, end: logEndOffset }, source.codecs),
    rolledAt: newestSegmentStarts(
      logs.map((path) => offsetOfFileName(path.slice(folder.length + 1)) ?? 0),
      logEndOffset,
    ),
    flushedOffset: endOf(
      logs.map((path) => readLog(device, path)),
      logStartOffset,
    ),
    epochs: spans,
    divergedFrom: null,
    followers: [],
  };
}

function logPaths(files: FileTree, folder: string): string[] {
  return namesInFolder(files, folder).flatMap((name) => (name.endsWith(LOG_SUFFIX) ? `${folder}/${name}` : []));
}

/** Returns the segments of a partition's log as they are in a broker's files. */
export function storedSegments(files: FileTree, logDirs: readonly LogDir[], key: string): readonly LogPart[] {
  return logDirs.flatMap(({ prefix }) => logPaths(files, prefix + key)).map((path) => readLog(files, path));
}

function endOf(parts: readonly LogPart[], logStartOffset: number): number {
  let end = logStartOffset;
  for (const { batches } of parts)
    if (batches.length > 0) end = Math.max(end, lastOffsetAt(batches, batches.length - 1) + 1);
  return end;
}

const NO_FILE: LogPart = { batches: emptyBatches(), damaged: NO_CORRUPT_RANGES };

/** Caches parsed log files by their immutable `FileImage`. */
const PARSED_LOGS = new WeakMap<FileImage, LogPart>();

function readLog(files: FileTree, path: string): LogPart {
  const image = mapGet(files, path);
  return image === undefined ? NO_FILE : parsedLogFile(image);
}

export function parsedLogFile(image: FileImage): LogPart {
  const known = PARSED_LOGS.get(image);
  if (known !== undefined) return known;
  const { batches, damaged } = scanBatches(contentOfFile(image), { from: 0, below: Infinity }, emptyIndex());
  const read = { batches: sharedWithFile(batches, image), damaged };
  PARSED_LOGS.set(image, read);
  return read;
}

const bytesOnDevice = memoize((device: FileTree): number =>
  mapValues(device).reduce((sum, file) => sum + file.dataEnd, 0),
);

/** Returns a disk's flushed and dirty byte counts, I/O counters and active faults. */
export function diskOf(disk: DiskState): DiskView {
  const flushedBytes = bytesOnDevice(disk.device);
  const { faults, counters, dirtyBytes } = disk;
  const wrong =
    faults === null
      ? null
      : { freeBytes: faults.freeBytes, failedDirs: faults.failedDirs, slowFactor: faults.slowFactor };
  return { flushedBytes, dirtyBytes, counters, faults: wrong };
}

/**
 * Returns the first offset at which a replica's leader epochs diverge from the leader's, or null if one log is a prefix
 * of the other.
 */
export function divergence(replica: ReplicaView, leader: ReplicaView): number | null {
  const isCompacted = replica.holes.count + leader.holes.count > 0;
  const from = Math.max(
    replica.logStartOffset,
    leader.logStartOffset,
    isCompacted ? sharedEpochStart(replica.epochs, leader.epochs) : 0,
  );
  const end = Math.min(replica.logEndOffset, leader.logEndOffset);
  const first = firstEpochMismatch(replica.epochs, leader.epochs, { from, end });
  if (first !== null) return first;
  const behind = Math.max(from, end);
  return behind < replica.logEndOffset &&
    epochAt(replica.epochs, behind) < (leader.epochs[leader.epochs.length - 1]?.epoch ?? -1)
    ? behind
    : null;
}

/**
 * Returns where both logs have reached the latest epoch that they share. A follower learns an epoch from its first record,
 * so in a compacted log the earlier starts can differ although the records do not.
 */
export function sharedEpochStart(a: readonly EpochSpan[], b: readonly EpochSpan[]): Offset {
  const starts = a.flatMap((own) =>
    b.filter(({ epoch }) => epoch === own.epoch).map((other) => Math.max(own.startOffset, other.startOffset)),
  );
  return starts.at(-1) ?? 0;
}

/** Returns the first offset in a range at which two leader epoch caches differ, or null if there is none. */
export function firstEpochMismatch(
  a: readonly EpochSpan[],
  b: readonly EpochSpan[],
  { from, end }: OffsetRange,
): Offset | null {
  let first = end;
  // Epochs change only at the start of a span, so only those offsets need to be compared.
  for (const { startOffset } of [{ startOffset: from }, ...a, ...b])
    if (startOffset >= from && startOffset < first && epochAt(a, startOffset) !== epochAt(b, startOffset))
      first = startOffset;
  return first < end ? first : null;
}

function epochAt(epochs: readonly EpochSpan[], offset: number): number {
  let epoch = -1;
  for (const span of epochs) if (span.startOffset <= offset) epoch = span.epoch;
  return epoch;
}
