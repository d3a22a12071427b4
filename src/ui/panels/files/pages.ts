import type { FileStatus } from '../../../engine/machine/disk-view.ts';

export const PAGE_BYTES = 4096;

export interface PageTile {
  readonly page: number;
  readonly state: PageState;
}

/** A `dirty` page has data that is only in the page cache. A `cold` page is only on the device. */
export type PageState = 'clean' | 'dirty' | 'cold';

/** Returns a limited number of a file's last pages, and the count of earlier ones. */
export function pageTiles(
  file: FileStatus,
  max: number,
): { readonly tiles: readonly PageTile[]; readonly hidden: number } {
  const count = Math.ceil(file.dataEnd / PAGE_BYTES);
  const hidden = Math.max(0, count - max);
  const tiles: PageTile[] = [];
  for (let page = hidden; page < count; page++) tiles.push({ page, state: pageState(file, page) });
  return { tiles, hidden };
}

export function pageState(file: FileStatus, page: number): PageState {
  if (Math.min((page + 1) * PAGE_BYTES, file.dataEnd) > file.onDeviceUpTo) return 'dirty';
  return file.coldPages.some(({ from, to }) => page >= from && page < to) ? 'cold' : 'clean';
}
