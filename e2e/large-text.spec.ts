import { expect, test as base, type Locator, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { CHROMIUM_ARGS } from './chromium-args.ts';
import { cutTexts } from './cut-texts.ts';
import { drawnSize, isEnlarged } from './drawn-size.ts';
import { bringOwnFonts } from './fonts.ts';
import { byPalette, FILLED, isChecked, setSpeed } from './reader.ts';

/** Who has set a larger font in the browser gets a page that is as much larger, and loses nothing. */

const DESK = { width: 1440, height: 900 };

const READERS = [
  { name: '32 px on a desk', font: 32, window: DESK, query: 'lang=en', larger: 2 },
  { name: '24 px on a desk, in Korean', font: 24, window: DESK, query: 'lang=ko', larger: 1.5 },
  {
    name: '24 px with a projector',
    font: 24,
    window: DESK,
    query: 'lang=en&projector',
    larger: 1.5 * 1.25,
    stage: 1.5,
  },
  { name: '32 px on an upright phone', font: 32, window: { width: 390, height: 844 }, query: 'lang=en', larger: 2 },
];

/** The page of a browser that is started with a font size: one that is given later does not last. */
const test = base.extend<{ font: number }>({
  font: [16, { option: true }],
  page: async ({ playwright, launchOptions, font }, provide) => {
    const browser = await playwright.chromium.launch({
      ...launchOptions,
      args: [...CHROMIUM_ARGS, `--blink-settings=defaultFontSize=${font}`],
    });
    await provide(await browser.newPage({ reducedMotion: 'reduce' }));
    await browser.close();
  },
});

async function open(page: Page, query: string, link = 'first-look?t=24s'): Promise<void> {
  await bringOwnFonts(page);
  await page.goto(`/?paused&${query}#/1/${link}`);
  await isChecked(page);
  // The gestures come with a script of their own, after the first picture.
  await page.waitForFunction(() => '__zoom' in (document.querySelector('.stage-layers') ?? {}));
}

function boxOf(part: Locator): Promise<DOMRect> {
  return part.evaluate((element) => element.getBoundingClientRect().toJSON() as DOMRect);
}

async function expectWhole(page: Page): Promise<void> {
  expect(await cutTexts(page)).toEqual([]);
  const [app, wide] = [
    await boxOf(page.locator('.app')),
    await page.evaluate(() => document.body.scrollWidth - document.body.clientWidth),
  ];
  expect([Math.round(app.width), wide]).toEqual([page.viewportSize()?.width, 0]);
}

for (const { name, font, window, query, larger, stage = larger } of READERS)
  test.extend({ font })(
    `with a font of ${name} text is larger and whole, a menu opens at the pointer, and a drag cuts a cable`,
    async ({ page }) => {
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
      // A phone shows a part of the stage.
      await page.locator('.futures').evaluate((box) => box.scrollBy(box.scrollWidth, 0));
      await page.mouse.move(...(await headOf('b2')));
      await page.mouse.down();
      await page.mouse.move(...(await headOf('b3')), { steps: 3 });
      await page.mouse.up();
      await expect(cable).toHaveAccessibleName(/cut|끊/);
    },
  );

test.extend({ font: 32 })(
  'the page has the form of half the window, keeps dialogs within it, and follows when the font is set back',
  async ({ page }) => {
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
  },
);

const PHONE = { width: 360, height: 740 };

test.extend({ font: 32 })(
  'at 200 % a phone has every panel, a dialog, a lesson and the palette whole, in one column',
  async ({ page }) => {
    await page.setViewportSize(PHONE);
    await open(page, 'lang=ko', 'acks1-loses-data?t=64100ms&select=b1');
    await expectWhole(page);
    expect.soft(await findings(page, 'html')).toEqual([]);
    const panels = [
      'lens',
      'flow',
      'events',
      'clients',
      'znodes',
      'metrics',
      'details',
      'configs',
      'controller',
      'states',
      'files',
    ] as const;
    for (const [i, panel] of panels.entries()) {
      await page
        .locator('.nav button')
        .nth(Math.min(i + 1, 4))
        .dispatchEvent('click');
      if (i >= 3)
        await page
          .locator('.nav .menu-item')
          .nth(i - 3)
          .dispatchEvent('click');
      await page.locator(`.main :is(${FILLED[panel]})`).first().waitFor({ state: 'attached' });
      await expectWhole(page);
      expect(
        await page.locator('.main > :last-child').evaluate((part) => part.scrollWidth - part.clientWidth),
        panel,
      ).toBe(0);
      expect.soft(await findings(page, '.main'), panel).toEqual([]);
    }
    await byPalette(page, 'Lessons');
    await expect(page.locator('dialog.modal')).toBeInViewport({ ratio: 1 });
    expect(await page.locator('dialog.modal').evaluate((dialog) => dialog.scrollWidth - dialog.clientWidth)).toBe(0);
    await page.locator('.lesson-entry').first().click();
    await expect(page.locator('.lesson-texts li').first()).toBeInViewport();
    await page.keyboard.press('Control+k');
    await expect(page.getByRole('dialog').getByRole('option').first()).toBeVisible();
    await expectWhole(page);
  },
);

base.describe('under page zoom of 200 %', () => {
  base.use({ hasTouch: true });

  base(
    'Play stays in sight, and on a phone two fingers zoom the stage, and one scrolls it sideways and the page down',
    async ({ page, context }) => {
      await page.setViewportSize({ width: 512, height: 384 });
      await open(page, 'lang=en');
      await expect(page.locator('.play')).toBeInViewport({ ratio: 1 });
      await page.setViewportSize({ width: PHONE.width / 2, height: PHONE.height / 2 });
      // A new size ends a gesture.
      await expect(page.locator('svg.stage')).toHaveAttribute('width', '320');
      await page.locator('.top + .nav').hover();
      const screen = await context.newCDPSession(page);
      /** Each finger goes so far each step, from one place on the stage. */
      const slide = async (...fingers: readonly (readonly [dx: number, dy: number])[]): Promise<void> => {
        for (let step = 1; step <= 6; step++) {
          const touchPoints = fingers.map(([dx, dy], id) => ({ id, x: 120 + dx * step, y: 240 + dy * step }));
          await screen.send('Input.dispatchTouchEvent', { type: step === 1 ? 'touchStart' : 'touchMove', touchPoints });
        }
        await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
      };
      await slide([-8, 0], [8, 0]);
      await expect(page.locator('.stage-layers.zoomed')).toBeAttached();
      for (const side of ['x', 'y'] as const) {
        const before = (await boxOf(page.locator('.stage-frame')))[side];
        await slide(side === 'x' ? [-18, 0] : [0, -18]);
        await expect.poll(async () => before - (await boxOf(page.locator('.stage-frame')))[side]).toBeGreaterThan(50);
        await expect(page.locator('.play')).toBeInViewport({ ratio: 1 });
      }
    },
  );
});

/** In the window, and under nothing else. */
async function expectInSight(part: Locator): Promise<void> {
  await expect(part).toBeInViewport({ ratio: 0.99 });
  const isOnTop = await part.evaluate((element) => {
    const { x, width, top, bottom } = element.getBoundingClientRect();
    return [top + 5, bottom - 5].every((y) => element.contains(document.elementFromPoint(x + width / 2, y)));
  });
  expect(isOnTop).toBe(true);
}

base.describe('on a slim page', () => {
  base.use({ viewport: { width: 195, height: 422 } });

  base('the greeting is in sight, then what a kill did; the map leads to the last broker', async ({ page }) => {
    await page.addInitScript(() => localStorage.removeItem('highwater.greeted'));
    await page.goto('/?paused&lang=en');
    await expectInSight(page.getByText('Records land in the tanks'));
    await open(page, 'lang=ko');
    await byPalette(page, 'kill broker 1');
    await expectInSight(page.getByText('orders-0: 응답하는').first());
    const [last, sight] = [page.locator('[data-host=b3] text').first(), page.locator('.stage-sight')];
    await expect(last).not.toBeInViewport();
    await expect(sight).toHaveAttribute('width', '195');
    await page.locator('.stage-map').click({ position: { x: 40, y: 20 } });
    await expect(last).toBeInViewport();
    await expect(sight).toHaveAttribute('x', '125');
  });

  base(
    'a lesson has one step at a time, and its run begins with the cluster and the task in sight',
    async ({ page }) => {
      await open(page, 'lang=en');
      await byPalette(page, 'Lessons');
      await page.locator('.lesson-entry').first().click();
      const [next, broker] = [page.locator('.lesson-foot .pri'), page.locator('[data-host=b1] text').first()];
      await next.click();
      await expect(page.locator('.lesson-mark')).toHaveText(['2']);
      await expectInSight(next);
      await page.getByRole('button', { name: 'Cluster', exact: true }).click();
      await expect(broker).toBeInViewport();
      await page.keyboard.press('Enter');
      await expectInSight(page.locator('.lesson-texts li'));
      await next.click();
      await next.click();
      await page.locator('.lesson-answers input').last().check();
      await next.click();
      await expect(broker).toBeInViewport();
      await expectInSight(page.getByRole('button', { name: /^Back to the lesson Stop the consumer/ }));
    },
  );

  base('the handout is one column', async ({ page }) => {
    await page.goto('/?handout&lang=en');
    await expectInSight(page.getByRole('button', { name: 'Print' }));
    expect(await page.locator('.handout').evaluate((paper) => paper.scrollWidth - paper.clientWidth)).toBe(0);
    expect((await boxOf(page.locator('td').first())).width).toBeGreaterThan(160);
  });

  base(
    'Play is in sight when consumers are stopped in a paused run, and no notice covers it on a usual phone',
    async ({ page }) => {
      await open(page, 'lang=en', 'one-consumer-too-many?t=50s&client=group:billing');
      await setSpeed(page, 10);
      await page.locator('.nav button').nth(4).click();
      await page.locator('.nav .menu-item').first().click();
      await page.getByRole('button', { name: 'Reset offsets…' }).click();
      const press = (name: string): Locator => page.getByRole('dialog').getByRole('button', { name, exact: true });
      await press('Stop its 4 consumers').click();
      await expectInSight(press('Play'));
      await press('Reset').click();
      await expectInSight(press('Play'));
      await page.setViewportSize({ width: 390, height: 844 });
      await press('Play').click();
      const notice = await boxOf(page.locator('.notice'));
      expect(notice.bottom).toBeLessThanOrEqual((await boxOf(page.locator('.time'))).top);
    },
  );
});

/** The parts of the page, in its own pixels. */
async function partsOf(page: Page, larger: number): Promise<number[]> {
  const boxes = await Promise.all(['.top', '.stage-frame', '.narrator-line'].map((part) => boxOf(page.locator(part))));
  return boxes.flatMap(({ y, width, height }) => [y, width, height].map((pixels) => pixels / larger));
}

for (const { name, font, window, larger } of [
  { name: 'a large font on a phone', font: 32, window: { width: 400, height: 850 }, larger: 2 },
  { name: 'a small font', font: 9, window: { width: 800, height: 900 }, larger: 1 },
])
  test.extend({ font })(`${name} gives the page that the usual one has in as much room`, async ({ page, browser }) => {
    const usual = await browser.newPage({
      viewport: { width: window.width / larger, height: window.height / larger },
    });
    await page.setViewportSize(window);
    await Promise.all([open(page, 'lang=en'), open(usual, 'lang=en')]);
    const wanted = await partsOf(usual, 1);
    await usual.close();
    expect((await partsOf(page, larger)).map((pixels, i) => Math.abs(pixels - (wanted[i] ?? 0)) < 2)).not.toContain(
      false,
    );
  });
