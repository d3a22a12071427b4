import { plainPaint } from './plain-style.ts';

export function geometry({ x, y, width, height }: DOMRect): string {
  return `x="${x}" y="${y}" width="${width}" height="${height}"`;
}

/** Draws the background, borders and outline of a CSS box. Blurred shadows are left out. */
export function boxToSvg(box: DOMRect, style: CSSStyleDeclaration): string {
  if (style.clipPath.startsWith('polygon')) return polygonOf(box, style);
  const radius = Math.min(lengthOf(style.borderTopLeftRadius, box.width), box.height / 2, box.width / 2);
  const rect = (inset: number, paint: string): string => {
    const inner = new DOMRect(box.x + inset, box.y + inset, box.width - 2 * inset, box.height - 2 * inset);
    return paint === '' || inner.width <= 0 || inner.height <= 0
      ? ''
      : `<rect ${geometry(inner)} rx="${radius}" ${paint}/>`;
  };
  const { left, top, right, bottom } = box;
  const sides = Object.entries({
    top: `M${left} ${top}H${right}`,
    right: `M${right} ${top}V${bottom}`,
    bottom: `M${left} ${bottom}H${right}`,
    left: `M${left} ${top}V${bottom}`,
  }).map(([side, path]) => ({ path, stroke: lineOf(style, `border-${side}`) }));
  const borders =
    new Set(sides.map(({ stroke }) => stroke)).size === 1
      ? rect(parseFloat(style.borderTopWidth) / 2, lineOf(style, 'border-top'))
      : sides.map(({ path, stroke }) => (stroke === '' ? '' : `<path d="${path}" ${stroke}/>`)).join('');
  const [, ringColor = 'none', ringWidth = '0', inset] =
    /^(\w+\([^)]*\)) 0px 0px 0px ([\d.]+)px( inset)?$/.exec(style.boxShadow) ?? [];
  return [
    rect(0, paintOf('fill', style.backgroundColor)),
    rect(0, style.backgroundImage.startsWith('repeating') ? 'fill="url(#dead-water)" fill-opacity="0.5"' : ''),
    borders,
    rect(Number(ringWidth) / (inset === undefined ? -2 : 2), strokeOf(ringColor, Number(ringWidth))),
    rect(-parseFloat(style.outlineOffset) - parseFloat(style.outlineWidth) / 2, lineOf(style, 'outline')),
  ].join('');
}

/** Draws a box that is clipped to a shape, such as a message's arrowhead. */
function polygonOf(box: DOMRect, style: CSSStyleDeclaration): string {
  const [width, height] = [parseFloat(style.width), parseFloat(style.height)];
  const points = style.clipPath
    .slice('polygon('.length, -1)
    .split(', ')
    .map((point) => {
      const [x = '', y = ''] = point.split(' ');
      return `${lengthOf(x, width) - width / 2},${lengthOf(y, height) - height / 2}`;
    });
  const place = `translate(${box.x + box.width / 2} ${box.y + box.height / 2}) rotate(${parseFloat(style.rotate) || 0})`;
  return `<polygon points="${points.join(' ')}" transform="${place}" ${paintOf('fill', style.backgroundColor)}/>`;
}

function lengthOf(value: string, whole: number): number {
  return parseFloat(value) * (value.endsWith('%') ? whole / 100 : 1);
}

function lineOf(style: CSSStyleDeclaration, property: string): string {
  const [kind, color = '', width = ''] = ['style', 'color', 'width'].map((part) =>
    style.getPropertyValue(`${property}-${part}`),
  );
  const stroke = kind === 'none' ? '' : strokeOf(color, parseFloat(width));
  return stroke !== '' && (kind === 'dashed' || kind === 'dotted') ? `${stroke} stroke-dasharray="3 2"` : stroke;
}

function strokeOf(color: string, width: number): string {
  const paint = paintOf('stroke', color);
  return paint === '' || width === 0 ? '' : `fill="none" ${paint} stroke-width="${width}"`;
}

/** Returns the attributes for a colour, or an empty string if it is transparent. */
function paintOf(name: 'fill' | 'stroke', color: string): string {
  const { paint, alpha } = plainPaint(color);
  return paint === 'none' ? '' : `${name}="${paint}" ${name}-opacity="${alpha}"`;
}
