import type { BrokerId } from '../../engine/kernel/units.ts';
import type { View } from '../view.ts';
import { isServing } from '../leading-replica.ts';

/** Returns the brokers registered in ZooKeeper, or the running brokers if ZooKeeper is unavailable. */
export function aliveBrokers({ metadata, brokers }: Pick<View, 'metadata' | 'brokers'>): readonly BrokerId[] {
  return metadata.known
    ? metadata.liveBrokers
    : brokers.flatMap((broker) => (isServing(broker.process) ? [broker.brokerId] : []));
}
