import { useMemo, useRef, type KeyboardEvent } from 'react';
import { dockOf, openPanels } from '../../../app/store/panels.ts';
import type { PanelName } from '../../../app/store/playground-store.ts';
import { usePlayground, useWords } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { MenuButton } from '../../components/MenuButton.tsx';
import { measure } from '../../interactions/measure.ts';
import { useSize } from '../../interactions/use-size.ts';
import { DockMenu } from './DockMenu.tsx';
import { fittingTabs } from './fitting-tabs.ts';
import { panelText } from './panel-text.ts';
import { PANEL_ORDER, useOpenPanel } from './use-docking.ts';

const TAB = { size: 12.5, bold: true };
/** At both sides of its word. */
const TAB_PADDING = 17;
const CHEVRON = 15;

/** All panels by name in one row; those without room stand under More. Those that stand below the stage are no tabs: a press opens them there. */
export function PanelStrip({ id, isCovered }: { readonly id: string; readonly isCovered: boolean }) {
  const words = useWords();
  const row = useRef<HTMLDivElement>(null);
  const size = useSize(row);
  const docking = usePlayground((state) => state.look.docking);
  const isLow = usePlayground((state) => state.look.isLow);
  const open = usePlayground((state) => openPanels(state.look).beside);
  const lower = usePlayground((state) => openPanels(state.look).lower);
  const openPanel = useOpenPanel();
  const all = useMemo(() => {
    const isTab = (name: PanelName): boolean => dockOf({ docking, isLow }, name) === 'right';
    return [...PANEL_ORDER.filter(isTab), ...PANEL_ORDER.filter((name) => !isTab(name))];
  }, [docking, isLow]);
  const widths = useMemo(() => all.map((name) => measure(panelText(words, name), TAB) + TAB_PADDING), [all, words]);
  const more = measure(words.panels.more, TAB) + TAB_PADDING + CHEVRON;
  const width = size === null || size.width === 0 ? Infinity : size.width;
  const shown = fittingTabs(widths, { width, more, open: all.indexOf(open) }).flatMap((i) => all[i] ?? []);
  const tabs = shown.filter((name) => dockOf({ docking, isLow }, name) === 'right');
  const hidden = all.filter((name) => !shown.includes(name));
  const onKeyDown = (event: KeyboardEvent): void => {
    const at = tabs.findIndex((name) => document.getElementById(`${id}-${name}`) === document.activeElement);
    const places: Readonly<Record<string, number>> = {
      ArrowRight: at + 1,
      ArrowLeft: at - 1,
      Home: 0,
      End: tabs.length - 1,
    };
    const place = places[event.key];
    const next = place === undefined ? undefined : tabs[(place + tabs.length) % tabs.length];
    if (next === undefined) return;
    event.preventDefault();
    openPanel(next);
    document.getElementById(`${id}-${next}`)?.focus();
  };
  return (
    <div className="tabs">
      <div ref={row} className="tab-row">
        <div role="tablist" aria-label={words.panels.list} onKeyDown={onKeyDown}>
          {tabs.map((name) => (
            <button
              key={name}
              type="button"
              role="tab"
              id={`${id}-${name}`}
              aria-selected={name === open && !isCovered}
              aria-controls={name === open && !isCovered ? `${id}-panel` : undefined}
              tabIndex={name === open ? 0 : -1}
              onClick={() => openPanel(name)}
            >
              {panelText(words, name)}
            </button>
          ))}
        </div>
        {shown
          .filter((name) => !tabs.includes(name))
          .map((name) => (
            <button
              key={name}
              type="button"
              aria-pressed={name === lower}
              title={words.panels.opensBelow}
              onClick={() => openPanel(name)}
            >
              {panelText(words, name)}
            </button>
          ))}
        {hidden.length === 0 ? null : (
          <MenuButton
            className="tab-more"
            choices={hidden.map((name) => ({ id: name, text: panelText(words, name), isChosen: name === lower }))}
            onChoose={openPanel}
          >
            {words.panels.more}
            <Icon name="chevronDown" size={10} />
          </MenuButton>
        )}
      </div>
      <DockMenu panel={open} />
    </div>
  );
}
