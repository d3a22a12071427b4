import type { FileImage, FileTree } from '../kernel/files.ts';
import { assignFields, type Mutable } from '../kernel/mutable.ts';
import { emptyArray } from '../kernel/persistent-array.ts';
import { emptyMap, mapGet } from '../kernel/persistent-map.ts';
import type { DiskCounters, DiskState, MachineProfile } from './contract.ts';
import type { Draft } from './draft.ts';

const NO_COUNTERS: DiskCounters = {
  flushedBytes: 0,
  writtenBackBytes: 0,
  cacheReadBytes: 0,
  deviceReadBytes: 0,
  sendfileBytes: 0,
  sequentialReadCount: 0,
  randomReadCount: 0,
  readWaitUs: 0,
  throttledUs: 0,
  flushWaitUs: 0,
  readBusyUs: 0,
  writeBusyUs: 0,
  evictedBytes: 0,
};

export function emptyDisk(files: FileTree): DiskState {
  return {
    cache: files,
    device: files,
    dirtySinceUs: emptyMap(),
    dirtyBytes: 0,
    journal: emptyArray(),
    journalled: emptyMap(),
    folders: null,
    deviceFreeUs: 0,
    nextGeneration: 1,
    flushing: emptyMap(),
    flushSequence: 0,
    recentDevices: [{ flushSequence: 0, step: 0, atUs: 0, device: files }],
    writeBackArmed: false,
    writingBack: [],
    writtenBytes: 0,
    counters: NO_COUNTERS,
    coldPages: { ranges: emptyMap(), readers: emptyMap() },
    cachedRanges: [],
    faults: null,
  };
}

/** Returns a shallow mutable copy. Modify it only before it is shared. */
export function copyDisk(disk: DiskState): Mutable<DiskState> {
  return {
    cache: disk.cache,
    device: disk.device,
    dirtySinceUs: disk.dirtySinceUs,
    dirtyBytes: disk.dirtyBytes,
    journal: disk.journal,
    journalled: disk.journalled,
    folders: disk.folders,
    deviceFreeUs: disk.deviceFreeUs,
    nextGeneration: disk.nextGeneration,
    flushing: disk.flushing,
    flushSequence: disk.flushSequence,
    recentDevices: disk.recentDevices,
    writeBackArmed: disk.writeBackArmed,
    writingBack: disk.writingBack,
    writtenBytes: disk.writtenBytes,
    counters: disk.counters,
    coldPages: disk.coldPages,
    cachedRanges: disk.cachedRanges,
    faults: disk.faults,
  };
}

export function changeDisk(draft: Draft, fields: Partial<DiskState>): void {
  draft.state.disk = assignFields(copyDisk(draft.state.disk), fields);
}

/** Adds the given amounts to the disk counters. */
export function count(draft: Draft, more: Partial<DiskCounters>): void {
  const before = draft.state.disk.counters;
  const disk = copyDisk(draft.state.disk);
  disk.counters = {
    flushedBytes: before.flushedBytes + (more.flushedBytes ?? 0),
    writtenBackBytes: before.writtenBackBytes + (more.writtenBackBytes ?? 0),
    cacheReadBytes: before.cacheReadBytes + (more.cacheReadBytes ?? 0),
    deviceReadBytes: before.deviceReadBytes + (more.deviceReadBytes ?? 0),
    sendfileBytes: before.sendfileBytes + (more.sendfileBytes ?? 0),
    sequentialReadCount: before.sequentialReadCount + (more.sequentialReadCount ?? 0),
    randomReadCount: before.randomReadCount + (more.randomReadCount ?? 0),
    readWaitUs: before.readWaitUs + (more.readWaitUs ?? 0),
    throttledUs: before.throttledUs + (more.throttledUs ?? 0),
    flushWaitUs: before.flushWaitUs + (more.flushWaitUs ?? 0),
    readBusyUs: before.readBusyUs + (more.readBusyUs ?? 0),
    writeBusyUs: before.writeBusyUs + (more.writeBusyUs ?? 0),
    evictedBytes: before.evictedBytes + (more.evictedBytes ?? 0),
  };
  draft.state.disk = disk;
}

/**
 * Returns the number of power cycles, which is the draw count of the `boot` stream. Operations from an earlier boot are
 * ignored.
 */
export function bootOf(draft: Draft): number {
  return mapGet(draft.state.draws, 'boot') ?? 0;
}

/** Identifies a file's content. Files of the same generation differ only in length. */
export interface Content {
  readonly generation: number;
  readonly dataEnd: number;
}

/** Returns the number of bytes in `file` that are not in `stored`. */
export function missingBytes(file: FileImage | undefined, stored: Content | undefined): number {
  return file === undefined ? 0 : file.dataEnd - sharedBytes(file, stored);
}

/** Returns the cached bytes of a file that the device would still lack after committing the journal. */
export function unstoredBytes(disk: DiskState, path: string): number {
  const file = mapGet(disk.cache, path);
  return file === undefined || file.dataEnd === 0 ? 0 : missingBytes(file, storedContent(disk, path));
}

/**
 * Returns the length of the prefix that `file` shares with `stored`. Everything after an in-place write counts as new.
 */
export function sharedBytes(file: FileImage, stored: Content | undefined): number {
  if (stored === undefined) return 0;
  if (stored.generation === file.generation) return Math.min(file.dataEnd, stored.dataEnd);
  if (file.origin === null || file.origin.generation !== stored.generation) return 0;
  return Math.min(file.dataEnd, stored.dataEnd, file.origin.sharedBytes);
}

/**
 * Returns the content that the device will have for `path` after committing the journal. It may currently be under an
 * older name.
 */
export function storedContent(disk: DiskState, path: string): Content | undefined {
  const file = mapGet(disk.journalled, path);
  if (file === undefined) return mapGet(disk.device, path);
  const { source, cuts } = file;
  const stored = typeof source === 'string' ? mapGet(disk.device, source) : (source ?? undefined);
  return stored === undefined ? undefined : contentAfter(stored, cuts);
}

function contentAfter(
  stored: FileImage,
  cuts: readonly { readonly sizeBytes: number; readonly from: number; readonly to: number }[],
): Content {
  let content: Content = stored;
  for (const cut of cuts)
    if (cut.from === content.generation)
      content = { generation: cut.to, dataEnd: Math.min(cut.sizeBytes, content.dataEnd) };
  return content;
}

/**
 * Returns the dirty bytes above which write-back starts immediately: vm.dirty_background_bytes, or its ratio if that is
 * 0.
 */
export function backgroundLimit(profile: MachineProfile): number {
  return profile.dirtyBackgroundBytes > 0
    ? profile.dirtyBackgroundBytes
    : Math.floor((profile.memoryBytes * profile.dirtyBackgroundRatio) / 100);
}

/** Returns the dirty bytes above which writers are throttled: vm.dirty_bytes, or its ratio if that is 0. */
export function throttleLimit(profile: MachineProfile): number {
  return profile.dirtyBytes > 0 ? profile.dirtyBytes : Math.floor((profile.memoryBytes * profile.dirtyRatio) / 100);
}

/** Returns the time that the device takes to transfer the bytes. */
export function transferUs(draft: Draft, sizeBytes: number): number {
  return Math.ceil(
    (sizeBytes * 1_000_000 * slowdownFactor(draft)) / draft.environment.spec.profile.deviceBytesPerSecond,
  );
}

/** Returns the disk's slowdown factor. */
export function slowdownFactor(draft: Draft): number {
  return draft.state.disk.faults?.slowFactor ?? 1;
}
