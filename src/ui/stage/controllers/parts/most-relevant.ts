/** Returns at most `count` items in their order, preferring those of a higher rank. */
export function mostRelevant<Item>(items: readonly Item[], count: number, rankOf: (item: Item) => number): Item[] {
  const kept = new Set(items.toSorted((a, b) => rankOf(b) - rankOf(a)).slice(0, count));
  return items.filter((item) => kept.has(item));
}
