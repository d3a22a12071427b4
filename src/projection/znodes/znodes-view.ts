import type { HostName, InstantUs, Zxid } from '../../engine/kernel/units.ts';
import type { WireStat } from '../../engine/protocol/zookeeper-types.ts';

/** One path as the selected server sees it. */
export interface ZnodeRow {
  readonly path: string;
  /**
   * `here`: the server has the znode. `ahead`: only the leader has it so far. `awaited`: it does not exist but is
   * watched. `gone`: it was recently deleted.
   */
  readonly presence: 'here' | 'ahead' | 'awaited' | 'gone';
  readonly data: string;
  /** Null for an awaited path. */
  readonly stat: WireStat | null;
  /** When the znode was last written or was deleted. Null for an awaited path. */
  readonly changedAtUs: InstantUs | null;
  /** The leader's version of the znode if it differs, or `deleted` if the leader no longer has it. */
  readonly leaderHas: { readonly data: string; readonly version: number } | 'deleted' | null;
  readonly watchers: readonly Watcher[];
}

/** A one-shot watch. It fires on the next change, and the client must then set it again. */
export interface Watcher {
  readonly client: HostName;
  /** `data` fires when the znode is created, written or deleted. `child` fires when its children change. */
  readonly list: 'data' | 'child';
  /** The server that the client is connected to. No other server knows of the watch. */
  readonly server: HostName;
}

export interface SessionRow {
  readonly sessionId: string;
  /** The connected client or registered broker that owns the session, or null if unknown. */
  readonly client: HostName | null;
  readonly timeoutMs: number;
  /**
   * When the session expires unless its client renews it. Null while there is no leader, since sessions cannot expire
   * then.
   */
  readonly expiresUs: InstantUs | null;
}

/** A transaction that the server has applied. */
export interface TransactionRow {
  readonly zxid: Zxid;
  readonly atUs: InstantUs;
  readonly client: HostName | null;
  readonly steps: readonly TransactionStep[];
}

export type TransactionStep =
  | { readonly type: 'create' | 'delete' | 'check'; readonly path: string }
  | { readonly type: 'setData'; readonly path: string; readonly version: number }
  | { readonly type: 'createSession' }
  | { readonly type: 'closeSession'; readonly expired: boolean; readonly paths: readonly string[] }
  /** A failed transaction, with ZooKeeper's error name. It changed nothing. */
  | { readonly type: 'refused'; readonly error: string };

/** The selected server's status, shown next to its tree. */
export interface ZnodesHead {
  readonly host: HostName;
  /** Whether the server is running. A stopped server has no tree. */
  readonly isUp: boolean;
  /** Whether the server accepts clients. It does not while it is electing a leader or synchronizing. */
  readonly isServing: boolean;
  readonly lastZxid: Zxid;
  /** The leader and its last zxid, or null if there is no leader. */
  readonly leader: { readonly host: HostName; readonly lastZxid: Zxid } | null;
  readonly sessions: readonly SessionRow[];
  /** Lists the runs, newest first. */
  readonly transactions: readonly TransactionRow[];
}

/** The changes since the previous delta. If `whole` is set, it replaces the entire tree. */
export interface ZnodesDelta {
  readonly whole: boolean;
  readonly head: ZnodesHead;
  readonly rows: readonly ZnodeRow[];
  readonly removed: readonly string[];
}
