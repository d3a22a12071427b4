// @vitest-environment dom
import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { startPlayground, type Playground } from '../../app/playground.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { loadPanelStrings, loadStrings } from '../i18n/dictionary.ts';
import { en } from '../i18n/en.ts';
import { ko } from '../i18n/ko.ts';
import { paletteActions } from './actions.ts';
import { findActions } from './find-actions.ts';

await Promise.all([loadStrings('en'), loadStrings('ko')]);
await loadPanelStrings();

async function opened(): Promise<{ readonly playground: Playground; readonly commands: readonly Command[] }> {
  const commands: Command[] = [];
  const inner = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const session = { ...inner, send: (command: Command) => (commands.push(command), inner.send(command)) };
  const playground = startPlayground(session, { language: 'en', theme: 'dark' });
  await new Promise((resolve) => setTimeout(resolve));
  return { playground, commands };
}

describe('command palette', () => {
  test('has every menu action for every item', async () => {
    const { playground } = await opened();
    const actions = paletteActions(playground, en);
    const named = (about: string, text: string): boolean =>
      actions.some((action) => action.about === about && action.text === text);
    expect(named('Broker 2', en.menu.kill)).toBe(true);
    expect(named('zk1', en.menu.pause)).toBe(true);
    expect(named('orders-0', en.operator.elect)).toBe(true);
    expect(named('Topic orders', en.operator.deleteTopic)).toBe(true);
    expect(named('Network link b2 – b3', 'Cut the link')).toBe(true);
    expect(new Set(actions.map(({ id }) => id)).size).toBe(actions.length);
  });

  test('searches by any words, including English ones on a Korean page', async () => {
    const { playground } = await opened();
    const korean = paletteActions(playground, ko);
    const english = paletteActions(playground, en);
    expect(findActions(english, [], 'kill 2')[0]).toMatchObject({ about: 'Broker 2', text: 'Kill' });
    expect(findActions(korean, english, 'broker 2 kill')[0]).toMatchObject({ about: '브로커 2', text: ko.menu.kill });
    expect(findActions(korean, english, '강제 3')[0]).toMatchObject({ about: '브로커 3', text: ko.menu.kill });
    for (const wanted of ['delete records', en.panel.deleteRecords])
      expect(findActions(english, [], wanted)[0]?.text).toBe(en.panel.deleteRecords);
    expect(findActions(english, [], 'nothing of the kind')).toEqual([]);
  });

  test('issues the same command as the menu', async () => {
    const { playground, commands } = await opened();
    findActions(paletteActions(playground, en), [], 'broker 2 kill')[0]?.press();
    expect(commands).toEqual([{ type: 'killProcess', machine: 'b2' }]);
  });
});
