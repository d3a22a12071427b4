import type { HostName, Offset } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { DeliveryView } from './panel-view.ts';

/**
 * Tracks whether a group's applications processed each record once, repeatedly or never. A consumer with no processing
 * time has processed a record as soon as it is polled. Offset gaps count as skipped only when a partition is
 * reassigned; otherwise they are control records or compacted records.
 */
export interface Deliveries {
  readonly members: Map<HostName, { readonly group: string; readonly works: boolean }>;
  /** By group, then by partition. */
  readonly byGroup: Map<string, Map<string, PartitionDelivery>>;
}

interface PartitionDelivery {
  /** The offset after the last record that any member processed. */
  next: Offset | null;
  /** Whether the partition was just assigned to a member. */
  isFresh: boolean;
  /** The end offset of the current owner's last poll, and how many of its records are still unprocessed. */
  polled: { readonly end: Offset; readonly left: number };
  processed: number;
  repeated: number;
  skipped: number;
}

const NOTHING_POLLED: PartitionDelivery['polled'] = { end: -1, left: 0 };

export function newDeliveries(): Deliveries {
  return { members: new Map(), byGroup: new Map() };
}

export function trackDelivery(deliveries: Deliveries, { event }: TraceRecord): void {
  if (event.type === 'PartitionsAssigned') {
    const { client, group, works } = event;
    deliveries.members.set(client, { group, works });
    for (const key of event.added)
      Object.assign(partitionOf(deliveries, group, key), { isFresh: true, polled: NOTHING_POLLED });
  } else if (event.type === 'RecordProcessed' || event.type === 'RecordsConsumed') {
    const member = deliveries.members.get(event.client);
    if (member === undefined) return;
    const partition = partitionOf(deliveries, member.group, `${event.topic}-${event.partition}`);
    if (event.type === 'RecordProcessed') {
      trackProcessed(partition, { from: event.offset, to: event.offset + 1, count: 1 });
      trackPoll(partition, { end: partition.polled.end, left: partition.polled.left - 1 });
    } else {
      const { baseOffset, nextOffset: end, values } = event;
      if (!member.works && values.length > 0)
        trackProcessed(partition, { from: baseOffset, to: end, count: values.length });
      const before = baseOffset === partition.polled.end ? partition.polled.left : 0;
      trackPoll(partition, { end, left: member.works ? before + values.length : 0 });
    }
  }
}

/**
 * Records a poll. Once all its records are processed, the position also moves past trailing markers and aborted
 * records.
 */
function trackPoll(partition: PartitionDelivery, polled: PartitionDelivery['polled']): void {
  partition.polled = polled;
  if (polled.left === 0 && partition.next !== null && !partition.isFresh)
    partition.next = Math.max(partition.next, polled.end);
}

function partitionOf({ byGroup }: Deliveries, group: string, key: string): PartitionDelivery {
  const partitions = byGroup.get(group) ?? new Map<string, PartitionDelivery>();
  byGroup.set(group, partitions);
  const known = partitions.get(key) ?? {
    next: null,
    isFresh: true,
    polled: NOTHING_POLLED,
    processed: 0,
    repeated: 0,
    skipped: 0,
  };
  partitions.set(key, known);
  return known;
}

/**
 * Records `count` processed records in [from, to). The range may also contain control records and compacted offsets.
 */
function trackProcessed(
  partition: PartitionDelivery,
  { from, to, count }: { readonly from: Offset; readonly to: Offset; readonly count: number },
): void {
  const next = partition.next ?? from;
  partition.processed += count;
  partition.repeated += Math.min(count, Math.max(0, Math.min(next, to) - from));
  if (from > next && partition.isFresh) partition.skipped += from - next;
  partition.next = Math.max(next, to);
  partition.isFresh = false;
}

/** Returns a group's delivery counts, or null if it has not processed any records. */
export function deliveryOf({ byGroup }: Deliveries, groupId: string): DeliveryView | null {
  const sum = { processed: 0, repeated: 0, skipped: 0 };
  for (const { processed, repeated, skipped } of byGroup.get(groupId)?.values() ?? []) {
    sum.processed += processed;
    sum.repeated += repeated;
    sum.skipped += skipped;
  }
  return sum.processed === 0 ? null : sum;
}
