type Row = Readonly<Record<string, string | undefined>>;

/** A row as a release printed it. `mayBeUnverified` names the scores that need that release's engine. */
type ReleasedRow = Readonly<Record<string, unknown>> & { readonly mayBeUnverified?: readonly string[] | undefined };

/** Parses a table of results, in which every cell is quoted. */
export function parseCsv(csv: string): Row[] {
  const [header = [], ...lines] = csv
    .trimEnd()
    .split('\n')
    .map((line) => line.match(/(?<=(^\uFEFF?|",)")[^"]*/g) ?? []);
  return lines.map((cells) => Object.fromEntries(header.map((column, i) => [column, cells[i]])));
}

/** Describes the cells that differ from the released ones. On another engine, some scores may be a lower bound. */
export function changedCells(
  table: readonly Row[],
  released: readonly ReleasedRow[],
  { isSameEngine }: { readonly isSameEngine: boolean },
): string[] {
  if (table.length !== released.length) return [`${table.length} rows instead of ${released.length}`];
  return released.flatMap(({ mayBeUnverified = [], ...cells }, i) =>
    Object.entries(cells).flatMap(([column, expected]) => {
      const actual = table[i]?.[column];
      const isLowerBound = Number(/^at least (\d+)$/.exec(actual ?? '')?.[1]) <= Number(expected);
      const isAllowed = actual === expected || (!isSameEngine && mayBeUnverified.includes(column) && isLowerBound);
      return isAllowed ? [] : [`row ${i + 1}, ${column}: ${actual} instead of ${String(expected)}`];
    }),
  );
}
