import { dockOf, dockPanel } from '../../../app/store/panels.ts';
import { DOCKS, type PanelName } from '../../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { MenuButton } from '../../components/MenuButton.tsx';
import { panelText } from './panel-text.ts';

const ICONS = { right: 'panel', below: 'panelBelow', full: 'panelFull' } as const;

/** The menu that selects a panel's dock. */
export function DockMenu({ panel }: { readonly panel: PanelName }) {
  const { playground } = usePage();
  const strings = useStrings();
  const dock = usePlayground((state) =>
    panel === 'flow' && state.uiState.view === 'flow' ? 'full' : dockOf(state.uiState, panel),
  );
  return (
    <MenuButton
      className="btn icon ghost small"
      label={strings.panels.dock(panelText(strings, panel))}
      choices={DOCKS.map((id) => ({ id, icon: ICONS[id], text: strings.panels.docks[id], isChosen: id === dock }))}
      onChoose={(to) => dockPanel(playground.store, panel, to)}
    >
      <Icon name={ICONS[dock]} size={14} />
    </MenuButton>
  );
}
