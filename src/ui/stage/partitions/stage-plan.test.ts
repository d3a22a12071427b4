import { expect, test } from 'vitest';
import type { Lane } from '../../../projection/lanes/lane.ts';
import { planStage } from './stage-plan.ts';

const LAPTOP = { width: 1366, height: 453 };

function laneOf(partition: number): Lane {
  return {
    key: `orders-${partition}`,
    topic: 'orders',
    partition,
    isr: [1],
    replicas: [1],
    leader: 1,
    source: 1,
    problem: null,
    logStartOffset: 0,
    logEndOffset: 0,
    highWatermark: 0,
    lastStableOffset: null,
    isCompacted: false,
    rolledAt: null,
    progress: [],
  };
}

function openLanes(count: number, wanted: readonly string[]): readonly number[] {
  const lanes = Array.from({ length: count }, (_, partition) => laneOf(partition));
  const { open } = planStage(LAPTOP, {
    sections: [{ topic: 'orders', role: null, lanes, readers: [] }],
    hasProducer: true,
    hasBrokers: true,
    hasReaders: true,
    isInLesson: false,
    hasWideControls: false,
    transactionCount: 0,
    producerHeight: 0,
    wanted,
  });
  return open.map(({ partition }) => partition);
}

test('as many lanes are open as fit, starting with the wanted ones', () => {
  expect(openLanes(5, ['orders-4', 'orders-2'])).toEqual([0, 2, 4]);
});

test("among many partitions, only the lane of the story's subject is open", () => {
  expect(openLanes(24, ['orders-17', 'orders-0'])).toEqual([17]);
});
