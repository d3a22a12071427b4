import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { lessonOf } from '../course/course.ts';
import { NEW_ATTEMPT, type Attempt } from '../on-call/attempt.ts';
import { attemptsToSend } from './attempts-to-send.ts';
import { FakeBrowser, nextTimeMs } from './browser.test-support.ts';
import { entryOf } from './entries.ts';
import { UNNAMED } from './identity.ts';
import { caseEntry, caseToResume, idsFinishedBy, nextCaseSeed, savedCases } from './saved-cases.ts';

const lesson = required(lessonOf('on-call-failing-sends'), 'the lesson');
const alert = 'failingSends';
const OVER = { ...NEW_ATTEMPT, isOver: true };
const BEGUN: Attempt = {
  ...NEW_ATTEMPT,
  steps: [{ atMs: 0, action: { type: 'restart', machine: 'b1' } }],
  elapsedMs: 70_000,
};

function workOf(...attempts: readonly (readonly [number, Attempt])[]) {
  return attempts.map(([seed, attempt], i) =>
    entryOf(caseEntry(lesson, alert, { seed, attemptId: i, hints: 0, attempt }), i),
  );
}

test('the course resumes the latest case, and passes over the finished ones', () => {
  expect(nextCaseSeed(workOf([5, OVER], [9, NEW_ATTEMPT]), lesson, alert)).toBe(9);
  expect(nextCaseSeed(workOf([2, OVER], [1, OVER]), lesson, alert)).toBe(3);
});

test('a case opens with its furthest unfinished attempt, even if another was saved later', () => {
  const work = workOf([1, OVER], [1, BEGUN], [1, NEW_ATTEMPT]);
  expect(caseToResume(work, lesson.id, { alert, seed: 1 })?.attempt).toEqual(BEGUN);
});

test('trying a case again does not open an attempt that was abandoned before it', () => {
  const work = workOf([1, BEGUN], [1, OVER], [1, NEW_ATTEMPT]);
  expect(caseToResume(work, lesson.id, { alert, seed: 1 })?.attempt).toEqual(NEW_ATTEMPT);
});

test.each([
  ['an earlier state of the attempt keeps the further one', [], [['b1', 'b2']]],
  ['an attempt that went another way keeps both', ['b3'], [['b1', 'b2'], ['b3']]],
  [
    'an attempt that was given up earlier keeps both',
    ['b1', 'over'],
    [
      ['b1', 'b2'],
      ['b1', 'over'],
    ],
  ],
] as const)('importing %s, also the second time', (_, imported, expected) => {
  const entryWith = (moves: readonly ('b1' | 'b2' | 'b3' | 'over')[]) => {
    const machines = moves.filter((move) => move !== 'over');
    const steps = machines.map((machine, i) => ({ atMs: i * 70_000, action: { type: 'restart', machine } as const }));
    const attempt = { ...NEW_ATTEMPT, steps, elapsedMs: 140_000, isOver: moves.includes('over') };
    return caseEntry(lesson, alert, { seed: 1, attemptId: 1, hints: 0, attempt });
  };
  const tab = new FakeBrowser().openTab();
  tab.openWork().save([entryWith(['b1', 'b2'])]);
  const file = [entryOf(entryWith(imported), nextTimeMs())];
  for (let i = 0; i < 2; i++) tab.import(UNNAMED, file);
  const kept = savedCases(tab.state.open.work, lesson.id, alert).map(({ attempt }) => attempt);
  expect(kept).toEqual(expected.map((machines) => entryWith(machines).attempt));
});

test('a hand-in has each case in which the learner has acted and not finished', () => {
  const { results } = attemptsToSend(workOf([1, OVER], [2, BEGUN], [3, NEW_ATTEMPT]), lesson);
  expect(results).toMatchObject([{ seed: 2, attempt: BEGUN }]);
});

test('one solved case finishes a teacher’s own lesson, but only one cause of a built-in lesson', () => {
  expect(idsFinishedBy([], 'own-case', { alert, seed: 1 })).toEqual(['own-case']);
  expect(idsFinishedBy([], lesson.id, { alert, seed: 1 })).toEqual([expect.stringMatching(/^on-call\//)]);
});
