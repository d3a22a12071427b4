import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { outOfView } from './out-of-view.ts';
import { holdMachines, loadPage, runPaletteAction } from './page-actions.ts';
import { processedTwice } from './scenes.ts';

test.use({ viewport: { width: 1366, height: 650 } });

test('Partitions fits a laptop, and its image has its texts', async ({ page }) => {
  await holdMachines(page);
  await loadPage(page, `/?paused#/1/${processedTwice('<b>')}`);
  await expect(page.locator('.log-badge').first()).toBeVisible();
  await expect(page.locator('.log-cell', { hasText: 'paris<b>' })).toBeVisible();
  expect(await outOfView(page)).toEqual([]);

  await runPaletteAction(page, 'Save or export');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: /SVG/ }).click(),
  ]);
  const svg = readFileSync(await download.path(), 'utf8');
  for (const text of ['>Partition<', '>Group billing<', '>Group coordinator<', '>×2<', '>&lt;b&gt;<'])
    expect(svg).toContain(text);
  expect(svg).not.toMatch(/var\(|class=|foreignObject/);
});
