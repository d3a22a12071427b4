import { mapGet } from '../../../kernel/persistent-map.ts';
import type { Zxid } from '../../../kernel/units.ts';
import { snapshotPath } from './log-file.ts';
import { decodeSnapshot, encodeSnapshot } from './snapshot-file.ts';
import { update, type FlushContinuation, type Work } from './state.ts';
import { logAfter } from './stored-state.ts';
import { truncateToCount, indexAfter, replaceAtomically } from './transaction-log.ts';
import { CONFIG_PATH, withEnsemble } from './znode-tree.ts';

/** ZooKeeper's default of `zookeeper.snapCount`. */
const SNAP_COUNT = 100_000;
const LOG_FLUSHED: FlushContinuation = { type: 'logFlushed' };
const NOTHING: FlushContinuation = { type: 'snapshotFlushed' };

/**
 * Writes a snapshot of the current tree (ZooKeeperServer.takeSnapshot), which must be fully committed because a
 * snapshot cannot be truncated. With `snapRetainCount`, it then deletes files that the retained snapshots do not
 * need (PurgeTxnLog). Those that were obsolete before the server's last start stay.
 */
export function takeSnapshot(work: Work): void {
  const { log, tree } = work.state;
  if (log.snapshotZxid === tree.lastZxid) return;
  replaceAtomically(work, snapshotPath(tree.lastZxid), { bytes: encodeSnapshot(tree), then: NOTHING });
  const previous = log.snapshotZxid === null ? [] : [snapshotPath(log.snapshotZxid)];
  const obsoletePaths = [...log.obsoletePaths, [...previous, ...log.evictedPaths]];
  if (obsoletePaths.length >= (work.state.config.snapRetainCount ?? Infinity))
    for (const path of obsoletePaths.shift() ?? []) work.scope.effects.push({ type: 'delete', path });
  update(work, {
    log: {
      ...work.state.log,
      obsoletePaths,
      evictedPaths: [],
      snapshotZxid: tree.lastZxid,
      commitsToSnapshot: drawCommits(work),
    },
  });
}

/**
 * Returns the number of commits until the next snapshot: snapCount / 2 plus a random amount up to the same, so that
 * servers do not snapshot together (SyncRequestProcessor.shouldSnapshot).
 */
function drawCommits(work: Work): number {
  const half = Math.max(1, Math.floor((work.state.config.snapCount ?? SNAP_COUNT) / 2));
  return half + (work.scope.context.draw('zookeeper-snapshot') % half);
}

/** Resets the snapshot countdown at startup. */
export function startCounting(work: Work): void {
  update(work, { log: { ...work.state.log, commitsToSnapshot: drawCommits(work) } });
}

/** Counts a commit. When the countdown ends, it takes a snapshot and rolls the log. */
export function countCommit(work: Work): void {
  const { log } = work.state;
  const left = log.commitsToSnapshot - 1;
  update(work, { log: { ...log, commitsToSnapshot: left } });
  if (left > 0) return;
  takeSnapshot(work);
  update(work, { log: { ...work.state.log, beginsFile: true } });
}

/** Writes the snapshot of the empty tree, without which a log cannot be replayed. */
export function writeFirstSnapshot(work: Work): void {
  const { log, tree } = work.state;
  const operation = replaceAtomically(work, snapshotPath(tree.lastZxid), {
    bytes: encodeSnapshot(tree),
    then: LOG_FLUSHED,
  });
  update(work, {
    log: {
      ...work.state.log,
      snapshotZxid: log.lastZxid,
      flushOperation: operation,
      commitsToSnapshot: drawCommits(work),
    },
  });
}

/** Replaces a lagging follower's state with the leader's snapshot. Returns false if the snapshot is corrupt. */
export function installSnapshot(work: Work, zxid: Zxid, bytes: Uint8Array): boolean {
  const decoded = decodeSnapshot(bytes, zxid);
  if (decoded === null) return false;
  // Ensemble membership comes from this server's config, not from the leader's snapshot.
  const own = mapGet(work.state.tree.nodes, CONFIG_PATH);
  const tree = own === undefined ? decoded : withEnsemble(decoded, own.data, own.mtimeMs);
  // Transactions after the snapshot were never committed and must not be replayed after a restart.
  truncateToCount(work, indexAfter(work.state.log.transactions, zxid));
  update(work, { tree, committed: tree, log: logAfter(tree, zxid) });
  const operation = replaceAtomically(work, snapshotPath(zxid), { bytes, then: LOG_FLUSHED });
  update(work, { log: { ...work.state.log, flushOperation: operation, commitsToSnapshot: drawCommits(work) } });
  return true;
}
