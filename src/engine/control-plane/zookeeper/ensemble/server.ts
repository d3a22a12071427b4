import { unreachable } from '../../../kernel/assert.ts';
import type { Machine, Step, StepContext } from '../../../kernel/machine-contract.ts';
import { emptyMap } from '../../../kernel/persistent-map.ts';
import {
  ACCEPTED,
  type DiskFailure,
  type ProcessStart,
  type SystemEffect,
  type SystemInput,
} from '../../../kernel/system.ts';
import type { ConnectionId } from '../../../kernel/units.ts';
import type { WireMessage } from '../../../protocol/wire.ts';
import type { ZabMessage } from '../../../protocol/zookeeper-types.ts';
import { expireSessions, proposeRequest } from './broadcast.ts';
import { clientOf } from './client-table.ts';
import {
  disconnectAllClients,
  disconnectIdleClients,
  onClientAccepted,
  onClientClosed,
  onClientMessage,
} from './clients.ts';
import {
  lookForLeader,
  NO_ELECTION,
  onElectionClosed,
  onElectionConnected,
  onFinalizeTimer,
  onNotification,
  onNotifyTimer,
  lookAfterDelay,
  establishedLeader,
} from './election.ts';
import {
  connectToLeader,
  onFollowerEpochAccepted,
  onFollowerEpochCurrent,
  onFollowerLogFlushed,
  onFollowerTick,
  onLeaderClosed,
  onLeaderMessage,
  onQuorumConnected,
  startFollowing,
} from './follower.ts';
import {
  onInitTimer,
  onLeaderEpochAccepted,
  onLeaderEpochCurrent,
  onLeaderLogFlushed,
  onLeaderTick,
  onLearnerClosed,
  onLearnerMessage,
  serveStandalone,
  startLeading,
} from './leader.ts';
import {
  CLIENT_PORT,
  ELECTION_PORT,
  isServing,
  QUORUM_PORT,
  sendZab,
  traceZooKeeper,
  update,
  type AwaitedFlush,
  type Work,
  type ZooKeeperServerConfig,
  type ZooKeeperState,
} from './state.ts';
import { newStoredState, readStoredState, type StoredState } from './stored-state.ts';
import { startCounting, writeFirstSnapshot } from './snapshots.ts';
import { flushLog, onLogFlushed, onLogFlushFailed } from './transaction-log.ts';
import type { ZooKeeperTrace } from './trace.ts';
import { withEnsemble, type ZnodeTree } from './znode-tree.ts';

export type { ZooKeeperServerConfig, ZooKeeperState };

type Input = SystemInput<WireMessage, never>;
type Effect = SystemEffect<WireMessage, ZooKeeperTrace>;

/** One ZooKeeper server (QuorumPeer) as a pure machine. */
export const zooKeeperServer: Machine<ProcessStart<ZooKeeperServerConfig>, ZooKeeperState, Input, Effect> = {
  init(start, context) {
    const stored = readStoredState(start.files);
    const work = newWork(initialState(start.config, stored ?? newStoredState(), context), context);
    if (stored === null)
      work.scope.effects.push({ type: 'exit', code: UNEXPECTED_ERROR, reason: 'Unable to load database on disk' });
    else if (stored.log.snapshotZxid === null) writeFirstSnapshot(work);
    else {
      startCounting(work);
      flushLog(work);
    }
    const failure = context.diskFailure(work.scope.effects);
    return failure === null
      ? { state: work.state, effects: work.scope.effects }
      : exitOnDiskFailure(work.state, failure);
  },

  step(state, input, context) {
    const work = newWork(state, context);
    onInput(work, input);
    forwardToLeader(work);
    const failure = context.diskFailure(work.scope.effects);
    return failure === null
      ? { state: work.state, effects: work.scope.effects }
      : onDiskFailure(markFlushDone(state, input), { failure, refused: work.scope.effects }, context);
  },
};

function newWork(state: ZooKeeperState, context: StepContext): Work {
  return { state, scope: { context, effects: [] }, forwards: [] };
}

/** ExitCode.UNEXPECTED_ERROR, and the exit code of a JVM stopped by SIGTERM. */
const UNEXPECTED_ERROR = 1;
const SIGTERM_EXIT_CODE = 143;

/**
 * Handles a failed disk write by discarding the step's effects (ZooKeeperCriticalThread). An ensemble member stops
 * serving and retries the election until its writes succeed. A leader's proposals are still sent, because ZooKeeper
 * sends them before logging, so the followers have a newer history in the next election.
 */
function onDiskFailure(
  state: ZooKeeperState,
  what: { readonly failure: DiskFailure; readonly refused: readonly Effect[] },
  context: StepContext,
): Step<ZooKeeperState, Effect> {
  if (!state.isOpen || state.config.servers.length === 1) return exitOnDiskFailure(state, what.failure);
  if (state.phase === 'looking') return { state, effects: [] };
  const work = newWork(state, context);
  for (const effect of what.refused)
    if (effect.type === 'send' && effect.message.kind === 'zabProposal') work.scope.effects.push(effect);
  stopOnDiskFailure(work, what.failure);
  return { state: work.state, effects: work.scope.effects };
}

function stopOnDiskFailure(work: Work, { path, error }: DiskFailure): void {
  if (isServing(work.state))
    traceZooKeeper(work, { type: 'ZooKeeperDiskRefused', server: work.state.config.myid, path, error });
  stopServing(work);
  lookAfterDelay(work);
}

/** Marks a flush as complete even though the step that handled it is discarded. */
function markFlushDone(state: ZooKeeperState, input: Input): ZooKeeperState {
  if (input.type !== 'diskDone') return state;
  const { log, awaiting } = state;
  const flushOperation = log.flushOperation === input.operation ? null : log.flushOperation;
  return {
    ...state,
    awaiting: awaiting.filter((one) => one.operation !== input.operation),
    log: { ...log, flushOperation },
  };
}

function exitOnDiskFailure(state: ZooKeeperState, failure: DiskFailure): Step<ZooKeeperState, Effect> {
  const reason = `Severe unrecoverable error, from thread SyncThread:${state.config.myid}: ${failure.error} at ${failure.path}`;
  return { state, effects: [{ type: 'exit', code: UNEXPECTED_ERROR, reason }] };
}

/** Opens the ports and starts the election, once the recovered state has been flushed. */
function open(work: Work): void {
  update(work, { isOpen: true });
  const ports = isStandalone(work) ? [CLIENT_PORT] : [CLIENT_PORT, QUORUM_PORT, ELECTION_PORT];
  for (const port of ports) work.scope.effects.push({ type: 'listen', port });
  if (isStandalone(work)) decide(work, work.state.config.myid);
  else lookForLeader(work);
}

function isStandalone(work: Work): boolean {
  return work.state.config.servers.length === 1;
}

function initialState(config: ZooKeeperServerConfig, stored: StoredState, context: StepContext): ZooKeeperState {
  const { log, committed, acceptedEpoch, currentEpoch } = stored;
  const vote = { leader: config.myid, zxid: log.lastZxid, peerEpoch: currentEpoch };
  const members = config.servers
    .map(({ id, host }) => `server.${id}=${host}:${QUORUM_PORT}:${ELECTION_PORT}:participant\n`)
    .join('');
  const shown = (tree: ZnodeTree): ZnodeTree =>
    config.servers.length === 1 ? tree : withEnsemble(tree, `${members}version=0`, context.nowMs);
  return {
    config,
    isOpen: false,
    phase: 'looking',
    phaseSinceUs: context.nowUs,
    phaseCount: 0,
    acceptedEpoch,
    currentEpoch,
    log,
    tree: shown(stored.tree),
    committed: shown(committed),
    election: { ...NO_ELECTION, vote, notifyMs: config.minNotificationMs },
    leading: null,
    following: null,
    clients: emptyMap(),
    sessionConnections: emptyMap(),
    watches: emptyMap(),
    sessionCount: 0,
    startedMs: context.nowMs,
    awaiting: [],
    nextOperation: 1,
  };
}

function onInput(work: Work, input: Input): void {
  switch (input.type) {
    case 'accepted':
      return onAccepted(work, input);
    case 'connected':
      return input.owner === 'election'
        ? onElectionConnected(work, input.connection)
        : onQuorumConnected(work, input.connection);
    case 'received':
      return onReceived(work, input.connection, input.message);
    case 'closed':
      return onClosed(work, input);
    case 'timer':
      return onTimer(work, input.name);
    case 'diskDone':
      return onDiskDone(work, input);
    case 'signal':
      work.scope.effects.push({ type: 'exit', code: SIGTERM_EXIT_CODE, reason: 'SIGTERM' });
      return;
    case 'written':
    case 'command':
      return;
    default:
      return unreachable(input);
  }
}

function onAccepted(work: Work, input: Extract<Input, { type: 'accepted' }>): void {
  if (input.port === CLIENT_PORT) return onClientAccepted(work, input.connection, input.peer);
  if (input.port === QUORUM_PORT && work.state.leading === null)
    work.scope.effects.push({ type: 'close', connection: input.connection });
}

function onReceived(work: Work, connection: ConnectionId, message: WireMessage): void {
  switch (message.kind) {
    case 'zkConnect':
    case 'zkRequest':
    case 'zkPing':
      return onClientMessage(work, connection, message);
    case 'zabNotification':
      return onVote(work, message);
    case 'request':
    case 'response':
    case 'databaseRequest':
    case 'databaseResponse':
    case 'zkConnected':
    case 'zkReply':
    case 'zkPong':
    case 'zkWatchEvent':
      // The peer is using the wrong protocol.
      work.scope.effects.push({ type: 'close', connection });
      return;
    default:
      return onZab(work, connection, message);
  }
}

function onVote(work: Work, message: Extract<ZabMessage, { kind: 'zabNotification' }>): void {
  onNotification(work, message);
  const leader = establishedLeader(work, message);
  if (leader !== null) decide(work, leader);
}

function onZab(work: Work, connection: ConnectionId, message: ZabMessage): void {
  const stackDirection =
    work.state.following?.connection === connection
      ? onLeaderMessage(work, message)
      : onLearnerMessage(work, connection, message);
  if (!stackDirection) enterLooking(work);
}

function onClosed(work: Work, input: Extract<Input, { type: 'closed' }>): void {
  const { connection, owner } = input;
  if (owner === 'election') return onElectionClosed(work, connection);
  if (owner === 'quorum') {
    if (work.state.following?.connection === connection && !onLeaderClosed(work)) enterLooking(work);
    return;
  }
  if (owner === ACCEPTED && clientOf(work, connection) !== undefined) return onClientClosed(work, connection);
  onLearnerClosed(work, connection);
}

function onTimer(work: Work, name: string): void {
  switch (name) {
    case 'notify':
      return onNotifyTimer(work);
    case 'finalize': {
      const leader = onFinalizeTimer(work);
      if (leader !== null) decide(work, leader);
      return;
    }
    case 'look':
      if (work.state.phase === 'looking') lookForLeader(work);
      return;
    case 'connect':
      return connectToLeader(work);
    case 'tick':
      return onTick(work);
    case 'expire':
      if (work.state.leading?.stage === 'broadcast') expireSessions(work);
      return;
    case 'init':
      if (work.state.phase === 'leading' && !onInitTimer(work)) enterLooking(work);
      return;
    default:
      return;
  }
}

/** Runs twice per tickTime while leading or following. */
function onTick(work: Work): void {
  if (work.state.phase === 'looking') return;
  disconnectIdleClients(work);
  const stackDirection = work.state.leading !== null ? onLeaderTick(work) : onFollowerTick(work);
  if (!stackDirection) enterLooking(work);
}

/** Starts leading or following after an election. */
function decide(work: Work, leader: number): void {
  const leads = leader === work.state.config.myid;
  enterPhase(work, leads ? 'leading' : 'following');
  if (isStandalone(work)) serveStandalone(work);
  else if (leads) startLeading(work);
  else startFollowing(work, leader);
}

function enterPhase(work: Work, phase: ZooKeeperState['phase']): void {
  update(work, { phase, phaseSinceUs: work.scope.context.nowUs, phaseCount: work.state.phaseCount + 1 });
}

function enterLooking(work: Work): void {
  if (isServing(work.state)) traceZooKeeper(work, { type: 'ZooKeeperQuorumLost', server: work.state.config.myid });
  stopServing(work);
  lookForLeader(work);
}

/** Closes all client and quorum connections. */
function stopServing(work: Work): void {
  const { leading, following } = work.state;
  disconnectAllClients(work);
  for (const learner of leading?.learners ?? [])
    work.scope.effects.push({ type: 'close', connection: learner.connection });
  if (following !== null) work.scope.effects.push({ type: 'close', connection: following.connection });
  enterPhase(work, 'looking');
  update(work, { leading: null, following: null });
}

/** Handles a completed or failed flush. */
function onDiskDone(work: Work, input: Extract<Input, { type: 'diskDone' }>): void {
  const awaited = work.state.awaiting.find((one) => one.operation === input.operation);
  if (awaited === undefined) return;
  update(work, { awaiting: work.state.awaiting.filter((one) => one !== awaited) });
  if (input.error === null) return onFlushed(work, awaited);
  onLogFlushFailed(work, awaited);
  const failure: DiskFailure = { path: input.path, error: input.error };
  if (!work.state.isOpen || isStandalone(work))
    work.scope.effects.push(...exitOnDiskFailure(work.state, failure).effects);
  else if (work.state.phase !== 'looking') stopOnDiskFailure(work, failure);
}

/** Runs a flush's continuation. Epoch continuations are skipped if the phase has changed since. */
function onFlushed(work: Work, awaited: AwaitedFlush): void {
  const { then } = awaited;
  const isSamePhase = awaited.phaseCount === work.state.phaseCount;
  const leads = work.state.leading !== null;
  switch (then.type) {
    case 'logFlushed':
      onLogFlushed(work, awaited);
      if (!work.state.isOpen) return open(work);
      return leads ? onLeaderLogFlushed(work) : onFollowerLogFlushed(work);
    case 'epochAccepted':
      if (isSamePhase) (leads ? onLeaderEpochAccepted : onFollowerEpochAccepted)(work);
      return;
    case 'epochCurrent':
      update(work, { currentEpoch: Math.max(work.state.currentEpoch, then.epoch) });
      if (isSamePhase) (leads ? onLeaderEpochCurrent : onFollowerEpochCurrent)(work);
      return;
    case 'snapshotFlushed':
      return;
    default:
      return unreachable(then);
  }
}

/** Passes client writes to the leader in order, either locally or over the quorum connection. */
function forwardToLeader(work: Work): void {
  for (let i = 0; i < work.forwards.length; i++) {
    const request = work.forwards[i];
    const { leading, following, config } = work.state;
    if (request === undefined) return;
    if (leading !== null) proposeRequest(work, { ...request, learner: config.myid });
    else if (following !== null) sendZab(work, following.connection, { kind: 'zabRequest', ...request });
  }
}
