import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { crc32c } from './crc32c.ts';

/** Computes the reference CRC bit by bit. */
function byDefinition(bytes: Uint8Array): number {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  }
  return ~crc >>> 0;
}

describe('CRC-32C', () => {
  test('matches the standard check value', () => {
    expect(crc32c(new TextEncoder().encode('123456789'))).toBe(0xe3069283);
  });

  test('matches the reference for any bytes at any buffer offset', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 700 }), fc.nat(9), fc.nat(40), (content, offset, skipped) => {
        const buffer = new Uint8Array(offset + content.length + 5);
        buffer.set(content, offset);
        const view = buffer.subarray(offset, offset + content.length);
        const from = Math.min(skipped, view.length);
        expect(crc32c(view, from)).toBe(byDefinition(view.subarray(from)));
      }),
      { numRuns: 400 },
    );
  });

  test('handles large input', () => {
    const bytes = Uint8Array.from({ length: 600_011 }, (_, i) => (i * 31 + (i >> 8)) & 255);
    expect(crc32c(bytes)).toBe(byDefinition(bytes));
    expect(crc32c(bytes, 7, 500_000)).toBe(byDefinition(bytes.subarray(7, 500_000)));
  });
});
