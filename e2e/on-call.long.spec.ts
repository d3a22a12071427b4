import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { button, loadPage, resize } from './page-actions.ts';

/** Tests a case's pointer, storage and layout. `src/ui/on-call/case-screens.long.test.ts` solves one. */

test.use({ viewport: { width: 1366, height: 650 } });

async function openCase(page: Page, address: string): Promise<void> {
  await loadPage(page, `/#/1/lesson/on-call-${address}`);
  await expect(page.locator('.case-chart')).toHaveCount(4);
}

test('a click on a chart scrolls the logs to its time, and an answer survives a reload', async ({ page }) => {
  await openCase(page, 'under-replicated');
  await page.getByRole('slider', { name: 'UnderReplicatedPartitions' }).click({ position: { x: 90, y: 20 } });
  await expect(page.locator('.log-lines .marked')).toContainText('14:01:');
  await expect(page.locator('.log-lines .marked')).toBeInViewport();
  expect(await findings(page, '.app')).toEqual([]);

  const dialog = page.getByRole('dialog');
  await button(page, 'Name the cause').click();
  await page.getByLabel('A link is cut').check();
  for (const [i, name] of ['Broker 2', 'Broker 1'].entries())
    await dialog.getByRole('combobox').nth(i).selectOption(name);
  await dialog.locator('[type=submit]').click();
  await expect(dialog).toHaveCount(0);
  await page.reload();
  await expect(page.locator('.case-actions')).toContainText('Your answer: A link is cut');
});

test('on a phone, has four tabs, and giving up opens the debrief', { tag: '@sweep-only' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await openCase(page, 'failing-sends?seed=2');
  await page.getByRole('radio', { name: 'Logs' }).click();
  await expect(page.getByText('not present in metadata')).toBeInViewport();
  await button(page, 'Hint').click();
  await expect(page.getByText('Read the exception in the log of checkout.')).toBeInViewport();
  await button(page, 'Name the cause').click();
  await button(page, 'Give up').click();
  await expect(page.locator('.debrief')).toContainText('You did not name the cause');
  await expect(page.getByText('0 of 3 causes solved')).toBeVisible();
  await resize(page, 1366, 650);
  expect(await findings(page, '.app')).toEqual([]);
  await button(page, 'Try again').click();
  await expect(page.locator('.case-alert')).toContainText('firing since');
});
