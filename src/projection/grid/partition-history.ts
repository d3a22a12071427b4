import { partitionName } from '../../engine/kernel/partition-name.ts';
import type { BrokerId, InstantUs } from '../../engine/kernel/units.ts';
import { memoize } from '../memoize.ts';
import type { EventView, PartitionKey } from '../view.ts';

/** The past events of a partition that its row still draws. */
export interface PartitionHistory {
  /** When its first leader was chosen. */
  readonly createdUs?: InstantUs;
  /** When its latest leader was chosen, and which broker was the leader before. */
  readonly election?: { readonly atUs: InstantUs; readonly leader: BrokerId; readonly previous: BrokerId | null };
  /** The replicas that the latest completed reassignment removed. */
  readonly removal?: { readonly atUs: InstantUs; readonly brokerIds: readonly BrokerId[] };
  /** Every replica that the reassignment in progress has involved. */
  readonly moving?: readonly BrokerId[];
}

export const historiesOf = memoize((events: readonly EventView[]): ReadonlyMap<PartitionKey, PartitionHistory> => {
  const histories = new Map<PartitionKey, PartitionHistory>();
  for (const { atUs, event } of events) {
    if (
      event.type !== 'LeaderElected' &&
      event.type !== 'ReassignmentStarted' &&
      event.type !== 'ReassignmentCompleted'
    )
      continue;
    const key = partitionName(event.topic, event.partition);
    const isNew = event.type === 'LeaderElected' && event.strategy === 'newPartition';
    const history = isNew ? { createdUs: atUs } : (histories.get(key) ?? {});
    const { election, moving = [] }: PartitionHistory = history;
    if (event.type === 'ReassignmentStarted')
      histories.set(key, { ...history, moving: [...new Set([...moving, ...event.replicas])] });
    else if (event.type === 'ReassignmentCompleted') {
      const brokerIds = moving.filter((id) => !event.replicas.includes(id));
      histories.set(key, { ...history, moving: [], removal: { atUs, brokerIds } });
    } else if (event.leader >= 0)
      histories.set(key, { ...history, election: { atUs, leader: event.leader, previous: election?.leader ?? null } });
  }
  return histories;
});
