import { mapEntries, mapGet, type PersistentMap } from './persistent-map.ts';

type Node<V> = NonNullable<PersistentMap<V>['root']>;

/**
 * Returns the keys that were added, removed or changed, in no particular order. Shared subtrees are skipped, so the
 * cost depends on the changes and not on the map's size.
 */
export function changedKeys<V>(before: PersistentMap<V>, after: PersistentMap<V>): readonly string[] {
  const keys: string[] = [];
  if (before === after) return keys;
  if (before.root !== null && after.root !== null) collect(before.root, after.root, keys);
  else {
    for (const [key, value] of mapEntries(before)) if (mapGet(after, key) !== value) keys.push(key);
    for (const [key] of mapEntries(after)) if (mapGet(before, key) === undefined) keys.push(key);
  }
  return keys;
}

function collect<V>(before: Node<V> | null, after: Node<V> | null, keys: string[]): void {
  if (before === after) return;
  if (before?.kind === 'branch' && after?.kind === 'branch') {
    for (let slot = 0; slot < before.slots.length; slot++)
      collect(before.slots[slot] ?? null, after.slots[slot] ?? null, keys);
    return;
  }
  const then = valuesIn(before);
  const now = valuesIn(after);
  for (const [key, value] of then) if (now.get(key) !== value) keys.push(key);
  for (const key of now.keys()) if (!then.has(key)) keys.push(key);
}

function valuesIn<V>(node: Node<V> | null, values: Map<string, V> = new Map()): Map<string, V> {
  if (node === null) return values;
  if (node.kind === 'leaf')
    for (let leaf: typeof node | null = node; leaf !== null; leaf = leaf.others) values.set(leaf.key, leaf.value);
  else for (const slot of node.slots) valuesIn(slot, values);
  return values;
}
