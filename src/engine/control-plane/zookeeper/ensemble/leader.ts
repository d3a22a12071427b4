import { emptyMap } from '../../../kernel/persistent-map.ts';
import { msToUs, type ConnectionId, type Zxid } from '../../../kernel/units.ts';
import type { ZabMessage } from '../../../protocol/zookeeper-types.ts';
import { commitInOrder, expireSessions, onAck, proposeRequest } from './broadcast.ts';
import { updateElectionVote } from './election.ts';
import { revalidateSession, touchSession, trackAllSessions } from './sessions.ts';
import { encodeSnapshot } from './snapshot-file.ts';
import {
  isQuorum,
  sendZab,
  setTimer,
  startOfEpoch,
  traceZooKeeper,
  update,
  updateLeading,
  type Learner,
  type LeadingState,
  type Work,
} from './state.ts';
import { takeSnapshot } from './snapshots.ts';
import {
  catchUpOf,
  catchUpTree,
  flushLog,
  forEachAfter,
  isLogFlushed,
  transactionAfter,
  writeAcceptedEpoch,
  writeCurrentEpoch,
} from './transaction-log.ts';

/**
 * The leader's side of Zab apart from broadcast: discovery, synchronisation and learner tracking (Leader,
 * LearnerHandler).
 */

/**
 * Sent as the current epoch in ACKEPOCH by a follower that had already accepted this epoch. It does not count towards
 * the quorum.
 */
export const NO_VOTE_FOR_EPOCH = -1;

/** Starts leading. The server's entire log becomes the history of the new epoch. */
export function startLeading(work: Work): void {
  const { config } = work.state;
  catchUpTree(work);
  const leading: LeadingState = {
    stage: 'discovery',
    epoch: 0,
    learners: [],
    ownEpochAccepted: false,
    ownEpochCurrent: 'waiting',
    prepared: work.state.tree,
    lastProposedZxid: 0,
    sessions: emptyMap(),
    syncs: [],
  };
  update(work, { leading, following: null });
  setTimer(work, 'tick', config.tickTime / 2);
  if (config.servers.length === 1) return;
  setTimer(work, 'init', config.initLimit * config.tickTime);
  chooseEpoch(work);
}

function changeLearner(work: Work, connection: ConnectionId, change: Partial<Learner>): void {
  const { leading } = work.state;
  if (leading === null) return;
  updateLeading(work, {
    learners: leading.learners.map((one) => (one.connection === connection ? { ...one, ...change } : one)),
  });
}

/** Handles a message from a learner. Returns false if this server must stop leading. */
export function onLearnerMessage(work: Work, connection: ConnectionId, message: ZabMessage): boolean {
  if (message.kind === 'zabFollowerInfo') {
    onFollowerInfo(work, connection, message);
    return true;
  }
  const learner = work.state.leading?.learners.find((one) => one.connection === connection);
  if (learner === undefined) return true;
  changeLearner(work, connection, { lastHeardUs: work.scope.context.nowUs });
  switch (message.kind) {
    case 'zabAckEpoch':
      return onAckEpoch(work, learner, message);
    case 'zabAckNewLeader':
      onAckNewLeader(work, learner, message.zxid);
      return true;
    case 'zabAck':
      onAck(work, learner.id, message.zxid);
      return true;
    case 'zabRequest':
      proposeRequest(work, {
        sessionId: message.sessionId,
        xid: message.xid,
        operation: message.operation,
        learner: learner.id,
      });
      return true;
    case 'zabPong':
      for (const sessionId of message.touched) touchSession(work, sessionId);
      return true;
    case 'zabRevalidate':
      sendZab(work, connection, {
        kind: 'zabRevalidated',
        sessionId: message.sessionId,
        valid: revalidateSession(work, message.sessionId, learner.id),
      });
      return true;
    default:
      return true;
  }
}

function onFollowerInfo(
  work: Work,
  connection: ConnectionId,
  message: Extract<ZabMessage, { kind: 'zabFollowerInfo' }>,
): void {
  const { leading } = work.state;
  // The follower connected to this server while it was still the leader.
  if (leading === null) return void work.scope.effects.push({ type: 'close', connection });
  const stale = leading.learners.find((one) => one.id === message.from);
  if (stale !== undefined) dropLearner(work, stale);
  const learner: Learner = {
    id: message.from,
    connection,
    acceptedEpoch: message.acceptedEpoch,
    ackedEpoch: null,
    synchronised: false,
    ackedNewLeader: false,
    upToDate: false,
    ackedZxid: -1,
    lastHeardUs: work.scope.context.nowUs,
  };
  updateLeading(work, { learners: [...(work.state.leading?.learners ?? []), learner] });
  if (leading.ownEpochAccepted) sendZab(work, connection, { kind: 'zabLeaderInfo', epoch: leading.epoch });
  else chooseEpoch(work);
}

function dropLearner(work: Work, learner: Learner): void {
  work.scope.effects.push({ type: 'close', connection: learner.connection });
  onLearnerClosed(work, learner.connection);
}

export function onLearnerClosed(work: Work, connection: ConnectionId): void {
  const { leading } = work.state;
  if (leading !== null)
    updateLeading(work, { learners: leading.learners.filter((one) => one.connection !== connection) });
}

/** Picks an epoch above all the accepted epochs of a quorum, and persists it before announcing it. */
function chooseEpoch(work: Work): void {
  const { leading, config, acceptedEpoch } = work.state;
  if (leading === null || leading.epoch > 0 || !isQuorum(config, leading.learners.length + 1)) return;
  const epoch = leading.learners.reduce((max, one) => Math.max(max, one.acceptedEpoch), acceptedEpoch) + 1;
  updateLeading(work, { epoch });
  writeAcceptedEpoch(work, epoch);
}

export function onLeaderEpochAccepted(work: Work): void {
  const { leading } = work.state;
  if (leading === null) return;
  updateLeading(work, { ownEpochAccepted: true });
  for (const learner of leading.learners)
    sendZab(work, learner.connection, { kind: 'zabLeaderInfo', epoch: leading.epoch });
  maybeSynchronise(work);
}

function onAckEpoch(work: Work, learner: Learner, message: Extract<ZabMessage, { kind: 'zabAckEpoch' }>): boolean {
  const { leading, currentEpoch, log } = work.state;
  if (leading === null) return true;
  const ahead =
    message.currentEpoch > currentEpoch || (message.currentEpoch === currentEpoch && message.lastZxid > log.lastZxid);
  // A follower with a newer history during discovery invalidates the election.
  if (leading.stage === 'discovery' && ahead) return false;
  changeLearner(work, learner.connection, {
    ackedEpoch: { currentEpoch: message.currentEpoch, lastZxid: message.lastZxid },
  });
  if (leading.stage === 'discovery') maybeSynchronise(work);
  else synchroniseLearner(work, learner.connection, message.lastZxid);
  return true;
}

/** Synchronises the learners once a quorum has accepted the epoch. */
function maybeSynchronise(work: Work): void {
  const { leading, config } = work.state;
  if (leading === null || leading.stage !== 'discovery' || !leading.ownEpochAccepted) return;
  const votes = leading.learners.filter(
    (one) => one.ackedEpoch !== null && one.ackedEpoch.currentEpoch !== NO_VOTE_FOR_EPOCH,
  );
  if (!isQuorum(config, votes.length + 1)) return;
  updateLeading(work, { stage: 'synchronisation', lastProposedZxid: startOfEpoch(leading.epoch) });
  for (const learner of leading.learners)
    if (learner.ackedEpoch !== null) synchroniseLearner(work, learner.connection, learner.ackedEpoch.lastZxid);
  maybeWriteCurrentEpoch(work);
}

/** Writes the current epoch once the leader's log has been flushed. */
function maybeWriteCurrentEpoch(work: Work): void {
  const { leading, log } = work.state;
  if (leading === null || leading.stage !== 'synchronisation' || leading.ownEpochCurrent !== 'waiting') return;
  if (!isLogFlushed(log)) return flushLog(work);
  updateLeading(work, { ownEpochCurrent: 'writing' });
  writeCurrentEpoch(work, leading.epoch);
}

export function onLeaderEpochCurrent(work: Work): void {
  updateLeading(work, { ownEpochCurrent: 'written' });
  maybeEstablish(work);
}

/** Sends DIFF, TRUNC or SNAP, the transactions that follow, and then NEWLEADER (LearnerHandler.syncFollower). */
function synchroniseLearner(work: Work, connection: ConnectionId, peerLastZxid: Zxid): void {
  const { leading, log, tree, committed } = work.state;
  if (leading === null) return;
  changeLearner(work, connection, { synchronised: true });
  const catchUp = catchUpOf(log, tree.lastZxid, peerLastZxid, committed.lastZxid);
  if (catchUp.by === 'diff') sendZab(work, connection, { kind: 'zabDiff', zxid: tree.lastZxid });
  else if (catchUp.by === 'trunc') sendZab(work, connection, { kind: 'zabTrunc', zxid: catchUp.zxid });
  // A snapshot holds only committed state, because it cannot be truncated like a log.
  else sendZab(work, connection, { kind: 'zabSnap', zxid: committed.lastZxid, snapshot: encodeSnapshot(committed) });
  forEachAfter(log, catchUp.by === 'snap' ? committed.lastZxid : catchUp.zxid, (transaction) => {
    sendZab(work, connection, { kind: 'zabProposal', transaction });
    if (transaction.zxid <= tree.lastZxid) sendZab(work, connection, { kind: 'zabCommit', zxid: transaction.zxid });
  });
  sendZab(work, connection, { kind: 'zabNewLeader', epoch: leading.epoch });
}

function onAckNewLeader(work: Work, learner: Learner, zxid: Zxid): void {
  changeLearner(work, learner.connection, { ackedNewLeader: true, ackedZxid: Math.max(learner.ackedZxid, zxid) });
  if (work.state.leading?.stage !== 'broadcast') return maybeEstablish(work);
  changeLearner(work, learner.connection, { upToDate: true });
  sendZab(work, learner.connection, { kind: 'zabUpToDate' });
  commitInOrder(work);
}

/** Starts serving once a quorum has acknowledged NEWLEADER and the leader's current epoch is on disk. */
function maybeEstablish(work: Work): void {
  const { leading, config } = work.state;
  if (leading === null || leading.stage !== 'synchronisation' || leading.ownEpochCurrent !== 'written') return;
  const acked = leading.learners.filter((one) => one.ackedNewLeader);
  if (!isQuorum(config, acked.length + 1)) return;
  updateLeading(work, {
    learners: leading.learners.map((one) => (one.ackedNewLeader ? { ...one, upToDate: true } : one)),
  });
  serve(
    work,
    acked.map((one) => one.id),
  );
  for (const learner of acked) sendZab(work, learner.connection, { kind: 'zabUpToDate' });
}

/** Commits the entire log, takes a snapshot (ZooKeeperServer.loadData) and starts accepting requests. */
function serve(work: Work, followers: readonly number[]): void {
  const { leading, config, tree } = work.state;
  if (leading === null) return;
  update(work, { committed: tree });
  updateElectionVote(work, leading.epoch);
  updateLeading(work, { stage: 'broadcast', prepared: tree });
  const { lastZxid: zxid, digest } = tree;
  traceZooKeeper(work, {
    type: 'ZooKeeperLeaderEstablished',
    server: config.myid,
    epoch: leading.epoch,
    followers,
    zxid,
    digest,
  });
  takeSnapshot(work);
  trackAllSessions(work);
  expireSessions(work);
}

/** Starts serving in epoch 0 without an election, like ZooKeeper's standalone server. */
export function serveStandalone(work: Work): void {
  startLeading(work);
  updateLeading(work, { lastProposedZxid: work.state.tree.lastZxid });
  serve(work, []);
}

/** Handles the leader's own log flush, which counts as its ACK. */
export function onLeaderLogFlushed(work: Work): void {
  maybeWriteCurrentEpoch(work);
  commitInOrder(work);
}

/** Drops timed-out learners and pings the rest, every half tick. Returns false if the quorum is lost. */
export function onLeaderTick(work: Work): boolean {
  const { config } = work.state;
  dropTimedOutLearners(work);
  const { leading } = work.state;
  if (leading === null) return true;
  for (const learner of leading.learners)
    if (learner.synchronised) sendZab(work, learner.connection, { kind: 'zabPing' });
  if (leading.stage === 'broadcast' && !isQuorum(config, leading.learners.filter((one) => one.upToDate).length + 1))
    return false;
  setTimer(work, 'tick', config.tickTime / 2);
  return true;
}

/**
 * Drops learners that are silent, or have left a proposal unacknowledged, for syncLimit ticks (initLimit while
 * synchronising).
 */
function dropTimedOutLearners(work: Work): void {
  const { leading, config, log } = work.state;
  const { nowUs, nowMs } = work.scope.context;
  for (const learner of leading?.learners ?? []) {
    const limitMs = (learner.upToDate ? config.syncLimit : config.initLimit) * config.tickTime;
    const waiting =
      learner.upToDate && learner.ackedZxid < log.lastZxid ? transactionAfter(log, learner.ackedZxid) : undefined;
    const isLate = waiting !== undefined && waiting.timeMs + limitMs < nowMs;
    if (isLate || learner.lastHeardUs + msToUs(limitMs) < nowUs) dropLearner(work, learner);
  }
}

/** Returns false if discovery and synchronisation did not finish within initLimit. */
export function onInitTimer(work: Work): boolean {
  return work.state.leading === null || work.state.leading.stage === 'broadcast';
}
