import { EMPTY_BYTES } from '../../engine/kernel/bytes.ts';
import { readFile, type FileImage, type FileTree } from '../../engine/kernel/files.ts';
import { arrayFrom, emptyArray } from '../../engine/kernel/persistent-array.ts';
import { emptyMap, mapEntries, mapSet } from '../../engine/kernel/persistent-map.ts';
import type { DiskState } from '../../engine/machine/contract.ts';
import { StorageError, type DeviceImage } from './contract.ts';

/**
 * The hash of each file's data by path. It verifies the stored device when the content is no longer held in the
 * machine's state.
 */
export type ContentHashes = Readonly<Record<string, number>>;

/**
 * Strips the file content from a powered-off machine's disk, leaving sizes and generations. The bytes remain in the
 * device store, and the page cache equals the device.
 */
export function withoutContent(disk: DiskState): { readonly disk: DiskState; readonly hashes: ContentHashes } {
  const hashes: Record<string, number> = {};
  for (const [path] of mapEntries(disk.device)) hashes[path] = contentHash(readFile(disk.device, path) ?? EMPTY_BYTES);
  const outline = mapFiles(disk.device, (_path, file) => ({ ...file, extents: emptyArray() }));
  return { disk: onDevice(disk, outline), hashes };
}

/**
 * Restores a disk's content from the stored image. Throws a `StorageError` of kind `corrupt` if it does not match the
 * hashes.
 */
export function withContent(disk: DiskState, hashes: ContentHashes, image: DeviceImage): DiskState {
  if (image.flushSequence !== disk.flushSequence)
    throw corrupt(`it is at flush ${image.flushSequence}, the machine left it at ${disk.flushSequence}`);
  if (image.files.length !== disk.device.size)
    throw corrupt(`it has ${image.files.length} files, the machine left ${disk.device.size}`);
  const stored = new Map(image.files.map((file) => [file.path, file]));
  const whole = mapFiles(disk.device, (path, file) => {
    const found = stored.get(path);
    if (found === undefined) throw corrupt(`${path} is missing`);
    if (
      found.sizeBytes !== file.sizeBytes ||
      found.bytes.length !== file.dataEnd ||
      contentHash(found.bytes) !== hashes[path]
    )
      throw corrupt(`the content of ${path} differs`);
    return { ...file, extents: found.bytes.length === 0 ? emptyArray() : arrayFrom([found.bytes]) };
  });
  return onDevice(disk, whole);
}

function onDevice(disk: DiskState, device: FileTree): DiskState {
  return {
    ...disk,
    cache: device,
    device,
    recentDevices: [{ flushSequence: disk.flushSequence, step: 0, atUs: 0, device }],
  };
}

function mapFiles(tree: FileTree, change: (path: string, file: FileImage) => FileImage): FileTree {
  let changed: FileTree = emptyMap();
  for (const [path, file] of mapEntries(tree)) changed = mapSet(changed, path, change(path, file));
  return changed;
}

/** Returns the FNV-1a hash of the bytes. */
function contentHash(bytes: Uint8Array): number {
  let hash = 0x811c9dc5 | 0;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash;
}

function corrupt(what: string): StorageError {
  return new StorageError({
    kind: 'corrupt',
    message: `The stored disk does not match the machine’s last state: ${what}.`,
  });
}
