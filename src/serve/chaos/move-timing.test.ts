import { expect, test } from 'vitest';
import { ZERO_UUID } from '../../engine/protocol/codec.ts';
import { makeResponse } from '../../engine/protocol/frames.ts';
import { fetchResponse, fetchResponsePartitionData } from '../../engine/protocol/generated/fetch-response.ts';
import { buildBatch } from '../../engine/protocol/record-batch.ts';
import { MoveTiming } from './move-timing.ts';

const BATCH = buildBatch([{ timestamp: 0, key: null, value: null, headers: [] }], {}, (size) => new Uint8Array(size));

test.each<[history: string, expected: boolean, records: Uint8Array[], idleMs: number]>([
  ['has fetched no record yet', false, [], 100],
  ['has just received records', true, [BATCH], 100],
  ['may be waiting for a failover', false, [BATCH], 3000],
  ['received its last records long ago', true, [BATCH], 10_000],
])('whether a group that %s may have work is %s', (_, expected, records, idleMs) => {
  const timing = new MoveTiming();
  const responses = [{ topic: 'orders', topicId: ZERO_UUID, partitions: [fetchResponsePartitionData({ records })] }];
  timing.responded(
    'one',
    makeResponse({ api: 'Fetch', version: 12, correlationId: 1 }, fetchResponse({ responses })),
    0,
  );
  expect(timing.mayHaveWork(['one', 'two'], idleMs * 1000)).toBe(expected);
});
