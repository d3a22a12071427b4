import type { BrokerId } from '../../engine/kernel/units.ts';
import { brokerById, replicaOn } from '../lookup.ts';
import type { PartitionView, View } from '../view.ts';
import { diagnose } from './diagnose.ts';

/**
 * Returns the assigned replicas in the ISR that Cluster draws and the narrator reports. A working leader learns of a change
 * after the controller, so it is that leader's. It is the controller's without one, and after a reassignment that the leader
 * has yet to learn of, because Cluster already draws the new replicas.
 */
export function knownIsrOf(view: View, partition: PartitionView): readonly BrokerId[] {
  const { key, leader, replicas, isr } = partition;
  const isAssigned = (id: BrokerId): boolean => replicas.includes(id);
  const own = replicaOn(brokerById(view, leader), key)?.isr ?? isr;
  const isSame = own.length === isr.length && own.every((id) => isr.includes(id));
  if (!isSame && own.every(isAssigned) && diagnose(partition, view).kind !== 'unavailable') return own;
  // In ZooKeeper mode, the controller writes the assignment and the ISR one after the other.
  return isr.every(isAssigned) ? isr : isr.filter(isAssigned);
}
