import type { BrokerId } from '../../engine/kernel/units.ts';
import type { View } from '../view.ts';
import { isAtWork } from '../standing.ts';

/** The brokers that ZooKeeper has; while it says nothing, those whose process runs. */
export function aliveBrokers({ truth, brokers }: Pick<View, 'truth' | 'brokers'>): readonly BrokerId[] {
  return truth.known
    ? truth.liveBrokers
    : brokers.flatMap((broker) => (isAtWork(broker.process) ? [broker.brokerId] : []));
}
