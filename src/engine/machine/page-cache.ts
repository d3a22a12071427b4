import { mapGet } from '../kernel/persistent-map.ts';
import type { CachedRange, DiskState, PageRange } from './contract.ts';
import { changeDisk, count, sharedBytes, storedContent } from './disk-state.ts';
import type { Draft } from './draft.ts';
import { joined, overlap, PAGE_BYTES, pageCount, without } from './page-ranges.ts';
import { setColdRanges } from './cold-pages.ts';

/** Neighbouring pages share an entry of the LRU list up to this fraction of the cache, which keeps the list short. */
const ENTRIES_PER_CACHE = 32;

/**
 * Makes pages that were read or written the most recently used, and evicts the least recently used clean pages that no
 * longer fit. `Simplified:` there is one LRU list, whereas Linux protects pages that were used twice, and a write to
 * part of an evicted page does not read it first.
 */
export function touchPages(draft: Draft, path: string, pages: PageRange): void {
  const pageCacheBytes = draft.environment.spec.profile.hardware?.pageCacheBytes;
  if (pageCacheBytes === undefined || pages.from >= pages.to) return;
  const { cachedRanges, coldPages } = draft.state.disk;
  const cold = mapGet(coldPages.ranges, path);
  if (cold !== undefined && overlap(cold, pages).length > 0) setColdRanges(draft, path, without(cold, pages));
  const capacity = Math.floor(pageCacheBytes / PAGE_BYTES);
  const used = withUsed(cachedRanges, { path, from: pages.from, to: pages.to }, capacity / ENTRIES_PER_CACHE);
  changeDisk(draft, { cachedRanges: used });
  shrinkCache(draft);
}

/** Evicts the clean pages that do not fit. Dirty pages can overfill the cache, so this also follows a write to the device. */
export function shrinkCache(draft: Draft): void {
  const pageCacheBytes = draft.environment.spec.profile.hardware?.pageCacheBytes;
  if (pageCacheBytes === undefined) return;
  const { cachedRanges } = draft.state.disk;
  const excess = pageCount(cachedRanges) - Math.floor(pageCacheBytes / PAGE_BYTES);
  if (excess > 0) changeDisk(draft, { cachedRanges: evict(draft, cachedRanges, excess) });
}

function withUsed(ranges: readonly CachedRange[], used: CachedRange, maxPages: number): CachedRange[] {
  const { path } = used;
  let { from, to } = used;
  const others: CachedRange[] = [];
  for (const range of ranges) {
    if (range.to < used.from || range.from > used.to || range.path !== path) others.push(range);
    else if (Math.max(to, range.to) - Math.min(from, range.from) <= maxPages) {
      from = Math.min(from, range.from);
      to = Math.max(to, range.to);
    } else for (const rest of without([range], used)) others.push({ path, from: rest.from, to: rest.to });
  }
  others.push({ path, from, to });
  return others;
}

/** Evicts up to `excess` clean pages, and returns the others. Dirty pages stay until write-back has stored them. */
function evict(draft: Draft, ranges: readonly CachedRange[], excess: number): CachedRange[] {
  const retained: CachedRange[] = [];
  let left = excess;
  for (const range of ranges) {
    const { path, from } = range;
    const to = left === 0 ? from : Math.min(range.to, from + left, cleanPageCount(draft.state.disk, path));
    if (to <= from) {
      retained.push(range);
      continue;
    }
    setColdRanges(draft, path, joined(mapGet(draft.state.disk.coldPages.ranges, path) ?? [], { from, to }));
    left -= to - from;
    if (to < range.to) retained.push({ path, from: to, to: range.to });
  }
  if (left < excess) count(draft, { evictedBytes: (excess - left) * PAGE_BYTES });
  return retained;
}

/** Returns the number of pages at the start of a file that are on the device. */
function cleanPageCount(disk: DiskState, path: string): number {
  const file = mapGet(disk.cache, path);
  if (file === undefined) return 0;
  const storedBytes = sharedBytes(file, storedContent(disk, path));
  return storedBytes === file.dataEnd ? Math.ceil(storedBytes / PAGE_BYTES) : Math.floor(storedBytes / PAGE_BYTES);
}

/** Frees a file's cached pages from `dataEnd` on, which no longer belong to it. */
export function trimCached(draft: Draft, path: string, dataEnd: number): void {
  const { cachedRanges } = draft.state.disk;
  if (!cachedRanges.some((range) => range.path === path)) return;
  const endPage = Math.ceil(dataEnd / PAGE_BYTES);
  changeDisk(draft, {
    cachedRanges: cachedRanges
      .map((range) => (range.path === path ? { path, from: range.from, to: Math.min(range.to, endPage) } : range))
      .filter(({ from, to }) => from < to),
  });
}

export function renameCached(draft: Draft, from: string, to: string): void {
  const { cachedRanges } = draft.state.disk;
  if (cachedRanges.length === 0) return;
  changeDisk(draft, {
    cachedRanges: cachedRanges
      .filter(({ path }) => path !== to)
      .map((range) => (range.path === from ? { path: to, from: range.from, to: range.to } : range)),
  });
}
