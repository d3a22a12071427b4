import { setUiState } from '../../../app/store/playground-store.ts';
import { IconButton } from '../../components/IconButton.tsx';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { PanelSplitter } from './PanelSplitter.tsx';
import { FilesPanel } from './parts.ts';

/** Files below the stage, in a viewport that is tall enough for both. */
export function FilesDrawer() {
  const { store } = usePage().playground;
  const strings = useStrings();
  const files = usePlayground(({ uiState }) => (uiState.isShortViewport ? null : uiState.files));
  const height = usePlayground(({ uiState }) => uiState.panelSizes.height);
  if (files === null) return null;
  const name = strings.files.open;
  return (
    <section className="lower" aria-label={name} style={height === null ? undefined : { height }}>
      <PanelSplitter of="height" />
      <header className="lower-head">
        <h2>{name}</h2>
        <span className="spacer" />
        <IconButton
          icon="cross"
          size="small"
          className="ghost"
          label={strings.panels.close(name)}
          onPress={() => setUiState(store, { files: null })}
        />
      </header>
      <div className="lower-body">
        <FilesPanel look={files} isPhone={false} />
      </div>
    </section>
  );
}
