import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { clippedTexts } from './clipped-texts.ts';
import { outOfView } from './out-of-view.ts';
import {
  button,
  holdMachines,
  loadPage,
  lessonPanel,
  openPaused,
  pause,
  play,
  resize,
  runPaletteAction,
  setSpeed,
  toPrediction,
} from './page-actions.ts';

/** A lesson's goals, its stage and its controls are visible together on a laptop and on a projector. */

test.use({ viewport: { width: 1366, height: 650 } });

/** Opens a lesson's task with both hints, paused. */
async function openTask(page: Page, id: string): Promise<void> {
  await openPaused(page, `lesson/${id}?mode=kraft`);
  await toPrediction(page);
  await lessonPanel(page).getByRole('radio').first().check();
  for (const name of ['Try it', 'Give me a hint', 'Tell me what to press'])
    await button(lessonPanel(page), name).click();
  await pause(page);
}

/** Checks the laptop's size, and then switches to projector mode and checks that. */
async function expectAllInView(page: Page): Promise<void> {
  const problems = async (): Promise<string[]> => [...(await outOfView(page)), ...(await clippedTexts(page))];
  await expect.poll(problems).toEqual([]);
  await runPaletteAction(page, 'Projector mode');
  await resize(page, 1280, 720);
  await expect(page.locator('html')).toHaveAttribute('data-projector', 'true');
  await expect.poll(problems).toEqual([]);
}

test('the inside of a producer fits beside its task', { tag: '@sweep-only' }, async ({ page }) => {
  await openTask(page, 'batches');
  await expectAllInView(page);
  await expect(page.locator('.producer-scene.on-compact')).toBeVisible();
});

test('the controllers’ cards fit beside their task', { tag: '@sweep-only' }, async ({ page }) => {
  await openTask(page, 'active-controller');
  await expectAllInView(page);
  await expect(page.locator('.break-it-link .btn-word')).toBeVisible();
});

test('Inspect shows the slider that the task needs beside the consumers', { tag: '@sweep-only' }, async ({ page }) => {
  await openTask(page, 'consumers-lag-after-deploy');
  await button(page, 'consumer-1').click();
  await page.getByRole('menuitem', { name: /^Inspect/ }).click();
  await expect(page.getByRole('slider', { name: /processing time/i })).toBeInViewport();
  await expectAllInView(page);
});

test(
  'a task fits beside its terminal, and the way out of a dead end is in view',
  { tag: '@sweep-only' },
  async ({ page }) => {
    await openTask(page, 'last-replica-standing');
    const reached = page.locator('.goal-reached');
    await button(page, 'Restart broker 1').click();
    await button(lessonPanel(page), 'Run').click();
    await expect(page.locator('.terminal')).toContainText('kafka-features');
    await expectAllInView(page);
    await setSpeed(page, 5);
    await play(page);
    await expect(reached).toHaveCount(1);
    await button(page, 'Kill broker 2').click();
    await expect(page.locator('.lesson-dead-end')).toContainText('ELR');
    await expect(button(page, 'Rewind and try again')).toBeInViewport();
  },
);

test('the first lesson hides later controls, and its arrow meets the end of the log on a projector', async ({
  page,
}) => {
  await holdMachines(page);
  await loadPage(page, '/?paused&projector#/1/lesson/first-record');
  await expect(page.getByRole('heading', { name: 'The log is empty.' })).toBeVisible();
  for (const name of ['Play', 'Terminal', 'Why?', 'Send']) await expect(button(page, name)).toBeHidden();
  await button(lessonPanel(page), 'Next').click();
  expect(await findings(page, '.app')).toEqual([]);
  const arrow = page.locator('.plain-links .produce');
  const meetsEnd = (): Promise<boolean> =>
    arrow.evaluate((path: SVGPathElement) => {
      // The path ends with the arrowhead's second stroke, which is 10 long.
      const tip = path.getPointAtLength(path.getTotalLength() - 10);
      const origin = path.ownerSVGElement?.getBoundingClientRect() ?? new DOMRect();
      const [x, y] = [origin.x + tip.x * path.currentCSSZoom, origin.y + tip.y * path.currentCSSZoom];
      const end = document.querySelector('[data-link-end^="end "]')?.getBoundingClientRect() ?? new DOMRect();
      return end.left < x && x < end.right && end.top < y && y < end.bottom;
    });
  for (const [width, height] of [
    [1920, 1080],
    [1366, 650],
  ] as const) {
    await resize(page, width, height);
    await expect.poll(meetsEnd, { message: `at ${width} by ${height}` }).toBe(true);
  }
});
