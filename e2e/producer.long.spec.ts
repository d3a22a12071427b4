import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { producerFrameLink } from './bundled.ts';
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

/** Tests the Producer close-up with a real pointer and keyboard, and its layout. */

test.use({ viewport: { width: 1366, height: 650 } });

test('a new user watches batches fill, changes linger.ms where it is drawn, and shares the picture', async ({
  page,
}) => {
  await loadPage(page, '/');
  await waitForMachines(page);
  await chooseLevel(page, 'Producer');
  await button(page, 'Use small, slow batches').click();
  await expect(page.locator('.batched-record').nth(2)).toBeVisible({ timeout: 30_000 });

  await test.step('the form of a config needs a number, and works by keyboard', async () => {
    await button(page, 'linger.ms 2000').press('Enter');
    const value = page.getByRole('dialog').getByRole('textbox', { name: 'Value' });
    await value.fill('5 s');
    await value.press('Enter');
    await expect(page.getByRole('alert').filter({ hasText: 'Enter a whole number' })).toBeVisible();
    expect(await findings(page, '.setting-form')).toEqual([]);
    await value.fill(' 1,500 ');
    await value.press('Enter');
    await expect(page.getByRole('heading', { name: /^producer-1 restarted with the new configs/ })).toBeVisible();
    await expect(button(page, 'linger.ms 1500')).toBeFocused();
    await pause(page);
  });

  await test.step('a link and an exported picture show the same level', async () => {
    expect(await findings(page, '.producer-stage')).toEqual([]);
    const other = await page.context().newPage();
    await loadPage(other, await sharedLink(page));
    await expect(button(other, 'linger.ms 1500')).toBeVisible();
    await other.close();
    await chooseFromMore(page, /^Save/);
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('dialog').getByRole('button', { name: 'SVG' }).click(),
    ]);
    expect(readFileSync(await download.path(), 'utf8')).toMatch(/A batch for each partition.*To broker 1/s);
  });
});

const FRAMES = [
  'defaults',
  'waiting',
  'inFlight',
  'noLinger',
  'compressed',
  'sticky',
  'lost',
  'retry',
  'duplicate',
  'storedAgain',
  'fullBuffer',
  'restart',
  'busy',
] as const;

for (const [i, name] of FRAMES.entries())
  test(`the frame ${name} is accessible and legible at every size`, { tag: '@sweep-only' }, async ({ page }) => {
    await installTestFonts(page);
    await holdMachines(page);
    const link = producerFrameLink(name, i % 2 === 0 ? 'kraft' : 'zookeeper');
    const problems = async () => [...(await clippedTexts(page)), ...(await stageOverlaps(page))];
    for (const look of ['lang=en&theme=light', 'lang=ko&theme=dark']) {
      await loadPage(page, `/?paused&${look}#/1/${link}`);
      await expect(page.locator('.producer-row').first()).toBeVisible();
      expect.soft(await findings(page, '.producer-stage')).toEqual([]);
      for (const [width, height, form] of [
        [1366, 650, 'wide'],
        [960, 650, 'medium'],
        [900, 650, 'compact'],
        [390, 844, 'stacked'],
      ] as const) {
        await resize(page, width, height);
        await expect(page.locator(`.producer-scene.on-${form}`)).toBeVisible();
        await expectNoProblems(problems, { message: `${look} at ${width}`, settleMs: 3000 });
      }
    }
    await page.setViewportSize({ width: 600, height: 400 });
    await loadPage(page, `/?embed&paused#/1/${link}`);
    await expect(page.locator('.producer-scene.on-small')).toBeVisible();
    await expectNoProblems(problems, { message: 'in an embed', settleMs: 3000 });
  });
