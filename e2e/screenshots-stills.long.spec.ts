import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import sharp from 'sharp';
import { stillPath } from '../src/ui/loading/first-screen-still.ts';
import { installTestFonts } from './fonts.ts';
import { changedShare } from './manual-picture.ts';
import { holdMachines, loadPage, resize, switchLanguage } from './page-actions.ts';
import { waitForFrames } from './wait-for-frames.ts';

/** The loading screen shows these stills of the first screen. `npm run pictures` retakes the ones that are out of date. */

const WINDOW_SIZES = [
  ['wide', 1366, 650],
  ['phone', 390, 844],
] as const;
/** This share of the pixels covers font rendering on other machines. A changed word is caught by the text snapshot. */
const TOLERANCE = 0.003;

test('the stills of the loading screen show the first screen', async ({ page }) => {
  await installTestFonts(page);
  // No time passes without the machines, so the page stays at its first frame.
  await holdMachines(page);
  await loadPage(page, '/?lang=en');
  await expect(page.locator('.record').first()).toBeVisible();
  const texts: string[] = [];
  for (const language of ['en', 'ko'] as const) {
    await switchLanguage(page, language);
    for (const [layout, width, height] of WINDOW_SIZES) {
      await resize(page, width, height);
      await expect(page.locator('.stage-frame[aria-busy=false] .record').first()).toBeVisible();
      for (const theme of ['light', 'dark'] as const)
        await expectStill(`public/${stillPath(layout, { language, theme })}`, await takeStill(page, theme));
      texts.push((await page.locator('.stage-frame :is(h2, p, li, button)').allTextContents()).join('\n'));
    }
  }
  expect(`${texts.join('\n\n')}\n`).toMatchSnapshot('stills.txt');
});

/** Returns the visible part of the stage as WebP. */
async function takeStill(page: Page, theme: string): Promise<Buffer> {
  const clip = await page.evaluate((name) => {
    document.documentElement.dataset['theme'] = name;
    const [stage, main] = ['.stage-frame', 'main'].map((part) => document.querySelector(part)?.getBoundingClientRect());
    if (stage === undefined || main === undefined) throw new Error('expected the stage');
    return { x: 0, y: stage.top, width: innerWidth, height: Math.min(stage.bottom, main.bottom) - stage.top };
  }, theme);
  await waitForFrames(page, 3);
  const screenshot = await page.screenshot({ clip, animations: 'disabled' });
  return sharp(screenshot).webp({ quality: 30, effort: 6 }).toBuffer();
}

async function expectStill(file: string, still: Buffer): Promise<void> {
  const share = existsSync(file) ? await changedShare(readFileSync(file), still) : 1;
  if (process.env['HIGHWATER_RETAKE'] === undefined)
    return expect.soft(share, `${file} is out of date; run npm run update -- pictures`).toBeLessThan(TOLERANCE);
  mkdirSync(dirname(file), { recursive: true });
  if (share > 0) writeFileSync(file, still);
}
