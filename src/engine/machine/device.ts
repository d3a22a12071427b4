import {
  truncatedFile,
  deleteFile,
  EMPTY_FILE,
  withModifiedTime,
  withGeneration,
  type FileImage,
} from '../kernel/files.ts';
import { arrayToList } from '../kernel/persistent-array.ts';
import { mapDelete, mapGet, mapSet } from '../kernel/persistent-map.ts';
import type { DiskEffect } from '../kernel/system.ts';
import { EVENT_CLASS, type DeviceVersion, type DiskState, type JournalEntry } from './contract.ts';
import { imageWithRot } from './bit-rot.ts';
import { isFailed } from './disk-failures.ts';
import { bootOf, changeDisk, count, missingBytes, slowdownFactor, transferUs, unstoredBytes } from './disk-state.ts';
import { schedule, type Draft } from './draft.ts';
import { journalOf } from './journal.ts';
import { shrinkCache } from './page-cache.ts';

/** The number of device versions kept, which exceeds the device-changing steps in one window of the live host. */
const RECENT_DEVICES = 256;
/** A replaced version is kept only this long, which also exceeds a window, because it holds deleted files in memory. */
const REPLACED_DEVICE_US = 5_000_000;

/** Starts an fsync, which makes the file's current data and name durable once the device completes it. */
export function startFlush(draft: Draft, effect: Extract<DiskEffect, { type: 'flush' }>): void {
  const { disk } = draft.state;
  const image = mapGet(disk.cache, effect.path) ?? null;
  const unflushedBytes = unstoredBytes(disk, effect.path);
  const startsUs = Math.max(draft.nowUs, disk.deviceFreeUs);
  const doneUs =
    startsUs + draft.environment.spec.profile.deviceFlushUs * slowdownFactor(draft) + transferUs(draft, unflushedBytes);
  changeDisk(draft, {
    deviceFreeUs: doneUs,
    flushing: mapSet(disk.flushing, effect.path, (mapGet(disk.flushing, effect.path) ?? 0) + 1),
  });
  const flushWaitUs = effect.isBlocking === true ? doneUs + 1 - Math.max(draft.nowUs, draft.flushedUs) : 0;
  count(draft, { writeBusyUs: doneUs - startsUs, flushWaitUs });
  // The thread continues just after the flush, so that a failure is known before anything is sent.
  if (effect.isBlocking === true) draft.flushedUs = doneUs + 1;
  schedule(draft, {
    atUs: doneUs,
    class: EVENT_CLASS.disk,
    input: {
      type: 'flushDone',
      owner: effect.owner,
      operation: effect.operation,
      path: effect.path,
      image,
      incarnation: draft.state.process.incarnation,
      boot: bootOf(draft),
    },
  });
}

/** Completes a flush by committing the metadata journal and then the file as it was when the flush started. */
export function completeFlush(draft: Draft, path: string, snapshot: FileImage | null): void {
  abandonFlush(draft, path);
  commitJournal(draft);
  if (snapshot === null) return;
  const image = imageWithRot(draft.state.disk, path, snapshot);
  const current = mapGet(draft.state.disk.cache, path);
  // If the path was replaced or renamed in the meantime, the device holds a newer or different file.
  if (current === undefined || current.generation < image.generation) return;
  const onDevice = mapGet(draft.state.disk.device, path);
  if (onDevice !== undefined && isNewer(onDevice, image)) return;
  count(draft, { flushedBytes: missingBytes(image, onDevice) });
  writeDevice(draft, path, image);
}

/** Ends a flush without making anything durable, as after a device failure. */
export function abandonFlush(draft: Draft, path: string): void {
  const { flushing } = draft.state.disk;
  const left = (mapGet(flushing, path) ?? 1) - 1;
  changeDisk(draft, { flushing: left > 0 ? mapSet(flushing, path, left) : mapDelete(flushing, path) });
}

export function isNewer(a: FileImage, b: FileImage): boolean {
  return a.generation > b.generation || (a.generation === b.generation && a.dataEnd > b.dataEnd);
}

/** Writes a file's content to the device under an existing name. */
export function writeDevice(draft: Draft, path: string, image: FileImage): void {
  const before = mapGet(draft.state.disk.device, path);
  const same =
    before !== undefined &&
    before.generation === image.generation &&
    before.dataEnd === image.dataEnd &&
    before.sizeBytes === image.sizeBytes;
  if (!same) changeDevice(draft, path, image);
  markClean(draft, path);
}

function markClean(draft: Draft, path: string): void {
  const { disk } = draft.state;
  const cached = mapGet(disk.cache, path);
  const stored = mapGet(disk.device, path);
  const clean =
    cached === undefined ||
    (stored !== undefined &&
      cached.generation === stored.generation &&
      cached.dataEnd === stored.dataEnd &&
      cached.sizeBytes === stored.sizeBytes);
  // Data written after the flush began stays dirty, counted from now.
  changeDisk(draft, {
    dirtySinceUs: clean ? mapDelete(disk.dirtySinceUs, path) : mapSet(disk.dirtySinceUs, path, draft.nowUs),
  });
  shrinkCache(draft);
}

/** Commits the pending creations, renames, deletions and truncations to the device in order. */
export function commitJournal(draft: Draft): void {
  const { faults } = draft.state.disk;
  const journal = arrayToList(draft.state.disk.journal);
  if (journal.length === 0) return;
  if (faults === null) return commitEntries(draft, journal, []);
  const isStuck = (entry: JournalEntry): boolean => isFailed(faults, entry.op === 'rename' ? entry.to : entry.path);
  commitEntries(
    draft,
    journal.filter((entry) => !isStuck(entry)),
    journal.filter(isStuck),
  );
}

/** Commits some journal entries and keeps those that wait for a failed device. */
export function commitEntries(draft: Draft, entries: readonly JournalEntry[], waiting: readonly JournalEntry[]): void {
  const { disk } = draft.state;
  // Remove the entries first, so that the device alone determines what is stored.
  changeDisk(draft, journalOf(waiting));
  for (const entry of entries) commitEntry(draft, entry);
  // The dirty count already assumed that the journal was committed, so it does not change.
  changeDisk(draft, { dirtyBytes: disk.dirtyBytes });
}

function commitEntry(draft: Draft, entry: JournalEntry): void {
  const { disk } = draft.state;
  switch (entry.op) {
    case 'create':
      if (mapGet(disk.device, entry.path) === undefined)
        changeDevice(draft, entry.path, withModifiedTime(EMPTY_FILE, entry.modifiedMs));
      return;
    case 'delete':
      if (mapGet(disk.device, entry.path) !== undefined) changeDevice(draft, entry.path, null);
      return;
    case 'cut': {
      const stored = mapGet(disk.device, entry.path);
      if (stored === undefined || stored.generation !== entry.from) return;
      changeDevice(
        draft,
        entry.path,
        withModifiedTime(
          withGeneration(truncatedFile(stored, Math.min(entry.sizeBytes, stored.dataEnd)), entry.to),
          entry.modifiedMs,
        ),
      );
      return;
    }
    case 'rename': {
      const moved = entry.image ?? mapGet(disk.device, entry.from);
      if (moved === undefined) return;
      if (mapGet(disk.device, entry.from) !== undefined) changeDevice(draft, entry.from, null);
      changeDevice(draft, entry.to, moved);
      markClean(draft, entry.to);
      return;
    }
  }
}

/**
 * Changes a file on the device, updates the counters and notifies the host. All device changes go through this
 * function.
 */
export function changeDevice(draft: Draft, path: string, after: FileImage | null): void {
  const { disk } = draft.state;
  const before = mapGet(disk.device, path) ?? null;
  const cached = mapGet(disk.cache, path);
  const flushSequence = disk.flushSequence + 1;
  const device = after === null ? deleteFile(disk.device, path) : mapSet(disk.device, path, after);
  changeDisk(draft, {
    device,
    dirtyBytes: disk.dirtyBytes + missingBytes(cached, after ?? undefined) - missingBytes(cached, before ?? undefined),
    flushSequence,
    recentDevices: withVersion(disk, { flushSequence, step: draft.state.stepCount, atUs: draft.nowUs, device }),
  });
  draft.effects.push({ type: 'deviceChanged', path, before, after, flushSequence, flushed: draft.flushing });
}

/** Appends a device version, replacing any from the same step, and drops those that are too old. */
function withVersion({ recentDevices }: DiskState, version: DeviceVersion): readonly DeviceVersion[] {
  const end = recentDevices.at(-1)?.step === version.step ? recentDevices.length - 1 : recentDevices.length;
  let start = Math.max(0, end - (RECENT_DEVICES - 1));
  while (version.atUs - (recentDevices[start + 1] ?? version).atUs > REPLACED_DEVICE_US) start += 1;
  return [...recentDevices.slice(start, end), version];
}
