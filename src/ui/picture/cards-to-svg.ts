import { boxToSvg, geometry } from './box-to-svg.ts';
import { plainPaint } from './plain-style.ts';
import { escapeXml } from './svg-text.ts';

/** What an element's ancestors impose on its shapes. */
interface Layer {
  /** The `z-index` of each ancestor that has one, outermost first. */
  readonly order: readonly number[];
  readonly opacity: number;
  readonly clips: readonly DOMRect[];
  /** Where a text is cut with an ellipsis, in viewport pixels. */
  readonly textRight: number;
}

/**
 * Redraws HTML cards as plain SVG shapes and text, because slide and drawing programs do not render `foreignObject`.
 * `copySvg` returns the content of an embedded drawing.
 */
export function cardsToSvg(root: HTMLElement, copySvg: (svg: SVGSVGElement) => string): string {
  const origin = root.getBoundingClientRect();
  // Projector mode zooms the page.
  const zoom = origin.width / root.offsetWidth || 1;
  const [x, y] = [origin.left - root.scrollLeft * zoom, origin.top - root.scrollTop * zoom];
  const placed = ({ left, top, width, height }: DOMRect): DOMRect =>
    new DOMRect(...[left - x, top - y, width, height].map((n) => Math.round((n / zoom) * 10) / 10));
  const shapes: (Layer & { readonly svg: string })[] = [];
  const draw = (element: Element, outer: Layer): void => {
    const style = getComputedStyle(element);
    if (style.display === 'none' || style.opacity === '0' || style.clipPath === 'inset(50%)') return;
    const bounds = element.getBoundingClientRect();
    const box = placed(bounds);
    const own = { ...outer, order: orderOf(style, outer.order), opacity: outer.opacity * Number(style.opacity) };
    const add = (svg: string, layer: Layer = own): void => {
      if (svg !== '' && style.visibility === 'visible') shapes.push({ ...layer, svg });
    };
    const isClipped = style.overflowX !== 'visible' && element !== root;
    const isCut = style.textOverflow === 'ellipsis' && element.scrollWidth > element.clientWidth;
    const inner = {
      ...own,
      clips: isClipped ? [...own.clips, box] : own.clips,
      textRight: isCut ? bounds.right - parseFloat(style.fontSize) * zoom : own.textRight,
    };
    if (element instanceof SVGSVGElement) {
      const scaling = ['viewBox', 'preserveAspectRatio'].map((name) =>
        element.hasAttribute(name) ? ` ${name}="${element.getAttribute(name)}"` : '',
      );
      const area = new DOMRect(box.x, box.y, box.width || 1, box.height || 1);
      return add(
        `<svg ${geometry(area)}${scaling.join('')} overflow="${isClipped ? 'hidden' : 'visible'}">${copySvg(element)}</svg>`,
      );
    }
    add(boxToSvg(box, style));
    if (element instanceof HTMLSelectElement || element instanceof HTMLInputElement) {
      const text = element instanceof HTMLSelectElement ? (element.selectedOptions[0]?.text ?? '') : element.value;
      return add(textAt(text, new DOMRect(box.x + parseFloat(style.paddingLeft), box.y, 0, box.height), style), inner);
    }
    withPseudoElement(element, 'before', (standIn) => draw(standIn, inner));
    for (const node of element.childNodes) {
      if (node instanceof Element) draw(node, inner);
      else if (node instanceof Text)
        for (const line of linesOf(node, inner.textRight)) add(textAt(line.text, placed(line.box), style), inner);
    }
    withPseudoElement(element, 'after', (standIn) => draw(standIn, inner));
  };
  draw(root, { order: [], opacity: 1, clips: [], textRight: Infinity });
  return shapes
    .sort(byOrder)
    .map(({ svg, opacity, clips }) => clips.reduce(clipped, opacity < 1 ? `<g opacity="${opacity}">${svg}</g>` : svg))
    .join('');
}

function orderOf({ zIndex }: CSSStyleDeclaration, outer: Layer['order']): Layer['order'] {
  return zIndex === 'auto' ? outer : [...outer, Number(zIndex)];
}

function byOrder({ order: a }: Layer, { order: b }: Layer): number {
  return [...a, ...b].map((_, i) => (a[i] ?? 0) - (b[i] ?? 0)).find((difference) => difference !== 0) ?? 0;
}

function clipped(svg: string, box: DOMRect): string {
  return `<svg ${geometry(box)} viewBox="${box.x} ${box.y} ${box.width} ${box.height}">${svg}</svg>`;
}

/** Puts a real element in the place of a pseudo-element, which cannot be measured, for the duration of `draw`. */
function withPseudoElement(element: Element, side: 'before' | 'after', draw: (standIn: Element) => void): void {
  const style = getComputedStyle(element, `::${side}`);
  if (!style.content.startsWith('"')) return;
  const standIn = Object.assign(document.createElement('stand-in'), { textContent: style.content.slice(1, -1) });
  for (const name of style) standIn.style.setProperty(name, style.getPropertyValue(name));
  element.setAttribute('data-replaced', side);
  element.insertAdjacentElement(side === 'before' ? 'afterbegin' : 'beforeend', standIn);
  try {
    draw(standIn);
  } finally {
    standIn.remove();
    element.removeAttribute('data-replaced');
  }
}

/** Draws a line of text at its measured width, so that it also fits in a program that has other fonts. */
function textAt(text: string, { x, y, width, height }: DOMRect, style: CSSStyleDeclaration): string {
  const size = parseFloat(style.fontSize);
  const attributes = [
    `x="${x}" y="${(y + height / 2 + size * 0.36).toFixed(1)}" fill="${plainPaint(style.color).paint}"`,
    `font-family="${escapeXml(style.fontFamily)}" font-size="${size}" font-weight="${style.fontWeight}"`,
    ...(width > 0 ? [`textLength="${width}"`] : []),
    ...(style.textDecorationLine === 'line-through' ? ['text-decoration="line-through"'] : []),
  ];
  return `<text ${attributes.join(' ')}>${escapeXml(style.textTransform === 'uppercase' ? text.toUpperCase() : text)}</text>`;
}

/** Splits a text where the browser wrapped it, and cuts it with an ellipsis at `right`. */
function linesOf(node: Text, right: number): readonly { readonly text: string; readonly box: DOMRect }[] {
  const lines: { text: string; readonly box: DOMRect }[] = [];
  const range = document.createRange();
  for (const { 0: letter, index } of node.data.matchAll(/\S\s*/gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + letter.trimEnd().length);
    const box = range.getBoundingClientRect();
    const last = lines.at(-1);
    if (box.right > right)
      return last === undefined ? lines : [...lines, { text: '…', box: new DOMRect(box.x, box.y, 0, box.height) }];
    if (last !== undefined && box.top < last.box.top + last.box.height / 2) {
      last.text += letter;
      last.box.width = box.right - last.box.left;
    } else lines.push({ text: letter, box });
  }
  return lines;
}
