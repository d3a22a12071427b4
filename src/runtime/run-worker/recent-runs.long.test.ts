import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { openDB } from 'idb';
import { beforeEach, expect, test, vi } from 'vitest';
import { given } from './open-run.test-support.ts';
import { type RunsStore, FIRST_BRANCH } from '../storage/runs-contract.ts';
import { openIndexedDbRuns } from '../storage/indexed-db-runs.ts';
import { serveRecentRuns, MAX_UNCHANGED_RUNS } from './recent-runs.ts';
import { newRun, planOf } from './plan-run.ts';

const KILL = { id: 0, atUs: 5, command: { type: 'killProcess', machine: 'b1' } } as const;
let store: RunsStore;

beforeEach(async () => {
  vi.stubGlobal('indexedDB', new IDBFactory());
  const result = await openIndexedDbRuns('runs');
  if (!result.ok) throw new Error(result.problem.message);
  store = result.store;
});

async function listedIds(): Promise<readonly number[]> {
  return (await serveRecentRuns(store, null, { type: 'list' })).map(({ id }) => id);
}

test('evicts only runs that the user has not created, named or changed', async () => {
  const untouched = await newRun(store, given);
  const [commanded, named, branched] = [
    await newRun(store, given),
    await newRun(store, given),
    await newRun(store, given),
  ];
  const created = await newRun(store, { ...given, isUserMade: true });
  await store.appendCommands({ run: commanded, branch: 0 }, [KILL]);
  await serveRecentRuns(store, null, { type: 'rename', id: named, name: 'Mine' });
  await store.fork({ run: branched, branch: 0 }, 0, FIRST_BRANCH);
  for (let i = 0; i < MAX_UNCHANGED_RUNS; i++) await newRun(store, given);
  const ids = await listedIds();
  expect(ids).not.toContain(untouched);
  expect(ids.slice(MAX_UNCHANGED_RUNS)).toEqual([created, branched, named, commanded]);
});

test('deletes a run unless it is open', async () => {
  const [other, open] = [await newRun(store, given), await newRun(store, given)];
  for (const id of [other, open]) await serveRecentRuns(store, open, { type: 'delete', id });
  expect(await listedIds()).toEqual([open]);
});

test('keeps storing and listing runs when the rows of one are corrupt', async () => {
  const corrupt = await newRun(store, given);
  await store.appendCommands({ run: corrupt, branch: 0 }, [KILL, { ...KILL, id: 1 }]);
  await (await openDB('runs')).delete('commands', [corrupt, 0, 0]);
  expect(await planOf({ kind: 'resume', runId: corrupt, otherwise: given }, store)).toMatchObject({ runId: null });
  const next = await newRun(store, given);
  expect(await listedIds()).toEqual([next]);
});

test('opens a stored run paused and with a warning if a command exceeds a limit, and keeps the command', async () => {
  const runId = await newRun(store, given);
  const resume = () => planOf({ kind: 'resume', runId, otherwise: given }, store);
  await store.appendCommands({ run: runId, branch: 0 }, [KILL]);
  expect(await resume()).toMatchObject({ startsPaused: false, warning: null });
  const command = { type: 'createTopic', topic: 'big', partitionCount: 1_000_000 } as const;
  await store.appendCommands({ run: runId, branch: 0 }, [{ id: 1, atUs: 6, command }]);
  expect(await resume()).toMatchObject({ startsPaused: true, warning: 'past-limit', commands: [KILL, { command }] });
});
