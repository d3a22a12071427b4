/** Returns the map that `maps` holds for `key`, and adds an empty one first if there is none. */
export function innerMap<Key, InnerKey, Value>(maps: Map<Key, Map<InnerKey, Value>>, key: Key): Map<InnerKey, Value> {
  let inner = maps.get(key);
  if (inner === undefined) maps.set(key, (inner = new Map<InnerKey, Value>()));
  return inner;
}
