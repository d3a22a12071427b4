import type { FileTree } from '../kernel/files.ts';
import type { Mutable } from '../kernel/mutable.ts';
import { arrayFrom, arrayPush } from '../kernel/persistent-array.ts';
import { emptyMap, mapDelete, mapGet, mapKeys, mapSet } from '../kernel/persistent-map.ts';
import type { DiskState, FolderIndex, JournalEntry, JournalledFile } from './contract.ts';

type Journalled = DiskState['journalled'];

/** A file has no data on the device before its name is there. */
const NOT_STORED: JournalledFile = { source: null, cuts: [] };

/** Records in an unshared copy of a disk that a file has been created, truncated, renamed or deleted. */
export function addJournalEntry(disk: Mutable<DiskState>, entry: JournalEntry): void {
  disk.journal = arrayPush(disk.journal, entry);
  disk.journalled = journalledAfter(disk.journalled, entry);
  if (disk.folders !== null) disk.folders = foldersAfter(disk.folders, entry);
}

/** Returns the fields of a disk whose journal has only these entries. */
export function journalOf(entries: readonly JournalEntry[]): Pick<DiskState, 'journal' | 'journalled'> {
  return { journal: arrayFrom(entries), journalled: entries.reduce<Journalled>(journalledAfter, emptyMap()) };
}

export function indexFolders(tree: FileTree): FolderIndex {
  return mapKeys(tree).reduce<FolderIndex>((folders, path) => changePath(folders, path, 'create'), emptyMap());
}

function journalledAfter(journalled: Journalled, entry: JournalEntry): Journalled {
  const fileAt = (path: string): JournalledFile => mapGet(journalled, path) ?? { source: path, cuts: [] };
  if (entry.op === 'rename') {
    const moved = entry.image === null ? fileAt(entry.from) : { source: entry.image, cuts: [] };
    return mapSet(mapSet(journalled, entry.from, NOT_STORED), entry.to, moved);
  }
  if (entry.op !== 'cut') return mapSet(journalled, entry.path, NOT_STORED);
  const { source, cuts } = fileAt(entry.path);
  return mapSet(journalled, entry.path, { source, cuts: [...cuts, entry] });
}

function foldersAfter(folders: FolderIndex, entry: JournalEntry): FolderIndex {
  if (entry.op === 'rename') return changePath(changePath(folders, entry.from, 'delete'), entry.to, 'create');
  return entry.op === 'cut' ? folders : changePath(folders, entry.path, entry.op);
}

function changePath(before: FolderIndex, path: string, op: 'create' | 'delete'): FolderIndex {
  let folders = before;
  for (let slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
    const folder = path.slice(0, slash);
    const known = mapGet(folders, folder) ?? emptyMap<true>();
    const paths = op === 'create' ? mapSet<true>(known, path, true) : mapDelete(known, path);
    folders = paths.size === 0 ? mapDelete(folders, folder) : mapSet(folders, folder, paths);
  }
  return folders;
}
