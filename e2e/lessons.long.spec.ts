import { expect, test } from '@playwright/test';
import { highWatermark, inSyncReplicas, twoReplicas, packJson, lessonsKo } from './bundled.ts';
import { findings } from './axe-findings.ts';
import {
  button,
  chooseMenuItem,
  lessonPanel,
  loadPage,
  openCourse,
  openFromCourse,
  openPaused,
  pause,
  play,
  setSpeed,
  toPrediction,
} from './page-actions.ts';

/** Plays what needs a browser: a reload, real keys and the clipboard. `src/ui/lessons` tests the other steps. */

test('gives three hints, the last of which does the task, survives a reload, and can restart', async ({ page }) => {
  await openPaused(page, 'lesson/high-watermark?seed=7&mode=kraft');
  await toPrediction(page);
  // A wrong prediction stays the first answer after it has been corrected.
  await lessonPanel(page)
    .locator('label')
    .filter({ hasNotText: 'Nothing at first' })
    .getByRole('radio')
    .first()
    .check();
  await lessonPanel(page).getByRole('button', { name: 'Try it' }).click();
  await lessonPanel(page).getByRole('button', { name: 'Back', exact: true }).click();
  await lessonPanel(page)
    .getByLabel(/Nothing at first/)
    .check();
  await lessonPanel(page).getByRole('button', { name: 'Try it' }).click();
  await lessonPanel(page).getByRole('button', { name: 'Give me a hint' }).click();
  await lessonPanel(page).getByRole('button', { name: 'Tell me what to press' }).click();
  await lessonPanel(page).getByRole('button', { name: 'Show me the next step' }).click();
  const cutLink = page.getByText('link to leader cut');
  await expect(cutLink).toBeVisible();
  await pause(page);
  expect(await findings(page, '.left-dock')).toEqual([]);
  // A reload keeps both the run and the lesson's progress.
  await page.reload();
  await expect(lessonPanel(page).getByRole('button', { name: 'Restart the task' })).toBeVisible();
  await expect(cutLink).toBeVisible();
  await setSpeed(page, 10);
  await play(page);
  await expect(lessonPanel(page)).toContainText(/Correct this time.*Your first answer: /);
  expect(await findings(page, '.left-dock')).toEqual([]);
  await lessonPanel(page).getByRole('button', { name: 'Back', exact: true }).click();
  await lessonPanel(page).getByRole('button', { name: 'Restart the task' }).click();
  await expect(lessonPanel(page).getByRole('button', { name: 'Try it' })).toBeVisible();
  await expect(cutLink).toBeHidden();
});

test('opens a custom lesson from a link, completes it by keyboard, and shares it on its own seed', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const own = {
    ...inSyncReplicas,
    id: 'for-my-class',
    title: { en: 'For my class', ko: '우리 반 레슨' },
  };
  // The recordings from Apache Kafka are shown only in ZooKeeper mode.
  await openPaused(page, `lesson/~${packJson(own)}?mode=zookeeper`);
  await expect(lessonPanel(page).getByRole('heading', { name: own.title.en })).toBeVisible();
  for (let step = 0; step < 2; step++) await page.keyboard.press('ArrowRight');
  for (let answer = 0; answer < 3; answer++) {
    await expect(lessonPanel(page).getByRole('radio').nth(answer)).not.toBeChecked();
    await page.keyboard.press('ArrowDown');
    await expect(lessonPanel(page).getByRole('radio').nth(answer)).toBeChecked();
  }
  await page.keyboard.press('ArrowRight');
  await expect(lessonPanel(page).getByText('Your turn')).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await expect(lessonPanel(page).locator('.goal-reached')).toHaveCount(1);
  await page.keyboard.press('ArrowRight');
  await expect(lessonPanel(page).getByText('As you predicted')).toBeVisible();
  for (let step = 0; step < 4; step++) await page.keyboard.press('PageDown');
  await lessonPanel(page)
    .getByText(/^Compare with a recording/)
    .click();
  await expect(lessonPanel(page).locator('.recorded .deed', { hasText: '+0.0 s' })).toHaveText([
    /Broker 3 paused/,
    /SIGSTOP/,
  ]);
  await lessonPanel(page)
    .getByText(/^For a class/)
    .click();
  await expect(lessonPanel(page).getByLabel(/^Seed/)).toHaveCount(0);
  await lessonPanel(page).getByRole('button', { name: 'Share this lesson' }).click();
  await button(page, 'Copy the link').click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/#\/1\/lesson\/~[^?]+$/);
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

test.describe('with animation', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  test('a lesson from the course takes a prediction and a task, shows the outcome and counts as done', async ({
    page,
  }) => {
    await loadPage(page, '/');
    await openFromCourse(page, highWatermark.question.en);
    const lesson = lessonPanel(page);
    await toPrediction(page);
    await expect(button(lesson, 'Try it')).toBeDisabled();
    await lesson.getByLabel(/Nothing, until broker 3/).check();
    await button(lesson, 'Try it').click();
    await chooseMenuItem(page, 'Broker 3', /^Network/, /^Cut the link to Broker 1/);
    await setSpeed(page, 10);
    await expect(lesson.locator('.lesson-verdict.wrong')).toBeVisible();
    await expect(lesson.locator('.lesson-question')).toContainText(highWatermark.prediction.question.en.slice(0, 20));
    await expect(lesson.locator('dd', { hasText: /Nothing, until broker 3/ }).locator('.lesson-reply')).toBeVisible();
    await button(lesson, 'Next').click();
    // The run pauses at the time that the text describes.
    await expect(button(page, 'Play')).toBeVisible();
    for (let step = 0; step < 8; step++) await page.keyboard.press('ArrowRight');
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await lesson.getByText(/^For a class/).click();
    await lesson.getByLabel(/^Seed/).selectOption('3');
    await button(lesson, 'Copy a link to this lesson').click();
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('high-watermark?seed=3');
    await button(lesson, 'Continue in the sandbox').click();
    await expect(lesson).toBeHidden();
    await page.reload();
    await openCourse(page);
    await expect(page.getByRole('dialog').getByRole('region', { name: 'First steps' })).toContainText(
      /\D1 of \d+ lessons/,
    );
  });
});
