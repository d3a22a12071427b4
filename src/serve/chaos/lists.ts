/** Returns a map's list for a key, and adds an empty one on first use. */
export function listIn<Key, Item>(lists: Map<Key, Item[]>, key: Key): Item[] {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  return list;
}

/** Returns the lists of the items that have equal keys, each in the order of `items`. */
export function groupBy<Item>(items: readonly Item[], keyOf: (item: Item) => string | number): Item[][] {
  return [...Map.groupBy(items, keyOf).values()];
}
