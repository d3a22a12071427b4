import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { filesInFolder, listPaths, readFile, type FileTree } from '../kernel/files.ts';
import { mapGet } from '../kernel/persistent-map.ts';
import type { DiskEffect } from '../kernel/system.ts';
import { fileStatus } from './disk-view.ts';
import { computeDirtyBytes, TEST_DISK_PROFILE, TestMachineDisk } from './disk.test-support.ts';

const PAGE = 4096;
const append = (path: string, sizeBytes: number, fill = 1): DiskEffect => ({
  type: 'append',
  path,
  bytes: new Uint8Array(sizeBytes).fill(fill),
});
const flush = (path: string, operation = 1): DiskEffect => ({ type: 'flush', owner: 'me', operation, path });
const read = (path: string, position: number, sizeBytes: number, by: 'sendfile' | 'read' = 'sendfile'): DiskEffect => ({
  type: 'read',
  path,
  position,
  sizeBytes,
  by,
});
const onDevice = (disk: TestMachineDisk, path: string): number => mapGet(disk.disk.device, path)?.dataEnd ?? -1;

describe('write-back', () => {
  test('writes a file back at the first wake-up after dirty_expire_centisecs', () => {
    const disk = new TestMachineDisk();
    disk.perform(append('log', 1000));
    disk.wait(1_500_000);
    disk.perform(append('late', 1000));
    disk.wait(2_999_999);
    expect([onDevice(disk, 'log'), onDevice(disk, 'late')]).toEqual([0, 0]);
    disk.wait(3_500_000);
    expect([onDevice(disk, 'log'), onDevice(disk, 'late')]).toEqual([1000, 0]);
    disk.wait(9_000_000);
    expect(onDevice(disk, 'late')).toBe(1000);
    expect(disk.disk.dirtyBytes).toBe(0);
    expect(disk.disk.counters.writtenBackBytes).toBe(2000);
  });

  test('writes the oldest files back immediately above dirty_background_bytes', () => {
    const disk = new TestMachineDisk();
    disk.perform(append('a', 12_000));
    disk.wait(10);
    disk.perform(append('b', 8000));
    expect(disk.disk.writingBack).toEqual([]);
    disk.wait(20);
    disk.perform(append('c', 1000));
    expect(disk.disk.writingBack.map((one) => one.path)).toEqual(['a']);
    disk.wait(20 + TEST_DISK_PROFILE.deviceSeekUs + 12_000);
    expect([onDevice(disk, 'a'), onDevice(disk, 'b'), disk.disk.dirtyBytes]).toEqual([12_000, 0, 9000]);
  });

  test('throttles the writer above dirty_bytes until the excess is written', () => {
    const disk = new TestMachineDisk();
    expect(disk.perform(append('a', 30_000))).toBe(0);
    expect(disk.perform(append('a', 15_000))).toBe(5000);
    expect(disk.disk.counters.throttledUs).toBe(5000);
  });

  test('keeps data dirty that is written or renamed during write-back', () => {
    const disk = new TestMachineDisk();
    disk.perform(append('a', 9000), append('b', 10_000));
    disk.wait(3_000_000);
    expect(disk.disk.writingBack.length).toBe(2);
    disk.perform(append('a', 500, 2), { type: 'rename', from: 'b', to: 'c' });
    disk.wait(3_900_000);
    expect([onDevice(disk, 'a'), onDevice(disk, 'c')]).toEqual([9000, -1]);
    expect(disk.disk.dirtyBytes).toBe(10_500);
    disk.wait(9_000_000);
    expect([onDevice(disk, 'a'), onDevice(disk, 'c')]).toEqual([9500, 10_000]);
  });

  test('queues a flush behind write-back', () => {
    const disk = new TestMachineDisk();
    disk.perform(append('a', 25_000), append('b', 1000));
    disk.perform(flush('b', 7));
    const writtenBackUs = TEST_DISK_PROFILE.deviceSeekUs + 25_000;
    disk.wait(writtenBackUs);
    expect(disk.flushed).toEqual([]);
    disk.wait(writtenBackUs + 1000 + TEST_DISK_PROFILE.deviceFlushUs);
    expect(disk.flushed).toEqual([7]);
    expect(disk.disk.counters.flushedBytes).toBe(1000);
  });
});

describe('reads', () => {
  const coldDisk = (sizeBytes: number): TestMachineDisk => {
    const disk = new TestMachineDisk();
    disk.perform(append('log', sizeBytes), flush('log'));
    disk.wait(1_000_000);
    disk.cutPower();
    return disk;
  };

  test('serves data written since boot from the cache without delay and counts sendfile bytes', () => {
    const disk = new TestMachineDisk();
    disk.perform(append('log', 9000));
    expect(disk.perform(read('log', 0, 5000), read('log', 5000, 4000, 'read'))).toBe(0);
    expect(disk.disk.counters).toMatchObject({
      cacheReadBytes: 9000,
      deviceReadBytes: 0,
      sendfileBytes: 5000,
      randomReadCount: 0,
    });
  });

  test('seeks on the first read after a power cut but not on sequential reads', () => {
    const disk = coldDisk(40 * PAGE);
    expect(disk.perform(read('log', 0, PAGE))).toBe(10_000 + Math.ceil((5 * PAGE * 1_000_000) / 1_000_000));
    disk.wait(2_000_000);
    // The next four pages were read ahead.
    expect(disk.perform(read('log', PAGE, 4 * PAGE))).toBe(0);
    expect(disk.disk.counters).toMatchObject({
      cacheReadBytes: 4 * PAGE,
      deviceReadBytes: PAGE,
      randomReadCount: 1,
      sequentialReadCount: 0,
    });
    expect(disk.perform(read('log', 5 * PAGE, PAGE))).toBe(9 * PAGE);
    expect(disk.disk.counters).toMatchObject({ randomReadCount: 1, sequentialReadCount: 1 });
    disk.wait(3_000_000);
    expect(disk.perform(read('log', 30 * PAGE, 10))).toBeGreaterThan(10_000);
    expect(disk.disk.counters).toMatchObject({ randomReadCount: 2, sequentialReadCount: 1 });
  });

  test('caches appended data and fully read files, even after a rename', () => {
    const disk = coldDisk(3 * PAGE);
    disk.perform(append('log', 2 * PAGE), { type: 'rename', from: 'log', to: 'old' });
    expect(disk.perform(read('old', 3 * PAGE, 2 * PAGE))).toBe(0);
    expect(disk.perform(read('old', 0, 3 * PAGE))).toBeGreaterThan(0);
    expect(disk.disk.coldPages.ranges.size).toBe(0);
    expect(disk.perform(read('old', 0, 5 * PAGE))).toBe(0);
  });
});

describe('in-place writes', () => {
  const write = (path: string, position: number, bytes: readonly number[]): DiskEffect => ({
    type: 'write',
    path,
    position,
    bytes: Uint8Array.from(bytes),
  });
  const flushed = (sizeBytes: number, seed = 1): TestMachineDisk => {
    const disk = new TestMachineDisk(seed);
    disk.perform(append('index', sizeBytes), flush('index'));
    disk.wait(1_000_000);
    return disk;
  };

  test('changes only those bytes and dirties the file from that position on', () => {
    const disk = flushed(10_000);
    disk.perform(write('index', 9000, [7, 8, 9]));
    const bytes = readFile(disk.disk.cache, 'index') ?? new Uint8Array(0);
    expect([bytes.length, ...bytes.subarray(8999, 9004)]).toEqual([10_000, 1, 7, 8, 9, 1]);
    expect(disk.disk.dirtyBytes).toBe(1000);
    disk.perform(write('index', 9500, [5]), append('index', 100));
    expect(disk.disk.dirtyBytes).toBe(1100);
    disk.perform(write('index', 8000, [4, 4]));
    expect(disk.disk.dirtyBytes).toBe(2100);
    expect(fileStatus(disk.disk, 'index')).toMatchObject({ onDeviceUpTo: 8000, dataEnd: 10_100 });
    disk.wait(9_000_000);
    expect([disk.disk.dirtyBytes, disk.disk.counters.writtenBackBytes]).toEqual([0, 2100]);
    expect(textOf(disk.disk.device, 'index')).toBe(textOf(disk.disk.cache, 'index'));
  });

  test('leaves either the old or the new content after a power cut', () => {
    const left = new Set<string>();
    for (let seed = 0; seed < 20; seed++) {
      const disk = flushed(10, seed);
      disk.perform(write('index', 4, [2, 2]));
      disk.cutPower();
      left.add([...(readFile(disk.disk.device, 'index') ?? [])].join(''));
    }
    expect([...left].sort()).toEqual(['1111111111', '1111221111']);
  });

  test('loads its uncached page and leaves the rest of the file uncached', () => {
    const disk = flushed(40 * PAGE);
    disk.cutPower();
    expect(disk.perform(write('index', 20 * PAGE, [1]))).toBeGreaterThan(10_000);
    expect(mapGet(disk.disk.coldPages.ranges, 'index')).toEqual([
      { from: 0, to: 20 },
      { from: 25, to: 40 },
    ]);
  });
});

describe('a power cut', () => {
  test('tears one page of each dirty file with a durable name on request', () => {
    const disk = new TestMachineDisk();
    disk.perform(append('log', 2 * PAGE), flush('log'));
    disk.wait(1_000_000);
    disk.perform(append('log', 3 * PAGE, 2));
    disk.cutPower({ torn: true });
    const end = onDevice(disk, 'log');
    expect(end).toBeGreaterThanOrEqual(2 * PAGE);
    expect(end).toBeLessThan(5 * PAGE);
    expect(end === 2 * PAGE || end % PAGE !== 0).toBe(true);
  });
});

test('leaves a renamed directory complete under either its old or its new name', () => {
  const names = ['0.index', '0.log', '0.timeindex', 'leader-epoch-checkpoint'];
  const left = new Set<string>();
  for (let seed = 0; seed < 40; seed++) {
    const disk = new TestMachineDisk(seed);
    for (const name of names) disk.perform(append(`orders-0/${name}`, 10), flush(`orders-0/${name}`));
    disk.wait(1_000_000);
    disk.perform({ type: 'rename', from: 'orders-0', to: 'orders-0.1f-delete' });
    disk.cutPower();
    left.add(listPaths(disk.disk.device).join());
  }
  expect([...left].sort()).toEqual(
    ['orders-0', 'orders-0.1f-delete'].map((folder) => names.map((name) => `${folder}/${name}`).join()).sort(),
  );
});

test("preserves a file's modification time across renames and power cuts", () => {
  const disk = new TestMachineDisk();
  const modified = (path: string): number => mapGet(disk.disk.cache, path)?.modifiedMs ?? -1;
  disk.wait(5_000_000);
  disk.perform(append('log', 100));
  disk.wait(7_000_000);
  disk.perform(append('log', 100), { type: 'rename', from: 'log', to: 'old' }, flush('old'));
  disk.wait(9_000_000);
  disk.cutPower();
  expect(modified('old')).toBe(7000);
  disk.perform({ type: 'resize', path: 'old', sizeBytes: 10 });
  disk.wait(20_000_000);
  disk.cutPower();
  expect(modified('old')).toBe(9000);
  disk.perform({ type: 'utimes', path: 'old', modifiedMs: 3000 });
  expect(modified('old')).toBe(3000);
});

/** An arbitrary operation on a few paths. */
const operation = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({
      op: fc.constant('append' as const),
      path: fc.nat(3),
      size: fc.integer({ min: 0, max: 3 * PAGE }),
    }),
  },
  fc.record({ op: fc.constant('replace' as const), path: fc.nat(3), size: fc.integer({ min: 0, max: 2 * PAGE }) }),
  { weight: 2, arbitrary: fc.record({ op: fc.constant('write' as const), path: fc.nat(3), size: fc.nat(3 * PAGE) }) },
  fc.record({ op: fc.constant('resize' as const), path: fc.nat(3), size: fc.integer({ min: 0, max: 4 * PAGE }) }),
  fc.record({ op: fc.constant('rename' as const), path: fc.nat(3), size: fc.nat(3) }),
  fc.record({ op: fc.constant('delete' as const), path: fc.nat(3), size: fc.constant(0) }),
  fc.record({ op: fc.constant('moveFolder' as const), path: fc.nat(2), size: fc.nat(2) }),
  { weight: 2, arbitrary: fc.record({ op: fc.constant('flush' as const), path: fc.nat(3), size: fc.constant(0) }) },
  fc.record({ op: fc.constant('read' as const), path: fc.nat(3), size: fc.nat(8 * PAGE) }),
  {
    weight: 3,
    arbitrary: fc.record({ op: fc.constant('wait' as const), path: fc.constant(0), size: fc.nat(1_500_000) }),
  },
);
type Operation = {
  readonly op:
    | 'append'
    | 'write'
    | 'replace'
    | 'resize'
    | 'rename'
    | 'delete'
    | 'moveFolder'
    | 'flush'
    | 'read'
    | 'wait';
  readonly path: number;
  readonly size: number;
};

const FOLDERS = ['a', 'b', 'c'];

/** There are two files in each of the first two directories. */
function pathOf(index: number): string {
  return `${FOLDERS[index >> 1]}/f${index}`;
}

/** A reference model of the operations performed and the data that must be durable. */
class DiskModel {
  readonly disk: TestMachineDisk;
  /** Every full content that any file has had. */
  readonly contents = new Set<string>();
  /** The set of file names after each change to them. */
  readonly namesAfter: string[] = [''];
  /** The flushed content by path, until an operation other than an append changes the file. */
  readonly promised = new Map<string, Uint8Array>();
  private readonly asked = new Map<number, { path: string; bytes: Uint8Array }>();
  private fill = 0;
  private flushCount = 0;

  constructor(seed: number) {
    this.disk = new TestMachineDisk(seed);
  }

  act({ op, path: index, size }: Operation): void {
    const path = pathOf(index);
    const to = pathOf(size);
    if (op === 'wait') this.disk.wait(this.disk.nowUs + size);
    else if (op === 'moveFolder') this.moveFolder(FOLDERS[index] ?? '', FOLDERS[size] ?? '');
    else if (op === 'flush') this.ask(path);
    else this.disk.perform(this.effectOf(op, path, size));
    for (const done of this.disk.flushed.splice(0)) this.keepPromise(done);
    if (op === 'write' || op === 'replace' || op === 'resize' || op === 'rename' || op === 'delete') this.forget(path);
    if (op === 'rename') this.forget(to);
    for (const name of listPaths(this.disk.disk.cache)) this.contents.add(textOf(this.disk.disk.cache, name));
    this.namesAfter.push(listPaths(this.disk.disk.cache).join());
  }

  /** Like the real system call, this renames only onto a missing or empty directory. */
  private moveFolder(from: string, to: string): void {
    const { cache } = this.disk.disk;
    if (filesInFolder(cache, to).length > 0) return;
    for (const path of filesInFolder(cache, from)) this.forget(path);
    this.disk.perform({ type: 'rename', from, to });
  }

  private effectOf(
    op: 'append' | 'write' | 'replace' | 'resize' | 'rename' | 'delete' | 'read',
    path: string,
    size: number,
  ): DiskEffect {
    this.fill = (this.fill + 1) % 256;
    switch (op) {
      case 'append':
      case 'replace':
        return { type: op, path, bytes: new Uint8Array(size).fill(this.fill) };
      case 'write': {
        const dataEnd = mapGet(this.disk.disk.cache, path)?.dataEnd ?? 0;
        const position = dataEnd === 0 ? 0 : size % dataEnd;
        return dataEnd === 0
          ? read(path, 0, 0)
          : { type: 'write', path, position, bytes: new Uint8Array(Math.min(100, dataEnd - position)).fill(this.fill) };
      }
      case 'resize':
        return { type: 'resize', path, sizeBytes: size };
      case 'rename':
        return path === pathOf(size) ? read(path, 0, 0) : { type: 'rename', from: path, to: pathOf(size) };
      case 'delete':
        return { type: 'delete', path };
      case 'read':
        return read(path, 0, size);
    }
  }

  private ask(path: string): void {
    const bytes = readFile(this.disk.disk.cache, path);
    this.flushCount += 1;
    if (bytes !== null) this.asked.set(this.flushCount, { path, bytes });
    this.disk.perform(flush(path, this.flushCount));
  }

  private keepPromise(operationNumber: number): void {
    const requested = this.asked.get(operationNumber);
    if (requested !== undefined) this.promised.set(requested.path, requested.bytes);
  }

  private forget(path: string): void {
    this.promised.delete(path);
    for (const [number, requested] of this.asked) if (requested.path === path) this.asked.delete(number);
  }
}

function textOf(files: FileTree, path: string): string {
  return String.fromCharCode(...(readFile(files, path) ?? []));
}

describe('random operations', () => {
  test('counts exactly the bytes missing from the device and eventually reaches zero', async () => {
    await fc.assert(
      fc.property(fc.array(operation, { maxLength: 60 }), fc.nat(), (operations, seed) => {
        const watcher = new DiskModel(seed);
        for (const one of operations) {
          watcher.act(one);
          expect(watcher.disk.disk.dirtyBytes).toBe(computeDirtyBytes(watcher.disk.disk));
        }
        watcher.disk.wait(watcher.disk.nowUs + 20_000_000);
        expect(watcher.disk.disk.dirtyBytes).toBe(0);
        expect(listPaths(watcher.disk.disk.device)).toEqual(listPaths(watcher.disk.disk.cache));
        for (const path of listPaths(watcher.disk.disk.cache))
          expect(textOf(watcher.disk.disk.device, path)).toBe(textOf(watcher.disk.disk.cache, path));
      }),
      { numRuns: 150 },
    );
  });

  test('keeps flushed data, a consistent set of names and file prefixes after a power cut', async () => {
    await fc.assert(
      fc.property(fc.array(operation, { maxLength: 60 }), fc.nat(), fc.boolean(), (operations, seed, torn) => {
        const watcher = new DiskModel(seed);
        for (const one of operations) watcher.act(one);
        watcher.disk.cutPower({ torn });
        const { device, cache } = watcher.disk.disk;
        expect(cache).toBe(device);
        expect(watcher.namesAfter).toContain(listPaths(device).join());
        for (const path of listPaths(device)) {
          const text = textOf(device, path);
          expect([...watcher.contents].some((content) => content.startsWith(text))).toBe(true);
        }
        for (const [path, bytes] of watcher.promised)
          expect(textOf(device, path).startsWith(String.fromCharCode(...bytes))).toBe(true);
      }),
      { numRuns: 150 },
    );
  });
});

test('a power cut leaves files that are replaced by renames whole, and keeps the order of the renames', async () => {
  const replacements = fc.array(fc.record({ path: fc.constantFrom('a', 'b'), waitUs: fc.nat(20_000) }), {
    maxLength: 6,
  });
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 1000 }), replacements, (seed, steps) => {
      const disk = new TestMachineDisk(seed);
      disk.perform({ type: 'replace', path: 'a', bytes: new Uint8Array() }, append('b', 100), flush('b'));
      let nowUs = 1_000_000;
      const sizes = { a: 0, b: 100 };
      const history = [{ ...sizes }];
      for (const [i, { path, waitUs }] of steps.entries()) {
        disk.wait((nowUs += waitUs));
        sizes[path] = 2 * PAGE + i;
        disk.perform(append('tmp', sizes[path]), flush('tmp'), { type: 'rename', from: 'tmp', to: path });
        history.push({ ...sizes });
      }
      disk.wait(nowUs);
      disk.cutPower();
      expect(history).toContainEqual({ a: onDevice(disk, 'a'), b: onDevice(disk, 'b') });
    }),
  );
});
