import { expect, test, type Locator } from '@playwright/test';
import { build } from 'vite';
import type { Measure } from '../src/ui/layout/text-measure.ts';
import { installTestFonts } from './fonts.ts';
import {
  chooseFromMore,
  runPaletteAction,
  openPaused,
  toPrediction,
  switchLanguage,
  openLoading,
  waitUntilRunning,
} from './page-actions.ts';
import { FAILOVER } from './scenes.ts';

/** Tests that nothing is clipped, covered or too small to touch in small viewports. */

/** Returns the texts of the children that cross the element's edge. */
function clippedChildren(box: Locator): Promise<(string | null)[]> {
  return box.evaluate((element) => {
    const { right, bottom } = element.getBoundingClientRect();
    const isCut = (part: DOMRect): boolean => (part.left < right && part.right > right + 1) || part.bottom > bottom + 1;
    return Array.from(element.children)
      .filter((child) => isCut(child.getBoundingClientRect()))
      .map((child) => child.textContent);
  });
}

test('shows whole columns in the palette, and notices below the stage and narrator', async ({ page, context }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openPaused(page, FAILOVER);
  await expect(page.locator('svg.stage')).toBeVisible();
  await page.keyboard.press('Control+k');
  await expect(page.locator('.palette-list [role=option]').first()).toBeVisible();
  expect(await clippedChildren(page.locator('.palette-list'))).toEqual([]);
  await page.keyboard.press('Escape');
  await context.setOffline(true);
  const [notice, time] = [await page.locator('.notice').boundingBox(), await page.locator('.time').boundingBox()];
  expect(notice?.y).toBeGreaterThan(time?.y ?? Infinity);
});

test('shows how many palette actions are out of view', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openPaused(page, FAILOVER);
  await expect(page.locator('svg.stage')).toBeVisible();
  await page.keyboard.press('Control+k');
  const palette = page.getByRole('dialog');
  await palette.getByRole('combobox').fill('broker 1');
  const options = palette.getByRole('option');
  await expect(options.first()).toContainText('Broker 1');
  const count = await options.count();
  await expect(palette).toContainText(new RegExp(`${count - 6}\\+? more`), { timeout: 3000 });
  await options.last().scrollIntoViewIfNeeded();
  await expect(palette).not.toContainText(/\d\+? more/);
});

declare const highwaterMeasure: { readonly measure: Measure };

/** Bundles the page's text measurement as a script that defines `highwaterMeasure`. */
async function measureScript(): Promise<string> {
  const lib = { entry: 'src/ui/interactions/measure.ts', name: 'highwaterMeasure', formats: ['iife' as const] };
  const [built] = [await build({ configFile: false, logLevel: 'error', build: { lib, write: false } })].flat();
  if (built === undefined || !('output' in built)) throw new Error('expected a script');
  return built.output[0].code;
}

test('renders stage text, including digits, at the measured width', async ({ page }) => {
  await installTestFonts(page);
  await page.addInitScript(`${await measureScript()}; Object.assign(globalThis, { highwaterMeasure });`);
  await openPaused(page, FAILOVER);
  for (const language of ['en', 'ko'] as const) {
    await switchLanguage(page, language);
    await expect(page.locator('svg.stage [data-host=b2]').first()).toBeVisible();
    const texts = await page.locator('svg.stage text').evaluateAll((all: SVGTextElement[]) =>
      all.map((text) => {
        const { fontWeight, fontSize, fontFamily } = getComputedStyle(text);
        const style = {
          size: parseFloat(fontSize),
          bold: fontWeight === '700',
          mono: fontFamily.includes('monospace'),
        };
        const shown = text.firstChild?.textContent ?? '';
        return { shown, offPixels: text.getComputedTextLength() - highwaterMeasure.measure(shown, style) };
      }),
    );
    expect(texts.filter(({ shown }) => /[1-9]/.test(shown)).length).toBeGreaterThan(10);
    expect(texts.filter(({ offPixels }) => Math.abs(offPixels) > 1)).toEqual([]);
  }
});

test('shows the cluster health and a legend button on a short projector screen', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPaused(page, FAILOVER, 'projector');
  expect((await page.locator('.standing span').boundingBox())?.width).toBeGreaterThan(100);
  await page.getByRole('button', { name: 'Legend' }).click();
  await expect(page.getByRole('group', { name: 'Legend' })).toContainText('committed');
});

test('suggests no unavailable action while loading', async ({ page }) => {
  await openLoading(page);
  await expect(page.locator('.skeleton')).toBeVisible();
  await expect(page.locator('.app')).not.toContainText(/Create one|Press Play/);
});

test('puts the controls and timeline in one row on a phone with undo in the menu, and keeps the stage size and cluster health on a short one', async ({
  page,
}) => {
  await page.setViewportSize({ width: 375, height: 553 });
  await openPaused(page, 'first-look?do=20s:killProcess(b3)&t=21s');
  const [buttons, line] = [
    await page.locator('.transport').boundingBox(),
    await page.getByRole('slider').boundingBox(),
  ];
  expect(line?.x).toBeGreaterThanOrEqual((buttons?.x ?? Infinity) + (buttons?.width ?? 0));
  await expect(page.locator('.timeline .clock')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.stage-fit')).toHaveAttribute('data-scale', '1');
  await expect(page.locator('.standing')).toBeInViewport({ ratio: 1 });
  await chooseFromMore(page, 'Undo');
  await expect(page.getByRole('button', { name: /^Broker 3, running/ })).toBeVisible();
});

test("shows a usable partition picker in a small phone's header, below its menu", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await openPaused(page, 'first-look?t=24s');
  const pick = page.getByRole('radio', { name: 'orders-1' });
  await pick.click({ timeout: 5000 });
  await expect(pick).toBeChecked();
  await chooseFromMore(page, 'Legend');
  await expect(page.getByRole('list', { name: 'Legend' })).toBeVisible();
});

test('fits the title and an unclipped focus ring on a phone in landscape', async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  await openPaused(page, 'first-look?t=24s');
  expect.soft((await page.locator('.crumb').boundingBox())?.height).toBeLessThan(25);
  const stage = page.getByRole('navigation').getByRole('button', { name: 'Stage' });
  await page.keyboard.press('Tab');
  await stage.focus();
  const reach = await stage.evaluate(
    (button) => parseFloat(getComputedStyle(button).outlineOffset) + parseFloat(getComputedStyle(button).outlineWidth),
  );
  expect(reach).toBeLessThanOrEqual(0);
});

test("shows one amount per line in a broker's details, with equal space around the buttons", async ({ page }) => {
  await openPaused(page, 'first-look?t=24s&select=b1&panel=details');
  await expect(page.locator('.pairs dd', { hasText: 'sendfile' })).toBeVisible();
  const lines = (await page.locator('.pairs dd').allInnerTexts()).flatMap((text) => text.split('\n'));
  expect.soft(lines.filter((line) => /\d .*B .*\d/.test(line))).toEqual([]);
  const room = await page.locator('.sec:has(> .event-steps)').evaluate((section) => {
    const [whole, first, last] = [section, section.firstElementChild, section.lastElementChild].map((part) =>
      part?.getBoundingClientRect(),
    );
    return [(first?.top ?? 0) - (whole?.top ?? 0), (whole?.bottom ?? 0) - (last?.bottom ?? 0)];
  });
  for (const gap of room) expect(gap).toBeLessThan(15);
});

test('shows all three answers of a lesson on a phone, and the marked broker on the smallest', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/?paused&lang=en#/1/lesson/what-a-broker-remembers');
  await toPrediction(page);
  for (const part of ['legend', 'label >> nth=2'])
    await expect(page.locator(`.lesson-answers ${part}`)).toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 375, height: 553 });
  await page.locator('.lesson-answers').evaluate((answers) => answers.scrollIntoView());
  await expect(page.getByRole('button', { name: 'Restart broker 2' })).toBeInViewport();
  await expect(page.getByRole('radio').first()).toBeInViewport({ ratio: 1 });
  await page.getByRole('radio').first().check();
  await page.getByRole('button', { name: 'Try it' }).click();
  await page.locator('.lesson-place .btn').click();
  await expect(page.locator('.left-dock')).toHaveCount(0);
});

for (const [language, lesson] of [
  ['en', 'unclean-election'],
  ['ko', 'what-a-broker-remembers'],
])
  test(`shows a question, all its answers and the brokers on the smallest phone (${language})`, async ({ page }) => {
    await page.setViewportSize({ width: 375, height: 553 });
    await page.goto(`/?paused&lang=${language}#/1/lesson/${lesson}`);
    await expect(page.locator('.lesson-texts li').first()).toBeVisible({ timeout: 60_000 });
    while ((await page.getByRole('radio').count()) === 0) await page.locator('.lesson-foot .pri').click();
    const answers = await page.locator('.lesson-answers label').all();
    for (const part of [page.locator('.lesson-answers legend'), ...answers, page.locator('.lesson-foot .pri')])
      await expect(part).toBeInViewport({ ratio: 1 });
    for (const answer of answers) expect((await answer.boundingBox())?.height).toBeGreaterThanOrEqual(44);
    await expect(page.locator('.stage-frame')).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.simple-broker').first()).toBeInViewport({ ratio: 0.5 });
  });

test('hides redundant rows on a phone to give the flow more height', async ({ page }) => {
  const height = async (): Promise<number | undefined> => (await page.locator('.flow-frame').boundingBox())?.height;
  await page.setViewportSize({ width: 390, height: 844 });
  await openPaused(page, 'first-look?t=24s&view=flow');
  await expect(page.locator('.flow-partition')).toBeInViewport({ ratio: 1 });
  await expect.poll(height).toBeGreaterThan(450);
  await page.setViewportSize({ width: 375, height: 553 });
  await expect.poll(height).toBeGreaterThan(260);
  await expect(page.locator('.standing')).toBeInViewport({ ratio: 1 });
});

for (const language of ['en', 'ko'])
  test(`fits the header at every desktop width, without a pill while all is well (${language})`, async ({ page }) => {
    await openPaused(page, 'acks1-loses-data?t=20s', `lang=${language}`);
    for (const width of [1440, 1341, 1241, 1081, 900]) {
      await page.setViewportSize({ width, height: 900 });
      await expect(page.locator('.top .pill')).toHaveCount(0);
      await expect(page.locator('.more-menu')).toBeInViewport({ ratio: 1 });
      if (width === 1440)
        expect(await page.locator('.crumb b').evaluate((title) => title.scrollWidth - title.clientWidth)).toBe(0);
    }
  });

test('shows a permitted loss in the header and links to its reason', async ({ page }) => {
  await installTestFonts(page);
  await openPaused(page, 'acks1-loses-data?t=64100ms');
  for (const width of [1600, 900, 1440]) {
    await page.setViewportSize({ width, height: 900 });
    await expect(page.locator('.top .pill')).toHaveAccessibleName('Data loss (expected)');
    await expect(page.locator('.more-menu')).toBeInViewport({ ratio: 1 });
  }
  await page.locator('.top .pill').click();
  await expect(page.getByText('Records were lost, but no check failed')).toBeInViewport();
});

test('keeps long, similar names distinguishable, and shows them in full on hover and focus', async ({ page }) => {
  const made = ['eu', 'us']
    .map(
      (region) => `do=16s:createTopic(topic=payments-of-${region}-settled-daily;partitionCount=1;replicationFactor=3)`,
    )
    .join('&');
  for (const region of ['eu', 'us']) {
    const key = `payments-of-${region}-settled-daily-0`;
    await openPaused(page, `first-look?${made}&t=26s&focus=${key}`);
    const tank = page.locator(`.stage [data-partition="${key}"]`).first();
    await expect(tank.getByRole('button')).toHaveAccessibleName(new RegExp(key));
    const name = tank.locator('text:has(> title)').first();
    await expect(name.locator('title')).toHaveText(key);
    expect(await name.evaluate((text) => text.firstChild?.textContent)).toMatch(new RegExp(`^p.*…${region}…-0$`));
    await page.keyboard.press('Tab');
    await tank.getByRole('button').focus();
    await expect(page.locator('.whole-name')).toHaveText(key);
    await tank.getByRole('button').blur();
    await expect(page.locator('.whole-name')).toHaveCount(0);
  }
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 } });

  test('shows a warning icon in the header when records are lost', async ({ page }) => {
    await openPaused(page, 'acks1-loses-data?t=64100ms');
    await expect(page.getByRole('button', { name: 'Data loss (expected)' }).locator('svg')).toBeInViewport({
      ratio: 1,
    });
  });

  test('gives small buttons touch-sized targets, and shows both the stage and flow legends', async ({ page }) => {
    await page.goto('/');
    await waitUntilRunning(page);
    const missed = await page.locator('.picks .pill:first-child, .top .btn').evaluateAll((buttons) =>
      buttons
        .filter((button) => {
          const { x, y, width, height } = button.getBoundingClientRect();
          const isHit = (dx: number, dy: number): boolean =>
            button.contains(document.elementFromPoint(x + width / 2 + dx, y + height / 2 + dy));
          return ![-21, 21].every((far) => isHit(far, 0) && isHit(0, far));
        })
        .map((button) => button.getAttribute('class')),
    );
    expect(missed).toEqual([]);
    await chooseFromMore(page, 'Legend');
    await expect(page.getByRole('list', { name: 'Legend' })).toContainText('committed record');
    await page.keyboard.press('Escape');
    await expect(page.locator('.legend-list')).toHaveCount(0);
    await chooseFromMore(page, 'Search actions');
    await page.getByRole('dialog').getByRole('combobox').fill('legend');
    await page.getByRole('option', { name: 'Legend' }).click();
    await expect(page.getByRole('list', { name: 'Legend' })).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
    await page.getByRole('navigation').getByRole('button', { name: 'Flow' }).click();
    expect(await clippedChildren(page.locator('.flow-legend'))).toEqual([]);
  });
});

test('wraps a long narrator sentence to a second line', async ({ page }) => {
  await openPaused(page, 'zombie-controller?t=47s');
  const line = page.locator('.narrator-line');
  await expect(line).toContainText('diverges');
  const hidden = await line.evaluate((one) => ({
    pixelsBeside: one.scrollWidth - one.clientWidth,
    linesBelow: Math.round((one.scrollHeight - one.clientHeight) / Number.parseFloat(getComputedStyle(one).lineHeight)),
  }));
  expect(hidden).toEqual({ pixelsBeside: 0, linesBelow: 0 });
});

test('highlights a linked byte and fits five hex rows in a short viewport', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await installTestFonts(page);
  await openPaused(page, 'first-look?t=24s&file=b1:orders-0/00000000000000000000.log@61');
  await expect(page.locator('.hex-line').first()).toBeAttached();
  for (const lit of ['.hex-cells .lit[data-at="61"]', '.meaning-row.lit'])
    await expect.soft(page.locator(lit)).toBeInViewport({ ratio: 0.9, timeout: 3000 });
  const [bytes, foot] = [await page.locator('.hex').boundingBox(), await page.locator('.foot').boundingBox()];
  expect((foot?.y ?? 0) - (bytes?.y ?? 0)).toBeGreaterThanOrEqual(5 * 20);
});

test('shows a linked byte beside the stage on a short laptop screen', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 600 });
  await openPaused(page, 'first-look?t=24s&file=b1:orders-0/00000000000000000000.log@61');
  for (const part of ['svg.stage', '.side .meaning-row.lit'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 0.9, timeout: 3000 });
});

test('shows the narrator beside the files in a short viewport', async ({ page }) => {
  await page.setViewportSize({ width: 720, height: 450 });
  await page.goto('/?paused#/1/first-look?t=24s&file=b1:orders-0/00000000000000000000.log');
  await expect(page.locator('.file-tree li').first()).toBeVisible();
  for (const part of ['.narrator-line', '.standing', '.why-button'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 1, timeout: 3000 });
});

test('never breaks a name at its hyphen in the narrator, event log, Why? or a lesson', async ({ page }) => {
  const expectWholeNames = async (part: string): Promise<void> => {
    await expect(page.locator(part).first()).toContainText(/[a-z]-\d/);
    const broken = await page.locator(part).evaluateAll((parts: HTMLElement[]) =>
      parts.flatMap((one) => {
        // Make it so narrow that lines break wherever they can.
        one.style.cssText += 'display: block; flex: none; width: 1px; overflow-wrap: normal';
        const texts = document.createTreeWalker(one, NodeFilter.SHOW_TEXT);
        const names: string[] = [];
        for (let text = texts.nextNode(); text !== null; text = texts.nextNode())
          for (const { 0: name, index } of (text.textContent ?? '').matchAll(/[a-z]+-\d+/g)) {
            const range = new Range();
            range.setStart(text, index);
            range.setEnd(text, index + name.length);
            if (new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) names.push(name);
          }
        return names;
      }),
    );
    expect.soft(broken, part).toEqual([]);
  };
  await openPaused(page, 'first-look?t=24s&panel=events');
  for (const part of ['.narrator-line', '.events']) await expectWholeNames(part);
  await page.locator('.narrator .why-button').click();
  await expectWholeNames('.why-panel');
  await page.goto('about:blank');
  await page.goto('/?paused&lang=en#/1/lesson/what-a-broker-remembers');
  await toPrediction(page);
  await expectWholeNames('.lesson-body');
});

test('replaces the stage with the flow in a short viewport, and keeps whole broker cards if it is docked below', async ({
  page,
}) => {
  await page.setViewportSize({ width: 960, height: 600 });
  await openPaused(page, 'first-look?t=24s');
  await runPaletteAction(page, 'Panels Flow');
  await expect(page.locator('.flow-heads rect').first()).toBeInViewport();
  await expect(page.locator('svg.stage')).toHaveCount(0);
  await runPaletteAction(page, 'Flow Below the stage');
  await expect(page.locator('.lower:not(.full) .flow-heads rect').first()).toBeInViewport();
  const card = page.locator('svg.stage [data-host=b2]');
  const [frame, counts] = await Promise.all([
    card.locator('rect').first().boundingBox(),
    card.getByText('2', { exact: true }).last().boundingBox(),
  ]);
  expect((counts?.y ?? Infinity) + (counts?.height ?? 0)).toBeLessThan((frame?.y ?? 0) + (frame?.height ?? 0));
});
