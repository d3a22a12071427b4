import { printable } from '../kafka-tools/output.ts';

/** Returns the rows of a table as lines with aligned columns. */
export function aligned(table: readonly (readonly string[])[]): readonly string[] {
  const rows = table.map((cells) => cells.map((cell) => printable(cell.replaceAll(/\s/g, ' '))));
  // A terminal gives a Korean or Chinese character two columns.
  const widthOf = (cell: string = ''): number => cell.replaceAll(/[\p{sc=Hangul}\p{sc=Han}]/gu, '  ').length;
  const widths = rows[0]?.map((_, i) => Math.max(...rows.map((cells) => widthOf(cells[i])))) ?? [];
  return rows.map((cells) =>
    cells
      .map((cell, i) => cell + ' '.repeat((widths[i] ?? 0) - widthOf(cell)))
      .join('  ')
      .trimEnd(),
  );
}
