import { expect, test } from 'vitest';
import { inReaderUnits } from './reader-units.ts';

test.each([
  [
    'a { width: min(100vw - 8px, 44.5dvh) }',
    'a { width: min(calc(100vw / var(--enlarged)) - 8px, calc(44.5dvh / var(--enlarged))) }',
  ],
  [
    'a { font: 700 10px/14px var(--mono); top: 8px }',
    'a { font: 700 calc(10px / var(--text-zoom))/calc(14px / var(--text-zoom)) var(--mono); top: 8px }',
  ],
  ['a { font-size: 11.5px; line-height: 1.4 }', 'a { font-size: calc(11.5px / var(--text-zoom)); line-height: 1.4 }'],
])('%s holds at every size of the reader’s text', (written, served) => {
  expect(inReaderUnits(written)).toBe(served);
});

test('what zoom gets right by itself is left as it is', () => {
  const css = '@container stage (width >= 1150px) { a { --line-height: 4px; height: 18px } }';
  expect(inReaderUnits(css)).toBe(css);
});
