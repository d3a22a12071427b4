// @vitest-environment dom
import { expect, test } from 'vitest';
import { setUiState } from '../../../app/store/playground-store.ts';
import { required } from '../../../engine/kernel/assert.ts';
import { COURSE } from '../../../lessons/course/course.ts';
import { revealedBy } from '../../../lessons/revealed.ts';
import { openLink, textsOf, type LivePage } from '../../lessons/live-page.test-support.tsx';

const TABS = '.level-tabs [role=radio]';
const CHOSEN = '.level-tabs [aria-checked=true]';

function openAt(stage: string): Promise<LivePage> {
  return openLink(`?paused#/1/default-cluster?stage=${stage}`);
}

test('the fourth tab is a menu of the close-ups, and is named after the one that is shown', async () => {
  const page = await openAt('replicas');
  expect(textsOf(TABS)).toEqual(['Cluster', 'Partitions', 'Replicas', 'Close-up']);
  await page.click('Close-up');
  await page.untilTexts('[role=menuitemradio]', ['Disk', 'Producer', 'Controllers']);
  expect(textsOf(CHOSEN)).toEqual(['Replicas']);
  await page.clickOn('[role=menuitemradio]');
  expect([page.state.uiState.level, textsOf(CHOSEN)]).toEqual(['disk', ['Disk']]);
  await page.click('Replicas');
  expect(textsOf(TABS).at(-1)).toBe('Close-up');
});

test('the tabs are one Tab stop, and the arrow keys visit every level without opening the menu', async () => {
  const page = await openAt('replicas');
  document.querySelector<HTMLElement>(CHOSEN)?.focus();
  for (const [key, name] of [
    ['ArrowRight', 'Disk'],
    ['ArrowDown', 'Producer'],
    ['ArrowRight', 'Controllers'],
    ['ArrowRight', 'Cluster'],
    ['ArrowLeft', 'Controllers'],
    ['ArrowLeft', 'Producer'],
    ['ArrowUp', 'Disk'],
    ['ArrowLeft', 'Replicas'],
  ] as const) {
    await page.press(key);
    expect([document.activeElement?.textContent, ...textsOf(CHOSEN)]).toEqual([name, name]);
    expect(textsOf(`${TABS}[tabindex='0'], [role=menu]`)).toEqual([name]);
  }
});

test('a lesson’s only close-up is a plain tab', async () => {
  const page = await openAt('replicas');
  const revealed = revealedBy(required(COURSE[0]?.lessons[0], 'the first lesson'), [], false);
  const taught = ['consumerGroup', 'replica'] as const;
  setUiState(page.playground.store, { revealed: { ...revealed, taught, hasLanes: false, closeUps: ['disk'] } });
  await page.untilTexts(TABS, ['Replicas', 'Disk']);
  await page.click('Disk');
  expect([page.state.uiState.level, textsOf('.level-tabs [aria-haspopup]')]).toEqual(['disk', []]);
});

test.each(['cluster', 'partitions', 'replicas'])('a click on a producer’s card in %s opens Producer', async (stage) => {
  const page = await openAt(stage);
  await page.clickOn('.client-card.producer');
  expect(page.state.uiState).toMatchObject({ level: 'producer', chosenProducer: 'producer-1' });
});

test('the controls on a producer’s card keep the level, and its menu offers the close-up', async () => {
  const page = await openAt('replicas');
  await page.clickOn('.client-card.producer input');
  await page.clickOn('.client-card.producer .machine-button');
  expect(page.state.uiState.level).toBe('replicas');
  await page.click('Show its batches');
  expect(page.state.uiState).toMatchObject({ level: 'producer', chosenProducer: 'producer-1' });
});
