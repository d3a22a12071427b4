import type { ConnectionId } from '../../../kernel/units.ts';
import type { ZabMessage, ZabVote } from '../../../protocol/zookeeper-types.ts';
import {
  ELECTION_PORT,
  isQuorum,
  sendZab,
  setTimer,
  traceZooKeeper,
  update,
  type ElectionConnection,
  type ElectionState,
  type ReceivedVote,
  type Work,
} from './state.ts';

/** The initial state of fast leader election (FastLeaderElection). */
export const NO_ELECTION: Omit<ElectionState, 'vote' | 'notifyMs'> = {
  round: 0,
  received: [],
  settled: [],
  connections: [],
  finalizing: false,
  delayedUntilUs: 0,
};

type Notification = Extract<ZabMessage, { kind: 'zabNotification' }>;

function updateElection(work: Work, change: Partial<ElectionState>): void {
  update(work, { election: { ...work.state.election, ...change } });
}

function ownVote(work: Work): ZabVote {
  const { config, log, currentEpoch } = work.state;
  return { leader: config.myid, zxid: log.lastZxid, peerEpoch: currentEpoch };
}

/** Compares votes by epoch, then zxid, then server id (totalOrderPredicate). */
export function beats(a: ZabVote, b: ZabVote): boolean {
  if (a.peerEpoch !== b.peerEpoch) return a.peerEpoch > b.peerEpoch;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  return a.leader > b.leader;
}

/** Enters LOOKING: starts a new round and broadcasts a vote for this server. */
export function lookForLeader(work: Work): void {
  const { election, config } = work.state;
  const round = election.round + 1;
  updateElection(work, {
    round,
    vote: ownVote(work),
    received: [],
    settled: [],
    notifyMs: config.minNotificationMs,
    finalizing: false,
  });
  traceZooKeeper(work, { type: 'ZooKeeperLooking', server: config.myid, round });
  notifyAll(work);
  considerVotes(work);
}

/**
 * Enters LOOKING after one tick. Without the delay, a server with a failing disk would rejoin and fail in a tight loop.
 */
export function lookAfterDelay(work: Work): void {
  const { tickTime } = work.state.config;
  updateElection(work, {
    delayedUntilUs: work.scope.context.nowUs + tickTime * 1000,
    received: [],
    settled: [],
    finalizing: false,
  });
  setTimer(work, 'look', tickTime);
}

function notifyAll(work: Work): void {
  const { config, election } = work.state;
  for (const server of config.servers) if (server.id !== config.myid) notify(work, server.id);
  setTimer(work, 'notify', election.notifyMs);
}

/** Resends the vote with exponential backoff while the election is undecided. */
export function onNotifyTimer(work: Work): void {
  const { phase, election, config } = work.state;
  if (phase !== 'looking' || work.scope.context.nowUs < election.delayedUntilUs) return;
  updateElection(work, { notifyMs: Math.min(election.notifyMs * 2, config.maxNotificationMs) });
  notifyAll(work);
}

function connectionTo(work: Work, peer: number): ElectionConnection | undefined {
  return work.state.election.connections.find((one) => one.peer === peer);
}

function setConnection(work: Work, peer: number, connection: ElectionConnection | null): void {
  const others = work.state.election.connections.filter((one) => one.peer !== peer);
  updateElection(work, { connections: connection === null ? others : [...others, connection] });
}

/** Sends the current vote to a peer. If the connection is not open yet, the latest vote is sent when it opens. */
function notify(work: Work, peer: number): void {
  const known = connectionTo(work, peer);
  if (known === undefined) {
    const server = work.state.config.servers.find((one) => one.id === peer);
    if (server === undefined) return;
    const connection = work.scope.context.nextConnection();
    work.scope.effects.push({ type: 'connect', owner: 'election', connection, host: server.host, port: ELECTION_PORT });
    setConnection(work, peer, { peer, connection, open: false, pending: true });
  } else if (known.open) sendNotification(work, known.connection);
  else setConnection(work, peer, { ...known, pending: true });
}

function sendNotification(work: Work, connection: ConnectionId): void {
  const { config, election, phase } = work.state;
  sendZab(work, connection, {
    kind: 'zabNotification',
    from: config.myid,
    vote: election.vote,
    round: election.round,
    state: phase,
  });
}

export function onElectionConnected(work: Work, connection: ConnectionId): void {
  const known = work.state.election.connections.find((one) => one.connection === connection);
  if (known === undefined) return;
  setConnection(work, known.peer, { ...known, open: true, pending: false });
  if (known.pending) sendNotification(work, connection);
}

export function onElectionClosed(work: Work, connection: ConnectionId): void {
  const known = work.state.election.connections.find((one) => one.connection === connection);
  if (known !== undefined) setConnection(work, known.peer, null);
}

export function onNotification(work: Work, message: Notification): void {
  if (work.state.phase !== 'looking') {
    // Report the current leader to a LOOKING peer.
    if (message.state === 'looking') notify(work, message.from);
    return;
  }
  if (work.scope.context.nowUs < work.state.election.delayedUntilUs) return;
  // Every notification restarts both the resend timer and the finalize timer.
  setTimer(work, 'notify', work.state.election.notifyMs);
  if (work.state.election.finalizing) setTimer(work, 'finalize', work.state.config.finalizeWaitMs);
  if (message.state === 'looking') onLookingVote(work, message);
  else record(work, 'settled', message);
}

function onLookingVote(work: Work, message: Notification): void {
  const { election } = work.state;
  if (message.round < election.round) return notify(work, message.from);
  if (message.round > election.round) {
    const own = ownVote(work);
    updateElection(work, {
      round: message.round,
      received: [],
      vote: beats(message.vote, own) ? message.vote : own,
      finalizing: false,
    });
    traceVote(work);
    notifyAll(work);
  } else if (beats(message.vote, election.vote)) {
    updateElection(work, { vote: message.vote, finalizing: false });
    traceVote(work);
    notifyAll(work);
  }
  record(work, 'received', message);
  considerVotes(work);
}

function traceVote(work: Work): void {
  const { config, election } = work.state;
  traceZooKeeper(work, {
    type: 'ZooKeeperVoted',
    server: config.myid,
    forServer: election.vote.leader,
    round: election.round,
    epoch: election.vote.peerEpoch,
    zxid: election.vote.zxid,
    ownEpoch: work.state.currentEpoch,
    ownZxid: work.state.log.lastZxid,
  });
}

function record(work: Work, list: 'received' | 'settled', message: Notification): void {
  const vote: ReceivedVote = { from: message.from, vote: message.vote, round: message.round, state: message.state };
  updateElection(work, { [list]: [...work.state.election[list].filter((one) => one.from !== message.from), vote] });
}

function sameVote(a: ZabVote, b: ZabVote): boolean {
  return a.leader === b.leader && a.zxid === b.zxid && a.peerEpoch === b.peerEpoch;
}

/** Starts the finalize timer once a quorum agrees with this server's vote, to allow time for a better one. */
function considerVotes(work: Work): void {
  const { election, config } = work.state;
  const agreeing = 1 + election.received.filter((one) => sameVote(one.vote, election.vote)).length;
  if (!isQuorum(config, agreeing)) return updateElection(work, { finalizing: false });
  if (election.finalizing) return;
  updateElection(work, { finalizing: true });
  setTimer(work, 'finalize', config.servers.length === 1 ? 0 : config.finalizeWaitMs);
}

/** Returns the winner after finalizeWait, or null if the vote no longer has a quorum. */
export function onFinalizeTimer(work: Work): number | null {
  const { phase, election, config } = work.state;
  if (phase !== 'looking' || !election.finalizing) return null;
  const agreeing = 1 + election.received.filter((one) => sameVote(one.vote, election.vote)).length;
  return isQuorum(config, agreeing) ? election.vote.leader : null;
}

/**
 * Returns the leader that a quorum already follows, provided that the leader has confirmed it, or null
 * (FastLeaderElection.receivedFollowingNotification). This server's own vote counts only in the same round.
 */
export function establishedLeader(work: Work, message: Notification): number | null {
  const { election, config, phase } = work.state;
  if (phase !== 'looking' || message.state === 'looking') return null;
  const { leader, peerEpoch } = message.vote;
  const supporters = election.settled.filter((one) => one.vote.leader === leader && one.vote.peerEpoch === peerEpoch);
  const isConfirmed = supporters.some((one) => one.from === leader && one.state === 'leading');
  const own = message.round === election.round && election.vote.leader === leader ? 1 : 0;
  if (leader === config.myid || !isConfirmed || !isQuorum(config, supporters.length + own)) return null;
  updateElection(work, { round: message.round, vote: message.vote });
  return leader;
}

/** Updates the vote to the leader's epoch, for peers that join later (QuorumPeer.updateElectionVote). */
export function updateElectionVote(work: Work, epoch: number): void {
  updateElection(work, { vote: { ...work.state.election.vote, peerEpoch: epoch } });
}
