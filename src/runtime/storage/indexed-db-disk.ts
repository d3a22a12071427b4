import { deleteDB, openDB, unwrap, type DBSchema, type IDBPDatabase, type IDBPTransaction } from 'idb';
import { concatBytes } from '../../engine/kernel/bytes.ts';
import {
  StorageError,
  type DeviceBatch,
  type DeviceFile,
  type DeviceImage,
  type DevicePosition,
  type DeviceStore,
  type OpenResult,
} from './contract.ts';
import { openDatabase, type WatchedDatabase } from './open-database.ts';
import { acceptPlan, emptyInodeTable, planBatch, type BatchPlan, type InodeTable } from './row-plan.ts';
import { SerialQueue } from './serial-queue.ts';

/**
 * Version 2 finds extents by inode number; version 1 listed them in the inode. Data from older versions is discarded.
 */
const SCHEMA_VERSION = 2;

/** Keys start with the branch, so that one range query reads a branch's device. */
interface DiskSchema extends DBSchema {
  /** [branch, path] */
  inodes: { key: [number, string]; value: InodeRow };
  /** [branch, ino, offset in the file] */
  extents: { key: [number, number, number]; value: Uint8Array };
  /** [branch] */
  state: { key: [number]; value: StateRow };
}

interface InodeRow {
  readonly path: string;
  readonly ino: number;
  /** The minimum size of a preallocated file. This name is part of the stored format. */
  readonly leastSizeBytes: number;
}

interface StateRow {
  readonly flushSequence: number;
  readonly atUs: number;
  readonly nextIno: number;
  readonly fileCount: number;
  readonly dataBytes: number;
}

type Database = IDBPDatabase<DiskSchema>;
type WriteTransaction = IDBPTransaction<DiskSchema, ('inodes' | 'extents' | 'state')[], 'readwrite'>;
type ReadTransaction = IDBPTransaction<DiskSchema, ('inodes' | 'extents' | 'state')[]>;
const STORES: ('inodes' | 'extents' | 'state')[] = ['inodes', 'extents', 'state'];
/** An append changes no inode, and a transaction over fewer stores is cheaper. */
const APPEND_STORES: ('inodes' | 'extents' | 'state')[] = ['extents', 'state'];
const EMPTY_STATE: StateRow = { flushSequence: 0, atUs: 0, nextIno: 1, fileCount: 0, dataBytes: 0 };

/** Opens, or creates, the database of one machine's device. */
export async function openIndexedDbDisk(name: string, branch = 0): Promise<OpenResult<DeviceStore>> {
  const opened = await openDatabase<DiskSchema>((callbacks) =>
    openDB<DiskSchema>(name, SCHEMA_VERSION, {
      ...callbacks,
      upgrade(database) {
        const before = Array.from(database.objectStoreNames);
        for (const store of before) database.deleteObjectStore(store);
        for (const store of STORES) database.createObjectStore(store);
      },
    }),
  );
  return opened.ok ? { ok: true, store: new IndexedDbDisk(name, branch, opened.store) } : opened;
}

/**
 * Stores a device in one database per machine. A file is a row in `inodes` and its bytes are rows in `extents`. An
 * append adds rows without touching existing ones, and each batch commits with `state` in one transaction.
 */
class IndexedDbDisk implements DeviceStore {
  private readonly name: string;
  private readonly branch: number;
  private readonly database: Database;
  private readonly serial = new SerialQueue();
  /** The table as of the last commit; null until first read. */
  private table: InodeTable | null = null;

  constructor(name: string, branch: number, watched: WatchedDatabase<Database>) {
    this.name = name;
    this.branch = branch;
    this.database = watched.database;
    watched.onLost((error) => this.serial.fail(error));
  }

  load(): Promise<DeviceImage> {
    return this.serial.run(() => this.readImage());
  }

  position(): Promise<DevicePosition> {
    return this.serial.run(async () => {
      const { flushSequence, atUs } = stateOf(await this.database.get('state', [this.branch]));
      return { flushSequence, atUs };
    });
  }

  imageAt(flushSequence: number): Promise<DeviceImage | null> {
    return this.serial.run(async () => {
      const state = await this.database.get('state', [this.branch]);
      return stateOf(state).flushSequence === flushSequence ? this.readImage() : null;
    });
  }

  commit(batch: DeviceBatch): Promise<void> {
    return this.serial.run(async () => {
      const table = this.table ?? (await this.readTable());
      const plan = planBatch(table, batch.writes);
      const transaction = this.database.transaction(plan.entries.length > 0 ? STORES : APPEND_STORES, 'readwrite', {
        durability: batch.durability,
      });
      await settled(this.write(transaction, plan, batch), transaction.done);
      acceptPlan(table, plan);
    });
  }

  async close(): Promise<void> {
    await this.serial.end('This disk has been closed.');
    this.database.close();
  }

  async destroy(): Promise<void> {
    await this.close();
    await destroyDatabase(this.name);
  }

  /**
   * Requests in a transaction run in order and are not awaited individually. A failure aborts the transaction, which
   * reports the cause.
   */
  private async write(transaction: WriteTransaction, plan: BatchPlan, batch: DeviceBatch): Promise<void> {
    try {
      for (const { ino, end } of plan.cuts) await this.cutExtents(transaction, ino, end);
      const stores = unwrap(transaction);
      const extents = stores.objectStore('extents');
      for (const ino of plan.droppedInos) extents.delete(this.extentsFrom(ino, 0));
      for (const { ino, start, bytes } of plan.extents) extents.put(bytes, [this.branch, ino, start]);
      for (const { path, inode } of plan.entries) {
        const inodes = stores.objectStore('inodes');
        if (inode === null) inodes.delete([this.branch, path]);
        else
          inodes.put({ path, ino: inode.ino, leastSizeBytes: inode.minSizeBytes } satisfies InodeRow, [
            this.branch,
            path,
          ]);
      }
      const { nextIno, dataBytes } = plan;
      const fileCount = countAfter(this.table, plan);
      const state: StateRow = { flushSequence: batch.flushSequence, atUs: batch.atUs, nextIno, fileCount, dataBytes };
      stores.objectStore('state').put(state, [this.branch]);
      // Commit explicitly, so that the browser does not wait for each request's success event.
      stores.commit();
    } catch (error) {
      abort(transaction);
      throw error;
    }
  }

  /** Removes a file's stored bytes from `end` on, and shortens the row that contains `end`. */
  private async cutExtents(transaction: WriteTransaction, ino: number, end: number): Promise<void> {
    const extents = transaction.objectStore('extents');
    // No row starts before zero, and IndexedDB rejects an empty key range.
    const before =
      end === 0
        ? null
        : await extents.openCursor(
            IDBKeyRange.bound([this.branch, ino, 0], [this.branch, ino, end], false, true),
            'prev',
          );
    if (before !== null) {
      const start = before.key[2];
      if (start + before.value.length > end) await before.update(before.value.slice(0, end - start));
    }
    await extents.delete(this.extentsFrom(ino, end));
  }

  /** Reads the inode table for a write that precedes any load. Only the last extent of each file is read. */
  private async readTable(): Promise<InodeTable> {
    const transaction: ReadTransaction = this.database.transaction(STORES, 'readonly');
    const [rows, stored] = await Promise.all([
      transaction.objectStore('inodes').getAll(this.branchRange()),
      transaction.objectStore('state').get([this.branch]),
    ]);
    const state = stateOf(stored);
    for (const row of rows) checkEntry(row);
    const table: InodeTable = { ...emptyInodeTable(), nextIno: state.nextIno, dataBytes: state.dataBytes };
    for (const row of rows) {
      const last = await transaction.objectStore('extents').openCursor(this.extentsFrom(row.ino, 0), 'prev');
      const dataEnd = last === null ? 0 : last.key[2] + last.value.length;
      table.inodes.set(row.path, { ino: row.ino, minSizeBytes: row.leastSizeBytes, dataEnd });
    }
    await transaction.done;
    this.table = table;
    return table;
  }

  private async readImage(): Promise<DeviceImage> {
    const transaction = this.database.transaction(STORES, 'readonly');
    const extents = transaction.objectStore('extents');
    const [rows, stored] = await Promise.all([
      transaction.objectStore('inodes').getAll(this.branchRange()),
      transaction.objectStore('state').get([this.branch]),
    ]);
    const state = stateOf(stored);
    for (const row of rows) checkEntry(row);
    // Read file by file and without keys, because fetching the keys would read everything twice.
    const contents = await Promise.all(rows.map((row) => extents.getAll(this.extentsFrom(row.ino, 0))));
    await transaction.done;
    const files = rows.map((row, i) => fileOf(row, contents[i] ?? []));
    checkState(state, files);
    this.table = { inodes: new Map(), nextIno: state.nextIno, dataBytes: state.dataBytes };
    for (const [i, { path, ino, leastSizeBytes: minSizeBytes }] of rows.entries())
      this.table.inodes.set(path, { ino, minSizeBytes, dataEnd: files[i]?.bytes.length ?? 0 });
    return { files, flushSequence: state.flushSequence, atUs: state.atUs };
  }

  /** Arrays sort after numbers and strings, so this range covers every key of the branch. */
  private branchRange(): IDBKeyRange {
    return IDBKeyRange.bound([this.branch], [this.branch, []]);
  }

  private extentsFrom(ino: number, start: number): IDBKeyRange {
    return IDBKeyRange.bound([this.branch, ino, start], [this.branch, ino, []]);
  }
}

/** Validates the stored state row, which is untrusted. */
function stateOf(stored: unknown): StateRow {
  if (stored === undefined) return EMPTY_STATE;
  if (!hasNumbers(stored, ['flushSequence', 'atUs', 'nextIno', 'fileCount', 'dataBytes']))
    throw corrupt('its state is not readable');
  return stored as StateRow;
}

function checkEntry(row: InodeRow): void {
  if (!hasNumbers(row, ['ino', 'leastSizeBytes']) || typeof row.path !== 'string')
    throw corrupt('an entry is not readable');
}

function hasNumbers(value: unknown, names: readonly string[]): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const fields = value as Readonly<Record<string, unknown>>;
  return names.every((name) => Number.isSafeInteger(fields[name]));
}

function countAfter(table: InodeTable | null, plan: BatchPlan): number {
  let count = table?.inodes.size ?? 0;
  for (const { path, inode } of plan.changes)
    count += (inode === null ? 0 : 1) - (table?.inodes.has(path) === true ? 1 : 0);
  return count;
}

/** Builds a file from its extents, which are in offset order. */
function fileOf(row: InodeRow, extents: readonly unknown[]): DeviceFile {
  for (const extent of extents)
    if (!(extent instanceof Uint8Array)) throw corrupt(`an extent of ${row.path} is not binary data`);
  const parts = extents as readonly Uint8Array[];
  const [only] = parts;
  const bytes = parts.length === 1 && only !== undefined ? only : concatBytes(parts);
  return { path: row.path, bytes, sizeBytes: Math.max(row.leastSizeBytes, bytes.length) };
}

/** Detects missing rows by comparing the files with the totals in the state row. */
function checkState(state: StateRow, files: readonly DeviceFile[]): void {
  if (files.length !== state.fileCount)
    throw corrupt(`it has ${files.length} files, its state says ${state.fileCount}`);
  const dataBytes = files.reduce((sum, file) => sum + file.bytes.length, 0);
  if (dataBytes !== state.dataBytes)
    throw corrupt(`it has ${dataBytes} bytes of data, its state says ${state.dataBytes}`);
}

function corrupt(what: string): StorageError {
  return new StorageError({ kind: 'corrupt', message: `The stored disk is inconsistent: ${what}.` });
}

/** Waits for both promises and throws the root cause in preference to an `AbortError`. */
async function settled(work: Promise<void>, done: Promise<void>): Promise<void> {
  const failures: unknown[] = [];
  for (const result of await Promise.allSettled([work, done]))
    if (result.status === 'rejected') failures.push(result.reason);
  if (failures.length === 0) return;
  throw failures.find((error) => !(error instanceof DOMException && error.name === 'AbortError')) ?? failures[0];
}

function abort(transaction: WriteTransaction): void {
  try {
    transaction.abort();
  } catch {
    // The failed request has already aborted the transaction.
  }
}

/** Deletes a database; fails as blocked when another tab still holds it open. */
export function destroyDatabase(name: string): Promise<void> {
  return new Promise((resolve, reject) => {
    deleteDB(name, {
      blocked: () => reject(new StorageError({ kind: 'blocked', message: `Another tab holds ${name} open.` })),
    }).then(resolve, reject);
  });
}
