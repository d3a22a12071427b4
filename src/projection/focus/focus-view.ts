import type { BrokerId, HostName, InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { JourneyView } from '../clients/panel-view.ts';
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
  /** This is set for the Partitions view, which gets no `replicas`. */
  readonly lanes?: LanesView;
}

export interface ReplicaRecords {
  readonly brokerId: BrokerId;
  /** The records near the log end and near the high watermark, ascending. */
  readonly records: readonly RecordView[];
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
}

/** Returns the records that a broker stores of the partition in focus, if the view is for that partition. */
export function recordsOnBroker(
  focus: FocusView | null,
  key: PartitionKey,
  brokerId: BrokerId,
): readonly RecordView[] | null {
  return (focus?.key === key ? focus.replicas.find((row) => row.brokerId === brokerId)?.records : null) ?? null;
}
