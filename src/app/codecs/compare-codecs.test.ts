import { describe, expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { utf8Decode } from '../../engine/kernel/bytes.ts';
import { CODEC_NAMES } from '../../engine/kernel/codecs.ts';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import type { CodecSample } from '../../scenario/links/view-state.ts';
import { compareCodecs, FULL_BATCH_BYTES, type ComparedBatch, type Comparison } from './compare-codecs.ts';
import { MAX_TEXT_LENGTH, sampleValues } from './sample-values.ts';

function compare(sample: CodecSample, text = ''): Comparison {
  return required(compareCodecs(sampleValues(sample, text), codecs), 'a comparison');
}

/** Returns the size with each of the four codecs, as a share of the size without one. */
function sharesOf({ sizeBytes }: ComparedBatch): readonly number[] {
  return CODEC_NAMES.slice(1).map((codec) => sizeBytes[codec] / sizeBytes.none);
}

describe('the samples bear out what the narrator and the lesson say', () => {
  test.each(['json', 'logs', 'random'] as const)('%s fills a batch', (sample) => {
    const { batch, single, isFull } = compare(sample);
    expect(isFull).toBe(true);
    expect(batch.sizeBytes.none).toBeLessThanOrEqual(FULL_BATCH_BYTES);
    expect(batch.sizeBytes.none).toBeGreaterThan(FULL_BATCH_BYTES - single.sizeBytes.none);
  });

  test.each(['json', 'logs'] as const)('%s shrinks in a full batch, but not alone', (sample) => {
    const { single, batch } = compare(sample);
    expect(Math.min(...sharesOf(single))).toBeGreaterThanOrEqual(1);
    expect(Math.max(...sharesOf(batch))).toBeLessThan(0.4);
  });

  test.each(['json', 'logs'] as const)('gzip and zstd make smaller batches of %s than lz4 and snappy', (sample) => {
    const { gzip, zstd, lz4, snappy } = compare(sample).batch.sizeBytes;
    expect(Math.max(gzip, zstd)).toBeLessThan(Math.min(lz4, snappy));
  });

  test('no codec makes a batch of random bytes smaller than its values', () => {
    const { recordCount, sizeBytes } = compare('random').batch;
    const valueBytes = recordCount * (sampleValues('random', '')[0]?.length ?? Infinity);
    expect(Math.min(...Object.values(sizeBytes))).toBeGreaterThan(valueBytes);
  });
});

describe('the user’s text', () => {
  test('has a size that includes the batch header, the record’s framing and the codec’s container', () => {
    // The header has 61 bytes and the framing 7. A gzip member adds 18, and deflate stores 8 bytes in 10 to 13.
    const { none, gzip } = compare('own', 'x').single.sizeBytes;
    expect(none).toBe(69);
    expect(gzip - none - 18).toBeGreaterThanOrEqual(2);
    expect(gzip - none - 18).toBeLessThanOrEqual(5);
  });

  test('has one record for each line that is not blank', () => {
    expect(sampleValues('own', 'a\r\n\n  \n서울\rc').map((value) => utf8Decode(value))).toEqual(['a', '서울', 'c']);
  });

  test('gives no comparison if it is blank', () => {
    expect(compareCodecs(sampleValues('own', ' \n\n'), codecs)).toBeNull();
  });

  test('is not repeated to fill the batch', () => {
    expect(compare('own', 'a\nb\nc')).toMatchObject({ batch: { recordCount: 3 }, isFull: false });
  });

  test('fills the batch up to its last byte', () => {
    // Each of these records has 9 bytes of framing.
    const fitting = `${'a'.repeat(8150)}\n${'b'.repeat(FULL_BATCH_BYTES - 61 - 18 - 8150)}`;
    const batch = { recordCount: 2, sizeBytes: { none: FULL_BATCH_BYTES } };
    expect(compare('own', fitting)).toMatchObject({ batch, isFull: true });
    expect(compare('own', `${fitting}b`)).toMatchObject({ batch: { recordCount: 1 }, isFull: true });
  });

  test('gives a huge line a batch of its own, up to the limit on the text', () => {
    const { batch, isFull } = compare('own', `${'x'.repeat(5_000_000)}\nmore`);
    expect([batch.recordCount, isFull]).toEqual([1, true]);
    expect(batch.sizeBytes.none).toBe(61 + 11 + MAX_TEXT_LENGTH);
  });
});
