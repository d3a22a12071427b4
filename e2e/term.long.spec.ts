import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test, type Page } from '@playwright/test';
import sirv from 'sirv';
import { findings } from './axe-findings.ts';
import { lessonJson, ownLesson } from './bundled.ts';
import { COMMAND } from './command.ts';
import { button, loadPage, openCourse, openOwnWork, setSpeed, waitForMachines } from './page-actions.ts';

const highwater = (...args: string[]) => execFileSync(process.execPath, [COMMAND, ...args], { encoding: 'utf8' });
const publish = (...files: string[]) => highwater('site', test.info().outputPath('host', 'class'), ...files);

/** The address of a folder that `highwater site` wrote, on a plain static host. */
let site = '';
let server: Server;

test.beforeEach(async () => {
  publish();
  server = createServer(sirv(test.info().outputPath('host'), { dev: true }));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  site = `http://127.0.0.1:${(server.address() as AddressInfo).port}/class/`;
});
test.afterEach(async ({ page }) => {
  // A page whose server closes first fails to fetch its chunks.
  await page.close();
  server.close().closeAllConnections();
});
test.use({ viewport: { width: 1366, height: 650 } });

const quiz = {
  ...ownLesson,
  id: 'own-quiz',
  title: { en: 'Quiz', ko: 'Quiz' },
  script: ownLesson.script?.slice(0, 1) ?? [],
  task: { en: '', ko: '', goals: [], hints: [] },
  solution: [],
};

async function download(page: Page, label: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, label).click()]);
  const path = test.info().outputPath(file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

async function teach(page: Page, tab: string): Promise<void> {
  await openCourse(page);
  await button(page, 'For teachers').click();
  await page.getByRole('button', { name: /^Teach/ }).click();
  await page.getByRole('radio', { name: tab }).click();
}

async function finishCourse(page: Page, link: string): Promise<void> {
  const lesson = page.getByRole('complementary', { name: 'Lesson' });
  await loadPage(page, link);
  await page.locator('.course-continue button').click();
  await lesson.getByLabel('사라진다').check();
  await button(lesson, 'Continue').click();
  await lesson.getByRole('button', { name: /^Next/ }).click();
  await expect(lesson.getByRole('heading', { name: ownLesson.title.en })).toBeVisible();
  await waitForMachines(page);
  await page.reload();
  await lesson.getByLabel('남는다').check();
  await setSpeed(page, 5);
  await button(lesson, 'Continue').click();
  await expect(lesson).toContainText('새 리더');
  await button(lesson, 'Continue').click();
  await button(lesson, 'Try it').click();
  await page
    .getByRole('main')
    .getByRole('button', { name: /^Restart/ })
    .click();
  await setSpeed(page, 5);
  await expect(lesson).toContainText('Goal reached');
}

async function handIn(page: Page, number: number): Promise<string> {
  await button(page, 'Hand in').click();
  await page.getByLabel('Your name').fill(`Learner ${number}`);
  await page.getByLabel('Student number').fill(`s100${number}`);
  expect(await findings(page, 'dialog')).toEqual([]);
  const path = await download(page, 'Save as a file');
  await openOwnWork(page, '', 's2000');
  await expect(page.getByRole('dialog').getByText('No result', { exact: true })).toHaveCount(2);
  await page.close();
  return path;
}

test('a hosted course is handed in from two browsers, and keeps its marks after a caption is corrected', async ({
  page,
  browser,
}) => {
  test.slow();
  const dialog = page.getByRole('dialog');
  await loadPage(page, `${site}?paused#/1/first-look`);
  await page.evaluate(
    (drafts) => {
      localStorage.setItem('highwater.drafts', JSON.stringify(drafts.map(({ id }) => id)));
      for (const draft of drafts) localStorage.setItem(`highwater.drafts.${draft.id}`, JSON.stringify(draft));
    },
    [quiz, ownLesson],
  );
  await teach(page, 'Course link');
  await page.getByLabel('Course title').fill('Spring term');
  for (const { id } of [quiz, ownLesson]) {
    await page.getByLabel('Add a lesson').selectOption(id);
    await button(dialog, 'Add').click();
  }
  const courseFile = await download(page, 'Save as a file');
  publish(courseFile);
  await page.getByLabel('Short link').check();
  const link = `${site}#/1/file/spring-term`;
  await expect(dialog.getByRole('textbox', { name: 'Link', exact: true })).toHaveValue(link);
  await expect(dialog).toContainText(/will not open for other people.*The hosted file is this version/);

  const [learner, elsewhere] = [await browser.newPage(), await browser.newPage()];
  await finishCourse(learner, link);
  await openCourse(learner);
  await button(learner, 'My progress').click();
  const progress = await download(learner, 'Export my progress');
  await learner.keyboard.press('Escape');
  await expect(learner.getByRole('dialog')).toBeHidden();
  const handedIn = [await handIn(learner, 1)];

  await loadPage(elsewhere, link.replace('#', '?projector#'));
  await expect(elsewhere.getByRole('img', { name: 'QR code' })).toBeInViewport({ ratio: 1 });
  await button(elsewhere, 'My progress').click();
  await elsewhere.locator('dialog input[type=file]').setInputFiles(progress);
  await expect(elsewhere.getByRole('dialog')).toContainText('2 of 2 done');
  handedIn.push(await handIn(elsewhere, 2));

  await page.getByRole('radio', { name: 'My lessons' }).click();
  await button(dialog, ownLesson.title.en).click();
  await button(page, 'Edit').nth(2).click();
  await page.getByRole('textbox', { name: 'Caption' }).fill('Broker 2 is the new leader.');
  await teach(page, 'Course link');
  await expect(dialog).toContainText('The hosted file differs');
  expect(readFileSync(await download(page, 'Save as a file'), 'utf8')).toContain('Broker 2 is the new leader.');
  await page.getByRole('radio', { name: 'Results' }).click();
  await dialog.locator('input[type=file][multiple]').setInputFiles(handedIn);
  await button(dialog, 'Verify 2 links').click();
  await expect(dialog.locator('tbody tr > *')).toHaveText(
    [
      '1|Learner 1|s1001|2|0|2|2|0|0|s1001-learner-1-spring-term|',
      '2|Learner 2|s1002|2|0|2|2|0|0|s1002-learner-2-spring-term|',
    ].flatMap((row) => row.split('|')),
  );
  expect(await findings(page, 'dialog')).toEqual([]);
  const csv = readFileSync(await download(page, 'Export as CSV'), 'utf8');
  expect(csv.replaceAll('\r', '')).toBe(highwater('results', courseFile, ...handedIn, '--csv'));
});

test('a short link opens a hosted lesson, and only from the folder of the page', async ({ page }) => {
  const file = test.info().outputPath('host', '퀴즈.json');
  writeFileSync(file, JSON.stringify(lessonJson(quiz)));
  await page.goto(`${site}#/1/file/..%2F퀴즈`);
  await expect(page.getByRole('alert')).toContainText('without a folder or a host');
  await page.goto(`${site}?projector#/1/file/퀴즈`);
  await expect(page.getByRole('alert')).toContainText('퀴즈.json is not in the folder of this page');
  await expect(page.getByRole('alert')).not.toContainText('invalid');
  publish(file);
  await page.reload();
  await button(page, 'QR code').click();
  await expect(page.getByRole('img', { name: 'QR code' })).toBeInViewport({ ratio: 1 });
  await page.getByRole('checkbox', { name: 'Embed code' }).check();
  await expect(page.locator('dialog textarea')).toHaveValue(
    /embed=minimal#\/1\/file\/퀴즈" width="900" height="600".*clipboard-write/,
  );
});
