import { expect, test as base, type Locator, type Page } from '@playwright/test';
import { CHROMIUM_ARGS } from './chromium-args.ts';
import { cutTexts } from './cut-texts.ts';
import { drawnSize, isEnlarged } from './drawn-size.ts';
import { bringOwnFonts } from './fonts.ts';
import { byPalette, isChecked } from './reader.ts';

/** Who has set a larger font in the browser gets a page that is as much larger, and loses nothing. */

const DESK = { width: 1440, height: 900 };

const READERS = [
  { name: '32 px on a desk', font: 32, window: DESK, query: 'lang=en', larger: 2 },
  { name: '24 px on a desk, in Korean', font: 24, window: DESK, query: 'lang=ko', larger: 1.5 },
  { name: '24 px with a projector', font: 24, window: DESK, query: 'lang=en&projector', larger: 1.5 * 1.25, stage: 1.5 },
  // As far as it stays 320 of its own pixels wide.
  { name: '32 px on an upright phone', font: 32, window: { width: 390, height: 844 }, query: 'lang=en', larger: 390 / 320 },
];

/** The page of a browser that is started with a font size: one that is given later does not last. */
const test = base.extend<{ font: number }>({
  font: [16, { option: true }],
  page: async ({ playwright, launchOptions, font }, provide) => {
    const browser = await playwright.chromium.launch({ ...launchOptions, args: [...CHROMIUM_ARGS, `--blink-settings=defaultFontSize=${font}`] });
    await provide(await browser.newPage({ reducedMotion: 'reduce' }));
    await browser.close();
  },
});

async function open(page: Page, query: string): Promise<void> {
  await bringOwnFonts(page);
  await page.goto(`/?paused&${query}#/1/first-look?t=24s`);
  await isChecked(page);
  // The gestures come with a script of their own, after the first picture.
  await page.waitForFunction(() => '__zoom' in (document.querySelector('.stage-layers') ?? {}));
}

function boxOf(part: Locator): Promise<DOMRect> {
  return part.evaluate((element) => element.getBoundingClientRect().toJSON() as DOMRect);
}

async function expectWhole(page: Page): Promise<void> {
  expect(await cutTexts(page)).toEqual([]);
  const [app, wide] = [await boxOf(page.locator('.app')), await page.evaluate(() => document.body.scrollWidth - document.body.clientWidth)];
  expect([Math.round(app.width), wide]).toEqual([page.viewportSize()?.width, 0]);
}

for (const { name, font, window, query, larger, stage = larger } of READERS)
  test.extend({ font })(`[R6] with a font of ${name} text is larger and whole, a menu opens at the pointer, and a drag cuts a cable`, async ({ page }) => {
    await page.setViewportSize(window);
    await open(page, query);
    for (const [text, times] of Object.entries({ '.narrator-line': larger, '[data-host=b2] text': stage })) {
      const pixels = await page.evaluate(drawnSize, text);
      expect(isEnlarged(pixels, times), `${text} has ${pixels} px`).toBe(true);
    }
    await expectWhole(page);

    const headOf = async (host: string): Promise<[number, number]> => {
      const { x, y, width, height } = await boxOf(page.locator(`[data-host=${host}] text`).first());
      return [x + width / 2, y + height / 2];
    };
    const [x, y] = await headOf('b1');
    await page.mouse.click(x, y);
    await expect(page.getByRole('menu')).toBeInViewport({ ratio: 1 });
    const menu = await boxOf(page.getByRole('menu'));
    // Beside the pointer, or as near as the window lets it.
    expect(Math.abs(menu.x - Math.min(x, window.width - menu.width))).toBeLessThan(12);
    expect(Math.abs(menu.y - Math.min(y, window.height - menu.height))).toBeLessThan(12);
    await expectWhole(page);
    await page.keyboard.press('Escape');

    const cable = page.getByRole('button', { name: /(Broker|브로커) 2 – (Broker|브로커) 3/ });
    await expect(cable).not.toHaveAccessibleName(/cut|끊/);
    await page.mouse.move(...(await headOf('b2')));
    await page.mouse.down();
    await page.mouse.move(...(await headOf('b3')), { steps: 3 });
    await page.mouse.up();
    await expect(cable).toHaveAccessibleName(/cut|끊/);
  });

test.extend({ font: 32 })('[R6] the page has the form of half the window, keeps dialogs within it, and follows when the font is set back', async ({ page }) => {
  await open(page, 'lang=ko');
  await expect(page.locator('.app.phone')).toBeVisible();
  const stage = await boxOf(page.locator('.stage-frame'));
  expect(stage.height).toBeGreaterThan(DESK.height * 0.8);
  expect(stage.width).toBeGreaterThan(DESK.width * 0.55);
  for (const wanted of ['Lessons', 'Glossary']) {
    await byPalette(page, wanted);
    await expect(page.locator('dialog.modal')).toBeInViewport({ ratio: 1 });
    await expectWhole(page);
    await page.keyboard.press('Escape');
  }
  const settings = await page.context().newCDPSession(page);
  await expect(async () => {
    await settings.send('Page.setFontSizes', { fontSizes: { standard: 16 } });
    await expect(page.locator('.app.phone')).toBeHidden({ timeout: 2000 });
    expect((await boxOf(page.locator('.top'))).height).toBe(48);
  }).toPass({ timeout: 20_000 });
});

/** The parts of the page, in its own pixels. */
async function partsOf(page: Page, larger: number): Promise<number[]> {
  const boxes = await Promise.all(['.top', '.stage-frame', '.narrator-line'].map((part) => boxOf(page.locator(part))));
  return boxes.flatMap(({ y, width, height }) => [y, width, height].map((pixels) => pixels / larger));
}

for (const { name, font, window, larger } of [
  { name: 'a large font on a phone', font: 32, window: { width: 400, height: 850 }, larger: 1.25 },
  { name: 'a small font', font: 9, window: { width: 800, height: 900 }, larger: 1 },
])
  test.extend({ font })(`[R6] ${name} gives the page that the usual one has in as much room`, async ({ page, browser }) => {
    const usual = await browser.newPage({ viewport: { width: window.width / larger, height: window.height / larger } });
    await page.setViewportSize(window);
    await Promise.all([open(page, 'lang=en'), open(usual, 'lang=en')]);
    const wanted = await partsOf(usual, 1);
    await usual.close();
    expect((await partsOf(page, larger)).map((pixels, i) => Math.abs(pixels - (wanted[i] ?? 0)) < 2)).not.toContain(false);
  });
