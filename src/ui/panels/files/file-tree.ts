import type { FileStatus } from '../../../engine/machine/disk-view.ts';

/** A row of the file tree, either a folder or a file. */
export interface TreeRow {
  readonly kind: 'folder' | 'file';
  readonly path: string;
  readonly name: string;
  readonly level: 1 | 2;
  readonly isOpen: boolean;
  /** The data size, and the part of it that is only in the page cache. */
  readonly dataBytes: number;
  readonly unwrittenBytes: number;
  readonly flushing: boolean;
}

/** Returns the bytes of a file that a power cut would lose now. */
export function unwrittenBytes(file: FileStatus): number {
  return Math.max(0, file.dataEnd - file.onDeviceUpTo);
}

/** Returns the tree's rows with folders first, each followed by its files if it is unfolded. */
export function treeRows(files: readonly FileStatus[], isUnfolded: (folder: string) => boolean): readonly TreeRow[] {
  const folders = new Map<string, FileStatus[]>();
  const loose: FileStatus[] = [];
  for (const file of files) {
    const slash = file.path.lastIndexOf('/');
    if (slash < 0) loose.push(file);
    else folders.set(file.path.slice(0, slash), [...(folders.get(file.path.slice(0, slash)) ?? []), file]);
  }
  const rows: TreeRow[] = [];
  for (const folder of [...folders.keys()].sort(byName)) {
    const inside = folders.get(folder) ?? [];
    const isOpen = isUnfolded(folder);
    rows.push({
      kind: 'folder',
      path: folder,
      name: folder,
      level: 1,
      isOpen,
      dataBytes: inside.reduce((sum, file) => sum + file.dataEnd, 0),
      unwrittenBytes: inside.reduce((sum, file) => sum + unwrittenBytes(file), 0),
      flushing: inside.some((file) => file.flushing),
    });
    if (isOpen) for (const file of inside) rows.push(fileRow(file, 2));
  }
  return [...rows, ...loose.map((file) => fileRow(file, 1))];
}

/** Compares names numerically, so that `orders-10` follows `orders-9`. */
function byName(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true });
}

function fileRow(file: FileStatus, level: 1 | 2): TreeRow {
  const { path, dataEnd, flushing } = file;
  return {
    kind: 'file',
    path,
    name: path.slice(path.lastIndexOf('/') + 1),
    level,
    isOpen: false,
    dataBytes: dataEnd,
    unwrittenBytes: unwrittenBytes(file),
    flushing,
  };
}

/** Returns the file to open first: the focused partition's newest segment, or else any segment. */
export function firstFile(files: readonly FileStatus[], partition: string | null): string | null {
  const logs = files.filter(({ path }) => path.endsWith('.log'));
  const own = logs.filter(({ path }) => partition !== null && `/${path}`.includes(`/${partition}/`));
  return (own.at(-1) ?? logs.at(0) ?? files.at(0))?.path ?? null;
}
