import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { isSimple, showsPartitions } from '../../../app/store/selectors.ts';
import { lazyComponent } from '../../components/lazy-component.tsx';

export const DetailedStage = lazyComponent(async () => (await import('../detailed/DetailedStage.tsx')).DetailedStage);
export const PartitionsStage = lazyComponent(
  async () => (await import('../partitions/PartitionsStage.tsx')).PartitionsStage,
);

/** Loads the stage that the page opens with, so that it is drawn as soon as the first view arrives. */
export async function loadShownStage(state: PlaygroundState): Promise<void> {
  if (showsPartitions(state)) await PartitionsStage.load();
  else if (!isSimple(state)) await DetailedStage.load();
}

export const NetworkStage = lazyComponent(async () => (await import('../network/NetworkStage.tsx')).NetworkStage);

export const LogStage = lazyComponent(async () => (await import('../log/LogStage.tsx')).LogStage);
