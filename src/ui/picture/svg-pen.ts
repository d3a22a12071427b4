import type { Pen } from '../stage/packet-painter.ts';

/** A pen that writes SVG instead of painting, for what else is painted on a canvas. */
export interface SvgPen {
  readonly pen: Pen;
  /** What was drawn so far. */
  text(): string;
}

export function newSvgPen(): SvgPen {
  const marks: string[] = [];
  let path = '';
  const lineOrMove = (x: number, y: number): string => `${path === '' ? 'M' : 'L'}${rounded(x)} ${rounded(y)}`;
  const pen: Pen = {
    fillStyle: '#000000',
    strokeStyle: '#000000',
    lineWidth: 1,
    lineCap: 'butt',
    globalAlpha: 1,
    font: '10px sans-serif',
    textBaseline: 'alphabetic',
    beginPath: () => {
      path = '';
    },
    closePath: () => {
      path += 'Z';
    },
    moveTo: (x, y) => {
      path += `M${rounded(x)} ${rounded(y)}`;
    },
    lineTo: (x, y) => {
      path += `L${rounded(x)} ${rounded(y)}`;
    },
    bezierCurveTo: (...points) => {
      path += `C${points.map(rounded).join(' ')}`;
    },
    arc: (x, y, radius, from, to) => {
      // Two halves, as an arc of SVG cannot end where it begins.
      const at = (angle: number): string => `${rounded(x + radius * Math.cos(angle))} ${rounded(y + radius * Math.sin(angle))}`;
      const r = rounded(radius);
      path += `${lineOrMove(x + radius * Math.cos(from), y + radius * Math.sin(from))}A${r} ${r} 0 0 1 ${at((from + to) / 2)}A${r} ${r} 0 0 1 ${at(to)}`;
    },
    fillRect: (x, y, width, height) => {
      marks.push(`<path d="M${rounded(x)} ${rounded(y)}h${rounded(width)}v${rounded(height)}h${rounded(-width)}Z" fill="${colorOf(pen.fillStyle)}"/>`);
    },
    roundRect: (x, y, width, height, radii) => {
      const r = typeof radii === 'number' ? radii : 0;
      const corner = `a${r} ${r} 0 0 1`;
      path += `M${rounded(x + r)} ${rounded(y)}h${rounded(width - 2 * r)}${corner} ${r} ${r}v${rounded(height - 2 * r)}${corner} ${-r} ${r}h${rounded(2 * r - width)}${corner} ${-r} ${-r}v${rounded(2 * r - height)}${corner} ${r} ${-r}Z`;
    },
    fill: () => {
      marks.push(`<path d="${path}" fill="${colorOf(pen.fillStyle)}"${opacity(pen.globalAlpha)}/>`);
    },
    stroke: () => {
      const line = `fill="none" stroke="${colorOf(pen.strokeStyle)}" stroke-width="${rounded(pen.lineWidth)}" stroke-linecap="${pen.lineCap}"`;
      marks.push(`<path d="${path}" ${line}${opacity(pen.globalAlpha)}/>`);
    },
    fillText: (text, x, y) => {
      marks.push(
        `<text x="${rounded(x)}" y="${rounded(y)}" fill="${colorOf(pen.fillStyle)}" ${fontOf(pen.font)}${opacity(pen.globalAlpha)}>${escaped(text)}</text>`,
      );
    },
  };
  return { pen, text: () => marks.join('') };
}

/** Packets have plain colours; gradients and patterns of a canvas have no name in SVG. */
function colorOf(style: Pen['fillStyle']): string {
  return typeof style === 'string' ? escaped(style) : 'none';
}

function opacity(alpha: number): string {
  return alpha === 1 ? '' : ` opacity="${rounded(alpha)}"`;
}

/** `600 11px Inter, sans-serif` */
function fontOf(font: string): string {
  const [, weight = '400', size = '11', family = 'sans-serif'] = /^(?:(\w+) )?([\d.]+)px (.+)$/.exec(font) ?? [];
  return `font-weight="${weight}" font-size="${size}" font-family="${escaped(family)}"`;
}

export function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}
