/** Returns the values that occur more than once. */
export function duplicatesOf<T>(values: readonly T[]): ReadonlySet<T> {
  const seen = new Set<T>();
  const duplicates = new Set<T>();
  for (const value of values) (seen.has(value) ? duplicates : seen).add(value);
  return duplicates;
}

/** Returns one item for each key, in the order in which the keys first occur. */
export function distinctBy<T>(items: readonly T[], keyOf: (item: T) => unknown): readonly T[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()];
}
