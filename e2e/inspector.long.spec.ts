import { expect, test, type Locator, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { dragOver } from './drag.ts';
import {
  brokerCard,
  brokerThatIs,
  button,
  inspector,
  loadPage,
  openLoadedPanel,
  openPanel,
  openPaused,
  pause,
  play,
  readPartitionState,
  resize,
  seekWith,
  setSpeed,
  sharedLink,
  unfold,
  waitForMachines,
} from './page-actions.ts';
import { failover, healthy, lostRecord } from './scenes.ts';

/** Tests the Inspector's event log and width, Why? and the flow. */

function answer(page: Page): Locator {
  return page.getByRole('region', { name: 'Why?' });
}

test('Why? leads back to a kill, the event log keeps its place, and the Inspector keeps its width', async ({
  page,
}) => {
  await openPaused(page, failover());

  await test.step('Why? traces a failover back to the kill, and rewinding shows the old leader', async () => {
    await expect.poll(() => readPartitionState(page)).toMatchObject({ leader: 2 });
    await openPanel(page, 'Overview', 'orders-0');
    await inspector(page)
      .getByRole('button', { name: /^Why\? Broker 1/i })
      .click();
    const cause = answer(page).getByRole('listitem').last();
    await expect(cause).toContainText(/killed/);
    await cause.getByRole('button').first().click();
    await expect.poll(() => readPartitionState(page)).toMatchObject({ leader: 1 });
    await seekWith(page, 'Previous event');
    await expect(brokerThatIs(page, 1, 'live')).toBeVisible();
    await page.getByRole('button', { name: /^Back to the present/ }).click();
    await expect.poll(() => readPartitionState(page)).toMatchObject({ leader: 2, isr: '2 3' });
    await page.keyboard.press('Escape');
    await expect(answer(page)).toBeHidden();
  });

  await test.step('the event log keeps its scroll position while new events arrive', async () => {
    await openLoadedPanel(page, 'Events', 'Whole cluster');
    await resize(page, 1440, 640);
    const lines = page.locator('.events li');
    const line = await lines.nth(3).elementHandle();
    await page.getByRole('tabpanel').evaluate((panel) => panel.scrollTo(0, 200));
    const [count, before] = [await lines.count(), await line.boundingBox()];
    await setSpeed(page, 10);
    await button(brokerCard(page, 1), 'Restart broker 1').click();
    await play(page);
    await expect.poll(() => lines.count()).toBeGreaterThan(count + 2);
    expect(Math.abs(((await line.boundingBox())?.y ?? Infinity) - (before?.y ?? 0))).toBeLessThan(3);
    await pause(page);
    await resize(page, 1440, 900);
  });

  await test.step('a chart reads out its values by keyboard', async () => {
    await openPanel(page, 'Metrics');
    const messages = inspector(page).getByRole('slider', { name: 'MessagesInPerSec' });
    await expect(messages).toHaveAttribute('aria-valuetext', /b2 \d[\d.]*, b3 \d/);
    await messages.press('ArrowLeft');
    await expect(messages).toHaveAttribute('aria-valuetext', /^\d\d:\d\d\.\d: b/);
  });

  await test.step('a dragged width lasts across a reload', async () => {
    const width = async (): Promise<number> => Math.round((await inspector(page).boundingBox())?.width ?? 0);
    const before = await width();
    await dragOver(page, page.getByRole('separator', { name: 'Panel width' }), brokerCard(page, 3));
    await page.mouse.up();
    await expect.poll(width).toBeGreaterThan(before + 50);
    const dragged = await width();
    await page.reload();
    await waitForMachines(page);
    await openPanel(page, 'Overview');
    expect(await width()).toBe(dragged);
  });
});

test("a data loss is explained from the partition's Overview, by pointer and keyboard", async ({ page }) => {
  await openPaused(page, lostRecord());
  await expect(page.getByRole('button', { name: /Data loss/ })).toBeVisible();
  await openPanel(page, 'Overview', 'payments-0');
  const panel = page.getByRole('tabpanel');
  await unfold(page, 'Compare the replicas by offset');
  await panel.getByText(/^\d lost$/).click();
  await expect(answer(page).getByRole('heading')).toContainText(/payments-0 lost/);
  await page.keyboard.press('Escape');
  await panel.getByRole('button', { name: /^Why\? payments-0, \d lost/ }).press('Enter');
  await expect(answer(page).getByRole('heading')).toContainText(/payments-0 lost/);
  expect(await sharedLink(page)).toContain('&why=lost:payments-0');
});

test('lists messages in the flow, opens one with Enter to show its fields and bytes, and links back to it', async ({
  page,
  browser,
}) => {
  await openPaused(page, healthy());
  await openLoadedPanel(page, 'Flow');
  await button(page, 'Expand').click();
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
  const context = await browser.newContext();
  const other = await context.newPage();
  await loadPage(other, link);
  await expect(button(other, 'Close the flow')).toBeVisible();
  await expect(other.getByRole('treeitem', { name: /CorrelationId/ })).toHaveText(fieldText.replace(/\s+/g, ' '), {
    useInnerText: true,
  });
  await context.close();
});
