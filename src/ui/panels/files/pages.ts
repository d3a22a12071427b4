import type { FileStatus } from '../../../engine/machine/disk-view.ts';

export const PAGE_BYTES = 4096;

/** A `dirty` page has data that is only in the page cache. A `cold` page is only on the device. */
export type PageState = 'clean' | 'dirty' | 'cold';

export function pageState(file: FileStatus, page: number): PageState {
  if (Math.min((page + 1) * PAGE_BYTES, file.dataEnd) > file.onDeviceUpTo) return 'dirty';
  return file.coldPages.some(({ from, to }) => page >= from && page < to) ? 'cold' : 'clean';
}
