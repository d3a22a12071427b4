import { expect, test, type Page } from '@playwright/test';
import {
  expectAllInvariantsHold,
  expectProgress,
  openLoadedPanel,
  openPanel,
  openPaused,
  play,
  playhead,
  waitUntilRunning,
} from './page-actions.ts';
import { healthy } from './scenes.ts';
import { keepPageUnchanged } from './lighter-page.ts';

test.use({ contextOptions: { reducedMotion: 'no-preference' } });
test.beforeEach(({ page }) => keepPageUnchanged(page));

/** Long enough for several frames and throttled updates. */
const WATCHED_MS = 400;

test('repeats no animation while playing, and requests no frames and posts no messages while paused, with any panel open', async ({
  page,
}) => {
  await openPaused(page, healthy());
  await play(page);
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
  for (const name of ['Details', 'Events', 'Clients', 'Metadata', 'Metrics', 'Configs', 'States', 'Files'] as const) {
    await openLoadedPanel(page, name);
    await expect.poll(countCalls, { message: name, intervals: [0] }).toBe(0);
  }
});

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
  await expectProgress(page);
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

/** Returns the time on the clock, which counts whole seconds, in milliseconds. */
async function shownMs(page: Page): Promise<number> {
  const [minutes, seconds] = (await playhead(page).innerText()).split(':');
  return Number(minutes) * 60_000 + Number(seconds) * 1000;
}

test('does not animate the water or any style with reduced motion', async ({ page }) => {
  await openPaused(page, healthy());
  const tag = page.locator('[data-host=b1] [data-term=highWatermark]');
  /** Plays until the high watermark changes, and returns whether its tag has not moved yet. */
  const glides = (): Promise<boolean> =>
    tag.evaluate(
      (text) =>
        new Promise<boolean>((resolve) => {
          const place = (): string | null | undefined => text.parentElement?.getAttribute('transform');
          const before = place();
          const watch = new MutationObserver(() => {
            watch.disconnect();
            resolve(place() === before);
          });
          watch.observe(text, { characterData: true, childList: true, subtree: true });
        }),
    );
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const stepped = glides();
  await page.locator('.transport .play').click();
  expect(await stepped).toBe(false);
  // Query and read styles in one call, because the run is playing and a removed element has no style.
  const moving = await page.evaluate(() =>
    [...document.body.querySelectorAll('*')]
      .filter((one) => getComputedStyle(one).transitionDuration !== '0s' || one.getAnimations().length > 0)
      .map((one) => one.tagName),
  );
  expect(moving).toEqual([]);
});
