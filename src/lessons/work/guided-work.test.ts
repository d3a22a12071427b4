import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { replaceCues } from '../../scenario/format/cue.ts';
import { highWatermark } from '../course/first-steps/high-watermark.ts';
import type { Lesson } from '../format/lesson.ts';
import { runOfLesson, scriptOfLesson } from '../lesson-run.ts';
import { inMode } from '../modes.ts';
import { firstStepOf, openLesson, type OpenLesson } from '../open-lesson.ts';
import { ownLesson } from '../own-lesson.test-support.ts';
import type { LessonPhase } from '../steps.ts';
import { attemptsToSend } from './attempts-to-send.ts';
import { FakeBrowser } from './browser.test-support.ts';
import { guidedEntries } from './guided-work.ts';

function at(lesson: Lesson, phase: LessonPhase, changes: Partial<OpenLesson> = {}): OpenLesson {
  const scenario = replaceCues(scriptOfLesson(lesson), () => 30_000);
  const open = openLesson(lesson, runOfLesson(lesson, 1, scenario));
  return { ...open, at: firstStepOf(open, phase), ...changes };
}

/** Saves these states of a lesson in order, and returns what the learner would hand in. */
function sentAfter(...states: readonly OpenLesson[]) {
  const work = new FakeBrowser().openTab().openWork();
  for (const open of states) work.save(guidedEntries(open));
  return attemptsToSend(work.read(), required(states[0], 'a state').lesson);
}

test('a wrong prediction stays the first answer after the learner goes back and corrects it', () => {
  const sent = sentAfter(
    at(highWatermark, 'before', { chosen: 2 }),
    at(highWatermark, 'doing', { chosen: 0 }),
    at(highWatermark, 'doing', { chosen: 1 }),
    at(highWatermark, 'after', { chosen: 1 }),
  );
  expect(sent).toMatchObject({ finishedCount: 1, results: [{ answers: [1], firstAnswers: [0] }] });
});

test('a first prediction counts for a later version of the lesson, but not for the other mode', () => {
  const lesson = inMode(highWatermark, 'kraft');
  const first = at(lesson, 'doing', { chosen: 0 });
  const firstAnswersIn = (later: Lesson) =>
    sentAfter(first, at(later, 'after', { chosen: 1 })).results[0]?.firstAnswers;
  expect(firstAnswersIn({ ...lesson, task: { ...lesson.task, par: 3 } })).toEqual([0]);
  expect(firstAnswersIn(inMode(highWatermark, 'zookeeper'))).toBeUndefined();
});

test('an attempt with the first answers does not repeat them', () => {
  expect(sentAfter(at(highWatermark, 'after', { chosen: 1 })).results[0]).not.toHaveProperty('firstAnswers');
});

test('an answer in a script counts once the learner has gone on, even if the lesson is then reopened', () => {
  expect(sentAfter(at(ownLesson, 'watching', { answers: { 0: 1 } })).results).toEqual([]);
  const watched = at(ownLesson, 'watching', { answers: { 0: 0 }, watched: 1 });
  expect(sentAfter(watched).results).toMatchObject([{ answers: [0] }]);
  const reopened = at(ownLesson, 'after', { answers: { 0: 1 }, watched: 3 });
  expect(sentAfter(watched, reopened).results).toMatchObject([{ answers: [1], firstAnswers: [0] }]);
});

test('the furthest unfinished attempt is sent until one is finished', () => {
  const further = at(highWatermark, 'doing', { chosen: 1, reached: [31e6, null] });
  const begun = at(highWatermark, 'doing', { chosen: 1 });
  expect(sentAfter(further, begun)).toMatchObject({ finishedCount: 0, results: [{ goalsUs: [expect.any(Number)] }] });
  expect(sentAfter(at(highWatermark, 'after'), further)).toMatchObject({
    finishedCount: 1,
    results: [{ goalsUs: [] }],
  });
});
