import type { EventId, TraceRecord } from '../machine/contract.ts';
import type { Features } from '../protocol/features.ts';
import type { LostTails } from './lost-tails.ts';
import type { OwnTopics } from './own-topics.ts';
import type { ShadowBatch, ShadowLogs } from './shadow-logs.ts';

/**
 * One claim about every run. A checker reads the trace in the one order of events and keeps what the brokers cannot know.
 * A breach is reported once, with the event that showed it.
 */
export interface Invariant {
  readonly id: InvariantId;
  /** After each trace event, with the ghost state already brought up to date. */
  onTrace(record: TraceRecord, ghosts: Ghosts): void;
}

export type InvariantId =
  | 'one-leader-an-epoch'
  | 'epochs-never-go-back'
  | 'isr-within-replicas'
  | 'committed-prefix'
  | 'log-matching'
  | 'acknowledged-records'
  | 'consumers-below-high-watermark'
  | 'groups-outlive-coordinators'
  | 'one-owner-a-generation'
  | 'delivery-as-configured'
  | 'consumed-in-order'
  | 'zookeeper-agreement'
  | 'znodes-keep-their-rules'
  | 'sequences-without-gaps'
  | 'produced-in-order'
  | 'read-committed';

export const INVARIANT_IDS: readonly InvariantId[] = [
  'one-leader-an-epoch',
  'epochs-never-go-back',
  'isr-within-replicas',
  'committed-prefix',
  'log-matching',
  'acknowledged-records',
  'consumers-below-high-watermark',
  'groups-outlive-coordinators',
  'one-owner-a-generation',
  'delivery-as-configured',
  'consumed-in-order',
  'zookeeper-agreement',
  'znodes-keep-their-rules',
  'sequences-without-gaps',
  'produced-in-order',
  'read-committed',
];

/** What an observer of the whole cluster knows. */
export interface Ghosts {
  /** Which rules of Kafka this run goes by. */
  readonly features: Features;
  readonly logs: ShadowLogs;
  readonly topics: OwnTopics;
  /** Per partition, the greatest high watermark that a leader reached. */
  readonly highWatermarks: Map<string, number>;
  /** Per partition, what a leader that was not stale held below its high watermark: batches by offset. */
  readonly committed: Map<string, ShadowBatch[]>;
  /** Per partition, what a leader of an older epoch still committed with its ISR before it heard of its successor. */
  readonly committedLate: Map<string, ShadowBatch[]>;
  /** Partitions that had an unclean election: what a leader of an older epoch acknowledges there is promised by nobody. */
  readonly unclean: Set<string>;
  /** Per partition, the batches acknowledged with acks=all and promised since. */
  readonly acknowledged: Map<string, ShadowBatch[]>;
  /** Per partition, below what offset some replica's cleaner may have written batches anew, or retention and clients let records go. */
  readonly cleanedBelow: Map<string, number>;
  readonly lostTails: LostTails;
  /** Partitions whose logs differ for good, as an older rule let them. */
  readonly diverged: Set<string>;
  readonly losses: Loss[];
  /** Per partition, what was acknowledged with acks=1. */
  readonly leaderOnly: Map<string, LeaderOnly>;
  readonly forfeits: Forfeit[];
  readonly breaches: Breach[];
  readonly brokerOfHost: Map<string, number>;
  /** The newest leader epoch and ISR that a controller wrote, by partition. */
  readonly isr: Map<string, { leader: number; leaderEpoch: number; isr: readonly number[] }>;
}

export interface LeaderOnly {
  /** Who has begun to lead in the highest epoch. */
  readonly leader: number;
  readonly leaderEpoch: number;
  /** By epoch: who led, and where its log ended when it began. */
  readonly reigns: Map<number, { readonly leader: number; readonly startOffset: number }>;
  readonly kept: Set<ShadowBatch>;
  /** What a broker wrote as the leader and has no more, while its answer may be on the way; by broker, base offset and CRC. */
  readonly cutOff: Map<string, ShadowBatch>;
}

/** Records that were acknowledged with acks=1, and that the leader lacks. */
export interface Forfeit {
  readonly at: EventId;
  readonly partition: string;
  readonly fromOffset: number;
  readonly recordCount: number;
}

export interface Breach {
  readonly invariant: InvariantId;
  readonly at: EventId;
  readonly detail: string;
}

export type LossKind =
  | 'unclean election'
  | 'power cut of every in-sync copy'
  | 'power cut of a replica counted in sync'
  | 'corruption on disk'
  | 'truncation by an older rule';

/** A loss that faults explain: told to the reader as such, and no breach. */
export interface Loss {
  readonly at: EventId;
  /**
   * `unclean election`: a replica outside the ISR was made leader. `power cut of every in-sync copy`: no member of the ISR held the
   * record any more. `power cut of a replica counted in sync`: others of the ISR still held it, but a member that had lost its tail
   * and was back before anybody missed it leads (known of Kafka before KIP-966). `truncation by an older rule`: the run goes by rules
   * under which Kafka itself cut committed records or let logs differ. `corruption on disk`: recovery cut the log of the one that
   * leads at a corrupt page.
   */
  readonly kind: LossKind;
  readonly partition: string;
  readonly fromOffset: number;
  /** Acknowledged records that are gone; 0 where logs only differ. */
  readonly recordCount: number;
}

export function partitionKey(event: { topic: string; partition: number }): string {
  return `${event.topic}-${event.partition}`;
}
