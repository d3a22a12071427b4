import { partitionForKey } from '../../engine/protocol/murmur2.ts';
import type { FocusView } from '../focus/focus-view.ts';
import type { View } from '../view.ts';
import { parsePartitionName } from '../../engine/kernel/partition-name.ts';

/** Where the user's message went, and why. */
export interface MessageRoute {
  readonly partition: number | null;
  readonly offset: number | null;
  /**
   * With `fewerPartitions`, the producer hashed the key over fewer partitions than the topic had. With `none`, there is
   * nothing to explain, because the topic has one partition or has grown since.
   */
  readonly reason: 'none' | 'chosen' | 'noKey' | 'ignoresKey' | 'hash' | 'fewerPartitions';
  readonly partitionCount: number;
  /** The partition of the key among all the partitions that the topic has now. */
  readonly hashed: number;
  /** Whether the latest leader lacks the message, and nothing will send it again. */
  readonly isLost: boolean;
}

export function messageRouteOf(view: View, focus: FocusView | null): MessageRoute | null {
  const message = focus?.message ?? null;
  if (message === null) return null;
  const { journey, delivery, key, topic, client } = message;
  const partition = journey.key === null ? null : parsePartitionName(journey.key).partition;
  const partitionCount = view.topics.find((row) => row.topic === topic)?.partitionCount ?? 1;
  const hashed = partitionForKey(new TextEncoder().encode(key ?? ''), partitionCount);
  const configs = view.configs.clients.find(({ name }) => name === client)?.configs ?? {};
  const reason = (): MessageRoute['reason'] => {
    if (partitionCount === 1 || (focus?.lanes?.grownUs[topic] ?? 0) > message.atUs) return 'none';
    if (message.partition !== null) return 'chosen';
    if (key === null) return 'noKey';
    if (configs['partitioner.class'] !== undefined || configs['partitioner.ignore.keys'] === 'true')
      return 'ignoresKey';
    return (partition ?? hashed) === hashed ? 'hash' : 'fewerPartitions';
  };
  const isLost = delivery.fate.kind === 'lost';
  return { partition, offset: journey.offset, reason: reason(), partitionCount, hashed, isLost };
}
