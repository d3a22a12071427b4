import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { startingCode } from '../code/exercise-code.ts';
import { billOnce } from '../course/code/consumers.ts';
import type { Code } from '../format/code-exercise.ts';
import { attemptsToSend } from './attempts-to-send.ts';
import { FakeBrowser } from './browser.test-support.ts';
import { codeEntry, savedCode } from './saved-code.ts';

const exercise = required(billOnce.code, 'its code');
const START = startingCode(exercise);

test('a hint in a tab that has not seen the code keeps that code, and a hand-in has both', () => {
  const browser = new FakeBrowser();
  const [first, second] = [browser.openTab().openWork(), browser.openTab().openWork()];
  first.save([codeEntry(billOnce, 7, exercise.solution)]);
  second.save([{ kind: 'hints', lesson: billOnce.id, count: 1 }]);
  const { work } = browser.openTab().state.open;
  expect(savedCode(work, billOnce.id, exercise)).toEqual({ code: exercise.solution, hints: 1, isRejected: false });
  expect(savedCode(work, 'other', exercise)).toEqual({ code: START, hints: 0, isRejected: false });
  expect(attemptsToSend(work, billOnce).results).toMatchObject([{ code: exercise.solution, hints: 1, seed: 7 }]);
});

test.each<[string, Code]>([
  ['a program without the fixed lines', { program: ['newConsumer'], configs: {} }],
  ['a config that is not offered', { ...START, configs: { acks: '0' } }],
])('code from another version with %s is not opened, and not overwritten', (_, code) => {
  const work = new FakeBrowser().openTab().openWork();
  const other = codeEntry({ ...billOnce, run: { ...billOnce.run, seed: 0 } }, 0, code);
  work.save([other]);
  expect(savedCode(work.read(), billOnce.id, exercise)).toEqual({ code: START, hints: 0, isRejected: true });
  work.save([codeEntry(billOnce, 1, exercise.solution)]);
  expect(work.read()[0]?.content).toEqual(other);
});
