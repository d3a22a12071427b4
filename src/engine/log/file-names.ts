import { partitionName } from '../kernel/partition-name.ts';
import { assert } from '../kernel/assert.ts';
import { MAX_INT, type Offset, type PartitionId, type Uuid } from '../kernel/units.ts';

/**
 * File names in a log dir and a partition directory (LogFileUtils, LocalLog, LeaderEpochCheckpointFile,
 * PartitionMetadataFile).
 */
export const LOG_SUFFIX = '.log';
export const INDEX_SUFFIX = '.index';
export const TIME_INDEX_SUFFIX = '.timeindex';
export const TXN_INDEX_SUFFIX = '.txnindex';
export const SNAPSHOT_SUFFIX = '.snapshot';
export const DELETED_SUFFIX = '.deleted';
export const CLEANED_SUFFIX = '.cleaned';
export const SWAP_SUFFIX = '.swap';
export const LEADER_EPOCH_CHECKPOINT = 'leader-epoch-checkpoint';
export const PARTITION_METADATA = 'partition.metadata';
export const REPLICATION_OFFSET_CHECKPOINT = 'replication-offset-checkpoint';
export const RECOVERY_POINT_CHECKPOINT = 'recovery-point-offset-checkpoint';
export const LOG_START_OFFSET_CHECKPOINT = 'log-start-offset-checkpoint';
export const CLEANER_OFFSET_CHECKPOINT = 'cleaner-offset-checkpoint';
export const META_PROPERTIES = 'meta.properties';
export const CLEAN_SHUTDOWN_FILE = '.kafka_cleanshutdown';
/** The topic of KRaft's metadata log, which the Raft client manages. */
export const METADATA_TOPIC = '__cluster_metadata';
export const LOCK_FILE = '.lock';

const OFFSET_DIGITS = 20;

/** Pads an offset to 20 digits, such as `00000000000000368769`. */
export function filenamePrefix(offset: Offset): string {
  assert(offset >= 0, `an offset of 0 or more, got ${offset}`);
  return String(offset).padStart(OFFSET_DIGITS, '0');
}

/** Returns the offset in a file name, or null for a name such as `leader-epoch-checkpoint`. */
export function offsetOfFileName(name: string): Offset | null {
  const dot = name.indexOf('.');
  const digits = dot < 0 ? name : name.slice(0, dot);
  return /^\d+$/.test(digits) ? Number(digits) : null;
}

/** Returns a partition's directory name, such as `orders-0`. */
export function logDirName(topic: string, partition: PartitionId): string {
  return partitionName(topic, partition);
}

/** Parses a partition directory name. Returns null for any other name, including `orders-0.1b2…-delete`. */
export function parseLogDirName(name: string): { readonly topic: string; readonly partition: PartitionId } | null {
  const match = /^(.+)-(\d+)$/.exec(name);
  const topic = match?.[1];
  const partition = match?.[2];
  return topic === undefined || partition === undefined || Number(partition) > MAX_INT
    ? null
    : { topic, partition: Number(partition) };
}

const DELETE_DIR_SUFFIX = '-delete';
const MAX_NAME_LENGTH = 255;

/** Returns the unique directory name for a deleted log, shortening a long topic name (LocalLog.logDeleteDirName). */
export function deletedDirName(topic: string, partition: PartitionId, uniqueId: Uuid): string {
  const suffix = `-${partition}.${uniqueId}${DELETE_DIR_SUFFIX}`;
  return topic.slice(0, MAX_NAME_LENGTH - suffix.length) + suffix;
}

/** Returns whether a directory is marked for deletion. */
export function isDeletedDir(name: string): boolean {
  return name.endsWith(DELETE_DIR_SUFFIX);
}

const MARKED_DIR = /^\S+-\S+\.\S+-(delete|future|stray)$/;

/**
 * Returns Kafka's fatal startup error for a directory that is neither a partition's nor marked as deleted, future or
 * stray. Returns null for a valid name (LocalLog.parseTopicPartitionName).
 */
export function validateLogDirName(name: string): string | null {
  const isMarked = /-(delete|future|stray)$/.test(name);
  const stem = isMarked ? name.slice(0, Math.max(0, name.lastIndexOf('.'))) : name;
  if (parseLogDirName(stem) !== null && (!isMarked || MARKED_DIR.test(name))) return null;
  return (
    `Found directory ${name}, '${name}' is not in the form of topic-partition or topic-partition.uniqueId-delete (if marked for deletion).\n` +
    "Kafka's log directories (and children) should only contain Kafka topic data."
  );
}

/** Paths of the files that make up a segment. Kept in the segment, as they are needed at each append. */
export interface SegmentPaths {
  readonly log: string;
  readonly index: string;
  readonly timeIndex: string;
  readonly txnIndex: string;
}

export function segmentPaths(dir: string, baseOffset: Offset): SegmentPaths {
  const stem = `${dir}/${filenamePrefix(baseOffset)}`;
  return {
    log: stem + LOG_SUFFIX,
    index: stem + INDEX_SUFFIX,
    timeIndex: stem + TIME_INDEX_SUFFIX,
    txnIndex: stem + TXN_INDEX_SUFFIX,
  };
}

export function snapshotPath(dir: string, offset: Offset): string {
  return `${dir}/${filenamePrefix(offset)}${SNAPSHOT_SUFFIX}`;
}
