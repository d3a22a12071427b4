import { expect, test, type Page } from '@playwright/test';
import { bringOwnFonts } from './fonts.ts';
import { MOMENTS, type Moment } from './moments.ts';

/**
 * Twenty moments as pictures: in both themes, both languages, on a desk and on a phone. A picture that changed for a good reason is
 * made anew with `npm run pictures`, and looked at before it is kept.
 */

// What the page keeps for offline would answer for the fonts.
test.use({ serviceWorkers: 'block' });

const SIZES = { desk: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } } as const;

for (const moment of MOMENTS)
  test(`the picture of ${moment.name} is as it was`, async ({ page }) => {
    await open(page, moment);
    await compare(page, `${moment.name}-en-dark`);
    await page.getByRole('button', { name: 'Light theme' }).click();
    await compare(page, `${moment.name}-en-light`);
    await page.getByRole('button', { name: /switch to Korean/ }).click();
    await compare(page, `${moment.name}-ko-light`);
    await page.getByRole('button', { name: '어두운 테마' }).click();
    await compare(page, `${moment.name}-ko-dark`);
  });

/** At each size; ends at the first, where all buttons are in sight. */
async function compare(page: Page, name: string): Promise<void> {
  await page.mouse.move(0, 0);
  await comesToLookLike(page, `${name}-desk.png`);
  await page.setViewportSize(SIZES.phone);
  await comesToLookLike(page, `${name}-phone.png`);
  await page.setViewportSize(SIZES.desk);
}

/** A panel that has just got its room stands empty until the history Worker answers, which may take longer than two pictures. */
async function comesToLookLike(page: Page, file: string): Promise<void> {
  await expect.soft(() => expect(page).toHaveScreenshot(file)).toPass({ timeout: 20_000 });
}

async function open(page: Page, { query, hash }: Moment): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await bringOwnFonts(page);
  await page.setViewportSize(SIZES.desk);
  await page.goto(`/?paused&lang=en&theme=dark${query === undefined ? '' : `&${query}`}${hash ?? ''}`);
  // It stands still at the moment, and can be played on.
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeEnabled({ timeout: 60_000 });
}
