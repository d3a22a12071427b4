import { mapGet } from '../../../kernel/persistent-map.ts';
import type { Zxid } from '../../../kernel/units.ts';
import { snapshotPath } from './log-file.ts';
import { decodeSnapshot, encodeSnapshot } from './snapshot-file.ts';
import { update, type FlushThen, type Work } from './state.ts';
import { logAfter } from './stored-state.ts';
import { cutAfter, indexAfter, replaceAtomically } from './transaction-log.ts';
import { CONFIG_PATH, withEnsemble } from './znode-tree.ts';

/** ZooKeeper's default of `zookeeper.snapCount`. */
const SNAP_COUNT = 100_000;
const LOG_FLUSHED: FlushThen = { type: 'logFlushed' };
const NOTHING: FlushThen = { type: 'snapshotFlushed' };

/**
 * ZooKeeperServer.takeSnapshot of the tree as it is. Only of one that is committed as a whole: a log can be cut, a snapshot cannot.
 * Nothing is deleted: `autopurge.purgeInterval` is 0.
 */
export function takeSnapshot(work: Work): void {
  const { log, tree } = work.state;
  if (log.snapshotZxid === tree.lastZxid) return;
  replaceAtomically(work, snapshotPath(tree.lastZxid), { bytes: encodeSnapshot(tree), then: NOTHING });
  update(work, { log: { ...work.state.log, snapshotZxid: tree.lastZxid, commitsToSnapshot: drawCommits(work) } });
}

/** SyncRequestProcessor.shouldSnapshot: after half of snapCount, and by chance up to as many again, so that not all servers do it at once. */
function drawCommits(work: Work): number {
  const half = Math.max(1, Math.floor((work.state.config.snapCount ?? SNAP_COUNT) / 2));
  return half + (work.scope.context.draw('zookeeper-snapshot') % half);
}

/** At a start the count begins anew. */
export function startCounting(work: Work): void {
  update(work, { log: { ...work.state.log, commitsToSnapshot: drawCommits(work) } });
}

/** Called after each commit: when it is time, a snapshot is taken and the next transaction begins a file. */
export function countCommit(work: Work): void {
  const { log } = work.state;
  const left = log.commitsToSnapshot - 1;
  update(work, { log: { ...log, commitsToSnapshot: left } });
  if (left > 0) return;
  takeSnapshot(work);
  update(work, { log: { ...work.state.log, beginsFile: true } });
}

/** The first snapshot, of the empty tree, without which a log would say nothing. */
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

/** Replaces everything by a leader's snapshot, as a follower does that is too far behind. False when the snapshot is damaged. */
export function installSnapshot(work: Work, zxid: Zxid, bytes: Uint8Array): boolean {
  const decoded = decodeSnapshot(bytes, zxid);
  if (decoded === null) return false;
  // Who belongs to the ensemble stands in our own configuration, not in the leader's.
  const own = mapGet(work.state.tree.nodes, CONFIG_PATH);
  const tree = own === undefined ? decoded : withEnsemble(decoded, own.data, own.mtimeMs);
  // What we have beyond it was never committed, and must not follow it when this server starts again.
  cutAfter(work, indexAfter(work.state.log.transactions, zxid));
  update(work, { tree, committed: tree, log: logAfter(tree, zxid) });
  const operation = replaceAtomically(work, snapshotPath(zxid), { bytes, then: LOG_FLUSHED });
  update(work, { log: { ...work.state.log, flushOperation: operation, commitsToSnapshot: drawCommits(work) } });
  return true;
}
