import { expect, test } from '@playwright/test';
import { runPaletteAction, openPaused, switchLanguage, nextFrames } from './page-actions.ts';
import { FAILOVER, HEALTHY } from './scenes.ts';

/** Tests the command palette and the glossary. */

test('finds and runs an action by name in either language', async ({ page }) => {
  await openPaused(page, FAILOVER, 'lang=ko');
  await expect(page.getByRole('button', { name: /^브로커 2, 실행 중/ })).toBeVisible();
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
  // The palette opens below the timeline and covers nothing.
  const time = await page.locator('.time').boundingBox();
  expect((await page.getByRole('dialog').boundingBox())?.y).toBeGreaterThanOrEqual(
    (time?.y ?? 0) + (time?.height ?? Infinity),
  );
  await page.keyboard.type('dark theme');
  await expect(page.getByRole('dialog').getByRole('option').first()).toContainText(/테마/);
  await page.keyboard.press('Enter');
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
  await runPaletteAction(page, 'course');
  await expect(page.getByRole('dialog').getByRole('button', { name: /ISR/ }).first()).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toContainText('키보드 단축키');
});

test('focuses the control of an action that needs a value, and downloads files', async ({ page }) => {
  await openPaused(page, 'first-look?t=24s&why=replica:orders-0:1');
  const linger = page.getByRole('slider', { name: 'linger.ms' });
  await runPaletteAction(page, 'producer-1 linger');
  await expect(linger).toBeFocused();
  await expect(page.getByRole('slider', { name: 'Distinct keys' })).toBeAttached();
  await expect(linger).toBeInViewport({ ratio: 1 });
  await runPaletteAction(page, 'change config orders');
  await page.getByRole('searchbox').and(page.locator(':focus')).fill('retention.ms');
  await expect(page.getByRole('tabpanel').getByRole('combobox')).toHaveValue('topic orders');
  const download = page.waitForEvent('download');
  await runPaletteAction(page, 'download broker 2');
  expect((await download).suggestedFilename()).toMatch(/b2.*\.zip$/);
});

test(
  'keeps the brokers and page controls visible at 200% zoom, on a small phone and in landscape',
  { tag: '@journey' },
  async ({ browser }) => {
    // A 1440 by 900 window at 200% zoom has half as many CSS pixels each way.
    const page = await browser.newPage({ viewport: { width: 720, height: 450 }, deviceScaleFactor: 2 });
    await openPaused(page, HEALTHY);
    for (const [language, width, height] of [
      ['en', 720, 450],
      ['ko', 720, 450],
      ['en', 844, 390],
      ['ko', 932, 430],
      ['ko', 560, 500],
      ['en', 320, 568],
    ] as const) {
      await page.setViewportSize({ width, height });
      await switchLanguage(page, language);
      await nextFrames(page);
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
    await page.close();
  },
);

test('explains a term on hover, and fits the enlarged page in projector mode', async ({ page }) => {
  await openPaused(page, FAILOVER);
  await page.getByRole('tab', { name: 'Events' }).click();
  await page.getByRole('tabpanel').getByText('controller', { exact: true }).first().hover();
  const card = page.getByRole('group', { name: /^controller$/i });
  await expect(card).toContainText(/broker/);
  await page.mouse.move(0, 0);
  await expect(card).toBeHidden();
  await page.getByRole('tab', { name: 'Partition' }).click();
  const stage = page.locator('svg.stage');
  for (const [word, name] of [
    [stage.getByText('LEO 25').first(), 'Log end offset'],
    [stage.getByText('epoch 1', { exact: true }).first(), 'Leader epoch'],
    [stage.getByText('in ISR', { exact: true }), 'ISR'],
    [page.locator('.facts').getByText('HW / LEO'), 'High watermark'],
    [
      page
        .locator('.narrator-line')
        .getByText(/^broker$/i)
        .first(),
      'Broker',
    ],
  ] as const) {
    await word.hover();
    await expect(page.locator('.term-card b')).toContainText(name, { ignoreCase: true });
    await page.keyboard.press('Escape');
  }

  const height = async (): Promise<number> => (await page.locator('.transport .play').boundingBox())?.height ?? 0;
  const usual = await height();
  await runPaletteAction(page, 'projector');
  await expect.poll(height).toBeGreaterThan(usual * 1.2);
  for (const part of await page.locator('.top button:visible, .transport, .stage-frame').all())
    await expect(part).toBeInViewport({ ratio: 0.99 });
});
