import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { clippedTexts } from './clipped-texts.ts';
import { expectNoProblems } from './expect-no-problems.ts';
import { installTestFonts } from './fonts.ts';
import { holdMachines, loadPage, resize, switchLanguage } from './page-actions.ts';
import { SCREENSHOT_SCENES } from './screenshot-scenes.ts';
import { stageOverlaps } from './story-problems.ts';

/**
 * Opens each scene once, and checks its stage text, screenshot, accessibility and clipping. After an intended change, run
 * `npm run pictures` and review the result.
 */

const WINDOW_SIZES = [
  [1366, 650],
  [1024, 768],
  [390, 844],
] as const;
const SETTLED_MS = 1000;

for (const { name, screenshot, query = '', link, filled = 'main', reach } of SCREENSHOT_SCENES)
  test(`${name} matches its screenshot, is accessible and clips no text`, async ({ page }) => {
    const [language, theme, size] = screenshot.split('-');
    await installTestFonts(page);
    await holdMachines(page);
    await loadPage(page, `/?paused&lang=en&theme=${theme}&${query}#/1/${link()}`);
    await expect(page.locator('.transport .play')).toBeEnabled();
    await reach?.(page);
    await expect(page.locator(filled).first()).toBeAttached();
    await expectTextSnapshot(page, `${name}.txt`);

    if (language === 'ko') await switchLanguage(page, 'ko');
    if (size === 'phone') await resize(page, 390, 844);
    await page.mouse.move(0, 0);
    await expect(page.locator(filled).first()).toBeAttached();
    expect.soft(await findings(page, 'html')).toEqual([]);
    await expectScreenshot(page, `${name}-${screenshot}.png`);

    for (const [width, height] of WINDOW_SIZES) {
      // Projector mode is not meant for phones.
      if (query === 'projector' && width < height) continue;
      await resize(page, width, height);
      const problems = async () => [...(await clippedTexts(page)), ...(await stageOverlaps(page))];
      await expectNoProblems(problems, { message: `at ${width} by ${height}`, settleMs: 5000 });
    }
  });

/**
 * Compares the stage's text, because a wrong digit is within the pixel tolerance. Truncation depends on the machine, so
 * full texts are read from tooltips.
 */
async function expectTextSnapshot(page: Page, file: string): Promise<void> {
  // Message labels are excluded, because which ones are shown depends on glyph widths.
  const labels = page.locator(
    'svg[data-picture=heads] text, [data-drawing] :is(text, h2, p, li, .cell-name, .cell-offset, .column-name):not(.story-messages *)',
  );
  await expect(labels.first()).toBeAttached();
  await expect(page.locator('.stage-frame[aria-busy=true]')).toHaveCount(0);
  const read = () =>
    labels.evaluateAll((all) => all.map((text) => text.ariaLabel ?? (text.querySelector('title') ?? text).textContent));
  // The history Worker responds to each part of the stage separately. A snapshot must not record a state in between.
  await expect(async () => {
    const texts = await read();
    await page.waitForTimeout(SETTLED_MS);
    expect(await read()).toEqual(texts);
    expect(`${texts.join('\n')}\n`).toMatchSnapshot(file);
  }).toPass({ timeout: 30_000 });
}

/**
 * Retries the comparison, because a resized panel is empty until the history Worker responds, which can outlast two
 * screenshots.
 */
async function expectScreenshot(page: Page, file: string): Promise<void> {
  await expect.soft(() => expect(page).toHaveScreenshot(file)).toPass({ timeout: 20_000 });
}
