import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fitDistinctName } from './distinct-name.ts';
import { roughMeasure } from './text-measure.ts';

const STYLE = { size: 12 };

function cut(names: readonly string[], width: number): string[] {
  return names.map((name) => fitDistinctName(name, names, STYLE, { width, measure: roughMeasure }));
}

test('keeps the distinguishing word and number of a truncated name', () => {
  expect(cut(['payments-eu-settled-0', 'payments-us-settled-0', 'payments-us-settled-1'], 84)).toEqual([
    'payme…eu…-0',
    'payme…us…-0',
    'payments…-1',
  ]);
  expect(cut(['customer.events.created', 'customer.events.deleted'], 84)).toEqual(['cus…created', 'cus…deleted']);
  expect(cut(['cooperative-1', 'cooperative-2'], 60)).toEqual(['coope…-1', 'coope…-2']);
});

test('keeps truncated names distinct and within any width', async () => {
  const name = fc
    .array(fc.constantFrom('orders', 'order', 'eu', 'us', '-', '.', '-1', '-2', '1'), { minLength: 1, maxLength: 6 })
    .map((parts) => parts.join(''));
  await fc.assert(
    fc.property(
      fc.uniqueArray(name, { minLength: 2, maxLength: 8 }),
      fc.integer({ min: 14, max: 130 }),
      (names, width) => {
        const shown = cut(names, width);
        expect(new Set(shown).size).toBe(names.length);
        for (const one of shown) expect(roughMeasure(one, STYLE)).toBeLessThanOrEqual(width + 1e-9);
      },
    ),
    { seed: 8, numRuns: 2000 },
  );
});
