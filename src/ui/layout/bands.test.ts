import fc from 'fast-check';
import { expect, test } from 'vitest';
import { bandsOf } from './bands.ts';

test('bands are as large as possible, pixel-aligned, evenly spaced and centred', () => {
  const space = fc.record({
    from: fc.nat(200),
    length: fc.integer({ min: 600, max: 2000 }),
    gap: fc.nat(40),
    greatest: fc.integer({ min: 20, max: 900 }),
  });
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 12 }), space, (count, { from, length, gap, greatest: max }) => {
      const bands = bandsOf(count, { from, length, gap, greatest: max });
      expect(bands.size).toBe(Math.min(max, Math.floor((length - gap * (count - 1)) / count)));
      for (let i = 0; i < count; i++) expect(bands.at(i)).toBe(bands.from + i * (bands.size + gap));
      expect(bands.at(count - 1) + bands.size).toBe(bands.to);
      expect(Math.abs(bands.from - from - (from + length - bands.to))).toBeLessThanOrEqual(1);
    }),
  );
});
