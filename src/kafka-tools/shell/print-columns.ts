import type { Process } from './process.ts';

/** Prints rows with their cells aligned on the left. */
export function printColumns(process: Process, rows: readonly (readonly string[])[]): void {
  const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  for (const row of rows)
    process.out(
      row
        .map((cell, column) => cell.padEnd(widthOf(column)))
        .join('   ')
        .trimEnd(),
    );
}
