import type { BrokerId, HostName, InstantUs, LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import type { JourneyView } from '../clients/panel-view.ts';
import type { RecordFate } from '../record-fate-view.ts';
import type { PartitionKey } from '../view.ts';
import type { LanesView } from './lanes-view.ts';
import type { RecordView } from './record-view.ts';

/** The record contents of the partition in focus. They are projected only for the partition that the stage draws large. */
export interface FocusView {
  readonly key: PartitionKey;
  readonly replicas: readonly ReplicaRecords[];
  /** The last values that each consumer read from the partition, newest first. */
  readonly lastRead: Readonly<Record<HostName, readonly ReadValue[]>>;
  /** Each producer's records for the partition that are not acknowledged yet. */
  readonly buffers: Readonly<Record<HostName, BufferView>>;
  /** The latest message that the user sent to any partition. */
  readonly message: SentMessage | null;
  readonly watermark: WatermarkRise;
  /** The offset that the oldest waiting acks=all Produce request needs replicas to reach, or null if none waits. */
  readonly requiredOffset: Offset | null;
  /** The brokers' sessions that the control plane tracks. */
  readonly sessions: readonly SessionView[];
  /** The followers that the leader is about to remove from the ISR. */
  readonly isrDeadlines: readonly IsrDeadline[];
  /** This is set for the Partitions level, which gets no `replicas`. */
  readonly lanes?: LanesView;
}

export interface ReplicaRecords {
  readonly brokerId: BrokerId;
  /** The records near the log end and near the high watermark, and the user's message, ascending. */
  readonly records: readonly RecordView[];
  /** The log end offset after the latest append, or before the latest truncation if that is more recent. */
  readonly formerEnd: { readonly offset: Offset; readonly isTruncated: boolean } | null;
  /** The records that the latest truncation removed, ascending, until the next append. It is empty unless they were few and their values are known. */
  readonly truncated: readonly TruncatedRecord[];
}

export interface TruncatedRecord {
  readonly offset: Offset;
  readonly value: string;
}

/** The latest rise of the high watermark. Both offsets are equal if the history does not have it. */
export interface WatermarkRise {
  readonly from: Offset;
  readonly to: Offset;
  readonly atUs: InstantUs;
}

export interface SessionView {
  readonly brokerId: BrokerId;
  /** When the session expires unless a heartbeat renews it. */
  readonly atUs: InstantUs;
  readonly timeoutMs: number;
}

export interface IsrDeadline {
  readonly brokerId: BrokerId;
  /** When the leader will ask for the removal, unless the follower catches up. It is null once the leader has asked. */
  readonly timer: Omit<SessionView, 'brokerId'> | null;
}

export interface ReadValue {
  /** Null if the fetched range had gaps, which leaves the offsets of its values unknown. */
  readonly offset: Offset | null;
  readonly value: string;
  readonly isMine: boolean;
}

export interface BufferView {
  /** The rate at which the producer generates records of its own. */
  readonly recordsPerSecond: number;
  readonly count: number;
  /** The oldest few records, in send order. The user's message takes the last place if it is further back. */
  readonly oldest: readonly BufferedValue[];
  /** Whether a record was retried or has waited much longer than a round trip while nothing was committed. */
  readonly isDelayed: boolean;
}

export interface BufferedValue {
  readonly value: string;
  readonly state: 'inFlight' | 'retrying' | 'waiting';
  readonly isMine: boolean;
}

export interface SentMessage {
  readonly client: HostName;
  readonly topic: string;
  readonly key: string | null;
  /** The partition that the user chose, or null if the partitioner decides. */
  readonly partition: number | null;
  /** Null for a tombstone. */
  readonly value: string | null;
  readonly atUs: InstantUs;
  /** The record's timestamp is at least this. */
  readonly timestampMs: number;
  readonly journey: JourneyView;
  readonly delivery: DeliveryView;
}

/** What became of the attempts to send a message. A time is null until its step has happened. */
export interface DeliveryView {
  readonly fate: RecordFate;
  /** Each time that a leader appended the message, in order. */
  readonly appends: readonly MessageAppend[];
  /** When the producer last sent the message again. */
  readonly resentUs: InstantUs | null;
  readonly acknowledged: { readonly atUs: InstantUs; readonly acks: -1 | 0 | 1 } | null;
  /** The remaining steps are those of the first append that the latest leader has, or of the last one once no retry can follow. */
  readonly appendedUs: InstantUs | null;
  /** When each follower appended it. */
  readonly replicatedUs: readonly InstantUs[];
  readonly committedUs: InstantUs | null;
  readonly readUs: InstantUs | null;
}

export interface MessageAppend {
  readonly offset: Offset;
  readonly leaderEpoch: LeaderEpoch;
  readonly isResent: boolean;
  /** Whether a later leader took over without it. */
  readonly isLost: boolean;
}

/** Returns the offsets at which the latest leader stores a message. A duplicate has several. */
export function storedOffsetsOf({ appends }: DeliveryView): readonly Offset[] {
  return appends.filter(({ isLost }) => !isLost).map(({ offset }) => offset);
}

/** Returns the records that a broker stores of the partition in focus, if the view is for that partition. */
export function recordsOnBroker(
  focus: FocusView | null,
  key: PartitionKey,
  brokerId: BrokerId,
): readonly RecordView[] | null {
  return (focus?.key === key ? focus.replicas.find((row) => row.brokerId === brokerId)?.records : null) ?? null;
}
