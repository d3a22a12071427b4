import { deleteFile, fileExists, namesInFolder, readFile, renameFile, type FileTree } from '../kernel/files.ts';
import { EMPTY_BYTES } from '../kernel/bytes.ts';
import { MAX_LONG, type Offset } from '../kernel/units.ts';
import { lastOffsetAt } from './batch-list.ts';
import {
  CLEANED_SUFFIX,
  DELETED_SUFFIX,
  INDEX_SUFFIX,
  LOG_SUFFIX,
  offsetOfFileName,
  SWAP_SUFFIX,
  TIME_INDEX_SUFFIX,
  TXN_INDEX_SUFFIX,
} from './file-names.ts';
import type { LogScope } from './log-scope.ts';
import { scanBatches } from './scan.ts';
import { emptyIndex } from './segment-index.ts';

/** A partition directory, its file names, and the file tree that holds them. */
export interface Folder {
  readonly dir: string;
  readonly files: FileTree;
  readonly names: readonly string[];
}

/**
 * Cleans up after an interrupted operation (LogLoader's first three passes) and returns the resulting directory. It
 * deletes `.deleted` and `.cleaned` files and the `.swap` files of an unfinished split. Other `.swap` files replace the
 * segments in their range.
 */
export function cleanUpTemporaryFiles(folder: Folder, scope: Pick<LogScope, 'effects'>): Folder {
  const { dir, names } = folder;
  if (!names.some(isTemporary)) return folder;
  const cleaned = names.filter((name) => name.endsWith(CLEANED_SUFFIX));
  const leastCleaned = cleaned.reduce((min, name) => Math.min(min, offsetOfFileName(name) ?? MAX_LONG), MAX_LONG);
  const isUnfinishedSplit = (name: string): boolean => (offsetOfFileName(name) ?? 0) >= leastCleaned;
  const useful = removeFiles(
    folder,
    (name) => isTemporary(name) && (!name.endsWith(SWAP_SUFFIX) || isUnfinishedSplit(name)),
    scope,
  );
  const swaps = useful.names.filter((name) => name.endsWith(SWAP_SUFFIX));
  const range = swapRange(useful, swaps);
  const isReplaced = (name: string): boolean => {
    const offset = offsetOfFileName(name);
    return offset !== null && !name.endsWith(SWAP_SUFFIX) && offset >= range.from && offset < range.to;
  };
  let { files } = removeFiles(useful, isReplaced, scope);
  for (const name of swaps) {
    const from = `${dir}/${name}`;
    const to = from.slice(0, -SWAP_SUFFIX.length);
    scope.effects.push({ type: 'rename', from, to });
    files = renameFile(files, from, to);
  }
  return { dir, files, names: namesInFolder(files, dir) };
}

function isTemporary(name: string): boolean {
  return name.endsWith(DELETED_SUFFIX) || name.endsWith(CLEANED_SUFFIX) || name.endsWith(SWAP_SUFFIX);
}

function removeFiles(
  folder: Folder,
  shouldRemove: (name: string) => boolean,
  scope: Pick<LogScope, 'effects'>,
): Folder {
  let { files } = folder;
  for (const name of folder.names.filter(shouldRemove)) {
    const path = `${folder.dir}/${name}`;
    scope.effects.push({ type: 'delete', path });
    files = deleteFile(files, path);
  }
  return { dir: folder.dir, files, names: folder.names.filter((name) => !shouldRemove(name)) };
}

/** Returns the offset range of the `.swap` segments, which is empty if there are none. */
function swapRange(folder: Folder, swaps: readonly string[]): { readonly from: Offset; readonly to: Offset } {
  let from = MAX_LONG;
  let to = -1;
  for (const name of swaps) {
    const offset = offsetOfFileName(name);
    if (offset === null || !name.endsWith(LOG_SUFFIX + SWAP_SUFFIX)) continue;
    const { batches } = scanBatches(
      readFile(folder.files, `${folder.dir}/${name}`) ?? EMPTY_BYTES,
      { from: offset, below: Infinity },
      emptyIndex(),
    );
    from = Math.min(from, offset);
    to = Math.max(to, batches.length === 0 ? offset : lastOffsetAt(batches, batches.length - 1) + 1);
  }
  return { from, to };
}

/** Deletes index files whose `.log` is gone. */
export function deleteOrphanedIndexes(folder: Folder, scope: Pick<LogScope, 'effects'>): void {
  for (const name of folder.names) {
    const suffix = [INDEX_SUFFIX, TIME_INDEX_SUFFIX, TXN_INDEX_SUFFIX].find((index) => name.endsWith(index));
    if (suffix === undefined) continue;
    const path = `${folder.dir}/${name}`;
    if (!fileExists(folder.files, path.slice(0, -suffix.length) + LOG_SUFFIX))
      scope.effects.push({ type: 'delete', path });
  }
}
