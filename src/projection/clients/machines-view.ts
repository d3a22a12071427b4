import type { ConsumerSettings } from '../../engine/client/consumer/consumer-settings.ts';
import type { MemberState } from '../../engine/client/consumer/group/group-member.ts';
import type { TransactionManagerState } from '../../engine/client/producer/transaction-manager.ts';
import type { BrokerId, HostName, LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import type { PartitionKey, ProcessView } from '../view.ts';

/** What the page may know of producers and consumers. */
export interface ProducerView {
  readonly host: HostName;
  readonly name: string;
  readonly process: ProcessView;
  readonly acks: -1 | 0 | 1;
  readonly idempotent: boolean;
  readonly topic: string;
  readonly inFlightCount: number;
  readonly maxInFlightPerConnection: number;
  /** What it compresses by, and what that brought and cost so far; null without compression. */
  readonly compression: CompressionView | null;
  /** Records in the accumulator that were not sent yet. */
  readonly waitingRecordCount: number;
  /** Killed brokers for which it has records: in flight, waiting, or about to be made. Of the others that would change with every record. */
  readonly waitsFor: readonly BrokerId[];
  readonly leaders: readonly BelievedLeader[];
  readonly acknowledgedCount: number;
  readonly failedCount: number;
  /** Kafka's name of the error that an idempotent or transactional producer is in: it aborts, or is done (fenced). */
  readonly lastError: string | null;
  /** Null without a transactional id, and while its process does not run. */
  readonly transactionState: TransactionManagerState | null;
}

export interface CompressionView {
  readonly codec: string;
  /** Bytes of the records before and after. */
  readonly recordBytes: number;
  readonly compressedBytes: number;
  /** Processor time that it takes on a server, by a table. */
  readonly cpuUs: number;
}

export interface BelievedLeader {
  readonly key: PartitionKey;
  readonly leader: BrokerId;
  readonly leaderEpoch: LeaderEpoch;
}

export interface ConsumerView {
  readonly host: HostName;
  readonly name: string;
  readonly process: ProcessView;
  /** Null: partitions were assigned by hand. */
  readonly group: string | null;
  /** What it believes of its membership; null without a group, or while its process does not run. */
  readonly member: MemberView | null;
  readonly application: ApplicationView;
  readonly isolation: ConsumerSettings['isolation'];
  readonly positions: readonly PositionView[];
  readonly consumedCount: number;
}

/** A consumer as a member of its group, in its own belief (AbstractCoordinator). */
export interface MemberView {
  /** Empty until the coordinator has given one. */
  readonly memberId: string;
  /** `group.instance.id` of a static member. */
  readonly instanceId: string | null;
  readonly state: MemberState;
  /** -1: in none. */
  readonly generation: number;
  /** The assignor that the group agreed on; null before. */
  readonly assignor: string | null;
  readonly isLeader: boolean;
  /** -1: unknown. */
  readonly coordinator: BrokerId;
  /** Why it is about to join again; null: it is not. */
  readonly rejoinReason: string | null;
}

/** The program around a consumer. */
export interface ApplicationView {
  readonly status: 'polling' | 'processing' | 'committing' | 'closing';
  readonly isPaused: boolean;
  /** Of what the last poll() returned: records still to be processed. */
  readonly waitingCount: number;
  /** Its work for each record. */
  readonly processingMs: number;
  /** On average one in so many records fails, and is read again; 0: none. */
  readonly failEvery: number;
  /** When it commits what it has read; `never`: that is left to somebody else. */
  readonly commit: 'auto' | 'beforeProcessing' | 'afterProcessing' | 'never';
  readonly processedCount: number;
  readonly failedCount: number;
}

export interface PositionView {
  readonly key: PartitionKey;
  /** Null before the first one is known. */
  readonly position: Offset | null;
  /** What this consumer last heard that its group has committed; null: nothing. */
  readonly committed: Offset | null;
  /** Records that it could read and has not (high watermark, or last stable offset, less position); null before its first fetch. */
  readonly lag: number | null;
  readonly isPaused: boolean;
  /** As the last fetch told it. */
  readonly highWatermark: Offset | null;
  /** The leader that it fetches from, in its belief; -1: unknown. */
  readonly leader: BrokerId;
}
