import type { ComponentType } from 'react';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { shownDisk } from '../../../app/store/shown-disk.ts';
import { drawnSender, shownSender } from '../../../app/store/shown-producer.ts';
import type { Level } from '../../../scenario/links/view-state.ts';
import { lazyComponent } from '../../components/lazy-component.tsx';
import type { DrawingProps } from '../shared/drawing-props.ts';
import { clusterStoryWatch } from '../cluster/story-watch.ts';
import {
  controllersStoryWatch,
  diskStoryWatch,
  ofFocus,
  partitionsStoryWatch,
  producerStoryWatch,
  replicasStoryWatch,
  type LevelWatch,
} from './story-watches.ts';
import { SimpleStage } from '../simple/SimpleStage.tsx';

/** Everything that differs between the levels of the stage. */
export interface LevelDeclaration {
  /** Draws the level. Its root element has the attribute `data-drawing`, by which an export finds it. */
  readonly Drawing: ComponentType<DrawingProps> & { readonly load?: () => Promise<void> };
  /** What the menu beside the tabs chooses. */
  readonly subject: 'topics' | 'topic' | 'partition' | 'replica' | 'producer' | 'controlPlane';
  /** Returns the story that the projection derives for the level, or null if it needs a partition and has none. */
  readonly storyWatch: (state: PlaygroundState) => LevelWatch | null;
  /** Returns whether the records that the drawing asked for have arrived. */
  readonly hasRecords: (state: PlaygroundState) => boolean;
}

export const ClusterStage = lazyComponent(async () => (await import('../cluster/ClusterStage.tsx')).ClusterStage);
export const PartitionsStage = lazyComponent(
  async () => (await import('../partitions/PartitionsStage.tsx')).PartitionsStage,
);
export const DiskStage = lazyComponent(async () => (await import('../disk/DiskStage.tsx')).DiskStage);
export const ProducerStage = lazyComponent(async () => (await import('../producer/ProducerStage.tsx')).ProducerStage);
export const ControllersStage = lazyComponent(
  async () => (await import('../controllers/ControllersStage.tsx')).ControllersStage,
);

export const LEVEL_DECLARATIONS: Readonly<Record<Level, LevelDeclaration>> = {
  cluster: { Drawing: ClusterStage, subject: 'topics', storyWatch: ofFocus(clusterStoryWatch), hasRecords: () => true },
  partitions: {
    Drawing: PartitionsStage,
    subject: 'topic',
    storyWatch: ofFocus(partitionsStoryWatch),
    hasRecords: ({ focus }) => focus?.lanes !== undefined,
  },
  replicas: {
    Drawing: SimpleStage,
    subject: 'partition',
    storyWatch: ofFocus(replicasStoryWatch),
    hasRecords: ({ focus }) => focus !== null,
  },
  disk: {
    Drawing: DiskStage,
    subject: 'replica',
    storyWatch: ofFocus(diskStoryWatch),
    hasRecords: (state) => shownDisk(state) !== null,
  },
  producer: {
    Drawing: ProducerStage,
    subject: 'producer',
    storyWatch: ofFocus(producerStoryWatch),
    hasRecords: (state) => shownSender(state) === null || drawnSender(state) !== null,
  },
  controllers: {
    Drawing: ControllersStage,
    subject: 'controlPlane',
    storyWatch: controllersStoryWatch,
    hasRecords: ({ stageStory }) => stageStory?.controllers !== undefined,
  },
};

/** Loads the drawing that the page opens with, so that it appears as soon as the first view arrives. */
export async function loadShownLevel({ uiState, preferences }: PlaygroundState): Promise<void> {
  await LEVEL_DECLARATIONS[
    preferences.level === 'detailed' && !uiState.isLevelChosen ? 'cluster' : uiState.level
  ].Drawing.load?.();
}
