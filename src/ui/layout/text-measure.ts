/** A text style, with a size in pixels from the theme's type scale. */
export interface TextStyle {
  readonly size: number;
  readonly bold?: boolean;
  readonly mono?: boolean;
}

/** Returns the width of a text in pixels. */
export type Measure = (text: string, style: TextStyle) => number;

export const ELLIPSIS = '…';

/**
 * Estimates a text's width without a canvas. Wide characters count as about one em and others as a little over half.
 */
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

/** The part of a canvas context that measures text. */
export type MeasuringContext = Pick<CanvasRenderingContext2D, 'font'> & {
  measureText(text: string): { readonly width: number };
};

/** The cache limit, several times the number of texts on a busy page. */
export const MAX_CACHED_TEXTS = 3000;

/**
 * Returns a cached canvas text measurer. A canvas that never draws retains 2 kB per measured text, so it is replaced
 * when the cache is cleared. Numbers are measured as zeros and corrected per digit, which ignores kerning but avoids a
 * new entry for every value.
 */
export function canvasMeasure(fontOf: (style: TextStyle) => string, newRuler: () => MeasuringContext): Measure {
  let ruler = newRuler();
  const known = new Map<string, number>();
  const widthOf = (text: string, font: string): number => {
    const key = `${font}|${text}`;
    const before = known.get(key);
    if (before !== undefined) return before;
    if (known.size >= MAX_CACHED_TEXTS) {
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
 * Truncates a name such as `cooperative-12` before its distinguishing suffix. If space is very tight, only the suffix
 * is shown.
 */
export function fitName(
  name: string,
  style: TextStyle,
  space: { readonly width: number; readonly measure: Measure },
): string {
  const end = /-[^-]{1,6}$/.exec(name)?.[0] ?? '';
  if (end === '' || space.measure(name, style) <= space.width) return fitText(name, style, space);
  const left = space.width - space.measure(end, style);
  if (left < space.measure(ELLIPSIS, style)) return fitText(end.slice(1), style, space);
  return fitText(name.slice(0, -end.length), style, { ...space, width: left }) + end;
}

/** Truncates a text with an ellipsis to fit the width. */
export function fitText(
  text: string,
  style: TextStyle,
  space: { readonly width: number; readonly measure: Measure },
): string {
  if (space.measure(text, style) <= space.width) return text;
  const letters = [...text];
  let low = 0;
  let high = letters.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (space.measure(letters.slice(0, middle).join('') + ELLIPSIS, style) <= space.width) low = middle;
    else high = middle - 1;
  }
  return low === 0 ? ELLIPSIS : letters.slice(0, low).join('').trimEnd() + ELLIPSIS;
}

/** Shortens a record's value. A serial number at its end is kept, because it tells the record from its neighbours. */
export function fitValue(...[text, style, space]: Parameters<typeof fitText>): string {
  const fitted = fitText(text, style, space);
  const number = fitted === text ? undefined : /#\d+$/.exec(text)?.[0];
  if (number === undefined || space.measure(ELLIPSIS + number, style) > space.width) return fitted;
  return ELLIPSIS + number;
}
