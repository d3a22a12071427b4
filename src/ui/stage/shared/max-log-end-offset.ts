import type { BrokerView } from '../../../projection/view.ts';

/** Returns the highest log end offset of all replicas of a partition, whose tanks show the same offset range. */
export function maxLogEndOffset(brokers: readonly BrokerView[], key: string): number {
  return brokers.reduce(
    (end, broker) => Math.max(end, broker.replicas.find((row) => row.key === key)?.logEndOffset ?? 0),
    0,
  );
}
