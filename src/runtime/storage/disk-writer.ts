import type { FileTree } from '../../engine/kernel/files.ts';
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

export type DeviceLocation = { readonly kind: 'memory' } | { readonly kind: 'indexeddb'; readonly database: string };

/** Persists the changes to a machine's simulated device. */
export interface DiskWriter {
  /** Commits the changes in one transaction. Resolves when it is durable, or rejects with a `StorageError`. */
  commit(changes: readonly SequencedChange[], atUs: InstantUs): Promise<void>;
  close(): Promise<void>;
}

/** Opens a machine's device store and overwrites it with the simulated device. Rejects with a `StorageError`. */
export async function openDiskWriter(at: DeviceLocation, model: ModelDevice): Promise<DiskWriter> {
  if (at.kind === 'indexeddb') await destroyDatabase(at.database);
  const store = at.kind === 'memory' ? new MemoryDisk() : await openDeviceStore(at.database);
  await store.commit({
    writes: writesOfTree(model.files),
    flushSequence: model.flushSequence,
    atUs: model.atUs,
    durability: 'relaxed',
  });
  return createDiskWriter(store);
}

/** Opens the database of a powered-off machine and loads its content. */
export async function reopenDevice(
  database: string,
): Promise<{ readonly kept: DiskWriter; readonly image: DeviceImage }> {
  const store = await openDeviceStore(database);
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

async function openDeviceStore(database: string): Promise<DeviceStore> {
  const opened: OpenResult<DeviceStore> = await openIndexedDbDisk(database);
  if (!opened.ok) throw new StorageError(opened.problem);
  return opened.store;
}

/** Returns the writes that create `files` on an empty device. */
export function writesOfTree(files: FileTree): DeviceWrite[] {
  return deviceWritesOf(mapEntries(files).map(([path, after]) => ({ path, before: null, after })));
}
