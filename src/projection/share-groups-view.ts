import type { RecordState, RecordStateCause } from '../engine/broker/shares/share-partition.ts';
import type { ShareTrace } from '../engine/broker/shares/trace.ts';
import type { BrokerId, HostName, InstantUs, Offset } from '../engine/kernel/units.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';

export interface ShareGroupView {
  readonly groupId: string;
  /** Null while no broker has loaded the membership. */
  readonly coordinator: BrokerId | null;
  readonly topics: readonly string[];
  /** Null while no broker is running. */
  readonly limits: { readonly lockMs: number; readonly deliveryCount: number } | null;
  readonly members: readonly {
    readonly memberId: string;
    readonly clientId: string;
    readonly host: HostName;
    readonly assignment: readonly string[];
  }[];
  readonly partitions: readonly SharePartitionView[];
}

/** What the trace tells about a share partition. Brokers forget the records below the start offset. */
export interface ShareLedger {
  /** This is false if the recording began after the group. */
  readonly isComplete: boolean;
  readonly acknowledgedCount: number;
  readonly archivedCount: number;
  /** The latest ranges whose state is known, ascending. */
  readonly records: readonly ShareRecords[];
  /** The latest deliveries that ended without success, oldest first. */
  readonly failures: readonly FailedDelivery[];
}

export interface SharePartitionView extends ShareLedger {
  readonly key: string;
  /** Null before the first fetch, and while neither the leader nor the share coordinator has the state. */
  readonly startOffset: Offset | null;
}

export type FailedDelivery = Pick<TraceRecord, 'id' | 'host'> & {
  readonly event: Extract<ShareTrace, { type: 'ShareRecordsChanged' }>;
};

export interface ShareRecords {
  readonly from: Offset;
  readonly end: Offset;
  readonly state: RecordState;
  readonly deliveryCount: number;
  /** The `client.id` of the last holder, or an empty string if it is unknown. */
  readonly client: string;
  readonly cause: RecordStateCause | null;
  /** Set for acquired records. `untilUs` is null while the leader waits for their next state to be stored. */
  readonly lock?: { readonly memberId: string; readonly host: HostName; readonly untilUs: InstantUs | null };
}

/** Returns the state of a record below the high watermark, or null if it is unknown or was never the group's. */
export function shareStateAt({ records, startOffset }: SharePartitionView, offset: Offset): ShareRecords | null {
  const known = records.find(({ from, end }) => from <= offset && offset < end);
  if (known !== undefined || startOffset === null || offset < startOffset) return known ?? null;
  return { from: offset, end: offset + 1, state: 'available', deliveryCount: 0, client: '', cause: null };
}

/** Counts the committed offsets that are neither acknowledged nor archived. */
export function shareLagOf({ records, startOffset }: SharePartitionView, highWatermark: Offset): number | null {
  if (startOffset === null) return null;
  const finished = records.filter(
    ({ from, state }) => from >= startOffset && (state === 'acknowledged' || state === 'archived'),
  );
  return Math.max(
    0,
    finished.reduce((lag, { from, end }) => lag - (end - from), highWatermark - startOffset),
  );
}

export function failuresAt({ failures }: ShareLedger, offset: Offset): readonly FailedDelivery[] {
  return failures.filter(({ event }) => event.firstOffset <= offset && offset <= event.lastOffset);
}

/** Returns the latest failed delivery in any of the partitions. */
export function latestFailureOf(
  partitions: readonly SharePartitionView[],
): (FailedDelivery & { readonly partition: SharePartitionView }) | undefined {
  return partitions
    .flatMap((partition) => partition.failures.slice(-1).map((failure) => ({ ...failure, partition })))
    .sort((a, b) => b.id.atUs - a.id.atUs)[0];
}
