import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { CONTROLLERS_FRAMES, controllersFrameLink } from './bundled.ts';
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
  sharedLink,
  waitForMachines,
} from './page-actions.ts';
import { stageOverlaps } from './story-problems.ts';

/** Tests the Controllers close-up with a real pointer and keyboard, and its layout. */

test.use({ viewport: { width: 1366, height: 650 } });

test('a new user changes the metadata, reads a record by keyboard, and shares the picture', async ({ page }) => {
  await loadPage(page, '/');
  await waitForMachines(page);
  await chooseLevel(page, 'Controllers');
  await button(page, 'Change the metadata').click();
  await page.getByRole('menuitem', { name: /retention\.ms/ }).click();
  await expect(page.locator('.metadata-row.mine.committed')).toHaveCount(3, { timeout: 30_000 });
  await pause(page);

  await test.step('the arrow keys choose a record of a log', async () => {
    const log = page.getByRole('listbox', { name: /controller 101/ });
    await log.press('ArrowDown');
    await log.press('ArrowDown');
    const from = await log.getByRole('option').nth(1).getAttribute('data-from');
    await expect(log.getByRole('option', { selected: true })).toHaveAttribute('data-from', String(from));
    await expect(page.locator('.record-line .message-cargo')).toHaveText(String(from));
  });

  await test.step('a link and an exported picture show the same level', async () => {
    expect(await findings(page, '.controllers-stage')).toEqual([]);
    const other = await page.context().newPage();
    await loadPage(other, await sharedLink(page));
    await expect(other.locator('.metadata-row.mine')).toHaveCount(3);
    await other.close();
    await chooseFromMore(page, /^Save/);
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('dialog').getByRole('button', { name: 'SVG' }).click(),
    ]);
    expect(readFileSync(await download.path(), 'utf8')).toMatch(/Config of orders.*Observers/s);
  });
});

const SIZES = [
  [1366, 650],
  [960, 650],
  [390, 844],
] as const;

for (const name of CONTROLLERS_FRAMES)
  test(`the frame ${name} is accessible and legible at every size`, { tag: '@sweep-only' }, async ({ page }) => {
    await installTestFonts(page);
    await holdMachines(page);
    const link = controllersFrameLink(name);
    const drawing = page.locator('.control-scene, .failover').first();
    const problems = async () => [...(await clippedTexts(page)), ...(await stageOverlaps(page))];
    for (const look of ['lang=en&theme=light', 'lang=ko&theme=dark']) {
      await resize(page, 1366, 650);
      await loadPage(page, `/?paused&${look}#/1/${link}`);
      await expect(drawing).toBeVisible();
      for (const [width, height] of SIZES) {
        await resize(page, width, height);
        await expectNoProblems(problems, { message: `${look} at ${width}`, settleMs: 3000 });
        // A narrow row has a shorter text, which its accessible name must contain.
        expect.soft(await findings(page, '.controllers-stage'), `${look} at ${width}`).toEqual([]);
      }
    }
    await page.setViewportSize({ width: 600, height: 400 });
    await loadPage(page, `/?embed&paused#/1/${link}`);
    await expect(drawing).toBeVisible();
    await expectNoProblems(problems, { message: 'in an embed', settleMs: 3000 });
  });
