import { bytesEqual, EMPTY_BYTES } from '../../engine/kernel/bytes.ts';
import { readFile, type FileTree } from '../../engine/kernel/files.ts';
import { mapEntries } from '../../engine/kernel/persistent-map.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import {
  StorageError,
  type DeviceBatch,
  type DeviceImage,
  type DeviceStore,
  type DeviceWrite,
  type OpenResult,
} from './contract.ts';
import { deviceWritesOf, type PathChange } from './device-writes.ts';
import { openIndexedDbDisk, destroyDatabase } from './indexed-db-disk.ts';
import { MemoryDisk } from './memory-disk.ts';

/** A change to the simulated device, with the resulting flush sequence. */
export interface SequencedChange extends PathChange {
  readonly flushSequence: number;
  /** True if a process waits for it (fsync). */
  readonly flushed: boolean;
}

/** The simulated device at the time a machine boots. */
export interface ModelDevice {
  readonly files: FileTree;
  readonly flushSequence: number;
  readonly atUs: InstantUs;
}

export type DeviceLocation =
  | { readonly kind: 'memory' }
  /** With `fresh`, the database is overwritten with the simulated device. Otherwise it must already match it. */
  | { readonly kind: 'indexeddb'; readonly database: string; readonly fresh: boolean };

/** Persists the changes to a machine's simulated device. */
export interface DiskWriter {
  /** Commits the changes in one transaction. Resolves when it is durable, or rejects with a `StorageError`. */
  commit(changes: readonly SequencedChange[], atUs: InstantUs): Promise<void>;
  close(): Promise<void>;
}

/**
 * Opens a machine's device store and ensures that it matches the simulated device. Rejects with a `StorageError`, of
 * kind `corrupt` if an existing device differs.
 */
export async function openDiskWriter(at: DeviceLocation, model: ModelDevice): Promise<DiskWriter> {
  const store = at.kind === 'memory' ? new MemoryDisk() : await openDeviceStore(at);
  if (at.kind === 'memory' || at.fresh)
    await store.commit({
      writes: writesOfTree(model.files),
      flushSequence: model.flushSequence,
      atUs: model.atUs,
      durability: 'relaxed',
    });
  else {
    const difference = describeImageDifference(await store.load(), model);
    if (difference !== null) {
      await store.close();
      throw new StorageError({
        kind: 'corrupt',
        message: `${at.database} does not hold the disk of this run: ${difference}.`,
      });
    }
  }
  return createDiskWriter(store);
}

/** Opens the database of a powered-off machine and loads its content. */
export async function reopenDevice(
  database: string,
): Promise<{ readonly kept: DiskWriter; readonly image: DeviceImage }> {
  const store = await openDeviceStore({ kind: 'indexeddb', database, fresh: false });
  return { kept: createDiskWriter(store), image: await store.load() };
}

function createDiskWriter(store: DeviceStore): DiskWriter {
  return {
    async commit(changes, atUs) {
      const last = changes[changes.length - 1];
      if (last === undefined) return;
      // Writes without fsync may be lost if the real computer crashes, but they survive a page reload.
      const durability = changes.some((change) => change.flushed) ? 'strict' : 'relaxed';
      const batch: DeviceBatch = {
        writes: deviceWritesOf(changes),
        flushSequence: last.flushSequence,
        atUs,
        durability,
      };
      await store.commit(batch);
    },
    close: () => store.close(),
  };
}

async function openDeviceStore(at: Extract<DeviceLocation, { kind: 'indexeddb' }>): Promise<DeviceStore> {
  if (at.fresh) await destroyDatabase(at.database);
  const opened: OpenResult<DeviceStore> = await openIndexedDbDisk(at.database);
  if (!opened.ok) throw new StorageError(opened.problem);
  return opened.store;
}

/** Returns the writes that create `files` on an empty device. */
export function writesOfTree(files: FileTree): DeviceWrite[] {
  return deviceWritesOf(mapEntries(files).map(([path, after]) => ({ path, before: null, after })));
}

/** Describes how a stored image differs from the model, or returns null if they match. */
export function describeImageDifference(
  image: DeviceImage,
  model: Pick<ModelDevice, 'files' | 'flushSequence'>,
): string | null {
  if (image.flushSequence !== model.flushSequence)
    return `it is at flush ${image.flushSequence}, the run at ${model.flushSequence}`;
  const expected = mapEntries(model.files);
  if (expected.length !== image.files.length) return `it has ${image.files.length} files, the run ${expected.length}`;
  for (const [i, [path, file]] of expected.entries()) {
    const stored = image.files[i];
    if (stored?.path !== path) return `${stored?.path ?? 'no file'} was found instead of ${path}`;
    if (stored.sizeBytes !== file.sizeBytes)
      return `${path} has ${stored.sizeBytes} bytes instead of ${file.sizeBytes}`;
    if (!bytesEqual(stored.bytes, readFile(model.files, path) ?? EMPTY_BYTES)) return `the content of ${path} differs`;
  }
  return null;
}
