import { describe, expect, test } from 'vitest';
import { listPaths } from '../../../kernel/files.ts';
import { arrayFrom } from '../../../kernel/persistent-array.ts';
import type { LogEntry } from './log-file.ts';
import {
  resultsOf,
  sendCall,
  command,
  leaders,
  link,
  newEnsemble,
  run,
  runnerOf,
  serverOf,
  serverState,
  trees,
  znode,
  type Ensemble,
} from './ensemble.test-support.ts';
import { logAfter } from './stored-state.ts';
import { catchUpOf, COMMITTED_LOG_COUNT } from './transaction-log.ts';
import { emptyZnodeTree } from './znode-tree.ts';

const create = (path: string, data = '') =>
  ({ op: 'create', path, data, ephemeral: false, sequential: false }) as const;
const SERVERS = ['zk1', 'zk2', 'zk3'];

/** Creates `count` znodes, one per transaction, at 100 per second. */
function write(ensemble: Ensemble, name: string, count: number): void {
  for (let from = 0; from < count; from += 100) {
    const length = Math.min(100, count - from);
    sendCall(
      ensemble,
      'c1',
      `${name}${from}`,
      Array.from({ length }, (_, i) => create(`/${name}${from + i}`)),
    );
    run(ensemble, 1);
  }
}

function restart(ensemble: Ensemble, host: string): void {
  command(ensemble, host, { type: 'start' });
  run(ensemble, 5);
}

function powerCut(ensemble: Ensemble, torn = false): void {
  for (const host of SERVERS) command(ensemble, host, { type: 'powerOff', exactDevice: null, torn });
  run(ensemble, 1);
  for (const host of SERVERS) command(ensemble, host, { type: 'start' });
  run(ensemble, 10);
}

/** Returns the number of DIFF, TRUNC, SNAP and proposal messages sent since the last call. */
function taken(ensemble: Ensemble): Record<string, number> {
  const counts = Object.fromEntries(
    ['zabDiff', 'zabTrunc', 'zabSnap', 'zabProposal'].map((kind) => [kind.slice(3), ensemble.sent[kind] ?? 0]),
  );
  for (const kind of Object.keys(ensemble.sent)) delete ensemble.sent[kind];
  return counts;
}

describe('a lagging server', () => {
  test('gets DIFF for up to 500 missed commits and SNAP for more, even after a full power loss', () => {
    const ensemble = newEnsemble(3, 1);
    run(ensemble, 3);
    write(ensemble, 'first', 10);
    command(ensemble, 'zk1', { type: 'kill' });
    write(ensemble, 'few', 500);
    taken(ensemble);
    restart(ensemble, 'zk1');
    expect(taken(ensemble)).toEqual({ Diff: 1, Trunc: 0, Snap: 0, Proposal: 500 });
    expect(trees(ensemble).size).toBe(1);

    command(ensemble, 'zk1', { type: 'kill' });
    write(ensemble, 'many', 501);
    taken(ensemble);
    restart(ensemble, 'zk1');
    expect(taken(ensemble)).toEqual({ Diff: 0, Trunc: 0, Snap: 1, Proposal: 0 });
    expect(trees(ensemble).size).toBe(1);

    command(ensemble, 'zk1', { type: 'kill' });
    write(ensemble, 'again', 300);
    powerCut(ensemble);
    // The leader reloads its committed transactions from disk.
    expect(taken(ensemble)).toMatchObject({ Trunc: 0, Snap: 0 });
    expect([trees(ensemble).size, znode(ensemble, 'zk1', '/again299')]).toEqual([1, '']);
  });

  test('gets SNAP when its disk is empty', () => {
    const ensemble = newEnsemble(3, 1);
    command(ensemble, 'zk1', { type: 'kill' });
    run(ensemble, 5);
    write(ensemble, 'n', 5);
    taken(ensemble);
    restart(ensemble, 'zk1');
    expect(taken(ensemble)).toMatchObject({ Diff: 0, Snap: 1, Proposal: 0 });
    expect(trees(ensemble).size).toBe(1);
    powerCut(ensemble);
    expect(trees(ensemble).size).toBe(1);
  });
});

/** Isolates the leader zk3 with its client and logs a write that no other server receives. */
function loneWrite(ensemble: Ensemble): void {
  for (const host of ['zk1', 'zk2']) link(ensemble, 'c1', host, true);
  run(ensemble, 15);
  expect([leaders(ensemble), serverOf(ensemble, 'c1')]).toEqual([['zk3'], 'zk3']);
  for (const host of ['zk1', 'zk2']) link(ensemble, 'zk3', host, true);
  run(ensemble, 0.5);
  sendCall(ensemble, 'c1', 'w', [create('/x', 'once')]);
  run(ensemble, 20);
  expect(serverState(ensemble, 'zk3')?.log.lastZxid).toBeGreaterThan(serverState(ensemble, 'zk3')?.tree.lastZxid ?? 0);
  expect([leaders(ensemble), resultsOf(ensemble, 'c1', 'w'), znode(ensemble, 'zk3', '/x')]).toEqual([
    ['zk2'],
    null,
    null,
  ]);
}

function heal(ensemble: Ensemble): void {
  for (const host of ['zk1', 'zk2']) for (const other of ['zk3', 'c1']) link(ensemble, other, host, false);
}

describe('an isolated leader with an uncommitted write', () => {
  test('truncates the write when it rejoins, and the client retries', () => {
    const ensemble = newEnsemble(3, 1);
    loneWrite(ensemble);
    taken(ensemble);
    heal(ensemble);
    run(ensemble, 20);
    expect(taken(ensemble)).toMatchObject({ Trunc: 1, Snap: 0 });
    expect(resultsOf(ensemble, 'c1', 'w')?.[0]).toMatchObject({ ok: true, path: '/x' });
    expect(trees(ensemble).size).toBe(1);
    powerCut(ensemble);
    expect([trees(ensemble).size, znode(ensemble, 'zk3', '/x')]).toEqual([1, 'once']);
  });

  test('gets SNAP instead of TRUNC when the next epoch has transactions', () => {
    const ensemble = newEnsemble(3, 2);
    loneWrite(ensemble);
    sendCall(ensemble, 'c2', 'w2', [create('/y', 'other')]);
    run(ensemble, 20);
    expect(resultsOf(ensemble, 'c2', 'w2')?.[0]?.ok).toBe(true);
    taken(ensemble);
    heal(ensemble);
    run(ensemble, 20);
    expect(taken(ensemble)).toMatchObject({ Trunc: 0, Snap: 1 });
    // The client's session has expired, so the write is not retried.
    expect([resultsOf(ensemble, 'c1', 'w')?.[0], trees(ensemble).size]).toEqual([
      { ok: false, op: 'create', error: 'SESSIONEXPIRED' },
      1,
    ]);
    powerCut(ensemble, true);
    expect([trees(ensemble).size, znode(ensemble, 'zk3', '/x'), znode(ensemble, 'zk3', '/y')]).toEqual([
      1,
      null,
      'other',
    ]);
  });
});

describe('files', () => {
  const filesOf = (ensemble: Ensemble, host: string): string[] =>
    listPaths(runnerOf(ensemble, host).state.disk.cache, 'version-2/').map((path) => path.slice('version-2/'.length));

  test('match a real ensemble: a snapshot per new leader, a log per process start, and no deletions', () => {
    const ensemble = newEnsemble(3, 1);
    run(ensemble, 3);
    const epochs = ['acceptedEpoch', 'currentEpoch'];
    for (const host of SERVERS) expect(filesOf(ensemble, host)).toEqual([...epochs, 'log.100000001', 'snapshot.0']);
    write(ensemble, 'a', 4);
    command(ensemble, 'zk3', { type: 'kill' });
    run(ensemble, 10);
    write(ensemble, 'b', 3);
    expect(filesOf(ensemble, 'zk1')).toEqual([...epochs, 'log.100000001', 'snapshot.0']);
    expect(filesOf(ensemble, 'zk2')).toEqual([...epochs, 'log.100000001', 'snapshot.0', 'snapshot.100000005']);
    restart(ensemble, 'zk3');
    expect(filesOf(ensemble, 'zk3')).toEqual([...epochs, 'log.100000001', 'log.200000001', 'snapshot.0']);
  });

  test('roll to a new snapshot and log after snapCount / 2 plus a random number of commits', () => {
    const ensemble = newEnsemble(1, 1, 1, { snapCount: 100 });
    run(ensemble, 3);
    write(ensemble, 'a', 400);
    const snapshots = filesOf(ensemble, 'zk1').filter((name) => name.startsWith('snapshot.'));
    const logs = filesOf(ensemble, 'zk1').filter((name) => name.startsWith('log.'));
    expect(snapshots.length).toBeGreaterThan(4);
    expect(snapshots.length).toBeLessThan(10);
    expect(logs.length).toBeGreaterThan(2);
    const before = trees(ensemble);
    command(ensemble, 'zk1', { type: 'kill' });
    restart(ensemble, 'zk1');
    expect(trees(ensemble)).toEqual(before);
  });
});

describe('the choice of DIFF, TRUNC and SNAP', () => {
  /** Builds a log of committed transactions with the given zxids. */
  const logOf = (zxids: readonly number[]) => ({
    ...logAfter(emptyZnodeTree(), 0),
    transactions: arrayFrom(zxids.map((zxid) => ({ transaction: { zxid } }) as LogEntry)),
  });
  const EPOCH = 4294967296;
  const log = logOf([EPOCH + 1, EPOCH + 2, EPOCH + 5, 2 * EPOCH + 1, 2 * EPOCH + 2]);

  test.each([
    ['the same', 2 * EPOCH + 2, { by: 'diff', zxid: 2 * EPOCH + 2 }],
    ['one that is in the log', EPOCH + 2, { by: 'diff', zxid: EPOCH + 2 }],
    ['more than the leader knows', 2 * EPOCH + 4, { by: 'trunc', zxid: 2 * EPOCH + 2 }],
    ['one that the leader never had', EPOCH + 3, { by: 'trunc', zxid: EPOCH + 2 }],
    ['one of an epoch that went on without it', EPOCH + 6, { by: 'snap' }],
    ['nothing', 0, { by: 'snap' }],
  ])('for a follower whose last transaction is %s', (_, peerZxid, expected) => {
    expect(catchUpOf(log, 2 * EPOCH + 2, peerZxid, 2 * EPOCH + 2)).toEqual(expected);
  });

  test('considers only the latest 501 commits', () => {
    const long = logOf(Array.from({ length: COMMITTED_LOG_COUNT + 10 }, (_, i) => EPOCH + 1 + i));
    const last = EPOCH + COMMITTED_LOG_COUNT + 10;
    expect(catchUpOf(long, last, last - 500, last)).toEqual({ by: 'diff', zxid: last - 500 });
    expect(catchUpOf(long, last, last - 501, last)).toEqual({ by: 'snap' });
    // A restarted leader's snapshot would end before the follower's log.
    expect(catchUpOf(long, last, last - 501, 0)).toEqual({ by: 'diff', zxid: last - 501 });
  });
});
