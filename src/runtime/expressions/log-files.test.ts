import { expect, test } from 'vitest';
import { findingAnOffset } from '../../lessons/course/operations/finding-an-offset.ts';
import { playToOpening } from '../../lessons/play-lesson.test-support.ts';

const player = playToOpening(findingAnOffset, 1);
for (const offset of [33, 9, 48]) {
  player.give({ type: 'fetchRecords', broker: 1, topic: 'orders', partition: 0, offset });
  player.runTo(player.nowUs + 3_000_000);
}

test.each([
  ['segments("orders-0", 1)', 3],
  ['bytes("orders-0", 1)', 12 * 193],
  ['segmentOffsets("orders-0", 1)', [0, 20, 40]],
  ['segmentOffsets("orders-0", 2)', null],
  ['segmentOffsets("ders-0", 1)', null],
  ['indexOffsets("orders-0", 1)', [11, 19, 31, 39]],
  ['batchRange("orders-0", 1, 19)', [16, 19]],
  ['batchRange("orders-0", 1, 20)', [20, 23]],
  ['batchRange("orders-0", 1, 48)', null],
  ['fetchedFrom("orders-0", 33)', 32],
  ['fetchedFrom("orders-0", 9)', 8],
  ['fetchedFrom("orders-0", 34)', null],
  ['fetchedFrom("orders-0", 48)', null],
  ['fetchedFrom("orders-1", 33)', null],
])('%s evaluates to %j', (source, value) => {
  expect(player.read([source])[source]).toEqual(value);
});
