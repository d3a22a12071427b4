import { expect, test, type Locator, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import {
  button,
  chooseFromMore,
  chooseLevel,
  holdMachines,
  inspector,
  loadPage,
  openPanel,
  openPaused,
  resize,
  shownTime,
} from './page-actions.ts';
import { clusterLink, DEFAULT_CLUSTER, healthy } from './scenes.ts';

/** Tests the Replicas level. */

const card = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });

test('Replicas shows a record, saves an image, and keeps Details and the level after a reload', async ({ page }) => {
  await openPaused(page, healthy());
  const time = await shownTime(page);

  await test.step('shows the fields of a record', async () => {
    // A row is drawn just before its record arrives, and has no details to show until then.
    await page.locator('.record[data-offset="7"]', { hasText: 'order' }).first().click();
    await expect(page.getByRole('dialog', { name: 'Record at offset 7' })).toContainText(/Key.*Value.*Leader epoch0/);
    expect(await findings(page, 'body')).toEqual([]);
    await page.keyboard.press('Escape');
  });

  await test.step('saves an image', async () => {
    await chooseFromMore(page, /^Save/);
    const download = page.waitForEvent('download');
    await page.getByRole('dialog').getByRole('button', { name: 'SVG' }).click();
    const text = Buffer.concat(await (await (await download).createReadStream()).toArray()).toString();
    expect(text).toContain('Requests waiting at the leader');
    expect(text).not.toMatch(/foreignObject|var\(|>LEO|>Kill</);
    await page.keyboard.press('Escape');
    await expect(page.locator('.simple-stage')).toBeAttached();
  });

  await test.step('turns on Details, and explains a term of the Inspector on hover', async () => {
    await page.getByRole('switch', { name: 'Details' }).click();
    await expect(card(page, 'Broker 1')).toContainText(/LEO\s+\d/);
    await openPanel(page, 'Overview');
    await inspector(page).getByText('ISR', { exact: true }).hover();
    await expect(page.locator('.term-card b')).toContainText(/in-sync/i);
    await page.keyboard.press('Escape');
    await expect(page.locator('.term-card')).toBeHidden();
  });

  await test.step('switches the level by keyboard without changing the run', async () => {
    await page.getByRole('radio', { name: 'Replicas' }).press('ArrowLeft');
    await expect(page.getByRole('radio', { name: 'Partitions', checked: true })).toBeFocused();
    expect(await shownTime(page)).toBe(time);
    await page.reload();
    await expect(page.locator('.partitions-stage')).toBeVisible();
    await chooseLevel(page, 'Replicas');
    await expect(page.getByRole('switch', { name: 'Details' })).toBeChecked();
  });
});

test('the narrator keeps the focus and its live region when its button is pressed', async ({ page }) => {
  await openPaused(page, DEFAULT_CLUSTER);
  const narrator = await page.getByRole('status', { name: 'Narrator' }).elementHandle();
  await button(page, 'Kill the leader').press('Enter');
  await expect(button(page, 'Why?')).toBeFocused();
  // Screen readers announce only a live region that already existed.
  expect(await narrator.evaluate((element) => element.isConnected)).toBe(true);
});

test('seven brokers each have a Kill button, and nothing scrolls sideways', async ({ page }) => {
  await holdMachines(page);
  await loadPage(page, `/?paused#/1/${clusterLink({ brokerCount: 7 })}`);
  await chooseLevel(page, 'Replicas');
  for (const width of [390, 1366]) {
    await resize(page, width, 768);
    await expect(page.getByRole('button', { name: /^Kill broker/ })).toHaveCount(7);
    const overflowing = await page
      .locator('.simple-stage, .broker-foot > header')
      .evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth + 1).map((one) => one.textContent));
    expect(overflowing).toEqual([]);
  }
});
