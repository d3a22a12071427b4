import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import { assert } from '../../engine/kernel/assert.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import { StorageError, type OpenResult } from './contract.ts';
import { openDatabase, type WatchedDatabase } from './open-database.ts';
import {
  FIRST_BRANCH,
  INITIAL_OPEN_BRANCH,
  RUNS_DATABASE,
  assertConsecutiveIds,
  type BranchInfo,
  type BranchOfRun,
  type BranchRow,
  type OpenBranch,
  type RunId,
  type SyncPoint,
  type RunRecord,
  type RunsStore,
  type StoredBranch,
  type StoredRun,
} from './runs-contract.ts';
import { SerialQueue } from './serial-queue.ts';

const SCHEMA_VERSION = 1;

interface RunsSchema extends DBSchema {
  /** Keys are auto-incremented and never reused. */
  runs: { key: number; value: RunRow };
  /** [run, branch] */
  branches: { key: [number, number]; value: BranchRow };
  /** [run, branch, n] */
  commands: { key: [number, number, number]; value: IssuedCommand };
  /** [run, branch] */
  marks: { key: [number, number]; value: SyncPoint };
}

/** A missing `open` means the root branch with its initial disks. */
type RunRow = Omit<RunRecord, 'id'> & { readonly open?: OpenBranch };

type Database = IDBPDatabase<RunsSchema>;
type StoreName = 'runs' | 'branches' | 'commands' | 'marks';
const STORES: StoreName[] = ['runs', 'branches', 'commands', 'marks'];

/** Opens or creates the runs database. The caller must hold the lock that excludes other tabs. */
export async function openIndexedDbRuns(name: string = RUNS_DATABASE): Promise<OpenResult<RunsStore>> {
  const opened = await openDatabase<RunsSchema>((callbacks) =>
    openDB<RunsSchema>(name, SCHEMA_VERSION, {
      ...callbacks,
      upgrade(database) {
        database.createObjectStore('runs', { autoIncrement: true });
        for (const store of ['branches', 'commands', 'marks'] as const) database.createObjectStore(store);
      },
    }),
  );
  return opened.ok ? { ok: true, store: new IndexedDbRuns(opened.store) } : opened;
}

class IndexedDbRuns implements RunsStore {
  private readonly database: Database;
  private readonly serial = new SerialQueue();

  constructor(watched: WatchedDatabase<Database>) {
    this.database = watched.database;
    watched.onLost((error) => this.serial.fail(error));
  }

  createRun(run: Omit<RunRecord, 'id'>): Promise<RunRecord> {
    return this.serial.run(async () => {
      const transaction = this.database.transaction(STORES, 'readwrite', { durability: 'strict' });
      const id = await transaction.objectStore('runs').add(run);
      await transaction
        .objectStore('branches')
        .add({ run: id, branch: 0, parent: null, commandCount: 0, ...FIRST_BRANCH }, [id, 0]);
      await transaction.done;
      return { id, ...run };
    });
  }

  copyRun({ run: { id: _id, ...record }, open, branches }: StoredRun): Promise<RunId> {
    return this.serial.run(async () => {
      const transaction = this.database.transaction(STORES, 'readwrite', { durability: 'strict' });
      const addRows = async (): Promise<RunId> => {
        const run = await transaction.objectStore('runs').add({ ...record, open });
        for (const { commands, mark, ...row } of branches) {
          const own = commands.slice(row.commandCount);
          await Promise.all([
            transaction.objectStore('branches').add({ ...row, run }, [run, row.branch]),
            mark === null ? null : transaction.objectStore('marks').add(mark, [run, row.branch]),
            ...own.map((one) => transaction.objectStore('commands').add(one, [run, row.branch, one.id])),
          ]);
        }
        return run;
      };
      return (await Promise.all([addRows(), transaction.done]))[0];
    });
  }

  listRuns(): Promise<readonly RunRecord[]> {
    return this.serial.run(async () => {
      const transaction = this.database.transaction('runs', 'readonly');
      const [ids, rows] = await Promise.all([
        transaction.store.getAllKeys(),
        transaction.store.getAll(),
        transaction.done,
      ]);
      const runs: RunRecord[] = [];
      rows.forEach((row, i) => runs.push(recordOf(ids[i] ?? 0, row)));
      return runs.reverse();
    });
  }

  async loadRun(id: RunId): Promise<StoredRun | null> {
    const [row, branches, keys, issued, markKeys, marks] = await this.serial.run(() => {
      const transaction = this.database.transaction(STORES, 'readonly');
      const commandStore = transaction.objectStore('commands');
      return Promise.all([
        transaction.objectStore('runs').get(id),
        transaction.objectStore('branches').getAll(startsWith(id)),
        commandStore.getAllKeys(startsWith(id)),
        commandStore.getAll(startsWith(id)),
        transaction.objectStore('marks').getAllKeys(startsWith(id)),
        transaction.objectStore('marks').getAll(startsWith(id)),
        transaction.done,
      ]);
    });
    // The rows are checked outside the queue, so that one corrupt run does not stop the storage of all others.
    const commands = issued.map((one, i): CommandRow => ({ issued: one, branch: keys[i]?.[1] ?? 0 }));
    if (row === undefined) return null;
    const stored = branches.map(({ run: _run, ...branch }): StoredBranch => {
      const mark = marks[markKeys.findIndex((key) => key[1] === branch.branch)] ?? null;
      return { ...FIRST_BRANCH, ...branch, commands: commandsOf(branches, commands, branch.branch), mark };
    });
    return { run: recordOf(id, row), open: row.open ?? INITIAL_OPEN_BRANCH, branches: stored };
  }

  appendCommands(at: BranchOfRun, issued: readonly IssuedCommand[]): Promise<void> {
    return this.serial.run(async () => {
      const transaction = this.database.transaction(['branches', 'commands'], 'readwrite', { durability: 'strict' });
      const commands = transaction.objectStore('commands');
      const row = await transaction.objectStore('branches').get([at.run, at.branch]);
      if (row === undefined) throw runDeletedError(at);
      const own = await commands.count(startsWith(at.run, at.branch));
      assertConsecutiveIds(issued, row.commandCount + own);
      await Promise.all([...issued.map((one) => commands.add(one, [at.run, at.branch, one.id])), transaction.done]);
    });
  }

  putSyncPoint(at: BranchOfRun, mark: SyncPoint): Promise<void> {
    return this.serial.run(async () => {
      const transaction = this.database.transaction(['branches', 'marks'], 'readwrite', { durability: 'relaxed' });
      if ((await transaction.objectStore('branches').getKey([at.run, at.branch])) === undefined)
        throw runDeletedError(at);
      await transaction.objectStore('marks').put(mark, [at.run, at.branch]);
      await transaction.done;
    });
  }

  fork(from: BranchOfRun, commandCount: number, facts: BranchInfo): Promise<BranchOfRun> {
    return this.serial.run(async () => {
      const transaction = this.database.transaction(['branches', 'commands'], 'readwrite', { durability: 'strict' });
      const branches = transaction.objectStore('branches');
      const parent = await branches.get([from.run, from.branch]);
      if (parent === undefined) throw runDeletedError(from);
      const total =
        parent.commandCount + (await transaction.objectStore('commands').count(startsWith(from.run, from.branch)));
      assert(commandCount >= 0 && commandCount <= total, `a branch of at most ${total} commands, got ${commandCount}`);
      const keys = await branches.getAllKeys(startsWith(from.run));
      const branch = (keys[keys.length - 1]?.[1] ?? 0) + 1;
      await branches.add({ run: from.run, branch, parent: from.branch, commandCount, ...facts }, [from.run, branch]);
      await transaction.done;
      return { run: from.run, branch };
    });
  }

  renameBranch(at: BranchOfRun, name: string): Promise<void> {
    return this.serial.run(async () => {
      const transaction = this.database.transaction('branches', 'readwrite', { durability: 'relaxed' });
      const row = await transaction.store.get([at.run, at.branch]);
      if (row === undefined) throw runDeletedError(at);
      await transaction.store.put({ ...row, name }, [at.run, at.branch]);
      await transaction.done;
    });
  }

  deleteBranch(at: BranchOfRun): Promise<void> {
    return this.serial.run(async () => {
      const transaction = this.database.transaction(['branches', 'commands', 'marks'], 'readwrite', {
        durability: 'relaxed',
      });
      const others = await transaction.objectStore('branches').getAll(startsWith(at.run));
      assert(!others.some((one) => one.parent === at.branch), 'a branch from which nothing has grown');
      for (const store of ['branches', 'commands', 'marks'] as const)
        await transaction.objectStore(store).delete(startsWith(at.run, at.branch));
      await transaction.done;
    });
  }

  openBranch(run: RunId, open: OpenBranch): Promise<void> {
    return this.updateRun(run, { open });
  }

  updateRun(run: RunId, change: Partial<RunRow>): Promise<void> {
    return this.serial.run(async () => {
      const transaction = this.database.transaction('runs', 'readwrite', { durability: 'strict' });
      const row = await transaction.store.get(run);
      if (row === undefined) throw runDeletedError({ run, branch: 0 });
      await transaction.store.put({ ...row, ...change }, run);
      await transaction.done;
    });
  }

  deleteRun(id: RunId): Promise<void> {
    return this.serial.run(async () => {
      const transaction = this.database.transaction(STORES, 'readwrite', { durability: 'relaxed' });
      await removeRun((store) => transaction.objectStore(store), id);
      await transaction.done;
    });
  }

  async close(): Promise<void> {
    await this.serial.end('The list of runs has been closed.');
    this.database.close();
  }
}

interface Removable {
  delete(key: IDBKeyRange | number): Promise<void>;
}

async function removeRun(storeOf: (name: StoreName) => Removable, id: RunId): Promise<void> {
  await storeOf('runs').delete(id);
  for (const store of ['branches', 'commands', 'marks'] as const) await storeOf(store).delete(startsWith(id));
}

/** Returns the range of all keys with this prefix. Arrays sort after all numbers. */
function startsWith(...numbers: number[]): IDBKeyRange {
  return IDBKeyRange.bound(numbers, [...numbers, []]);
}

function recordOf(id: RunId, { open: _open, ...row }: RunRow): RunRecord {
  return { id, ...row };
}

interface CommandRow {
  readonly issued: IssuedCommand;
  readonly branch: number;
}

/** Returns the commands that a branch inherits from its parent, followed by its own. */
function commandsOf(branches: readonly BranchRow[], rows: readonly CommandRow[], branch: number): IssuedCommand[] {
  const row = branches.find((one) => one.branch === branch);
  if (row === undefined)
    throw new StorageError({ kind: 'corrupt', message: `Branch ${branch} of the stored run is missing.` });
  const commands = row.parent === null ? [] : commandsOf(branches, rows, row.parent).slice(0, row.commandCount);
  for (const one of rows) if (one.branch === branch) commands.push(one.issued);
  if (commands.some((issued, n) => issued.id !== n))
    throw new StorageError({ kind: 'corrupt', message: 'The stored run lacks some of its commands.' });
  return commands;
}

function runDeletedError(at: BranchOfRun): StorageError {
  return new StorageError({ kind: 'lost', message: `Run ${at.run} has been deleted.` });
}
