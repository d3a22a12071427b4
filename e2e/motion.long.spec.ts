import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { expectNoProblems } from './expect-no-problems.ts';
import { button, holdMachines, loadPage, playhead, toPrediction } from './page-actions.ts';
import { DEFAULT_CLUSTER } from './scenes.ts';
import { storyProblems } from './story-problems.ts';
import { waitForFrames } from './wait-for-frames.ts';

test.use({ viewport: { width: 1366, height: 650 } });

/** Collects, in order, every text that the matching elements show from now on, so that none is missed between polls. */
async function collectTexts(page: Page, selector: string): Promise<() => Promise<string>> {
  const seen = await page.evaluateHandle((matching) => {
    const texts = new Set<string>();
    new MutationObserver(() => {
      for (const element of document.querySelectorAll(matching)) texts.add(element.ariaLabel ?? element.textContent);
    }).observe(document.body, { subtree: true, childList: true, characterData: true, attributeFilter: ['class'] });
    return texts;
  }, selector);
  return () => seen.evaluate((texts) => [...texts].join('\n'));
}

test('an embed hurries only with pace=auto', { tag: '@sweep-only' }, async ({ page }) => {
  const seconds = (clock: string): number => Number(/:(\d\d)/.exec(clock)?.[1]);
  const playEmbed = async (query: string): Promise<() => Promise<string>> => {
    await loadPage(page, `/?paused&embed=minimal&${query}#/1/${DEFAULT_CLUSTER}&t=35s&do=33s:killProcess(b1)`);
    await expect(page.locator('.stage-frame')).toBeVisible();
    const hurriedTimes = await collectTexts(page, '.embed:has(.stage-frame.hurrying) .clock');
    await button(page, 'Play').click();
    return hurriedTimes;
  };
  const withAuto = await playEmbed('pace=auto');
  await expect.poll(withAuto).not.toBe('');
  const hurriedAt = seconds(await withAuto());
  const without = await playEmbed('level=simple');
  await expect.poll(async () => seconds(await page.locator('.clock').innerText())).toBeGreaterThan(hurriedAt + 1);
  expect(await without()).toBe('');
});

test(
  'a lesson opens with its story in view, and not on the start of its cluster',
  { tag: '@sweep-only' },
  async ({ page }) => {
    await holdMachines(page);
    for (const lesson of ['two-replicas', 'one-record', 'nearest-follower']) {
      await loadPage(page, `/#/1/lesson/${lesson}`);
      await expect(
        page.locator('.stage-frame[aria-busy=false] :is(.story-messages, .failover-comparison)'),
      ).toBeAttached();
      await toPrediction(page);
      await expect(page.locator('.stage-frame')).toContainText('takes writes');
      await expect.poll(() => storyProblems(page)).toEqual([]);
    }
  },
);

/** Set `HIGHWATER_LEARNERS` to seeds such as `1..200` or `7 15` for a larger sample, and pass `--timeout 0`. */
test(
  "the busiest moments of random learners' visits fit on a laptop's screen",
  { tag: '@sweep-only' },
  async ({ page }) => {
    test.slow();
    // Seed 4 visits a share group, and seed 5 Cluster.
    const seeds = process.env['HIGHWATER_LEARNERS'] ?? '1..8';
    const { stdout } = await promisify(execFile)(process.execPath, [
      'scripts/test-learners.mjs',
      '--links',
      ...seeds.split(' '),
    ]);
    const links = stdout.trim().split('\n');
    expect(links[0]).toContain('#/1/');
    let clusterCount = 0;
    await holdMachines(page);
    for (const link of links) {
      await loadPage(page, `/?paused${link}`);
      await expect(playhead(page)).toHaveText(/[1-9]/);
      await expect(
        page.locator('.stage-frame[aria-busy=false] :is(.story-messages, .failover-comparison)'),
      ).toBeAttached();
      await waitForFrames(page, 4);
      await expectNoProblems(() => storyProblems(page), { message: link, settleMs: 15_000 });
      expect.soft(await findings(page, '.stage-frame'), link).toEqual([]);
      clusterCount += await page.locator('.cluster-stage').count();
    }
    if (process.env['HIGHWATER_LEARNERS'] === undefined) expect(clusterCount).toBeGreaterThan(0);
  },
);
