import { expect, test } from 'vitest';
import { batchAt, firstWithin, type ShadowBatch } from './shadow-logs.ts';

/** Returns batches of two records each, with a gap of one offset after every batch. */
function logOf(length: number): ShadowBatch[] {
  return Array.from({ length }, (_, i) => ({
    baseOffset: 3 * i,
    endOffset: 3 * i + 2,
    leaderEpoch: 0,
    crc: i,
    sentCrc: i,
    producer: null,
  }));
}

test.each([0, 1, 2, 3, 4, 5, 16, 17])('searching a log of %i batches agrees with a scan at every offset', (length) => {
  const log = logOf(length);
  for (let offset = -1; offset <= 3 * length; offset++) {
    expect(firstWithin(log, offset)).toBe(log.filter(({ endOffset }) => endOffset <= offset).length);
    expect(batchAt(log, offset)).toBe(
      log.find(({ baseOffset, endOffset }) => baseOffset <= offset && offset < endOffset) ?? null,
    );
  }
});
