/** Returns the value of a key, which is computed and stored the first time. */
export function cached<Key, Value extends object | string>(
  cache: Map<Key, Value>,
  key: Key,
  compute: () => Value,
): Value {
  const value = cache.get(key) ?? compute();
  cache.set(key, value);
  return value;
}
