import { copyPartition } from '../partition/partition.ts';
import { assignFields } from '../../kernel/mutable.ts';
import type { DiskError } from '../../kernel/system.ts';
import { listPaths, type FileTree } from '../../kernel/files.ts';
import { emptyMap, mapDelete, mapEntries, mapGet, mapSet, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { Offset, PartitionId } from '../../kernel/units.ts';
import { readOffsetCheckpoint, type PartitionOffset } from '../../log/checkpoint-files.ts';
import { markLogDeleted } from '../../log/close.ts';
import {
  CLEANER_OFFSET_CHECKPOINT,
  isDeletedDir,
  logDirName,
  validateLogDirName,
  LOG_START_OFFSET_CHECKPOINT,
  META_PROPERTIES,
  parseLogDirName,
  RECOVERY_POINT_CHECKPOINT,
  REPLICATION_OFFSET_CHECKPOINT,
  METADATA_TOPIC,
} from '../../log/file-names.ts';
import { logIdOfOperation, onFlushDone } from '../../log/flush.ts';
import { createLog, loadLog, type RecoveryInfo } from '../../log/load.ts';
import { resolveLogConfig, type ConfigTexts } from '../../log/log-config.ts';
import type { LogScope } from '../../log/log-scope.ts';
import { logName, segmentList, updateHighWatermark, type LogState } from '../../log/log-state.ts';
import type { Segment } from '../../log/segment.ts';
import { readEntireFile } from '../../log/startup-reads.ts';
import { copyBroker, getPartition, putPartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { topicOverrides, type TopicConfigs } from '../metadata/topic-configs.ts';
import { allLogs } from './checkpoints.ts';
import { isCordoned, nextLogDir, type LogDir, type LogDirs } from '../contract/log-dirs.ts';

export interface LoadedLog {
  readonly log: LogState;
  readonly recovered: RecoveryInfo;
  /** Whether its log dir had a clean-shutdown marker. */
  readonly cleanShutdown: boolean;
}

/** The logs and checkpoints loaded at startup. */
export interface LoadedLogs {
  readonly logs: PersistentMap<LogState>;
  readonly logsById: PersistentMap<string>;
  readonly nextLogId: number;
  /**
   * The directories of deleted logs that were not yet removed. `Simplified:` Kafka loads these too; here they are never
   * read.
   */
  readonly deletedDirs: readonly string[];
  readonly checkpointedHighWatermarks: PersistentMap<Offset>;
  /** The cleaner checkpoints, keyed by directory name. */
  readonly cleanerCheckpoints: PersistentMap<Offset>;
  readonly logDirs: LogDirs;
  /** The recovery result of each log, in directory order. */
  readonly recoveries: readonly LoadedLog[];
  /** The number of bytes that recovery scanned. */
  readonly recoveredBytes: number;
}

/** The result of loading. A log dir that fails to load (an IOException) aborts startup only if it is the last one. */
export type LoadOutcome =
  | { readonly ok: true; readonly loaded: LoadedLogs }
  | { readonly ok: false; readonly message: string; readonly failedDir: LogDir | null };

export interface LoadParams {
  readonly logDirs: LogDirs;
  /** The online log dirs that were shut down cleanly. */
  readonly cleanDirs: readonly LogDir[];
  readonly brokerConfigs: ConfigTexts;
  readonly topicConfigs: TopicConfigs;
  /** Whether the metadata no longer assigns a log to this broker. Only a KRaft broker knows that while it loads. */
  readonly isStray?: (log: LogState) => boolean;
}

/** Opens every partition directory and recovers it unless the shutdown was clean (LogManager.loadLogs). */
export function loadLogs(files: FileTree, params: LoadParams, scope: LogScope): LoadOutcome {
  const loading: Loading = {
    logs: emptyMap(),
    logsById: emptyMap(),
    nextLogId: 1,
    deletedDirs: [],
    checkpointedHighWatermarks: emptyMap(),
    cleanerCheckpoints: emptyMap(),
    logDirs: params.logDirs,
    recoveries: [],
    recoveredBytes: 0,
  };
  for (const dir of params.logDirs.online) {
    const failure = loadDir(loading, { dir, files, facts: params }, scope);
    if (failure !== null) return failure;
  }
  return { ok: true, loaded: loading };
}

/** A mutable `LoadedLogs` under construction. */
type Loading = { -readonly [Field in keyof LoadedLogs]: LoadedLogs[Field] } & {
  readonly recoveries: LoadedLog[];
  readonly deletedDirs: string[];
};

interface DirToLoad {
  readonly dir: LogDir;
  readonly files: FileTree;
  readonly facts: LoadParams;
}

/** Loads one log dir with its checkpoints. Returns the failure, or null on success. */
function loadDir(
  loading: Loading,
  { dir, files, facts: params }: DirToLoad,
  scope: LogScope,
): Extract<LoadOutcome, { ok: false }> | null {
  const { prefix } = dir;
  const unreadable = OFFSET_CHECKPOINTS.flatMap((name) => checkpointError(files, prefix + name) ?? [])[0];
  if (unreadable !== undefined) return { ok: false, message: unreadable, failedDir: dir };
  for (const name of [META_PROPERTIES, ...OFFSET_CHECKPOINTS]) readEntireFile(files, prefix + name, scope);
  const recoveryPoints = offsetsOf(files, prefix + RECOVERY_POINT_CHECKPOINT);
  const logStarts = offsetsOf(files, prefix + LOG_START_OFFSET_CHECKPOINT);
  const cleanShutdown = params.cleanDirs.includes(dir);
  const highWatermarks = offsetsOf(files, prefix + REPLICATION_OFFSET_CHECKPOINT);
  for (const key of partitionDirs(files, prefix)) {
    const failure = validateLogDirName(key);
    if (failure !== null) return { ok: false, message: failure, failedDir: null };
    if (isDeletedDir(key)) loading.deletedDirs.push(prefix + key);
    const named = parseLogDirName(key);
    if (named === null || named.topic === METADATA_TOPIC) continue;
    const options = {
      ...named,
      parent: prefix,
      logId: loading.nextLogId,
      config: resolveLogConfig(params.brokerConfigs, topicOverrides(params.topicConfigs, named.topic)),
      cleanShutdown,
      recoveryPoint: mapGet(recoveryPoints, key) ?? 0,
      logStartOffset: mapGet(logStarts, key) ?? 0,
    };
    const result = loadLog(files, options, scope);
    if (!result.ok)
      return { ok: false, message: result.message, failedDir: result.exception === 'IOException' ? dir : null };
    // A topic that was created again while this log dir was offline has the same directory name in another one, which
    // would abort startup. So this stray log is deleted now, and any other when the metadata is applied.
    if (params.isStray?.(result.log) === true && isInAnotherDir(key, { dir, files, facts: params })) {
      loading.deletedDirs.push(markLogDeleted(result.log, scope));
      continue;
    }
    const twice = mapGet(loading.logs, key);
    if (twice !== undefined)
      return { ok: false, message: duplicateLogMessage(key, [twice.dir, prefix + key]), failedDir: null };
    addLoadedLog(loading, { log: result.log, recovered: result.recovered, cleanShutdown });
    // As in Kafka, a high watermark counts only in its log's own log dir, but the cleaner merges all its checkpoints.
    const highWatermark = mapGet(highWatermarks, key);
    if (highWatermark !== undefined)
      loading.checkpointedHighWatermarks = mapSet(loading.checkpointedHighWatermarks, key, highWatermark);
  }
  loading.cleanerCheckpoints = withAll(
    loading.cleanerCheckpoints,
    offsetsOf(files, prefix + CLEANER_OFFSET_CHECKPOINT),
  );
  return null;
}

function isInAnotherDir(key: string, { dir, files, facts }: DirToLoad): boolean {
  return facts.logDirs.online.some((other) => other !== dir && listPaths(files, `${other.prefix}${key}/`).length > 0);
}

function addLoadedLog(loading: Loading, loaded: LoadedLog): void {
  const { log, recovered } = loaded;
  loading.logs = mapSet(loading.logs, logName(log), log);
  loading.logsById = mapSet(loading.logsById, String(log.logId), logName(log));
  loading.nextLogId += 1;
  loading.recoveries.push(loaded);
  loading.recoveredBytes += bytesRead(log, recovered);
}

/** Returns Kafka's message for a partition found in two log dirs (LogManager.loadLog). */
function duplicateLogMessage(key: string, dirs: readonly string[]): string {
  return `Duplicate log directories for ${key} are found in both ${dirs.join(' and ')}. It is likely because log directory failure happened while broker was replacing current replica with future replica.`;
}

function withAll(offsets: PersistentMap<Offset>, others: PersistentMap<Offset>): PersistentMap<Offset> {
  let all = offsets;
  for (const [key, offset] of mapEntries(others)) all = mapSet(all, key, offset);
  return all;
}

const OFFSET_CHECKPOINTS = [
  RECOVERY_POINT_CHECKPOINT,
  LOG_START_OFFSET_CHECKPOINT,
  REPLICATION_OFFSET_CHECKPOINT,
  CLEANER_OFFSET_CHECKPOINT,
];

/**
 * Returns the error of an unreadable checkpoint, which takes its log dir offline
 * (CheckpointFileWithFailureHandler.read).
 */
function checkpointError(files: FileTree, path: string): string | null {
  const read = readOffsetCheckpoint(files, path);
  return read.ok ? null : read.message;
}

function offsetsOf(files: FileTree, path: string): PersistentMap<Offset> {
  const read = readOffsetCheckpoint(files, path);
  const entries: readonly PartitionOffset[] = read.ok ? read.entries : [];
  let offsets: PersistentMap<Offset> = emptyMap();
  for (const entry of entries) offsets = mapSet(offsets, logDirName(entry.topic, entry.partition), entry.offset);
  return offsets;
}

/** Returns the sorted non-empty directories in a log dir. */
function partitionDirs(files: FileTree, prefix: string): readonly string[] {
  const dirs: string[] = [];
  for (const path of listPaths(files, prefix)) {
    const slash = path.indexOf('/', prefix.length);
    const dir = path.slice(prefix.length, Math.max(prefix.length, slash));
    if (dir !== '' && dirs[dirs.length - 1] !== dir) dirs.push(dir);
  }
  return dirs;
}

function recoveredSegments(log: LogState, recovered: RecoveryInfo): readonly Segment[] {
  return segmentList(log).filter((segment) => recovered.segments.includes(segment.baseOffset));
}

function bytesRead(log: LogState, recovered: RecoveryInfo): number {
  return recoveredSegments(log, recovered).reduce((sum, segment) => sum + segment.sizeBytes, recovered.discardedBytes);
}

/**
 * Returns the replica's loaded log with its checkpointed high watermark, or creates one in the log dir with the fewest
 * logs (Partition.createLogIfNotExists). Returns null where Kafka throws KafkaStorageException, when an existing
 * replica's log may be in an offline log dir.
 */
export function openLog(
  state: BrokerState,
  named: { readonly topic: string; readonly partition: PartitionId; readonly isNew: boolean },
  scope: BrokerScope,
): { readonly state: BrokerState; readonly log: LogState } | null {
  const { topic, partition } = named;
  const key = logDirName(topic, partition);
  const found = mapGet(state.idleLogs, key);
  const highWatermark = mapGet(state.checkpointedHighWatermarks, key) ?? 0;
  if (found !== undefined)
    return {
      state: assignFields(copyBroker(state), { idleLogs: mapDelete(state.idleLogs, key) }),
      log: updateHighWatermark(found, highWatermark),
    };
  const online = state.logDirs.online.filter((one) => !isCordoned(one, state.config.texts));
  const dir = nextLogDir(online.length === 0 ? state.logDirs : { ...state.logDirs, online }, () => allLogs(state));
  if (dir === undefined || (!named.isNew && state.logDirs.offline.length > 0)) return null;
  const config = resolveLogConfig(state.config.texts, topicOverrides(state.topicConfigs, topic));
  const log = createLog({ topic, partition, parent: dir.prefix, logId: state.nextLogId, config }, scope);
  const next: BrokerState = assignFields(copyBroker(state), {
    nextLogId: state.nextLogId + 1,
    logsById: mapSet(state.logsById, String(log.logId), key),
  });
  return { state: next, log: updateHighWatermark(log, highWatermark) };
}

/** Advances a log's recovery point after a flush completes. */
export function onLogFlushed(
  state: BrokerState,
  done: { readonly operation: number; readonly error: DiskError | null },
  scope: BrokerScope,
): BrokerState {
  const dir = mapGet(state.logsById, String(logIdOfOperation(done.operation)));
  if (dir === undefined) return state;
  const partition = getPartition(state, dir);
  if (partition !== null)
    return putPartition(
      state,
      assignFields(copyPartition(partition), { log: onFlushDone(partition.log, done.operation, done.error, scope) }),
    );
  const idle = mapGet(state.idleLogs, dir);
  return idle === undefined
    ? state
    : assignFields(copyBroker(state), {
        idleLogs: mapSet(state.idleLogs, dir, onFlushDone(idle, done.operation, done.error, scope)),
      });
}
