import { javaHashCode, kafkaAbs } from '../../engine/protocol/murmur2.ts';
import type { PartitionView, View } from '../view.ts';

/** Returns the partition that stores a group's offsets. It is known even while none of its replicas can be read. */
export function offsetsPartitionOf({ partitions }: View, groupId: string): PartitionView | undefined {
  const all = partitions.filter(({ topic }) => topic === '__consumer_offsets');
  return all.find(({ partition }) => partition === kafkaAbs(javaHashCode(groupId)) % all.length);
}
