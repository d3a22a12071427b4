// @vitest-environment dom
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { plainPaint } from './plain-style.ts';
import { userText } from '../../testing/user-text.ts';
import { escapeXml, svgTextOf, svgTextOfNode } from './svg-text.ts';

test('converts canvas drawing to SVG paths, two-arc circles and escaped text', () => {
  const text = svgTextOf((drawing) => {
    drawing.beginPath();
    drawing.arc(10, 10, 5, 0, Math.PI * 2);
    drawing.fillStyle = '#123456';
    drawing.fill();
    drawing.beginPath();
    drawing.moveTo(0, 0);
    drawing.lineTo(1.234, 5);
    drawing.strokeStyle = '#ffffff';
    drawing.globalAlpha = 0.5;
    drawing.stroke();
    drawing.font = '600 11px Inter, "Noto Sans"';
    drawing.fillText('<script>&', 1, 2);
  });
  expect(text).toBe(
    '<path d="M15 10A5 5 0 0 1 5 10A5 5 0 0 1 15 10" fill="#123456"/>' +
      '<path d="M0 0L1.23 5" fill="none" stroke="#ffffff" stroke-width="1" stroke-linecap="butt" opacity="0.5"/>' +
      '<text x="1" y="2" fill="#123456" font-weight="600" font-size="11" font-family="Inter, &quot;Noto Sans&quot;" opacity="0.5">&lt;script&gt;&amp;</text>',
  );
});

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

test('any text in an image parses back as text, with U+FFFD for the characters that XML forbids', () => {
  const SVG = 'http://www.w3.org/2000/svg';
  fc.assert(
    fc.property(userText, (text) => {
      const element = Object.assign(document.createElementNS(SVG, 'text'), { textContent: text });
      const parts = [
        svgTextOfNode(element),
        svgTextOf((drawing) => drawing.fillText(text, 0, 0)),
        `<text>${escapeXml(text)}</text>`,
      ];
      const image = new DOMParser().parseFromString(`<svg xmlns="${SVG}">${parts.join('')}</svg>`, 'image/svg+xml');
      const expected = text.replaceAll(/(?![\t\n\r\u007F-\u009F])[\p{Cc}\p{Cs}\uFFFF]/gu, '\uFFFD');
      expect(Array.from(image.documentElement.children, ({ textContent }) => textContent)).toEqual([
        expected,
        expected,
        expected,
      ]);
    }),
    { seed: 33, numRuns: 200, examples: [['a\bb'], ['p\u0001q']] },
  );
});
