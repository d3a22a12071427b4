import { svgMarksOf } from '../stage/svg-marks.ts';
import type { Pen } from '../layout/pen.ts';

/** Returns the SVG markup for what `paint` draws. */
export function svgTextOf(paint: (pen: Pen) => void): string {
  const elements = svgMarksOf(paint).map(({ tag, attributes, text }) => {
    const start = [
      tag,
      ...Object.entries(attributes).map(([name, value]) => `${name}="${escaped(String(value))}"`),
    ].join(' ');
    return text === '' ? `<${start}/>` : `<${start}>${escaped(text)}</${tag}>`;
  });
  return elements.join('');
}

export function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
}
