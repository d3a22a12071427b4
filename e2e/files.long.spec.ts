import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test, type Download, type Page, type TestInfo } from '@playwright/test';
import { unzipSync } from 'fflate';
import { COMMAND } from './command.ts';
import { chooseMenuItem, openPaused } from './page-actions.ts';
import { healthy } from './scenes.ts';

/** Tests the Files panel's bytes and decoded fields, and its import and export. */

const GOLDENS = new URL('../src/testing/goldens/segments/', import.meta.url);

// The decoded rows are rendered only while they are in view.
test.use({ viewport: { width: 1440, height: 1200 } });

async function openFiles(page: Page): Promise<void> {
  await page.addInitScript(() => localStorage.setItem('highwater.panels', JSON.stringify({ height: 700 })));
  await openPaused(page, healthy());
  await chooseMenuItem(page, 'Broker 1', /^Show its files/);
  await expect(page.getByRole('treeitem', { name: /^batch/ }).first()).toBeVisible();
}

const meaning = (page: Page): ReturnType<Page['locator']> => page.getByRole('tree', { name: 'Meaning' });
const field = (page: Page, label: string): ReturnType<Page['locator']> =>
  meaning(page).getByRole('treeitem', { name: label }).first();

/** Finds a decoded row by moving down with the keyboard, since only visible rows are rendered. */
async function rowOf(page: Page, name: RegExp): Promise<ReturnType<Page['locator']>> {
  const row = meaning(page).getByRole('treeitem', { name }).first();
  await expect(async () => {
    if (!(await row.isVisible())) await meaning(page).press('PageDown');
    await expect(row).toBeVisible({ timeout: 200 });
  }).toPass({ intervals: [50] });
  return row;
}

/** Returns the positions of the highlighted bytes, in order. */
async function highlightedBytes(page: Page): Promise<readonly number[]> {
  return page
    .locator('.hex-cells .lit')
    .evaluateAll((cells) => cells.map((cell) => Number((cell as HTMLElement).dataset['at'])));
}

async function saved(
  download: Download,
  info: TestInfo,
): Promise<{ readonly path: string; readonly bytes: Uint8Array }> {
  const path = info.outputPath(download.suggestedFilename());
  await download.saveAs(path);
  return { path, bytes: new Uint8Array(readFileSync(path)) };
}

test('the Files panel decodes, exports and imports files', async ({ page }, info) => {
  await openFiles(page);

  await test.step('links bytes and decoded fields, and decodes every file of the directory', async () => {
    const reading = page.locator('#byte-read');
    await page.locator('.hex-cells [data-at="17"]').hover();
    await expect(page.locator('.meaning-row.lit')).toHaveText(/crc \d+, valid/);
    expect(await highlightedBytes(page)).toEqual([17, 18, 19, 20]);
    await expect(reading).toHaveText(/crc \d+, valid bytes 17–20/);
    await field(page, 'baseTimestamp').hover();
    await expect.poll(() => highlightedBytes(page)).toEqual([27, 28, 29, 30, 31, 32, 33, 34]);
    await meaning(page).focus();
    await page.keyboard.press('Home');
    await page.keyboard.press('ArrowDown');
    await page.mouse.move(5, 5);
    await expect.poll(() => highlightedBytes(page)).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
    await expect(reading).toHaveText(/baseOffset 0 bytes 0–7/);
    // Clicking a byte inside a record expands the rows that contain it.
    await page.locator('.hex-cells [data-at="61"]').click();
    await expect(page.locator('.meaning-row[aria-selected="true"]')).toHaveText(/^length/);
    await page.keyboard.press('ArrowRight');
    await expect(page.locator('.meaning-row[aria-selected="true"]')).toHaveText(/^attributes/);

    const tree = page.getByRole('tree', { name: 'Log directory' });
    const files: readonly (readonly [RegExp, RegExp])[] = [
      [/^leader-epoch-checkpoint/, /epoch 0 starts at offset 0/],
      [/^partition\.metadata/, /topic_id [\w-]{22}/],
      [/^meta\.properties/, /node\.id 1/],
      [/^replication-offset-checkpoint/, /orders-0 committed below \d+/],
      [/^recovery-point-offset-checkpoint/, /version 0.*entries \d/],
    ];
    for (const [name, says] of files) {
      await tree.getByRole('treeitem', { name }).first().click();
      await expect(meaning(page)).toHaveText(says);
    }
    await tree
      .getByRole('treeitem', { name: /\.index/ })
      .first()
      .click();
    await expect(page.getByText(/preallocated 10 MiB for this index/)).toBeVisible();
    await tree.getByRole('treeitem', { name: /\.log/ }).first().click();
  });

  await test.step('downloads a log that dump-log reads and a zip with the same bytes, and opens a local file', async () => {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Download', exact: true }).click(),
    ]);
    const log = await saved(file, info);
    const dump = execFileSync(process.execPath, [COMMAND, 'dump-log', log.path], { encoding: 'utf8' });
    const batches = dump.split('\n').filter((line) => line.startsWith('baseOffset: '));
    expect(batches.length).toBeGreaterThan(0);
    expect(batches.filter((line) => !line.includes('isvalid: true'))).toEqual([]);
    const [zip] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'orders-0 as zip' }).click(),
    ]);
    const folder = unzipSync((await saved(zip, info)).bytes);
    expect(Object.keys(folder)).toContain('orders-0/leader-epoch-checkpoint');
    expect(folder['orders-0/00000000000000000000.log']).toEqual(log.bytes);
    const path = info.outputPath('leader-epoch-checkpoint');
    writeFileSync(path, '0\n1\n3 17\n');
    await page.locator('input[type=file]').setInputFiles(path);
    await expect(meaning(page)).toHaveText(/epoch 3 starts at offset 17/);
  });

  await test.step('decodes a dropped Kafka file and rejects other files with a message', async () => {
    const drop = (name: string, bytes: number[] | number): Promise<void> =>
      page.evaluate(
        ([fileName, content]) => {
          const data = new DataTransfer();
          data.items.add(new File([new Uint8Array(content as number[])], fileName));
          window.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
        },
        [name, bytes] as const,
      );
    const golden = (path: string): number[] => [...readFileSync(new URL(path, GOLDENS))];
    await drop('holiday.txt', [
      ...Buffer.from('not a log at all, but long enough to have the header of a batch if it were one, which it is not'),
    ]);
    await expect(page.getByText(/holiday\.txt is not a Kafka file/)).toBeVisible();
    await drop('huge.log', 101 * 1024 * 1024);
    await expect(page.getByText(/huge\.log is 101 MiB\. Files over 100 MB cannot be opened/)).toBeVisible();
    for (const codec of ['none', 'zstd']) {
      await drop('00000000000000000000.log', golden(`g-${codec}-0/00000000000000000000.log`));
      await expect(page.getByRole('heading', { name: 'Your file' })).toBeVisible();
      await expect(field(page, 'attributes')).toHaveText(new RegExp(`codec ${codec}, CreateTime`));
      if (codec !== 'none') {
        const records = await rowOf(page, new RegExp(`^.?records ${codec}`));
        await expect(records).toHaveAttribute('aria-expanded', 'false');
        await records.click();
      }
      await (await rowOf(page, /^.?record 0/)).click();
      await expect(await rowOf(page, /^value \{/)).toHaveText(/"id":0/);
      await page.getByRole('button', { name: 'Close Files' }).click();
    }
    const flipped = golden('g-none-0/00000000000000000000.log').map((byte, i) => (i === 400 ? byte ^ 4 : byte));
    await drop('00000000000000000000.log', flipped);
    await expect(page.getByRole('alert').filter({ hasText: /CORRUPT_MESSAGE.*stored crc/ })).toBeVisible();
  });
});
