import { msToUs, type ConnectionId, type Zxid } from '../../../kernel/units.ts';
import type { ZabMessage, ZabTransaction } from '../../../protocol/zookeeper-types.ts';
import { respondToSync, onRevalidated } from './clients.ts';
import { applyCommitted } from './commit.ts';
import { updateElectionVote } from './election.ts';
import { NO_VOTE_FOR_EPOCH } from './leader.ts';
import {
  QUORUM_PORT,
  sendZab,
  setTimer,
  traceZooKeeper,
  update,
  updateFollowing,
  type FollowingState,
  type Work,
} from './state.ts';
import { installSnapshot } from './snapshots.ts';
import {
  catchUpTree,
  flushLog,
  logTransaction,
  acceptsAppends,
  truncateLog,
  writeAcceptedEpoch,
  writeCurrentEpoch,
} from './transaction-log.ts';

/** The follower's side of Zab (Learner, Follower). */

/** The attempts and backoff of Learner.connectToLeader. */
const CONNECT_ATTEMPTS = 5;
const CONNECT_BACKOFF_MS = 100;
/** ExitCode.QUORUM_PACKET_ERROR. */
const QUORUM_PACKET_ERROR = 13;

/** Starts following a leader. All logged transactions are applied, and remain so unless the leader truncates them. */
export function startFollowing(work: Work, leader: number): void {
  catchUpTree(work);
  const { tree, log } = work.state;
  const following: FollowingState = {
    leader,
    connection: 0,
    stage: 'connecting',
    attempts: 0,
    epoch: 0,
    lastHeardUs: work.scope.context.nowUs,
    newLeader: null,
    outstanding: [],
    ackedZxid: log.lastZxid,
    committedZxid: tree.lastZxid,
    touched: [],
    upToDate: false,
  };
  update(work, { following, leading: null });
  connectToLeader(work);
  setTimer(work, 'tick', work.state.config.tickTime / 2);
}

export function connectToLeader(work: Work): void {
  const { following, config } = work.state;
  if (following === null || following.stage !== 'connecting') return;
  const server = config.servers.find((one) => one.id === following.leader);
  const connection = work.scope.context.nextConnection();
  updateFollowing(work, { connection, attempts: following.attempts + 1 });
  work.scope.effects.push({
    type: 'connect',
    owner: 'quorum',
    connection,
    host: server?.host ?? '',
    port: QUORUM_PORT,
  });
}

/**
 * Handles the loss of the leader connection. It retries if the leader has not sent its epoch yet, because it may still
 * be starting. Returns false if a new election is needed.
 */
export function onLeaderClosed(work: Work): boolean {
  const { following } = work.state;
  if (following === null || following.epoch > 0 || following.attempts >= CONNECT_ATTEMPTS) return false;
  updateFollowing(work, { stage: 'connecting', connection: 0 });
  setTimer(work, 'connect', CONNECT_BACKOFF_MS);
  return true;
}

/** Checks the leader timeout every half tick. Returns false if it has expired. */
export function onFollowerTick(work: Work): boolean {
  const { following, config } = work.state;
  if (following === null) return true;
  const ticks = following.stage === 'broadcast' ? config.syncLimit : config.initLimit;
  if (work.scope.context.nowUs - following.lastHeardUs > msToUs(ticks * config.tickTime)) return false;
  setTimer(work, 'tick', config.tickTime / 2);
  return true;
}

export function onQuorumConnected(work: Work, connection: ConnectionId): void {
  const { following, acceptedEpoch, config } = work.state;
  if (following === null || following.connection !== connection) return;
  updateFollowing(work, { stage: 'discovery' });
  sendZab(work, connection, { kind: 'zabFollowerInfo', from: config.myid, acceptedEpoch });
}

/** Handles a message from the leader. Returns false if a new election is needed. */
export function onLeaderMessage(work: Work, message: ZabMessage): boolean {
  const { following } = work.state;
  if (following === null) return true;
  updateFollowing(work, { lastHeardUs: work.scope.context.nowUs });
  switch (message.kind) {
    case 'zabLeaderInfo':
      return onLeaderInfo(work, message.epoch);
    case 'zabDiff':
      updateFollowing(work, { stage: 'synchronisation' });
      return true;
    case 'zabTrunc':
      return onHistoryReplaced(work, truncateLog(work, message.zxid));
    case 'zabSnap':
      return onHistoryReplaced(work, installSnapshot(work, message.zxid, message.snapshot));
    case 'zabProposal':
      return onProposal(work, message.transaction);
    case 'zabCommit':
      return onCommit(work, message.zxid);
    case 'zabNewLeader':
      updateFollowing(work, { newLeader: { zxid: lastKnownZxid(work), epochWriting: false } });
      maybeWriteEpoch(work);
      return true;
    case 'zabUpToDate':
      return onUpToDate(work);
    case 'zabPing':
      sendZab(work, following.connection, { kind: 'zabPong', touched: following.touched });
      updateFollowing(work, { touched: [] });
      return true;
    case 'zabRevalidated':
      onRevalidated(work, message.sessionId, message.valid);
      return true;
    case 'zabSynced':
      respondToSync(work, message.sessionId, message.xid);
      return true;
    default:
      return true;
  }
}

/**
 * Persists the accepted epoch before acknowledging it, so that this server never supports an older leader or a second
 * leader of the same epoch.
 */
function onLeaderInfo(work: Work, epoch: number): boolean {
  const { acceptedEpoch } = work.state;
  if (epoch < acceptedEpoch) return false;
  updateFollowing(work, { epoch });
  if (epoch === acceptedEpoch) ackEpoch(work, NO_VOTE_FOR_EPOCH);
  else writeAcceptedEpoch(work, epoch);
  return true;
}

export function onFollowerEpochAccepted(work: Work): void {
  ackEpoch(work, work.state.currentEpoch);
}

function ackEpoch(work: Work, currentEpoch: number): void {
  const { following, log } = work.state;
  if (following !== null)
    sendZab(work, following.connection, { kind: 'zabAckEpoch', currentEpoch, lastZxid: log.lastZxid });
}

/** Resets the follower's position after a TRUNC or SNAP. The process exits if that operation failed. */
function onHistoryReplaced(work: Work, done: boolean): boolean {
  if (!done)
    work.scope.effects.push({ type: 'exit', code: QUORUM_PACKET_ERROR, reason: 'Not able to truncate the log' });
  const { lastZxid } = work.state.tree;
  updateFollowing(work, { stage: 'synchronisation', outstanding: [], ackedZxid: lastZxid, committedZxid: lastZxid });
  return true;
}

/** Returns the zxid of the last transaction received, logged or not. */
function lastKnownZxid(work: Work): Zxid {
  const { following, log } = work.state;
  return Math.max(log.lastZxid, following?.outstanding.at(-1)?.zxid ?? 0);
}

/** Logs a proposal. It is acknowledged once it has been flushed. */
function onProposal(work: Work, transaction: ZabTransaction): boolean {
  const { following } = work.state;
  if (following === null || transaction.zxid <= lastKnownZxid(work)) return true;
  updateFollowing(work, { outstanding: [...following.outstanding, transaction] });
  logOutstanding(work);
  return true;
}

/** Logs the outstanding proposals, unless a truncation or snapshot is still being flushed. */
function logOutstanding(work: Work): void {
  const { following, log } = work.state;
  if (following === null || !acceptsAppends(log)) return;
  for (const transaction of following.outstanding)
    if (transaction.zxid > log.lastZxid) logTransaction(work, transaction);
}

export function onFollowerLogFlushed(work: Work): void {
  logOutstanding(work);
  const { following, log } = work.state;
  if (following === null) return;
  if (following.stage !== 'broadcast') return maybeWriteEpoch(work);
  for (const { zxid } of following.outstanding)
    if (zxid > following.ackedZxid && zxid <= log.flushedZxid)
      sendZab(work, following.connection, { kind: 'zabAck', zxid });
  updateFollowing(work, { ackedZxid: Math.max(following.ackedZxid, log.flushedZxid) });
}

/** Writes the current epoch once all transactions before NEWLEADER have been flushed. */
function maybeWriteEpoch(work: Work): void {
  const { following, currentEpoch, log } = work.state;
  if (following === null || following.newLeader === null || following.newLeader.epochWriting) return;
  if (log.flushedZxid < following.newLeader.zxid) return flushLog(work);
  if (currentEpoch === following.epoch) return ackNewLeader(work);
  updateFollowing(work, { newLeader: { ...following.newLeader, epochWriting: true } });
  writeCurrentEpoch(work, following.epoch);
}

export function onFollowerEpochCurrent(work: Work): void {
  ackNewLeader(work);
}

function ackNewLeader(work: Work): void {
  const { following, log } = work.state;
  if (following === null || following.stage !== 'synchronisation') return;
  const ackedZxid = Math.max(following.newLeader?.zxid ?? 0, log.flushedZxid);
  sendZab(work, following.connection, { kind: 'zabAckNewLeader', epoch: following.epoch, zxid: ackedZxid });
  updateFollowing(work, { stage: 'broadcast', newLeader: null, ackedZxid });
}

function onCommit(work: Work, zxid: number): boolean {
  const { following } = work.state;
  if (following === null) return true;
  updateFollowing(work, { committedZxid: Math.max(following.committedZxid, zxid) });
  if (following.upToDate) applyCommittedSoFar(work);
  return true;
}

function applyCommittedSoFar(work: Work): void {
  for (;;) {
    const { following } = work.state;
    const first = following?.outstanding[0];
    if (following === null || first === undefined || first.zxid > following.committedZxid) return;
    updateFollowing(work, { outstanding: following.outstanding.slice(1) });
    applyCommitted(work, first);
  }
}

/**
 * Handles UPTODATE: a quorum has synchronised, so the follower applies the committed history and starts serving
 * clients.
 */
function onUpToDate(work: Work): boolean {
  const { following, config, tree } = work.state;
  if (following === null) return true;
  const { leader, epoch } = following;
  traceZooKeeper(work, {
    type: 'ZooKeeperFollowing',
    server: config.myid,
    leader,
    epoch,
    zxid: tree.lastZxid,
    digest: tree.digest,
  });
  update(work, { committed: tree });
  updateElectionVote(work, epoch);
  updateFollowing(work, { upToDate: true });
  applyCommittedSoFar(work);
  return true;
}
