import { Tabs } from '@base-ui/react/tabs';
import { useMemo, useRef } from 'react';
import { dockOf, openPanels, closeSidePanel, hasPanel } from '../../../app/store/panels.ts';
import type { PanelName } from '../../../app/store/playground-store.ts';
import { usePlayground, useStrings, usePage } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { MenuButton } from '../../components/MenuButton.tsx';
import { measure } from '../../interactions/measure.ts';
import { useSize } from '../../interactions/use-size.ts';
import { DockMenu } from './DockMenu.tsx';
import { fittingTabs } from './fitting-tabs.ts';
import { panelText } from './panel-text.ts';
import { PANEL_ORDER, useOpenPanel } from './use-docking.ts';
import { IconButton } from '../../components/IconButton.tsx';

const TAB = { size: 12.5, bold: true };
/** The total horizontal padding of a tab. */
const TAB_PADDING = 17;
const CHEVRON = 15;

/**
 * Shows the panel tabs in one row, with any overflow under More. Panels docked below the stage are buttons instead of
 * tabs.
 */
export function PanelStrip({ isCovered }: { readonly isCovered: boolean }) {
  const strings = useStrings();
  const row = useRef<HTMLDivElement>(null);
  const size = useSize(row);
  const docking = usePlayground((state) => state.uiState.docking);
  const isShortViewport = usePlayground((state) => state.uiState.isShortViewport);
  const open = usePlayground((state) => openPanels(state.uiState).beside);
  const lower = usePlayground((state) => openPanels(state.uiState).lower);
  const openPanel = useOpenPanel();
  const { store } = usePage().playground;
  // Detailed has a toggle in the header instead.
  const canClose = true as boolean;
  const mode = usePlayground((state) => state.view.run.mode);
  const all = useMemo(() => {
    const panels = PANEL_ORDER.filter((name) => hasPanel(mode, name));
    const isTab = (name: PanelName): boolean => dockOf({ docking, isShortViewport }, name) === 'right';
    return [...panels.filter(isTab), ...panels.filter((name) => !isTab(name))];
  }, [docking, isShortViewport, mode]);
  const widths = useMemo(() => all.map((name) => measure(panelText(strings, name), TAB) + TAB_PADDING), [all, strings]);
  const more = measure(strings.panels.more, TAB) + TAB_PADDING + CHEVRON;
  const width = size === null || size.width === 0 ? Infinity : size.width;
  const shown = fittingTabs(widths, { width, more, open: all.indexOf(open) }).flatMap((i) => all[i] ?? []);
  const tabs = shown.filter((name) => dockOf({ docking, isShortViewport }, name) === 'right');
  const hidden = all.filter((name) => !shown.includes(name));
  return (
    <div className="tabs">
      <div ref={row} className="tab-row">
        <Tabs.List aria-label={strings.panels.list} activateOnFocus>
          {tabs.map((name) => (
            <Tabs.Tab
              key={name}
              value={name}
              aria-selected={name === open && !isCovered}
              onClick={() => (isCovered ? openPanel(name) : undefined)}
            >
              {panelText(strings, name)}
            </Tabs.Tab>
          ))}
        </Tabs.List>
        {shown
          .filter((name) => !tabs.includes(name))
          .map((name) => (
            <button
              key={name}
              type="button"
              aria-pressed={name === lower}
              title={strings.panels.opensBelow}
              onClick={() => openPanel(name)}
            >
              {panelText(strings, name)}
            </button>
          ))}
        {hidden.length === 0 ? null : (
          <MenuButton
            className="tab-more"
            choices={hidden.map((name) => ({ id: name, text: panelText(strings, name), isChosen: name === lower }))}
            onChoose={openPanel}
          >
            {strings.panels.more}
            <Icon name="chevronDown" size={10} />
          </MenuButton>
        )}
      </div>
      <DockMenu panel={open} />
      {canClose ? (
        <IconButton
          icon="cross"
          size="small"
          className="ghost"
          label={strings.header.closePanel}
          onPress={() => closeSidePanel(store)}
        />
      ) : null}
    </div>
  );
}
