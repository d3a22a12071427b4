import { utf8Decode } from '../../../kernel/bytes.ts';
import { listPaths, readFile, type FileTree } from '../../../kernel/files.ts';
import { arrayFrom } from '../../../kernel/persistent-array.ts';
import { mapGet } from '../../../kernel/persistent-map.ts';
import type { Zxid } from '../../../kernel/units.ts';
import {
  ACCEPTED_EPOCH_FILE,
  CURRENT_EPOCH_FILE,
  LOG_PREFIX,
  readLogFile,
  SNAPSHOT_PREFIX,
  zxidOfPath,
  type LogEntry,
} from './log-file.ts';
import { decodeSnapshot, FILE_HEADER_BYTES } from './snapshot-file.ts';
import { epochOf, type LogFile, type TransactionLog } from './state.ts';
import { emptyZnodeTree, applyTransaction, type ZnodeTree } from './znode-tree.ts';

/** The state that a server recovers from disk (FileTxnSnapLog.restore). */
export interface StoredState {
  readonly log: TransactionLog;
  /** The snapshot with every logged transaction applied, committed or not. */
  readonly tree: ZnodeTree;
  /** The snapshot. */
  readonly committed: ZnodeTree;
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
}

/**
 * Reads the newest valid snapshot and replays the logs after it. Returns null if the files are corrupt, in which case
 * the server does not start.
 */
export function readStoredState(files: FileTree): StoredState | null {
  const logs = byZxid(listPaths(files, LOG_PREFIX));
  const snapshots = byZxid(listPaths(files, SNAPSHOT_PREFIX).filter((path) => !path.endsWith('.tmp')));
  const [acceptedEpoch, currentEpoch] = [readEpoch(files, ACCEPTED_EPOCH_FILE), readEpoch(files, CURRENT_EPOCH_FILE)];
  if (logs.length === 0 && snapshots.length === 0) return { ...newStoredState(), acceptedEpoch, currentEpoch };
  for (const path of snapshots.slice().reverse()) {
    const tree = decodeSnapshot(readFile(files, path) ?? new Uint8Array(0), zxidOfPath(path));
    const stored = tree === null ? null : replayLogs(files, tree, logs);
    if (stored === null) continue;
    // A server logs in an epoch only after it has the full earlier history, so the logged epoch is a lower bound.
    const loggedEpoch = epochOf(stored.log.lastZxid);
    return {
      ...stored,
      acceptedEpoch: Math.max(loggedEpoch, acceptedEpoch),
      currentEpoch: Math.max(loggedEpoch, currentEpoch),
    };
  }
  return null;
}

function byZxid(paths: readonly string[]): string[] {
  return paths.slice().sort((a, b) => zxidOfPath(a) - zxidOfPath(b));
}

function readEpoch(files: FileTree, path: string): number {
  const epoch = Number(utf8Decode(readFile(files, path) ?? new Uint8Array(0)));
  return Number.isSafeInteger(epoch) ? epoch : 0;
}

/** The state of a server whose disk is empty. */
export function newStoredState(): StoredState {
  const tree = emptyZnodeTree();
  return { log: logAfter(tree, null), tree, committed: tree, acceptedEpoch: 0, currentEpoch: 0 };
}

/** The `flushedZxid` when nothing is known to be flushed. */
export const NOT_FLUSHED = -1;

/** Returns an empty log that starts after `tree`. `snapshotZxid` is the zxid of the newest snapshot. */
export function logAfter(tree: ZnodeTree, snapshotZxid: Zxid | null): TransactionLog {
  const zxid: Zxid = tree.lastZxid;
  return {
    files: [],
    beginsFile: true,
    windowZxid: zxid,
    transactions: arrayFrom<LogEntry>([]),
    lastZxid: zxid,
    flushedZxid: NOT_FLUSHED,
    flushOperation: null,
    snapshotZxid,
    commitsToSnapshot: 0,
    evictedPaths: [],
    obsoletePaths: [],
  };
}

/** Replays the log entries after the snapshot, skipping torn tails. Returns null if an entry is corrupt. */
function replayLogs(
  files: FileTree,
  snapshot: ZnodeTree,
  logs: readonly string[],
): Omit<StoredState, 'acceptedEpoch' | 'currentEpoch'> | null {
  const transactions: LogEntry[] = [];
  const logFiles: LogFile[] = [];
  let tree = snapshot;
  for (const path of logs.slice(firstToRead(logs, snapshot.lastZxid))) {
    const { entries, isDamaged } = readLogFile(readFile(files, path) ?? new Uint8Array(0));
    if (isDamaged) return null;
    const missing = entries.filter((entry) => entry.transaction.zxid > tree.lastZxid);
    const fromBytes = entries[entries.length - missing.length - 1]?.endBytes ?? FILE_HEADER_BYTES;
    logFiles.push({ path, sizeBytes: mapGet(files, path)?.sizeBytes ?? 0, from: transactions.length, fromBytes });
    for (const entry of missing) {
      transactions.push(entry);
      tree = applyTransaction(tree, entry.transaction).tree;
    }
  }
  const log: TransactionLog = {
    ...logAfter(snapshot, snapshot.lastZxid),
    files: logFiles,
    transactions: arrayFrom(transactions),
    lastZxid: tree.lastZxid,
  };
  return { log, tree, committed: snapshot };
}

/**
 * Returns the index of the last log file that starts at or before the first transaction after the snapshot, or 0
 * (FileTxnLog.getLogFiles).
 */
function firstToRead(logs: readonly string[], snapshotZxid: Zxid): number {
  const after = logs.findIndex((path) => zxidOfPath(path) > snapshotZxid + 1);
  return Math.max(0, (after < 0 ? logs.length : after) - 1);
}
