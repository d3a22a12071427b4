import type { ReadEffect } from '../kernel/system.ts';
import type { PageRange } from './contract.ts';

export const PAGE_BYTES = 4096;

/** Returns the pages that a read or write touches. */
export function pagesOf(read: Pick<ReadEffect, 'position' | 'sizeBytes'>): PageRange {
  return { from: Math.floor(read.position / PAGE_BYTES), to: Math.ceil((read.position + read.sizeBytes) / PAGE_BYTES) };
}

/** Returns the parts of `ranges` inside `wanted`. */
export function overlap(ranges: readonly PageRange[], wanted: PageRange): PageRange[] {
  const parts: PageRange[] = [];
  for (const range of ranges) {
    const from = Math.max(range.from, wanted.from);
    const to = Math.min(range.to, wanted.to);
    if (from < to) parts.push({ from, to });
  }
  return parts;
}

/** Returns the parts of `ranges` outside `taken`. */
export function without(ranges: readonly PageRange[], taken: PageRange): PageRange[] {
  const parts: PageRange[] = [];
  for (const range of ranges) {
    if (range.from < taken.from) parts.push({ from: range.from, to: Math.min(range.to, taken.from) });
    if (range.to > taken.to) parts.push({ from: Math.max(range.from, taken.to), to: range.to });
  }
  return parts;
}

export function pageCount(ranges: readonly PageRange[]): number {
  return ranges.reduce((sum, range) => sum + range.to - range.from, 0);
}

/** Returns ascending, disjoint ranges with `added` among them. */
export function joined(ranges: readonly PageRange[], added: PageRange): PageRange[] {
  const all: PageRange[] = [];
  for (const range of [...without(ranges, added), added].sort((a, b) => a.from - b.from)) {
    const last = all.at(-1);
    if (last?.to === range.from) all[all.length - 1] = { from: last.from, to: range.to };
    else all.push(range);
  }
  return all;
}
