// @vitest-environment dom
import { expect, onTestFinished, test } from 'vitest';
import { finishedLesson } from '../../lessons/authoring/edit-task.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { lessonJson } from '../../lessons/format/lesson-json.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { decodeLessonLink, encodeLessonLink } from '../../lessons/lesson-link.ts';
import { courseJson, decodeCourseLink } from '../../lessons/own-course.ts';
import { parseProgressText, progressJson } from '../../lessons/work/progress-file.ts';
import { FakeBrowser } from '../../lessons/work/browser.test-support.ts';
import { UNNAMED } from '../../lessons/work/identity.ts';
import { finishedIds } from '../../lessons/work/work.ts';
import { findResults } from '../../lessons/results/find-results.ts';
import { resultVerifier } from '../../lessons/results/verify-result.ts';
import { listDrafts } from '../../ui/lessons/drafts.ts';
import course from './cb820da6/course.json';
import stored from './cb820da6/local-storage.json';
import progress from './cb820da6/progress.json';
import teaching from './cb820da6/teaching.json';
import { cli, pathOf, read } from './releases.ts';
import { parseCsv } from './score-tables.ts';
import { scoreTable } from '../../lessons/results/score-table.ts';
import { verifyAll } from '../../lessons/results/verify-all.ts';
import { classResults } from '../../lessons/results/class-results.ts';
import { keepFirstVersion, sharedVersions } from '../../ui/lessons/shared-versions.ts';
import { listCourseDrafts, saveCourseDraft } from '../../ui/teaching/course-drafts.ts';
import { courseOfDraft } from '../../ui/teaching/known-assignments.ts';

/** The lessons, courses, drafts and results that teachers and learners made with release cb820da6. */

function lessonIn(link: string): Lesson {
  const decoded = decodeLessonLink(link);
  if (!decoded.ok) throw new Error(decoded.reason);
  return decoded.lesson;
}

function storedDrafts(): Lesson[] {
  onTestFinished(() => localStorage.clear());
  for (const [key, text] of Object.entries(stored.localStorage)) localStorage.setItem(key, text);
  return listDrafts().map(finishedLesson);
}

test.each(teaching.lessons)('the link of $file opens the whole lesson, and can be shared again', ({ file, link }) => {
  const lesson = lessonIn(link);
  expect(JSON.parse(read(`cb820da6/${file}`))).toMatchObject(lessonJson(lesson));
  expect(lessonIn(encodeLessonLink(lesson, lesson.run.seed))).toEqual(lesson);
});

test('the link of a course opens the whole course', () => {
  const decoded = decodeCourseLink(teaching.course.link);
  expect(decoded.ok && courseJson(decoded.value)).toEqual(course);
});

test.each([
  ['course.json', { format: 1, finished: [], courses: [course] }],
  ['progress.json', progress],
])('%s is read whole', (name, expected) => {
  const parsed = parseProgressText(read(`cb820da6/${name}`), 0);
  expect(parsed.ok && progressJson(parsed.value)).toEqual(expected);
});

test.each(teaching.results)('the results for $lesson give the released rows', async ({ lesson, rows }) => {
  const name = lessonOf(lesson)?.id ?? pathOf(`cb820da6/${lesson}`);
  const { output } = await cli('results', name, pathOf('cb820da6/results.txt'), '--csv');
  expect(parseCsv(output).filter((row) => row['Hints'] !== '')).toMatchObject(rows);
});

test('the finished lessons are migrated to the unnamed learner', () => {
  const { identity, work } = new FakeBrowser(stored.localStorage).openTab().state.open;
  expect([identity, finishedIds(work)]).toEqual([UNNAMED, progress.finished]);
});

test('the results verify against the stored drafts, which count as unchanged', () => {
  const results = findResults(read('cb820da6/results.txt')).submissions.flatMap(({ handIn, repeatsLine }) =>
    handIn?.ok && repeatsLine === null ? handIn.value.results : [],
  );
  const verdicts = storedDrafts().flatMap((draft) =>
    results.filter(({ lesson }) => lesson === draft.id).map(resultVerifier(draft)),
  );
  const unchanged = { kind: 'replayed', remarks: expect.not.arrayContaining(['changedLesson']) };
  expect(verdicts).toMatchObject(Array.from({ length: 6 }, () => unchanged));
});

test('the results stay marked when the typo in a stored draft is corrected', () => {
  const drafts = storedDrafts();
  for (const draft of drafts) keepFirstVersion(draft);
  const corrected = drafts
    .map((draft) => JSON.stringify(draft))
    .filter((text) => text.includes('snyc'))
    .map((text) => JSON.parse(text.replaceAll('snyc', 'sync')) as Lesson);
  const shared = sharedVersions().map(({ lesson }) => lesson);
  const results = verifyAll(classResults(corrected, shared, findResults(read('cb820da6/results.txt'))));
  expect(
    scoreTable(results, 'en')
      .rows.map((cells) => cells[3])
      .filter(Boolean),
  ).toEqual(['2', '1', '2']);
});

test('the stored drafts give the released course again, also after another has been added', () => {
  const drafts = storedDrafts();
  saveCourseDraft('next', { format: 1, id: 'next', title: 'Next term', lessonIds: ['acks'] });
  expect(listCourseDrafts().map((draft) => courseJson(courseOfDraft(draft, drafts, '')))).toEqual([
    { format: 1, title: 'Next term', lessons: ['acks'] },
    course,
  ]);
});
