import { expect, test, type Page } from '@playwright/test';
import { clippedTexts } from './clipped-texts.ts';
import { centreOf } from './drag.ts';
import { expectNoProblems } from './expect-no-problems.ts';
import {
  button,
  chooseLevel,
  holdMachines,
  lessonPanel,
  loadPage,
  openPaused,
  resize,
  switchLanguage,
  toPrediction,
} from './page-actions.ts';
import { DEFAULT_CLUSTER, failover, lostRecord } from './scenes.ts';
import { spreadHealthy } from './spread-links.ts';
import { stageOverlaps } from './story-problems.ts';

/** Tests small windows and touch screens. */

/** Lists the page's own controls that are cut off, leave the window or cover another. */
function controlProblems(page: Page): Promise<string[]> {
  const controls = page.locator(':is(.top, .time, .narrator-buttons) :is(button, a, select)').filter({ visible: true });
  return controls.evaluateAll((all) => {
    const boxes = all.map((control) => ({
      name: control.ariaLabel ?? control.textContent,
      box: control.getBoundingClientRect(),
      isCut: control.matches('button') && control.scrollWidth > control.clientWidth + 1,
    }));
    const overlap = (a: DOMRect, b: DOMRect): number =>
      Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top);
    const isOutside = ({ left, top, right, bottom }: DOMRect): boolean =>
      Math.max(-left, -top, right - window.innerWidth, bottom - window.innerHeight) > 1;
    return boxes.flatMap(({ name, box, isCut }, i) => [
      ...(isCut ? [`${name} is cut off`] : []),
      ...(isOutside(box) ? [`${name} is outside`] : []),
      ...boxes.slice(i + 1).flatMap((other) => (overlap(box, other.box) > 1 ? `${name} covers ${other.name}` : [])),
    ]);
  });
}

async function expectUsableAt(page: Page, sizes: readonly (readonly [width: number, height: number])[]): Promise<void> {
  const problems = async (): Promise<string[]> => [...(await controlProblems(page)), ...(await clippedTexts(page))];
  for (const language of ['en', 'ko'] as const) {
    await switchLanguage(page, language);
    for (const [width, height] of sizes) {
      await resize(page, width, height);
      const message = `${language} at ${width} by ${height}`;
      await expect(page.locator('.level-tabs button'), message).toHaveCount(4);
      await expectNoProblems(problems, { message, settleMs: 2000 });
      await expect.soft(page.locator('.simple-broker').first(), message).toBeInViewport({ timeout: 2000 });
    }
  }
}

test('the controls stay visible and usable in small windows', async ({ page }) => {
  await holdMachines(page);
  // The narrator has the most buttons after a failover in the default cluster.
  await loadPage(page, `/?paused#/1/${failover(DEFAULT_CLUSTER)}`);
  await expect(page.locator('.next-experiment')).toBeVisible();
  // A 1440 by 900 window at 200% zoom has half as many CSS pixels each way.
  await expectUsableAt(page, [
    [900, 700],
    [720, 450],
    [844, 390],
    [932, 430],
    [320, 568],
  ]);
});

for (const [query, widths] of [
  ['projector=0', [1400, 1100, 1000, 900]],
  ['projector', [1400, 1280, 1024]],
] as const)
  test(`the header fits a long title at every desktop width (${query})`, { tag: '@sweep-only' }, async ({ page }) => {
    await holdMachines(page);
    await loadPage(page, `/?paused&${query}#/1/${lostRecord()}&stage=replicas`);
    await expect(page.locator('.pill.with-loss')).toBeVisible();
    await expectUsableAt(
      page,
      widths.flatMap(
        (width) =>
          [
            [width, 768],
            [width, 800],
          ] as const,
      ),
    );
  });

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the page works by touch', async ({ page, context }) => {
    await openPaused(page, spreadHealthy());

    await test.step('small buttons have touch-sized targets', async () => {
      const missed = await page.locator(':is(.top, .narrator, .time) button:visible').evaluateAll((buttons) =>
        buttons
          .filter((target) => {
            const { x, y, width, height } = target.getBoundingClientRect();
            const isHit = (dx: number, dy: number): boolean =>
              target.contains(document.elementFromPoint(x + width / 2 + dx, y + height / 2 + dy));
            return ![-21, 21].every((far) => isHit(far, 0) && isHit(0, far));
          })
          .map((target) => target.ariaLabel ?? target.textContent),
      );
      expect.soft(missed).toEqual([]);
    });

    await test.step('Cluster shows all six partitions, and a long press on a replica offers to move it', async () => {
      await expect(page.locator('.partition-row')).toHaveCount(6);
      const cell = page.getByRole('gridcell', { name: /^orders-0, broker 3/ });
      const screen = await context.newCDPSession(page);
      await screen.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [await centreOf(cell)] });
      await expect(page.getByRole('menu')).toBeInViewport({ ratio: 1 });
      await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
      await expect(page.getByRole('menuitem', { name: /broker 4/i })).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(page.getByRole('menu')).toBeHidden();
    });

    await test.step("a tap opens a broker's menu", async () => {
      await button(page, 'Broker 2').tap();
      await expect(page.getByRole('menu')).toBeInViewport({ ratio: 1 });
      await page.getByRole('menuitem', { name: /^Kill/ }).tap();
      await expect(page.locator('.broker-column.dead')).toHaveAttribute('data-broker', 'b2');
    });

    await test.step('Replicas names the high watermark, and Partitions shows a lane, without scrolling', async () => {
      await chooseLevel(page, 'Partitions');
      await expect.soft(page.locator('.lane').first()).toBeInViewport({ ratio: 1 });
      await expect.soft.poll(() => stageOverlaps(page)).toEqual([]);
      await chooseLevel(page, 'Replicas');
      await expect.soft(page.locator('.simple-stage .watermark').first()).toBeInViewport({ ratio: 1 });
    });

    await test.step("the partition's menu opens inside the window", async () => {
      await page.getByRole('button', { name: /^Menu of orders-\d/ }).tap();
      await expect(page.getByRole('menu')).toBeInViewport({ ratio: 1 });
      await page.keyboard.press('Escape');
      await expect(page.getByRole('menu')).toBeHidden();
    });

    await test.step('Files switches between bytes and decoded fields, and keeps the explanation visible', async () => {
      await button(page, 'Broker 1').tap();
      await page.getByRole('menuitem', { name: /^Show its files/ }).tap();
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
    await lessonPanel(page).getByRole('button', { name: 'Add consumer-2' }).click();
    await expect(page.locator('.narrator').getByRole('status')).toContainText('consumer-2');
  });
});
