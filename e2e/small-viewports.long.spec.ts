import { expect, test } from '@playwright/test';
import {
  button,
  chooseFromMore,
  lessonPanel,
  loadPage,
  openPaused,
  resize,
  switchLanguage,
  toPrediction,
} from './page-actions.ts';
import { healthy } from './scenes.ts';

/** Tests small windows and touch screens. */

test('the controls stay visible and usable in small windows', async ({ page }) => {
  await openPaused(page, healthy());

  await test.step('the header fits at every desktop width', async () => {
    for (const width of [1341, 1241, 1081, 900]) {
      await resize(page, width, 700);
      await expect(page.locator('.more-menu')).toBeInViewport({ ratio: 1 });
    }
  });

  await test.step('keeps the brokers and page controls visible at 200% zoom, on a small phone and in landscape', async () => {
    // A 1440 by 900 window at 200% zoom has half as many CSS pixels each way.
    for (const [language, width, height] of [
      ['en', 720, 450],
      ['ko', 720, 450],
      ['en', 844, 390],
      ['ko', 932, 430],
      ['ko', 560, 500],
      ['en', 320, 568],
    ] as const) {
      await switchLanguage(page, language);
      await resize(page, width, height);
      await expect(page.locator('.nav button').first()).toBeVisible();
      for (const host of ['b1', 'b2', 'b3']) {
        const card = page.locator(`[data-host=${host}] rect`).first();
        await expect(card).toBeInViewport({ ratio: 0.99 });
        // On a scaled stage, rounding makes the ratio of a fully visible text slightly less than 1.
        await expect(page.locator(`[data-host=${host}]`).getByText(/^HW \d+$/)).toBeInViewport({ ratio: 0.9999 });
        // Tanks may shrink to make space for clients, but their newest records must stay legible.
        expect(await page.locator(`[data-host=${host}] .numeral`).count()).toBeGreaterThanOrEqual(3);
      }
      const troubles = await page.evaluate(() => {
        const controls = [
          ...document.querySelectorAll<HTMLElement>(
            '.top button, .transport button, .transport select, .nav button, .why-button',
          ),
        ];
        const shown = controls.filter((control) => control.checkVisibility());
        const boxes = shown.map((control) => ({
          name: control.getAttribute('aria-label') ?? control.textContent,
          box: control.getBoundingClientRect(),
          control,
        }));
        const cut = boxes
          .filter(({ control }) => control.tagName === 'BUTTON' && control.scrollWidth > control.clientWidth + 1)
          .map(({ name }) => `${name} is cut off`);
        const outside = boxes
          .filter(({ box }) => box.top < 0 || box.right > window.innerWidth || box.bottom > window.innerHeight + 1)
          .map(({ name }) => `${name} is outside`);
        const covered = boxes.flatMap((a, i) =>
          boxes
            .slice(i + 1)
            .filter(
              (b) =>
                a.box.left < b.box.right - 1 &&
                b.box.left < a.box.right - 1 &&
                a.box.top < b.box.bottom - 1 &&
                b.box.top < a.box.bottom - 1,
            )
            .map((b) => `${a.name} covers ${b.name}`),
        );
        return { count: boxes.length, troubles: [...cut, ...outside, ...covered] };
      });
      expect(troubles.count).toBeGreaterThanOrEqual(12);
      expect(troubles.troubles).toEqual([]);
    }
  });

  await test.step('a small phone has the partition picker and the legend', async () => {
    await page.setViewportSize({ width: 375, height: 667 });
    const pick = page.getByRole('radio', { name: 'orders-1' });
    await pick.click();
    await expect(pick).toBeChecked();
    await chooseFromMore(page, 'Legend');
    await expect(page.getByRole('list', { name: 'Legend' })).toBeVisible();
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the page works by touch', async ({ page, context }) => {
    await openPaused(page, healthy());

    await test.step('small buttons have touch-sized targets', async () => {
      const missed = await page.locator('.picks .pill:first-child, .top .btn').evaluateAll((buttons) =>
        buttons
          .filter((target) => {
            const { x, y, width, height } = target.getBoundingClientRect();
            const isHit = (dx: number, dy: number): boolean =>
              target.contains(document.elementFromPoint(x + width / 2 + dx, y + height / 2 + dy));
            return ![-21, 21].every((far) => isHit(far, 0) && isHit(0, far));
          })
          .map((target) => target.getAttribute('class')),
      );
      expect(missed).toEqual([]);
    });

    await test.step("zooms by pinch, pans or cuts a link by drag, and opens a broker's menu by tap", async () => {
      const broker = page.getByRole('button', { name: /^Broker 2, running/ });
      const card = page.locator('[data-host=b2] rect').first();
      const box = (): Promise<DOMRect> => card.evaluate((rect) => rect.getBoundingClientRect().toJSON() as DOMRect);
      const whole = await box();
      const x = whole.x + whole.width / 2;
      let y = whole.y + whole.height / 2;
      const screen = await context.newCDPSession(page);
      /** Moves each finger horizontally between two offsets from the broker's centre. */
      const slide = async (...fingers: readonly (readonly [from: number, to: number])[]): Promise<void> => {
        for (let step = 0; step <= 4; step++) {
          const touchPoints = fingers.map(([from, to], id) => ({ id, x: x + from + ((to - from) * step) / 4, y }));
          await screen.send('Input.dispatchTouchEvent', { type: step === 0 ? 'touchStart' : 'touchMove', touchPoints });
        }
        await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
      };
      // The gesture handlers load lazily, after the first render.
      await page.waitForFunction(() => '__zoom' in (document.querySelector('.stage-layers') ?? {}));
      const map = page.getByRole('img', { name: /^Overview of the stage/ });
      await slide([-40, -80], [40, 80]);
      await expect(map).toBeVisible();
      const near = await box();
      expect(near.width / whole.width).toBeCloseTo(2, 1);
      expect(await page.evaluate(() => window.visualViewport?.scale)).toBe(1);
      await slide([0, -100]);
      await expect.poll(async () => Math.round(near.x - (await box()).x)).toBe(100);
      await expect(page.getByRole('menu')).toBeHidden();
      await slide([-100, -30], [100, 30]);
      await expect(map).toBeHidden();

      // None of those gestures cut a link. When not zoomed, one finger drags, here from one broker's header to the
      // next.
      const cable = page.getByRole('button', { name: /^Network link Broker 2 – Broker 3/ });
      await expect(cable).not.toHaveAccessibleName(/cut/);
      y = whole.y + 20;
      await slide([0, whole.width]);
      await expect(cable).toHaveAccessibleName(/cut/);
      await expect(page.getByRole('menu')).toBeHidden();

      await broker.tap();
      await expect(page.getByRole('menu')).toBeInViewport({ ratio: 1 });
      await page.getByRole('menuitem', { name: /^Kill/ }).tap();
      await expect(page.getByRole('button', { name: /^Broker 2, killed/ })).toBeVisible();
    });

    await test.step('switches between bytes and decoded fields on a phone, and keeps the explanation visible', async () => {
      await button(page, 'Partition').click();
      await page
        .getByRole('button', { name: /^broker 1/i })
        .last()
        .click();
      await expect(page.getByRole('treeitem', { name: /^batch/ }).first()).toBeVisible();
      await page.getByRole('radio', { name: 'Bytes' }).click();
      await expect(page.locator('.hex-8 .hex-line').first()).toBeVisible();
      await expect(page.getByRole('tree', { name: 'Meaning' })).toBeHidden();
      await page.locator('.hex-cells [data-at="17"]').tap();
      await expect(page.getByText(/The CRC-32C checksum of the rest of the batch/)).toBeInViewport();
      const overflow = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
      expect(overflow).toBe(0);
    });
  });

  test('a lesson keeps its answers, task and hints visible', async ({ page }) => {
    await loadPage(page, '/?paused&lang=en#/1/lesson/idle-consumer?mode=kraft');
    await expect(page.locator('.transport .play')).toBeEnabled();
    await toPrediction(page);
    await expect(page.locator('.lesson-answers label').last()).toBeInViewport({ ratio: 1 });
    await lessonPanel(page).getByRole('radio').first().check();
    await lessonPanel(page).getByRole('button', { name: 'Try it' }).click();
    for (const name of ['Give me a hint', 'Tell me what to press']) {
      await lessonPanel(page).getByRole('button', { name }).click();
      await expect(page.locator('.lesson-hint').last()).toBeInViewport({ ratio: 1 });
      await expect(page.locator('.lesson-turn')).toBeInViewport({ ratio: 1 });
    }
    await expect(page.locator('.narrator').getByRole('status')).toHaveText(/\w/);
  });
});
