// @vitest-environment dom
import { expect, test } from 'vitest';
import { setUiState } from '../../app/store/playground-store.ts';
import { inspect } from '../../app/store/selection.ts';
import { COURSE } from '../../lessons/course/course.ts';
import { revealedBy } from '../../lessons/revealed.ts';
import { required } from '../../engine/kernel/assert.ts';
import { openStage } from '../menus/menus.test-support.tsx';

async function stageWithKeys() {
  const stage = await openStage();
  const press = async (key: string) => {
    (document.activeElement ?? document.body).dispatchEvent(
      new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }),
    );
    await stage.settle();
    return stage.store.getState().uiState;
  };
  return { ...stage, press };
}

test('Escape closes the menu, then the Inspector, then goes up the levels, and then clears the selection', async () => {
  const { store, click, press } = await stageWithKeys();
  const selected = { kind: 'machine', host: 'b1' } as const;
  inspect(store, selected);
  await click('Broker 1');
  expect(await press('Escape')).toMatchObject({ menu: null, inspector: 'overview', level: 'replicas' });
  expect(await press('Escape')).toMatchObject({ inspector: null, level: 'replicas' });
  expect(await press('Escape')).toMatchObject({ level: 'partitions', selected });
  expect(await press('Escape')).toMatchObject({ level: 'cluster', selected });
  expect(await press('Escape')).toMatchObject({ level: 'cluster', selected: null });
});

test('going up a level moves the focus from the drawing to the level’s tab', async () => {
  const { press } = await stageWithKeys();
  document.querySelector<HTMLElement>('[data-drawing] .machine-button')?.focus();
  await press('Escape');
  expect(document.activeElement?.textContent).toBe('Partitions');
});

test('Escape in the send box keeps the level', async () => {
  const { press } = await stageWithKeys();
  document.querySelector<HTMLElement>('[data-drawing] input')?.focus();
  expect(await press('Escape')).toMatchObject({ level: 'replicas' });
});

test('no key opens a level that the lesson has not introduced', async () => {
  const { store, press } = await stageWithKeys();
  setUiState(store, { revealed: revealedBy(required(COURSE[0]?.lessons[0], 'the first lesson'), [], false) });
  for (const key of ['Escape', 'c', 't', 'd'])
    expect(await press(key)).toMatchObject({ level: 'replicas', showsDetails: false });
});

test('letters choose a level, Details and the Inspector, and digits open the Inspector', async () => {
  const { press } = await stageWithKeys();
  expect(await press('t')).toMatchObject({ level: 'partitions' });
  expect(await press('r')).toMatchObject({ level: 'replicas' });
  expect(await press('c')).toMatchObject({ level: 'cluster' });
  expect(await press('d')).toMatchObject({ level: 'replicas', showsDetails: true });
  expect(await press('d')).toMatchObject({ showsDetails: false });
  expect(await press('i')).toMatchObject({ inspector: 'overview' });
  expect(await press('i')).toMatchObject({ inspector: null });
  expect(await press('1')).toMatchObject({ inspector: 'overview' });
});
