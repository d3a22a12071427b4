import { describe, expect, test } from 'vitest';
import { canvasMeasure, fitValue, MAX_CACHED_TEXTS, type Measure } from './text-measure.ts';

const STYLE = { size: 10 };

/**
 * Creates a fake measure in which a letter is one em wide and `1` half of that. It records the texts measured by each
 * canvas.
 */
function countedMeasure(): { readonly measure: Measure; readonly asked: string[][] } {
  const asked: string[][] = [];
  const measure = canvasMeasure(
    ({ size }) => String(size),
    () => {
      const texts: string[] = [];
      asked.push(texts);
      return {
        font: '',
        measureText(text) {
          texts.push(text);
          return { width: Number(this.font) * (text.length - text.replace(/[^1]/g, '').length / 2) };
        },
      };
    },
  );
  return { measure, asked };
}

describe('canvas text measurement', () => {
  test("measures each digit's width per font", () => {
    const { measure } = countedMeasure();
    expect([measure('HW 20', STYLE), measure('HW 11', STYLE), measure('HW 11', { size: 20 })]).toEqual([50, 40, 80]);
  });

  test('measures nothing new while a number counts up', () => {
    const { measure, asked } = countedMeasure();
    for (let offset = 1000; offset < 10_000; offset++) measure(`HW ${offset}`, STYLE);
    expect(asked.flat().filter((text) => text.length > 1)).toEqual(['HW 0000']);
  });

  test('replaces the canvas before it caches too many texts', () => {
    const { measure, asked } = countedMeasure();
    for (let length = 1; length <= MAX_CACHED_TEXTS + 2; length++)
      expect(measure('a'.repeat(length), STYLE)).toBe(10 * length);
    expect(asked.map((texts) => texts.length)).toEqual([MAX_CACHED_TEXTS, 2]);
  });
});

test('a shortened value keeps the number at its end', () => {
  const space = { width: 8, measure: (text: string) => text.length };
  const values = ['order #1042', 'order #1', 'hello, Kafka', '1234567890'];
  expect(values.map((value) => fitValue(value, { size: 11 }, space))).toEqual([
    '…#1042',
    'order #1',
    'hello,…',
    '1234567…',
  ]);
});
