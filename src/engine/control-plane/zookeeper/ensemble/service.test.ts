import { describe, expect, test } from 'vitest';
import type { ZkEvent } from '../client/contract.ts';
import {
  resultsOf,
  sendCall,
  command,
  eventsOf,
  leaders,
  link,
  newEnsemble,
  run,
  runnerOf,
  serverOf,
  serverState,
  zkEvents,
  trees,
  znode,
  znodes,
  type Ensemble,
} from './ensemble.test-support.ts';

const create = (path: string, data = '', ephemeral = false) =>
  ({ op: 'create', path, data, ephemeral, sequential: false }) as const;
const set = (path: string, data: string) => ({ op: 'setData', path, data, version: -1 }) as const;
const read = (path: string) => ({ op: 'getData', path, watch: false }) as const;
const SERVERS = ['zk1', 'zk2', 'zk3'];

/** Returns the data from the last result of the tagged call. */
function seen(ensemble: Ensemble, client: string, tag: string): string | null {
  const result = resultsOf(ensemble, client, tag)?.at(-1);
  return result?.ok === true && result.op === 'getData' ? result.data : null;
}

/** Partitions a client from all servers but one. */
function bind(ensemble: Ensemble, client: string, server: string): void {
  for (const host of SERVERS) link(ensemble, client, host, host !== server);
}

/** Returns three servers led by zk3, with c1 connected to the follower zk1 and c2 to the leader. */
function withReaders(): Ensemble {
  const ensemble = newEnsemble(3, 2);
  bind(ensemble, 'c1', 'zk1');
  bind(ensemble, 'c2', 'zk3');
  run(ensemble, 30);
  expect([leaders(ensemble), serverOf(ensemble, 'c1'), serverOf(ensemble, 'c2')]).toEqual([['zk3'], 'zk1', 'zk3']);
  sendCall(ensemble, 'c2', 'old', [create('/n', 'old')]);
  run(ensemble, 1);
  return ensemble;
}

describe('reads', () => {
  test('a partitioned follower serves stale data until syncLimit, then its client reconnects and reads current data', () => {
    const ensemble = withReaders();
    for (const other of ['zk2', 'zk3']) link(ensemble, 'zk1', other, true);
    sendCall(ensemble, 'c2', 'new', [set('/n', 'new')]);
    run(ensemble, 8);
    sendCall(ensemble, 'c1', 'stale', [read('/n')]);
    run(ensemble, 0.5);
    expect([seen(ensemble, 'c1', 'stale'), znode(ensemble, 'zk3', '/n')]).toEqual(['old', 'new']);
    run(ensemble, 3);
    const states = (one: readonly ZkEvent[]): string[] =>
      one.flatMap((each) => (each.type === 'zkSession' ? [each.state] : []));
    expect(states(zkEvents(ensemble, 'c1')).at(-1)).toBe('disconnected');
    for (const host of SERVERS) link(ensemble, 'c1', host, false);
    sendCall(ensemble, 'c1', 'fresh', [read('/n')]);
    run(ensemble, 5);
    expect([seen(ensemble, 'c1', 'fresh'), states(zkEvents(ensemble, 'c1')).at(-1)]).toEqual(['new', 'connected']);
    expect(serverOf(ensemble, 'c1')).not.toBe('zk1');
  });

  test('a server rejects a client that has seen a newer zxid', () => {
    const ensemble = withReaders();
    for (const other of ['zk2', 'zk3']) link(ensemble, 'zk1', other, true);
    sendCall(ensemble, 'c2', 'new', [set('/n', 'new'), read('/n')]);
    run(ensemble, 1);
    bind(ensemble, 'c2', 'zk1');
    sendCall(ensemble, 'c2', 'again', [read('/n')]);
    // zk1 still serves its own client, but not the one that has seen newer data.
    run(ensemble, 7);
    sendCall(ensemble, 'c1', 'stale', [read('/n')]);
    run(ensemble, 0.5);
    expect([seen(ensemble, 'c1', 'stale'), seen(ensemble, 'c2', 'again')]).toEqual(['old', null]);
    for (const host of SERVERS) link(ensemble, 'c2', host, false);
    run(ensemble, 20);
    expect(seen(ensemble, 'c2', 'again')).toBe('new');
  });

  test('sync makes a follower catch up with the leader, but a plain read does not', () => {
    const ensemble = withReaders();
    // Messages from the leader take 400 ms to reach zk1, in order.
    const slow = { latencyUs: 400_000, jitterUs: 0, lossPerMillion: 0, bytesPerSecond: 1_000_000_000 };
    command(ensemble, 'zk3', { type: 'setLink', to: 0, cut: null, settings: slow });
    sendCall(ensemble, 'c2', 'new', [set('/n', 'new')]);
    run(ensemble, 0.1);
    expect(resultsOf(ensemble, 'c2', 'new')?.[0]?.ok).toBe(true);
    sendCall(ensemble, 'c1', 'plain', [read('/n')]);
    sendCall(ensemble, 'c1', 'synced', [{ op: 'sync', path: '/n' }, read('/n')]);
    run(ensemble, 2);
    expect([seen(ensemble, 'c1', 'plain'), seen(ensemble, 'c1', 'synced')]).toEqual(['old', 'new']);
  });
});

describe('majorities', () => {
  test.each([
    [1, 0],
    [3, 1],
    [5, 2],
  ])('%i servers tolerate %i failures, and one more blocks writes', (size, spare) => {
    const ensemble = newEnsemble(size, 1);
    run(ensemble, 3);
    for (let i = 0; i < spare; i++) command(ensemble, `zk${size - i}`, { type: 'kill' });
    run(ensemble, 25);
    sendCall(ensemble, 'c1', 'go on', [create('/a')]);
    run(ensemble, 5);
    expect(resultsOf(ensemble, 'c1', 'go on')?.[0]?.ok).toBe(true);
    command(ensemble, `zk${size - spare}`, { type: 'kill' });
    run(ensemble, 25);
    sendCall(ensemble, 'c1', 'wait', [create('/b')]);
    run(ensemble, 30);
    expect([resultsOf(ensemble, 'c1', 'wait'), leaders(ensemble)]).toEqual([null, []]);
    command(ensemble, `zk${size - spare}`, { type: 'start' });
    run(ensemble, 40);
    expect(resultsOf(ensemble, 'c1', 'wait')?.[0]?.ok).toBe(true);
  });

  test('a leader stops serving after syncLimit without a majority', () => {
    const ensemble = withReaders();
    for (const other of ['zk1', 'zk2']) link(ensemble, 'zk3', other, true);
    const cutUs = ensemble.nowUs;
    run(ensemble, 20);
    const lost = eventsOf(ensemble, 'ZooKeeperQuorumLost').find(({ host }) => host === 'zk3');
    const seconds = ((lost?.id.atUs ?? 0) - cutUs) / 1e6;
    expect(seconds).toBeGreaterThan(9);
    expect(seconds).toBeLessThan(12);
    expect(leaders(ensemble)).toEqual(['zk2']);
  });
});

describe('sessions', () => {
  test('pings to a follower keep a session alive on the leader', () => {
    const ensemble = withReaders();
    sendCall(ensemble, 'c1', 'e', [create('/e', '', true)]);
    run(ensemble, 90);
    expect(znodes(ensemble, 'zk3')).toContain('/e');
    expect(eventsOf(ensemble, 'ZooKeeperSessionExpiring')).toEqual([]);
  });

  test('sessions on a follower expire when it is partitioned from the leader', () => {
    const ensemble = withReaders();
    sendCall(ensemble, 'c1', 'e', [create('/e', '', true)]);
    run(ensemble, 1);
    for (const other of ['zk2', 'zk3']) link(ensemble, 'zk1', other, true);
    run(ensemble, 30);
    expect([znodes(ensemble, 'zk3').includes('/e'), znodes(ensemble, 'zk1').includes('/e')]).toEqual([false, true]);
  });
});

describe('disk faults', () => {
  const isRunning = (ensemble: Ensemble, host: string): boolean =>
    runnerOf(ensemble, host).state.process.status === 'running';

  test('a leader with a full disk is replaced without data loss and rejoins when space is freed', () => {
    const ensemble = withReaders();
    command(ensemble, 'zk3', { type: 'fillDisk', freeBytes: 0 });
    for (const host of SERVERS) link(ensemble, 'c2', host, false);
    sendCall(ensemble, 'c2', 'new', [set('/n', 'new')]);
    run(ensemble, 30);
    expect([
      leaders(ensemble),
      isRunning(ensemble, 'zk3'),
      serverState(ensemble, 'zk3')?.following?.upToDate ?? false,
    ]).toEqual([['zk2'], true, false]);
    expect(resultsOf(ensemble, 'c2', 'new')?.[0]?.ok).toBe(true);
    expect(eventsOf(ensemble, 'ZooKeeperDiskRefused').map(({ event }) => event)).toMatchObject([
      { server: 3, error: 'ENOSPC' },
    ]);
    command(ensemble, 'zk3', { type: 'fillDisk', freeBytes: null });
    run(ensemble, 90);
    expect([serverState(ensemble, 'zk3')?.following?.upToDate, trees(ensemble).size]).toEqual([true, 1]);
    expect(eventsOf(ensemble, 'ZooKeeperLeaderEstablished').length).toBe(2);
  });

  test('a follower with a slow disk is dropped after syncLimit without blocking writes', () => {
    const ensemble = withReaders();
    command(ensemble, 'zk1', { type: 'slowDisk', factor: 20_000 });
    sendCall(ensemble, 'c2', 'new', [set('/n', 'new')]);
    run(ensemble, 1);
    expect(resultsOf(ensemble, 'c2', 'new')?.[0]?.ok).toBe(true);
    run(ensemble, 8);
    expect(serverState(ensemble, 'zk3')?.leading?.learners.map((one) => one.id)).toContain(1);
    run(ensemble, 3);
    expect(
      serverState(ensemble, 'zk3')
        ?.leading?.learners.filter((one) => one.upToDate)
        .map((one) => one.id),
    ).toEqual([2]);
  });

  test('a standalone server exits when its disk fails', () => {
    const ensemble = newEnsemble(1, 1);
    run(ensemble, 3);
    command(ensemble, 'zk1', { type: 'failDisk', dir: '', fails: true });
    sendCall(ensemble, 'c1', 'w', [create('/a')]);
    run(ensemble, 1);
    expect([isRunning(ensemble, 'zk1'), resultsOf(ensemble, 'c1', 'w')]).toEqual([false, null]);
  });
});
