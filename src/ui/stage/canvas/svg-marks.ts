import type { DrawingContext } from '../../layout/pen.ts';

/** A description of an SVG element. */
export interface SvgMark {
  readonly tag: 'path' | 'text';
  readonly attributes: Record<string, string | number>;
  readonly text: string;
}

/** Records canvas drawing calls as SVG elements, so that one function can draw on both. */
export function svgMarksOf(paint: (drawing: DrawingContext) => void): SvgMark[] {
  const marks: SvgMark[] = [];
  let path = '';
  /** Consecutive rectangles of one colour are merged into one path. */
  let rectangles: SvgMark | null = null;
  const add = (tag: SvgMark['tag'], attributes: SvgMark['attributes'], text = ''): SvgMark => {
    const mark = {
      tag,
      attributes: drawing.globalAlpha === 1 ? attributes : { ...attributes, opacity: rounded(drawing.globalAlpha) },
      text,
    };
    marks.push(mark);
    return mark;
  };
  const drawing: DrawingContext = {
    fillStyle: '#000000',
    strokeStyle: '#000000',
    lineWidth: 1,
    lineCap: 'butt',
    globalAlpha: 1,
    font: '10px sans-serif',
    textBaseline: 'alphabetic',
    beginPath: () => (path = ''),
    closePath: () => (path += 'Z'),
    moveTo: (x, y) => (path += `M${rounded(x)} ${rounded(y)}`),
    lineTo: (x, y) => (path += `L${rounded(x)} ${rounded(y)}`),
    bezierCurveTo: (...points) => (path += `C${points.map(rounded).join(' ')}`),
    arc: (x, y, radius, from, to) => {
      // Draw two halves, because an SVG arc cannot end where it starts.
      const at = (angle: number): string =>
        `${rounded(x + radius * Math.cos(angle))} ${rounded(y + radius * Math.sin(angle))}`;
      const r = rounded(radius);
      path += `${path === '' ? 'M' : 'L'}${at(from)}A${r} ${r} 0 0 1 ${at((from + to) / 2)}A${r} ${r} 0 0 1 ${at(to)}`;
    },
    roundRect: (x, y, width, height, radii) => {
      const r = typeof radii === 'number' ? radii : 0;
      const corner = `a${r} ${r} 0 0 1`;
      path += `M${rounded(x + r)} ${rounded(y)}h${rounded(width - 2 * r)}${corner} ${r} ${r}v${rounded(height - 2 * r)}${corner} ${-r} ${r}h${rounded(2 * r - width)}${corner} ${-r} ${-r}v${rounded(2 * r - height)}${corner} ${r} ${-r}Z`;
    },
    fillRect: (x, y, width, height) => {
      const fill = colorOf(drawing.fillStyle);
      if (rectangles === null || rectangles !== marks.at(-1) || rectangles.attributes['fill'] !== fill)
        rectangles = add('path', { d: '', fill });
      rectangles.attributes['d'] +=
        `M${rounded(x)} ${rounded(y)}h${rounded(width)}v${rounded(height)}h${rounded(-width)}Z`;
    },
    fill: () => add('path', { d: path, fill: colorOf(drawing.fillStyle) }),
    stroke: () =>
      add('path', {
        d: path,
        fill: 'none',
        stroke: colorOf(drawing.strokeStyle),
        'stroke-width': rounded(drawing.lineWidth),
        'stroke-linecap': drawing.lineCap,
      }),
    fillText: (text, x, y) =>
      add('text', { x: rounded(x), y: rounded(y), fill: colorOf(drawing.fillStyle), ...fontOf(drawing.font) }, text),
  };
  paint(drawing);
  return marks;
}

/** Only plain colours are supported, not canvas gradients or patterns. */
function colorOf(style: DrawingContext['fillStyle']): string {
  return typeof style === 'string' ? style : 'none';
}

/** Parses a canvas font such as `600 11px Inter, sans-serif`. */
function fontOf(font: string): SvgMark['attributes'] {
  const [, weight = '400', size = '11', family = 'sans-serif'] = /^(?:(\w+) )?([\d.]+)px (.+)$/.exec(font) ?? [];
  return { 'font-weight': weight, 'font-size': size, 'font-family': family };
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}
