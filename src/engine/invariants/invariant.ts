import { partitionName } from '../kernel/partition-name.ts';
import type { EventId, Packet, TraceRecord } from '../machine/contract.ts';
import type { Features } from '../protocol/features.ts';
import type { LostTails } from './lost-tails.ts';
import type { PartitionStates } from './partition-states.ts';
import type { RequestedConfigs } from './requested-configs.ts';
import type { TopicIdentities } from './topic-identities.ts';
import type { ShadowBatch, ShadowLogs } from './shadow-logs.ts';
import type { ShadowMetadataLogs } from './shadow-metadata-logs.ts';
import type { Exemption } from './exemptions.ts';

export type EventType = TraceRecord['event']['type'];
export type EventOf<Type extends EventType> = Extract<TraceRecord['event'], { readonly type: Type }>;

export interface TraceObserver {
  /** The types of the events that `onTrace` receives. */
  readonly events: readonly EventType[];
  onTrace(record: TraceRecord, checkerState: CheckerState): void;
}

/**
 * A property that must hold in every run. It is checked against the totally ordered trace with global state that
 * brokers lack. A violation is reported once, with the event that revealed it.
 */
export interface Invariant extends TraceObserver {
  readonly id: InvariantId;
  /** Called for each packet when it is sent. */
  onPacket?(packet: Packet, checkerState: CheckerState): void;
  /** Frees the invariant's own state about the distant past. See `trimChecker`. */
  trim?(checkerState: CheckerState): void;
  /** The invariant's own tables from which `trimChecker` removes deleted topics. */
  readonly partitionTables?: readonly PartitionTable[];
}

/** A table whose keys contain a `partitionKey`. */
export type PartitionTable = Pick<Map<string, unknown>, 'keys' | 'delete'>;

export const INVARIANT_IDS = [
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
  'one-quorum-leader-an-epoch',
  'metadata-log-matching',
  'committed-metadata-survives',
  'equal-metadata-images',
  'elr-has-committed-records',
  'written-once',
  'isr-has-committed-records',
  'unclean-only-if-allowed',
  'acks-need-min-isr',
  'stale-controllers-rejected',
  'one-holder-a-record',
  'acknowledged-not-redelivered',
  'share-start-skips-nothing',
] as const;

export type InvariantId = (typeof INVARIANT_IDS)[number];

/** The global state that the checker derives from the trace. */
export interface CheckerState {
  /** The Kafka feature switches of this run. */
  readonly features: Features;
  readonly isKRaft: boolean;
  readonly requested: RequestedConfigs;
  readonly states: PartitionStates;
  readonly logs: ShadowLogs;
  readonly topics: TopicIdentities;
  /** The highest high watermark that a leader reached, per partition. */
  readonly highWatermarks: Map<string, number>;
  /** The batches that a current leader committed, in offset order, per partition. */
  readonly committed: Map<string, ShadowBatch[]>;
  /** The batches that a stale leader committed with its ISR before it learned of its successor, per partition. */
  readonly committedLate: Map<string, ShadowBatch[]>;
  /** The epoch of each partition's latest permitted unclean election. Acknowledgements from older epochs guarantee nothing. */
  readonly unclean: Map<string, number>;
  /** The partitions in which a leader has lacked committed records, whether or not a producer was waiting for them. */
  readonly lostCommitted: Set<string>;
  /** The batches acknowledged with acks=all that must still exist, per partition. */
  readonly acknowledged: Map<string, ShadowBatch[]>;
  /** The offset below which some replica may have compacted or deleted records, per partition. */
  readonly cleanedBelow: Map<string, number>;
  readonly lostTails: LostTails;
  readonly metadataLogs: ShadowMetadataLogs;
  /** The partitions whose logs diverged permanently under a legacy truncation rule. */
  readonly diverged: Set<string>;
  /** The producers whose Produce requests have been failed by `injectFault`. */
  readonly misledProducers: Set<string>;
  readonly metadataDamage: MetadataDamage;
  /** How often each exemption has applied. */
  readonly exemptions: Map<Exemption, number>;
  readonly losses: Loss[];
  /** The acks=1 acknowledgements, per partition. */
  readonly leaderAcks: Map<string, LeaderAckState>;
  readonly permittedLosses: PermittedLoss[];
  readonly violations: InvariantViolation[];
  readonly brokerOfHost: Map<string, number>;
  /** The newest leader epoch and ISR that a controller wrote, by partition. */
  readonly isr: Map<string, { leader: number; leaderEpoch: number; isr: readonly number[] }>;
}

/** What faults have done to the files of the control plane. */
interface MetadataDamage {
  /** The hosts of the voters that the quorum would not recognize as new after a disk replacement. */
  readonly staticVoters: Set<string>;
  isDamaged: boolean;
  /** Whether the damage has broken the quorum's guarantees, on which all others rest. */
  isLost: boolean;
}

export interface LeaderAckState {
  /** The leader of the highest epoch. */
  readonly leader: number;
  readonly leaderEpoch: number;
  /** The leader and start offset of each epoch. */
  readonly leaderships: Map<number, { readonly leader: number; readonly startOffset: number }>;
  readonly kept: Set<ShadowBatch>;
  /**
   * The batches that a leader wrote and lost while their acknowledgement may be in flight, keyed by broker, base offset
   * and CRC.
   */
  readonly cutOff: Map<string, ShadowBatch>;
}

/** Records acknowledged with acks=1 that the current leader lacks. */
export interface PermittedLoss {
  readonly at: EventId;
  readonly partition: string;
  readonly fromOffset: number;
  readonly recordCount: number;
}

export interface InvariantViolation {
  readonly invariant: InvariantId;
  readonly at: EventId;
  readonly detail: string;
}

export type LossKind =
  | 'unclean election'
  | 'power cut of every in-sync copy'
  | 'power cut of a replica counted in sync'
  | 'replaced disk'
  | 'corruption on disk'
  | 'truncation by an older rule';

/** Data loss that injected faults explain. It is shown to the user and is not a violation. */
export interface Loss {
  readonly at: EventId;
  /**
   * The cause of the loss:
   * - `unclean election`: a replica outside the ISR became leader.
   * - `power cut of every in-sync copy`: no ISR member had the record any more.
   * - `power cut of a replica counted in sync`: other ISR members had it, but the new leader lost its log tail and
   * returned before it left the ISR (a known issue before KIP-966).
   * - `truncation by an older rule`: the run uses legacy behaviour under which Kafka truncated committed records or let
   * logs diverge.
   * - `replaced disk`: a replica became the leader after it had returned with an empty disk.
   * - `corruption on disk`: recovery truncated the leader's log at a corrupt page.
   */
  readonly kind: LossKind;
  readonly partition: string;
  readonly fromOffset: number;
  /** The number of acknowledged records lost, which is 0 if the logs only diverged. */
  readonly recordCount: number;
}

export function partitionKey(event: { topic: string; partition: number }): string {
  return partitionName(event.topic, event.partition);
}
