import { closeLower, openPanels } from '../../../app/store/panels.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { PanelContent } from './PanelContent.tsx';
import { DockMenu } from './DockMenu.tsx';
import { PanelSplitter } from './PanelSplitter.tsx';
import { panelText } from './panel-text.ts';

/** The panel below the stage or replacing it. */
export function LowerPanel() {
  const { playground } = usePage();
  const strings = useStrings();
  const panel = usePlayground((state) => openPanels(state.uiState).lower);
  const isFull = usePlayground((state) => openPanels(state.uiState).isFull);
  const height = usePlayground((state) => state.uiState.docking.height);
  if (panel === null) return null;
  const name = panelText(strings, panel);
  return (
    <section
      className={isFull ? 'lower full' : 'lower'}
      aria-label={name}
      style={isFull || height === null ? undefined : { height }}
    >
      {isFull ? null : <PanelSplitter of="height" />}
      <header className="lower-head">
        <h2>{name}</h2>
        <span className="spacer" />
        <DockMenu panel={panel} />
        <IconButton
          icon="cross"
          size="small"
          className="ghost"
          label={strings.panels.close(name)}
          onPress={() => closeLower(playground.store)}
        />
      </header>
      <div key={panel} className={panel === 'flow' || panel === 'files' ? 'lower-body' : 'lower-body scrolls'}>
        <PanelContent panel={panel} />
      </div>
    </section>
  );
}
