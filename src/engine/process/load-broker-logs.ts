import type { StepContext } from '../kernel/machine-contract.ts';
import type { SystemEffect, DiskEffect, DiskError, DiskFailure } from '../kernel/system.ts';
import type { WireMessage } from '../protocol/wire.ts';
import type { BrokerTrace } from '../broker/contract/trace.ts';
import { type FileTree, fileExists } from '../kernel/files.ts';
import { type LoadParams, type LoadedLogs, loadLogs } from '../broker/logs/log-manager.ts';
import type { BrokerId } from '../kernel/units.ts';
import { hasCleanShutdownFile, deleteCleanShutdownFile } from '../log/meta-properties.ts';
import { withoutDir, type LogDir, type LogDirs, prefixOfLog } from '../broker/contract/log-dirs.ts';
import type { BrokerState } from '../broker/state/broker-state.ts';
import { logsInDir } from '../broker/replication/log-dir-failure.ts';
import {
  LOCK_FILE,
  RECOVERY_POINT_CHECKPOINT,
  LOG_START_OFFSET_CHECKPOINT,
  REPLICATION_OFFSET_CHECKPOINT,
  CLEANER_OFFSET_CHECKPOINT,
} from '../log/file-names.ts';
import { EMPTY_BYTES } from '../kernel/bytes.ts';
import { mapValues, mapDelete } from '../kernel/persistent-map.ts';
import { logName, segmentList } from '../log/log-state.ts';
import { nextOffset } from '../log/segment.ts';

const MICROSECONDS_PER_SECOND = 1_000_000;
/**
 * An estimate of the scan rate, including CRC checks, with one recovery thread (`num.recovery.threads.per.data.dir`).
 */
const RECOVERY_BYTES_PER_SECOND = 150_000_000;

/** The scope of a server process, as far as loading logs needs it. */
export interface ServerScope {
  readonly context: StepContext;
  readonly effects: { push(...effects: SystemEffect<WireMessage, BrokerTrace>[]): unknown };
}

/**
 * Loads a broker's logs, or returns the error that aborts its startup (LogManager.startup). An unreadable log dir is taken
 * offline, unless it is the last one.
 */
export function loadBrokerLogs(
  files: FileTree,
  params: Omit<LoadParams, 'cleanDirs'> & { readonly brokerId: BrokerId },
  scope: ServerScope,
): LoadedLogs | string {
  const { brokerId, logDirs } = params;
  const cleanDirs = logDirs.online.filter(({ prefix }) => hasCleanShutdownFile(files, prefix));
  const effects: DiskEffect[] = [];
  const outcome = loadLogs(files, { ...params, cleanDirs }, { context: scope.context, effects });
  if (!outcome.ok) {
    const { failedDir, message } = outcome;
    if (failedDir === null || logDirs.online.length === 1) return message;
    traceLogDirFailure(scope, { brokerId, broker: null }, { dir: failedDir, error: 'IOException', reason: message });
    return loadBrokerLogs(files, { ...params, logDirs: withoutDir(logDirs, failedDir) }, scope);
  }
  for (const { prefix } of logDirs.online) createDirFiles(files, prefix, scope);
  for (const { prefix } of cleanDirs) deleteCleanShutdownFile(prefix, scope);
  scope.effects.push(...effects);
  const { loaded } = outcome;
  const cleanShutdownFound = cleanDirs.length === logDirs.online.length;
  scope.effects.push({
    type: 'trace',
    event: { type: 'BrokerStarting', brokerId, cleanShutdownFound, logCount: loaded.recoveries.length },
  });
  traceRecoveries(brokerId, loaded, scope);
  return loaded;
}

/** Returns how long recovery takes, which is no time after a clean shutdown. */
export function recoveryTimeUs({ recoveredBytes }: LoadedLogs): number {
  return Math.ceil((recoveredBytes / RECOVERY_BYTES_PER_SECOND) * MICROSECONDS_PER_SECOND);
}

/** Traces a failed log dir, with the replicas that it holds if the broker has started. */
export function traceLogDirFailure(
  scope: ServerScope,
  { brokerId, broker }: { readonly brokerId: BrokerId; readonly broker: BrokerState | null },
  { dir, error, reason }: { readonly dir: LogDir; readonly error: DiskError | 'IOException'; readonly reason: string },
): void {
  const partitions = broker === null ? [] : logsInDir(broker, dir).hosted;
  scope.effects.push({
    type: 'trace',
    event: { type: 'LogDirFailed', brokerId, dir: dir.path, error, reason, partitions },
  });
}

/** Creates a log dir's lock file and empty checkpoints if they are missing (FileLock, CheckpointFile). */
function createDirFiles(files: FileTree, prefix: string, scope: ServerScope): void {
  for (const name of [
    LOCK_FILE,
    RECOVERY_POINT_CHECKPOINT,
    LOG_START_OFFSET_CHECKPOINT,
    REPLICATION_OFFSET_CHECKPOINT,
    CLEANER_OFFSET_CHECKPOINT,
  ])
    if (!fileExists(files, prefix + name))
      scope.effects.push({ type: 'append', path: prefix + name, bytes: EMPTY_BYTES });
}

/** Traces the recovery of every log after an unclean shutdown, and otherwise of those with a scanned segment. */
function traceRecoveries(brokerId: BrokerId, loaded: LoadedLogs, scope: ServerScope): void {
  for (const { log, recovered, cleanShutdown } of loaded.recoveries) {
    const { topic, partition, logEndOffset } = log;
    const { segments, discardedBytes, cut, indexProblems } = recovered;
    if (cleanShutdown && segments.length === 0) continue;
    const gapStarts = segmentList(log).flatMap((segment, i, all) =>
      segments.includes(segment.baseOffset) && nextOffset(segment) < (all[i + 1]?.baseOffset ?? 0)
        ? [nextOffset(segment)]
        : [],
    );
    const fields = {
      logEndOffset,
      discardedBytes,
      segments,
      cutReason: cut?.reason ?? ('none' as const),
      indexProblems,
      ...(gapStarts.length === 0 ? {} : { gapStarts }),
    };
    scope.effects.push({ type: 'trace', event: { type: 'LogRecovered', brokerId, topic, partition, ...fields } });
  }
}

/** Locks each log dir and reports which ones are usable (LogManager.createAndValidateLogDirs). */
export function openLogDirs(
  dirs: readonly LogDir[],
  context: StepContext,
): { readonly dirs: LogDirs; readonly failures: readonly DirFailure[] } {
  const failures = dirs.flatMap((dir): DirFailure[] => {
    const lock: DiskEffect = { type: 'append', path: dir.prefix + LOCK_FILE, bytes: EMPTY_BYTES };
    const failure = context.diskFailure([lock]);
    return failure === null ? [] : [{ dir, ...failure }];
  });
  const offline = failures.map((failure) => failure.dir);
  return { dirs: { online: dirs.filter((dir) => !offline.includes(dir)), offline }, failures };
}

export interface DirFailure extends DiskFailure {
  readonly dir: LogDir;
}

export function withoutLoadedDir(loaded: LoadedLogs, dir: LogDir): LoadedLogs {
  let { logs, logsById } = loaded;
  for (const log of mapValues(loaded.logs)) {
    if (prefixOfLog(log) !== dir.prefix) continue;
    logs = mapDelete(logs, logName(log));
    logsById = mapDelete(logsById, String(log.logId));
  }
  return { ...loaded, logs, logsById, logDirs: withoutDir(loaded.logDirs, dir) };
}
