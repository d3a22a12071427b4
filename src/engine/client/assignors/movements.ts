import type { TopicPartition } from './assignor.ts';

/** Which partitions have gone from whom to whom so far (AbstractStickyAssignor.PartitionMovements). */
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

/** The partition to move in place of this one: one of its topic that went the other way before, if there is any. */
export function movementInstead(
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

/** One that comes back to where it began has not moved. */
export function noteMovement({ byPartition }: Movements, partition: TopicPartition, { from, to }: Movement): void {
  const origin = byPartition.get(partition)?.from ?? from;
  byPartition.delete(partition);
  if (origin !== to) byPartition.set(partition, { from: origin, to });
}
