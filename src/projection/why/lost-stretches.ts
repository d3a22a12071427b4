import { plainName } from '../../engine/invariants/own-topics.ts';
import type { InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { stillCounted } from '../losses.ts';
import type { PartitionKey } from '../view.ts';
import { hostOfBroker, keyOf, type Inquiry } from './inquiry.ts';
import type { OneLoss } from './why-view.ts';

/** What one leader lacked, from its election or a start of its process to the next. A deposed one that acknowledges on adds to it batch by batch. */
export interface LostStretch extends OneLoss {
  readonly offset: Offset;
  /** At least so far: offsets in between may be of records that were promised to nobody. */
  readonly end: Offset;
  /** When the record at `offset` was found to be gone. */
  readonly foundUs: InstantUs;
  /** The leader was started again, and went on in the epoch that it had. */
  readonly isAfterStart: boolean;
}

/** All that a partition has lost (`View.losses`), in the order in which it happened. */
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

/** Elections of the partition, and starts of the broker that was its leader then. */
function beginningsOf(inquiry: Inquiry, key: PartitionKey): readonly TraceRecord[] {
  let leader: string | null = null;
  return inquiry.told.filter(({ event, host }) => {
    if (event.type !== 'LeaderElected' || keyOf(event) !== key)
      return event.type === 'ProcessStarting' && host === leader;
    leader = hostOfBroker(inquiry, event.leader);
    return leader !== null;
  });
}
