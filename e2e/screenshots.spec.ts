import { expect, test, type Page } from '@playwright/test';
import { bringOwnFonts } from './fonts.ts';
import { MOMENTS, type Moment } from './moments.ts';
import { hasMachines } from './reader.ts';

/**
 * Compares the stage text of each moment with its golden file, and the page with a screenshot. Together the screenshots cover every pair of language,
 * theme and size. After an intended change, run `npm run pictures` and review the result.
 */

const SIZES = { desk: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } } as const;

for (const moment of MOMENTS)
  test(`the picture of ${moment.name} is as it was`, async ({ page }) => {
    await open(page, moment);
    await resize(page, moment, 'desk');
    await readsLike(page, `${moment.name}.txt`);
    if (moment.screenshot === undefined) return;
    const [language, theme, size] = moment.screenshot.split('-');
    if (theme === 'light') await page.getByRole('button', { name: 'Light theme' }).click();
    if (language === 'ko') await page.getByRole('button', { name: /switch to Korean/ }).click();
    await page.mouse.move(0, 0);
    if (size === 'phone') await resize(page, moment, 'phone');
    await comesToLookLike(page, `${moment.name}-${moment.screenshot}.png`);
  });

/** A picture that is taken anew has none to wait for, so the page must have its form and its content before. */
async function resize(page: Page, { filled = 'main' }: Moment, size: keyof typeof SIZES): Promise<void> {
  await page.setViewportSize(SIZES[size]);
  await expect(
    page
      .locator(size === 'phone' ? '.app.phone' : '.app:not(.phone)')
      .locator(filled)
      .first(),
  ).toBeAttached();
}

/** A wrong digit is fewer pixels than pictures may differ by. Where a text is cut depends on the machine, so it is read whole, from its title. */
async function readsLike(page: Page, file: string): Promise<void> {
  // Which packets and which lines of the flow are named depends on the width of letters, so these are not read.
  const texts = await page
    .locator('.stage-layers > svg text, svg[data-picture=heads] text')
    .evaluateAll((all) => all.map((text) => (text.querySelector('title') ?? text).textContent));
  expect(texts).not.toEqual([]);
  expect.soft(`${texts.join('\n')}\n`).toMatchSnapshot(file);
}

/** A panel that has just got its room stands empty until the history Worker answers, which may take longer than two pictures. */
async function comesToLookLike(page: Page, file: string): Promise<void> {
  await expect.soft(() => expect(page).toHaveScreenshot(file)).toPass({ timeout: 20_000 });
}

async function open(page: Page, moment: Moment): Promise<void> {
  const { query, hash } = moment;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await bringOwnFonts(page);
  await page.setViewportSize(SIZES.desk);
  await page.goto(`/?paused&lang=en&theme=dark${query === undefined ? '' : `&${query}`}${hash}`);
  // It stands still at the moment, and can be played on.
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeEnabled({ timeout: 60_000 });
  // Else the run would play on while a command of `reach` waits for them.
  await hasMachines(page);
  await moment.reach?.(page);
}
