import { Tabs } from '@base-ui/react/tabs';
import { openPanels } from '../../../app/store/panels.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { WhyPanel } from './parts.ts';
import { PanelContent } from './PanelContent.tsx';
import { PanelSplitter } from './PanelSplitter.tsx';
import { PanelStrip } from './PanelStrip.tsx';
import { useIsPanelOpen, useOpenPanel } from './use-docking.ts';

/** The side panel and its tabs. Only the open panel is rendered, and an open explanation replaces it. */
export function Inspector() {
  const strings = useStrings();
  const openPanel = useOpenPanel();
  const panel = usePlayground((state) => openPanels(state.uiState).beside);
  const isAsked = usePlayground((state) => state.why !== null);
  const width = usePlayground((state) => state.uiState.docking.width);
  if (!useIsPanelOpen()) return null;
  return (
    <Tabs.Root
      render={<aside />}
      value={panel}
      onValueChange={openPanel}
      className="side"
      aria-label={strings.panel.label}
      style={width === null ? undefined : { width }}
    >
      <PanelSplitter of="width" />
      <PanelStrip isCovered={isAsked} />
      {isAsked ? (
        <WhyPanel />
      ) : (
        <Tabs.Panel key={panel} value={panel} className="tab-panel">
          <PanelContent panel={panel} />
        </Tabs.Panel>
      )}
    </Tabs.Root>
  );
}
