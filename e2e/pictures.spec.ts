import { expect, test, type Page, type ViewportSize } from '@playwright/test';
import { bringOwnFonts } from './fonts.ts';
import { MOMENTS, type Moment } from './moments.ts';
import { hasMachines, isChecked } from './reader.ts';

/**
 * Twenty moments as pictures: in both themes, both languages, on a desk and on a phone. A picture that changed for a good reason is
 * made anew with `npm run pictures`, and looked at before it is kept.
 */

const SIZES = { desk: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } } as const;

for (const moment of MOMENTS)
  test(`the picture of ${moment.name} is as it was`, async ({ page }) => {
    await open(page, moment);
    await resize(page, moment, 'desk');
    await compare(page, moment, 'en-dark');
    await page.getByRole('button', { name: 'Light theme' }).click();
    await compare(page, moment, 'en-light');
    await page.getByRole('button', { name: /switch to Korean/ }).click();
    await compare(page, moment, 'ko-light');
    await page.getByRole('button', { name: '어두운 테마' }).click();
    await compare(page, moment, 'ko-dark');
  });

const LITTLE_ROOM = [
  { name: 'phone-at-200-percent', size: { width: 195, height: 422 }, look: '', filled: '.top + .nav' },
  {
    name: 'files-on-a-low-laptop',
    size: { width: 1366, height: 650 },
    look: '&file=b1:orders-0/00000000000000000000.log@61',
    filled: '.side .meaning-row.lit',
  },
];

for (const { name, size, look, filled } of LITTLE_ROOM)
  test(`the picture of ${name} is as it was`, async ({ page }) => {
    await open(page, { name, hash: `#/1/kill-the-leader?t=28s${look}` }, size);
    await expect(page.locator(filled)).toBeVisible();
    await comesToLookLike(page, `${name}.png`);
  });

/** At each size; ends at the first, where all buttons are in sight. */
async function compare(page: Page, moment: Moment, look: string): Promise<void> {
  const name = `${moment.name}-${look}`;
  await page.mouse.move(0, 0);
  await comesToLookLike(page, `${name}-desk.png`);
  if (look === 'en-dark') await readsLike(page, `${moment.name}.txt`);
  await resize(page, moment, 'phone');
  await comesToLookLike(page, `${name}-phone.png`);
  await resize(page, moment, 'desk');
}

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

async function open(page: Page, moment: Moment, size: ViewportSize = SIZES.desk): Promise<void> {
  const { query, hash } = moment;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await bringOwnFonts(page);
  await page.setViewportSize(size);
  await page.goto(`/?paused&lang=en&theme=dark${query === undefined ? '' : `&${query}`}${hash ?? ''}`);
  // It stands still at the moment, and can be played on.
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeEnabled({ timeout: 60_000 });
  // Else the run would play on while a command of `reach` waits for them.
  if (hash !== undefined) await hasMachines(page);
  await isChecked(page);
  await moment.reach?.(page);
}
