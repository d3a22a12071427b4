import type { Playground } from '../../app/playground.ts';
import { showPanel } from '../../app/store/panels.ts';
import { isInvestigating } from '../../app/store/selectors.ts';
import { PANEL_TABS } from '../../scenario/links/view-state.ts';
import { leave } from '../actions/navigation.ts';
import { isAvailable, type PageAction } from '../actions/page-action.ts';
import { PAGE_ACTIONS } from '../actions/page-actions.ts';

/** The keys 1 to 9 open the parts of the Inspector that were the side panels of earlier releases. */
const PANEL_ACTIONS = PANEL_TABS.slice(0, 9).map((panel, i): PageAction => ({
  icon: 'panel',
  label: ({ shortcuts }) => shortcuts.panels,
  key: String(i + 1),
  press: ({ store }) => showPanel(store, panel),
}));

const FIELDS = 'input, select, textarea, [contenteditable]';
const POPUPS = '[role="menu"], [role="dialog"]';
const CONTROLS = `${FIELDS}, button, a, summary, [role="button"]`;

/** Runs a key's action, unless the focused element or an open dialog takes the key. */
export function handleKey(playground: Playground, event: KeyboardEvent, isFullPage: boolean): void {
  if (event.defaultPrevented || event.isComposing) return;
  const state = playground.store.getState();
  const { can } = playground.session;
  const { target } = event;
  const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null;
  const isTaken = state.uiState.dialog !== null || isIn(`${event.key === ' ' ? CONTROLS : FIELDS}, ${POPUPS}`);
  if (event.key === 'Escape') {
    // A component that has closed itself on this key has left the document.
    const hasClosed = target instanceof Element && !target.isConnected;
    if (!isTaken && !hasClosed && !event.repeat && !isInvestigating(state)) leave(playground, isFullPage);
    return;
  }
  const action = [...Object.values<PageAction>(PAGE_ACTIONS), ...PANEL_ACTIONS].find(
    ({ key }) => key !== undefined && isPressed(key, event),
  );
  if (action === undefined || !isAvailable(action, state, can) || (!isFullPage && action.alsoIn !== 'embed')) return;
  if (isTaken && action !== PAGE_ACTIONS.palette) return;
  event.preventDefault();
  if (action.isOff?.(state, can) !== true) action.press(playground);
}

/** Shift matters only with `Mod`, because whether `?` needs it depends on the keyboard layout. */
function isPressed(written: string, { key, ctrlKey, metaKey, altKey, shiftKey }: KeyboardEvent): boolean {
  const parts = written.split('+');
  const wanted = parts.at(-1) ?? '';
  if (altKey || (ctrlKey || metaKey) !== parts.includes('Mod')) return false;
  if (parts.includes('Mod') && shiftKey !== parts.includes('Shift')) return false;
  return key.toLowerCase() === wanted.toLowerCase();
}
