import {
  EMPTY_FILE,
  deleteFile,
  fileExists,
  appendedFile,
  withModifiedTime,
  renameFile,
  replacedFile,
  resizedFile,
  touchFile,
  withGeneration,
  overwrittenFile,
  type FileImage,
} from '../kernel/files.ts';
import { arrayGet } from '../kernel/persistent-array.ts';
import { mapDelete, mapGet, mapKeys, mapSet } from '../kernel/persistent-map.ts';
import type { DiskEffect } from '../kernel/system.ts';
import { renameCold, trimCold } from './cold-pages.ts';
import { readPages } from './cold-reads.ts';
import { renameCached, trimCached, touchPages } from './page-cache.ts';
import { pagesOf } from './page-ranges.ts';
import type { DiskFaults, JournalEntry } from './contract.ts';
import { startFlush } from './device.ts';
import { changeDisk, copyDisk, storedContent, unstoredBytes } from './disk-state.ts';
import { firstFailure } from './disk-failures.ts';
import { accountForFaults } from './disk-faults.ts';
import { clockMs, trace, type Draft } from './draft.ts';
import { armWriteBack, applyDirtyLimits } from './write-back.ts';
import { addJournalEntry, indexFolders } from './journal.ts';

/** Performs a disk operation on the page cache. A flush also occupies the device and completes later. */
export function performDiskEffect(draft: Draft, effect: DiskEffect): void {
  const { disk } = draft.state;
  if (effect.type === 'rename' && !fileExists(disk.cache, effect.from))
    return renameFolder(draft, effect.from, effect.to);
  if (effect.type === 'delete' && !fileExists(disk.cache, effect.path)) return deleteFolder(draft, effect.path);
  if (disk.faults !== null && !isAllowed(draft, disk.faults, effect)) return;
  switch (effect.type) {
    case 'append':
      return appendToCache(draft, effect.path, effect.bytes);
    case 'write':
      return writeInPlace(draft, effect);
    case 'replace':
      return writeCache(
        draft,
        effect.path,
        replacedFile(cachedFile(draft, effect.path), effect.bytes),
        effect.bytes.length,
      );
    case 'resize':
      return writeCache(draft, effect.path, resizedFile(cachedFile(draft, effect.path), effect.sizeBytes), 0);
    case 'rename':
      return renameInCache(draft, effect.from, effect.to);
    case 'delete':
      return deleteInCache(draft, effect.path);
    case 'utimes':
      return changeDisk(draft, { cache: touchFile(disk.cache, effect.path, effect.modifiedMs) });
    case 'flush':
      return startFlush(draft, effect);
    case 'read':
      return readPages(draft, effect);
  }
}

function cachedFile(draft: Draft, path: string): FileImage {
  return mapGet(draft.state.disk.cache, path) ?? EMPTY_FILE;
}

/** Renames a directory atomically, so the journal never has its files under both names (`isOneRename`). */
function renameFolder(draft: Draft, from: string, to: string): void {
  for (const path of pathsUnder(draft, from))
    performDiskEffect(draft, { type: 'rename', from: path, to: to + path.slice(from.length) });
}

function deleteFolder(draft: Draft, folder: string): void {
  for (const path of pathsUnder(draft, folder)) performDiskEffect(draft, { type: 'delete', path });
}

/** Returns the sorted paths of the files under a folder, in a time that does not depend on the other folders. */
function pathsUnder(draft: Draft, folder: string): readonly string[] {
  const { disk } = draft.state;
  const folders = disk.folders ?? indexFolders(disk.cache);
  if (disk.folders === null) changeDisk(draft, { folders });
  const paths = mapGet(folders, folder);
  return paths === undefined ? [] : mapKeys(paths);
}

/** Returns whether a faulty disk allows the operation, and accounts for its space if it does. */
function isAllowed(draft: Draft, faults: DiskFaults, effect: DiskEffect): boolean {
  const failure = firstFailure(draft.state.disk, [effect]);
  if (failure === null) {
    accountForFaults(draft, faults, effect);
    return true;
  }
  trace(draft, { type: 'DiskFailed', path: failure.path, error: failure.error });
  return false;
}

/** Appends to a file. This is the fast path, because an existing file's name and earlier content do not change. */
function appendToCache(draft: Draft, path: string, bytes: Uint8Array): void {
  const { disk } = draft.state;
  const file = mapGet(disk.cache, path);
  if (file === undefined) return writeCache(draft, path, appendedFile(EMPTY_FILE, bytes), bytes.length);
  const next = copyDisk(disk);
  next.cache = mapSet(disk.cache, path, appendedFile(file, bytes, clockMs(draft)));
  next.dirtyBytes = disk.dirtyBytes + bytes.length;
  next.writtenBytes = disk.writtenBytes + bytes.length;
  if (mapGet(disk.dirtySinceUs, path) === undefined) next.dirtySinceUs = mapSet(disk.dirtySinceUs, path, draft.nowUs);
  draft.state.disk = next;
  if (draft.environment.spec.profile.hardware !== null)
    touchPages(draft, path, pagesOf({ position: file.dataEnd, sizeBytes: bytes.length }));
  armWriteBack(draft);
  applyDirtyLimits(draft);
}

/** Overwrites bytes, loading their page first if it is not cached. The durable data before the position stays valid. */
function writeInPlace(draft: Draft, effect: Extract<DiskEffect, { type: 'write' }>): void {
  const { path, position, bytes } = effect;
  if (draft.state.disk.coldPages.ranges.size > 0)
    readPages(draft, { type: 'read', path, position, sizeBytes: bytes.length, by: 'read' });
  const { disk } = draft.state;
  const origin = mapGet(disk.cache, path)?.origin ?? null;
  const written = overwrittenFile(cachedFile(draft, path), effect);
  // If an earlier overwrite has not reached the device, the device still has the content from before both.
  const isStored = origin !== null && storedContent(disk, path)?.generation === origin.generation;
  const sharedWithStored = isStored
    ? { generation: origin.generation, sharedBytes: Math.min(origin.sharedBytes, position) }
    : null;
  writeCache(
    draft,
    path,
    sharedWithStored === null ? written : { ...written, origin: sharedWithStored },
    bytes.length,
    position,
  );
}

function writeCache(draft: Draft, path: string, written: FileImage, writtenBytes: number, position = 0): void {
  const { disk } = draft.state;
  const before = mapGet(disk.cache, path);
  const isNewContent = before === undefined || before.generation !== written.generation;
  let after = isNewContent ? withGeneration(written, disk.nextGeneration) : written;
  if (isNewContent || before.sizeBytes !== after.sizeBytes) after = withModifiedTime(after, clockMs(draft));
  const entry = journalEntryOf(path, before, after);
  const next = copyDisk(disk);
  next.cache = mapSet(disk.cache, path, after);
  if (isNewContent) next.nextGeneration += 1;
  next.writtenBytes += writtenBytes;
  if (mapGet(disk.dirtySinceUs, path) === undefined) next.dirtySinceUs = mapSet(disk.dirtySinceUs, path, draft.nowUs);
  if (entry !== null) addJournalEntry(next, entry);
  next.dirtyBytes += unstoredBytes(next, path) - unstoredBytes(disk, path);
  draft.state.disk = next;
  if (before !== undefined && after.generation !== before.generation)
    trimPages(draft, path, entry?.op === 'cut' ? entry.sizeBytes : isOverwrite(before, after) ? after.dataEnd : 0);
  if (writtenBytes > 0) touchPages(draft, path, pagesOf({ position, sizeBytes: writtenBytes }));
  armWriteBack(draft);
  applyDirtyLimits(draft);
}

function trimPages(draft: Draft, path: string, dataEnd: number): void {
  trimCold(draft, path, dataEnd);
  trimCached(draft, path, dataEnd);
}

/** Returns whether the change was an in-place write rather than a full replacement. */
function isOverwrite(before: FileImage, after: FileImage): boolean {
  return after.origin !== null && after.origin !== before.origin;
}

/** Returns the journal entry for a write that creates or truncates a file, or null. */
function journalEntryOf(path: string, before: FileImage | undefined, after: FileImage): JournalEntry | null {
  if (before === undefined) return { op: 'create', path, modifiedMs: after.modifiedMs };
  const cut = after.dataEnd < before.dataEnd && after.generation !== before.generation && isTruncationOf(after, before);
  return cut
    ? {
        op: 'cut',
        path,
        sizeBytes: after.dataEnd,
        from: before.generation,
        to: after.generation,
        modifiedMs: after.modifiedMs,
      }
    : null;
}

/** Returns whether `after` is a truncation of `before`, judging by their shared extents. */
function isTruncationOf(after: FileImage, before: FileImage): boolean {
  const first = arrayGet(after.extents, 0);
  const original = arrayGet(before.extents, 0);
  return first === undefined
    ? after.dataEnd === 0
    : original !== undefined && first.buffer === original.buffer && first.byteOffset === original.byteOffset;
}

function renameInCache(draft: Draft, from: string, to: string): void {
  const { disk } = draft.state;
  const moved = mapGet(disk.cache, from);
  if (moved === undefined) return;
  const image = (mapGet(disk.flushing, from) ?? 0) > 0 ? moved : null;
  const since = mapGet(disk.dirtySinceUs, from);
  let dirtySinceUs = mapDelete(mapDelete(disk.dirtySinceUs, from), to);
  if (since !== undefined) dirtySinceUs = mapSet(dirtySinceUs, to, since);
  const missing = unstoredBytes(disk, from) + unstoredBytes(disk, to);
  const next = copyDisk(disk);
  next.cache = renameFile(disk.cache, from, to);
  next.dirtySinceUs = dirtySinceUs;
  addJournalEntry(next, { op: 'rename', from, to, image });
  next.dirtyBytes += unstoredBytes(next, to) - missing;
  draft.state.disk = next;
  renameCold(draft, from, to);
  renameCached(draft, from, to);
  armWriteBack(draft);
}

function deleteInCache(draft: Draft, path: string): void {
  const { disk } = draft.state;
  if (mapGet(disk.cache, path) === undefined) return;
  const next = copyDisk(disk);
  next.dirtyBytes -= unstoredBytes(disk, path);
  next.cache = deleteFile(disk.cache, path);
  next.dirtySinceUs = mapDelete(disk.dirtySinceUs, path);
  addJournalEntry(next, { op: 'delete', path });
  draft.state.disk = next;
  trimPages(draft, path, 0);
  armWriteBack(draft);
}
