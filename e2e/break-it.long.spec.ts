import { expect, test } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { clippedTexts } from './clipped-texts.ts';
import { openPaused } from './page-actions.ts';

test('Try to break it finds a lost record, suggests acks=all and plays the loss', async ({ page }) => {
  await openPaused(page, 'acks1-loses-data?mode=kraft');
  await page.getByRole('button', { name: 'Try to break it' }).click();
  const view = page.getByRole('main', { name: 'Try to break it' });
  await view.getByRole('button', { name: 'Start search' }).click();
  await expect(view.getByRole('button', { name: 'Retry with this fix' })).toBeVisible({ timeout: 120_000 });
  await expect(view.getByText('acks=all', { exact: true }).first()).toBeVisible();
  await expect(view.getByRole('list', { name: 'Steps of the counterexample' })).toBeVisible();
  await expect.poll(() => page.workers().filter((worker) => worker.url().includes('search-worker'))).toEqual([]);
  expect(await findings(page, '.break-it')).toEqual([]);
  expect(await clippedTexts(page)).toEqual([]);

  await test.step('the failure drill is accessible too', async () => {
    await view.getByRole('radio', { name: 'Failure drill' }).click();
    await view.getByRole('button', { name: 'Start drill' }).click();
    await expect(view.getByRole('heading', { name: /survives/ })).toBeVisible();
    expect(await findings(page, '.break-it')).toEqual([]);
    await view.getByRole('radio').first().click();
  });

  await page.setViewportSize({ width: 360, height: 640 });
  await expect(page.locator('.phone .break-it')).toBeVisible();
  expect(await clippedTexts(page)).toEqual([]);
  await view.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page).toHaveTitle(/lost/);
  await expect(page.getByRole('button', { name: /^Broker 1/ }).first()).toBeVisible();
});
