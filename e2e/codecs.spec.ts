import { execFileSync } from 'node:child_process';
import { expect, test } from '@playwright/test';
import { chooseMenuItem, openPage } from './page-actions.ts';

/** Tests producer compression and the codec comparison. */

test("shows a producer's codec, savings and CPU cost, and stores its batches compressed", async ({ page }, info) => {
  test.setTimeout(240_000);
  await openPage(page, '/#/1/first-look');
  await page.getByRole('button', { name: 'Add a producer' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('compression.type').selectOption('zstd');
  await dialog.getByLabel('Records per second').fill('40');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await expect(dialog).toBeHidden({ timeout: 60_000 });
  await page.getByRole('button', { name: /^producer producer-2/ }).click();
  await page.getByRole('menuitem', { name: 'Show details' }).click();
  const panel = page.getByRole('tabpanel');
  await expect(panel.getByText(/zstd/)).toBeVisible({ timeout: 60_000 });
  await expect(panel.getByText(/\d → \d|B → /)).toBeVisible({ timeout: 60_000 });
  await expect(panel.getByText(/^[1-9]\d* µs$|^\d+\.\d ms$/)).toBeVisible();
  await chooseMenuItem(page, 'Menu of Broker 1', /^Files/);
  await page.getByRole('tree', { name: 'Log directory' }).getByRole('treeitem', { name: /\.log/ }).first().click();
  const path = info.outputPath('00000000000000000000.log');
  await expect(async () => {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Download', exact: true }).click(),
    ]);
    await file.saveAs(path);
    const dump = execFileSync(
      process.execPath,
      ['node_modules/tsx/dist/cli.mjs', 'src/cli/highwater.ts', 'dump-log', path],
      { encoding: 'utf8' },
    );
    expect(dump).toMatch(/compresscodec: none .*isvalid: true/);
    expect(dump).toMatch(/compresscodec: zstd .*isvalid: true/);
  }).toPass({ timeout: 90_000 });
});

test(
  "compares all codecs on the user's text, with exact sizes and measured times",
  { tag: '@journey' },
  async ({ page }) => {
    await openPage(page, '/#/1/first-look');
    await page.getByRole('button', { name: 'Add a producer' }).click();
    await page.getByRole('button', { name: /Compare all codecs/ }).click();
    const dialog = page.getByRole('dialog', { name: 'Compare codecs' });
    await dialog.getByLabel('Your text').fill('the same line again and again\n'.repeat(200));
    await dialog.getByLabel('Records per batch').fill('200');
    await dialog.getByRole('button', { name: 'Compare', exact: true }).click();
    for (const codec of ['gzip', 'snappy', 'lz4', 'zstd']) {
      const cells = dialog.getByRole('row', { name: new RegExp(`^${codec}`) }).getByRole('cell');
      const ratio = /^([\d.]+)×$/.exec(await cells.nth(1).innerText());
      expect(Number(ratio?.[1])).toBeGreaterThan(5);
      await expect(cells.nth(2)).toHaveText(/\d ms/);
    }
    await expect(dialog.getByText(/200 records in 1 batches/)).toBeVisible();
  },
);
