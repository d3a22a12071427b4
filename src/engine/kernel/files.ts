import { assert, required } from './assert.ts';
import { concatBytes } from './bytes.ts';
import {
  arrayFrom,
  arrayGet,
  arrayPush,
  arrayToList,
  arrayTruncate,
  emptyArray,
  type PersistentArray,
} from './persistent-array.ts';
import { emptyMap, mapDelete, mapGet, mapKeys, mapSet, type PersistentMap } from './persistent-map.ts';
import type { EpochMs } from './units.ts';

/**
 * An immutable file. Its data is [0, dataEnd), and the rest up to `sizeBytes` reads as zeros, because Kafka
 * preallocates indexes. A machine has one tree of files for the page cache and one for the device, and they share
 * extents.
 */
export interface FileImage {
  readonly sizeBytes: number;
  readonly dataEnd: number;
  readonly extents: PersistentArray<Uint8Array>;
  /** Incremented whenever existing bytes change or are removed, so two images of the same generation share a prefix. */
  readonly generation: number;
  /**
   * After an in-place write, the previous generation and the length of the prefix shared with it. It is usually null.
   */
  readonly origin: FileOrigin | null;
  /** The modification time on the machine's clock, or 0 if no machine wrote the file. */
  readonly modifiedMs: EpochMs;
}

export interface FileOrigin {
  readonly generation: number;
  readonly sharedBytes: number;
}

/** Files by their path on the machine's disk, such as `orders-0/00000000000000000000.log`. */
export type FileTree = PersistentMap<FileImage>;

export const EMPTY_FILE: FileImage = {
  sizeBytes: 0,
  dataEnd: 0,
  extents: emptyArray(),
  generation: 0,
  origin: null,
  modifiedMs: 0,
};

export function emptyTree(): FileTree {
  return emptyMap();
}

/** Paths that start with `prefix`, sorted. */
export function listPaths(tree: FileTree, prefix = ''): string[] {
  return mapKeys(tree).filter((path) => path.startsWith(prefix));
}

const FOLDERS = new WeakMap<FileTree, ReadonlyMap<string, readonly string[]>>();
const NO_NAMES: readonly string[] = [];

/** Returns the sorted names of the files directly in a folder. The listings of all folders are cached per tree. */
export function namesInFolder(tree: FileTree, folder: string): readonly string[] {
  let folders = FOLDERS.get(tree);
  if (folders === undefined) {
    folders = listFolders(tree);
    FOLDERS.set(tree, folders);
  }
  return folders.get(folder) ?? NO_NAMES;
}

function listFolders(tree: FileTree): ReadonlyMap<string, readonly string[]> {
  const folders = new Map<string, string[]>();
  for (const path of mapKeys(tree)) {
    const slash = path.lastIndexOf('/');
    if (slash < 0) continue;
    const folder = path.slice(0, slash);
    const names = folders.get(folder);
    if (names === undefined) folders.set(folder, [path.slice(slash + 1)]);
    else names.push(path.slice(slash + 1));
  }
  return folders;
}

export function fileExists(tree: FileTree, path: string): boolean {
  return mapGet(tree, path) !== undefined;
}

/** Returns a file's data without its preallocated zeros, or null if it does not exist. */
export function readFile(tree: FileTree, path: string): Uint8Array | null {
  const file = mapGet(tree, path);
  return file === undefined ? null : contentOfFile(file);
}

export function contentOfFile(file: FileImage): Uint8Array {
  const extents = arrayToList(file.extents);
  const only = extents[0];
  return extents.length === 1 && only !== undefined ? only : concatBytes(extents);
}

/** Appends at dataEnd; creates the file if needed. */
export function appendToFile(tree: FileTree, path: string, bytes: Uint8Array): FileTree {
  return mapSet(tree, path, appendedFile(mapGet(tree, path) ?? EMPTY_FILE, bytes));
}

/** Returns the file with `bytes` appended to its data. */
export function appendedFile(file: FileImage, bytes: Uint8Array, modifiedMs: EpochMs = file.modifiedMs): FileImage {
  const dataEnd = file.dataEnd + bytes.length;
  const extents = bytes.length === 0 ? file.extents : arrayPush(file.extents, bytes);
  return {
    sizeBytes: Math.max(file.sizeBytes, dataEnd),
    dataEnd,
    extents,
    generation: file.generation,
    origin: file.origin,
    modifiedMs,
  };
}

export function withGeneration(file: FileImage, generation: number): FileImage {
  return {
    sizeBytes: file.sizeBytes,
    dataEnd: file.dataEnd,
    extents: file.extents,
    generation,
    origin: file.origin,
    modifiedMs: file.modifiedMs,
  };
}

export function withModifiedTime(file: FileImage, modifiedMs: EpochMs): FileImage {
  return {
    sizeBytes: file.sizeBytes,
    dataEnd: file.dataEnd,
    extents: file.extents,
    generation: file.generation,
    origin: file.origin,
    modifiedMs,
  };
}

/** Replaces a file's contents with `bytes`. */
export function replaceFile(tree: FileTree, path: string, bytes: Uint8Array): FileTree {
  return mapSet(tree, path, replacedFile(mapGet(tree, path) ?? EMPTY_FILE, bytes));
}

export function replacedFile({ generation, modifiedMs }: FileImage, bytes: Uint8Array): FileImage {
  return {
    sizeBytes: bytes.length,
    dataEnd: bytes.length,
    extents: arrayFrom([bytes]),
    generation: generation + 1,
    origin: null,
    modifiedMs,
  };
}

/** Truncates a file or extends it with zeros, creating it if needed. */
export function resizeFile(tree: FileTree, path: string, sizeBytes: number): FileTree {
  return mapSet(tree, path, resizedFile(mapGet(tree, path) ?? EMPTY_FILE, sizeBytes));
}

export function resizedFile(file: FileImage, sizeBytes: number): FileImage {
  assert(sizeBytes >= 0, 'a file size of 0 or more');
  const { dataEnd, extents, generation, origin, modifiedMs } = file;
  return sizeBytes >= dataEnd
    ? { sizeBytes, dataEnd, extents, generation, origin, modifiedMs }
    : truncatedFile(file, sizeBytes);
}

/** Returns the file truncated to `sizeBytes`. */
export function truncatedFile(file: FileImage, sizeBytes: number): FileImage {
  const retained: Uint8Array[] = [];
  let left = sizeBytes;
  for (const extent of arrayToList(file.extents)) {
    if (left <= 0) break;
    retained.push(extent.length <= left ? extent : extent.subarray(0, left));
    left -= extent.length;
  }
  const { generation, origin, modifiedMs } = file;
  return {
    sizeBytes,
    dataEnd: Math.min(sizeBytes, file.dataEnd),
    extents: arrayFrom(retained),
    generation: generation + 1,
    origin,
    modifiedMs,
  };
}

/** An overwrite of existing bytes within a file's data. */
export interface WriteInPlace {
  readonly position: number;
  readonly bytes: Uint8Array;
}

export function writeIntoFile(tree: FileTree, path: string, write: WriteInPlace): FileTree {
  return mapSet(tree, path, overwrittenFile(mapGet(tree, path) ?? EMPTY_FILE, write));
}

/**
 * Overwrites bytes in place. The data after them is merged into one extent, so that sequential overwrites, as in an
 * index, stay cheap.
 */
export function overwrittenFile(file: FileImage, { position, bytes }: WriteInPlace): FileImage {
  const end = position + bytes.length;
  assert(position >= 0 && end <= file.dataEnd, `a write within ${file.dataEnd} bytes, got [${position}, ${end})`);
  const tail: Uint8Array[] = [];
  let index = file.extents.length;
  let start = file.dataEnd;
  while (start > position) {
    index -= 1;
    const extent = extentAt(file, index);
    start -= extent.length;
    if (start + extent.length > end) tail.push(extent.subarray(Math.max(0, end - start)));
  }
  let extents = arrayTruncate(file.extents, index);
  if (start < position) extents = arrayPush(extents, extentAt(file, index).subarray(0, position - start));
  extents = arrayPush(extents, bytes);
  const [only] = tail;
  if (only !== undefined) extents = arrayPush(extents, tail.length === 1 ? only : concatBytes(tail.reverse()));
  const origin = { generation: file.generation, sharedBytes: position };
  return {
    sizeBytes: file.sizeBytes,
    dataEnd: file.dataEnd,
    extents,
    generation: file.generation + 1,
    origin,
    modifiedMs: file.modifiedMs,
  };
}

function extentAt(file: FileImage, index: number): Uint8Array {
  return required(arrayGet(file.extents, index), 'an extent within the file');
}

/** Sets when a file was last modified. */
export function touchFile(tree: FileTree, path: string, modifiedMs: EpochMs): FileTree {
  const file = mapGet(tree, path);
  return file === undefined ? tree : mapSet(tree, path, withModifiedTime(file, modifiedMs));
}

/** Renames a file, or a folder and its contents. */
export function renameFile(tree: FileTree, from: string, to: string): FileTree {
  const file = mapGet(tree, from);
  if (file !== undefined) return mapSet(mapDelete(tree, from), to, file);
  return filesInFolder(tree, from).reduce((left, path) => renameFile(left, path, to + path.slice(from.length)), tree);
}

/** Deletes a file, or a folder and its contents. */
export function deleteFile(tree: FileTree, path: string): FileTree {
  return fileExists(tree, path) ? mapDelete(tree, path) : filesInFolder(tree, path).reduce(mapDelete, tree);
}

/** Returns the sorted paths of all files under a folder. A folder exists only as a prefix of file paths. */
export function filesInFolder(tree: FileTree, folder: string): readonly string[] {
  return listPaths(tree, `${folder}/`);
}
