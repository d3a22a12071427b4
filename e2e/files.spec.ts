import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test, type Download, type Page, type TestInfo } from '@playwright/test';
import { unzipSync } from 'fflate';
import { chooseMenuItem, openPaused, openPage, setSpeed, switchLanguage } from './page-actions.ts';

/**
 * Tests the Files panel: bytes and decoded fields, unflushed data, import and export, and the effects of time and
 * faults.
 */

const GOLDENS = new URL('../src/testing/goldens/segments/', import.meta.url);

/** Opens the Files panel in place of the stage. */
async function openFiles(page: Page, moment = 'first-look?t=24s'): Promise<void> {
  await page.addInitScript(() =>
    localStorage.setItem('highwater.panels', JSON.stringify({ places: { files: 'full' } })),
  );
  await openPaused(page, moment);
  await chooseMenuItem(page, 'Menu of Broker 1', /^Files/);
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

test(
  'links bytes and decoded fields, explains them in each language, and decodes every file of the directory',
  { tag: '@journey' },
  async ({ page }) => {
    await openFiles(page);
    const reading = page.locator('#byte-read');
    await page.locator('.hex-cells [data-at="17"]').hover();
    await expect(page.locator('.meaning-row.lit')).toHaveText(/crc \d+, valid/);
    expect(await highlightedBytes(page)).toEqual([17, 18, 19, 20]);
    await expect(reading).toHaveText(/crc \d+, valid bytes 17–20The CRC-32C checksum of the rest of the batch/);
    await field(page, 'baseTimestamp').hover();
    await expect.poll(() => highlightedBytes(page)).toEqual([27, 28, 29, 30, 31, 32, 33, 34]);
    await meaning(page).focus();
    await page.keyboard.press('Home');
    await page.keyboard.press('ArrowDown');
    await page.mouse.move(5, 5);
    await expect.poll(() => highlightedBytes(page)).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
    await expect(reading).toHaveText(/baseOffset 0 bytes 0–7The offset of the first record/);
    // Clicking a byte inside a record expands the rows that contain it.
    await page.locator('.hex-cells [data-at="61"]').click();
    await expect(page.locator('.meaning-row[aria-selected="true"]')).toHaveText(/^length/);
    await page.keyboard.press('ArrowRight');
    await expect(page.locator('.meaning-row[aria-selected="true"]')).toHaveText(/^attributes/);

    const tree = page.getByRole('tree', { name: 'Log directory' });
    const files: readonly (readonly [RegExp, RegExp])[] = [
      [/^leader-epoch-checkpoint/, /epoch 0 starts at offset 0/],
      [/^partition\.metadata/, /topic_id [\w-]{22}/],
      [/^meta\.properties/, /broker\.id 1.*cluster\.id/],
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
    await switchLanguage(page, 'ko');
    await page.locator('.hex-cells [data-at="17"]').hover();
    await expect(reading).toHaveText(/crc \d+, 맞음 바이트 17–20배치의 나머지 부분에 대한 CRC-32C 체크섬입니다/);
    await page.locator('.hex').press('Escape');
    await expect(page.locator('.files-panel')).toBeHidden();
  },
);

test('downloads a log that dump-log reads and a zip with the same bytes, and opens a local file', async ({
  page,
}, info) => {
  await openFiles(page);
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download', exact: true }).click(),
  ]);
  const log = await saved(file, info);
  const dump = execFileSync(
    process.execPath,
    ['node_modules/tsx/dist/cli.mjs', 'src/cli/highwater.ts', 'dump-log', log.path],
    { encoding: 'utf8' },
  );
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

test('shows write-back, no loss on a kill, per-file loss on a power cut, and recovery from corruption', async ({
  page,
}) => {
  test.setTimeout(240_000);
  await openFiles(page);
  const pages = page.locator('.file-pages');
  const diskEvents = page.locator('.disk-events');
  await expect(pages.getByText(/survives a kill but not a power cut/)).toBeVisible({ timeout: 60_000 });
  expect(await page.locator('.hex i.unwritten').count()).toBeGreaterThan(0);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  // Write-back recurs for as long as the broker writes.
  await page.waitForFunction(() => document.querySelector('.file-pages .page-strip.flushing') !== null, null, {
    polling: 'raf',
    timeout: 90_000,
  });
  await page.getByRole('button', { name: 'Kill', exact: true }).click();
  await expect(diskEvents.getByText(/its writes are still in the page cache/)).toBeVisible();
  await setSpeed(page, 5);
  await expect(pages.getByText(/survives a kill or a power cut/)).toBeVisible({ timeout: 60_000 });
  await setSpeed(page, 1);
  await page.getByRole('button', { name: 'Power off', exact: true }).click();
  await expect(diskEvents.getByText(/lost power/)).toBeVisible();
  await page.locator('.hex-cells [data-at="70"]').click();
  await page.getByRole('button', { name: 'Corrupt byte 70' }).click();
  await expect(page.getByRole('alert').filter({ hasText: 'CORRUPT_MESSAGE' })).toBeVisible();
  await page.getByRole('button', { name: 'Restart', exact: true }).click();
  await expect(diskEvents.getByText(/recovered orders-0 up to offset 0; the next batch .* was discarded/)).toBeVisible({
    timeout: 90_000,
  });
  await expect(
    diskEvents.getByText(/batch by batch, verified each checksum and rebuilt the indexes/).first(),
  ).toBeVisible();
  await expect(page.getByRole('alert').filter({ hasText: 'CORRUPT_MESSAGE' })).toBeHidden();
  // Once the broker follows again, fetched data goes to the page cache first. The run is paused, so it stays there
  // until the power cut.
  await openFiles(page, 'first-look?do=24s:powerOff(machine=b1)&do=32s:start(b1)&t=44s');
  await expect(diskEvents.getByText(/batch by batch, verified each checksum/).first()).toBeVisible();
  await expect(page.getByRole('tabpanel', { name: 'Partition' })).toContainText(/Leader\s*2/);
  await expect(pages.getByText(/survives a kill but not a power cut/)).toBeVisible();
  await page.getByRole('button', { name: 'Power off mid-write' }).click();
  await expect(page.getByRole('list', { name: 'Lost with the page cache' }).first()).toHaveText(
    /\.log−\d.*last page torn/,
  );
  // The menu corrupts a page without a selected byte. A dirty page shows it only after a power cut.
  await page.getByRole('button', { name: /^Close Files/ }).click();
  await chooseMenuItem(page, 'Menu of Broker 2', /^Disk/, /^Corrupt a page/);
  await expect(page.getByRole('radio', { name: /^Right now/ })).toContainText('the page is dirty');
  await expect(page.getByRole('button', { name: 'Corrupt the page' })).toBeDisabled();
  await page.getByRole('radio', { name: /^After a power cut/ }).click();
  await page.getByRole('button', { name: 'Corrupt the page' }).click();
  await expect(page.getByRole('alert').filter({ hasText: 'CORRUPT_MESSAGE' })).toBeVisible();
});

test('decodes a dropped Kafka file and rejects other files with a message', async ({ page }) => {
  await openPaused(page, 'first-look?t=24s');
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

test('switches between bytes and decoded fields on a phone, and keeps the explanation visible', async ({ browser }) => {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, hasTouch: true });
  const page = await context.newPage();
  await page.goto('/');
  await page.getByRole('button', { name: 'Partition' }).click({ timeout: 60_000 });
  await page
    .getByRole('button', { name: /^broker 1/i })
    .last()
    .click({ timeout: 60_000 });
  await expect(page.getByRole('treeitem', { name: /^batch/ }).first()).toBeVisible({ timeout: 60_000 });
  await page.getByRole('radio', { name: 'Bytes' }).click();
  await expect(page.locator('.hex-8 .hex-line').first()).toBeVisible();
  await expect(meaning(page)).toBeHidden();
  await page.locator('.hex-cells [data-at="17"]').tap();
  await expect(page.getByText(/The CRC-32C checksum of the rest of the batch/)).toBeInViewport();
  const overflow = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
  expect(overflow).toBe(0);
  await context.close();
});

test('shows segment rolling, retention and compaction in the tanks and the Files panel after a topic config change', async ({
  page,
}) => {
  test.setTimeout(240_000);
  await openPage(page, '/#/1/first-look');
  const dialog = page.getByRole('dialog');
  const apply = async (settings: Readonly<Record<string, string>>): Promise<void> => {
    await chooseMenuItem(page, 'Menu of orders-0', /^Topic settings/);
    for (const [name, value] of Object.entries(settings)) {
      const input = dialog.getByLabel(new RegExp(`^${name.replaceAll('.', '\\.')}`));
      if (name === 'cleanup.policy') await input.selectOption(value);
      else await input.fill(value);
    }
    await dialog.getByRole('button', { name: 'Apply' }).click();
    await expect(dialog).toBeHidden({ timeout: 60_000 });
  };
  await setSpeed(page, 10);
  await apply({ 'segment.bytes': '400', 'retention.ms': '8000' });
  await chooseMenuItem(page, 'Menu of Broker 1', /^Files/);
  const diskEvents = page.locator('.disk-events');
  await expect(diskEvents).toContainText(/rolled a new segment of orders-\d/, { timeout: 60_000 });
  await expect(diskEvents).toContainText(/deleted \d+ segments? of orders-\d, .*retention\.ms/, {
    timeout: 60_000,
  });
  await page.getByRole('button', { name: 'Close Files' }).click();
  await apply({ 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0.1' });
  await expect(
    page.getByRole('tabpanel').getByText(/Compaction removed \d+ records with a newer record for the same key/),
  ).toBeVisible({ timeout: 90_000 });
  await expect(page.getByRole('group', { name: 'Legend' })).toContainText(/compact/);
});

test("shows a full disk and its effect on the broker's card, and marks its files without hiding them", async ({
  page,
}) => {
  await openPage(page, '/#/1/first-look');
  await setSpeed(page, 5);
  await chooseMenuItem(page, 'Menu of Broker 1', /^Disk/, /^Fill the disk/);
  const stage = page.getByRole('group', { name: 'Cluster' });
  await expect(stage.getByText('disk full')).toBeVisible();
  await expect(stage.getByText('all 3 replicas are down')).toBeVisible({ timeout: 60_000 });
  await chooseMenuItem(page, 'Menu of Broker 2', /^Disk/, /^Fail the disk/);
  // The broker goes down shortly, but its name still opens the menu.
  await page.getByRole('button', { name: /^Broker 2,/ }).click();
  await page.getByRole('menuitem', { name: /^Files/ }).click();
  await expect(page.getByText(/The disk has failed\. The files are still on it/)).toBeVisible();
  await expect(page.getByRole('treeitem', { name: /^0+\.log.*every access fails with EIO/ }).first()).toBeVisible();
});
