import { expect, test, type Page } from '@playwright/test';
import { installTestFonts } from './fonts.ts';
import { SCREENSHOT_SCENES, type ScreenshotScene } from './screenshot-scenes.ts';
import { waitForMachines, chooseFromMore } from './page-actions.ts';

/**
 * Compares the stage text of each moment with its golden file, and the page with a screenshot. Together the screenshots
 * cover every pair of language, theme and size. After an intended change, run `npm run pictures` and review the result.
 */

const SIZES = { desk: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } } as const;

for (const moment of SCREENSHOT_SCENES)
  test(`matches the screenshot of ${moment.name}`, async ({ page }) => {
    await open(page, moment);
    await resize(page, moment, 'desk');
    await expectTextSnapshot(page, `${moment.name}.txt`);
    if (moment.screenshot === undefined) return;
    const [language, theme, size] = moment.screenshot.split('-');
    if (theme === 'light') await chooseFromMore(page, 'Light theme');
    if (language === 'ko') await chooseFromMore(page, /한국어/);
    await page.mouse.move(0, 0);
    await page.locator('.more-menu').blur();
    if (size === 'phone') await resize(page, moment, 'phone');
    await expectScreenshot(page, `${moment.name}-${moment.screenshot}.png`);
  });

/** Resizes and waits for the layout and content, because a newly recorded screenshot has no baseline to wait for. */
async function resize(page: Page, { filled = 'main' }: ScreenshotScene, size: keyof typeof SIZES): Promise<void> {
  await page.setViewportSize(SIZES[size]);
  await expect(
    page
      .locator(size === 'phone' ? '.app.phone' : '.app:not(.phone)')
      .locator(filled)
      .first(),
  ).toBeAttached();
}

/**
 * Compares the stage's text, because a wrong digit is within the pixel tolerance. Truncation depends on the machine, so
 * full texts are read from tooltips.
 */
async function expectTextSnapshot(page: Page, file: string): Promise<void> {
  // Packet and flow labels are excluded, because which ones are shown depends on glyph widths.
  const texts = await page
    .locator('.stage-layers > svg text, svg[data-picture=heads] text, .simple-stage :is(text, h2, p, li)')
    .evaluateAll((all) => all.map((text) => (text.querySelector('title') ?? text).textContent));
  expect(texts).not.toEqual([]);
  expect.soft(`${texts.join('\n')}\n`).toMatchSnapshot(file);
}

/**
 * Retries the comparison, because a resized panel is empty until the history Worker responds, which can outlast two
 * screenshots.
 */
async function expectScreenshot(page: Page, file: string): Promise<void> {
  await expect.soft(() => expect(page).toHaveScreenshot(file)).toPass({ timeout: 20_000 });
}

async function open(page: Page, moment: ScreenshotScene): Promise<void> {
  const { query, hash } = moment;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await installTestFonts(page);
  await page.setViewportSize(SIZES.desk);
  await page.goto(`/?paused&lang=en&theme=dark${query === undefined ? '' : `&${query}`}${hash}`);
  // The run is paused at the link's time and ready to play.
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeEnabled({ timeout: 60_000 });
  // Otherwise the run would play on while a command of `reach` waits for the Workers.
  await waitForMachines(page);
  await moment.reach?.(page);
}
