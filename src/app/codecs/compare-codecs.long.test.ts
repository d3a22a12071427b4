import { describe, expect, test } from 'vitest';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { compareCodecs } from './compare-codecs.ts';

const lines = Array.from(
  { length: 120 },
  (_, i) => `{"order":${i},"what":"order placed","city":"${i % 2 === 0 ? 'Seoul' : 'Busan'}"}`,
).join('\n');
/** A fake clock that advances 100 ms on every call, so that each measurement needs one run. */
const clock = (): (() => number) => {
  let ms = 0;
  return () => (ms += 100);
};

describe('comparing codecs on a text', () => {
  test('compresses repetitive text with every codec, and better in larger batches', () => {
    const small = compareCodecs({ text: lines, recordsPerBatch: 10 }, codecs, clock());
    const large = compareCodecs({ text: lines, recordsPerBatch: 120 }, codecs, clock());
    expect([small.recordCount, small.results.map((one) => one.codec)]).toEqual([
      120,
      ['none', 'gzip', 'snappy', 'lz4', 'zstd'],
    ]);
    const plain = small.results[0]?.bytes ?? 0;
    for (const one of small.results.slice(1)) expect(one.bytes).toBeLessThan(plain);
    large.results.forEach((one, i) => expect(one.bytes).toBeLessThan(small.results[i]?.bytes ?? 0));
    expect([small.results[0]?.batchCount, large.results[0]?.batchCount]).toEqual([12, 1]);
  });

  test('grows a single short record because of container overhead', () => {
    const { results } = compareCodecs({ text: 'x', recordsPerBatch: 1 }, codecs, clock());
    for (const one of results.slice(1)) expect(one.bytes).toBeGreaterThan(results[0]?.bytes ?? 0);
  });

  test('reports median times from the given clock, and no time for `none`', () => {
    // The text is long enough to be measured without repetition.
    const long = `${'words that repeat, '.repeat(20)}\n`.repeat(800);
    const { results } = compareCodecs({ text: long, recordsPerBatch: 120 }, codecs, clock());
    expect(results.map((one) => [one.compressMs, one.openMs])).toEqual([
      [null, null],
      [100, 100],
      [100, 100],
      [100, 100],
      [100, 100],
    ]);
    expect(
      compareCodecs({ text: '\n\n', recordsPerBatch: 5 }, codecs, clock()).results.map((one) => one.bytes),
    ).toEqual([0, 0, 0, 0, 0]);
  });
});
