import { expect, test, type Locator, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import {
  chooseFromMore,
  loadPage,
  openPanel,
  openPaused,
  pause,
  resize,
  runPaletteAction,
  setSpeed,
  sharedLink,
} from './page-actions.ts';
import { failover, healthy, lostRecord } from './scenes.ts';

/** Tests the event log, Why?, the flow and docking. */

function answer(page: Page): Locator {
  return page.getByRole('region', { name: 'Why?' });
}

test('the event log filters and keeps its place, and a panel stays docked after a reload', async ({ page }) => {
  await openPaused(page, failover());

  await test.step('searches and filters the event log, and offers a reset if nothing matches', async () => {
    await openPanel(page, 'Events');
    const panel = page.getByRole('tabpanel');
    const lines = panel.getByRole('listitem');
    await expect(lines.nth(8)).toBeVisible();
    const all = await lines.count();
    await panel.getByRole('searchbox').fill('as the leader');
    await expect(lines.filter({ hasNotText: 'lead' })).toHaveCount(0);
    await expect(lines.filter({ hasText: 'orders-1' })).not.toHaveCount(0);
    await panel.getByRole('combobox').last().selectOption('orders-0');
    await expect(lines.filter({ hasNotText: 'orders-0' })).toHaveCount(0);
    await expect(lines).not.toHaveCount(0);
    await panel.getByRole('searchbox').fill('no such word');
    await panel.locator('.empty').getByRole('button').click();
    await expect(lines).toHaveCount(all);
  });

  await test.step('the event log keeps its scroll position while new events arrive', async () => {
    await page.setViewportSize({ width: 1440, height: 640 });
    const lines = page.locator('.events li');
    const line = await lines.nth(3).elementHandle();
    await page.getByRole('tabpanel').evaluate((panel) => panel.scrollTo(0, 200));
    const [count, before] = [await lines.count(), await line.boundingBox()];
    await setSpeed(page, 10);
    await runPaletteAction(page, 'restart broker 1');
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await expect.poll(() => lines.count()).toBeGreaterThan(count + 2);
    expect(Math.abs(((await line.boundingBox())?.y ?? Infinity) - (before?.y ?? 0))).toBeLessThan(3);
    await pause(page);
    await resize(page, 1440, 900);
  });

  await test.step('lists the invariants', async () => {
    await chooseFromMore(page, /invariants hold/);
    await page.getByRole('heading', { name: /^Invariants/ }).click();
    await expect(
      page.getByRole('listitem').filter({ hasText: 'at most one leader in each leader epoch' }),
    ).toContainText('holds');
  });

  await test.step('shows the tabs in one row with More, and docks a panel below the stage across reloads', async () => {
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
  });
});

test('opens Why? from the lost-records marker on the stage and in the partition panel, by pointer and keyboard', async ({
  page,
}) => {
  await openPaused(page, lostRecord());
  const mark = page
    .getByRole('group', { name: 'Cluster' })
    .getByRole('button', { name: /^Why were records lost\? payments-0/ });
  const panel = page.getByRole('tabpanel');
  for (const ask of [
    () => mark.click(),
    () => mark.press('Enter'),
    async () => {
      await panel.getByText('Compare the replicas by offset').click();
      await panel.getByText(/^\d lost$/).click();
    },
    () => panel.getByRole('button', { name: /^Why\? payments-0, \d lost/ }).press('Enter'),
  ]) {
    await ask();
    await expect(answer(page).getByRole('heading')).toContainText(/payments-0 lost/);
    await expect(page.getByRole('menu')).toHaveCount(0);
    await page.keyboard.press('Escape');
    await expect(answer(page)).toBeHidden();
  }
  await mark.click();
  expect(await sharedLink(page)).toContain('&why=lost:payments-0&');
  await expect(page.locator('.top .pill')).toHaveAccessibleName(/Data loss/);
});

test('lists messages in the flow, opens one with Enter to show its fields and bytes, and links back to it', async ({
  page,
  browser,
}) => {
  await openPaused(page, healthy());
  await page.getByRole('radio', { name: 'Flow' }).click();
  const list = page.getByRole('listbox', { name: /messages, oldest first/ });
  await expect(list.getByRole('option', { name: /^Fetch \d+, Broker \d to Broker \d/ }).first()).toBeAttached();

  await list.focus();
  await list.press('ArrowUp');
  await list.press('Enter');
  const panel = page.getByRole('tabpanel');
  const field = panel.getByRole('treeitem', { name: /CorrelationId/ });
  await field.click();
  await expect(panel.getByText('CorrelationId is highlighted')).toBeVisible();
  await expect(panel.getByRole('slider', { name: 'Bytes' })).toBeVisible();
  expect(await findings(page, '.side')).toEqual([]);
  const fieldText = await field.innerText();

  const link = await sharedLink(page);
  expect(link).toContain('view=flow');
  const context = await browser.newContext({ storageState: await page.context().storageState() });
  const other = await context.newPage();
  await loadPage(other, link);
  await expect(other.getByRole('radio', { name: 'Flow' })).toBeChecked();
  await expect(other.getByRole('treeitem', { name: /CorrelationId/ })).toHaveText(fieldText.replace(/\s+/g, ' '), {
    useInnerText: true,
  });
  await context.close();
});
