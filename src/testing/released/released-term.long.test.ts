// @vitest-environment dom
import { expect, onTestFinished, test } from 'vitest';
import { assert, required } from '../../engine/kernel/assert.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { courseJson, parseCourse } from '../../lessons/own-course.ts';
import { parseProgressText, progressJson } from '../../lessons/work/progress-file.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import { decodeHandIn } from '../../lessons/results/hand-in.ts';
import { attemptsToSend, handInOf } from '../../lessons/work/attempts-to-send.ts';
import { FakeBrowser, TWO } from '../../lessons/work/browser.test-support.ts';
import { finishedIds } from '../../lessons/work/work.ts';
import { listCourseDrafts } from '../../ui/teaching/course-drafts.ts';
import { courseOfDraft, ownLessons } from '../../ui/teaching/known-assignments.ts';
import course from './f7a3ddf0/course.json';
import stored from './f7a3ddf0/local-storage.json';
import progress from './f7a3ddf0/progress.json';
import term from './f7a3ddf0/term.json';
import { argumentsOf, cli, read } from './releases.ts';
import { changedCells, parseCsv } from './score-tables.ts';

/** The term that a teacher and two learners left with release f7a3ddf0. The browser tests open it in the page. */

function restore(entries: Record<string, string>): void {
  onTestFinished(() => localStorage.clear());
  for (const [key, text] of Object.entries(entries)) localStorage.setItem(key, text);
}

test.each(term.tables)('highwater $line gives the released marks', async ({ line, rows }) => {
  const { output } = await cli(...argumentsOf('f7a3ddf0', line));
  expect(changedCells(parseCsv(output), rows, { isSameEngine: term.engineVersion === ENGINE_VERSION })).toEqual([]);
});

test('the progress file is read whole', () => {
  const parsed = parseProgressText(read('f7a3ddf0/progress.json'), 0);
  expect(parsed.ok && progressJson(parsed.value)).toEqual({ ...progress, work: expect.any(Array) });
});

test("the teacher's drafts give the released course again", () => {
  restore(stored.teacher);
  expect(listCourseDrafts().map((draft) => courseJson(courseOfDraft(draft, ownLessons(), '')))).toEqual([course]);
});

test.each(term.unfinished)('the $name is migrated whole', ({ result }) => {
  const { work } = new FakeBrowser(stored.learner).openTab().state.open;
  expect(attemptsToSend(work, required(lessonOf(result.lesson), 'the lesson')).results).toMatchObject([result]);
});

test("the learner's storage gives the released hand-in, and nothing of the course to another student number", () => {
  const parsed = parseCourse(course);
  const released = decodeHandIn(term.handIn);
  assert(parsed.ok && released.ok, 'a course and a hand-in');
  const tab = new FakeBrowser(stored.learner).openTab();
  const handIn = () => handInOf(tab.state.open.work, tab.state.open.identity, parsed.value);
  expect(handIn()).toEqual(released.value);
  expect(finishedIds(tab.state.open.work)).toEqual(progress.finished);
  tab.open(TWO);
  expect(tab.state.open.work).toEqual([]);
  // The code that passed, and the solved case, belong to the learner who handed them in.
  tab.open({ name: '', studentNumber: '' });
  expect(handIn().results).toEqual([]);
  tab.open({ name: '', studentNumber: released.value.studentNumber });
  expect(handIn()).toEqual(released.value);
});
