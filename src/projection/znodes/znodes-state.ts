import { emptyMap, mapDelete, mapGet, mapSet, type PersistentMap } from '../../engine/kernel/persistent-map.ts';
import { share } from '../share.ts';
import type { ZnodeRow, ZnodesDelta, ZnodesHead } from './znodes-view.ts';

/** A server's tree as the page stores it. Versions share structure, so a delta costs only as much as it changes. */
export interface ZnodesView {
  readonly head: ZnodesHead;
  readonly rows: PersistentMap<ZnodeRow>;
  /** The child names of each path, with numbers in numeric order. It changes only when znodes are added or removed. */
  readonly children: PersistentMap<readonly string[]>;
}

/** Returns the tree with a delta applied, or null until the first full delta arrives. */
export function applyZnodes(before: ZnodesView | null, delta: ZnodesDelta): ZnodesView | null {
  if (before === null && !delta.whole) return null;
  let { rows, children } =
    before === null || delta.whole ? { rows: emptyMap<ZnodeRow>(), children: emptyMap<readonly string[]>() } : before;
  const came = new Map<string, string[]>();
  const went = new Map<string, Set<string>>();
  for (const row of delta.rows) {
    if (mapGet(rows, row.path) === undefined && row.path !== '/')
      listAt(came, parentPath(row.path)).push(nameOfPath(row.path));
    rows = mapSet(rows, row.path, row);
  }
  for (const path of delta.removed) {
    const names = went.get(parentPath(path)) ?? new Set();
    names.add(nameOfPath(path));
    went.set(parentPath(path), names);
    rows = mapDelete(rows, path);
  }
  for (const [path, names] of came)
    children = mapSet(children, path, [...(mapGet(children, path) ?? []), ...names].toSorted(byNumberThenName));
  for (const [path, names] of went) {
    const left = (mapGet(children, path) ?? []).filter((name) => !names.has(name));
    children = left.length === 0 ? mapDelete(children, path) : mapSet(children, path, left);
  }
  return { head: share(before?.head, delta.head), rows, children };
}

function listAt(lists: Map<string, string[]>, key: string): string[] {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  return list;
}

export function parentPath(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash <= 0 ? '/' : path.slice(0, slash);
}

function nameOfPath(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

function byNumberThenName(a: string, b: string): number {
  const [first, second] = [Number(a), Number(b)];
  if (!Number.isNaN(first) && !Number.isNaN(second)) return first - second;
  return a < b ? -1 : a > b ? 1 : 0;
}

export function rowAt(view: ZnodesView, path: string): ZnodeRow | null {
  return mapGet(view.rows, path) ?? null;
}

/** A visible row of the tree. */
export interface TreeLine {
  readonly path: string;
  readonly name: string;
  /** The depth, starting at 1 like `aria-level`. */
  readonly level: number;
  readonly childCount: number;
  readonly isOpen: boolean;
}

/** Returns the visible rows, which are the children of expanded paths. The root has no row. */
export function treeLines(children: ZnodesView['children'], isOpen: (path: string) => boolean): readonly TreeLine[] {
  const lines: TreeLine[] = [];
  const add = (parent: string, level: number): void => {
    for (const name of mapGet(children, parent) ?? []) {
      const path = parent === '/' ? `/${name}` : `${parent}/${name}`;
      const childCount = mapGet(children, path)?.length ?? 0;
      const open = childCount > 0 && isOpen(path);
      lines.push({ path, name, level, childCount, isOpen: open });
      if (open) add(path, level + 1);
    }
  };
  add('/', 1);
  return lines;
}
