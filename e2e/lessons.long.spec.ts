import { expect, test } from '@playwright/test';
import { twoReplicas, lessonsKo } from './bundled.ts';
import { findings } from './axe-findings.ts';
import {
  button,
  lessonPanel,
  openPaused,
  pause,
  play,
  setSpeed,
  toPrediction,
  waitForMachines,
} from './page-actions.ts';

/** Plays what needs a browser: reloads, real keys and accessibility. `src/ui/lessons` tests the other steps. */

test('a reload keeps a lesson’s run and progress, and only its run once the lesson is left', async ({ page }) => {
  const lesson = lessonPanel(page);
  const cutLink = page.locator('.simple-link.broken .cross');
  await openPaused(page, 'lesson/high-watermark?seed=7&mode=kraft');
  await toPrediction(page);
  for (const [key, index] of [
    ['ArrowDown', 0],
    ['ArrowDown', 1],
    ['ArrowUp', 0],
  ] as const) {
    await page.keyboard.press(key);
    await expect(lesson.getByRole('radio').nth(index)).toBeChecked();
  }
  await lesson.getByLabel(/Nothing at first/).check();
  for (const name of ['Try it', 'Give me a hint', 'Tell me what to press', 'Show me the next step'])
    await button(lesson, name).click();
  await expect(cutLink).toBeVisible();
  await pause(page);
  expect(await findings(page, '.left-dock')).toEqual([]);

  await page.reload();
  await expect(button(lesson, 'Restart the task')).toBeVisible();
  await expect(cutLink).toBeVisible();
  await setSpeed(page, 10);
  await play(page);
  await expect(lesson).toContainText('As you predicted');
  expect(await findings(page, '.left-dock')).toEqual([]);

  const title = await page.title();
  await button(page, 'Leave the lesson').click();
  await page.reload();
  await waitForMachines(page);
  await expect(page).toHaveTitle(title);
  await expect(lesson).toBeHidden();
});

test('includes every lesson with its link and a 50-minute plan in the handout', async ({ page }) => {
  await page.goto('/?handout&lang=en');
  await expect(page.getByRole('heading', { name: 'A 50-minute class' })).toBeVisible();
  const links = page.getByRole('link');
  expect(await links.count()).toBeGreaterThan(30);
  await expect(links.first()).toHaveAttribute('href', /#\/1\/lesson\/[a-z0-9-]+/);
  await expect(page.getByRole('rowheader').last()).toHaveText(/–50 min$/);
  await page.getByLabel(/^Seed/).selectOption('4');
  await expect(links.first()).toHaveAttribute('href', /\?seed=4/);
  expect(await findings(page, 'html')).toEqual([]);
  await page.goto('/?handout&lang=ko');
  await expect(page.getByRole('heading', { name: lessonsKo.paper.plan })).toBeVisible();
  await expect(page.getByText(twoReplicas.remember.ko).first()).toBeVisible();
  await expect(page.getByText(twoReplicas.title.en)).toHaveCount(0);
});
