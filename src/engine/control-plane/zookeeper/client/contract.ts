import type { WireStat } from '../../../protocol/zookeeper-types.ts';

/** Operations a client may ask of ZooKeeper. Data is UTF-8 text (Kafka's znodes are JSON or numbers). `version` -1 matches any. */
export type ZkOperation =
  | {
      readonly op: 'create';
      readonly path: string;
      readonly data: string;
      readonly ephemeral: boolean;
      readonly sequential: boolean;
    }
  | { readonly op: 'delete'; readonly path: string; readonly version: number }
  | { readonly op: 'setData'; readonly path: string; readonly data: string; readonly version: number }
  | { readonly op: 'getData'; readonly path: string; readonly watch: boolean }
  | { readonly op: 'exists'; readonly path: string; readonly watch: boolean }
  | { readonly op: 'getChildren'; readonly path: string; readonly watch: boolean }
  | { readonly op: 'sync'; readonly path: string }
  /** All or nothing. `check` only here. */
  | { readonly op: 'multi'; readonly operations: readonly ZkMultiOperation[] };
export type ZkMultiOperation =
  | Extract<ZkOperation, { op: 'create' | 'delete' | 'setData' }>
  | { readonly op: 'check'; readonly path: string; readonly version: number };

export type ZkErrorName =
  | 'CONNECTIONLOSS'
  | 'NONODE'
  | 'BADVERSION'
  | 'NOCHILDRENFOREPHEMERALS'
  | 'NODEEXISTS'
  | 'NOTEMPTY'
  | 'SESSIONEXPIRED'
  | 'RUNTIMEINCONSISTENCY'
  | 'INVALIDACL'
  | 'BADARGUMENTS';

/** One answer per operation, in order. `path` of a create is the real one (with its sequence). */
export type ZkResult =
  | { readonly ok: true; readonly op: 'create'; readonly path: string; readonly stat: WireStat }
  | { readonly ok: true; readonly op: 'delete' | 'sync' | 'check' }
  | { readonly ok: true; readonly op: 'setData' | 'exists'; readonly stat: WireStat }
  | { readonly ok: true; readonly op: 'getData'; readonly data: string; readonly stat: WireStat }
  /** Children sorted by code unit. */
  | { readonly ok: true; readonly op: 'getChildren'; readonly children: readonly string[]; readonly stat: WireStat }
  | { readonly ok: true; readonly op: 'multi'; readonly results: readonly ZkResult[] }
  /**
   * In a failed multi the error is that of the operation that was refused, `failedIndex` its place. `errors` says it of each operation: null
   * for those before, which were taken back, RUNTIMEINCONSISTENCY for those behind, which nobody looked at.
   */
  | {
      readonly ok: false;
      readonly op: ZkOperation['op'] | 'check';
      readonly error: ZkErrorName;
      readonly failedIndex?: number;
      readonly errors?: readonly (ZkErrorName | null)[];
    };

/**
 * What users of the process's one ZooKeeper session (broker part, controller part) ask and are told. The session lives in the process.
 * `tag` is the asker's own and comes back; operations of one call are pipelined in order.
 * On connection loss the process keeps unsent and unanswered calls and asks again once reconnected
 * (KafkaZkClient.retryRequestsUntilConnected), so a part only ever sees final results or SESSIONEXPIRED.
 */
export interface ZkCall {
  readonly type: 'zk';
  readonly tag: string;
  readonly operations: readonly ZkOperation[];
}
export interface ZkAnswer {
  readonly type: 'zkAnswer';
  readonly tag: string;
  readonly results: readonly ZkResult[];
}
export type ZkWatchKind = 'created' | 'deleted' | 'dataChanged' | 'childrenChanged';
export interface ZkWatchFired {
  readonly type: 'zkWatch';
  readonly kind: ZkWatchKind;
  readonly path: string;
}
/** `connected` also after a reconnect within the session; `established` with a new session. Expiry is learned on reconnect only. */
export interface ZkSessionChanged {
  readonly type: 'zkSession';
  readonly state: 'established' | 'connected' | 'disconnected' | 'expired';
  readonly sessionId: string | null;
}
export type ZkTold = ZkAnswer | ZkWatchFired | ZkSessionChanged;
