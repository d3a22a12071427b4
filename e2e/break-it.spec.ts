import { expect, test } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { clippedTexts } from './clipped-texts.ts';
import { openPaused } from './page-actions.ts';

test(
  'Try to break it finds a lost record, suggests acks=all and plays the loss',
  { tag: '@journey' },
  async ({ page }) => {
    await openPaused(page, 'acks1-loses-data?t=23s');
    await page.getByRole('button', { name: 'Try to break it' }).click();
    const view = page.getByRole('main', { name: 'Try to break it' });
    await view.getByRole('button', { name: 'Start search' }).click();
    await expect(view.getByRole('button', { name: 'Retry with this fix' })).toBeVisible({ timeout: 60_000 });
    await expect(view.getByRole('heading', { name: /an acknowledged record/ })).toBeVisible();
    await expect(view.getByText('acks=all', { exact: true })).toBeVisible();
    await expect(view.getByRole('list', { name: 'Steps of the counterexample' })).toContainText('is lost');
    await expect.poll(() => page.workers().filter((worker) => worker.url().includes('search-worker'))).toEqual([]);
    expect(await findings(page, '.break-it')).toEqual([]);
    expect(await clippedTexts(page)).toEqual([]);

    await page.setViewportSize({ width: 360, height: 640 });
    await expect(page.locator('.phone .break-it')).toBeVisible();
    expect(await clippedTexts(page)).toEqual([]);
    await view.getByRole('button', { name: 'Play' }).click();
    await expect(page).toHaveTitle(/An acknowledged record is lost/);
    await expect(page.getByRole('button', { name: /^Broker 1/ }).first()).toBeVisible();
  },
);
