import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { packJson } from '../../scenario/links/packed-link.ts';
import { startingCode } from '../code/exercise-code.ts';
import { lessonOf } from '../course/course.ts';
import { courseJson } from '../own-course.ts';
import { billOnce } from '../course/code/consumers.ts';
import { NEW_ATTEMPT } from '../on-call/attempt.ts';
import { causeIdOf, progressIdOf } from '../on-call/seeds.ts';
import { ownLesson, solvedResult } from '../own-lesson.test-support.ts';
import { hashOf } from '../results/fingerprint.ts';
import { encodeResultLink, practiceResultOf, RESULT_HEAD, type LessonResult } from '../results/result-link.ts';
import { FakeBrowser, ONE, TWO } from './browser.test-support.ts';
import { UNNAMED, type Identity } from './identity.ts';
import { parseProgressText, progressJson } from './progress-file.ts';
import { savedCode } from './saved-code.ts';
import type { WorkStore } from './work-store.ts';
import { contentsOf, countUnreadable, finishedAttempts, finishedIds } from './work.ts';

const exercise = required(billOnce.code, 'its code');
const attempt = (endUs: number): LessonResult => ({ ...solvedResult, endUs });
const ownedBy = ({ name, studentNumber }: Identity, result: LessonResult) => ({
  [`highwater.result-owner.${hashOf([result])}`]: JSON.stringify([name, studentNumber]),
});

/** Learners One and Two have each handed in a result, a third result has no owner, and Two typed a name last. */
const SHARED = {
  'highwater.results': [1, 2, 3].map(attempt).map(encodeResultLink).join('\n'),
  ...ownedBy(ONE, attempt(1)),
  ...ownedBy(TWO, attempt(2)),
  'highwater.learner.name': TWO.name,
  'highwater.learner.student-number': TWO.studentNumber,
};

function attemptsByName({ state }: WorkStore) {
  return Object.fromEntries(
    state.all.map(({ identity, work }) => [
      identity.name,
      finishedAttempts(work, ownLesson.id).map(({ endUs }) => endUs),
    ]),
  );
}

test('each result goes to the learner who handed it in, or else to the unnamed learner', () => {
  expect(attemptsByName(new FakeBrowser(SHARED).openTab())).toEqual({ [ONE.name]: [1], [TWO.name]: [2], '': [3] });
});

test.each([
  ['an earlier state of a handed-in attempt', [1], ONE],
  ['an attempt with another answer', [0], UNNAMED],
])('an unfinished task that is %s gets the right owner', (_, answers, owner) => {
  const unfinished = encodeResultLink({ ...solvedResult, answers, commands: [], goalsUs: [] });
  const { all } = new FakeBrowser({ ...SHARED, [`highwater.unfinished.${ownLesson.id}`]: unfinished }).openTab().state;
  expect(all.filter(({ work }) => contentsOf(work, 'unfinished').length > 0)).toMatchObject([{ identity: owner }]);
});

test('the last typed name is shown with the unnamed work until a learner is opened, who can then claim it', () => {
  const tab = new FakeBrowser(SHARED).openTab();
  const shown = () => finishedAttempts(tab.state.open.work, ownLesson.id).map(({ endUs }) => endUs);
  expect([tab.state.open.identity, tab.state.includesUnnamed, shown()]).toEqual([TWO, true, [2, 3]]);
  tab.open(TWO);
  expect([tab.state.includesUnnamed, shown()]).toEqual([false, [2]]);
  tab.claimUnnamedWork();
  expect(attemptsByName(tab)).toEqual({ [ONE.name]: [1], [TWO.name]: [2, 3] });
});

test('the earlier keys stay, and work that was claimed or deleted is not migrated again', () => {
  const browser = new FakeBrowser(SHARED);
  const tab = browser.openTab();
  tab.nameOpenWork(TWO);
  tab.open(ONE);
  tab.delete([ownLesson.id]);
  expect(attemptsByName(browser.openTab())).toEqual({ [TWO.name]: [2, 3] });
  expect(Object.fromEntries(browser.items)).toMatchObject(SHARED);
});

test('work that an earlier release stores after the migration goes to the unnamed learner', () => {
  const browser = new FakeBrowser(SHARED);
  browser.openTab().nameOpenWork(TWO);
  browser.items.set('highwater.results', `${SHARED['highwater.results']}\n${encodeResultLink(attempt(4))}`);
  expect(attemptsByName(browser.openTab())).toEqual({ [ONE.name]: [1], [TWO.name]: [2, 3], '': [4] });
});

test.each(['highwater.work.', '.owner', '.result.', 'highwater.migrated'])(
  'a migration that cannot write keys with %s shows all work, and is completed by the next visit',
  (refused) => {
    const browser = new FakeBrowser(SHARED);
    const expected = { [ONE.name]: [1], [TWO.name]: [2], '': [3] };
    browser.refuses = (key) => key.includes(refused);
    expect(attemptsByName(browser.openTab())).toEqual(expected);
    browser.refuses = () => false;
    expect(attemptsByName(browser.openTab())).toEqual(expected);
  },
);

test('what cannot be read is kept, and is in the progress file', () => {
  const newer = RESULT_HEAD + packJson({ ...solvedResult, format: 2 });
  const damaged = {
    'highwater.results': newer,
    'highwater.lessons': '["cut',
    'highwater.unfinished.acks': 'no link',
    [`highwater.code.${billOnce.id}`]: '{"code":{"program":["exec"]}}',
    'highwater.on-call.on-call-growing-lag.2': '{"format":2}',
  };
  const { work } = new FakeBrowser(damaged).openTab().state.open;
  const file = JSON.stringify(progressJson({ learner: UNNAMED, courses: [], work }));
  expect(Object.values(damaged).filter((text) => !file.includes(JSON.stringify(text)))).toEqual([]);
  expect([countUnreadable(work), savedCode(work, billOnce.id, exercise).isRejected]).toEqual([5, true]);
});

test.each([
  ['the starting code', startingCode(exercise)],
  ['other code', { ...exercise.solution, configs: { 'max.poll.records': '1' } }],
])('migrated code is not replaced by %s that another browser has migrated', (_, code) => {
  const key = `highwater.code.${billOnce.id}`;
  const elsewhere = new FakeBrowser({ ...SHARED, [key]: JSON.stringify({ code, hints: 1 }) }).openTab();
  const file = parseProgressText(
    JSON.stringify(progressJson({ learner: UNNAMED, courses: [], work: elsewhere.state.open.work })),
    0,
  );
  const tab = new FakeBrowser({ [key]: JSON.stringify({ code: exercise.solution, hints: 0 }) }).openTab();
  tab.import(UNNAMED, file.ok ? file.value.work : []);
  expect(savedCode(tab.state.open.work, billOnce.id, exercise)).toMatchObject({ code: exercise.solution, hints: 1 });
});

const CASE = { alert: 'growingLag', seed: 2 } as const;
const CAUSE = progressIdOf(causeIdOf(CASE));
const OVER = { ...NEW_ATTEMPT, isOver: true };

test.each([
  { played: ['own-case'], ticks: [CAUSE, 'own-case'] },
  { played: ['own-case', 'on-call-growing-lag'], ticks: [CAUSE] },
])(
  'a solved cause ticks a teacher’s own case only if no other lesson can have solved it: $played',
  ({ played, ticks }) => {
    const saved = JSON.stringify({ format: 1, engineVersion: 60, ...CASE, hints: 0, attempt: OVER });
    const { work } = new FakeBrowser({
      ...Object.fromEntries(played.map((id) => [`highwater.on-call.${id}.2`, saved])),
      'highwater.lessons': JSON.stringify([CAUSE]),
    }).openTab().state.open;
    expect(finishedIds(work)).toEqual(ticks);
  },
);

test('an earlier progress file ticks a teacher’s own solved case too', () => {
  const lesson = { ...required(lessonOf('on-call-growing-lag'), 'the lesson'), id: 'own-case' };
  const results = [encodeResultLink(practiceResultOf(lesson, { seed: 2, hints: 0, attempt: OVER }, ''))];
  const courses = [courseJson({ title: 'Term', lessons: [lesson] })];
  const file = parseProgressText(JSON.stringify({ format: 1, finished: [CAUSE], courses, results }), 0);
  expect(file.ok && finishedIds(file.value.work)).toEqual([CAUSE, 'own-case']);
});
