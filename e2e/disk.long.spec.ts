import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { diskFrameLink } from './bundled.ts';
import { clippedTexts } from './clipped-texts.ts';
import { expectNoProblems } from './expect-no-problems.ts';
import { installTestFonts } from './fonts.ts';
import {
  button,
  chooseFromMore,
  chooseLevel,
  holdMachines,
  loadPage,
  pause,
  resize,
  setSpeed,
  sharedLink,
  waitForMachines,
} from './page-actions.ts';
import { stageOverlaps } from './story-problems.ts';

/** Tests the Disk close-up with a real pointer and keyboard, and its layout. */

test.use({ viewport: { width: 1366, height: 650 } });

test('a new user sees a segment roll after two clicks, fetches an offset, and opens its batch', async ({ page }) => {
  await loadPage(page, '/');
  await waitForMachines(page);
  await chooseLevel(page, 'Disk');
  await button(page, 'Use tiny segments').click();
  await expect(page.getByRole('heading', { name: /^The log rolled to a new segment/ })).toBeVisible();
  await expect(page.locator('.disk-segment.closed').first()).toBeVisible();

  await test.step('a Fetch needs a number, and shows its three steps', async () => {
    await setSpeed(page, 2);
    await button(page, 'Fetch an offset…').click();
    const offset = page.getByRole('textbox', { name: 'Offset' });
    await offset.fill('-5');
    await offset.press('Enter');
    await expect(page.getByRole('alert').filter({ hasText: 'An offset is a whole number' })).toBeVisible();
    await offset.fill(' 8 ');
    await offset.press('Enter');
    await expect(page.locator('.step-number')).toHaveText(['1', '2', '3']);
    await pause(page);
  });

  await test.step('the keyboard opens a batch, which a link and an exported picture keep', async () => {
    const batches = page.getByRole('listbox', { name: 'Batches' });
    await batches.press('Home');
    await batches.press('Enter');
    const records = page.getByRole('region', { name: /^The batch with offsets? 0/ });
    await expect(records.getByRole('row').nth(1)).toContainText('order #');
    expect(await findings(page, '.disk-stage')).toEqual([]);
    const other = await page.context().newPage();
    await loadPage(other, await sharedLink(page));
    await expect(other.getByRole('region', { name: /^The batch with offsets? 0/ })).toBeVisible();
    await other.close();
    await chooseFromMore(page, /^Save/);
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('dialog').getByRole('button', { name: 'SVG' }).click(),
    ]);
    expect(readFileSync(await download.path(), 'utf8')).toMatch(/Page cache.*replication-offset-checkpoint/s);
    await page.keyboard.press('Escape');
    await button(records, 'Show its bytes').click();
    await expect(page.locator('.meaning-row[aria-selected=true]')).toHaveText(/baseOffset 0/);
  });

  await test.step('Escape closes Files and the batch, and then goes up to Replicas, whose bottom rows lead back', async () => {
    for (const gone of ['.files-panel', '.batch-records', '.disk-stage']) {
      await page.keyboard.press('Escape');
      await expect(page.locator(gone)).toHaveCount(0);
    }
    const row = await page.locator('[data-host=b2] [data-summary]').boundingBox();
    await page.mouse.click((row?.x ?? 0) + 20, (row?.y ?? 0) + 8);
    await expect(page.locator('.disk-bar h2')).toHaveText('Broker 2');
  });
});

const FRAMES = [
  'append',
  'writeBack',
  'roll',
  'lookup',
  'kill',
  'powerCut',
  'recovery',
  'coldRead',
  'retention',
  'cleaning',
  'cleaned',
  'corrupt',
  'truncation',
] as const;

for (const [i, name] of FRAMES.entries())
  test(`the frame ${name} is accessible and legible at every size`, { tag: '@sweep-only' }, async ({ page }) => {
    await installTestFonts(page);
    await holdMachines(page);
    for (const look of ['lang=en&theme=light', 'lang=ko&theme=dark']) {
      await loadPage(page, `/?paused&${look}#/1/${diskFrameLink(name, i % 2 === 0 ? 'kraft' : 'zookeeper')}`);
      await expect(page.locator('.batch-tile').first()).toBeVisible();
      expect.soft(await findings(page, '.disk-stage')).toEqual([]);
      for (const [width, height] of [
        [1366, 650],
        [960, 650],
        [390, 844],
      ] as const) {
        await resize(page, width, height);
        await expect(
          page.locator(`.disk-scene.on-${width > 1000 ? 'wide' : width > 500 ? 'medium' : 'phone'}`),
        ).toBeVisible();
        const problems = async () => [...(await clippedTexts(page)), ...(await stageOverlaps(page))];
        await expectNoProblems(problems, { message: `${look} at ${width}`, settleMs: 3000 });
      }
    }
  });
