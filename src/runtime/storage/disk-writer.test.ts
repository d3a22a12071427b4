import 'fake-indexeddb/auto';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  appendToFile,
  deleteFile,
  emptyTree,
  renameFile,
  replaceFile,
  resizeFile,
  writeIntoFile,
  type FileTree,
  readFile,
} from '../../engine/kernel/files.ts';
import { mapGet, mapSet, mapEntries } from '../../engine/kernel/persistent-map.ts';
import { onDiskCommand } from '../../engine/machine/disk-faults.ts';
import { TestMachineDisk } from '../../engine/machine/disk.test-support.ts';
import { openDiskWriter, writesOfTree, type SequencedChange } from './disk-writer.ts';
import { deviceWritesOf } from './device-writes.ts';
import { openIndexedDbDisk } from './indexed-db-disk.ts';
import { MemoryDisk } from './memory-disk.ts';
import type { DeviceImage } from './contract.ts';
import { EMPTY_BYTES } from '../../engine/kernel/bytes.ts';
import { sameElements } from '../../engine/kernel/order.ts';

/** A simulated device. Content that does not extend earlier content gets a new generation, as in the engine. */
class ModelDevice {
  files: FileTree = emptyTree();
  flushSequence = 0;
  private nextGeneration = 1;
  private readonly changes: SequencedChange[] = [];

  write(path: string, next: FileTree): void {
    const before = mapGet(this.files, path) ?? null;
    const after = mapGet(next, path) ?? null;
    const another = after !== null && (before === null || before.generation !== after.generation);
    this.set(path, another ? mapSet(next, path, { ...after, generation: this.nextGeneration++ }) : next);
  }

  rename(from: string, to: string): void {
    const moved = mapGet(this.files, from);
    if (moved === undefined || from === to) return;
    const renamed = renameFile(this.files, from, to);
    this.set(from, deleteFile(this.files, from));
    this.set(to, renamed);
  }

  remove(path: string): void {
    if (mapGet(this.files, path) !== undefined) this.set(path, deleteFile(this.files, path));
  }

  takeChanges(): SequencedChange[] {
    return this.changes.splice(0);
  }

  private set(path: string, next: FileTree): void {
    this.flushSequence += 1;
    this.changes.push({
      path,
      before: mapGet(this.files, path) ?? null,
      after: mapGet(next, path) ?? null,
      flushSequence: this.flushSequence,
      flushed: false,
    });
    this.files = next;
  }
}

describe('converting device changes to writes', () => {
  test('writes only the appended bytes', () => {
    const device = new ModelDevice();
    device.write('log', appendToFile(device.files, 'log', new Uint8Array(100_000)));
    device.takeChanges();
    device.write('log', appendToFile(device.files, 'log', Uint8Array.of(1, 2)));
    device.write('log', appendToFile(device.files, 'log', Uint8Array.of(3)));
    expect(deviceWritesOf(device.takeChanges())).toEqual([
      { op: 'append', path: 'log', bytes: Uint8Array.of(1, 2) },
      { op: 'append', path: 'log', bytes: Uint8Array.of(3) },
    ]);
  });

  test('resizes a truncated log instead of rewriting it', () => {
    const device = new ModelDevice();
    device.write(
      'log',
      appendToFile(appendToFile(device.files, 'log', Uint8Array.of(1, 2, 3)), 'log', Uint8Array.of(4, 5, 6)),
    );
    device.takeChanges();
    device.write('log', appendToFile(resizeFile(device.files, 'log', 4), 'log', Uint8Array.of(9)));
    expect(deviceWritesOf(device.takeChanges())).toEqual([
      { op: 'resize', path: 'log', sizeBytes: 4 },
      { op: 'append', path: 'log', bytes: Uint8Array.of(9) },
    ]);
  });

  test('rewrites an overwritten file only from the first changed byte', () => {
    const device = new ModelDevice();
    for (const entry of [1, 2, 3, 4])
      device.write('index', appendToFile(device.files, 'index', Uint8Array.of(entry, entry)));
    device.write('index', resizeFile(device.files, 'index', 100));
    device.takeChanges();
    device.write('index', writeIntoFile(device.files, 'index', { position: 4, bytes: Uint8Array.of(9, 9) }));
    expect(deviceWritesOf(device.takeChanges())).toEqual([
      { op: 'resize', path: 'index', sizeBytes: 4 },
      { op: 'append', path: 'index', bytes: Uint8Array.of(9, 9, 4, 4) },
      { op: 'resize', path: 'index', sizeBytes: 100 },
    ]);
  });

  test('turns a delete followed by a create of the same content into a rename', () => {
    const device = new ModelDevice();
    device.write('log', appendToFile(device.files, 'log', new Uint8Array(500)));
    device.takeChanges();
    device.rename('log', 'log.deleted');
    expect(deviceWritesOf(device.takeChanges())).toEqual([{ op: 'rename', from: 'log', to: 'log.deleted' }]);
  });

  test('produces the same device for any batching of any changes', async () => {
    const path = fc.constantFrom('a', 'b', 'c');
    const step = fc.oneof(
      fc.record({ op: fc.constantFrom('append', 'write', 'replace', 'resize'), path, n: fc.nat(40) }),
      fc.record({ op: fc.constantFrom('rename', 'delete'), path, to: path }),
      fc.record({ op: fc.constant('commit') }),
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), async (steps) => {
        const device = new ModelDevice();
        const disk = new MemoryDisk();
        const commit = (): Promise<void> =>
          disk.commit({
            writes: deviceWritesOf(device.takeChanges()),
            flushSequence: device.flushSequence,
            atUs: 0,
            durability: 'relaxed',
          });
        for (const [i, one] of steps.entries()) {
          if (!('path' in one)) await commit();
          else if ('n' in one) device.write(one.path, written(device.files, one, i));
          else if (one.op === 'rename') device.rename(one.path, one.to);
          else device.remove(one.path);
        }
        await commit();
        expect(describeImageDifference(await disk.load(), device)).toBeNull();
      }),
      { numRuns: 300 },
    );
  });
});

function written(files: FileTree, step: { op: string; path: string; n: number }, seed: number): FileTree {
  const bytes = Uint8Array.from({ length: step.n }, (_, i) => (seed * 31 + i) & 255);
  if (step.op === 'append') return appendToFile(files, step.path, bytes);
  if (step.op === 'write') {
    const dataEnd = mapGet(files, step.path)?.dataEnd ?? 0;
    const position = dataEnd === 0 ? 0 : (seed * 7) % dataEnd;
    return writeIntoFile(files, step.path, { position, bytes: bytes.subarray(0, dataEnd - position) });
  }
  return step.op === 'replace' ? replaceFile(files, step.path, bytes) : resizeFile(files, step.path, step.n);
}

describe("persisting a machine's device", () => {
  test('initialises a new database from the model and stores later changes', async () => {
    const device = new ModelDevice();
    device.write('meta.properties', replaceFile(device.files, 'meta.properties', Uint8Array.of(1, 2)));
    device.takeChanges();
    const retained = await openDiskWriter(
      { kind: 'indexeddb', database: 'b1' },
      { files: device.files, flushSequence: 1, atUs: 10 },
    );
    device.write('log', resizeFile(appendToFile(device.files, 'log', Uint8Array.of(7)), 'log', 4096));
    await retained.commit(device.takeChanges(), 20);
    await retained.close();
    const opened = await openIndexedDbDisk('b1');
    expect(
      opened.ok && (await opened.store.load()).files.map((file) => [file.path, file.bytes.length, file.sizeBytes]),
    ).toEqual([
      ['log', 1, 4096],
      ['meta.properties', 2, 2],
    ]);
  });

  test('discards the data of an earlier run', async () => {
    const opened = await openIndexedDbDisk('b3');
    if (!opened.ok) throw new Error(opened.problem.message);
    await opened.store.commit({
      writes: writesOfTree(appendToFile(emptyTree(), 'old', Uint8Array.of(1))),
      flushSequence: 9,
      atUs: 9,
      durability: 'relaxed',
    });
    await opened.store.close();
    const retained = await openDiskWriter(
      { kind: 'indexeddb', database: 'b3' },
      { files: emptyTree(), flushSequence: 0, atUs: 0 },
    );
    await retained.close();
    const again = await openIndexedDbDisk('b3');
    expect(again.ok && (await again.store.load()).files).toEqual([]);
  });
});

describe('a persisted disk', () => {
  test('uses strict durability for fsync and relaxed durability for write-back', async () => {
    const asked: string[] = [];
    const { transaction } = IDBDatabase.prototype;
    IDBDatabase.prototype.transaction = function (stores, mode, options) {
      if (mode === 'readwrite') asked.push(options?.durability ?? 'default');
      return transaction.call(this, stores, mode, options);
    };
    const retained = await openDiskWriter(
      { kind: 'indexeddb', database: 'durability' },
      { files: emptyTree(), flushSequence: 0, atUs: 0 },
    );
    const device = new ModelDevice();
    device.write('log', appendToFile(device.files, 'log', Uint8Array.of(1)));
    await retained.commit(device.takeChanges(), 1);
    device.write('log', appendToFile(device.files, 'log', Uint8Array.of(2)));
    await retained.commit(
      device.takeChanges().map((change) => ({ ...change, flushed: true })),
      2,
    );
    IDBDatabase.prototype.transaction = transaction;
    await retained.close();
    expect(asked.slice(-2)).toEqual(['relaxed', 'strict']);
  });
});

describe("a machine's disk", () => {
  test('matches the model in IndexedDB after any operations, power cuts and corruption', async () => {
    const step = fc.record({ what: fc.nat(11), path: fc.nat(3), size: fc.nat(9000) });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), fc.nat(), async (steps, seed) => {
        const disk = new TestMachineDisk(seed);
        const database = `model ${seed} ${steps.length}`;
        const retained = await openDiskWriter(
          { kind: 'indexeddb', database },
          { files: emptyTree(), flushSequence: 0, atUs: 0 },
        );
        for (const one of steps) {
          actOn(disk, one);
          await retained.commit(disk.changes.splice(0), disk.nowUs);
        }
        await retained.close();
        const again = await openIndexedDbDisk(database);
        if (!again.ok) throw new Error(again.problem.message);
        const { device, flushSequence } = disk.disk;
        expect(describeImageDifference(await again.store.load(), { files: device, flushSequence })).toBeNull();
        await again.store.destroy();
      }),
      { numRuns: 60 },
    );
  });
});

function actOn(
  disk: TestMachineDisk,
  { what, path: index, size }: { readonly what: number; readonly path: number; readonly size: number },
): void {
  const path = `f${index}`;
  const bytes = new Uint8Array(size).fill(size & 255);
  if (what < 4) disk.perform({ type: 'append', path, bytes });
  else if (what === 4) disk.perform({ type: 'replace', path, bytes });
  else if (what === 5) disk.perform({ type: 'resize', path, sizeBytes: size });
  else if (what === 6) disk.perform({ type: 'rename', from: path, to: `f${size & 3}` });
  else if (what === 7) disk.perform({ type: 'delete', path });
  else if (what === 8) disk.perform({ type: 'flush', owner: 'me', operation: 1, path });
  else if (what === 9) disk.wait(disk.nowUs + size * 200);
  else if (what === 10) disk.cutPower({ torn: (size & 1) === 0 });
  else disk.step((draft) => onDiskCommand(draft, { type: 'corruptPage', path, page: size >> 12, byte: null }));
}

/** Describes how a stored image differs from the model, or returns null if they match. */
function describeImageDifference(
  image: DeviceImage,
  model: Pick<Pick<ModelDevice, 'files' | 'flushSequence'>, 'files' | 'flushSequence'>,
): string | null {
  if (image.flushSequence !== model.flushSequence)
    return `it stands at flush ${image.flushSequence}, the run at ${model.flushSequence}`;
  const expected = mapEntries(model.files);
  if (expected.length !== image.files.length) return `it has ${image.files.length} files, the run ${expected.length}`;
  for (const [i, [path, file]] of expected.entries()) {
    const stored = image.files[i];
    if (stored?.path !== path) return `${stored?.path ?? 'no file'} stands where ${path} should be`;
    if (stored.sizeBytes !== file.sizeBytes)
      return `${path} has ${stored.sizeBytes} bytes instead of ${file.sizeBytes}`;
    if (!sameElements(stored.bytes, readFile(model.files, path) ?? EMPTY_BYTES))
      return `the content of ${path} differs`;
  }
  return null;
}
