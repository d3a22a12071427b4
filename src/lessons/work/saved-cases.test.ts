import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { lessonOf } from '../course/course.ts';
import { NEW_ATTEMPT, type Attempt } from '../on-call/attempt.ts';
import { attemptsToSend } from './attempts-to-send.ts';
import { entryOf } from './entries.ts';
import { caseEntry, caseToResume, idsFinishedBy, nextCaseSeed } from './saved-cases.ts';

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
    entryOf(caseEntry(lesson, alert, { seed, startedMs: i, hints: 0, attempt }), i),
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

test('a hand-in has each case in which the learner has acted and not finished', () => {
  const { results } = attemptsToSend(workOf([1, OVER], [2, BEGUN], [3, NEW_ATTEMPT]), lesson);
  expect(results).toMatchObject([{ seed: 2, attempt: BEGUN }]);
});

test('one solved case finishes a teacher’s own lesson, but only one cause of a built-in lesson', () => {
  expect(idsFinishedBy([], 'own-case', { alert, seed: 1 })).toEqual(['own-case']);
  expect(idsFinishedBy([], lesson.id, { alert, seed: 1 })).toEqual([expect.stringMatching(/^on-call\//)]);
});
