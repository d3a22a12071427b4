import { plainName } from '../../engine/invariants/topic-identities.ts';
import type { InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { withoutDeletedTopics } from '../losses.ts';
import type { PartitionKey } from '../view.ts';
import { hostOfBroker, keyOf, type ExplanationContext } from './explanation-context.ts';
import type { LossEvent } from './why-view.ts';

/**
 * The records that one leader was missing, between its election or process start and the next one. A deposed leader
 * that keeps acknowledging extends the range batch by batch.
 */
export interface LostRange extends LossEvent {
  readonly offset: Offset;
  /** The exclusive end of the range. Offsets inside it may include records that were never acknowledged. */
  readonly end: Offset;
  /** When the record at `offset` was found to be lost. */
  readonly foundUs: InstantUs;
  /** Whether the leader restarted and continued in the same epoch. */
  readonly isAfterStart: boolean;
}

/** Groups a partition's lost records (`View.losses`) into ranges, in chronological order. */
export function lostRanges(context: ExplanationContext, key: PartitionKey): readonly LostRange[] {
  const lost = withoutDeletedTopics(context.lost, context.view.events).filter(
    ({ partition }) => plainName(partition) === key,
  );
  const beginnings = leadershipStarts(context, key);
  const ranges = new Map<TraceRecord | undefined, LostRange>();
  for (const { at, fromOffset: offset, recordCount } of lost.toSorted((a, b) => a.at.atUs - b.at.atUs)) {
    const began = beginnings.findLast(({ id }) => id.atUs <= at.atUs);
    const isAfterStart = began?.event.type === 'ProcessStarting';
    const before = ranges.get(began) ?? {
      atUs: at.atUs,
      recordCount: 0,
      offset,
      end: offset,
      foundUs: at.atUs,
      isAfterStart,
    };
    ranges.set(began, {
      ...before,
      ...(offset < before.offset ? { offset, foundUs: at.atUs } : {}),
      end: Math.max(before.end, offset + recordCount),
      recordCount: before.recordCount + recordCount,
    });
  }
  return [...ranges.values()];
}

/** Returns the partition's elections and the process starts of the broker that was leader at the time. */
function leadershipStarts(context: ExplanationContext, key: PartitionKey): readonly TraceRecord[] {
  let leader: string | null = null;
  return context.notableEvents.filter(({ event, host }) => {
    if (event.type !== 'LeaderElected' || keyOf(event) !== key)
      return event.type === 'ProcessStarting' && host === leader;
    leader = hostOfBroker(context, event.leader);
    return leader !== null;
  });
}
