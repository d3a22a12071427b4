import type { HostName, Offset } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { DeliveryView } from './panel-view.ts';

/**
 * What the applications of a group did with its records: worked on once, again after a crash, or never. One that needs no time for a record is done with it when it is
 * given it. Gaps count where a partition changes hands; within one life of a consumer they are control records, or what a cleaner took.
 */
export interface Deliveries {
  readonly members: Map<HostName, { readonly group: string; readonly works: boolean }>;
  /** By group, then by partition. */
  readonly byGroup: Map<string, Map<string, PartitionDelivery>>;
}

interface PartitionDelivery {
  /** One past the last record that anybody has worked on. */
  next: Offset | null;
  /** Somebody has just taken it over. */
  isFresh: boolean;
  /** What its present owner was given last ends here, and so many records of that are not worked on yet. */
  polled: { readonly end: Offset; readonly left: number };
  processed: number;
  repeated: number;
  skipped: number;
}

const NOTHING_POLLED: PartitionDelivery['polled'] = { end: -1, left: 0 };

export function newDeliveries(): Deliveries {
  return { members: new Map(), byGroup: new Map() };
}

export function noteDelivery(deliveries: Deliveries, { event }: TraceRecord): void {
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
      noteDone(partition, { from: event.offset, to: event.offset + 1, count: 1 });
      notePolled(partition, { end: partition.polled.end, left: partition.polled.left - 1 });
    } else {
      const { baseOffset, nextOffset: end, values } = event;
      if (!member.works && values.length > 0) noteDone(partition, { from: baseOffset, to: end, count: values.length });
      const before = baseOffset === partition.polled.end ? partition.polled.left : 0;
      notePolled(partition, { end, left: member.works ? before + values.length : 0 });
    }
  }
}

/** Who has worked on all that it was given is done with markers and aborted records behind it, too: they are nobody's work. */
function notePolled(partition: PartitionDelivery, polled: PartitionDelivery['polled']): void {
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

/** So many records in [from, to): fewer than offsets where some are control records, or were cleaned away. */
function noteDone(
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

/** Null before anybody has told of any work. */
export function deliveryOf({ byGroup }: Deliveries, groupId: string): DeliveryView | null {
  const sum = { processed: 0, repeated: 0, skipped: 0 };
  for (const { processed, repeated, skipped } of byGroup.get(groupId)?.values() ?? []) {
    sum.processed += processed;
    sum.repeated += repeated;
    sum.skipped += skipped;
  }
  return sum.processed === 0 ? null : sum;
}
