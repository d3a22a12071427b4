import { expect, test } from 'vitest';
import { lossesOf } from './losses.ts';
import type { EventView } from './view.ts';

const lostAt = (atUs: number, partition: string, fromOffset: number) => ({
  at: { atUs, machine: 0, step: 0 },
  partition,
  fromOffset,
  recordCount: 1,
});
const deletedAt = (atUs: number): EventView => ({
  id: atUs,
  atUs,
  host: 'b1',
  event: { type: 'TopicDeleted', topic: 'my-orders', controllerEpoch: 1 },
});

test('reports the losses of a recreated topic under its plain name until it is deleted again', () => {
  const lost = [lostAt(1, 'my-orders-0', 2), lostAt(3, 'my-orders#2-0', 7), lostAt(4, 'my-orders#2-0', 5)];
  expect(lossesOf(lost, [deletedAt(2)])).toEqual([{ key: 'my-orders-0', fromOffset: 5, recordCount: 2, atUs: 4 }]);
  expect(lossesOf(lost, [deletedAt(2), deletedAt(5)])).toEqual([]);
});
