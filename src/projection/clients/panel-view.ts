import type { RebalanceReason } from '../../engine/broker/group-coordinator/trace.ts';
import type { Workload } from '../../engine/client/producer/producer-state.ts';
import type { HostName, InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { ProducerInsideView } from '../producer/producer-view.ts';
import type { PartitionKey } from '../view.ts';

/** What an open Clients panel looks at. */
export interface ClientsWatch {
  readonly producer: HostName | null;
  readonly group: string | null;
  readonly record: RecordWatch | null;
}

/** One record: by its offset, or by its value if a person sent it at that time. */
export type RecordWatch =
  | { readonly kind: 'offset'; readonly key: PartitionKey; readonly offset: Offset }
  | { readonly kind: 'sent'; readonly client: HostName; readonly value: string; readonly atUs: InstantUs };

export interface ClientsView {
  /** Null: none is looked at, or its process does not run. */
  readonly producer: ProducerInsideView | null;
  /** What that producer's application sends. */
  readonly workload: Workload | null;
  /** The latest one of the group that is looked at. */
  readonly rebalance: RebalanceView | null;
  /** What that group's applications did with its records; null while none tells of it. */
  readonly delivery: DeliveryView | null;
  readonly journey: JourneyView | null;
}

/** Counted in records, over all partitions. */
export interface DeliveryView {
  readonly processed: number;
  /** Of those, worked on before already. */
  readonly repeated: number;
  /** Committed, and never worked on. */
  readonly skipped: number;
}

/** How a group came to agree the last time, as its coordinator and its members lived it. */
export interface RebalanceView {
  readonly startedUs: InstantUs;
  readonly reason: RebalanceReason;
  /** Because of whom: its client.id. */
  readonly client: string;
  /** When all had joined, and when the assignment was told; null: not yet. */
  readonly generationUs: InstantUs | null;
  readonly assignedUs: InstantUs | null;
  /** By name. */
  readonly members: readonly RebalanceMember[];
}

export interface RebalanceMember {
  readonly client: string;
  /** When it sent JoinGroup, heard of the generation, and took over what it was assigned. */
  readonly joiningUs: InstantUs | null;
  readonly joinedUs: InstantUs | null;
  readonly assignedUs: InstantUs | null;
  /** It was the one that assigned. */
  readonly isLeader: boolean;
  /** The coordinator has taken it out. */
  readonly isGone: boolean;
  readonly before: readonly PartitionKey[];
  readonly after: readonly PartitionKey[] | null;
}

/** The way of one record so far, in order of time. */
export interface JourneyView {
  readonly key: PartitionKey | null;
  /** Null until a leader has appended it. */
  readonly offset: Offset | null;
  readonly steps: readonly JourneyStep[];
  /** Its beginning is older than what is remembered. */
  readonly isForgotten: boolean;
  /** Not decided yet, or aborted: `read_committed` does not get it. Null: it is in none, or in a committed one. */
  readonly transaction: 'open' | 'aborted' | null;
}

export type JourneyStep = { readonly atUs: InstantUs } & (
  | { readonly type: 'handedOver'; readonly client: HostName }
  /** In a batch that began then; so many records are in it. */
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
  | { readonly type: 'acknowledged'; readonly client: HostName; readonly acks: -1 | 0 | 1 }
  | { readonly type: 'failed'; readonly client: HostName; readonly error: string }
  | { readonly type: 'read'; readonly client: HostName }
  /** Its transaction was aborted, and the reader has `read_committed`. */
  | { readonly type: 'passedOver'; readonly client: HostName }
  | { readonly type: 'offsetCommitted'; readonly group: string; readonly offset: Offset }
);
