import 'fake-indexeddb/auto';
import { describe, expect, test } from 'vitest';
import { openIndexedDbDisk } from './indexed-db-disk.ts';
import { openIndexedDbRuns } from './indexed-db-runs.ts';
import { MemoryRuns, newMemoryRunsContent, type MemoryRunsContent } from './memory-runs.ts';
import { destroyOtherDisks, openRuns } from './open-runs.ts';
import { sharedLocks } from './shared-locks.test-support.ts';
import { machineDatabaseName } from './runs-contract.ts';
import { describeRunsContract, EXAMPLE_SCENARIO } from './runs-suite.test-support.ts';

const contents = new Map<string, MemoryRunsContent>();

describeRunsContract('MemoryRuns', {
  async open(name) {
    const content = contents.get(name) ?? newMemoryRunsContent();
    contents.set(name, content);
    return new MemoryRuns(content);
  },
});

describeRunsContract('IndexedDbRuns', {
  async open(name) {
    const opened = await openIndexedDbRuns(name);
    if (!opened.ok) throw new Error(opened.problem.message);
    return opened.store;
  },
});

describe('one tab at a time', () => {
  test('reports the conflict to a second tab', async () => {
    const locks = sharedLocks();
    const first = await openRuns({ locks, graceMs: 5, database: 'tabs' });
    expect(first.ok).toBe(true);
    expect(await openRuns({ locks, graceMs: 5, database: 'tabs' })).toMatchObject({
      ok: false,
      problem: { kind: 'otherTab' },
    });
    if (first.ok) await first.store.close();
  });

  test('passes the lock to a waiting tab when the first closes', async () => {
    const locks = sharedLocks();
    const first = await openRuns({ locks, graceMs: 5, database: 'handover' });
    if (!first.ok) throw new Error(first.problem.message);
    const run = await first.store.createRun({ engineVersion: 1, seed: 1, scenario: EXAMPLE_SCENARIO });
    const waiting = openRuns({ locks, graceMs: 2000, database: 'handover' });
    await first.store.close();
    const second = await waiting;
    if (!second.ok) throw new Error(second.problem.message);
    expect((await second.store.listRuns()).map((one) => one.id)).toEqual([run.id]);
    await second.store.close();
  });

  test('blames the browser, and not another tab, if it rejects the request for the lock', async () => {
    const locks = { request: () => Promise.reject(new DOMException('denied', 'SecurityError')) };
    expect(await openRuns({ locks })).toMatchObject({ ok: false, problem: { kind: 'refused' } });
  });

  test('reports that storage is denied without Web Locks', async () => {
    expect(await openRuns({ locks: undefined })).toMatchObject({ ok: false, problem: { kind: 'refused' } });
  });

  test('deletes the disks of other runs and generations, and keeps those in use', async () => {
    const inUse = [machineDatabaseName(1, 'b1', 2), machineDatabaseName(1, 'zk1', 2)];
    for (const name of [
      ...inUse,
      machineDatabaseName(1, 'b1'),
      machineDatabaseName(1, 'b1', 21),
      machineDatabaseName(11, 'b1', 2),
    ]) {
      const opened = await openIndexedDbDisk(name);
      if (opened.ok) await opened.store.close();
    }
    await destroyOtherDisks(1, 2);
    const names = (await indexedDB.databases()).map((one) => one.name);
    expect(names.filter((name) => name?.startsWith('highwater-run-'))).toEqual(inUse);
  });
});
