/** A legend entry with a symbol and a name. */
export interface LegendItem {
  readonly markWidth: number;
  readonly text: string;
  /** A shorter name for when space is tight. */
  readonly short: string;
}

export interface PlacedLegendItem {
  readonly x: number;
  readonly text: string;
}

export const MARK_TO_TEXT = 6;
const GAP = 15;
const MIN_GAP = 9;

/**
 * Positions the entries that fit in one row. It first shortens names, then narrows gaps, and finally drops entries from
 * the end.
 */
export function placeLegendItems(
  marks: readonly LegendItem[],
  space: { readonly width: number; readonly measure: (text: string) => number },
): readonly PlacedLegendItem[] {
  const widthOf = (mark: LegendItem, text: string): number => mark.markWidth + MARK_TO_TEXT + space.measure(text);
  const place = (textOf: (mark: LegendItem) => string, gap: number): PlacedLegendItem[] => {
    const placed: PlacedLegendItem[] = [];
    let x = 0;
    for (const mark of marks) {
      const text = textOf(mark);
      const width = widthOf(mark, text);
      if (x + width > space.width) break;
      placed.push({ x, text });
      x += width + gap;
    }
    return placed;
  };
  const long = place((mark) => mark.text, GAP);
  if (long.length === marks.length) return long;
  const short = place((mark) => mark.short, GAP);
  return short.length === marks.length ? short : place((mark) => mark.short, MIN_GAP);
}
