import type { TransactionState } from '../../engine/broker/transactions/transitions.ts';
import type { BrokerId, HostName, InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { OffsetRange, PartitionKey } from '../view.ts';
import type { RecordView } from './record-view.ts';

/** A lane always gets this many of its newest records, which is more than fit. */
export const NEWEST_RECORDS = 20;

/** Requests the records of an open lane. */
export interface LaneWatch {
  readonly key: PartitionKey;
  readonly brokerId: BrokerId;
  /** Older offsets around which the lane also shows records. */
  readonly around: readonly Offset[];
}

/** What the Partitions level needs besides the main view. */
export interface LanesView {
  readonly logs: readonly LaneLog[];
  readonly sessions: readonly MemberSession[];
  readonly transactions: readonly CoordinatedTransaction[];
  readonly work: readonly RecordWork[];
  /** The number of records that retries have stored a second time, for each partition that has any. */
  readonly copyCounts: readonly { readonly key: PartitionKey; readonly count: number }[];
  /** When partitions were last added to each topic that has grown. */
  readonly grownUs: Readonly<Record<string, InstantUs>>;
  readonly staleMetadata: readonly StaleMetadata[];
  readonly samples: readonly SampleRecords[];
  /** What each consumer last read from all its partitions, oldest first. */
  readonly reads: readonly { readonly host: HostName; readonly records: readonly ReadRecord[] }[];
}

export interface LaneLog {
  readonly key: PartitionKey;
  /** The parts of the log that were read, ascending. The last one ends with the log. */
  readonly windows: readonly OffsetRange[];
  readonly records: readonly LaneRecord[];
}

export interface LaneRecord extends RecordView {
  /** The transaction that the record or marker belongs to. Its `id` is unique within the log. */
  readonly transaction: { readonly id: string; readonly state: TransactionOutcome } | null;
  /** The offset of the same record's first write, if a retry or a processor has stored it again. */
  readonly copyOf?: Offset;
}

export type TransactionOutcome = 'open' | 'committed' | 'aborted';

/** A coordinator's session timer for one member of a consumer group or share group. */
export interface MemberSession {
  readonly brokerId: BrokerId;
  readonly groupId: string;
  readonly memberId: string;
  readonly expiresUs: InstantUs;
  readonly timeoutUs: number;
  /** The partitions whose release the coordinator still awaits from a member of the consumer protocol. */
  readonly revoking: readonly PartitionKey[];
}

/** A transactional id as its coordinator stores it. */
export interface CoordinatedTransaction {
  readonly transactionalId: string;
  readonly brokerId: BrokerId;
  readonly state: TransactionState;
  /** Requests with an older producer epoch are rejected. */
  readonly producerEpoch: number;
  /** The clients that are configured with this id. */
  readonly clients: readonly HostName[];
}

/** The record that a consumer's application is processing, or else the one that it processed last. */
export interface RecordWork {
  readonly host: HostName;
  readonly key: PartitionKey;
  readonly offset: Offset;
  readonly value: string;
  /** This is null once the record is processed. */
  readonly period: { readonly startUs: InstantUs; readonly endUs: InstantUs } | null;
}

/** A client whose cached metadata lacks the newest partitions of a topic. */
export interface StaleMetadata {
  readonly host: HostName;
  readonly topic: string;
  readonly partitionCount: number;
  /** The seconds until its next periodic refresh, or 0 if that is due or in progress. */
  readonly secondsLeft: number;
}

/** The records that a producer generates by itself. */
export interface SampleRecords {
  readonly host: HostName;
  /** While they are paused, this is the rate that they had before. */
  readonly recordsPerSecond: number;
  readonly isPaused: boolean;
  readonly keys: readonly string[];
}

export interface ReadRecord {
  readonly key: PartitionKey;
  /** Null if the fetched range had gaps and no open lane has the record. */
  readonly offset: Offset | null;
  readonly value: string;
  /** The record, if an open lane has it. */
  readonly record: LaneRecord | null;
  /** Identifies a record together with its copies, or is null if its offset is not known. */
  readonly identity: string | null;
}
