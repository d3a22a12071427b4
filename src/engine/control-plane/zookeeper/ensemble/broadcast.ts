import type { Zxid } from '../../../kernel/units.ts';
import type { ForwardedOperation, TransactionBody, ZabTransaction } from '../../../protocol/zookeeper-types.ts';
import { respondToSync } from './clients.ts';
import { applyCommitted } from './commit.ts';
import { failed, prepareBody, prepareCloseSession } from './prepare.ts';
import { checkSession, expiredSessions, untrackSession, setSessionClosing, trackSession } from './sessions.ts';
import {
  isQuorum,
  sendZab,
  setTimer,
  traceZooKeeper,
  updateLeading,
  type ForwardedRequest,
  type LeadingState,
  type PendingSync,
  type Work,
} from './state.ts';
import { logTransaction, transactionAfter } from './transaction-log.ts';
import { applyTransaction } from './znode-tree.ts';

/**
 * A request in Zab's broadcast phase. The leader turns it into a proposal, and commits proposals in order once a quorum
 * has flushed them.
 */
interface LearnerRequest extends ForwardedRequest {
  /** The server that the client is connected to. */
  readonly learner: number;
}

/** Prepares, logs and proposes a write from a local client or a follower. */
export function proposeRequest(work: Work, request: LearnerRequest): void {
  const { leading } = work.state;
  if (leading === null || leading.stage !== 'broadcast') return;
  if (request.operation.op === 'sync') return proposeSync(work, request);
  const { sessionId, xid } = request;
  propose(work, { sessionId, xid, body: bodyOf(work, request, leading) });
}

function bodyOf(work: Work, request: LearnerRequest, leading: LeadingState): TransactionBody {
  const { operation, sessionId, learner } = request;
  const { nowMs } = work.scope.context;
  const error =
    operation.op === 'createSession' || operation.op === 'closeSession' ? null : checkSession(work, sessionId, learner);
  if (error !== null) return failed(error);
  followSession(work, request);
  return prepareBody(leading.prepared, operation, { sessionId, zxid: leading.lastProposedZxid + 1, timeMs: nowMs });
}

function followSession(work: Work, request: LearnerRequest): void {
  const { sessionId, learner } = request;
  const operation: ForwardedOperation = request.operation;
  if (operation.op === 'createSession')
    trackSession(work, sessionId, { timeoutMs: operation.timeoutMs, owner: learner });
  if (operation.op === 'closeSession') setSessionClosing(work, sessionId);
}

function propose(
  work: Work,
  part: { readonly sessionId: string; readonly xid: number; readonly body: TransactionBody },
): void {
  const { leading } = work.state;
  if (leading === null) return;
  const zxid = leading.lastProposedZxid + 1;
  const undigested = { zxid, timeMs: work.scope.context.nowMs, ...part };
  const prepared = applyTransaction(leading.prepared, undigested).tree;
  const transaction: ZabTransaction = { ...undigested, digest: part.body.type === 'error' ? null : prepared.digest };
  updateLeading(work, { lastProposedZxid: zxid, prepared });
  logTransaction(work, transaction);
  for (const learner of leading.learners)
    if (learner.synchronised) sendZab(work, learner.connection, { kind: 'zabProposal', transaction });
}

function proposeSync(work: Work, request: LearnerRequest): void {
  const { leading, log, tree } = work.state;
  if (leading === null) return;
  const sync: PendingSync = {
    afterZxid: log.lastZxid,
    learner: request.learner,
    sessionId: request.sessionId,
    xid: request.xid,
  };
  if (log.lastZxid === tree.lastZxid) return finishSync(work, sync);
  updateLeading(work, { syncs: [...leading.syncs, sync] });
}

function finishSync(work: Work, sync: PendingSync): void {
  if (sync.learner === work.state.config.myid) return respondToSync(work, sync.sessionId, sync.xid);
  const learner = work.state.leading?.learners.find((one) => one.id === sync.learner);
  if (learner !== undefined)
    sendZab(work, learner.connection, { kind: 'zabSynced', sessionId: sync.sessionId, xid: sync.xid });
}

/** Records that a learner has flushed everything up to `zxid`. */
export function onAck(work: Work, from: number, zxid: Zxid): void {
  const { leading } = work.state;
  if (leading === null) return;
  updateLeading(work, {
    learners: leading.learners.map((one) =>
      one.id === from && one.ackedZxid < zxid ? { ...one, ackedZxid: zxid } : one,
    ),
  });
  commitInOrder(work);
}

/**
 * Commits the proposals that a quorum has flushed, in zxid order (Leader.tryToCommit). The leader's own flush counts as
 * one ACK.
 */
export function commitInOrder(work: Work): void {
  for (;;) {
    const { leading, log, config, tree } = work.state;
    if (leading === null || leading.stage !== 'broadcast' || log.lastZxid === tree.lastZxid) return;
    const first = transactionAfter(log, tree.lastZxid);
    if (first === undefined) return;
    const acks =
      leading.learners.filter((one) => one.ackedZxid >= first.zxid).length + (log.flushedZxid >= first.zxid ? 1 : 0);
    if (!isQuorum(config, acks)) return;
    for (const learner of leading.learners)
      if (learner.synchronised) sendZab(work, learner.connection, { kind: 'zabCommit', zxid: first.zxid });
    applyCommitted(work, first);
    if (first.body.type === 'closeSession') untrackSession(work, first.sessionId);
    finishSyncs(work, first.zxid);
  }
}

function finishSyncs(work: Work, committedZxid: Zxid): void {
  const syncs = work.state.leading?.syncs ?? [];
  if (syncs.length === 0) return;
  updateLeading(work, { syncs: syncs.filter((one) => one.afterZxid > committedZxid) });
  for (const sync of syncs) if (sync.afterZxid <= committedZxid) finishSync(work, sync);
}

/**
 * Expires overdue sessions at each multiple of tickTime. Expiry is an ordinary proposal, so no session expires without
 * a quorum.
 */
export function expireSessions(work: Work): void {
  const tickUs = work.state.config.tickTime * 1000;
  setTimer(work, 'expire', (tickUs - (work.scope.context.nowUs % tickUs)) / 1000);
  for (const sessionId of expiredSessions(work)) {
    const { leading, config } = work.state;
    if (leading === null) return;
    traceZooKeeper(work, { type: 'ZooKeeperSessionExpiring', server: config.myid, sessionId });
    setSessionClosing(work, sessionId);
    propose(work, { sessionId, xid: 0, body: prepareCloseSession(leading.prepared, sessionId) });
  }
}
