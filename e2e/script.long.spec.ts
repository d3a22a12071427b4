import { expect, test, type Page } from '@playwright/test';
import {
  button,
  chooseFromMore,
  lessonPanel,
  loadPage,
  openCourse,
  setSpeed,
  waitForMachines,
} from './page-actions.ts';

test.use({ viewport: { width: 1366, height: 650 }, storageState: { cookies: [], origins: [] } });

const scriptPanel = (page: Page) => page.getByRole('complementary', { name: 'Script' });
const replayed = (page: Page) => expect(page.locator('.script-body')).toHaveAttribute('aria-busy', 'false');

async function copy(page: Page, original: string): Promise<void> {
  await loadPage(page, '/?paused');
  await waitForMachines(page);
  await chooseFromMore(page, /^Teach/);
  await page.getByLabel('Or start from').selectOption(original);
  await button(page, 'Copy and edit').click();
  await replayed(page);
}

test('steps are retimed, changed, moved and deleted, and one that cannot happen says why', async ({ page }) => {
  await copy(page, 'scenario:default-cluster');
  const script = scriptPanel(page);
  const steps = script.locator('.script-steps > li');
  const stage = page.getByRole('main');
  for (const [name, sentence] of [
    ['Kill broker 1', 'Broker 1 is killed'],
    ['Start broker 1', 'Broker 1 is started'],
  ] as const) {
    await button(script, 'Add: Action').click();
    await page.getByRole('menuitem', { name }).click();
    await expect(steps.last()).toContainText(sentence);
    await replayed(page);
  }
  await button(steps.last(), 'Edit').click();
  await script.getByLabel('Time (m:ss)').fill('soon');
  await page.keyboard.press('Enter');
  await expect(script.getByRole('alert')).toContainText('such as 0:45');
  await script.getByLabel('Time (m:ss)').fill('1:05');
  await page.keyboard.press('Enter');
  await expect(steps.last()).toContainText('01:05');
  await button(script, 'Move up').click();
  await expect(steps.nth(1)).toContainText('This cannot happen here');
  await button(script, 'Move down').click();
  await expect(script).not.toContainText('This cannot happen here');

  await button(steps.nth(1), 'Delete').click();
  await expect(steps.last()).toContainText('This cannot happen here');
  await page.keyboard.press('Control+z');
  await expect(steps).toHaveText([/starts$/, /Broker 1 is killed$/, /^01:05Broker 1 is started$/]);

  // An action in the past is inserted, and the later steps stay.
  await replayed(page);
  await button(page, 'Restart run').click();
  await expect(steps.first().or(steps.nth(1)).and(page.locator('[aria-current]'))).toBeVisible();
  await stage.getByRole('textbox').fill('{"id": 1}');
  await button(stage, 'Send').click();
  await expect(steps).toHaveText([
    /starts$/,
    /Broker 1 is killed$/,
    /“\{"id": 1\}” is sent to orders$/,
    /^01:05Broker 1 is started$/,
  ]);

  await button(script, 'Preview').click();
  await button(lessonPanel(page), 'Continue').click();
  await expect(lessonPanel(page)).toContainText('“{"id": 1}” is sent');
  await button(lessonPanel(page), 'Skip to the next step').click();
  await expect(lessonPanel(page)).toContainText('Broker 1 is started');
  await button(lessonPanel(page), 'Continue').click();
  await expect(lessonPanel(page)).toContainText('End of the lesson');
  await button(page, 'Back to the script').click();
  await expect(steps).toHaveCount(4);
});

test('a course of a challenge and a copied lesson is shared, and its progress moves to another browser', async ({
  page,
  browser,
}) => {
  await copy(page, 'one-replica');
  await expect(scriptPanel(page)).not.toContainText(/\w\("/);
  await scriptPanel(page).getByLabel('Lesson title').fill('Homework 3');
  await chooseFromMore(page, /^Teach/);
  await page.getByRole('radio', { name: 'Course link' }).click();
  await page.getByLabel('Course title').fill('Week 2');
  for (const label of ['Get a record stored twice', 'Homework 3']) {
    await page.getByLabel('Add a lesson').selectOption({ label });
    await button(page, 'Add').click();
  }
  const link = await page.getByRole('textbox', { name: 'Link', exact: true }).inputValue();

  const learner = await browser.newPage();
  const lesson = lessonPanel(learner);
  await loadPage(learner, link);
  await button(learner.getByRole('dialog'), 'Start').click();
  await button(lesson, 'Try it').click();
  await expect(button(learner, 'Send')).toBeDisabled();
  await button(learner, 'Send').click({ force: true });
  await expect(learner.getByText('This task does not allow that action.')).toBeVisible();
  for (const name of ['Give me a hint', 'Tell me what to press', 'Show me the next step'])
    await button(lesson, name).click();
  await setSpeed(learner, 5);
  await expect(lesson.locator('.lesson-verdict')).toContainText('Moves: 1 · Par: 1');
  await button(lesson, 'Next: Homework 3').click();
  await expect(lesson).toContainText('Week 2 · Lesson 2 of 2');
  await button(learner, 'Share').click();
  await expect(learner.getByRole('textbox', { name: 'Link' })).toHaveValue(/#\/1\/lesson\/~/);
  await learner.keyboard.press('Escape');
  await openCourse(learner);
  await button(learner, 'My progress').click();
  const [download] = await Promise.all([
    learner.waitForEvent('download'),
    button(learner, 'Export my progress').click(),
  ]);

  await page.keyboard.press('Escape');
  await openCourse(page);
  await button(page, 'My progress').click();
  await page
    .getByRole('dialog')
    .locator('input[type=file]')
    .setInputFiles(await download.path());
  await expect(page.getByRole('button', { name: /^Week 2/ })).toContainText('1 of 2 done');
  await learner.close();
});

test('typing goes to the step that was just added, and a second tab discards no edit', async ({ page, context }) => {
  await copy(page, 'scenario:default-cluster');
  const other = await context.newPage();
  await loadPage(other, page.url());
  await replayed(other);
  for (const text of ['first caption', 'second caption']) {
    await button(page, 'Add: Caption').click();
    await page.keyboard.type(text);
  }
  const steps = [/starts$/, /first caption/, /second caption/];
  await expect(other.locator('.script-steps > li')).toHaveText(steps);
  await other.getByLabel('Lesson title').fill('From the other tab');
  await expect(page.getByLabel('Lesson title')).toHaveValue('From the other tab');
  await expect(page.locator('.script-steps > li')).toHaveText(steps);
});

test('an action settles before the next step, which can follow an event after a delay', async ({ page }) => {
  await copy(page, 'scenario:default-cluster');
  const script = scriptPanel(page);
  const steps = script.locator('.script-steps > li');
  await button(script, 'Add: Action').click();
  await page.getByRole('menuitem', { name: /^Send/ }).click();
  await expect(steps).toHaveCount(2);
  await button(script, 'Add: Question').click();
  await script.getByRole('textbox', { name: 'Question' }).fill('Is it safe?');
  await button(script, 'Add: Action').click();
  await page.getByRole('menuitem', { name: 'Kill broker 1' }).click();
  await expect(steps).toHaveCount(4);
  await button(steps.nth(2), 'Edit').click();
  await script
    .getByLabel('When')
    .selectOption(await script.locator('option', { hasText: 'reads “hello”' }).getAttribute('value'));
  await script.getByLabel('Delay (seconds)').fill('0.5');
  await page.keyboard.press('Enter');
  await expect(steps).toHaveText([/starts$/, /is sent/, /reads “hello” \(0.5 s later\)/, /is killed$/]);

  await button(script, 'Close the script').click();
  await chooseFromMore(page, /^Recent runs/);
  await expect(page.locator('.recent-runs li')).toHaveCount(1);
});

test('a copy shows its right answer, asks a new question after its introduction, and is duplicated', async ({
  page,
}) => {
  await copy(page, 'high-watermark');
  const script = scriptPanel(page);
  await expect(script.getByLabel('Answer 1 is correct')).toBeChecked();
  await button(script, 'Add: Question').click();
  await expect(script.locator('.script-steps > li')).toHaveText([
    /starts$/,
    /the leader, broker 1,/,
    /log end offset/,
    /fetches/,
    /Question/,
  ]);
  await script.getByLabel('Lesson title').fill('Monday');
  await chooseFromMore(page, /^Teach/);
  await button(page, 'Duplicate: Monday').click();
  await expect(button(page, 'Monday (2)')).toBeVisible();
});
