import { assert } from '../../../kernel/assert.ts';
import { utf8Encode } from '../../../kernel/bytes.ts';
import {
  arrayFrom,
  arrayGet,
  arrayPush,
  arrayToList,
  arrayTruncate,
  type PersistentArray,
} from '../../../kernel/persistent-array.ts';
import type { Zxid } from '../../../kernel/units.ts';
import type { ZabTransaction } from '../../../protocol/zookeeper-types.ts';
import {
  ACCEPTED_EPOCH_FILE,
  CURRENT_EPOCH_FILE,
  encodeLogEntry,
  encodeLogHeader,
  logPath,
  paddedBytes,
  snapshotPath,
  type LogEntry,
} from './log-file.ts';
import {
  epochOf,
  OWNER,
  update,
  type AwaitedFlush,
  type FlushContinuation,
  type LogFile,
  type TransactionLog,
  type Work,
} from './state.ts';
import { NOT_FLUSHED } from './stored-state.ts';
import { applyTransaction } from './znode-tree.ts';

/**
 * The number of committed transactions retained for DIFF synchronisation: `zookeeper.commitLogCount` plus one
 * (ZKDatabase.committedLog).
 */
export const COMMITTED_LOG_COUNT = 501;

const LOG_FLUSHED: FlushContinuation = { type: 'logFlushed' };

/** Returns whether the log is fully flushed, including truncations and snapshots. */
export function isLogFlushed(log: TransactionLog): boolean {
  return log.flushedZxid >= log.lastZxid;
}

/** Returns whether the log accepts appends. A truncation or snapshot must be flushed first. */
export function acceptsAppends(log: TransactionLog): boolean {
  return log.flushedZxid !== NOT_FLUSHED;
}

/** Index of the first transaction after `zxid` in the window. */
export function indexAfter(transactions: PersistentArray<LogEntry>, zxid: Zxid): number {
  let low = 0;
  let high = transactions.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((arrayGet(transactions, middle)?.transaction.zxid ?? 0) <= zxid) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the first logged transaction after `zxid`. On a leader that is the next one to commit. */
export function transactionAfter(log: TransactionLog, zxid: Zxid): ZabTransaction | undefined {
  return arrayGet(log.transactions, indexAfter(log.transactions, zxid))?.transaction;
}

/** Appends a transaction and starts a flush unless one is in progress. `logFlushed` signals its completion. */
export function logTransaction(work: Work, transaction: ZabTransaction): void {
  assert(acceptsAppends(work.state.log), 'a log whose beginning is on the device');
  assert(
    transaction.zxid > work.state.log.lastZxid,
    `a zxid above ${work.state.log.lastZxid}, got ${transaction.zxid}`,
  );
  evictOldTransactions(work);
  const bytes = encodeLogEntry(transaction);
  const { path, startBytes } = nextWritePosition(work, transaction.zxid);
  work.scope.effects.push({ type: 'append', path, bytes });
  const { log } = work.state;
  const transactions = arrayPush(log.transactions, { transaction, endBytes: startBytes + bytes.length });
  update(work, { log: { ...log, transactions, lastZxid: transaction.zxid } });
  flushLog(work);
}

/** Evicts old committed transactions from memory, about 500 at a time. It retains those needed for DIFF or TRUNC. */
function evictOldTransactions(work: Work): void {
  const { log, committed } = work.state;
  if (log.transactions.length < 2 * COMMITTED_LOG_COUNT) return;
  const dropped = indexAfter(log.transactions, committed.lastZxid) - COMMITTED_LOG_COUNT;
  if (dropped < COMMITTED_LOG_COUNT) return;
  const last = arrayGet(log.transactions, dropped - 1);
  assert(last !== undefined, 'a transaction before those that are kept');
  // A partly evicted file now starts at its first retained transaction.
  const files = log.files.flatMap((file, i): LogFile[] => {
    const end = log.files[i + 1]?.from ?? log.transactions.length;
    if (end <= dropped) return [];
    return [
      file.from >= dropped ? { ...file, from: file.from - dropped } : { ...file, from: 0, fromBytes: last.endBytes },
    ];
  });
  const transactions = arrayFrom(arrayToList(log.transactions).slice(dropped));
  const evicted = log.files.slice(0, log.files.length - files.length).map(({ path }) => path);
  const evictedPaths = [...log.evictedPaths, ...evicted];
  update(work, { log: { ...log, files, evictedPaths, transactions, windowZxid: last.transaction.zxid } });
}

/** Returns the file and position for the next transaction, rolling or padding the file if needed. */
function nextWritePosition(work: Work, zxid: Zxid): { readonly path: string; readonly startBytes: number } {
  const { log } = work.state;
  const last = log.files[log.files.length - 1];
  const startsFile = last === undefined || (log.beginsFile && isLogFlushed(log));
  const file = startsFile ? newFile(work, zxid) : last;
  const startBytes = startsFile ? file.fromBytes : endOfFile(log, file);
  const sizeBytes = paddedBytes(file.sizeBytes, startBytes);
  if (sizeBytes > file.sizeBytes) {
    work.scope.effects.push({ type: 'resize', path: file.path, sizeBytes });
    const files = work.state.log.files.map((other) => (other.path === file.path ? { ...other, sizeBytes } : other));
    update(work, { log: { ...work.state.log, files } });
  }
  return { path: file.path, startBytes };
}

function newFile(work: Work, zxid: Zxid): LogFile {
  const { log } = work.state;
  const header = encodeLogHeader();
  const file: LogFile = {
    path: logPath(zxid),
    sizeBytes: header.length,
    from: log.transactions.length,
    fromBytes: header.length,
  };
  work.scope.effects.push({ type: 'replace', path: file.path, bytes: header });
  update(work, { log: { ...log, files: [...log.files, file], beginsFile: false } });
  return file;
}

/** Where the last file's transactions end. */
function endOfFile(log: TransactionLog, file: LogFile): number {
  return log.transactions.length === file.from
    ? file.fromBytes
    : (arrayGet(log.transactions, log.transactions.length - 1)?.endBytes ?? 0);
}

/** Starts a flush unless one is in progress. Appends made during a flush are covered by the next. */
export function flushLog(work: Work): void {
  const { log } = work.state;
  if (log.flushOperation === null && !isLogFlushed(log)) startFlush(work);
}

/** Flushes the last file. That makes the entire log durable, because a file is only rolled once it has been flushed. */
function startFlush(work: Work): void {
  const { log } = work.state;
  const path = log.files[log.files.length - 1]?.path ?? snapshotPath(log.snapshotZxid ?? 0);
  const operation = awaitFlush(work, path, LOG_FLUSHED);
  update(work, { log: { ...work.state.log, flushOperation: operation } });
}

/**
 * Advances `flushedZxid` and starts the next flush if needed. A flush from before a truncation or snapshot is ignored.
 */
export function onLogFlushed(work: Work, awaited: AwaitedFlush): void {
  const { log } = work.state;
  if (log.flushOperation !== awaited.operation) return;
  update(work, { log: { ...log, flushOperation: null, flushedZxid: Math.max(log.flushedZxid, awaited.coversZxid) } });
  flushLog(work);
}

/** Clears a failed flush. The next one starts when the log is used again. */
export function onLogFlushFailed(work: Work, awaited: AwaitedFlush): void {
  const { log } = work.state;
  if (log.flushOperation === awaited.operation) update(work, { log: { ...log, flushOperation: null } });
}

/** Requests a flush of `path` with the continuation `then`, and returns the operation id. */
function awaitFlush(work: Work, path: string, then: FlushContinuation): number {
  const { nextOperation, awaiting, phaseCount, log } = work.state;
  work.scope.effects.push({ type: 'flush', owner: OWNER, operation: nextOperation, path });
  update(work, {
    nextOperation: nextOperation + 1,
    awaiting: [...awaiting, { operation: nextOperation, then, phaseCount, coversZxid: log.lastZxid }],
  });
  return nextOperation;
}

const ACCEPTED_EPOCH: FlushContinuation = { type: 'epochAccepted' };

/** Persists the accepted epoch, below which no leader is followed. The continuation is `epochAccepted`. */
export function writeAcceptedEpoch(work: Work, epoch: number): void {
  update(work, { acceptedEpoch: epoch });
  replaceAtomically(work, ACCEPTED_EPOCH_FILE, { bytes: utf8Encode(String(epoch)), then: ACCEPTED_EPOCH });
}

/**
 * Persists the current epoch. The log must be flushed first, or a server with a shorter history could win an election.
 */
export function writeCurrentEpoch(work: Work, epoch: number): void {
  replaceAtomically(work, CURRENT_EPOCH_FILE, {
    bytes: utf8Encode(String(epoch)),
    then: { type: 'epochCurrent', epoch },
  });
}

/**
 * Replaces a file by writing a temporary file, flushing and renaming (AtomicFileOutputStream). It is durable once the
 * flush completes.
 */
export function replaceAtomically(
  work: Work,
  path: string,
  content: { readonly bytes: Uint8Array; readonly then: FlushContinuation },
): number {
  work.scope.effects.push({ type: 'replace', path: `${path}.tmp`, bytes: content.bytes });
  const operation = awaitFlush(work, `${path}.tmp`, content.then);
  work.scope.effects.push({ type: 'rename', from: `${path}.tmp`, to: path });
  return operation;
}

/**
 * Truncates the log after `zxid` and rebuilds the tree. Returns false if that would remove a committed transaction,
 * which no correct leader requests.
 */
export function truncateLog(work: Work, zxid: Zxid): boolean {
  const { log, committed } = work.state;
  if (zxid < committed.lastZxid) return false;
  truncateToCount(work, indexAfter(log.transactions, zxid));
  update(work, { tree: committed });
  catchUpTree(work);
  startFlush(work);
  return true;
}

/** Truncates the log to its first `retainedCount` in-memory transactions. The next transaction starts a new file. */
export function truncateToCount(work: Work, retainedCount: number): void {
  const { log } = work.state;
  const files: LogFile[] = [];
  for (const [i, file] of log.files.entries()) {
    const end = log.files[i + 1]?.from ?? log.transactions.length;
    if (retainedCount >= end) files.push(file);
    else if (retainedCount <= file.from && file.from > 0) work.scope.effects.push({ type: 'delete', path: file.path });
    else {
      const sizeBytes =
        retainedCount === file.from
          ? file.fromBytes
          : (arrayGet(log.transactions, retainedCount - 1)?.endBytes ?? file.fromBytes);
      work.scope.effects.push({ type: 'resize', path: file.path, sizeBytes });
      files.push({ ...file, sizeBytes });
    }
  }
  const transactions = arrayTruncate(log.transactions, retainedCount);
  const lastZxid = arrayGet(transactions, retainedCount - 1)?.transaction.zxid ?? log.windowZxid;
  update(work, {
    log: { ...log, files, transactions, lastZxid, beginsFile: true, flushedZxid: NOT_FLUSHED, flushOperation: null },
  });
}

/**
 * Applies all logged transactions that are not in the tree yet, committed or not, before the server leads or follows.
 */
export function catchUpTree(work: Work): void {
  const { log } = work.state;
  let { tree } = work.state;
  for (let i = indexAfter(log.transactions, tree.lastZxid); i < log.transactions.length; i++) {
    const logged = arrayGet(log.transactions, i);
    if (logged !== undefined) tree = applyTransaction(tree, logged.transaction).tree;
  }
  update(work, { tree });
}

/** Calls `visit` for every logged transaction after `zxid`. */
export function forEachAfter(log: TransactionLog, zxid: Zxid, visit: (transaction: ZabTransaction) => void): void {
  for (let i = indexAfter(log.transactions, zxid); i < log.transactions.length; i++) {
    const logged = arrayGet(log.transactions, i);
    if (logged !== undefined) visit(logged.transaction);
  }
}

/** How a follower synchronises with the leader (LearnerHandler.syncFollower). */
export type CatchUp = { readonly by: 'diff' | 'trunc'; readonly zxid: Zxid } | { readonly by: 'snap' };

/** `committedZxid` is where a snapshot would end. It is behind `treeZxid` in a leader that has just replayed its log. */
export function catchUpOf(log: TransactionLog, treeZxid: Zxid, peerZxid: Zxid, committedZxid: Zxid): CatchUp {
  const { transactions } = log;
  const zxidAt = (index: number): Zxid | undefined => arrayGet(transactions, index)?.transaction.zxid;
  if (peerZxid === treeZxid) return { by: 'diff', zxid: peerZxid };
  const end = indexAfter(transactions, treeZxid);
  const newest = zxidAt(end - 1) ?? treeZxid;
  if (peerZxid > newest) return { by: 'trunc', zxid: newest };
  const next = indexAfter(transactions, peerZxid);
  const common = zxidAt(next - 1) ?? 0;
  // A snapshot that ends before the common history would make the follower discard transactions that may be committed.
  if (common > committedZxid) return { by: common === peerZxid ? 'diff' : 'trunc', zxid: common };
  const oldest = zxidAt(Math.max(0, end - COMMITTED_LOG_COUNT));
  if (end === 0 || oldest === undefined || peerZxid < oldest) return { by: 'snap' };
  if (common === peerZxid) return { by: 'diff', zxid: peerZxid };
  // ZooKeeper sends no TRUNC across an epoch boundary.
  return epochOf(zxidAt(next) ?? 0) === epochOf(peerZxid) ? { by: 'trunc', zxid: common } : { by: 'snap' };
}
