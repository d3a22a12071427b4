// @vitest-environment dom
import { expect, onTestFinished, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { courseJson } from '../../lessons/own-course.ts';
import { parseProgressText, progressJson } from '../../lessons/progress-file.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import { readSavedCase } from '../../ui/lessons/saved-case.ts';
import { readWork } from '../../ui/lessons/saved-code.ts';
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
  const parsed = parseProgressText(read('f7a3ddf0/progress.json'));
  expect(parsed.ok && progressJson(parsed.value)).toEqual(progress);
});

test("the teacher's drafts give the released course again", () => {
  restore(stored.teacher);
  expect(listCourseDrafts().map((draft) => courseJson(courseOfDraft(draft, ownLessons(), '')))).toEqual([course]);
});

test.each(term.unfinished)('the $name is read whole', ({ result: { lesson: id, seed, ...work } }) => {
  restore(stored.learner);
  const lesson = required(lessonOf(id), id);
  const saved = lesson.code === undefined ? readSavedCase(lesson, seed).saved : readWork(id, lesson.code).work;
  expect(saved).toMatchObject(work);
});
