import { expect, test } from 'vitest';
import { plainPaint } from './plain-style.ts';
import { svgTextOf } from './svg-text.ts';

test('converts canvas drawing to SVG paths, two-arc circles and escaped text', () => {
  const text = svgTextOf((pen) => {
    pen.beginPath();
    pen.arc(10, 10, 5, 0, Math.PI * 2);
    pen.fillStyle = '#123456';
    pen.fill();
    pen.beginPath();
    pen.moveTo(0, 0);
    pen.lineTo(1.234, 5);
    pen.strokeStyle = '#ffffff';
    pen.globalAlpha = 0.5;
    pen.stroke();
    pen.font = '600 11px Inter, "Noto Sans"';
    pen.fillText('<script>&', 1, 2);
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
