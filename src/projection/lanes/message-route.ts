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
  /** Whether the log now has another record at the message's offset. */
  readonly isLost: boolean;
}

export function messageRouteOf(view: View, focus: FocusView | null): MessageRoute | null {
  const message = focus?.message ?? null;
  if (message === null) return null;
  const { journey, key, topic, client } = message;
  const logs = (focus?.lanes?.logs ?? []).filter((log) => parsePartitionName(log.key).topic === topic);
  // While the producer retries, only the log shows where the record is.
  const stored = logs.flatMap((log) =>
    log.records.filter((one) => one.isMine && one.key === key).map(({ offset }) => ({ key: log.key, offset })),
  )[0];
  const place = journey.offset === null ? (stored ?? journey) : journey;
  const partition = place.key === null ? null : parsePartitionName(place.key).partition;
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
  const isLost = logs.some(
    (log) => log.key === place.key && log.records.some(({ offset, isMine }) => offset === place.offset && !isMine),
  );
  return { partition, offset: place.offset, reason: reason(), partitionCount, hashed, isLost };
}
