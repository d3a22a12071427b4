import { mapGet, mapKeys } from '../kernel/persistent-map.ts';
import type { InstantUs } from '../kernel/units.ts';
import type { DiskState, PageRange } from './contract.ts';
import { sharedBytes, storedContent } from './disk-state.ts';

/** Describes how much of a file is durable and how much is only in the page cache. */
export interface FileStatus {
  readonly path: string;
  readonly sizeBytes: number;
  /** The end of the data. The rest up to `sizeBytes` is preallocated and reads as zeros. */
  readonly dataEnd: number;
  /** The length of the prefix that is durable, which equals `dataEnd` for a clean file. */
  readonly onDeviceUpTo: number;
  /** Whether the name or size is not yet on the device. */
  readonly journalOnly: boolean;
  /** The time at which the file became dirty, or null if it is clean. */
  readonly dirtySinceUs: InstantUs | null;
  /** Whether a flush or write-back is in progress. */
  readonly flushing: boolean;
  /** The pages that are not cached because they were evicted, or have not been read since boot. */
  readonly coldPages: readonly PageRange[];
  /** Changes whenever the content does. */
  readonly version: string;
}

const NONE_COLD: readonly PageRange[] = [];

/** Returns a file's status, or null if it does not exist. */
export function fileStatus(disk: DiskState, path: string): FileStatus | null {
  const file = mapGet(disk.cache, path);
  if (file === undefined) return null;
  const stored = mapGet(disk.device, path);
  // A rename or truncation pending in the journal does not make data dirty.
  const onDeviceUpTo = sharedBytes(file, storedContent(disk, path));
  return {
    path,
    sizeBytes: file.sizeBytes,
    dataEnd: file.dataEnd,
    onDeviceUpTo,
    journalOnly: stored === undefined || stored.sizeBytes !== file.sizeBytes,
    dirtySinceUs: mapGet(disk.dirtySinceUs, path) ?? null,
    flushing: (mapGet(disk.flushing, path) ?? 0) > 0 || disk.writingBack.some((one) => one.path === path),
    coldPages: mapGet(disk.coldPages.ranges, path) ?? NONE_COLD,
    version: `${file.generation}.${file.dataEnd}.${file.sizeBytes}`,
  };
}

/** Returns the status of every file, sorted by path. */
export function allFileStatuses(disk: DiskState): readonly FileStatus[] {
  return mapKeys(disk.cache).flatMap((path) => fileStatus(disk, path) ?? []);
}
