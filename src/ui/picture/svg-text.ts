import { svgMarksOf } from '../stage/canvas/svg-marks.ts';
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
  return toXmlCharacters(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}

/** Serializes a node for use inside an `svg` element, which declares the namespace. */
export function svgTextOfNode(node: Node): string {
  const text = new XMLSerializer().serializeToString(node);
  return toXmlCharacters(text).replaceAll(/ xmlns="http:\/\/www\.w3\.org\/2000\/svg"(?=[^<>]*>)/g, '');
}

/** Replaces the characters that XML 1.0 forbids, even as references, with U+FFFD. */
export function toXmlCharacters(text: string): string {
  return text.replaceAll(/[^\t\n\r -\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu, '\uFFFD');
}
