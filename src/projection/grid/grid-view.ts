import type { BrokerId, HostName } from '../../engine/kernel/units.ts';
import type { Outage } from '../diagnosis/diagnose.ts';
import type { PartitionKey } from '../view.ts';

/** What a replica is doing. The first state that applies wins, as `cellOf` lists them. */
export type CellState =
  | 'leader'
  /** The metadata names it as the leader, but its broker does not serve. */
  | 'downLeader'
  /** The controller has chosen it as the leader, and its broker has not learned that yet. */
  | 'elected'
  /** It has been replaced, and still acts as the leader. */
  | 'stale'
  | 'inSync'
  /** It is in sync and is the preferred leader, but another replica is the leader. */
  | 'preferred'
  | 'behind'
  /** It is out of the ISR, and among the eligible leader replicas. */
  | 'eligible'
  | 'adding'
  | 'leaving'
  | 'down'
  | 'failed'
  /** It belongs to a new partition, of which its broker has not learned yet. */
  | 'creating'
  /** A reassignment has just removed it. */
  | 'deleted';

/** Why a broker does not serve. */
export type Absence = 'down' | 'paused' | 'starting';

/** One replica. It omits the log end offset, so that it stays the same while an in-sync replica appends. */
export interface GridCell {
  readonly brokerId: BrokerId;
  readonly state: CellState;
  readonly absence: Absence | null;
  /** The number of committed offsets that a replica outside the ISR lacks. */
  readonly behindCount: number;
  /** The share of the committed log that it has, from 0 to 100. */
  readonly percent: number;
}

/** A partition's most severe condition. */
export type RowStatus =
  | { readonly kind: 'unavailable'; readonly cause: Exclude<Outage['cause'], 'creating' | 'leaderDown'> | Absence }
  | { readonly kind: 'writesWait'; readonly brokerIds: readonly BrokerId[] }
  | {
      readonly kind:
        | 'rejectsWrites'
        | 'changingLeader'
        | 'underReplicated'
        | 'reassigning'
        | 'deleting'
        | 'creating'
        | 'healthy';
    };

export interface GridRow {
  readonly key: PartitionKey;
  readonly cells: readonly GridCell[];
  readonly status: RowStatus;
  /** Both counts leave out the replicas that a reassignment is adding. */
  readonly inSyncCount: number;
  readonly replicaCount: number;
}

/** A topic with the partitions that Cluster shows of it. */
export interface GridTopic {
  readonly topic: string;
  readonly keys: readonly PartitionKey[];
}

/** What a folded topic shows in place of its rows. */
export interface TopicSummary {
  /** The most severe status among its partitions, and how many have it. */
  readonly status: RowStatus['kind'];
  readonly statusCount: number;
  /** These are indexed by broker id, and omit zeros. The followers are those in sync. */
  readonly leaderCounts: Readonly<Record<BrokerId, number>>;
  readonly followerCounts: Readonly<Record<BrokerId, number>>;
  readonly outOfSyncCounts: Readonly<Record<BrokerId, number>>;
}

/** The connection over which a client or a follower writes or reads the selected partition. */
export interface RowLink {
  readonly host: HostName;
  readonly role: 'producer' | 'consumer' | 'follower';
  /** The broker that the machine takes for the leader, or the follower that a consumer reads from. */
  readonly server: HostName;
  /** Whether records can pass. */
  readonly isLive: boolean;
}
