import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { utf8Encode } from '../../engine/kernel/bytes.ts';
import type { CompressedCodecName } from '../../engine/protocol/compression.ts';
import { BATCH_OVERHEAD_BYTES, codecOf } from '../../engine/protocol/record-batch.ts';
import rows from '../../testing/goldens/vectors/record-batches.json' with { type: 'json' };
import { loadCodecs } from './load-codecs.ts';
import { sameElements } from '../../engine/kernel/order.ts';
import { seedCount } from '../../testing/sweep/seeds.ts';

const codecs = await loadCodecs();
const NAMES: readonly CompressedCodecName[] = ['gzip', 'snappy', 'lz4', 'zstd'];
const MAX_BYTES = 1 << 24;
const TEXT = utf8Encode(
  Array.from({ length: 400 }, (_, i) => `{"order":${i * 7919},"item":"tea","count":${i % 5},"city":"서울"}`).join('\n'),
);

function hex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

const contents = fc.oneof(
  fc.uint8Array({ maxLength: 2000 }),
  fc
    .array(fc.constantFrom('key-1', 'value', '{"a":1}', 'xxxxxxxxxxxxxxxx', '\u0000'), { maxLength: 300 })
    .map((words) => utf8Encode(words.join(''))),
  fc.integer({ min: 0, max: 140_000 }).map((size) => Uint8Array.from({ length: size }, (_, i) => (i * i) >> 3)),
);

describe.each(NAMES)('%s', (name) => {
  test('round-trips arbitrary input across block boundaries', async () => {
    await fc.assert(
      fc.property(contents, (bytes) => {
        const opened = codecs.decompress(name, codecs.compress(name, bytes, null), MAX_BYTES);
        return opened !== null && sameElements(opened, bytes);
      }),
      { numRuns: seedCount({ ci: 100, sweep: 300 }) },
    );
    expect(codecs.compress(name, TEXT, null).length).toBeLessThan(TEXT.length / 3);
  });

  test("decompresses batches written by Kafka's clients", () => {
    const own = rows.filter((row) => row.codec === name);
    expect(own.length).toBeGreaterThan(4);
    for (const row of own) {
      const batch = Uint8Array.from(row.hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
      expect(codecOf(batch)).toBe(name);
      expect(codecs.decompress(name, batch.subarray(BATCH_OVERHEAD_BYTES), MAX_BYTES)).not.toBeNull();
    }
  });

  test('returns null or the original for truncated or corrupt input, and respects the size limit', async () => {
    const packed = codecs.compress(name, TEXT.subarray(0, 3000), null);
    // Snappy framing has no end marker, so a header alone is an empty stream, as in snappy-java.
    const emptyAt = name === 'snappy' ? 16 : -1;
    for (let at = 0; at < packed.length; at++)
      if (at !== emptyAt) expect(codecs.decompress(name, packed.slice(0, at), MAX_BYTES), `cut at ${at}`).toBeNull();
    await fc.assert(
      fc.property(fc.nat(packed.length - 1), fc.integer({ min: 1, max: 255 }), (at, flip) => {
        const bad = packed.slice();
        bad[at] = (bad[at] ?? 0) ^ flip;
        const opened = codecs.decompress(name, bad, MAX_BYTES);
        return opened === null || opened.length <= MAX_BYTES;
      }),
      { numRuns: seedCount({ ci: 100, sweep: 1000 }) },
    );
    await fc.assert(
      fc.property(
        fc.uint8Array({ maxLength: 200 }),
        (bytes) => (codecs.decompress(name, bytes, 4096)?.length ?? 0) <= 4096,
      ),
      { numRuns: seedCount({ ci: 100, sweep: 500 }) },
    );
    expect(codecs.decompress(name, codecs.compress(name, TEXT, null), TEXT.length)).toEqual(TEXT);
    expect(codecs.decompress(name, codecs.compress(name, TEXT, null), TEXT.length - 1)).toBeNull();
  });
});

test('zstd rejects a Huffman table whose weights consume no bits, instead of decoding it forever', () => {
  const bad = codecs.compress('zstd', TEXT.subarray(0, 3000), null);
  bad[14] = (bad[14] ?? 0) ^ 81;
  expect(codecs.decompress('zstd', bad, MAX_BYTES)).toBeNull();
});

test('zstd decompresses several frames whose content is far larger than they are', () => {
  const frame = codecs.compress('zstd', new Uint8Array(20_000_000), null);
  expect(codecs.decompress('zstd', Uint8Array.of(...frame, ...frame), 1 << 27)?.length).toBe(40_000_000);
});

test('lz4 round-trips at every level', async () => {
  await fc.assert(
    fc.property(contents, fc.integer({ min: 1, max: 17 }), (bytes, level) => {
      const opened = codecs.decompress('lz4', codecs.compress('lz4', bytes, level), MAX_BYTES);
      expect(opened !== null && sameElements(opened, bytes)).toBe(true);
    }),
    { numRuns: seedCount({ ci: 100, sweep: 300 }) },
  );
});

describe('container formats', () => {
  test('writes the same headers as Kafka', () => {
    const bytes = utf8Encode('tea tea tea tea tea tea tea tea tea tea');
    expect(hex(codecs.compress('gzip', bytes, null)).slice(0, 20)).toBe('1f8b08000000000000ff');
    expect(hex(codecs.compress('snappy', bytes, null)).slice(0, 32)).toBe('82534e41505059000000000100000001');
    expect(hex(codecs.compress('lz4', bytes, null)).slice(0, 14)).toBe('04224d18604082');
    expect(hex(codecs.compress('zstd', bytes, null)).slice(0, 8)).toBe('28b52ffd');
  });

  test('gzip writes the released bytes for a text without repeats, because run hashes depend on them', () => {
    const bytes = utf8Encode('e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855');
    expect(hex(codecs.compress('gzip', bytes, null).subarray(10, -8))).toBe(
      '0540010dc03008b37458d9a81c4ac0bf84678ebe069cb96d6d60ad169de45dd1e1af0636b8a078d00506697a19ae8cf801',
    );
  });

  test('reads unframed snappy', () => {
    const framed = codecs.compress('snappy', TEXT.subarray(0, 1000), null);
    expect(codecs.decompress('snappy', framed.slice(20), MAX_BYTES)).toEqual(TEXT.subarray(0, 1000));
  });

  test('lz4 stores incompressible blocks raw and ends blocks as the format requires', () => {
    let state = 1;
    const noise = Uint8Array.from({ length: 70_000 }, () => (state = Math.imul(state, 1_103_515_245) + 12_345) >>> 16);
    const packed = codecs.compress('lz4', noise, null);
    expect(hex(packed.subarray(7, 11))).toBe('00000180');
    expect(packed.length).toBe(7 + 4 + 65_536 + 4 + (70_000 - 65_536) + 4);
  });

  test('applies the compression level', () => {
    expect(codecs.compress('gzip', TEXT, 9).length).toBeLessThan(codecs.compress('gzip', TEXT, 1).length);
    expect(codecs.compress('zstd', TEXT, 19).length).toBeLessThan(codecs.compress('zstd', TEXT, -5).length);
    expect(codecs.compress('lz4', TEXT, 17).length).toBeLessThan(codecs.compress('lz4', TEXT, 1).length);
    expect(codecs.compress('lz4', TEXT, 17).length).toBeLessThan(codecs.compress('lz4', TEXT, 9).length * 0.97);
    expect(codecs.compress('lz4', TEXT, 9)).toEqual(codecs.compress('lz4', TEXT, null));
    expect(codecs.compress('gzip', TEXT, -1)).toEqual(codecs.compress('gzip', TEXT, 6));
  });
});
