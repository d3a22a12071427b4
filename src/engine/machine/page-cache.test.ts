import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { mapEntries, mapGet } from '../kernel/persistent-map.ts';
import type { DiskEffect } from '../kernel/system.ts';
import { TEST_DISK_PROFILE, TestMachineDisk } from './disk.test-support.ts';
import { overlap, PAGE_BYTES, pageCount } from './page-ranges.ts';

const CACHE_PAGES = 16;

function smallCache(): TestMachineDisk {
  return new TestMachineDisk(1, { ...TEST_DISK_PROFILE, hardware: { pageCacheBytes: CACHE_PAGES * PAGE_BYTES } });
}

const append = (path: string, pages: number): DiskEffect => ({
  type: 'append',
  path,
  bytes: new Uint8Array(Math.ceil(pages * PAGE_BYTES)),
});
const read = (path: string, page: number): DiskEffect => ({
  type: 'read',
  path,
  position: page * PAGE_BYTES,
  sizeBytes: PAGE_BYTES,
  by: 'sendfile',
});

/** Appends pages one by one, and lets write-back store each. */
function writeSlowly(machine: TestMachineDisk, path: string, pages: number): void {
  for (let i = 0; i < pages; i++) {
    machine.perform(append(path, 1));
    machine.wait(machine.nowUs + 5_000_000);
  }
}

describe('a page cache with a size', () => {
  test('evicts the oldest pages, so that only a read of those waits for the disk', () => {
    const machine = smallCache();
    writeSlowly(machine, 'log', 40);
    expect(mapGet(machine.disk.coldPages.ranges, 'log')).toEqual([{ from: 0, to: 24 }]);
    expect(machine.disk.counters.evictedBytes).toBe(24 * PAGE_BYTES);
    expect(machine.perform(read('log', 39))).toBe(0);
    expect(machine.perform(read('log', 0))).toBeGreaterThan(TEST_DISK_PROFILE.deviceSeekUs);
  });

  test('keeps an old page that was read recently', () => {
    const machine = smallCache();
    writeSlowly(machine, 'log', CACHE_PAGES);
    machine.perform(read('log', 0));
    writeSlowly(machine, 'log', 2);
    expect(mapGet(machine.disk.coldPages.ranges, 'log')).toEqual([{ from: 1, to: 3 }]);
  });

  test('evicts no page before write-back has stored it', () => {
    const machine = smallCache();
    machine.perform(append('log', 2 * CACHE_PAGES));
    expect(machine.disk.coldPages.ranges.size).toBe(0);
  });

  test('frees the pages of a deleted file', () => {
    const machine = smallCache();
    writeSlowly(machine, 'kept', 6);
    writeSlowly(machine, 'deleted', 10);
    machine.perform({ type: 'delete', path: 'deleted' });
    writeSlowly(machine, 'kept', 10);
    expect(machine.disk.counters.evictedBytes).toBe(0);
  });

  test('has each page of each file either cached or evicted, and fits once its pages are clean', async () => {
    const path = fc.constantFrom('a', 'b', 'c');
    const operation = fc.oneof(
      fc.tuple(path, fc.double({ min: 0.01, max: 9, noNaN: true })).map(([file, pages]) => append(file, pages)),
      path.map((file) => read(file, 0)),
      path.map((file): DiskEffect => ({ type: 'delete', path: file })),
      path.map((file): DiskEffect => ({ type: 'rename', from: file, to: file === 'a' ? 'b' : 'a' })),
      path.map((file): DiskEffect => ({ type: 'replace', path: file, bytes: new Uint8Array(5000) })),
    );
    await fc.assert(
      fc.property(fc.array(operation, { maxLength: 40 }), (operations) => {
        const machine = smallCache();
        for (const effect of operations) {
          if (effect.type !== 'read' || mapGet(machine.disk.cache, effect.path) !== undefined) machine.perform(effect);
          machine.wait(machine.nowUs + 5_000_000);
        }
        machine.perform(append('last', 1));
        const { cache, cachedRanges, coldPages } = machine.disk;
        expect(pageCount(cachedRanges)).toBeLessThanOrEqual(CACHE_PAGES);
        for (const [file, { dataEnd }] of mapEntries(cache)) {
          const cold = mapGet(coldPages.ranges, file) ?? [];
          const cached = cachedRanges.filter((range) => range.path === file);
          expect(cached.flatMap((range) => overlap(cold, range))).toEqual([]);
          expect(pageCount(cached) + pageCount(cold)).toBe(Math.ceil(dataEnd / PAGE_BYTES));
        }
      }),
    );
  });
});
