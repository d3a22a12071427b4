import type { BrokerId, ControllerEpoch, HostName, InstantUs, Zxid } from '../../engine/kernel/units.ts';

/** ZooKeeper and the controller, as Controllers draws them. `View` has the servers' roles and the znodes' contents. */
export interface EnsembleView {
  readonly mode: 'zookeeper';
  /** The newest transaction in the log of each running server. */
  readonly zxids: Readonly<Record<HostName, Zxid>>;
  /** The leader's oldest write that is not committed, or else its newest. It is null while there is no leader. */
  readonly write: WriteView | null;
  readonly brokers: readonly BrokerSessionView[];
  /** The znodes that were deleted in this story, and whether that was because their session expired. */
  readonly deletions: readonly { readonly path: string; readonly atUs: InstantUs; readonly hasExpired: boolean }[];
  readonly watches: Readonly<Record<WatchedPath, WatchesView>>;
  readonly controller: ControllerWorkView | null;
}

export const WATCHED_PATHS = ['/brokers/ids', '/controller'] as const;

export type WatchedPath = (typeof WATCHED_PATHS)[number];

export interface WatchesView {
  /** The brokers whose watch a server holds now. */
  readonly set: readonly BrokerId[];
  /** The brokers whose watch has just fired, and who have not set it again. */
  readonly fired: readonly BrokerId[];
}

export interface WriteView {
  readonly zxid: Zxid;
  readonly isCommitted: boolean;
  /** The servers that the leader knows to have flushed it. */
  readonly serverIds: readonly number[];
}

export interface BrokerSessionView {
  readonly brokerId: BrokerId;
  /** When the session that owns its znode expires, unless it is renewed. Without a quorum, no session expires. */
  readonly expiry: { readonly atUs: InstantUs; readonly timeoutMs: number } | null;
  /** Whether its current process has the session that owns its znode. A restarted broker has another. */
  readonly ownsZnode: boolean;
  /** Whether it awaits the result of its attempt to create `/controller`. */
  readonly isClaiming: boolean;
  /** The highest controller epoch that it has received a request from, or null if it has none. */
  readonly knownEpoch: ControllerEpoch | null;
}

/** The broker whose session owns `/controller`, and what it does. */
export interface ControllerWorkView {
  readonly brokerId: BrokerId;
  readonly epoch: ControllerEpoch;
  /** An `unaware` winner has yet to get the response. An `orphaned` znode belongs to a controller that has stopped. */
  readonly status: 'active' | 'unaware' | 'orphaned';
  /** Its latest reaction to a watch or to its election in this story. */
  readonly task: ControllerTask | null;
}

export interface ControllerTask {
  readonly trigger: 'elected' | 'brokers' | 'topics';
  readonly sinceUs: InstantUs;
  readonly read: TaskStep;
  readonly write: TaskStep;
  readonly send: TaskStep;
  /** The responses to the reads of a new controller's loading, or to the writes in progress. */
  readonly progress: Progress | null;
  /** The number of partitions that it has given a leader. */
  readonly leaderCount: number;
}

/** A step is `skipped` if it turned out to have nothing to do. */
export type TaskStep = 'pending' | 'active' | 'done' | 'skipped';

export interface Progress {
  readonly done: number;
  readonly total: number;
}
