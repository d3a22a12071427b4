import { memo, useRef } from 'react';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSize } from '../../interactions/use-size.ts';
import type { DrawingProps } from '../shared/drawing-props.ts';
import { FailoverComparison } from './FailoverComparison.tsx';
import { RaftScene } from './raft/RaftScene.tsx';
import { EnsembleScene } from './zookeeper/EnsembleScene.tsx';
import '../../theme/close-ups.css';
import '../../theme/controllers-stage.css';
import '../../theme/controllers-raft.css';
import '../../theme/controllers-zookeeper.css';

/** Draws the inside of the control plane, or the comparison of its failovers. */
export const ControllersStage = memo(function ControllersStage({ isEmbedded, subject }: DrawingProps) {
  const strings = usePanelStrings().controllers;
  const area = useRef<HTMLDivElement>(null);
  const size = useSize(area);
  const isComparing = usePlayground(({ uiState }) => uiState.comparesFailovers);
  // The story of another run can outlast its view by a frame.
  const inside = usePlayground(({ stageStory, view }) =>
    stageStory?.controllers?.mode === view.run.mode ? stageStory.controllers : null,
  );
  return (
    <section className="controllers-stage" aria-label={strings.label} data-drawing>
      <div className="controllers-subject">{subject}</div>
      <div ref={area} className="controllers-area">
        {inside === null || size === null ? null : isComparing ? (
          <FailoverComparison />
        ) : inside.mode === 'kraft' ? (
          <RaftScene raft={inside} size={size} isEmbedded={isEmbedded} />
        ) : (
          <EnsembleScene ensemble={inside} size={size} isEmbedded={isEmbedded} />
        )}
      </div>
    </section>
  );
});
