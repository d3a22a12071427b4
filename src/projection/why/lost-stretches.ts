import { plainName } from '../../engine/invariants/own-topics.ts';
import type { InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { stillCounted } from '../losses.ts';
import type { PartitionKey } from '../view.ts';
import { hostOfBroker, keyOf, type Inquiry } from './inquiry.ts';
import type { OneLoss } from './why-view.ts';

/**
 * The records that one leader was missing, between its election or process start and the next one. A deposed leader
 * that keeps acknowledging extends the range batch by batch.
 */
export interface LostStretch extends OneLoss {
  readonly offset: Offset;
  /** The exclusive end of the range. Offsets inside it may include records that were never acknowledged. */
  readonly end: Offset;
  /** When the record at `offset` was found to be lost. */
  readonly foundUs: InstantUs;
  /** Whether the leader restarted and continued in the same epoch. */
  readonly isAfterStart: boolean;
}

/** Groups a partition's lost records (`View.losses`) into ranges, in chronological order. */
export function lostStretches(inquiry: Inquiry, key: PartitionKey): readonly LostStretch[] {
  const lost = stillCounted(inquiry.lost, inquiry.view.events).filter(({ partition }) => plainName(partition) === key);
  const beginnings = beginningsOf(inquiry, key);
  const stretches = new Map<TraceRecord | undefined, LostStretch>();
  for (const { at, fromOffset: offset, recordCount } of lost.toSorted((a, b) => a.at.atUs - b.at.atUs)) {
    const began = beginnings.findLast(({ id }) => id.atUs <= at.atUs);
    const isAfterStart = began?.event.type === 'ProcessStarting';
    const before = stretches.get(began) ?? {
      atUs: at.atUs,
      recordCount: 0,
      offset,
      end: offset,
      foundUs: at.atUs,
      isAfterStart,
    };
    stretches.set(began, {
      ...before,
      ...(offset < before.offset ? { offset, foundUs: at.atUs } : {}),
      end: Math.max(before.end, offset + recordCount),
      recordCount: before.recordCount + recordCount,
    });
  }
  return [...stretches.values()];
}

/** Returns the partition's elections and the process starts of the broker that was leader at the time. */
function beginningsOf(inquiry: Inquiry, key: PartitionKey): readonly TraceRecord[] {
  let leader: string | null = null;
  return inquiry.told.filter(({ event, host }) => {
    if (event.type !== 'LeaderElected' || keyOf(event) !== key)
      return event.type === 'ProcessStarting' && host === leader;
    leader = hostOfBroker(inquiry, event.leader);
    return leader !== null;
  });
}
