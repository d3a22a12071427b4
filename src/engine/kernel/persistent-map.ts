import { hashString } from './hash.ts';

/**
 * An immutable, structured-cloneable map with string keys, whose versions share structure. Iteration is sorted by code
 * unit.
 *
 * Most maps in the engine are small, so up to `FLAT_SIZE` entries are stored as two parallel sorted arrays. A larger
 * map is a 16-way hash trie.
 */
export interface PersistentMap<V> {
  readonly size: number;
  /** Null while the map is flat. */
  readonly root: Node<V> | null;
  readonly keys: readonly string[];
  readonly values: readonly V[];
}

type Node<V> = Branch<V> | Leaf<V>;
interface Branch<V> {
  readonly kind: 'branch';
  readonly slots: readonly (Node<V> | null)[];
}
interface Leaf<V> {
  readonly kind: 'leaf';
  readonly hash: number;
  readonly key: string;
  readonly value: V;
  /** Other keys that share all 30 bits of the hash; nearly always null. */
  readonly others: Leaf<V> | null;
}

const BITS = 4;
const WIDTH = 1 << BITS;
const MASK = WIDTH - 1;
/** A hash has 30 bits, which every browser stores as an unboxed integer. */
const HASH_MASK = 0x3fffffff;
const FLAT_SIZE = 16;
/** A trie becomes flat again only at this smaller size, so that a map near the limit does not switch back and forth. */
const FLATTEN_SIZE = 8;
const NO_SLOTS: readonly null[] = Array.from({ length: WIDTH }, () => null);
const NO_KEYS: readonly string[] = [];
const EMPTY: PersistentMap<never> = { size: 0, root: null, keys: NO_KEYS, values: [] };

export function emptyMap<V>(): PersistentMap<V> {
  return EMPTY;
}

export function mapGet<V>(map: PersistentMap<V>, key: string): V | undefined {
  if (map.root !== null) return find(map.root, key, hashOf(key))?.value;
  const at = map.keys.indexOf(key);
  return at < 0 ? undefined : map.values[at];
}

/**
 * Memoizes the hashes of the last two keys, because a disk operation looks the same one or two long paths up in several
 * maps. The values are pure, so they can live outside the state.
 */
const recent = { key: '', hash: hashString('') & HASH_MASK, olderKey: '', olderHash: hashString('') & HASH_MASK };

function hashOf(key: string): number {
  if (key === recent.key) return recent.hash;
  const hash = key === recent.olderKey ? recent.olderHash : hashString(key) & HASH_MASK;
  recent.olderKey = recent.key;
  recent.olderHash = recent.hash;
  recent.key = key;
  recent.hash = hash;
  return hash;
}

function find<V>(root: Node<V>, key: string, hash: number): Leaf<V> | null {
  let node: Node<V> | null = root;
  let shift = 0;
  while (node !== null && node.kind === 'branch') {
    node = node.slots[(hash >>> shift) & MASK] ?? null;
    shift += BITS;
  }
  if (node === null || node.hash !== hash) return null;
  for (let leaf: Leaf<V> | null = node; leaf !== null; leaf = leaf.others) if (leaf.key === key) return leaf;
  return null;
}

export function mapHas<V>(map: PersistentMap<V>, key: string): boolean {
  return mapGet(map, key) !== undefined;
}

/** Returns a map with `key` set, or the same map if it already has that value. `value` must not be undefined. */
export function mapSet<V>(map: PersistentMap<V>, key: string, value: V): PersistentMap<V> {
  if (map.root === null) return setInFlat(map, key, value);
  const hash = hashOf(key);
  const known = find(map.root, key, hash);
  if (known !== null && known.value === value) return map;
  return trie(known === null ? map.size + 1 : map.size, insert(map.root, { hash, key, value }, 0));
}

function setInFlat<V>(map: PersistentMap<V>, key: string, value: V): PersistentMap<V> {
  const { keys, values } = map;
  const at = keys.indexOf(key);
  if (at >= 0) {
    if (values[at] === value) return map;
    const changed = values.slice();
    changed[at] = value;
    return { size: map.size, root: null, keys, values: changed };
  }
  if (keys.length === FLAT_SIZE) return trieOf(map, { hash: hashOf(key), key, value });
  let place = 0;
  while (place < keys.length && (keys[place] as string) < key) place += 1;
  return { size: map.size + 1, root: null, keys: inserted(keys, place, key), values: inserted(values, place, value) };
}

function inserted<T>(list: readonly T[], place: number, item: T): T[] {
  const longer = list.slice();
  longer.push(item);
  for (let i = list.length; i > place; i--) longer[i] = longer[i - 1] as T;
  longer[place] = item;
  return longer;
}

function removed<T>(list: readonly T[], place: number): T[] {
  const shorter = list.slice();
  for (let i = place + 1; i < list.length; i++) shorter[i - 1] = shorter[i] as T;
  shorter.pop();
  return shorter;
}

function trie<V>(size: number, root: Node<V> | null): PersistentMap<V> {
  return { size, root, keys: NO_KEYS, values: EMPTY.values };
}

/** Converts a full flat map to a trie and adds one entry. */
function trieOf<V>(map: PersistentMap<V>, pair: Pair<V>): PersistentMap<V> {
  let root = insert(null, pair, 0);
  map.keys.forEach((key, i) => (root = insert(root, { hash: hashOf(key), key, value: map.values[i] as V }, 0)));
  return trie(map.size + 1, root);
}

export function mapDelete<V>(map: PersistentMap<V>, key: string): PersistentMap<V> {
  if (map.root !== null) return deleteInTrie(map, map.root, { hash: hashOf(key), key });
  const at = map.keys.indexOf(key);
  if (at < 0) return map;
  if (map.size === 1) return EMPTY;
  return { size: map.size - 1, root: null, keys: removed(map.keys, at), values: removed(map.values, at) };
}

function deleteInTrie<V>(
  map: PersistentMap<V>,
  root: Node<V>,
  target: { readonly hash: number; readonly key: string },
): PersistentMap<V> {
  if (find(root, target.key, target.hash) === null) return map;
  const smaller = trie(map.size - 1, remove(root, target, 0));
  return smaller.size > FLATTEN_SIZE ? smaller : mapFrom(mapEntries(smaller));
}

/** Keys in ascending code-unit order. */
export function mapKeys<V>(map: PersistentMap<V>): readonly string[] {
  return map.root === null ? map.keys : sortedLeaves(map.root).map((leaf) => leaf.key);
}

/** Values in ascending order of their keys. */
export function mapValues<V>(map: PersistentMap<V>): readonly V[] {
  return map.root === null ? map.values : sortedLeaves(map.root).map((leaf) => leaf.value);
}

/** Entries in ascending code-unit order of keys. */
export function mapEntries<V>(map: PersistentMap<V>): (readonly [string, V])[] {
  if (map.root === null) return map.keys.map((key, i) => [key, map.values[i] as V] as const);
  return sortedLeaves(map.root).map((leaf) => [leaf.key, leaf.value]);
}

function sortedLeaves<V>(root: Node<V>): Leaf<V>[] {
  const leaves: Leaf<V>[] = [];
  collect(root, leaves);
  return leaves.sort((a, b) => (a.key < b.key ? -1 : 1));
}

/** Calls `visit` for each entry in code-unit order of keys. It does not allocate for a flat map. */
export function mapForEach<V>(map: PersistentMap<V>, visit: (value: V, key: string) => void): void {
  if (map.root !== null) for (const { key, value } of sortedLeaves(map.root)) visit(value, key);
  else for (let i = 0; i < map.values.length; i++) visit(map.values[i] as V, map.keys[i] as string);
}

/** Returns the minimum of `measure` over all entries without sorting them, or Infinity for an empty map. */
export function mapMin<V>(map: PersistentMap<V>, measure: (value: V, key: string) => number): number {
  if (map.root !== null) return minInNode(map.root, measure);
  let min = Infinity;
  for (let i = 0; i < map.values.length; i++) min = Math.min(min, measure(map.values[i] as V, map.keys[i] as string));
  return min;
}

function minInNode<V>(node: Node<V>, measure: (value: V, key: string) => number): number {
  let min = Infinity;
  if (node.kind === 'leaf')
    for (let leaf: Leaf<V> | null = node; leaf !== null; leaf = leaf.others)
      min = Math.min(min, measure(leaf.value, leaf.key));
  else for (const slot of node.slots) if (slot !== null) min = Math.min(min, minInNode(slot, measure));
  return min;
}

export function mapFrom<V>(entries: readonly (readonly [string, V])[]): PersistentMap<V> {
  let map = emptyMap<V>();
  for (const [key, value] of entries) map = mapSet(map, key, value);
  return map;
}

interface Pair<V> {
  readonly hash: number;
  readonly key: string;
  readonly value: V;
}

function insert<V>(node: Node<V> | null, pair: Pair<V>, shift: number): Node<V> {
  if (node === null) return { kind: 'leaf', hash: pair.hash, key: pair.key, value: pair.value, others: null };
  if (node.kind === 'branch') {
    const slot = (pair.hash >>> shift) & MASK;
    const slots = node.slots.slice();
    slots[slot] = insert(slots[slot] ?? null, pair, shift + BITS);
    return { kind: 'branch', slots };
  }
  if (node.hash === pair.hash)
    return { kind: 'leaf', hash: pair.hash, key: pair.key, value: pair.value, others: withoutKey(node, pair.key) };
  const slots: (Node<V> | null)[] = NO_SLOTS.slice();
  slots[(node.hash >>> shift) & MASK] = node;
  return insert({ kind: 'branch', slots }, pair, shift);
}

function withoutKey<V>(leaf: Leaf<V> | null, key: string): Leaf<V> | null {
  if (leaf === null) return null;
  if (leaf.key === key) return leaf.others;
  return { kind: 'leaf', hash: leaf.hash, key: leaf.key, value: leaf.value, others: withoutKey(leaf.others, key) };
}

function remove<V>(node: Node<V> | null, target: { hash: number; key: string }, shift: number): Node<V> | null {
  if (node === null) return null;
  if (node.kind === 'leaf') return withoutKey(node, target.key);
  const slot = (target.hash >>> shift) & MASK;
  const slots = node.slots.slice();
  slots[slot] = remove(slots[slot] ?? null, target, shift + BITS);
  if (slots[slot]?.kind === 'branch') return { kind: 'branch', slots };
  let only: Node<V> | null = null;
  let left = 0;
  for (const child of slots) {
    if (child === null) continue;
    only = child;
    left += 1;
  }
  if (left === 0) return null;
  return left === 1 && only?.kind === 'leaf' ? only : { kind: 'branch', slots };
}

function collect<V>(node: Node<V>, leaves: Leaf<V>[]): void {
  if (node.kind === 'leaf') for (let leaf: Leaf<V> | null = node; leaf !== null; leaf = leaf.others) leaves.push(leaf);
  else for (const slot of node.slots) if (slot !== null) collect(slot, leaves);
}
