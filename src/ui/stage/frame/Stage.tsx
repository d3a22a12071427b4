import { useRef } from 'react';
import { useSize } from '../../interactions/use-size.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { focusPartition, isAwaitingFirstView, showsNetwork, showsPlainLogs } from '../../../app/store/selectors.ts';
import { useFocusSubscription } from './use-focus-view.ts';
import { SubjectOnStage } from './LevelBar.tsx';
import { StageAnnouncer } from './StageAnnouncer.tsx';
import { StageSkeleton } from './StageSkeleton.tsx';
import { LEVEL_DECLARATIONS } from './levels.ts';
import { NetworkStage, LogStage } from './lazy-chunks.ts';
import { useStorySubscription } from './use-story.ts';
import { currentPaceSegment } from '../../../app/store/auto-pace.ts';
import type { Level } from '../../../scenario/links/view-state.ts';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';

/** Draws the chosen level. A container network and the first lessons have drawings of their own. */
export function Stage({ isEmbedded = false }: { readonly isEmbedded?: boolean }) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const isLoading = usePlayground(isAwaitingFirstView);
  const { Drawing } = LEVEL_DECLARATIONS[usePlayground(drawnLevel)];
  const hasNetwork = usePlayground(showsNetwork);
  const hasPlainLogs = usePlayground(showsPlainLogs);
  const isHurrying = usePlayground((state) => currentPaceSegment(state)?.isWait === true);
  const isBusy = usePlayground(awaitsRecords);
  useFocusSubscription();
  useStorySubscription();
  return (
    <div ref={frame} className={isHurrying ? 'stage-frame hurrying' : 'stage-frame'} aria-busy={isBusy}>
      <StageAnnouncer />
      {size === null || size.width < 60 || size.height < 60 ? null : isLoading ? (
        <StageSkeleton size={size} />
      ) : hasNetwork ? (
        <NetworkStage width={size.width} />
      ) : hasPlainLogs ? (
        <LogStage />
      ) : (
        <Drawing size={size} isEmbedded={isEmbedded} subject={<SubjectOnStage />} />
      )}
    </div>
  );
}

/** Without a topic there are no partitions to draw, and Replicas offers to create one. */
function drawnLevel(state: PlaygroundState): Level {
  const { level } = state.uiState;
  return (level === 'partitions' || level === 'disk') && focusPartition(state) === null ? 'replicas' : level;
}

/** Returns whether the stage is still waiting for the records and messages that it has asked for. */
function awaitsRecords(state: PlaygroundState): boolean {
  if (focusPartition(state) === null && state.uiState.level !== 'controllers') return false;
  if (showsNetwork(state) && state.uiState.level === 'controllers') return state.stageStory === null;
  return state.stageStory === null || !LEVEL_DECLARATIONS[state.uiState.level].hasRecords(state);
}
