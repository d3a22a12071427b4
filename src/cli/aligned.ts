import { printable } from '../kafka-tools/output.ts';

/** Returns the rows of a table as lines with aligned columns. */
export function aligned(table: readonly (readonly string[])[]): readonly string[] {
  const rows = table.map((cells) => cells.map((cell) => printable(cell.replaceAll(/\s/g, ' '))));
  const widths = rows[0]?.map((_, i) => Math.max(...rows.map((cells) => widthOf(cells[i])))) ?? [];
  return rows.map((cells) =>
    cells
      .map((cell, i) => cell + ' '.repeat((widths[i] ?? 0) - widthOf(cell)))
      .join('  ')
      .trimEnd(),
  );
}

/** Returns the columns that a text takes. A terminal gives a Korean or Chinese character two. */
export function widthOf(text: string = ''): number {
  return text.replaceAll(/[\p{sc=Hangul}\p{sc=Han}]/gu, '  ').length;
}

/** Breaks a text into lines of at most `width` columns, at spaces where it can. */
export function wrapped(text: string, width: number): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const character of text.replaceAll(/\s/g, ' ')) {
    line += character;
    if (widthOf(line) <= width) continue;
    const space = line.lastIndexOf(' ');
    lines.push(line.slice(0, space > 0 ? space : -character.length));
    line = space > 0 ? line.slice(space + 1) : character;
  }
  return line === '' && lines.length > 0 ? lines : [...lines, line];
}
