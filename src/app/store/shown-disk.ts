import type { ReplicaDiskView } from '../../projection/disk/replica-disk-view.ts';
import type { PartitionView } from '../../projection/view.ts';
import type { PlaygroundState } from './playground-store.ts';
import { focusPartition } from './selectors.ts';

/** Returns the broker whose disk is drawn. The default is the preferred leader, because it stays when the leader fails. */
export function diskBrokerOf(
  { uiState: { chosenBroker } }: Pick<PlaygroundState, 'uiState'>,
  { replicas }: PartitionView,
): number {
  return replicas.find((id) => id === chosenBroker) ?? replicas[0] ?? -1;
}

/** Returns the files that Disk draws, or null until those of its subject have arrived. */
export function shownDisk(state: PlaygroundState): ReplicaDiskView | null {
  const [disk, partition] = [state.stageStory?.disk, focusPartition(state)];
  const isCurrent =
    partition !== null && disk?.key === partition.key && disk.brokerId === diskBrokerOf(state, partition);
  return isCurrent && state.uiState.level === 'disk' ? disk : null;
}
