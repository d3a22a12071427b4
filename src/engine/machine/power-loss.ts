import { assert } from '../kernel/assert.ts';
import { truncatedFile, withGeneration, type FileTree } from '../kernel/files.ts';
import { assignFields } from '../kernel/mutable.ts';
import { arrayToList } from '../kernel/persistent-array.ts';
import { mapEntries, mapGet, mapKeys } from '../kernel/persistent-map.ts';
import { allCold } from './cold-pages.ts';
import type { JournalEntry } from './contract.ts';
import { commitEntries, writeDevice } from './device.ts';
import { faultsAfterPowerLoss } from './disk-faults.ts';
import { changeDisk, copyDisk, emptyDisk, missingBytes } from './disk-state.ts';
import { PAGE_BYTES } from './page-ranges.ts';
import { draw, type Draft } from './draft.ts';

export interface PowerLoss {
  readonly lostBytes: number;
  readonly lostFiles: readonly string[];
  /** The bytes lost from each of those files. */
  readonly lostFileBytes: readonly number[];
  /** The files whose last surviving page is torn. */
  readonly tornFiles: readonly string[];
}

/**
 * Selects the data that survives a power cut. `exactDevice` keeps exactly that device version, as `siteReload` requests.
 * `torn` interrupts write-back in the middle of a page of each dirty file. With neither, the outcome is random and may
 * include torn pages.
 */
export interface PowerCut {
  readonly exactDevice: number | null;
  readonly torn: boolean;
}

/**
 * Simulates power loss and empties the page cache. The device keeps the flushed data, a prefix of the journal and a
 * prefix of each dirty file's pages, of which the last may be torn.
 */
export function losePower(draft: Draft, cut: PowerCut): PowerLoss {
  const before = draft.state.disk.cache;
  const tornFiles: string[] = [];
  if (cut.exactDevice !== null) restoreDeviceVersion(draft, cut.exactDevice);
  else {
    const journal = arrayToList(draft.state.disk.journal);
    let reached = cut.torn
      ? journal.length
      : journal.length === 0
        ? 0
        : draw(draft, 'power-journal') % (journal.length + 1);
    while (isOneRename(journal[reached - 1], journal[reached])) reached += 1;
    commitEntries(draft, journal.slice(0, reached), []);
    const unnamed = new Set(journal.slice(reached).flatMap(nameGivenBy));
    for (const path of mapKeys(draft.state.disk.dirtySinceUs))
      if (!unnamed.has(path) && survive(draft, path, cut.torn)) tornFiles.push(path);
  }
  const { disk } = draft.state;
  const { device } = disk;
  draft.state.disk = assignFields(copyDisk(emptyDisk(device)), {
    flushSequence: disk.flushSequence,
    nextGeneration: disk.nextGeneration,
    writtenBytes: disk.writtenBytes,
    counters: disk.counters,
    recentDevices: [{ flushSequence: disk.flushSequence, step: draft.state.stepCount, atUs: draft.nowUs, device }],
    coldPages: allCold(device),
  });
  changeDisk(draft, { faults: faultsAfterPowerLoss(disk, draft.state.disk) });
  return { ...compareTrees(before, device), tornFiles };
}

/** Returns the name that an entry gives to a file. If the entry is lost, that name still belongs to the earlier file. */
function nameGivenBy(entry: JournalEntry): readonly string[] {
  return entry.op === 'rename' ? [entry.to] : entry.op === 'create' ? [entry.path] : [];
}

/** Returns whether two entries belong to one directory rename, which must survive entirely or not at all. */
function isOneRename(one: JournalEntry | undefined, next: JournalEntry | undefined): boolean {
  if (one?.op !== 'rename' || next?.op !== 'rename') return false;
  return (
    folderOf(one.from) !== folderOf(one.to) &&
    folderOf(one.from) === folderOf(next.from) &&
    folderOf(one.to) === folderOf(next.to)
  );
}

function folderOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/') + 1);
}

/** Restores the device version at a flush sequence. The run cannot continue if that version is no longer kept. */
function restoreDeviceVersion(draft: Draft, flushSequence: number): void {
  const { disk } = draft.state;
  const version = disk.recentDevices.find((recent) => recent.flushSequence === flushSequence);
  assert(
    version !== undefined,
    `the device at flush ${flushSequence} among the latest ${disk.recentDevices.length}, now at ${disk.flushSequence}`,
  );
  changeDisk(draft, { device: version.device, flushSequence });
}

/** Decides how much of a dirty file survives, and returns true if its last page is torn. */
function survive(draft: Draft, path: string, torn: boolean): boolean {
  const { disk } = draft.state;
  const cached = mapGet(disk.cache, path);
  const stored = mapGet(disk.device, path);
  // A file whose name never reached the device cannot survive.
  if (cached === undefined || stored === undefined) return false;
  const roll = draw(draft, 'power-pages');
  if (stored.generation !== cached.generation && stored.dataEnd > 0) {
    if (roll % 2 === 1) writeDevice(draft, path, cached);
    return false;
  }
  const from = stored.generation === cached.generation ? stored.dataEnd : 0;
  const pageCount = Math.ceil((cached.dataEnd - from) / PAGE_BYTES);
  if (pageCount <= 0) return false;
  const pages = torn ? 1 + (roll % pageCount) : roll % (pageCount + 1);
  const reached = Math.min(cached.dataEnd, from + pages * PAGE_BYTES);
  const lastPage = reached - Math.max(from, reached - PAGE_BYTES);
  let tornBytes = 0;
  if (torn) tornBytes = 1 + (draw(draft, 'power-torn') % lastPage);
  else if (pages > 0 && draw(draft, 'power-torn') % 4 === 0) tornBytes = draw(draft, 'power-torn') % PAGE_BYTES;
  const end = Math.max(from, reached - tornBytes);
  if (end <= from) return false;
  writeDevice(draft, path, withGeneration(truncatedFile(cached, end), cached.generation));
  return tornBytes > 0;
}

function compareTrees(before: FileTree, after: FileTree): Omit<PowerLoss, 'tornFiles'> {
  let lostBytes = 0;
  const lostFiles: string[] = [];
  const lostFileBytes: number[] = [];
  for (const [path, file] of mapEntries(before)) {
    const bytes = missingBytes(file, mapGet(after, path));
    if (bytes > 0) {
      lostBytes += bytes;
      lostFiles.push(path);
      lostFileBytes.push(bytes);
    }
  }
  return { lostBytes, lostFiles, lostFileBytes };
}
