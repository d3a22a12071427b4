import type { BrokerId } from '../../engine/kernel/units.ts';
import { brokerById, replicaOn } from '../lookup.ts';
import type { PartitionView, View } from '../view.ts';
import { diagnose } from './diagnose.ts';

/**
 * Returns the ISR that the stage draws and the narrator reports. A working leader learns of a change after the controller,
 * so it is that leader's, and otherwise the controller's.
 */
export function knownIsrOf(view: View, partition: PartitionView): readonly BrokerId[] {
  const { key, leader, replicas, isr } = partition;
  const own = replicaOn(brokerById(view, leader), key)?.isr ?? isr;
  const isSame = own.length === isr.length && own.every((id) => isr.includes(id));
  return isSame || diagnose(partition, view).kind === 'unavailable' ? isr : own.filter((id) => replicas.includes(id));
}
