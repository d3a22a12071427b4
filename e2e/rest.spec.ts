import { expect, test } from '@playwright/test';
import { openPage } from './reader.ts';

test('while the run plays no animation repeats; while it is paused the page asks for no frame and tells its Workers nothing', async ({ page }) => {
  await openPage(page);
  const callsInASecond = (): Promise<number> =>
    page.evaluate(async () => {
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
      await new Promise((resolve) => setTimeout(resolve, 1000));
      return count;
    });
  expect(await callsInASecond()).toBeGreaterThan(0);
  const repeating = await page.evaluate(() => document.getAnimations().filter(({ effect }) => effect?.getComputedTiming().iterations !== 1).length);
  expect(repeating).toBe(0);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect.poll(callsInASecond).toBe(0);
});
