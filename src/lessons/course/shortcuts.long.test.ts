import { expect, test } from 'vitest';
import { assert } from '../../engine/kernel/assert.ts';
import type { Move } from '../format/lesson.ts';
import { addConsumer, start, stop } from '../format/moves.ts';
import { member } from './clusters/orders.ts';
import { lessonOf } from './course.ts';
import { playVariant } from './variants/play-variant.test-support.ts';

const later = (afterMs: number, { command }: Move): Move => ({ afterMs, command });
const retention = (value: string): Move => ({
  command: { type: 'alterConfig', topic: 'orders', set: { 'retention.ms': value } },
});

const SHORTCUTS: readonly (readonly [string, string, (solution: readonly Move[]) => readonly Move[]])[] = [
  [
    'build-a-backlog',
    'starting the consumer for a moment',
    (solution) => [...solution, later(500, stop('consumer-1'))],
  ],
  [
    'share-the-work',
    'passing through three members',
    (solution) => [...solution.slice(0, 2), later(15_000, addConsumer('consumer-9', member())), ...solution.slice(2)],
  ],
  [
    'grow-without-skipping',
    'closing the shop',
    (solution) => [stop('producer-1'), ...solution.slice(1, 2), later(45_000, start('producer-1'))],
  ],
  [
    'expired-records-remain',
    'lowering the retention for a while',
    () => [retention('1'), later(20_000, retention('10000'))],
  ],
];

test.each(SHORTCUTS)('%s is not solved by %s', (id, _, movesOf) => {
  const lesson = lessonOf(id);
  assert(lesson !== undefined, 'a lesson of the course');
  expect(playVariant(lesson, movesOf(lesson.solution)).outcome).toMatchObject({ isSolved: false, rejections: [] });
});
