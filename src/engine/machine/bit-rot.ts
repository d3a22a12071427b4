import { withFlippedBits } from '../kernel/bytes.ts';
import { truncatedFile, withGeneration, type FileImage } from '../kernel/files.ts';
import { arrayFrom, arrayToList } from '../kernel/persistent-array.ts';
import { mapDelete, mapEntries, mapGet, mapSet } from '../kernel/persistent-map.ts';
import type { DiskEffect, FlippedBit } from '../kernel/system.ts';
import type { DiskFaults, DiskState } from './contract.ts';
import { PAGE_BYTES } from './page-ranges.ts';

/** Returns the end of a page's data if it is durable and clean, and otherwise null. */
export function corruptibleEnd(disk: DiskState, path: string, page: number): number | null {
  const cached = mapGet(disk.cache, path);
  const stored = mapGet(disk.device, path);
  if (cached === undefined || stored === undefined || stored.generation !== cached.generation) return null;
  const end = Math.min((page + 1) * PAGE_BYTES, cached.dataEnd);
  return page * PAGE_BYTES < end && end <= stored.dataEnd ? end : null;
}

/** Returns the file with one bit flipped. */
export function withFlippedBit(file: FileImage, bit: FlippedBit): FileImage {
  const extents = arrayFrom(withFlippedBits(arrayToList(file.extents), 0, [bit]));
  return {
    sizeBytes: file.sizeBytes,
    dataEnd: file.dataEnd,
    extents,
    generation: file.generation,
    origin: file.origin,
    modifiedMs: file.modifiedMs,
  };
}

/** Returns the image that a flush makes durable, including any bit that flipped after the flush began. */
export function imageWithRot(disk: DiskState, path: string, image: FileImage): FileImage {
  const current = mapGet(disk.cache, path);
  if (
    disk.faults === null ||
    current === undefined ||
    current.generation <= image.generation ||
    mapGet(disk.faults.rot, path) === undefined
  )
    return image;
  return image.dataEnd > current.dataEnd
    ? image
    : withGeneration(truncatedFile(current, image.dataEnd), current.generation);
}

/** Returns the flipped bits after an operation. They move or disappear with their bytes. */
export function rotAfter(rot: DiskFaults['rot'], effect: DiskEffect): DiskFaults['rot'] {
  if (rot.size === 0) return rot;
  switch (effect.type) {
    case 'replace':
    case 'delete':
      return mapDelete(rot, effect.path);
    case 'write': {
      const end = effect.position + effect.bytes.length;
      return withBits(rot, effect.path, (bit) => bit.position < effect.position || bit.position >= end);
    }
    case 'resize':
      return withBits(rot, effect.path, (bit) => bit.position < effect.sizeBytes);
    case 'rename': {
      const moved = mapGet(rot, effect.from);
      const without = mapDelete(mapDelete(rot, effect.from), effect.to);
      return moved === undefined ? without : mapSet(without, effect.to, moved);
    }
    case 'append':
    case 'utimes':
    case 'flush':
    case 'read':
      return rot;
  }
}

function withBits(rot: DiskFaults['rot'], path: string, keeps: (bit: FlippedBit) => boolean): DiskFaults['rot'] {
  const retained = (mapGet(rot, path) ?? []).filter(keeps);
  return retained.length === 0 ? mapDelete(rot, path) : mapSet(rot, path, retained);
}

/** Removes the flipped bits in bytes that did not survive the power loss. */
export function rotAfterPowerLoss(rot: DiskFaults['rot'], after: DiskState): DiskFaults['rot'] {
  let retained = rot;
  for (const [path, bits] of mapEntries(rot)) {
    const left = bits.filter((bit) => bit.position < (mapGet(after.device, path)?.dataEnd ?? 0));
    retained = left.length === 0 ? mapDelete(retained, path) : mapSet(retained, path, left);
  }
  return retained;
}
