import type { Playground } from '../../app/playground.ts';
import { SPEEDS } from '../../runtime/api/session.ts';
import { ANY_EVENT } from '../../runtime/api/time.ts';
import { openPanels, showPanel, showView } from '../../app/store/panels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import { nextEvent } from '../timeline/playback-actions.ts';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { PANEL_TABS } from '../../scenario/links/view-state.ts';
import type { Dictionary } from '../i18n/en.ts';

export type ShortcutId = keyof Dictionary['shortcuts']['does'];

/** One keyboard shortcut. */
export interface Shortcut {
  readonly id: ShortcutId;
  /** The alternative keys, as `KeyboardEvent.key` names them. `Mod+` is Control, or Command on a Mac. */
  readonly keys: readonly string[];
  /** When the focused element takes the key instead: `typing` in a field, `control` on any control, or `never`. */
  readonly yieldsTo: 'never' | 'typing' | 'control';
  /** Null if the focused component handles the key itself. */
  readonly press: ((playground: Playground, key: string) => void) | null;
  /** True if the shortcut is unavailable in an embedded page. */
  readonly needsFullPage?: boolean;
  /** True if the shortcut has no effect on a served cluster. */
  readonly needsOwnRun?: boolean;
}

/** All shortcuts, used by both the shortcuts dialog and `handleKey`. */
export const SHORTCUTS: readonly Shortcut[] = [
  { id: 'palette', keys: ['Mod+K'], yieldsTo: 'never', press: dialogOpener('palette'), needsFullPage: true },
  { id: 'sheet', keys: ['?'], yieldsTo: 'typing', press: dialogOpener('shortcuts'), needsFullPage: true },
  { id: 'glossary', keys: ['g'], yieldsTo: 'typing', press: dialogOpener('glossary'), needsFullPage: true },
  { id: 'play', keys: [' '], yieldsTo: 'control', press: playOrPause },
  { id: 'next', keys: ['n'], yieldsTo: 'typing', press: nextEvent },
  { id: 'previous', keys: ['p'], yieldsTo: 'typing', press: ({ session }) => session.stepToPreviousEvent(ANY_EVENT) },
  {
    id: 'slower',
    keys: [','],
    yieldsTo: 'typing',
    press: (playground) => changeSpeed(playground, -1),
    needsOwnRun: true,
  },
  {
    id: 'faster',
    keys: ['.'],
    yieldsTo: 'typing',
    press: (playground) => changeSpeed(playground, 1),
    needsOwnRun: true,
  },
  { id: 'undo', keys: ['Mod+Z'], yieldsTo: 'typing', press: ({ session }) => session.undo(), needsOwnRun: true },
  { id: 'redo', keys: ['Mod+Shift+Z'], yieldsTo: 'typing', press: ({ session }) => session.redo(), needsOwnRun: true },
  { id: 'flow', keys: ['f'], yieldsTo: 'typing', press: otherView, needsFullPage: true },
  {
    id: 'panels',
    keys: PANEL_TABS.slice(0, 9).map((_, i) => String(i + 1)),
    yieldsTo: 'typing',
    press: openPanel,
    needsFullPage: true,
  },
  {
    id: 'leave',
    keys: ['Escape'],
    yieldsTo: 'never',
    press: ({ store }) => setUiState(store, { menu: null, selected: null }),
  },
  { id: 'move', keys: ['Tab'], yieldsTo: 'never', press: null },
  { id: 'open', keys: ['Enter'], yieldsTo: 'never', press: null },
  { id: 'carry', keys: ['m'], yieldsTo: 'never', press: null },
  { id: 'zoom', keys: ['+', '-'], yieldsTo: 'never', press: null },
  { id: 'whole', keys: ['0'], yieldsTo: 'never', press: null },
  { id: 'scrub', keys: ['ArrowLeft', 'ArrowRight'], yieldsTo: 'never', press: null },
];

function dialogOpener(dialog: DialogName): (playground: Playground) => void {
  return ({ store }) => setUiState(store, { menu: null, dialog });
}

function playOrPause({ store, session }: Playground): void {
  if (isTimeAdvancing(store.getState())) session.pause();
  else session.play();
}

function changeSpeed({ store, session }: Playground, by: 1 | -1): void {
  const speed = SPEEDS[SPEEDS.findIndex((one) => one === store.getState().status?.speed) + by];
  if (speed !== undefined) session.setSpeed(speed);
}

function otherView({ store }: Playground): void {
  showView(store, openPanels(store.getState().uiState).lower === 'flow' ? 'stage' : 'flow');
}

function openPanel({ store }: Playground, key: string): void {
  const panel = PANEL_TABS[Number(key) - 1];
  if (panel !== undefined) showPanel(store, panel);
}

const FIELDS = 'input, select, textarea, [contenteditable]';
const CONTROLS = `${FIELDS}, button, a, summary, [role="button"], [role="menu"]`;

/** Runs a key's shortcut, unless the focused element or an open dialog takes the key. */
export function handleKey(playground: Playground, event: KeyboardEvent, isFullPage: boolean): void {
  const { uiState, phase } = playground.store.getState();
  const shortcut = SHORTCUTS.find(({ keys }) => keys.some((key) => isPressed(key, event)));
  const press = shortcut?.press ?? null;
  if (
    shortcut === undefined ||
    press === null ||
    event.defaultPrevented ||
    (shortcut.needsFullPage === true && !isFullPage)
  )
    return;
  if (uiState.dialog !== null && shortcut.id !== 'palette') return;
  if (uiState.onCall === 'investigation' && shortcut.id !== 'palette' && shortcut.id !== 'glossary') return;
  if ((phase === 'loading' || phase === 'failed') && shortcut.needsFullPage !== true) return;
  const others = { never: null, typing: FIELDS, control: CONTROLS }[shortcut.yieldsTo];
  if (others !== null && event.target instanceof Element && event.target.closest(others) !== null) return;
  if (shortcut.id !== 'leave') event.preventDefault();
  press(playground, event.key);
}

/** Shift matters only with `Mod`, because whether `?` needs it depends on the keyboard layout. */
function isPressed(written: string, { key, ctrlKey, metaKey, altKey, shiftKey }: KeyboardEvent): boolean {
  const parts = written.split('+');
  const wanted = parts.at(-1) ?? '';
  if (altKey || (ctrlKey || metaKey) !== parts.includes('Mod')) return false;
  if (parts.includes('Mod') && shiftKey !== parts.includes('Shift')) return false;
  return key.toLowerCase() === wanted.toLowerCase();
}

/** Formats a shortcut for display, such as `Ctrl K` or `⌘ K`. */
export function keyText(written: string, onMac: boolean): string {
  const names: Readonly<Record<string, string>> = {
    Mod: onMac ? '⌘' : 'Ctrl',
    Shift: onMac ? '⇧' : 'Shift',
    ' ': 'Space',
    Escape: 'Esc',
    ArrowLeft: '←',
    ArrowRight: '→',
  };
  return written
    .split(/\+(?!$)/)
    .map((part) => names[part] ?? part)
    .join(' ');
}

export function isMac(): boolean {
  return /mac|iphone|ipad/i.test(navigator.userAgent);
}
