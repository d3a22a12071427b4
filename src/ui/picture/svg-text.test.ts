// @vitest-environment dom
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { plainPaint } from './plain-style.ts';
import { userText } from '../../testing/user-text.ts';
import { escapeXml, svgTextOfNode } from './svg-text.ts';

test.each([
  ['rgb(18, 29, 49)', '#121d31', 1],
  ['rgba(255, 255, 255, 0.3)', '#ffffff', 0.3],
  ['rgba(0, 0, 0, 0)', 'none', 1],
  ['color(srgb 1 0.5 0 / 0.25)', '#ff8000', 0.25],
  ['url("http://localhost:4183/#water")', 'url(#water)', 1],
  ['url("#water") rgb(0, 0, 0)', 'url(#water)', 1],
  ['none', 'none', 1],
])('converts the colour %s to %s with opacity %d', (value, paint, alpha) => {
  expect(plainPaint(value)).toEqual({ paint, alpha });
});

test('any text in an image parses back as text, with U+FFFD for the characters that XML forbids', async () => {
  const SVG = 'http://www.w3.org/2000/svg';
  await fc.assert(
    fc.property(userText, (text) => {
      const element = Object.assign(document.createElementNS(SVG, 'text'), { textContent: text });
      const parts = [svgTextOfNode(element), `<text>${escapeXml(text)}</text>`];
      const image = new DOMParser().parseFromString(`<svg xmlns="${SVG}">${parts.join('')}</svg>`, 'image/svg+xml');
      const expected = text.replaceAll(/(?![\t\n\r\u007F-\u009F])[\p{Cc}\p{Cs}\uFFFF]/gu, '\uFFFD');
      expect(Array.from(image.documentElement.children, ({ textContent }) => textContent)).toEqual([
        expected,
        expected,
      ]);
    }),
    { seed: 33, numRuns: 200, examples: [['a\bb'], ['p\u0001q']] },
  );
});
