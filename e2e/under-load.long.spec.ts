import { readFileSync } from 'node:fs';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { clippedTexts } from './clipped-texts.ts';
import { expectNoProblems } from './expect-no-problems.ts';
import { installTestFonts } from './fonts.ts';
import { illegibleTexts } from './illegible-texts.ts';
import {
  button,
  chooseFromMore,
  chooseMenuItem,
  loadPage,
  pause,
  setSpeed,
  sharedLink,
  shownTime,
  waitForMachines,
} from './page-actions.ts';

/** Tests the Cluster level of a run with hardware, with a real pointer and in each of its layouts. */

test.use({ viewport: { width: 1366, height: 650 } });

const headline = (page: Page): Locator => page.locator('.narrator h1');
const gauges = (page: Page): Locator => page.locator('.gauges');

async function layoutProblemsOf(page: Page): Promise<readonly string[]> {
  return [...(await illegibleTexts(page)), ...(await clippedTexts(page))];
}

test('a new user puts the cluster under load, finds two bottlenecks, and shares them', async ({ page, browser }) => {
  await installTestFonts(page);
  await loadPage(page, '/');
  await waitForMachines(page);
  await chooseMenuItem(page, 'Producer', /^Put it under load/);
  await expect(headline(page)).toContainText('No bottleneck');
  await setSpeed(page, 5);

  await test.step('the slider counts on release', async () => {
    const slider = page.getByRole('slider', { name: 'Load' });
    const { x, y, width, height } = (await slider.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
    await page.mouse.move(x + width * 0.15, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + width * 0.47, y + height / 2, { steps: 4 });
    const heldAt = await shownTime(page);
    await expect.poll(() => shownTime(page)).toBeGreaterThan(heldAt + 4);
    await expect(headline(page)).toContainText('keeps up with 3 records');
    await page.mouse.up();
    await expect(headline(page)).toContainText('The bottleneck is broker 1’s request threads');
  });

  await test.step('Why? offers the change that leads to the next bottleneck', async () => {
    await button(page, 'Why?').click();
    await button(page, 'Use batch.size=16384').click();
    await expect(headline(page)).toContainText('The bottleneck is broker 1’s network out: 3 ×');
    await pause(page);
    expect(await findings(page, 'main')).toEqual([]);
    await page.locator('.why-panel header button').click();
    await expectNoProblems(() => layoutProblemsOf(page), { message: 'the second bottleneck', settleMs: 2000 });
  });

  await test.step('a link has the same figures, and so has an exported picture', async () => {
    const other = await browser.newPage({ viewport: page.viewportSize() });
    await loadPage(other, await sharedLink(page));
    await expect.poll(() => gauges(other).ariaSnapshot()).toBe(await gauges(page).ariaSnapshot());
    await other.close();
    await chooseFromMore(page, /^Save/);
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('dialog').getByRole('button', { name: 'SVG' }).click(),
    ]);
    expect(readFileSync(await download.path(), 'utf8')).toMatch(/Network out.*Records per second/s);
  });
});

const FAILOVER = 'bottleneck-failover?mode=kraft&stage=cluster&script=off&do=10s:killProcess(b1)&t=32s';
const BROKERS = [4, 5, 6, 7].map((id) => `do=8s:addBroker(brokerId=${id})`).join('&');
const SEVEN = `bottleneck-compression?stage=cluster&script=off&${BROKERS}&t=22s`;
const THREE = 'bottleneck-compression?mode=kraft&stage=cluster&script=off&t=16s';

for (const [name, query, link, width, height] of [
  ['a failover', 'theme=dark', FAILOVER, 1366, 650],
  ['a failover at 960 px, in Korean', 'lang=ko', FAILOVER, 960, 650],
  ['three rows at 960 px', 'theme=light', THREE, 960, 650],
  ['seven brokers', 'lang=ko', SEVEN, 1366, 650],
  ['a phone', 'theme=light', FAILOVER, 390, 844],
  ['a phone, in Korean', 'lang=ko&theme=dark', THREE, 360, 740],
  ['an embed', 'embed', THREE, 600, 400],
  ['a projector', 'projector', THREE, 1280, 720],
] as const)
  test(`Cluster under load is legible: ${name}`, { tag: '@sweep-only' }, async ({ page }) => {
    await installTestFonts(page);
    await page.setViewportSize({ width, height });
    await loadPage(page, `/?paused&${query}#/1/${link}`);
    await expect(page.locator('.gauge.bad').first()).toBeAttached();
    await expectNoProblems(() => layoutProblemsOf(page), { message: name, settleMs: 2000 });
  });
