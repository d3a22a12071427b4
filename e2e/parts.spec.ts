import { expect, test, type Page } from '@playwright/test';
import { choose, openMoment, openPanel, runs } from './reader.ts';

/** Parts of the page whose scripts come after the first picture. */

/** How far things moved that nobody touched, as the browser counts it, since the page was opened. */
function shifts(page: Page): Promise<string[]> {
  return page.evaluate(
    () =>
      new Promise((resolve) => {
        new PerformanceObserver((list) => {
          const entries = list.getEntries() as unknown as { value: number; hadRecentInput: boolean; sources: { node: Node | null }[] }[];
          resolve(
            entries
              .filter((entry) => !entry.hadRecentInput)
              .map(({ value, sources }) => `${value} ${sources.map(({ node }) => node?.textContent?.slice(0, 40)).join(' | ')}`),
          );
        }).observe({ type: 'layout-shift', buffered: true });
        setTimeout(() => resolve([]), 500);
      }),
  );
}

for (const language of ['en', 'ko'])
  test(`from the first picture on nothing moves that nobody touched (${language})`, async ({ page }) => {
    await page.goto(`/?lang=${language}`);
    await expect(page.locator('.transport .play')).toBeEnabled({ timeout: 60_000 });
    await page.waitForTimeout(6000);
    expect(await shifts(page)).toEqual([]);
  });

for (const panel of ['lens', 'clients', 'metrics', 'flow'])
  test(`nothing jumps while a link to the panel ${panel} opens and plays`, async ({ page }) => {
    // All of the panel is in sight.
    await page.setViewportSize({ width: 1440, height: 1500 });
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.goto(`/#/1/first-look?panel=${panel}`);
    await expect(page.locator('.playhead span')).toHaveText(/^00:2[4-9]|^00:[3-5]/, { timeout: 60_000 });
    expect(await shifts(page)).toEqual([]);
  });

test('the lines of the log glide down when a new one comes', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openMoment(page, 'kill-the-leader?t=19s&panel=events');
  await expect(page.locator('.events li').first()).toBeVisible();
  await page.evaluate(() => {
    const list = document.querySelector('.events');
    if (list !== null)
      new MutationObserver(() => list.toggleAttribute('data-glides', list.getAnimations({ subtree: true }).length > 0)).observe(list, { childList: true });
  });
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page.locator('.events')).toHaveAttribute('data-glides', '', { timeout: 30_000 });
});

test('what is said of a long past a moment after its picture moves nothing', async ({ page }) => {
  await openMoment(page, 'acks1-loses-data?t=90s&panel=configs');
  await expect(page.locator('.standing')).toContainText('lost');
  await expect(page.getByRole('heading', { name: /invariants/i })).toBeVisible();
  expect(await shifts(page)).toEqual([]);
});

test('a panel whose script is late takes its place without moving anything', async ({ page }) => {
  // Longer than a browser excuses what moves after a press.
  const late = /\/assets\/(ZnodesPanel|FilesPanel|Flow|Dialogs)-[^/]*\.js$/;
  const held = new Set<string | undefined>();
  await page.route(late, async (route) => {
    held.add(late.exec(route.request().url())?.[1]);
    await new Promise((resolve) => setTimeout(resolve, 1200));
    await route.continue();
  });
  await page.goto('/');
  await runs(page);
  await openPanel(page, 'Znodes');
  await expect(page.getByRole('treeitem').first()).toBeVisible();
  await page.getByRole('button', { name: 'Scenarios' }).click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await choose(page, 'Menu of Broker 1', /^Files/);
  await expect(page.getByRole('button', { name: 'Open a file' })).toBeVisible();
  expect(await shifts(page)).toEqual([]);
  expect([...held]).toEqual(expect.arrayContaining(['ZnodesPanel', 'FilesPanel', 'Dialogs']));
});
