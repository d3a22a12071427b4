import { plainPaint } from './plain-style.ts';
import { escapeXml } from './svg-text.ts';

/** The parts that only the interactive page needs. */
const CONTROLS = '.sr-only, .seg, .lane-link, .btn:not(.acks-menu), .machine-button .icon';

/**
 * Redraws HTML cards as plain SVG shapes and text, because slide and drawing programs do not render `foreignObject`.
 * `copySvg` returns the content of an embedded drawing.
 */
export function cardsToSvg(root: HTMLElement, copySvg: (svg: SVGSVGElement) => string): string {
  const origin = root.getBoundingClientRect();
  // Projector mode zooms the page.
  const zoom = origin.width / root.offsetWidth || 1;
  const placed = ({ left, top, width, height }: DOMRect): DOMRect =>
    new DOMRect(...[left - origin.left, top - origin.top, width, height].map((n) => Math.round((n / zoom) * 10) / 10));
  const draw = (element: Element): string => {
    const style = getComputedStyle(element);
    const box = placed(element.getBoundingClientRect());
    if (style.display === 'none' || element.matches(CONTROLS)) return '';
    if (element instanceof SVGSVGElement) {
      const scale = element.hasAttribute('viewBox') ? box.width / element.viewBox.baseVal.width : 1;
      return `<g transform="translate(${box.x} ${box.y}) scale(${scale})">${copySvg(element)}</g>`;
    }
    if (element instanceof HTMLSelectElement) return textAt(element.value, box, style);
    const children = [...element.childNodes]
      .map((node) =>
        node instanceof Element
          ? draw(node)
          : node instanceof Text
            ? linesOf(node)
                .map((line) => textAt(line.text, placed(line.box), style))
                .join('')
            : '',
      )
      .join('');
    const isClipped = style.overflowX !== 'visible';
    return (
      frameOf(box, style) +
      (isClipped
        ? `<svg ${geometry(box)} viewBox="${box.x} ${box.y} ${box.width} ${box.height}">${children}</svg>`
        : children)
    );
  };
  return draw(root);
}

function geometry({ x, y, width, height }: DOMRect): string {
  return `x="${x}" y="${y}" width="${width}" height="${height}"`;
}

function frameOf(box: DOMRect, style: CSSStyleDeclaration): string {
  const fill = plainPaint(style.backgroundColor);
  const stroke = parseFloat(style.borderLeftWidth) > 0 ? plainPaint(style.borderLeftColor).paint : 'none';
  if (fill.paint === 'none' && stroke === 'none') return '';
  const radius = Math.min(parseFloat(style.borderTopLeftRadius), box.height / 2);
  const dashes = style.borderLeftStyle === 'dashed' ? ' stroke-dasharray="3 2"' : '';
  return `<rect ${geometry(box)} rx="${radius}" fill="${fill.paint}" fill-opacity="${fill.alpha}" stroke="${stroke}"${dashes}/>`;
}

function textAt(text: string, { x, y, height }: DOMRect, style: CSSStyleDeclaration): string {
  const size = parseFloat(style.fontSize);
  const font = `font-family="${escapeXml(style.fontFamily)}" font-size="${size}" font-weight="${style.fontWeight}"`;
  return `<text x="${x}" y="${(y + height / 2 + size * 0.36).toFixed(1)}" fill="${plainPaint(style.color).paint}" ${font}>${escapeXml(text)}</text>`;
}

/** Splits a text where the browser wrapped it. Each line has the box of its first letter. */
function linesOf(node: Text): readonly { readonly text: string; readonly box: DOMRect }[] {
  const lines: { text: string; readonly box: DOMRect }[] = [];
  const range = document.createRange();
  for (const { 0: letter, index } of node.data.matchAll(/\S\s*/gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + letter.trimEnd().length);
    const box = range.getBoundingClientRect();
    const last = lines.at(-1);
    if (last !== undefined && box.top < last.box.top + last.box.height / 2) last.text += letter;
    else lines.push({ text: letter, box });
  }
  return lines;
}
