import type { TopicPartition } from '../../kernel/partition-name.ts';

/** Tracks the partitions moved between members so far (AbstractStickyAssignor.PartitionMovements). */
export interface Movements {
  readonly byPartition: Map<TopicPartition, Movement>;
}

export interface Movement {
  readonly from: string;
  readonly to: string;
}

export function newMovements(): Movements {
  return { byPartition: new Map() };
}

/** Returns the partition to move, preferring one of the same topic that previously moved in the opposite direction. */
export function partitionToMove(
  movements: Movements,
  partition: TopicPartition,
  { from, to }: Movement,
): TopicPartition {
  const origin = movements.byPartition.get(partition)?.from ?? from;
  let found = partition;
  for (const [other, moved] of movements.byPartition) {
    if (other.topic !== partition.topic || moved.from !== to || moved.to !== origin) continue;
    if (found === partition || other.partition < found.partition) found = other;
  }
  return found;
}

/** Records a movement. A partition that returns to its original owner counts as not moved. */
export function recordMovement({ byPartition }: Movements, partition: TopicPartition, { from, to }: Movement): void {
  const origin = byPartition.get(partition)?.from ?? from;
  byPartition.delete(partition);
  if (origin !== to) byPartition.set(partition, { from: origin, to });
}
