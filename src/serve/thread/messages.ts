import type { ClusterDescription } from '../run/api.ts';
import type { MethodName } from '../run/methods.ts';

/** A message to the cluster's thread. The first argument of `waitFor` is the source of its condition. */
export type ToCluster =
  | {
      readonly type: 'call';
      readonly id: number;
      readonly method: MethodName | 'start';
      readonly args: readonly unknown[];
    }
  | { readonly type: 'checked'; readonly id: number; readonly isDone: boolean };

export type Outcome =
  | { readonly ok: true; readonly value: unknown }
  /** `cause` is the original error, or null for a `ClusterError`. */
  | { readonly ok: false; readonly message: string; readonly cause: unknown };

export type FromCluster =
  | { readonly type: 'log'; readonly line: string }
  | { readonly type: 'check'; readonly id: number; readonly description: ClusterDescription }
  | {
      readonly type: 'done';
      readonly id: number;
      readonly outcome: Outcome;
      readonly bootstrapServers: readonly string[];
    };
