import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { startingCode } from '../../lessons/code/exercise-code.ts';
import { billOnce } from '../../lessons/course/code/consumers.ts';
import { readWork, saveWork } from './saved-code.ts';

const exercise = required(billOnce.code, 'its code');
const START = { code: startingCode(exercise), hints: 0 };

beforeEach(() => {
  const items = new Map<string, string>();
  vi.stubGlobal('localStorage', { getItem: (key: string) => items.get(key) ?? null, setItem: items.set.bind(items) });
});
afterEach(() => void vi.unstubAllGlobals());

test('keeps the work of each exercise apart', () => {
  const work = { code: exercise.solution, hints: 1 };
  saveWork('one', work);
  expect(readWork('one', exercise)).toEqual({ work, isRejected: false });
  expect(readWork('other', exercise)).toEqual({ work: START, isRejected: false });
});

test.each([
  ['an unknown statement', { program: ['exec'], configs: {} }],
  ['a program without the fixed lines', { program: ['newConsumer'], configs: {} }],
  ['a config that is not offered', { ...START.code, configs: { acks: '0' } }],
])('rejects stored work with %s', (_, code) => {
  localStorage.setItem('highwater.code.one', JSON.stringify({ code, hints: 0 }));
  expect(readWork('one', exercise)).toEqual({ work: START, isRejected: true });
});
