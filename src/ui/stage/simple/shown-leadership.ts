import { isDown } from '../../../projection/leading-replica.ts';
import { brokerById, replicaOn } from '../../../projection/lookup.ts';
import type { BrokerView, PartitionView, View } from '../../../projection/view.ts';

/**
 * Returns the broker whose card holds the waiting requests. An elected broker gets them once it has learned that it is
 * the leader. Until then they stay with its predecessor.
 */
export function shownLeaderOf(view: View, partition: PartitionView): BrokerView | undefined {
  const elected = brokerById(view, partition.leader);
  const own = replicaOn(elected, partition.key);
  if (elected === undefined || isDown(elected) || own?.role === 'leader') return elected;
  const previous = brokerById(view, own?.leader ?? null);
  const isUnaware =
    previous !== undefined && (isDown(previous) || replicaOn(previous, partition.key)?.role === 'leader');
  return isUnaware && partition.replicas.includes(previous.brokerId) ? previous : elected;
}

/** Returns the ISR that the leader knows, or the controller's while there is no running leader. */
export function shownIsrOf(view: View, partition: PartitionView): readonly number[] {
  const leader = [shownLeaderOf(view, partition), brokerById(view, partition.leader)].find(
    (broker) => broker !== undefined && !isDown(broker),
  );
  const known = replicaOn(leader, partition.key)?.isr ?? [];
  return known.length > 0 ? known : partition.isr;
}
