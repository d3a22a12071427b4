// @vitest-environment dom
import { expect, test } from 'vitest';
import { openLink, type LivePage } from '../lessons/live-page.test-support.tsx';

const KILL_US = 34_000_000;
const HEAD_US = 50_000_000;

/** Opens a paused run in which the leader was killed some seconds ago. */
function openAfterKill(): Promise<LivePage> {
  return openLink('?paused#/1/default-cluster?mode=kraft&do=34s:killProcess(b1)&t=50s');
}

test.each([
  ['in the past', KILL_US + 2_000_000, 'history'],
  ['beyond the present', HEAD_US + 2_000_000, 'paused'],
])('an interval that ends %s is replayed to its end without a branch', async (_, untilUs, phase) => {
  const page = await openAfterKill();
  expect(page.state.view.nowUs).toBe(HEAD_US);
  page.playground.replayInterval(KILL_US - 1_000_000, untilUs);
  await page.until(() => expect(page.state.view.nowUs).toBeLessThan(KILL_US + 1_000_000));
  await page.until(() => expect([page.state.view.nowUs, page.state.phase]).toEqual([untilUs, phase]));
  expect(page.state.time.branches).toHaveLength(1);
});
