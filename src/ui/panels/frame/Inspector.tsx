import { useId } from 'react';
import { openPanels } from '../../../app/store/panels.ts';
import { usePlayground, useWords } from '../../context/playground-context.tsx';
import { WhyPanel } from './parts.ts';
import { PanelContent } from './PanelContent.tsx';
import { PanelEdge } from './PanelEdge.tsx';
import { PanelStrip } from './PanelStrip.tsx';
import { useIsPanelOpen } from './use-docking.ts';

/** The panel beside the stage, and the row of all panels. Only the open one is rendered; the answer to Why? takes its place until it is closed. */
export function Inspector() {
  const words = useWords();
  const id = useId();
  const panel = usePlayground((state) => openPanels(state.look).beside);
  const isAsked = usePlayground((state) => state.why !== null);
  const width = usePlayground((state) => state.look.docking.width);
  if (!useIsPanelOpen()) return null;
  return (
    <aside className="side" aria-label={words.panel.label} style={width === null ? undefined : { width }}>
      <PanelEdge of="width" />
      <PanelStrip id={id} isCovered={isAsked} />
      {isAsked ? (
        <WhyPanel />
      ) : (
        <div
          key={panel}
          className="tab-panel"
          role="tabpanel"
          id={`${id}-panel`}
          aria-labelledby={`${id}-${panel}`}
          tabIndex={0}
        >
          <PanelContent panel={panel} />
        </div>
      )}
    </aside>
  );
}
