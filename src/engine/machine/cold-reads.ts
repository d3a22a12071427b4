import { mapDelete, mapGet, mapSet } from '../kernel/persistent-map.ts';
import type { ReadEffect } from '../kernel/system.ts';
import type { MachineProfile, PageRange, Reader } from './contract.ts';
import { changeDisk, count, slowdownFactor, transferUs } from './disk-state.ts';
import { overlap, PAGE_BYTES, pageCount, pagesOf, without } from './page-ranges.ts';
import type { Draft } from './draft.ts';
import { touchPages } from './page-cache.ts';
import { msToUs } from '../kernel/units.ts';

const NEW_READER: Reader = { nextPage: -1, windowPages: 0 };
/** The initial read-ahead in pages. It doubles on sequential reads, up to `read_ahead_kb`. */
const FIRST_WINDOW_PAGES = 4;

/**
 * Reads a range and loads its uncached pages. Later sends in this step wait for the load, except for reads at startup.
 */
export function readPages(draft: Draft, effect: ReadEffect): void {
  const { disk } = draft.state;
  const cold = disk.coldPages.ranges.size === 0 ? undefined : mapGet(disk.coldPages.ranges, effect.path);
  const sendfileBytes = effect.by === 'sendfile' ? effect.sizeBytes : 0;
  if (cold === undefined) count(draft, { cacheReadBytes: effect.sizeBytes, sendfileBytes });
  else readColdPages(draft, cold, effect);
  if (draft.environment.spec.profile.hardware !== null) touchPages(draft, effect.path, pagesOf(effect));
}

function readColdPages(draft: Draft, cold: readonly PageRange[], effect: ReadEffect): void {
  const { deviceFreeUs } = draft.state.disk;
  const fetched = fetchRange(draft, cold, effect);
  for (const pages of fetched.loaded) touchPages(draft, effect.path, pages);
  if (effect.by === 'start') changeDisk(draft, { deviceFreeUs });
  const deviceReadBytes = Math.min(effect.sizeBytes, fetched.neededPages * PAGE_BYTES);
  count(draft, {
    cacheReadBytes: effect.sizeBytes - deviceReadBytes,
    deviceReadBytes,
    sendfileBytes: effect.by === 'sendfile' ? effect.sizeBytes : 0,
    readBusyUs: effect.by === 'start' ? 0 : fetched.busyUs,
    sequentialReadCount: fetched.sequentialCount,
    randomReadCount: fetched.randomCount,
    readWaitUs: effect.by === 'start' ? 0 : fetched.waitUs,
  });
  if (effect.by !== 'start') draft.stallUs = Math.max(draft.stallUs, fetched.waitUs);
  if (effect.by === 'read') draft.blockedUs = Math.max(draft.blockedUs, fetched.waitUs);
}

interface Fetched {
  /** The number of requested pages that were not in the cache. */
  readonly neededPages: number;
  readonly sequentialCount: number;
  readonly randomCount: number;
  readonly busyUs: number;
  readonly waitUs: number;
  /** The pages that were loaded, with the read-ahead. */
  readonly loaded: readonly PageRange[];
}

/** Loads a range's uncached pages, plus read-ahead, into the cache. */
function fetchRange(draft: Draft, cold: readonly PageRange[], effect: ReadEffect): Fetched {
  const { disk } = draft.state;
  const { profile } = draft.environment.spec;
  const missing = overlap(cold, pagesOf(effect));
  if (missing.length === 0)
    return { neededPages: 0, sequentialCount: 0, randomCount: 0, busyUs: 0, waitUs: 0, loaded: [] };
  let reader = mapGet(disk.coldPages.readers, effect.path) ?? NEW_READER;
  let left = cold;
  const loaded: PageRange[] = [];
  let busyUs = 0;
  let neededPages = 0;
  let sequentialCount = 0;
  for (const { from, to } of missing) {
    const sequential = reader.nextPage === from;
    const max = Math.max(1, Math.floor((profile.readAheadKb * 1024) / PAGE_BYTES));
    const windowPages = Math.min(max, sequential ? reader.windowPages * 2 : FIRST_WINDOW_PAGES);
    const ahead: PageRange = { from, to: to + windowPages };
    const uncached = overlap(left, ahead);
    loaded.push(...uncached);
    left = without(left, ahead);
    reader = { nextPage: ahead.to, windowPages };
    neededPages += to - from;
    if (sequential) sequentialCount += 1;
    busyUs += seekUs(profile, sequential ? 'sequential' : 'random') * slowdownFactor(draft);
    busyUs += transferUs(draft, pageCount(uncached) * PAGE_BYTES);
  }
  const doneUs = Math.max(draft.nowUs, disk.deviceFreeUs) + busyUs;
  const { ranges, readers } = disk.coldPages;
  const warm = left.length === 0;
  changeDisk(draft, {
    deviceFreeUs: doneUs,
    coldPages: {
      ranges: warm ? mapDelete(ranges, effect.path) : mapSet(ranges, effect.path, left),
      readers: warm ? mapDelete(readers, effect.path) : mapSet(readers, effect.path, reader),
    },
  });
  return {
    neededPages,
    sequentialCount,
    randomCount: missing.length - sequentialCount,
    busyUs,
    waitUs: doneUs - draft.nowUs,
    loaded,
  };
}

/** Returns a read's seek time. With `diskSeekMs`, every read pays it, as on a disk that is busy with other files. */
function seekUs({ hardware, deviceSeekUs }: MachineProfile, access: 'sequential' | 'random'): number {
  if (hardware?.diskSeekMs !== undefined) return msToUs(hardware.diskSeekMs);
  return access === 'sequential' ? 0 : deviceSeekUs;
}
