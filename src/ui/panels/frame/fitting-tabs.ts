/**
 * Returns the indexes of the tabs that fit in a row, in order. The open tab is always included, replacing the last one
 * if necessary.
 */
export function fittingTabs(
  widths: readonly number[],
  space: { readonly width: number; readonly more: number; readonly open: number },
): readonly number[] {
  const all = widths.map((_, i) => i);
  if (sum(widths, all) <= space.width) return all;
  const { open } = space;
  const min = open >= 0 ? [open] : all.slice(0, 1);
  for (let count = widths.length - 1; count > 0; count--) {
    const first = all.slice(0, count);
    const shown = open < count ? first : [...first.slice(0, -1), open];
    if (sum(widths, shown) + space.more <= space.width) return shown;
  }
  return min;
}

function sum(widths: readonly number[], of: readonly number[]): number {
  return of.reduce((total, i) => total + (widths[i] ?? 0), 0);
}
