import type { DiskError } from '../../../kernel/system.ts';
import type { Zxid } from '../../../kernel/units.ts';
import type { TreeChange } from './znode-tree.ts';

/** The trace events of a ZooKeeper server. `server` is its `myid`. */
export type ZooKeeperTrace =
  | { readonly type: 'ZooKeeperLooking'; readonly server: number; readonly round: number }
  /** `epoch` and `zxid` describe the history of the chosen server, and the last two fields that of the voter. */
  | {
      readonly type: 'ZooKeeperVoted';
      readonly server: number;
      readonly forServer: number;
      readonly round: number;
      readonly epoch: number;
      readonly zxid: Zxid;
      readonly ownEpoch: number;
      readonly ownZxid: Zxid;
    }
  /**
   * A quorum acknowledged NEWLEADER for `epoch`, which commits the history up to `zxid`. `digest` is the tree digest at
   * that point.
   */
  | {
      readonly type: 'ZooKeeperLeaderEstablished';
      readonly server: number;
      readonly epoch: number;
      readonly followers: readonly number[];
      readonly zxid: Zxid;
      readonly digest: number;
    }
  /** This server is up to date with its leader, and serves. */
  | {
      readonly type: 'ZooKeeperFollowing';
      readonly server: number;
      readonly leader: number;
      readonly epoch: number;
      readonly zxid: Zxid;
      readonly digest: number;
    }
  | { readonly type: 'ZooKeeperQuorumLost'; readonly server: number }
  /** A disk write failed, so this server stops serving until its writes succeed. */
  | { readonly type: 'ZooKeeperDiskRefused'; readonly server: number; readonly path: string; readonly error: DiskError }
  /** This server applied a committed transaction. `digest` is that of its tree afterwards, for comparing servers. */
  | {
      readonly type: 'ZooKeeperTransactionApplied';
      readonly server: number;
      readonly zxid: Zxid;
      readonly kind: string;
      readonly path: string | null;
      readonly digest: number;
      readonly changes: readonly TreeChange[];
    }
  | {
      readonly type: 'ZooKeeperSessionCreated';
      readonly server: number;
      readonly sessionId: string;
      readonly timeoutMs: number;
    }
  | { readonly type: 'ZooKeeperSessionExpiring'; readonly server: number; readonly sessionId: string }
  | {
      readonly type: 'ZooKeeperSessionClosed';
      readonly server: number;
      readonly sessionId: string;
      readonly expired: boolean;
      readonly ephemerals: readonly string[];
    };
