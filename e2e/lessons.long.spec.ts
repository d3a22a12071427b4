import { expect, test } from '@playwright/test';
import { twoGroups } from '../src/lessons/course/first-steps/two-groups.ts';
import { highWatermark, inSyncReplicas, twoReplicas, packJson, lessonsKo } from './bundled.ts';
import { findings } from './axe-findings.ts';
import {
  button,
  lessonPanel,
  loadPage,
  openCourse,
  openFromCourse,
  runPaletteAction,
  openPaused,
  pause,
  play,
  setSpeed,
  toPrediction,
} from './page-actions.ts';
import { healthy } from './scenes.ts';

/** Plays lessons through the UI. */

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

test("lists a custom lesson's errors by location, and opens a lesson from a file", async ({ page }) => {
  await openPaused(page, healthy());
  await openCourse(page);
  await page.getByRole('dialog').getByRole('button', { name: 'For teachers' }).click();
  await page.getByRole('button', { name: /^Teach/ }).click();
  await page.getByRole('button', { name: /write JSON$/ }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Start from an example' }).click();
  await expect(dialog.getByText('The lesson is valid.')).toBeVisible();
  const text = dialog.getByRole('textbox', { name: 'The lesson as JSON' });
  const example = await text.inputValue();
  await page.keyboard.press('Escape');
  await runPaletteAction(page, 'Write a lesson as JSON');
  await expect(text).toHaveValue(example);
  await text.fill(
    JSON.stringify({ ...(JSON.parse(example) as object), remember: { en: 'Broker {leader("x")}', ko: '' }, seed: 3 }),
  );
  await expect(dialog.getByText(/^2 problems$/)).toBeVisible();
  await expect(dialog.getByRole('listitem').filter({ hasText: 'remember.en' })).toBeVisible();
  const chooser = page.waitForEvent('filechooser');
  await dialog.getByRole('button', { name: 'Choose a file…' }).click();
  await (await chooser).setFiles({ name: 'lesson.json', mimeType: 'application/json', buffer: Buffer.from(example) });
  await expect(text).toHaveValue(example);
  await dialog.getByRole('button', { name: 'Check with five seeds' }).click();
  await expect(dialog.getByRole('status')).toContainText('All claims hold with five seeds');
  await dialog.getByRole('button', { name: 'Play it', exact: true }).click();
  await expect(lessonPanel(page)).toBeVisible();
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

test('solves a lesson with its task buttons, and runs its command for production', async ({ page, context }) => {
  await openPaused(page, healthy());
  await openFromCourse(page, twoGroups.question.en);
  const lesson = lessonPanel(page);
  await expect(lesson).toContainText(/First steps · Lesson \d+ of/);
  await toPrediction(page);
  await lesson.getByLabel(/^All, because/).check();
  await lesson.getByRole('button', { name: 'Try it' }).click();
  await setSpeed(page, 10);
  await expect(lesson.getByRole('button', { name: 'Stop consumer-1' })).toBeDisabled();
  for (const name of ['Add the group shipping', 'Stop consumer-1']) await lesson.getByRole('button', { name }).click();
  await expect(lesson.getByText('As you predicted')).toBeVisible();
  for (let step = 0; step < 4; step++) await page.keyboard.press('PageDown');
  await expect(lesson.getByRole('button', { name: /^Next: / })).toBeVisible();
  await button(lesson, 'Run').click();
  await expect(page.locator('.terminal-log')).toContainText('shipping');

  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await lesson.getByText(/^For a class/).click();
  await lesson.getByLabel(/^Seed/).selectOption('3');
  await button(lesson, 'Copy a link to this lesson').click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain(`${twoGroups.id}?seed=3`);
});

test('a consumer’s menu opens its code, with the running line marked', async ({ page }) => {
  await openPaused(page, 'lesson/at-least-once');
  await button(page, 'consumer-1').click();
  await page.getByRole('menuitem', { name: 'Show code' }).click();
  const listing = page.getByRole('tabpanel').getByRole('list', { name: 'The code of consumer-1' });
  await expect(listing).toContainText(/commitSync.*process\(record\)/);
  await expect(listing.locator('[aria-current]')).toContainText('process(record);');
});

test.describe('in a fresh profile', () => {
  test.use({ storageState: { cookies: [], origins: [] }, contextOptions: { reducedMotion: 'no-preference' } });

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
    await button(page, 'Broker 3').click();
    for (const name of [/^Network/, /Broker 1/i]) await page.getByRole('menuitem', { name }).click();
    await setSpeed(page, 10);
    await expect(lesson.locator('.lesson-verdict.wrong')).toBeVisible();
    await expect(lesson.locator('.lesson-question')).toContainText(highWatermark.prediction.question.en.slice(0, 20));
    await expect(lesson.locator('dd', { hasText: /Nothing, until broker 3/ }).locator('.lesson-reply')).toBeVisible();
    await button(lesson, 'Next').click();
    // The run pauses at the time that the text describes.
    await expect(button(page, 'Play')).toBeVisible();
    for (let step = 0; step < 8; step++) await page.keyboard.press('ArrowRight');
    await button(lesson, 'Continue in the sandbox').click();
    await expect(lesson).toBeHidden();
    await page.reload();
    await openCourse(page);
    await expect(page.getByRole('dialog').getByRole('region', { name: 'First steps' })).toContainText(
      /\D1 of \d+ lessons/,
    );
  });
});
