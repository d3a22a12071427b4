import { expect, test } from '@playwright/test';
import { installTestFonts } from './fonts.ts';
import {
  openLoadedPanel,
  openPaused,
  openPage,
  openPanel,
  waitUntilRunning,
  setSpeed,
  chooseFromMore,
} from './page-actions.ts';
import { clusterLink, FAILOVER, HEALTHY } from './scenes.ts';

test(
  'shows the tabs in one row with More, and docks a panel below the stage across reloads',
  { tag: '@journey' },
  async ({ page }) => {
    await openPage(page);
    const side = page.getByRole('complementary', { name: 'Inspector' });
    const tops = await side
      .getByRole('tab')
      .evaluateAll((tabs) => tabs.map((tab) => Math.round(tab.getBoundingClientRect().top)));
    expect(new Set(tops).size).toBe(1);
    await openPanel(page, 'Metrics');
    await side.getByRole('button', { name: 'Position of Metrics' }).click();
    await page.getByRole('menuitemradio', { name: 'Below the stage' }).click();
    const lower = page.getByRole('region', { name: 'Metrics' });
    const stage = page.locator('.stage-frame');
    const [above, below] = [await stage.boundingBox(), await lower.boundingBox()];
    expect((above?.y ?? 0) + (above?.height ?? 0)).toBeLessThanOrEqual((below?.y ?? 0) + 1);
    expect(above?.height).toBeGreaterThan(150);
    await lower.getByRole('button', { name: 'Close Metrics' }).click();
    await expect(lower).toBeHidden();
    await page.reload();
    await openPanel(page, 'Metrics');
    await expect(lower).toBeVisible();
    await expect(side.getByRole('tab', { name: 'Partition', selected: true })).toBeVisible();
  },
);

test('shows five navigation buttons on a phone, with the rest under Panels and hidden clients under "+ 2 more"', async ({
  browser,
}) => {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, hasTouch: true });
  const page = await context.newPage();
  await openPaused(page, clusterLink({ consumerCount: 5 }));
  const nav = page.getByRole('navigation', { name: 'Page sections' });
  const buttons = nav.getByRole('button');
  await expect(buttons).toHaveCount(5);
  for (const box of await buttons.evaluateAll((all) =>
    all.map((one) => one.getBoundingClientRect().toJSON() as DOMRect),
  )) {
    expect(box.left).toBeGreaterThanOrEqual(0);
    expect(box.right).toBeLessThanOrEqual(390);
    expect(Math.min(box.width, box.height)).toBeGreaterThanOrEqual(44);
  }
  await page.getByRole('button', { name: 'consumer + 2 more' }).tap();
  await expect(page.getByRole('radio', { name: 'consumer-4' })).toBeChecked();
  await nav.getByRole('button', { name: 'Panels' }).tap();
  await page.getByRole('menuitemradio', { name: 'Configs' }).tap();
  await expect(page.getByRole('heading', { name: /log\.retention\.ms/ }).first()).toBeVisible();
  await context.close();
});

test.describe('with the screenshot fonts', () => {
  test('fits every panel in the side column', async ({ page }) => {
    // These are the widest fonts that a user is likely to have.
    await installTestFonts(page);
    await page.goto('/?lang=en&paused#/1/rebalance?t=50s&select=b1&panel=clients&client=group:eager');
    await waitUntilRunning(page);
    const side = page.getByRole('complementary', { name: 'Inspector' });
    for (const panel of [
      'Clients',
      'Partition',
      'Events',
      'Znodes',
      'Metrics',
      'Details',
      'Configs',
      'Controller',
      'States',
    ] as const) {
      await openLoadedPanel(page, panel);
      const wide = await side.evaluate((element) => {
        const edge = element.getBoundingClientRect().right;
        // Content with its own horizontal scrolling may be wider.
        const scrolls = (inner: Element | null): boolean =>
          inner !== null &&
          !inner.matches('.tab-panel') &&
          (getComputedStyle(inner).overflowX !== 'visible' || scrolls(inner.parentElement));
        return [...element.querySelectorAll('.tab-panel *')]
          .filter((inner) => inner.getBoundingClientRect().right > edge && !scrolls(inner.parentElement))
          .map((inner) => `${inner.tagName}.${inner.getAttribute('class') ?? ''}`);
      });
      expect(wide, panel).toEqual([]);
    }
  });
});

test('shows the whole header at the narrowest desktop width, and gives a file the full side panel', async ({
  page,
}) => {
  await page.addInitScript(() =>
    localStorage.setItem('highwater.panels', JSON.stringify({ places: { files: 'right' } })),
  );
  await page.setViewportSize({ width: 900, height: 700 });
  await openPaused(page, FAILOVER);
  await expect(page.locator('.panel-toggle')).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: /^Broker 2, running/ }).press('Enter');
  await page.getByRole('menuitem', { name: /^Files/ }).click();
  await expect
    .poll(async () => (await page.getByRole('tree', { name: 'Meaning' }).boundingBox())?.width)
    .toBeGreaterThan(280);
});

test('opens the translated list of invariants from the menu', async ({ page }) => {
  await openPaused(page, 'first-look?t=24s');
  await chooseFromMore(page, /invariants hold/);
  await page.getByRole('heading', { name: /^Invariants/ }).click();
  await expect(page.getByRole('listitem').filter({ hasText: 'at most one leader in each leader epoch' })).toContainText(
    'holds',
  );
  await chooseFromMore(page, '한국어');
  await expect(page.getByText('파티션의 리더는 많아야 하나입니다')).toBeVisible();
});

test('the keyboard moves through the panel tabs and the More menu', async ({ page }) => {
  await openPaused(page, HEALTHY);
  const side = page.getByRole('complementary', { name: 'Inspector' });
  await side.getByRole('tab', { name: 'Partition' }).press('ArrowRight');
  await expect(side.getByRole('tab', { name: 'Events', selected: true })).toBeFocused();
  await expect(side.getByRole('tabpanel', { name: 'Events' })).toBeVisible();
  const more = side.getByRole('button', { name: 'More' });
  await more.press('ArrowDown');
  await expect(page.getByRole('menuitemradio').first()).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('menu')).toBeHidden();
  await expect(more).toBeFocused();
});

test('the event log keeps its scroll position while new events arrive', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 640 });
  await openPaused(page, 'kill-the-leader?t=25s&panel=events');
  const lines = page.locator('.events li');
  const line = await lines.nth(3).elementHandle();
  await page.getByRole('tabpanel').evaluate((panel) => panel.scrollTo(0, 200));
  const [count, before] = [await lines.count(), await line.boundingBox()];
  await setSpeed(page, 10);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(() => lines.count()).toBeGreaterThan(count + 2);
  expect(Math.abs(((await line.boundingBox())?.y ?? Infinity) - (before?.y ?? 0))).toBeLessThan(3);
});
