// @vitest-environment dom
import { afterEach, describe, expect, test } from 'vitest';
import { startPlayground, type Playground } from '../../app/playground.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { PageAction } from '../actions/page-action.ts';
import { PAGE_ACTIONS } from '../actions/page-actions.ts';
import { keyText } from './key-text.ts';
import { handleKey } from './shortcuts.ts';

let playground: Playground | null = null;

afterEach(() => {
  playground?.close();
  document.body.innerHTML = '';
});

interface Pressed {
  readonly on?: 'page' | 'input' | 'button';
  readonly dialog?: 'share';
  readonly whole?: boolean;
}

/** Presses a key on an element and returns the dialog that is then open. */
async function press(
  key: string,
  { on = 'page', dialog, whole = true }: Pressed = {},
  held: KeyboardEventInit = {},
): Promise<string | null> {
  playground = startPlayground(fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined }), {
    language: 'en',
    theme: 'dark',
  });
  await Promise.resolve();
  const { store } = playground;
  if (dialog !== undefined) setUiState(store, { dialog });
  const target = on === 'page' ? document.body : document.body.appendChild(document.createElement(on));
  const event = new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...held });
  target.dispatchEvent(event);
  handleKey(playground, event, whole);
  return store.getState().uiState.dialog;
}

describe('shortcuts', () => {
  test('gives each action a key of its own, and leaves the grid its keys', () => {
    const keys = Object.values<PageAction>(PAGE_ACTIONS).flatMap(({ key }) => key ?? []);
    expect(new Set([...keys, 'm', 'Enter']).size).toBe(keys.length + 2);
  });

  test('keeps the keys of earlier releases', () => {
    const keys = {
      palette: 'Mod+K',
      shortcuts: '?',
      glossary: 'g',
      play: ' ',
      next: 'n',
      previous: 'p',
      slower: ',',
      faster: '.',
      undo: 'Mod+Z',
      redo: 'Mod+Shift+Z',
      flow: 'f',
    };
    expect(PAGE_ACTIONS).toMatchObject(Object.fromEntries(Object.entries(keys).map(([id, key]) => [id, { key }])));
  });

  test('handles keys on the page but not in inputs or dialogs', async () => {
    expect(await press('?')).toBe('shortcuts');
    expect(await press('?', { on: 'button' })).toBe('shortcuts');
    expect(await press('?', { on: 'input' })).toBeNull();
    expect(await press('?', { dialog: 'share' })).toBe('share');
  });

  test('opens the palette from anywhere except an embedded page', async () => {
    const held = { ctrlKey: true };
    expect(await press('k', { on: 'input' }, held)).toBe('palette');
    expect(await press('K', { dialog: 'share' }, { metaKey: true })).toBe('palette');
    expect(await press('k')).toBeNull();
    expect(await press('k', { whole: false }, held)).toBeNull();
  });

  test('formats keys as they appear on the keyboard', () => {
    expect([keyText('Mod+Shift+Z', false), keyText('Mod+K', true), keyText(' ', false)]).toEqual([
      'Ctrl Shift Z',
      '⌘ K',
      'Space',
    ]);
  });
});
