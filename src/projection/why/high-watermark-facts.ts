import { minIsrOf } from '../min-isr.ts';
import type { PartitionView, View } from '../view.ts';
import type { HighWatermarkFact } from './why-view.ts';
import { diagnosisOf, type Outage } from '../diagnosis/diagnose.ts';
import { required } from '../../engine/kernel/assert.ts';
import { brokerById, replicaOn } from '../lookup.ts';
import { highWatermarkOf } from '../committed.ts';

/**
 * Returns the facts that determine a partition's high watermark, following Partition.maybeIncrementLeaderHW. The last
 * fact is closest to the root cause.
 */
export function highWatermarkFacts(view: View, partition: PartitionView): readonly HighWatermarkFact[] {
  const { key, leaderEpoch } = partition;
  const diagnosis = diagnosisOf(partition, view);
  if (diagnosis.kind === 'unavailable') return [outageFact(partition, diagnosis)];
  const leaderId = diagnosis.leader;
  const replica = required(replicaOn(brokerById(view, leaderId), key), 'the replica of a working leader');
  // Use the leader's own state, which may lag behind the controller's.
  const { highWatermark, logEndOffset, isr } = replica;
  const committed = highWatermarkOf(view, key);
  const facts: HighWatermarkFact[] =
    committed > highWatermark
      ? [{ type: 'committedEarlier', leader: leaderId, offset: committed, own: highWatermark }]
      : [];
  if (view.run.features.holdsBelowMinIsr !== false && !diagnosis.acceptsWrites)
    return [
      ...facts,
      tooFewInSync({
        count: isr.length,
        needed: diagnosis.minIsr,
        minIsr: replica.minIsr ?? minIsrOf(view, partition),
      }),
    ];
  if (highWatermark >= logEndOffset) return [{ type: 'allCaughtUp', offset: highWatermark }];
  if (facts.length === 0) facts.push({ type: 'lowestLogEnd', isr, offset: highWatermark });
  for (const { brokerId, logEndOffset: known } of replica.followers) {
    // The leader also waits for a caught-up follower outside the ISR, so that it can rejoin.
    if (!isr.includes(brokerId) && known !== highWatermark) continue;
    if (known === null) facts.push({ type: 'notFetched', brokerId, leader: leaderId, leaderEpoch });
    else if (known < logEndOffset) facts.push({ type: 'fetchedUpTo', brokerId, offset: known, logEndOffset });
  }
  return facts;
}

/**
 * Creates the fact for an ISR below the minimum. `needed` is the effective minimum; `minIsr` is the configured one and
 * may exceed the replica count.
 */
export function tooFewInSync({
  count,
  needed,
  minIsr,
}: {
  readonly count: number;
  readonly needed: number;
  readonly minIsr: number;
}): HighWatermarkFact {
  return needed < minIsr
    ? { type: 'underAllReplicas', count, replicaCount: needed, minIsr }
    : { type: 'underMinIsr', count, minIsr };
}

/** Returns the fact that states why a partition has no working leader. */
export function outageFact(partition: PartitionView, { cause, awaits, candidates }: Outage): HighWatermarkFact {
  const { leader, leaderEpoch, isr, elr = [], lastKnownElr = [] } = partition;
  if (cause === 'creating' || leader === null) return { type: 'justCreated' };
  if (cause === 'notNotified') return { type: 'leaderNotNotified', leader, leaderEpoch };
  if (cause !== 'noLeader') return { type: cause, leader };
  if (awaits === 'deletion') return { type: 'beingDeleted' };
  if (candidates.length > 0) return { type: 'electing' };
  return isr.length === 0 ? { type: 'emptyIsr', elr, lastKnownElr } : { type: 'noLeader', isr };
}
