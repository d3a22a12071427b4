import type { BrokerId } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import { deletionOf } from '../diagnosis/diagnose.ts';
import { hasQuorum, type PartitionView, type View } from '../view.ts';

export type MoveRefusal = 'hasReplica' | 'notLive' | 'isLeaving' | 'isDeleting' | 'noQuorum';

/**
 * Returns the reassignment that moves one replica to another broker, or why it cannot move. The new replica takes the
 * old one's place in the list, so a preferred leader stays the preferred leader.
 */
export function moveOf(view: View, partition: PartitionView, from: BrokerId, to: BrokerId): Command | MoveRefusal {
  const target = partition.replicas.filter((id) => !partition.removing.includes(id));
  if (deletionOf(partition, view) !== null) return 'isDeleting';
  if (!target.includes(from)) return 'isLeaving';
  if (target.includes(to)) return 'hasReplica';
  if (!hasQuorum(view.quorum)) return 'noQuorum';
  if (!view.metadata.liveBrokers.includes(to)) return 'notLive';
  return {
    type: 'alterPartitionReassignments',
    topic: partition.topic,
    partition: partition.partition,
    replicas: target.map((id) => (id === from ? to : id)),
  };
}
