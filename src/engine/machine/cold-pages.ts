import type { FileTree } from '../kernel/files.ts';
import { emptyMap, mapDelete, mapEntries, mapGet, mapSet } from '../kernel/persistent-map.ts';
import type { ColdPages, PageRange } from './contract.ts';
import { changeDisk } from './disk-state.ts';
import type { Draft } from './draft.ts';
import { joined, overlap, PAGE_BYTES } from './page-ranges.ts';

/** Marks every page of every file as uncached, as after a power cut. */
export function allCold(device: FileTree): ColdPages {
  let ranges: ColdPages['ranges'] = emptyMap();
  for (const [path, file] of mapEntries(device))
    if (file.dataEnd > 0) ranges = mapSet(ranges, path, [{ from: 0, to: Math.ceil(file.dataEnd / PAGE_BYTES) }]);
  return { ranges, readers: emptyMap() };
}

/** Evicts one page from the cache. */
export function dropPage(draft: Draft, path: string, page: number): void {
  const cold = mapGet(draft.state.disk.coldPages.ranges, path) ?? [];
  setColdRanges(draft, path, joined(cold, { from: page, to: page + 1 }));
}

/** Stops tracking the pages from `dataEnd` on, which no longer belong to the file. */
export function trimCold(draft: Draft, path: string, dataEnd: number): void {
  const { coldPages } = draft.state.disk;
  if (coldPages.ranges.size === 0) return;
  const ranges = mapGet(coldPages.ranges, path);
  if (ranges === undefined) return;
  const retained = overlap(ranges, { from: 0, to: Math.ceil(dataEnd / PAGE_BYTES) });
  setColdRanges(draft, path, retained);
}

export function renameCold(draft: Draft, from: string, to: string): void {
  const { ranges, readers } = draft.state.disk.coldPages;
  if (ranges.size === 0) return;
  const moved = mapGet(ranges, from) ?? [];
  changeDisk(draft, {
    coldPages: { ranges: mapDelete(ranges, from), readers: mapDelete(mapDelete(readers, from), to) },
  });
  setColdRanges(draft, to, moved);
}

export function setColdRanges(draft: Draft, path: string, retained: readonly PageRange[]): void {
  const { ranges, readers } = draft.state.disk.coldPages;
  changeDisk(draft, {
    coldPages: { ranges: retained.length === 0 ? mapDelete(ranges, path) : mapSet(ranges, path, retained), readers },
  });
}
