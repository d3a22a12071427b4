import type { WireStat } from '../../../protocol/zookeeper-types.ts';

/**
 * A ZooKeeper client operation. Data is UTF-8 text (Kafka's znodes hold JSON or numbers). A `version` of -1 matches any
 * version.
 */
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
  /** Applied atomically. `check` is valid only inside a multi. */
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

/** The result of one operation. For a create, `path` is the actual path, including any sequence number. */
export type ZkResult =
  | { readonly ok: true; readonly op: 'create'; readonly path: string; readonly stat: WireStat }
  | { readonly ok: true; readonly op: 'delete' | 'sync' | 'check' }
  | { readonly ok: true; readonly op: 'setData' | 'exists'; readonly stat: WireStat }
  | { readonly ok: true; readonly op: 'getData'; readonly data: string; readonly stat: WireStat }
  /** Children sorted by code unit. */
  | { readonly ok: true; readonly op: 'getChildren'; readonly children: readonly string[]; readonly stat: WireStat }
  | { readonly ok: true; readonly op: 'multi'; readonly results: readonly ZkResult[] }
  /**
   * In a failed multi, `error` and `failedIndex` identify the operation that failed. `errors` has one entry per
   * operation: null for earlier ones, which were rolled back, and RUNTIMEINCONSISTENCY for later ones, which were not
   * attempted.
   */
  | {
      readonly ok: false;
      readonly op: ZkOperation['op'] | 'check';
      readonly error: ZkErrorName;
      readonly failedIndex?: number;
      readonly errors?: readonly (ZkErrorName | null)[];
    };

/**
 * A call on the ZooKeeper session that a process's broker and controller share. The operations are pipelined in order,
 * and the response echoes `tag`. Pending calls are retried after a reconnect
 * (KafkaZkClient.retryRequestsUntilConnected), so the caller sees only final results or SESSIONEXPIRED.
 */
export interface ZkCall {
  readonly type: 'zk';
  readonly tag: string;
  readonly operations: readonly ZkOperation[];
}
export interface ZkResponse {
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
/**
 * `established` means a new session, and `connected` a reconnect within the same session. Expiry is only detected on a
 * reconnect.
 */
export interface ZkSessionChanged {
  readonly type: 'zkSession';
  readonly state: 'established' | 'connected' | 'disconnected' | 'expired';
  readonly sessionId: string | null;
}
export type ZkEvent = ZkResponse | ZkWatchFired | ZkSessionChanged;

export function childrenOf(result: ZkResult | undefined): readonly string[] {
  return result?.ok === true && result.op === 'getChildren' ? result.children : [];
}
