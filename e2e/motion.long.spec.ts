import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { button, holdMachines, loadPage, openPaused, play, playhead, toPrediction } from './page-actions.ts';
import { DEFAULT_CLUSTER } from './scenes.ts';
import { storyProblems } from './story-problems.ts';
import { IS_SWEEP } from './sweep.ts';
import { waitForFrames } from './wait-for-frames.ts';
import { keepPageUnchanged } from './lighter-page.ts';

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

test('Next event steps a record to its acknowledgment, and Auto then hurries through a failover', async ({ page }) => {
  keepPageUnchanged(page);
  await openPaused(page, DEFAULT_CLUSTER);
  const messages = await collectTexts(page, '.story-message.labelled');
  await page.getByPlaceholder('Type a message').fill('hello');
  await button(page, 'Send').click();
  const afterNextEvent = async (): Promise<string> => {
    await button(page, 'Next event').click();
    return messages();
  };
  await expect.poll(afterNextEvent, { intervals: [700] }).toContain('Acknowledged');
  expect(await messages()).toMatch(
    /Produce request, on its way: .*hello[^]*Fetch response, on its way: .*hello[^]*Fetch request, on its way[^]*Acknowledged/,
  );
  await expect(button(page, 'Play')).toBeVisible();

  const notes = await collectTexts(page, '.timing-note');
  await button(page, 'Kill the leader').click();
  await play(page);
  await expect.poll(notes).toContain('Hurrying until broker 1’s session expires');
  await expect.poll(messages).toContain('Leader: broker 2');
});

test('an embed hurries only with pace=auto', async ({ page }) => {
  const link = `${DEFAULT_CLUSTER}&t=33s&do=33s:killProcess(b1)`;
  for (const query of ['embed=minimal&level=simple', 'embed=minimal&pace=auto']) {
    await loadPage(page, `/?paused&${query}#/1/${link}`);
    await expect(page.locator('.stage-frame')).toBeVisible();
    const stages = await collectTexts(page, '.stage-frame.hurrying .simple-stage');
    await button(page, 'Play').click();
    await expect(page.locator('.embed-foot .clock')).toHaveText(/00:[45]\d/);
    expect((await stages()) !== '').toBe(query.includes('pace=auto'));
  }
});

test('a lesson opens on what its text describes, and not on the start of its cluster', async ({ page }) => {
  await holdMachines(page);
  const open = async (lesson: string): Promise<void> => {
    await loadPage(page, `/#/1/lesson/${lesson}`);
    await expect(page.locator('.stage-frame[aria-busy=false] .story-messages')).toBeAttached();
    await toPrediction(page);
  };
  for (const mode of ['kraft', 'zookeeper']) {
    await open(`next-fetch-tells?mode=${mode}`);
    await expect(page.getByRole('img', { name: /^Fetch request, waiting.*offset 2/ })).toBeVisible();
  }
  for (const lesson of ['two-replicas', 'one-record', 'nearest-follower']) {
    await open(lesson);
    await expect(page.locator('.narrator h1')).toContainText('is the leader of orders-0');
    await expect.poll(() => storyProblems(page)).toEqual([]);
  }
});

/** Set `HIGHWATER_LEARNERS` to a range such as `1..200` for a larger sample, and pass `--timeout 0`. */
test("the busiest moments of random learners' visits fit on a laptop's screen", { tag: '@sweep' }, async ({ page }) => {
  test.slow();
  // Seed 4 visits a share group, and seed 5 Cluster.
  const seeds = process.env['HIGHWATER_LEARNERS'] ?? (IS_SWEEP ? '1..8' : '4..5');
  const { stdout } = await promisify(execFile)(process.execPath, ['scripts/test-learners.mjs', '--links', seeds]);
  const links = stdout.trim().split('\n');
  expect(links.length).toBeGreaterThan(1);
  let clusterCount = 0;
  await holdMachines(page);
  for (const link of links) {
    await loadPage(page, `/?paused${link}`);
    await expect(playhead(page)).toHaveText(/[1-9]/);
    await expect(page.locator('.stage-frame[aria-busy=false] .story-messages')).toBeAttached();
    await waitForFrames(page, 4);
    await expect.soft.poll(() => storyProblems(page), { message: link, timeout: 15_000 }).toEqual([]);
    expect.soft(await findings(page, '.stage-frame'), link).toEqual([]);
    clusterCount += await page.locator('.cluster-stage').count();
  }
  if (process.env['HIGHWATER_LEARNERS'] === undefined) expect(clusterCount).toBeGreaterThan(0);
});
