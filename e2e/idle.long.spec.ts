import { expect, test, type Page } from '@playwright/test';
import {
  button,
  chooseLevel,
  chooseMenuItem,
  expectAllInvariantsHold,
  expectProgress,
  openLoadedPanel,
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
  await openPaused(page, `${healthy()}&stage=replicas&details=true`);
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
  await button(page, 'Pause').click();
  await expect.poll(countCalls).toBe(0);
  const expectIdle = (message: string) => expect.poll(countCalls, { message, intervals: [0] }).toBe(0);
  await chooseMenuItem(page, 'Broker 2', /^Show its files/);
  await expect(page.locator('.meaning-row').first()).toBeVisible();
  await expectIdle('Files');
  await page.keyboard.press('Escape');
  for (const [level, tabs] of [
    ['Partitions', ['Overview', 'Configs']],
    ['Cluster', ['Metrics', 'Events', 'Flow']],
  ] as const) {
    await chooseLevel(page, level);
    for (const tab of tabs) {
      await openLoadedPanel(page, tab, 'Broker 2');
      await expectIdle(`${level} with ${tab}`);
    }
  }
});

test('pauses in a hidden tab and resumes where it was', { tag: '@sweep-only' }, async ({ page }) => {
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

test('does not animate the water or any style with reduced motion', { tag: '@sweep-only' }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPaused(page, `${healthy()}&stage=replicas`);
  // Collects the line's positions for each high watermark. An animated line has several.
  const positions = page.locator('.simple-stage').evaluate(async (stage) => {
    const seen = new Map<string, Set<number>>();
    while (seen.size < 4) {
      await new Promise(requestAnimationFrame);
      const line = stage.querySelector('.simple-overlay .watermark');
      const text = line?.textContent ?? '';
      seen.set(text, (seen.get(text) ?? new Set<number>()).add(line?.getBoundingClientRect().y ?? NaN));
    }
    return [...seen.values()].map(({ size }) => size);
  });
  await play(page);
  expect(await positions).toEqual([1, 1, 1, 1]);
  // Query and read styles in one call, because the run is playing and a removed element has no style.
  const moving = await page.evaluate(() =>
    [...document.body.querySelectorAll('*')]
      .filter((one) => getComputedStyle(one).transitionDuration !== '0s' || one.getAnimations().length > 0)
      .map((one) => one.tagName),
  );
  expect(moving).toEqual([]);
});
