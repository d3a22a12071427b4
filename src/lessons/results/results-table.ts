import type { SharedRun } from '../../scenario/links/shared-run.ts';

/** A table as the page and the command line show it. Its first two columns are the pasted line and the name. */
export interface ResultsTable {
  readonly header: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** The run of each row, in a table that lists attempts. */
  readonly runs?: readonly (SharedRun | undefined)[];
  /** How the class did. */
  readonly summary: readonly { readonly heading: string; readonly lines: readonly string[] }[];
}

/**
 * Returns the lines of a CSV file. An apostrophe keeps a spreadsheet from reading a cell as a formula, and the byte order
 * mark tells Excel that the file is UTF-8.
 */
export function csvLines({ header, rows }: ResultsTable): readonly string[] {
  const quoted = (cell: string): string =>
    // Where the list separator is a semicolon, a spreadsheet starts another cell after each one.
    `"${cell
      .replaceAll(/\p{Cc}/gu, ' ')
      .replaceAll(/(^|;)(?=[\s"]*[=+@＝＋－＠-])/g, "$1'")
      .replaceAll('"', '""')}"`;
  return [header, ...rows].map((cells, i) => (i === 0 ? '\uFEFF' : '') + cells.map(quoted).join(','));
}
