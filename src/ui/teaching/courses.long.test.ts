// @vitest-environment dom
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ownLesson } from '../../lessons/own-lesson.test-support.ts';
import { cli } from '../../testing/released/releases.ts';
import { resetBrowserState, storedEntries, storeInAnotherTab } from '../app/browser-state.test-support.ts';
import { fieldOf, type LivePage, openLink, textsOf } from '../lessons/live-page.test-support.tsx';
import { chooseFiles, download } from '../lessons/user-files.test-support.ts';

test('a course of a challenge and a copied lesson is shared, and its progress moves to another browser', async () => {
  const teacher = await openLink('?paused#/1/default-cluster');
  await teacher.clickOn('.more-menu');
  await teacher.click(/^Teach/);
  await teacher.fill('Or start from a built-in lesson or scenario', 'one-replica');
  await teacher.click('Copy and edit');
  await teacher.untilText('.script-body[aria-busy=false]', /./);
  expect(textsOf('[aria-label=Script]').join()).not.toMatch(/\w\("/);
  await teacher.fill('Lesson title', 'Homework 3');
  await teacher.clickOn('.more-menu');
  await teacher.click(/^Teach/, 'Course link');
  await teacher.fill('Course title', 'Week 2');
  for (const title of ['Get a record stored twice', 'Homework 3']) {
    await teacher.fill('Add a lesson', title);
    await teacher.click('Add');
  }
  const link = fieldOf('Link').value;
  teacher.close();
  resetBrowserState();

  const learner = await openLink(link);
  await learner.click('Start', 'Try it');
  await learner.untilControl('Give me a hint');
  await learner.click('Send');
  await learner.untilText('.notices', 'This task does not allow that action.');
  await learner.click('Give me a hint', 'Tell me what to press', 'Show me the next step');
  await learner.untilText('.lesson-verdict', 'Moves: 1 · Par: 1');
  await learner.click('Next: Homework 3');
  await learner.untilText('[aria-label=Lesson]', 'Week 2 · Lesson 2 of 2');
  expect(await learner.linkFrom('Share')).toMatch(/#\/1\/lesson\/~/);
  await learner.click('Course', 'My progress');
  const progress = await download(learner, 'Export my progress');
  learner.close();
  resetBrowserState();

  const elsewhere = await openLink('?paused#/1/default-cluster');
  await elsewhere.click('Course', 'My progress');
  await chooseFiles(elsewhere, 'dialog input[type=file]', progress);
  await elsewhere.untilControl(/^Week 2.*1 of 2 done/);
});

const QUIZ = {
  ...ownLesson,
  id: 'own-quiz',
  title: { en: 'Quiz', ko: 'Quiz' },
  script: ownLesson.script?.slice(0, 1) ?? [],
  task: { en: '', ko: '', goals: [], hints: [] },
  solution: [],
};

async function teach(page: LivePage, tab: string): Promise<void> {
  await page.clickOn('.more-menu');
  await page.click(/^Teach/, tab);
}

async function finishCourse(page: LivePage): Promise<void> {
  await page.clickOn('.course-continue button');
  await page.click(/사라진다/, 'Continue', /^Next: /);
  await page.untilText('.lesson-head h2', ownLesson.title.en);
  await page.click(/남는다/, 'Continue');
  await page.untilText('.left-dock', '새 리더');
  await page.click('Continue', 'Try it', 'Restart broker 1');
  await page.untilText('.left-dock', 'Goal reached');
}

/** Hands the course in, and then leaves the browser as the next learner would find it. */
async function handIn(page: LivePage, number: number): Promise<File> {
  await page.click('Hand in');
  await page.fill('Your name (optional)', `Learner ${number}`);
  await page.fill('Student number (optional)', `s100${number}`);
  const file = await download(page, 'Save as a file');
  await page.click('Not you?');
  await page.fill('Student number', 's2000');
  await page.click('Open my work');
  await page.untilText('dialog', /No result.*No result/);
  page.close();
  resetBrowserState();
  return file;
}

async function markWithCommand(files: readonly File[]): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const file of files) writeFileSync(join(folder, file.name), await file.text());
  return (await cli('results', ...files.map(({ name }) => join(folder, name)), '--csv')).output;
}

test('a hosted course is handed in from two browsers, and keeps its marks after a caption is corrected', async () => {
  const drafts = [QUIZ, ownLesson];
  localStorage.setItem('highwater.drafts', JSON.stringify(drafts.map(({ id }) => id)));
  for (const draft of drafts) localStorage.setItem(`highwater.drafts.${draft.id}`, JSON.stringify(draft));
  const author = await openLink('?paused#/1/default-cluster');
  await teach(author, 'Course link');
  await author.fill('Course title', 'Spring term');
  for (const { id } of drafts) {
    await author.fill('Add a lesson', id);
    await author.click('Add');
  }
  const course = await download(author, 'Save as a file');
  const host = vi
    .spyOn(globalThis, 'fetch')
    .mockImplementation(
      async (path) => new Response(await course.text(), { status: path === `./${course.name}` ? 200 : 404 }),
    );
  onTestFinished(() => host.mockRestore());
  await author.click(/^Short link/);
  await author.untilText('dialog', /will not open for other people.*The hosted file is this version/);
  const link = fieldOf('Link').value;
  expect(link).toMatch(/#\/1\/file\/spring-term$/);
  author.close();
  const ofTeacher = storedEntries();
  resetBrowserState();

  const learner = await openLink(link);
  await finishCourse(learner);
  await learner.click('Course', 'My progress');
  const progress = await download(learner, 'Export my progress');
  const handedIn = [await handIn(learner, 1)];

  const elsewhere = await openLink(link);
  await elsewhere.click('My progress');
  await chooseFiles(elsewhere, 'dialog input[type=file]', progress);
  await elsewhere.untilText('dialog', '2 of 2 done');
  handedIn.push(await handIn(elsewhere, 2));

  storeInAnotherTab(ofTeacher);
  const teacher = await openLink(`#/1/draft/${ownLesson.id}`);
  await teacher.clickOn('.script-steps > li:last-child [aria-label=Edit]');
  await teacher.fill('Caption', 'Broker 2 is the new leader.');
  await teach(teacher, 'Course link');
  await teacher.untilText('dialog', 'The hosted file differs');
  expect(await (await download(teacher, 'Save as a file')).text()).toContain('Broker 2 is the new leader.');
  await teacher.click('Results');
  await chooseFiles(teacher, 'dialog input[type=file][multiple]', ...handedIn);
  await teacher.click('Verify 2 links');
  await teacher.untilTexts(
    'dialog tbody tr > *',
    [
      '1|Learner 1|s1001|2|0|2|2|0|0|s1001-learner-1-spring-term|',
      '2|Learner 2|s1002|2|0|2|2|0|0|s1002-learner-2-spring-term|',
    ].flatMap((row) => row.split('|')),
  );
  const csv = await (await download(teacher, 'Export as CSV')).text();
  expect(csv.replaceAll('\r', '').trim()).toBe((await markWithCommand([course, ...handedIn])).trim());
});
