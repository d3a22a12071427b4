import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../../../machine/contract.ts';
import {
  resultsOf,
  sendCall,
  command,
  eventsOf,
  leaders,
  link,
  newEnsemble,
  run,
  serverOf,
  serverState,
  zkEvents,
  znode,
  znodes,
} from './ensemble.test-support.ts';

const create = (path: string, data = '', kind: { ephemeral?: boolean; sequential?: boolean } = {}) =>
  ({ op: 'create', path, data, ephemeral: kind.ephemeral ?? false, sequential: kind.sequential ?? false }) as const;
const read = (path: string, watch = false) => ({ op: 'getData', path, watch }) as const;

describe('election and broadcast', () => {
  for (const size of [1, 3, 5]) {
    test(`${size} servers elect the highest id and commit writes by majority`, () => {
      const ensemble = newEnsemble(size, 1);
      run(ensemble, 3);
      expect(leaders(ensemble)).toEqual([`zk${size}`]);
      sendCall(ensemble, 'c1', 'w', [
        create('/a', 'one'),
        { op: 'setData', path: '/a', data: 'two', version: 0 },
        read('/a'),
      ]);
      run(ensemble, 1);
      const results = resultsOf(ensemble, 'c1', 'w');
      expect(results?.map((result) => result.ok)).toEqual([true, true, true]);
      expect(results?.[2]).toMatchObject({ data: 'two', stat: { version: 1 } });
      for (let i = 1; i <= size; i++) expect(znode(ensemble, `zk${i}`, '/a')).toBe('two');
    });
  }

  test('elects a new leader in a higher epoch without losing acknowledged writes when the leader dies', () => {
    const ensemble = newEnsemble(3, 1);
    run(ensemble, 3);
    sendCall(ensemble, 'c1', 'w', [create('/a', '1')]);
    run(ensemble, 1);
    command(ensemble, 'zk3', { type: 'kill' });
    run(ensemble, 15);
    expect(leaders(ensemble)).toEqual(['zk2']);
    sendCall(ensemble, 'c1', 'w2', [create('/b', '2')]);
    run(ensemble, 20);
    expect(resultsOf(ensemble, 'c1', 'w2')?.[0]?.ok).toBe(true);
    command(ensemble, 'zk3', { type: 'start' });
    run(ensemble, 10);
    expect(leaders(ensemble)).toEqual(['zk2']);
    expect([znode(ensemble, 'zk3', '/a'), znode(ensemble, 'zk3', '/b')]).toEqual(['1', '2']);
    expect(
      eventsOf(ensemble, 'ZooKeeperLeaderEstablished').map((record) => 'epoch' in record.event && record.event.epoch),
    ).toEqual([1, 2]);
    expect(zkEvents(ensemble, 'c1').some((one) => one.type === 'zkSession' && one.state === 'expired')).toBe(false);
  });

  test('commits an unacknowledged proposal only if the next leader has it', () => {
    const ensemble = newEnsemble(3, 1);
    for (const host of ['zk1', 'zk2']) link(ensemble, 'c1', host, true);
    run(ensemble, 20);
    expect([leaders(ensemble), serverOf(ensemble, 'c1')]).toEqual([['zk3'], 'zk3']);
    // Only zk2 receives the write, and its ACK never reaches the leader.
    link(ensemble, 'zk3', 'zk1', true);
    command(ensemble, 'zk2', { type: 'setLink', to: 2, cut: true, settings: null });
    sendCall(ensemble, 'c1', 'w', [create('/seen')]);
    run(ensemble, 0.1);
    expect([znode(ensemble, 'zk3', '/seen'), resultsOf(ensemble, 'c1', 'w')]).toEqual([null, null]);
    link(ensemble, 'zk3', 'zk2', true);
    sendCall(ensemble, 'c1', 'w2', [create('/unseen')]);
    run(ensemble, 0.1);
    command(ensemble, 'zk3', { type: 'kill' });
    run(ensemble, 20);
    expect([leaders(ensemble), znode(ensemble, 'zk1', '/seen'), znode(ensemble, 'zk1', '/unseen')]).toEqual([
      ['zk2'],
      '',
      null,
    ]);
    for (const host of ['zk1', 'zk2']) link(ensemble, 'c1', host, false);
    run(ensemble, 10);
    // On retry, the first create finds the znode that it had already created.
    expect([resultsOf(ensemble, 'c1', 'w')?.[0], resultsOf(ensemble, 'c1', 'w2')?.[0]?.ok]).toEqual([
      { ok: false, op: 'create', error: 'NODEEXISTS' },
      true,
    ]);
  });

  test('blocks writes and session expiry without a majority, and resumes when it returns', () => {
    const ensemble = newEnsemble(3, 1);
    run(ensemble, 3);
    sendCall(ensemble, 'c1', 'e', [create('/e', '', { ephemeral: true })]);
    run(ensemble, 1);
    command(ensemble, 'zk2', { type: 'kill' });
    command(ensemble, 'zk3', { type: 'kill' });
    run(ensemble, 20);
    expect(leaders(ensemble)).toEqual([]);
    sendCall(ensemble, 'c1', 'w', [create('/later')]);
    run(ensemble, 40);
    expect(resultsOf(ensemble, 'c1', 'w')).toBeNull();
    command(ensemble, 'zk2', { type: 'start' });
    run(ensemble, 15);
    expect(resultsOf(ensemble, 'c1', 'w')?.[0]?.ok).toBe(true);
    expect(znodes(ensemble, 'zk1')).toContain('/e');
    expect(eventsOf(ensemble, 'ZooKeeperSessionClosed')).toEqual([]);
  });

  test('keeps an acknowledged write after all three servers lose power', () => {
    const ensemble = newEnsemble(3, 1);
    run(ensemble, 3);
    sendCall(ensemble, 'c1', 'w', [create('/safe', 'yes')]);
    run(ensemble, 0.05);
    expect(resultsOf(ensemble, 'c1', 'w')?.[0]?.ok).toBe(true);
    for (const host of ['zk1', 'zk2', 'zk3'])
      command(ensemble, host, { type: 'powerOff', exactDevice: null, torn: false });
    run(ensemble, 1);
    for (const host of ['zk1', 'zk2', 'zk3']) command(ensemble, host, { type: 'start' });
    run(ensemble, 10);
    expect(['zk1', 'zk2', 'zk3'].map((host) => znode(ensemble, host, '/safe'))).toEqual(['yes', 'yes', 'yes']);
  });
});

describe('joining', () => {
  test('keeps the established leader when the server with the highest id rejoins', () => {
    const ensemble = newEnsemble(5, 0);
    command(ensemble, 'zk5', { type: 'kill' });
    run(ensemble, 5);
    expect(leaders(ensemble)).toEqual(['zk4']);
    command(ensemble, 'zk5', { type: 'start' });
    run(ensemble, 5);
    expect([leaders(ensemble), eventsOf(ensemble, 'ZooKeeperLeaderEstablished').length]).toEqual([['zk4'], 1]);
    expect(serverState(ensemble, 'zk5')?.following?.upToDate).toBe(true);
  });
});

describe('znodes', () => {
  test('returns errors, checks versions, numbers sequential names and applies multi atomically', () => {
    const ensemble = newEnsemble(3, 1);
    run(ensemble, 3);
    sendCall(ensemble, 'c1', 'w', [
      create('/p'),
      create('/p/s-', '', { sequential: true }),
      create('/p/s-', '', { sequential: true }),
      create('/p'),
      create('/x/y'),
      { op: 'delete', path: '/p', version: -1 },
      { op: 'setData', path: '/p', data: 'v', version: 7 },
      create('/e', '', { ephemeral: true }),
      create('/e/child'),
      { op: 'multi', operations: [create('/m1'), { op: 'check', path: '/p', version: 5 }, create('/m2')] },
      { op: 'multi', operations: [create('/m1'), { op: 'setData', path: '/m1', data: 'x', version: 0 }] },
    ]);
    run(ensemble, 1);
    expect(
      resultsOf(ensemble, 'c1', 'w')?.map((result) =>
        result.ok ? ('path' in result ? result.path : result.op) : result.error,
      ),
    ).toEqual([
      '/p',
      '/p/s-0000000000',
      '/p/s-0000000001',
      'NODEEXISTS',
      'NONODE',
      'NOTEMPTY',
      'BADVERSION',
      '/e',
      'NOCHILDRENFOREPHEMERALS',
      'BADVERSION',
      'multi',
    ]);
    expect(resultsOf(ensemble, 'c1', 'w')?.[9]).toMatchObject({
      failedIndex: 1,
      errors: [null, 'BADVERSION', 'RUNTIMEINCONSISTENCY'],
    });
    expect(znodes(ensemble, 'zk1')).toEqual([
      '/',
      '/e',
      '/m1',
      '/p',
      '/p/s-0000000000',
      '/p/s-0000000001',
      '/zookeeper',
      '/zookeeper/config',
      '/zookeeper/quota',
    ]);
  });

  test('fires watches once and before newer data, including for changes made while disconnected', () => {
    const ensemble = newEnsemble(3, 2);
    run(ensemble, 3);
    sendCall(ensemble, 'c1', 'r', [
      { op: 'exists', path: '/w', watch: true },
      { op: 'getChildren', path: '/', watch: true },
    ]);
    run(ensemble, 1);
    sendCall(ensemble, 'c2', 'w', [create('/w', '1'), { op: 'setData', path: '/w', data: '2', version: -1 }]);
    run(ensemble, 1);
    const fired = (): string[] =>
      zkEvents(ensemble, 'c1').flatMap((one) => (one.type === 'zkWatch' ? [`${one.kind} ${one.path}`] : []));
    expect(fired()).toEqual(['created /w', 'childrenChanged /']);
    sendCall(ensemble, 'c1', 'r2', [read('/w', true)]);
    run(ensemble, 1);
    for (const host of ['zk1', 'zk2', 'zk3']) link(ensemble, 'c1', host, true);
    run(ensemble, 8);
    sendCall(ensemble, 'c2', 'w2', [{ op: 'setData', path: '/w', data: '3', version: -1 }]);
    run(ensemble, 1);
    for (const host of ['zk1', 'zk2', 'zk3']) link(ensemble, 'c1', host, false);
    run(ensemble, 10);
    expect(fired().at(-1)).toBe('dataChanged /w');
    expect(fired().length).toBe(3);
  });
});

describe('ordering', () => {
  test('orders reads after earlier writes, and sync after all proposals', () => {
    const ensemble = newEnsemble(3, 2);
    run(ensemble, 3);
    sendCall(ensemble, 'c1', 'w', [
      create('/n', '0'),
      ...[1, 2, 3].flatMap((i) => [{ op: 'setData', path: '/n', data: String(i), version: -1 } as const, read('/n')]),
    ]);
    run(ensemble, 1);
    expect(
      resultsOf(ensemble, 'c1', 'w')?.flatMap((result) => (result.ok && result.op === 'getData' ? [result.data] : [])),
    ).toEqual(['1', '2', '3']);
    sendCall(ensemble, 'c1', 'more', [{ op: 'setData', path: '/n', data: 'fresh', version: -1 }]);
    run(ensemble, 0.004);
    sendCall(ensemble, 'c2', 'synced', [{ op: 'sync', path: '/n' }, read('/n')]);
    run(ensemble, 1);
    expect(resultsOf(ensemble, 'c2', 'synced')?.[1]).toMatchObject({ data: 'fresh' });
  });
});

describe('sessions', () => {
  test('deletes ephemerals 12 to 21 s after a client dies, and immediately when it closes its session', () => {
    for (const seed of [1, 2, 3, 4]) {
      const ensemble = newEnsemble(3, 2, seed);
      run(ensemble, 3 + seed * 0.7);
      sendCall(ensemble, 'c1', 'e', [create('/e1', '', { ephemeral: true })]);
      sendCall(ensemble, 'c2', 'e', [create('/e2', '', { ephemeral: true })]);
      run(ensemble, 1);
      command(ensemble, 'c2', { type: 'client', command: { close: true } as never });
      run(ensemble, 0.5);
      expect(znodes(ensemble, 'zk1')).not.toContain('/e2');
      const killedUs = ensemble.nowUs;
      command(ensemble, 'c1', { type: 'kill' });
      run(ensemble, 30);
      const closed = eventsOf(ensemble, 'ZooKeeperSessionClosed').find(
        (record) => 'expired' in record.event && record.event.expired,
      ) as TraceRecord;
      const seconds = (closed.id.atUs - killedUs) / 1e6;
      expect(seconds).toBeGreaterThan(12);
      expect(seconds).toBeLessThan(21);
      const expiring = eventsOf(ensemble, 'ZooKeeperSessionExpiring')[0] as TraceRecord;
      expect(expiring.id.atUs % 2_000_000).toBe(0);
      expect(znodes(ensemble, 'zk1')).not.toContain('/e1');
    }
  });

  test('rejects a late write on a connection that the client has abandoned', () => {
    const ensemble = newEnsemble(3, 1);
    run(ensemble, 3);
    sendCall(ensemble, 'c1', 'first', [create('/n')]);
    run(ensemble, 1);
    const left = serverOf(ensemble, 'c1');
    link(ensemble, 'c1', left, true);
    sendCall(ensemble, 'c1', 'late', [{ op: 'setData', path: '/n', data: 'late', version: -1 }]);
    run(ensemble, 15);
    expect([serverOf(ensemble, 'c1') === left, resultsOf(ensemble, 'c1', 'late')?.[0]?.ok]).toEqual([false, true]);
    sendCall(ensemble, 'c1', 'newer', [{ op: 'setData', path: '/n', data: 'newer', version: -1 }]);
    run(ensemble, 0.5);
    link(ensemble, 'c1', left, false);
    run(ensemble, 3);
    expect(['zk1', 'zk2', 'zk3'].map((host) => znode(ensemble, host, '/n'))).toEqual(['newer', 'newer', 'newer']);
    const kinds = eventsOf(ensemble, 'ZooKeeperTransactionApplied').flatMap(({ event }) =>
      event.type === 'ZooKeeperTransactionApplied' && event.server === 1 ? [event.kind] : [],
    );
    expect(kinds).toEqual(['createSession', 'create', 'setData', 'setData', 'error']);
    expect(
      zkEvents(ensemble, 'c1')
        .filter((one) => one.type === 'zkSession')
        .map((one) => one.state),
    ).toEqual(['established', 'disconnected', 'connected']);
  });

  test('keeps a session under a new leader and restarts its timeout', () => {
    const ensemble = newEnsemble(3, 1);
    run(ensemble, 3);
    sendCall(ensemble, 'c1', 'e', [create('/e', '', { ephemeral: true })]);
    run(ensemble, 1);
    command(ensemble, 'c1', { type: 'kill' });
    run(ensemble, 10);
    command(ensemble, 'zk3', { type: 'kill' });
    run(ensemble, 17);
    expect([leaders(ensemble), znodes(ensemble, 'zk1').includes('/e')]).toEqual([['zk2'], true]);
    run(ensemble, 5);
    expect(znodes(ensemble, 'zk1')).not.toContain('/e');
  });

  test('reports expiry and opens a new session when a client reconnects after a long partition', () => {
    const ensemble = newEnsemble(3, 1);
    run(ensemble, 3);
    for (const host of ['zk1', 'zk2', 'zk3']) link(ensemble, 'c1', host, true);
    run(ensemble, 40);
    expect(zkEvents(ensemble, 'c1').map((one) => one.type === 'zkSession' && one.state)).toEqual([
      'established',
      'disconnected',
    ]);
    for (const host of ['zk1', 'zk2', 'zk3']) link(ensemble, 'c1', host, false);
    run(ensemble, 20);
    expect(zkEvents(ensemble, 'c1').map((one) => one.type === 'zkSession' && one.state)).toEqual([
      'established',
      'disconnected',
      'expired',
      'established',
    ]);
  });
});
