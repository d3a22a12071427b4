/** How a text is set; sizes are those of the type ladder, in pixels. */
export interface TextStyle {
  readonly size: number;
  readonly bold?: boolean;
  readonly mono?: boolean;
}

/** Width of a text in pixels. */
export type Measure = (text: string, style: TextStyle) => number;

export const ELLIPSIS = '…';

/** A rule of thumb, for tests and wherever there is no canvas: wide letters are one em, others a little over half. */
export function roughMeasure(text: string, style: TextStyle): number {
  let ems = 0;
  for (const letter of text) {
    const code = letter.codePointAt(0) ?? 0;
    if (code >= 0x1100) ems += 0.95;
    else if (style.mono === true) ems += 0.6;
    else ems += code === 0x20 ? 0.27 : 0.56;
  }
  return ems * style.size * (style.bold === true ? 1.05 : 1);
}

/** What of a canvas measures. */
export type Ruler = Pick<CanvasRenderingContext2D, 'font'> & { measureText(text: string): { readonly width: number } };

/** Several times what a crowded page shows. */
export const MOST_MEASURED = 3000;

/**
 * Measures with a canvas and remembers. A canvas that never draws keeps 2 kB of each text that it was
 * asked for, so the canvas goes when the answers do, and numbers that count up ask nothing new: a text is measured with zeros, and corrected for each
 * other figure (which leaves out the kerning between figures).
 */
export function canvasMeasure(fontOf: (style: TextStyle) => string, newRuler: () => Ruler): Measure {
  let ruler = newRuler();
  const known = new Map<string, number>();
  const widthOf = (text: string, font: string): number => {
    const key = `${font}|${text}`;
    const before = known.get(key);
    if (before !== undefined) return before;
    if (known.size >= MOST_MEASURED) {
      known.clear();
      ruler = newRuler();
    }
    ruler.font = font;
    const { width } = ruler.measureText(text);
    known.set(key, width);
    return width;
  };
  return (text, style) => {
    const font = fontOf(style);
    let beyondZeros = 0;
    const withZeros = text.replace(/[1-9]/g, (figure) => {
      beyondZeros += widthOf(figure, font) - widthOf('0', font);
      return '0';
    });
    return widthOf(withZeros, font) + beyondZeros;
  };
}

/**
 * A name like `cooperative-12` or `lines-gzip`, cut before its end where it is wider than `room`: the end tells it from its neighbours. In less room
 * still, the end alone.
 */
export function fitName(
  name: string,
  style: TextStyle,
  room: { readonly width: number; readonly measure: Measure },
): string {
  const end = /-[^-]{1,6}$/.exec(name)?.[0] ?? '';
  if (end === '' || room.measure(name, style) <= room.width) return fitText(name, style, room);
  const left = room.width - room.measure(end, style);
  if (left < room.measure(ELLIPSIS, style)) return fitText(end.slice(1), style, room);
  return fitText(name.slice(0, -end.length), style, { ...room, width: left }) + end;
}

/** The text, cut with an ellipsis where it is wider than `room`. */
export function fitText(
  text: string,
  style: TextStyle,
  room: { readonly width: number; readonly measure: Measure },
): string {
  if (room.measure(text, style) <= room.width) return text;
  const letters = [...text];
  let low = 0;
  let high = letters.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (room.measure(letters.slice(0, middle).join('') + ELLIPSIS, style) <= room.width) low = middle;
    else high = middle - 1;
  }
  return low === 0 ? ELLIPSIS : letters.slice(0, low).join('').trimEnd() + ELLIPSIS;
}
