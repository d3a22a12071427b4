import type { RebalanceReason } from '../../engine/broker/groups/trace.ts';
import type { Workload } from '../../engine/client/producer/producer-state.ts';
import type { HostName, InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { ProducerInternalsView } from '../producer/producer-view.ts';
import type { PartitionKey } from '../view.ts';

/** The selection in an open Clients panel. */
export interface ClientsWatch {
  readonly producer: HostName | null;
  readonly group: string | null;
  readonly record: RecordWatch | null;
}

/** Identifies a record by its offset, or by its value and send time if the user sent it. */
export type RecordWatch =
  | { readonly kind: 'offset'; readonly key: PartitionKey; readonly offset: Offset }
  | { readonly kind: 'sent'; readonly client: HostName; readonly value: string; readonly atUs: InstantUs };

export interface ClientsView {
  /** Null if no producer is selected or it is not running. */
  readonly producer: ProducerInternalsView | null;
  /** The selected producer's workload. */
  readonly workload: Workload | null;
  /** The selected group's latest rebalance. */
  readonly rebalance: RebalanceView | null;
  readonly journey: JourneyView | null;
}

/** The timeline of a group's latest rebalance, from the events of its coordinator and members. */
export interface RebalanceView {
  readonly startedUs: InstantUs;
  readonly reason: RebalanceReason;
  /** The client.id of the member that triggered the rebalance. */
  readonly client: string;
  /** When the new generation started, and when the assignment was stored. Each is null until it happens. */
  readonly generationUs: InstantUs | null;
  readonly assignedUs: InstantUs | null;
  /** Sorted by name. */
  readonly members: readonly RebalanceMember[];
}

export interface RebalanceMember {
  readonly client: string;
  /** When the member sent JoinGroup, received the generation, and applied its assignment. */
  readonly joiningUs: InstantUs | null;
  readonly joinedUs: InstantUs | null;
  readonly assignedUs: InstantUs | null;
  /** Whether this member computed the assignment. */
  readonly isLeader: boolean;
  /** Whether the coordinator has removed this member. */
  readonly isGone: boolean;
  readonly before: readonly PartitionKey[];
  readonly after: readonly PartitionKey[] | null;
}

/** What has happened to one record so far, in chronological order. */
export interface JourneyView {
  readonly key: PartitionKey | null;
  /** Null unless the latest leader has it. */
  readonly offset: Offset | null;
  readonly steps: readonly JourneyStep[];
  /** Whether the record is older than the retained history. */
  readonly isForgotten: boolean;
  /**
   * The state of a transaction that hides the record from `read_committed`. Null if the record is committed or not
   * transactional.
   */
  readonly transaction: 'open' | 'aborted' | null;
}

export type JourneyStep = { readonly atUs: InstantUs } & (
  | { readonly type: 'handedOver'; readonly client: HostName }
  /** The record is in a batch of `recordCount` records that was created at this time. */
  | { readonly type: 'batched'; readonly client: HostName; readonly recordCount: number }
  | {
      readonly type: 'sent';
      readonly client: HostName;
      readonly broker: HostName;
      readonly recordCount: number;
      readonly attempt: number;
    }
  | { readonly type: 'appended'; readonly broker: HostName; readonly role: 'leader' | 'follower' }
  | { readonly type: 'committed'; readonly broker: HostName; readonly highWatermark: Offset }
  /** This new leader does not have an earlier append of the record, or has one that its predecessor lacked. */
  | { readonly type: 'missing' | 'restored'; readonly broker: HostName }
  /** The latest leader does not have the record, and nothing will send it again. */
  | { readonly type: 'lost' }
  | { readonly type: 'acknowledged'; readonly client: HostName; readonly acks: -1 | 0 | 1 }
  | { readonly type: 'failed'; readonly client: HostName; readonly error: string }
  | { readonly type: 'read'; readonly client: HostName }
  /** A `read_committed` consumer skipped the record because its transaction was aborted. */
  | { readonly type: 'passedOver'; readonly client: HostName }
  | { readonly type: 'offsetCommitted'; readonly group: string; readonly offset: Offset }
);
