import { svgMarksOf } from '../stage/svg-marks.ts';
import type { DrawingContext } from '../layout/pen.ts';

/** Returns the SVG markup for what `paint` draws. */
export function svgTextOf(paint: (drawing: DrawingContext) => void): string {
  const elements = svgMarksOf(paint).map(({ tag, attributes, text }) => {
    const start = [
      tag,
      ...Object.entries(attributes).map(([name, value]) => `${name}="${escapeXml(String(value))}"`),
    ].join(' ');
    return text === '' ? `<${start}/>` : `<${start}>${escapeXml(text)}</${tag}>`;
  });
  return elements.join('');
}

export function escapeXml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
}
