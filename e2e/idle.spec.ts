import { expect, test } from '@playwright/test';
import { openLoadedPanel, openPage, openPanel } from './page-actions.ts';

/** Long enough for several frames and throttled updates. */
const WATCHED_MS = 400;

test('repeats no animation while playing, and requests no frames and posts no messages while paused, with any panel open', async ({
  page,
}) => {
  await openPage(page);
  const countCalls = (): Promise<number> =>
    page.evaluate(async (watchedMs) => {
      let count = 0;
      for (const [owner, name] of [
        [window, 'requestAnimationFrame'],
        [Worker.prototype, 'postMessage'],
        [MessagePort.prototype, 'postMessage'],
      ] as const) {
        const counted = new Proxy(Reflect.get(owner, name) as () => unknown, {
          apply: (call, self, given): unknown => (count++, Reflect.apply(call, self, given)),
        });
        Reflect.set(owner, name, counted);
      }
      const changes = new MutationObserver(() => count++);
      changes.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
      await new Promise((resolve) => setTimeout(resolve, watchedMs));
      changes.disconnect();
      return count + document.getAnimations().filter(({ playState }) => playState === 'running').length;
    }, WATCHED_MS);
  expect(await countCalls()).toBeGreaterThan(0);
  const repeating = await page.evaluate(
    () => document.getAnimations().filter(({ effect }) => effect?.getComputedTiming().iterations !== 1).length,
  );
  expect(repeating).toBe(0);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect.poll(countCalls).toBe(0);
  // Two panels are open at a time: one beside the stage, and the flow or the files below it.
  await openPanel(page, 'Flow');
  await expect(page.locator('.flow-drawing')).toBeVisible();
  await page.getByRole('button', { name: /^Broker 2, running/ }).click();
  await page.getByRole('menuitem', { name: /^Show details/ }).click();
  for (const name of [
    'Details',
    'Events',
    'Clients',
    'Znodes',
    'Metrics',
    'Configs',
    'Controller',
    'States',
    'Files',
  ] as const) {
    await openLoadedPanel(page, name);
    await expect.poll(countCalls, { message: name, intervals: [0] }).toBe(0);
  }
});
