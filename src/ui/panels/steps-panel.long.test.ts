// @vitest-environment dom
import { expect, test } from 'vitest';
import { changePreferences } from '../../app/store/playground-store.ts';
import { openLink, textsOf } from '../lessons/live-page.test-support.tsx';

const STEPS = '.steps-panel li > button > span';

test('a click is acknowledged before the run has accepted its command', async () => {
  const page = await openLink('?paused#/1/default-cluster?mode=kraft');
  const button = await page.untilControl('Kill the leader');
  button.click();
  await Promise.resolve();
  expect([textsOf('.narrator p'), page.state.view.commands.action]).toEqual([['Sending your command…'], null]);
  await page.untilText('.narrator h1', /^You killed broker 1/);
  expect(textsOf('.narrator p').join()).toMatch(/^The controller fences/);
});

test('the steps of a failover stay in a list, where a click replays one and explains it', async () => {
  const page = await openLink('?paused#/1/default-cluster?mode=kraft');
  await page.click('Kill the leader', 'Steps', 'Play');
  await page.untilText('.narrator h1', /under-replicated/);
  const steps = textsOf(STEPS);
  expect(steps).toEqual(
    expect.arrayContaining([expect.stringMatching(/^You killed/), expect.stringMatching(/finds the new/)]),
  );
  await page.click(/^producer-1 finds the new leader/);
  await page.until(() => expect(page.state.phase).toBe('history'));
  await page.untilText('.narrator h1', /^producer-1 finds the new leader/);
  await page.untilText('.steps-panel li > p', /^It asked a broker for metadata/);
  expect([textsOf(STEPS), page.state.time.branches.length]).toEqual([steps, 1]);
  changePreferences(page.playground.store, { language: 'ko' });
  await page.untilTexts(
    STEPS,
    steps.map(() => /[가-힣]/),
  );
});

test('after a link into a story, the list starts with the action, which replays the rest', async () => {
  const page = await openLink('?paused#/1/default-cluster?mode=kraft&do=34s:killProcess(b1)&t=54s');
  await page.click('Steps');
  await page.untilTexts(STEPS, ['Broker 1 was killed.', /under-replicated/]);
  await page.click(/^Broker 1 was killed/);
  await page.until(() => expect(textsOf(STEPS)).toContain('Broker 2 is the new leader of orders-0.'));
});
