import { expect, test } from 'vitest';
import { BUILT_IN_LESSONS } from '../course/course.ts';
import { highWatermark } from '../course/first-steps/high-watermark.ts';
import type { Lesson } from '../format/lesson.ts';
import { inEachMode } from '../modes.ts';
import { ownLesson } from '../own-lesson.test-support.ts';
import { fingerprintOf, isFingerprintOf } from './fingerprint.ts';
import { RELEASED_FINGERPRINTS } from './released-fingerprints.ts';

const ALL = BUILT_IN_LESSONS.flatMap(inEachMode);
const edited = (lesson: Lesson, fields: readonly string[], edit: (value: unknown) => unknown) =>
  JSON.parse(JSON.stringify(lesson, (key, value: unknown) => (fields.includes(key) ? edit(value) : value))) as Lesson;

test('rewording every text of a lesson keeps its fingerprint', () => {
  for (const lesson of [ownLesson, ...ALL])
    expect(fingerprintOf(edited(lesson, ['en', 'ko'], () => 'Other words')), lesson.id).toBe(fingerprintOf(lesson));
});

test.each([
  ['answers', highWatermark, (answers: unknown) => (answers as unknown[]).toReversed()],
  ['goals', highWatermark, (goals: unknown) => (goals as unknown[]).slice(1)],
  ['inOrder', highWatermark, () => false],
  ['replicationFactor', highWatermark, () => 2],
  ['correct', ownLesson, () => 0],
  ['allowed', ownLesson, () => []],
] as const)('a change of %s leaves earlier results unmarked', (field, lesson, edit) => {
  const earlier = RELEASED_FINGERPRINTS.flatMap(([id, ...all]) => (id === lesson.id ? all : []));
  const changed = edited(lesson, [field], edit);
  expect([fingerprintOf(lesson), ...earlier].filter((one) => isFingerprintOf(changed, one))).toEqual([]);
});

test('the results of every released lesson are still marked, except where its question has changed', () => {
  const unmarked = RELEASED_FINGERPRINTS.filter(
    ([id, ...all]) => !ALL.some((lesson) => lesson.id === id && all.every((one) => isFingerprintOf(lesson, one))),
  );
  expect([...new Set(unmarked.map(([id]) => id))]).toEqual(['failover-in-both-modes']);
});
