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

test.use({ viewport: { width: 1366, height: 650 } });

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

  await test.step('the draft is not stored as a run', async () => {
    await other.close();
    await button(page, 'Close the script').click();
    await chooseFromMore(page, /^Recent runs/);
    await expect(page.locator('.recent-runs li')).toHaveCount(1);
  });
});
