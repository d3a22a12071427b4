import { expect, test, type Page } from '@playwright/test';
import { startPageServer } from './page-server.ts';
import { expectAllInvariantsHold, waitUntilRunning, playhead } from './page-actions.ts';

/** Tests static hosting: the page works from any folder, makes no external requests, and is idle while hidden. */

test.use({ serviceWorkers: 'allow' });

test('works from any folder and requests nothing outside it', async ({ page }) => {
  const server = await startPageServer({ folder: '/some/deep%20folder/' });
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  try {
    await page.goto(`${server.address}?level=detailed&mode=zookeeper`);
    await waitUntilRunning(page);
    await expectAllInvariantsHold(page);
    expect(requested.length).toBeGreaterThan(3);
    expect(requested.filter((url) => !url.startsWith(server.address) && !url.startsWith('blob:'))).toEqual([]);
  } finally {
    await page.goto('about:blank');
    server.close();
  }
});

/** Returns the time on the clock, which counts whole seconds, in milliseconds. */
async function shownMs(page: Page): Promise<number> {
  const [minutes, seconds] = (await playhead(page).innerText()).split(':');
  return Number(minutes) * 60_000 + Number(seconds) * 1000;
}

test('pauses in a hidden tab and resumes where it was', async ({ page }) => {
  // Simulate a background tab, whose animation frames wait until it is visible again.
  await page.addInitScript(() => {
    const give = window.requestAnimationFrame.bind(window);
    const waiting: FrameRequestCallback[] = [];
    const tab = { hidden: false, show: () => waiting.splice(0).forEach((frame) => give(frame)) };
    window.requestAnimationFrame = (frame) => (tab.hidden ? waiting.push(frame) : give(frame));
    Object.assign(window, { tab });
  });
  await page.goto('/');
  await waitUntilRunning(page);
  await expect.poll(() => shownMs(page)).toBeGreaterThan(22_500);
  await page.evaluate('tab.hidden = true');
  const before = await shownMs(page);
  await new Promise((resolve) => setTimeout(resolve, 4000));
  // Counted in frames, of which none is worth more than 200 ms, until the clock has moved on.
  const { frames, movedMs } = await page.evaluate(async (fromMs) => {
    const { tab } = window as unknown as { tab: { hidden: boolean; show: () => void } };
    tab.hidden = false;
    tab.show();
    for (let count = 1; ; count++) {
      await new Promise(requestAnimationFrame);
      const [minutes, seconds] = (document.querySelector('.timeline .clock')?.textContent ?? '').split(':');
      const byMs = Number(minutes) * 60_000 + Number(seconds) * 1000 - fromMs;
      if (byMs > 500) return { frames: count, movedMs: byMs };
    }
  }, before);
  expect(movedMs).toBeLessThan(1000 + frames * 200);
  await expectAllInvariantsHold(page);
});
