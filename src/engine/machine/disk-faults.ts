import { withGeneration } from '../kernel/files.ts';
import { emptyMap, mapGet, mapKeys, mapSet, mapValues } from '../kernel/persistent-map.ts';
import type { DiskEffect } from '../kernel/system.ts';
import { withFlippedBit, rotAfter, rotAfterPowerLoss, corruptibleEnd } from './bit-rot.ts';
import { dropPage } from './cold-pages.ts';
import type { DiskCommand, DiskFaults, DiskState, RottenBit } from './contract.ts';
import { changeDevice } from './device.ts';
import { spaceTaken } from './disk-failures.ts';
import { changeDisk, emptyDisk } from './disk-state.ts';
import { PAGE_BYTES } from './page-ranges.ts';
import { draw, trace, type Draft } from './draft.ts';

const NO_FAULTS: DiskFaults = { freeBytes: null, failedDirs: [], slowFactor: 1, rot: emptyMap() };

/** Injects or clears a disk fault. The world has already validated the command. */
export function onDiskCommand(draft: Draft, command: DiskCommand): void {
  const faults = draft.state.disk.faults ?? NO_FAULTS;
  switch (command.type) {
    case 'fillDisk':
      setFaults(draft, { ...faults, freeBytes: command.freeBytes });
      return trace(
        draft,
        command.freeBytes === null ? { type: 'DiskFreed' } : { type: 'DiskFilled', freeBytes: command.freeBytes },
      );
    case 'failDisk':
      setFaults(draft, {
        ...faults,
        failedDirs: command.fails
          ? [...faults.failedDirs, command.dir]
          : faults.failedDirs.filter((dir) => dir !== command.dir),
      });
      return trace(draft, { type: command.fails ? 'DiskBroken' : 'DiskHealed', dir: command.dir });
    case 'slowDisk':
      setFaults(draft, { ...faults, slowFactor: command.factor });
      return trace(draft, { type: 'DiskSlowed', factor: command.factor });
    case 'corruptPage':
      return corruptPage(draft, command);
  }
}

/** Replaces the disk with an empty one that has no faults. The machine's counters continue. */
export function replaceDisk(draft: Draft): void {
  const lostBytes = usedBytes(draft.state.disk);
  for (const path of mapKeys(draft.state.disk.device)) changeDevice(draft, path, null);
  const { device, flushSequence, nextGeneration, writtenBytes, counters, recentDevices } = draft.state.disk;
  draft.state.disk = emptyDisk(device);
  changeDisk(draft, { flushSequence, nextGeneration, writtenBytes, counters, recentDevices: recentDevices.slice(-1) });
  // As after a power cut, the flushes in progress never complete.
  draw(draft, 'boot');
  trace(draft, { type: 'DiskReplaced', lostBytes });
}

function usedBytes({ cache }: DiskState): number {
  return mapValues(cache).reduce((sum, file) => sum + file.dataEnd, 0);
}

/** Stores the faults, using null if there are none so that a healthy disk has no overhead. */
function setFaults(draft: Draft, faults: DiskFaults): void {
  const none =
    faults.freeBytes === null && faults.failedDirs.length === 0 && faults.slowFactor === 1 && faults.rot.size === 0;
  changeDisk(draft, { faults: none ? null : faults });
}

/** Updates the free space and flipped bits for an operation on a faulty disk. */
export function accountForFaults(draft: Draft, faults: DiskFaults, effect: DiskEffect): void {
  const { disk } = draft.state;
  const freeBytes = faults.freeBytes === null ? null : Math.max(0, faults.freeBytes - spaceTaken(disk, effect));
  setFaults(draft, { ...faults, freeBytes, rot: rotAfter(faults.rot, effect) });
}

/** Frees the space and drops the flipped bits of the data lost in a power cut. */
export function faultsAfterPowerLoss(before: DiskState, after: DiskState): DiskFaults | null {
  const { faults } = before;
  if (faults === null) return null;
  return {
    ...faults,
    rot: rotAfterPowerLoss(faults.rot, after),
    freeBytes: faults.freeBytes === null ? null : faults.freeBytes + usedBytes(before) - usedBytes(after),
  };
}

/** Flips a bit of a durable page and evicts the page from the cache, so that the next read sees it. */
function corruptPage(draft: Draft, command: Extract<DiskCommand, { type: 'corruptPage' }>): void {
  const { disk } = draft.state;
  const { path, page } = command;
  const cached = mapGet(disk.cache, path);
  const stored = mapGet(disk.device, path);
  const end = corruptibleEnd(disk, path, page);
  if (cached === undefined || stored === undefined || end === null) return;
  const start = page * PAGE_BYTES;
  const position =
    command.byte === null ? start + (draw(draft, 'bit-rot') % (end - start)) : Math.min(end - 1, start + command.byte);
  const { status, incarnation } = draft.state.process;
  const readBefore = status === 'running' || status === 'paused';
  const bit: RottenBit = {
    position,
    mask: 1 << (draw(draft, 'bit-rot') & 7),
    incarnation: readBefore ? incarnation : 0,
  };
  const generation = disk.nextGeneration;
  const faults = disk.faults ?? NO_FAULTS;
  changeDisk(draft, {
    cache: mapSet(disk.cache, path, withGeneration(withFlippedBit(cached, bit), generation)),
    nextGeneration: generation + 1,
    faults: { ...faults, rot: mapSet(faults.rot, path, [...(mapGet(faults.rot, path) ?? []), bit]) },
  });
  changeDevice(draft, path, withGeneration(withFlippedBit(stored, bit), generation));
  // The cache and device changed alike, so the dirty count is unchanged.
  changeDisk(draft, { dirtyBytes: disk.dirtyBytes });
  dropPage(draft, path, page);
  trace(draft, { type: 'PageCorrupted', path, page, position });
}
