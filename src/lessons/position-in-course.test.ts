import { expect, test } from 'vitest';
import { required } from '../engine/kernel/assert.ts';
import { inOneLanguage } from '../engine/kernel/language.ts';
import { BUILT_IN_LESSONS, lessonOf } from './course/course.ts';
import { BUILT_IN_PATHS, FIRST_STEPS, PATHS } from './course/paths.ts';
import { estimateMinutes } from './estimate-minutes.ts';
import type { Lesson } from './format/lesson.ts';
import { CAUSE_IDS } from './on-call/alerts.ts';
import { progressIdOf } from './on-call/seeds.ts';
import { pathOfCourse } from './own-course.ts';
import { isDone, lessonsOn, positionInCourse, whereToContinue } from './position-in-course.ts';

const lesson = (id: string): Lesson => required(lessonOf(id), id);
const TASK_ID = required(FIRST_STEPS.chapters[1]?.taskId, 'the task of the chapter on groups');

test('the paths keep the ids that browsers have stored', () => {
  expect(PATHS.map(({ id }) => id)).toEqual(['first-steps', 'writing-applications', 'running-a-cluster']);
});

test('every lesson has exactly one home', () => {
  const listed = BUILT_IN_PATHS.flatMap(({ chapters }) => chapters).flatMap(({ lessons }) =>
    lessons.map(({ id }) => id),
  );
  expect(listed.toSorted()).toEqual([...new Set(BUILT_IN_LESSONS.map(({ id }) => id))].toSorted());
});

test.each(BUILT_IN_PATHS)('Next leads through every entry of $id, and then to its practice', (path) => {
  const following = path.lessonIds.map((id) => positionInCourse(lesson(id), path)?.next);
  const after = following.pop();
  expect(following.map((one) => one?.id)).toEqual(path.lessonIds.slice(1));
  expect(after ? positionInCourse(after, path)?.path : undefined).toBe(path.practice);
});

test('a task is unnumbered on its path, and numbered in its practice', () => {
  expect(positionInCourse(lesson(TASK_ID), FIRST_STEPS)).toMatchObject({
    number: null,
    next: { id: 'one-replica' },
  });
  expect(positionInCourse(lesson(TASK_ID))?.number).toBeGreaterThan(0);
});

test('a lesson that is not on the chosen path gets its own', () => {
  expect(positionInCourse(lesson('hot-key'), FIRST_STEPS)?.path.id).toBe('writing-applications');
});

test('an edited copy of a lesson has no position', () => {
  expect(positionInCourse({ ...lesson('acks'), title: inOneLanguage('Mine') })).toBeNull();
});

test.each([
  ['starts with the first lesson', [], 'first-record'],
  ['does not return to a skipped lesson', ['order'], 'idle-consumer'],
  ['skips no lesson for a task that was solved as practice', [TASK_ID], 'first-record'],
  ['moves on from a finished path', FIRST_STEPS.lessonIds, 'find-the-leader'],
  ['has nothing to offer at the end', BUILT_IN_LESSONS.map(({ id }) => id), undefined],
])('Continue %s', (_, finished, expected) => {
  expect(whereToContinue(FIRST_STEPS, finished)?.lesson.id).toBe(expected);
});

test('Continue follows a teacher’s course', () => {
  expect(whereToContinue(pathOfCourse({ title: 'Week 1', lessons: ['acks', 'hot-key'] }), ['acks'])?.lesson.id).toBe(
    'hot-key',
  );
});

test('one solved cause completes an on-call case only as a chapter’s task', () => {
  const finished = CAUSE_IDS.underReplicated.slice(0, 1).map(progressIdOf);
  const doneOn = BUILT_IN_PATHS.filter((path) => isDone(lesson('on-call-under-replicated'), path, finished));
  expect(doneOn.map(({ id }) => id)).toEqual(['running-a-cluster']);
});

test('one solved cause finishes an on-call case in a teacher’s course, and Continue moves on', () => {
  const path = pathOfCourse({ title: 'Week 1', lessons: ['on-call-under-replicated', 'acks'] });
  expect(whereToContinue(path, CAUSE_IDS.underReplicated.slice(0, 1).map(progressIdOf))?.lesson.id).toBe('acks');
});

test('First steps is estimated at about an hour', () => {
  const minutes = lessonsOn(FIRST_STEPS).reduce((sum, one) => sum + estimateMinutes(one), 0);
  expect(Math.abs(minutes - 60)).toBeLessThan(15);
});
