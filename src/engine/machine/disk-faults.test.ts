import { describe, expect, test } from 'vitest';
import { readFile } from '../kernel/files.ts';
import { mapGet } from '../kernel/persistent-map.ts';
import type { DiskEffect } from '../kernel/system.ts';
import type { DiskCommand } from './contract.ts';
import { firstFailure } from './disk-failures.ts';
import { onDiskCommand } from './disk-faults.ts';
import { computeDirtyBytes, TestMachineDisk } from './disk.test-support.ts';

const PAGE = 4096;
const append = (path: string, sizeBytes: number): DiskEffect => ({
  type: 'append',
  path,
  bytes: new Uint8Array(sizeBytes),
});
const flush = (path: string, operation = 1): DiskEffect => ({ type: 'flush', owner: 'me', operation, path });
const command = (disk: TestMachineDisk, what: DiskCommand): void => disk.step((draft) => onDiskCommand(draft, what));

/** Creates a disk with a durable log of slightly more than one page. */
function withLog(sizeBytes = PAGE + 100): TestMachineDisk {
  const disk = new TestMachineDisk();
  disk.perform(append('data1/log', sizeBytes), flush('data1/log'));
  disk.wait(1_000_000);
  return disk;
}

describe('a full disk', () => {
  test('rejects writes that do not fit and counts space freed by earlier calls', () => {
    const disk = withLog();
    command(disk, { type: 'fillDisk', freeBytes: 100 });
    const failure = (...effects: DiskEffect[]): unknown => firstFailure(disk.disk, effects);
    expect(failure(append('a', 60), append('b', 41))).toEqual({ path: 'b', error: 'ENOSPC' });
    expect(failure(append('a', 60), append('b', 40), flush('b'))).toBeNull();
    expect(failure({ type: 'resize', path: 'data1/log', sizeBytes: PAGE }, append('a', 200))).toBeNull();
    expect(failure({ type: 'delete', path: 'data1/log' }, append('a', PAGE + 200))).toBeNull();
    // Holes take no space, which matters because Kafka preallocates its indexes.
    expect(failure({ type: 'resize', path: 'index', sizeBytes: 10_485_760 })).toBeNull();
    disk.perform(append('a', 100));
    expect(failure(append('a', 1))).toEqual({ path: 'a', error: 'ENOSPC' });
    command(disk, { type: 'fillDisk', freeBytes: null });
    expect(disk.disk.faults).toBeNull();
  });

  test('frees the space of data lost in a power cut', () => {
    const disk = new TestMachineDisk();
    command(disk, { type: 'fillDisk', freeBytes: 1000 });
    disk.perform(append('never-flushed', 600));
    expect(disk.disk.faults?.freeBytes).toBe(400);
    disk.cutPower({ exactDevice: disk.disk.flushSequence });
    expect(disk.disk.faults?.freeBytes).toBe(1000);
  });
});

describe('a failed disk', () => {
  test('returns EIO under the failed directory, even for a pending flush, and stops write-back until healed', () => {
    const disk = withLog();
    disk.perform(append('data1/log', 50), append('data2/log', 50));
    disk.perform(flush('data1/log', 8));
    command(disk, { type: 'failDisk', dir: 'data1', fails: true });
    expect(firstFailure(disk.disk, [append('data2/log', 1)])).toBeNull();
    expect(firstFailure(disk.disk, [flush('data1/log')])).toEqual({ path: 'data1/log', error: 'EIO' });
    // Cached data can still be read.
    const read: DiskEffect = { type: 'read', path: 'data1/log', position: 0, sizeBytes: 10, by: 'sendfile' };
    expect(firstFailure(disk.disk, [read])).toBeNull();
    disk.wait(20_000_000);
    expect([mapGet(disk.disk.device, 'data1/log')?.dataEnd, mapGet(disk.disk.device, 'data2/log')?.dataEnd]).toEqual([
      PAGE + 100,
      50,
    ]);
    command(disk, { type: 'failDisk', dir: 'data1', fails: false });
    disk.wait(40_000_000);
    expect(mapGet(disk.disk.device, 'data1/log')?.dataEnd).toBe(PAGE + 150);
  });
});

describe('bit rot', () => {
  test('flips one bit on the device and evicts the page without dirtying it', () => {
    const disk = withLog();
    disk.perform(append('data1/log', 10));
    command(disk, { type: 'corruptPage', path: 'data1/log', page: 0, byte: 7 });
    const bytes = readFile(disk.disk.device, 'data1/log') ?? new Uint8Array();
    expect(bytes.reduce((count, byte) => count + (byte === 0 ? 0 : 1), 0)).toBe(1);
    expect(bytes[7]).not.toBe(0);
    expect(disk.disk.dirtyBytes).toBe(10);
    expect(disk.disk.dirtyBytes).toBe(computeDirtyBytes(disk.disk));
    expect(disk.perform({ type: 'read', path: 'data1/log', position: 0, sizeBytes: 10, by: 'read' })).toBeGreaterThan(
      0,
    );
    disk.wait(9_000_000);
    expect(mapGet(disk.disk.device, 'data1/log')?.dataEnd).toBe(PAGE + 110);
  });

  test('still makes the data of a pending flush durable', () => {
    const disk = withLog();
    disk.perform(append('data1/log', 3 * PAGE), flush('data1/log', 9));
    command(disk, { type: 'corruptPage', path: 'data1/log', page: 0, byte: 0 });
    disk.wait(1_900_000);
    expect(disk.flushed).toContain(9);
    disk.cutPower({ exactDevice: disk.disk.flushSequence });
    expect(mapGet(disk.disk.device, 'data1/log')?.dataEnd).toBe(4 * PAGE + 100);
  });

  test('skips dirty pages, follows renames and disappears with the corrupt bytes', () => {
    const disk = withLog();
    disk.perform(append('data1/log', 10));
    command(disk, { type: 'corruptPage', path: 'data1/log', page: 1, byte: 0 });
    expect(disk.disk.faults).toBeNull();
    command(disk, { type: 'corruptPage', path: 'data1/log', page: 0, byte: 5 });
    disk.perform({ type: 'rename', from: 'data1/log', to: 'data1/old' });
    expect(mapGet(disk.disk.faults?.rot as never, 'data1/old')).toMatchObject([{ position: 5 }]);
    disk.perform({ type: 'resize', path: 'data1/old', sizeBytes: 5 });
    expect(disk.disk.faults).toBeNull();
  });
});

describe('a slow disk', () => {
  test('multiplies the flush time by the factor', () => {
    const disk = new TestMachineDisk();
    command(disk, { type: 'slowDisk', factor: 10 });
    disk.perform(append('log', 1000), flush('log', 3));
    disk.wait(14_999);
    expect(disk.flushed).toEqual([]);
    disk.wait(15_000);
    expect(disk.flushed).toEqual([3]);
  });
});
