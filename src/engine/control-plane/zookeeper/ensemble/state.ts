import type { PersistentArray } from '../../../kernel/persistent-array.ts';
import type { PersistentMap } from '../../../kernel/persistent-map.ts';
import type { Scope } from '../../../kernel/scope.ts';
import { sized } from '../../../protocol/zookeeper-messages.ts';
import type {
  ForwardedOperation,
  Unsized,
  WireOperation,
  ZabMessage,
  ZabState,
  ZabTransaction,
  ZabVote,
  ZooKeeperMessage,
} from '../../../protocol/zookeeper-types.ts';
import type { SystemEffect } from '../../../kernel/system.ts';
import type { ConnectionId, EpochMs, HostName, InstantUs, Zxid } from '../../../kernel/units.ts';
import type { WireMessage } from '../../../protocol/wire.ts';
import type { LogEntry } from './log-file.ts';
import type { ZooKeeperTrace } from './trace.ts';
import type { ZnodeTree } from './znode-tree.ts';

export const CLIENT_PORT = 2181;
export const QUORUM_PORT = 2888;
export const ELECTION_PORT = 3888;
export const NO_SESSION = '0000000000000000';
/** Owner of timers and flushes of this server. */
export const OWNER = 'zk';

export interface ZooKeeperServerConfig {
  readonly myid: number;
  /** The ensemble, this server included. */
  readonly servers: readonly { readonly id: number; readonly host: HostName }[];
  readonly tickTime: number;
  readonly initLimit: number;
  readonly syncLimit: number;
  readonly finalizeWaitMs: number;
  readonly minNotificationMs: number;
  readonly maxNotificationMs: number;
  /**
   * `zookeeper.snapCount`, 100,000 by default. A snapshot is taken after a random number of transactions between half
   * of this and all of it.
   */
  readonly snapCount?: number;
  /** `autopurge.snapRetainCount`. Without it, old snapshots and logs are never deleted. */
  readonly snapRetainCount?: number;
}

export interface ZooKeeperState {
  readonly config: ZooKeeperServerConfig;
  /**
   * False until the recovered state has been flushed, because a killed process leaves its last entries in the page
   * cache.
   */
  readonly isOpen: boolean;
  readonly phase: ZabState;
  /** When the current phase began. `phaseCount` identifies flushes that were requested in an earlier phase. */
  readonly phaseSinceUs: InstantUs;
  readonly phaseCount: number;
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly log: TransactionLog;
  /** The tree that clients read. During an election or synchronisation it also includes uncommitted transactions. */
  readonly tree: ZnodeTree;
  /** The newest tree that is known to be fully committed. The log is never truncated below it. */
  readonly committed: ZnodeTree;
  readonly election: ElectionState;
  readonly leading: LeadingState | null;
  readonly following: FollowingState | null;
  readonly clients: PersistentMap<ClientConnection>;
  /** Each session's current connection on this server, by session id. */
  readonly sessionConnections: PersistentMap<ConnectionId>;
  /** The watching connections, in order, keyed by `data:/path` or `child:/path`. */
  readonly watches: PersistentMap<readonly ConnectionId[]>;
  /** The number of sessions created since `startedMs`. Both values are part of a session id. */
  readonly sessionCount: number;
  readonly startedMs: EpochMs;
  /** Flushes in progress. */
  readonly awaiting: readonly AwaitedFlush[];
  readonly nextOperation: number;
}

/** The continuation to run when a flush completes. */
export type FlushContinuation =
  | { readonly type: 'logFlushed' | 'epochAccepted' | 'snapshotFlushed' }
  | { readonly type: 'epochCurrent'; readonly epoch: number };

export interface AwaitedFlush {
  readonly operation: number;
  readonly then: FlushContinuation;
  /** The last logged zxid when the flush was requested. */
  readonly coversZxid: Zxid;
  readonly phaseCount: number;
}

/** The transaction log: its newest transactions in memory, and the files they are in. */
export interface TransactionLog {
  /** Files that hold `transactions`, oldest first. */
  readonly files: readonly LogFile[];
  /**
   * True if the next transaction starts a new file. The roll waits until the log is flushed, so that a power loss never
   * leaves a gap between files.
   */
  readonly beginsFile: boolean;
  /** `transactions` holds everything after this zxid: all uncommitted transactions and the latest committed ones. */
  readonly windowZxid: Zxid;
  readonly transactions: PersistentArray<LogEntry>;
  readonly lastZxid: Zxid;
  /** The last flushed zxid, or -1 while a truncation or snapshot is unflushed. */
  readonly flushedZxid: Zxid;
  /** The flush in progress, which advances `flushedZxid` when it completes. */
  readonly flushOperation: number | null;
  /** The zxid of the newest snapshot, and the number of commits until the next one. */
  readonly snapshotZxid: Zxid | null;
  readonly commitsToSnapshot: number;
  /** The log files that have left `files` since the newest snapshot. The next one makes them obsolete. */
  readonly evictedPaths: readonly string[];
  /** The files that each of the latest snapshots has made obsolete, oldest first. */
  readonly obsoletePaths: readonly (readonly string[])[];
}

export interface LogFile {
  readonly path: string;
  readonly sizeBytes: number;
  /** The index in `transactions` of the file's first in-memory transaction, and its position in the file. */
  readonly from: number;
  readonly fromBytes: number;
}

export interface ElectionState {
  readonly round: number;
  readonly vote: ZabVote;
  /** `received` holds this round's votes, and `settled` those of servers that already lead or follow. */
  readonly received: readonly ReceivedVote[];
  readonly settled: readonly ReceivedVote[];
  readonly notifyMs: number;
  readonly connections: readonly ElectionConnection[];
  readonly finalizing: boolean;
  /** After a disk failure, notifications are ignored until this time. */
  readonly delayedUntilUs: InstantUs;
}

export interface ReceivedVote {
  readonly from: number;
  readonly vote: ZabVote;
  readonly round: number;
  readonly state: ZabState;
}

/** An outgoing election connection. `pending` means that the latest vote has yet to be sent. */
export interface ElectionConnection {
  readonly peer: number;
  readonly connection: ConnectionId;
  readonly open: boolean;
  readonly pending: boolean;
}

export interface LeadingState {
  readonly stage: 'discovery' | 'synchronisation' | 'broadcast';
  /** 0 until a quorum's accepted epochs are known. */
  readonly epoch: number;
  readonly learners: readonly Learner[];
  readonly ownEpochAccepted: boolean;
  /** The progress of writing the leader's current epoch, which first waits for the log flush. */
  readonly ownEpochCurrent: 'waiting' | 'writing' | 'written';
  /** The tree with every proposal applied, committed or not: requests are prepared against it. */
  readonly prepared: ZnodeTree;
  readonly lastProposedZxid: Zxid;
  /** The tracked sessions, by id (SessionTrackerImpl). */
  readonly sessions: PersistentMap<TrackedSession>;
  readonly syncs: readonly PendingSync[];
}

export interface TrackedSession {
  readonly timeoutMs: number;
  /** A multiple of tickTime (ExpiryQueue). */
  readonly deadlineUs: InstantUs;
  /** The server that the client is connected to, or null until one sends a request for this session. */
  readonly owner: number | null;
  /** True once closing the session has been proposed. It cannot be revived. */
  readonly closing: boolean;
}

/** A `sync` that completes once all earlier proposals are committed. */
export interface PendingSync {
  readonly afterZxid: Zxid;
  readonly learner: number;
  readonly sessionId: string;
  readonly xid: number;
}

export interface Learner {
  readonly id: number;
  readonly connection: ConnectionId;
  readonly acceptedEpoch: number;
  readonly ackedEpoch: { readonly currentEpoch: number; readonly lastZxid: Zxid } | null;
  /** True once synchronisation has started. The learner then receives every proposal. */
  readonly synchronised: boolean;
  readonly ackedNewLeader: boolean;
  readonly upToDate: boolean;
  /** The last zxid that the learner has flushed. */
  readonly ackedZxid: Zxid;
  readonly lastHeardUs: InstantUs;
}

export interface FollowingState {
  readonly leader: number;
  readonly connection: ConnectionId;
  readonly stage: 'connecting' | 'discovery' | 'synchronisation' | 'broadcast';
  /** The number of connection attempts. A leader that is not ready yet is retried. */
  readonly attempts: number;
  readonly epoch: number;
  readonly lastHeardUs: InstantUs;
  /**
   * The last zxid when NEWLEADER arrived. Once that is flushed, the follower writes the epoch and then acknowledges
   * NEWLEADER.
   */
  readonly newLeader: { readonly zxid: Zxid; readonly epochWriting: boolean } | null;
  /** Proposals logged or being logged, not yet applied. */
  readonly outstanding: readonly ZabTransaction[];
  /** Proposals acknowledged up to here. */
  readonly ackedZxid: Zxid;
  readonly committedZxid: Zxid;
  /** The sessions that were active since the last ping. */
  readonly touched: readonly string[];
  /** True after UPTODATE, when the follower applies commits and serves clients. */
  readonly upToDate: boolean;
}

export interface ClientConnection {
  readonly connection: ConnectionId;
  readonly peer: HostName;
  /** Null until the client's handshake. */
  readonly sessionId: string | null;
  readonly timeoutMs: number;
  /** False until the session is created or confirmed. */
  readonly established: boolean;
  readonly lastHeardUs: InstantUs;
  /** Pending requests, in order. */
  readonly queue: readonly PendingRequest[];
  /** Keys of the watches this connection waits for. */
  readonly watching: PersistentMap<true>;
}

export interface PendingRequest {
  readonly xid: number;
  readonly operation: WireOperation;
}

export type ZooKeeperScope = Scope<SystemEffect<WireMessage, ZooKeeperTrace>>;

/** The mutable holder for one step. `state` is replaced, never mutated. */
export interface Work {
  state: ZooKeeperState;
  readonly scope: ZooKeeperScope;
  /** Writes to pass to the leader, in order, at the end of the step. */
  readonly forwards: ForwardedRequest[];
}

/** A request that only the leader may order. */
export interface ForwardedRequest {
  readonly sessionId: string;
  readonly xid: number;
  readonly operation: ForwardedOperation;
}

/** Returns whether the server serves clients, which requires an up-to-date quorum. */
export function isServing(state: ZooKeeperState): boolean {
  return state.leading?.stage === 'broadcast' || state.following?.upToDate === true;
}

export function update(work: Work, change: Partial<ZooKeeperState>): void {
  work.state = { ...work.state, ...change };
}

export function updateLeading(work: Work, change: Partial<LeadingState>): void {
  const { leading } = work.state;
  if (leading !== null) update(work, { leading: { ...leading, ...change } });
}

export function updateFollowing(work: Work, change: Partial<FollowingState>): void {
  const { following } = work.state;
  if (following !== null) update(work, { following: { ...following, ...change } });
}

export function sendMessage<T extends ZooKeeperMessage>(
  work: Work,
  connection: ConnectionId,
  message: Unsized<T>,
): void {
  work.scope.effects.push({ type: 'send', connection, message: sized<T>(message) });
}

export function sendZab(work: Work, connection: ConnectionId, message: Unsized<ZabMessage>): void {
  sendMessage<ZabMessage>(work, connection, message);
}

export function setTimer(work: Work, name: string, afterMs: number): void {
  work.scope.effects.push({
    type: 'setTimer',
    owner: OWNER,
    name,
    atUs: work.scope.context.nowUs + Math.floor(afterMs * 1000),
  });
}

export function traceZooKeeper(work: Work, event: ZooKeeperTrace): void {
  work.scope.effects.push({ type: 'trace', event });
}

/** Returns whether `count` servers are a majority (QuorumMaj). */
export function isQuorum(config: ZooKeeperServerConfig, count: number): boolean {
  return count > config.servers.length / 2;
}

const EPOCH_SPAN = 4294967296;

/** The upper half of a zxid. */
export function epochOf(zxid: Zxid): number {
  return Math.floor(zxid / EPOCH_SPAN);
}

/** The zxid before the first one of an epoch. */
export function startOfEpoch(epoch: number): Zxid {
  return epoch * EPOCH_SPAN;
}
