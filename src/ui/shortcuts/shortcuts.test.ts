// @vitest-environment dom
import { afterEach, describe, expect, test } from 'vitest';
import { startPlayground, type Playground } from '../../app/playground.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { en } from '../i18n/en.ts';
import { handleKey, keyText, SHORTCUTS } from './shortcuts.ts';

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
  test('gives each shortcut a unique key and a description', () => {
    const keys = SHORTCUTS.flatMap((shortcut) => shortcut.keys);
    expect(new Set(keys).size).toBe(keys.length);
    expect(Object.keys(en.shortcuts.does).toSorted()).toEqual(SHORTCUTS.map(({ id }) => id).toSorted());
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

test('lists the keys that the stage handles itself', () => {
  expect(SHORTCUTS.flatMap(({ keys }) => keys.map((key) => keyText(key, false)))).toEqual(
    expect.arrayContaining(['m', '+', '-', '0']),
  );
});
