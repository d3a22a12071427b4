import { expect, test } from '@playwright/test';
import {
  openWithDelayedScript,
  playhead,
  runPaletteAction,
  waitForMachines,
  waitUntilRunning,
} from './page-actions.ts';
import { waitForFrames } from './wait-for-frames.ts';

test(
  'the page and an open palette change their language when its strings arrive',
  { tag: '@sweep-only' },
  async ({ page }) => {
    const release = await openWithDelayedScript(page, /assets\/ko-/, '/?paused');
    await waitForMachines(page);

    await runPaletteAction(page, '한국어');
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').getByRole('combobox').fill('English');
    expect.soft(await page.locator('html').getAttribute('lang')).toBe('en');

    release();
    await expect(page.locator('html')).toHaveAttribute('lang', 'ko');
    await expect(page.getByRole('dialog').getByRole('option')).toContainText('영어로 보기');
  },
);

test('a run that is ready before the UI plays only once it is shown', { tag: '@sweep-only' }, async ({ page }) => {
  // Virtual time passes only with the frames that the page sends to the run Worker.
  await page.addInitScript(() => {
    window.Worker = class extends Worker {
      override postMessage(message: { type?: string }, options?: object): void {
        if (message.type === 'frame') performance.mark('frame');
        super.postMessage(message, options);
      }
    };
  });
  const countFrames = (): Promise<number> => page.evaluate(() => performance.getEntriesByName('frame').length);
  const release = await openWithDelayedScript(page, /assets\/mount-/);
  await expect.poll(() => page.workers().some((worker) => worker.url().includes('machine-worker'))).toBe(true);
  await waitForFrames(page, 3);
  expect(await countFrames()).toBe(0);

  release();
  await waitUntilRunning(page);
  await expect.poll(countFrames).toBeGreaterThan(0);
  await expect(playhead(page)).not.toHaveText(await playhead(page).innerText());
});
