import { useRef } from 'react';
import { useSize } from '../../interactions/use-size.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import {
  focusPartition,
  isAwaitingFirstView,
  showsPartitions,
  showsNetwork,
  showsPlainLogs,
} from '../../../app/store/selectors.ts';
import { useFocusSubscription } from './use-focus-view.ts';
import { StageAnnouncer } from './StageAnnouncer.tsx';
import { StageSkeleton } from './StageSkeleton.tsx';
import { SimpleStage } from '../simple/SimpleStage.tsx';
import { simpleFormOf } from '../../layout/simple-layout.ts';
import { DetailedStage, PartitionsStage, NetworkStage, LogStage } from './lazy-chunks.ts';
import { useStorySubscription } from './use-story.ts';
import { currentPaceSegment } from '../../../app/store/auto-pace.ts';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';

/**
 * Draws the cluster: the control plane, the brokers with their tanks, the clients at the sides, and the messages between
 * them. Simple shows one topic or one partition, and Detailed shows everything.
 */
export function Stage({ isEmbedded = false }: { readonly isEmbedded?: boolean }) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const isLoading = usePlayground(isAwaitingFirstView);
  const level = usePlayground((state) => state.uiState.level);
  const topic = usePlayground((state) => (showsPartitions(state) ? focusPartition(state)?.topic : undefined));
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
      ) : topic !== undefined ? (
        <PartitionsStage topic={topic} size={size} isEmbedded={isEmbedded} />
      ) : level === 'simple' ? (
        <SimpleStage form={simpleFormOf(size.width)} />
      ) : (
        <DetailedStage frame={size} />
      )}
    </div>
  );
}

/** Returns whether Simple is still waiting for the records and messages that it has asked for. */
function awaitsRecords(state: PlaygroundState): boolean {
  if (state.uiState.level !== 'simple' || focusPartition(state) === null) return false;
  return (
    state.stageStory === null || (showsPartitions(state) ? state.focus?.lanes === undefined : state.focus === null)
  );
}
