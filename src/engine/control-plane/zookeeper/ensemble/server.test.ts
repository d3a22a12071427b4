import { describe, expect, test } from 'vitest';
import { arrayToList } from '../../../kernel/persistent-array.ts';
import { sized } from '../../../protocol/zookeeper-messages.ts';
import type { Unsized, ZkClientMessage } from '../../../protocol/zookeeper-types.ts';
import {
  servingFollower,
  ELECTION,
  EPOCH_1,
  feed,
  completeFlush,
  flushes,
  follow,
  receive,
  messages,
  sentMessages,
  startedServer,
  write,
  type IsolatedServer,
} from './isolated-server.test-support.ts';

describe('a follower', () => {
  test('persists an accepted epoch before acknowledging it, and votes for it only once', () => {
    const lone = startedServer();
    const connection = follow(lone);
    expect(messages(lone, 'zabFollowerInfo')).toMatchObject([{ from: 1, acceptedEpoch: 0 }]);
    receive(lone, connection, { kind: 'zabLeaderInfo', epoch: 1 });
    expect(sentMessages(lone)).toEqual([]);
    completeFlush(lone, 'version-2/acceptedEpoch.tmp');
    expect(messages(lone, 'zabAckEpoch')).toMatchObject([{ currentEpoch: 0, lastZxid: 0 }]);

    feed(lone, { type: 'closed', owner: 'quorum', connection, reason: 'reset' });
    const again = follow(lone);
    receive(lone, again, { kind: 'zabLeaderInfo', epoch: 1 });
    expect(messages(lone, 'zabAckEpoch')).toMatchObject([{ currentEpoch: -1 }]);
    receive(lone, again, { kind: 'zabLeaderInfo', epoch: 0 });
    expect(lone.state.phase).toBe('looking');
  });

  test('acknowledges NEWLEADER after flushing the history and then the current epoch', () => {
    const lone = startedServer();
    const connection = follow(lone);
    receive(lone, connection, { kind: 'zabLeaderInfo', epoch: 2 });
    completeFlush(lone, 'version-2/acceptedEpoch.tmp');
    receive(lone, connection, { kind: 'zabDiff', zxid: EPOCH_1 + 1 });
    receive(lone, connection, { kind: 'zabProposal', transaction: write(EPOCH_1 + 1) });
    const logFlush = flushes(lone);
    expect(logFlush.map((flush) => flush.path)).toEqual(['version-2/log.100000001']);
    receive(lone, connection, { kind: 'zabNewLeader', epoch: 2 });
    expect(lone.effects).toEqual([]);
    feed(lone, { type: 'diskDone', owner: 'zk', operation: logFlush[0]?.operation ?? 0, path: '', error: null });
    expect(sentMessages(lone)).toEqual([]);
    expect(lone.state.currentEpoch).toBe(0);
    completeFlush(lone, 'version-2/currentEpoch.tmp');
    expect(lone.state.currentEpoch).toBe(2);
    expect(messages(lone, 'zabAckNewLeader')).toMatchObject([{ epoch: 2, zxid: EPOCH_1 + 1 }]);
  });

  test('acknowledges proposals after they are flushed, with one flush at a time', () => {
    const { lone, connection } = servingFollower();
    receive(lone, connection, { kind: 'zabProposal', transaction: write(EPOCH_1 + 1) });
    expect(sentMessages(lone)).toEqual([]);
    const first = flushes(lone)[0];
    receive(lone, connection, { kind: 'zabProposal', transaction: write(EPOCH_1 + 2) });
    receive(lone, connection, { kind: 'zabProposal', transaction: write(EPOCH_1 + 3) });
    expect(flushes(lone)).toEqual([]);
    feed(lone, { type: 'diskDone', owner: 'zk', operation: first?.operation ?? 0, path: '', error: null });
    expect(messages(lone, 'zabAck').map((ack) => ack.zxid - EPOCH_1)).toEqual([1]);
    completeFlush(lone, 'version-2/log.100000001');
    expect(messages(lone, 'zabAck').map((ack) => ack.zxid - EPOCH_1)).toEqual([2, 3]);
    expect(lone.state.tree.lastZxid).toBe(0);
    receive(lone, connection, { kind: 'zabCommit', zxid: EPOCH_1 + 2 });
    expect(lone.state.tree.lastZxid).toBe(EPOCH_1 + 2);
  });

  test('truncates transactions that the leader lacks and acknowledges after the flush', () => {
    const { lone, connection } = servingFollower();
    for (const count of [1, 2, 3])
      receive(lone, connection, { kind: 'zabProposal', transaction: write(EPOCH_1 + count) });
    const sizes = arrayToList(lone.state.log.transactions).map((entry) => entry.endBytes);
    feed(lone, { type: 'closed', owner: 'quorum', connection, reason: 'reset' });
    const next = follow(lone);
    receive(lone, next, { kind: 'zabLeaderInfo', epoch: 2 });
    completeFlush(lone, 'version-2/acceptedEpoch.tmp');
    expect(messages(lone, 'zabAckEpoch')).toMatchObject([{ currentEpoch: 1, lastZxid: EPOCH_1 + 3 }]);
    receive(lone, next, { kind: 'zabTrunc', zxid: EPOCH_1 + 1 });
    expect(lone.effects).toContainEqual({ type: 'resize', path: 'version-2/log.100000001', sizeBytes: sizes[0] });
    const cut = flushes(lone)[0];
    expect([lone.state.log.lastZxid, lone.state.tree.lastZxid]).toEqual([EPOCH_1 + 1, EPOCH_1 + 1]);
    receive(lone, next, { kind: 'zabNewLeader', epoch: 2 });
    expect(lone.effects).toEqual([]);
    feed(lone, { type: 'diskDone', owner: 'zk', operation: cut?.operation ?? 0, path: '', error: null });
    completeFlush(lone, 'version-2/currentEpoch.tmp');
    expect(sentMessages(lone)).toEqual(['zabAckNewLeader']);
  });

  test('returns to LOOKING when its disk fails and acknowledges nothing until a flush succeeds', () => {
    const { lone, connection } = servingFollower();
    receive(lone, connection, { kind: 'zabProposal', transaction: write(EPOCH_1 + 1) });
    completeFlush(lone, 'version-2/log.100000001', 'EIO');
    expect([lone.state.phase, messages(lone, 'zabAck')]).toEqual(['looking', []]);
    lone.nowUs += 2_000_000;
    feed(lone, { type: 'timer', owner: 'zk', name: 'look' });
    const next = follow(lone);
    receive(lone, next, { kind: 'zabLeaderInfo', epoch: 1 });
    receive(lone, next, { kind: 'zabDiff', zxid: EPOCH_1 + 1 });
    receive(lone, next, { kind: 'zabNewLeader', epoch: 1 });
    expect(sentMessages(lone)).toEqual([]);
    completeFlush(lone, 'version-2/log.100000001');
    expect(messages(lone, 'zabAckNewLeader')).toMatchObject([{ zxid: EPOCH_1 + 1 }]);
  });

  test('leaves a leader that is silent for longer than syncLimit', () => {
    const { lone, connection } = servingFollower();
    lone.nowUs += 9_000_000;
    feed(lone, { type: 'timer', owner: 'zk', name: 'tick' });
    expect(lone.state.phase).toBe('following');
    lone.nowUs += 1_100_000;
    feed(lone, { type: 'timer', owner: 'zk', name: 'tick' });
    expect(lone.state.phase).toBe('looking');
    expect(lone.effects).toContainEqual({ type: 'close', connection });
  });

  test('tries five times to connect to a leader that is not ready', () => {
    const lone = startedServer();
    let connection = follow(lone);
    for (let attempt = 2; attempt <= 5; attempt++) {
      feed(lone, { type: 'closed', owner: 'quorum', connection, reason: 'closed' });
      expect(lone.effects).toMatchObject([{ type: 'setTimer', name: 'connect' }]);
      feed(lone, { type: 'timer', owner: 'zk', name: 'connect' });
      connection = lone.state.following?.connection ?? 0;
      expect(lone.effects).toMatchObject([{ type: 'connect', host: 'zk3', port: 2888 }]);
    }
    feed(lone, { type: 'closed', owner: 'quorum', connection, reason: 'refused' });
    expect(lone.state.phase).toBe('looking');
  });

  test('sends only a pong and keeps its state when idle', () => {
    const { lone, connection } = servingFollower();
    const before = lone.state;
    receive(lone, connection, { kind: 'zabPing' });
    expect(sentMessages(lone)).toEqual(['zabPong']);
    feed(lone, { type: 'timer', owner: 'zk', name: 'tick' });
    expect(lone.effects).toMatchObject([{ type: 'setTimer', name: 'tick' }]);
    expect([lone.state.log, lone.state.tree, lone.state.clients]).toEqual([before.log, before.tree, before.clients]);
  });
});

describe('clients of a follower', () => {
  const SESSION = '0300000000000000';

  function client(lone: IsolatedServer, connection: number, message: Unsized<ZkClientMessage>): void {
    feed(lone, { type: 'received', owner: 'accepted', connection, message: sized<ZkClientMessage>(message) });
  }

  function arrive(lone: IsolatedServer, connection: number, lastZxidSeen: number): void {
    feed(lone, { type: 'accepted', connection, port: 2181, peer: 'b1' });
    client(lone, connection, { kind: 'zkConnect', lastZxidSeen, timeoutMs: 18_000, sessionId: SESSION });
  }

  test('rejects a client that has seen a newer zxid', () => {
    const { lone } = servingFollower();
    arrive(lone, 60, EPOCH_1 + 1);
    expect(lone.effects).toEqual([{ type: 'close', connection: 60 }]);
  });

  test.each([
    [1, 4000],
    [18_000, 18_000],
    [100_000, 40_000],
  ])('clamps a session timeout of %i ms to %i (2 to 20 ticks)', (timeoutMs, negotiated) => {
    const { lone } = servingFollower();
    feed(lone, { type: 'accepted', connection: 60, port: 2181, peer: 'b1' });
    client(lone, 60, { kind: 'zkConnect', lastZxidSeen: 0, timeoutMs, sessionId: '0000000000000000' });
    expect(messages(lone, 'zabRequest')).toMatchObject([{ operation: { op: 'createSession', timeoutMs: negotiated } }]);
  });

  test('closes client connections without a quorum', () => {
    const lone = startedServer();
    arrive(lone, 60, 0);
    expect(lone.effects).toEqual([{ type: 'close', connection: 60 }]);
  });

  test('revalidates a session with the leader and closes its older connection', () => {
    const { lone, connection } = servingFollower();
    arrive(lone, 60, 0);
    expect(messages(lone, 'zabRevalidate')).toMatchObject([{ sessionId: SESSION }]);
    receive(lone, connection, { kind: 'zabRevalidated', sessionId: SESSION, valid: true });
    expect(lone.effects).toMatchObject([
      { type: 'send', connection: 60, message: { kind: 'zkConnected', sessionId: SESSION, timeoutMs: 18_000 } },
    ]);
    arrive(lone, 61, 0);
    expect(lone.effects).toMatchObject([
      { type: 'close', connection: 60 },
      { type: 'send', connection, message: { kind: 'zabRevalidate' } },
    ]);
    receive(lone, connection, { kind: 'zabRevalidated', sessionId: SESSION, valid: false });
    expect(lone.effects).toMatchObject([
      { type: 'send', connection: 61, message: { kind: 'zkConnected', timeoutMs: 0 } },
      { type: 'close', connection: 61 },
    ]);
  });

  test('reports active sessions with the next ping and closes timed-out connections', () => {
    const { lone, connection } = servingFollower();
    arrive(lone, 60, 0);
    receive(lone, connection, { kind: 'zabRevalidated', sessionId: SESSION, valid: true });
    client(lone, 60, { kind: 'zkPing' });
    receive(lone, connection, { kind: 'zabPing' });
    expect(messages(lone, 'zabPong')).toMatchObject([{ touched: [SESSION] }]);
    receive(lone, connection, { kind: 'zabPing' });
    expect(messages(lone, 'zabPong')).toMatchObject([{ touched: [] }]);
    for (const passedUs of [17_000_000, 1_100_000]) {
      lone.nowUs += passedUs;
      receive(lone, connection, { kind: 'zabPing' });
      feed(lone, { type: 'timer', owner: 'zk', name: 'tick' });
    }
    expect(lone.effects[0]).toEqual({ type: 'close', connection: 60 });
  });

  test('serves a read only after the preceding write, even a failed one', () => {
    const { lone, connection } = servingFollower();
    arrive(lone, 60, 0);
    receive(lone, connection, { kind: 'zabRevalidated', sessionId: SESSION, valid: true });
    client(lone, 60, { kind: 'zkRequest', xid: 1, operation: { op: 'delete', path: '/none', version: -1 } });
    expect(messages(lone, 'zabRequest')).toMatchObject([{ sessionId: SESSION, xid: 1 }]);
    client(lone, 60, { kind: 'zkRequest', xid: 2, operation: { op: 'exists', path: '/', watch: false } });
    expect(sentMessages(lone)).toEqual([]);
    receive(lone, connection, {
      kind: 'zabProposal',
      transaction: { ...write(EPOCH_1 + 1), body: { type: 'error', error: 'NONODE' } },
    });
    receive(lone, connection, { kind: 'zabCommit', zxid: EPOCH_1 + 1 });
    expect(lone.effects.filter((effect) => effect.type === 'send')).toMatchObject([
      { message: { kind: 'zkReply', xid: 1, zxid: EPOCH_1 + 1, result: { error: 'NONODE' } } },
      { message: { kind: 'zkReply', xid: 2, zxid: EPOCH_1 + 1, result: { error: null } } },
    ]);
  });
});

describe('a leader', () => {
  /** Returns a server that has won the election with server 2's vote. */
  function leading(): IsolatedServer {
    const lone = startedServer();
    receive(lone, ELECTION, {
      kind: 'zabNotification',
      from: 2,
      vote: lone.state.election.vote,
      round: 1,
      state: 'looking',
    });
    feed(lone, { type: 'timer', owner: 'zk', name: 'finalize' });
    expect(lone.state.phase).toBe('leading');
    return lone;
  }

  test('does not count a follower that had already accepted the epoch', () => {
    const lone = leading();
    feed(lone, { type: 'accepted', connection: 50, port: 2888, peer: 'zk2' });
    receive(lone, 50, { kind: 'zabFollowerInfo', from: 2, acceptedEpoch: 4 });
    completeFlush(lone, 'version-2/acceptedEpoch.tmp');
    expect(messages(lone, 'zabLeaderInfo')).toMatchObject([{ epoch: 5 }]);
    receive(lone, 50, { kind: 'zabAckEpoch', currentEpoch: -1, lastZxid: 0 });
    expect(lone.state.leading?.stage).toBe('discovery');
    receive(lone, 51, { kind: 'zabFollowerInfo', from: 3, acceptedEpoch: 0 });
    receive(lone, 51, { kind: 'zabAckEpoch', currentEpoch: 0, lastZxid: 0 });
    expect(lone.state.leading?.stage).toBe('synchronisation');
    expect(sentMessages(lone)).toEqual(['zabDiff', 'zabNewLeader', 'zabDiff', 'zabNewLeader']);
  });

  test('steps down when a follower has a newer history', () => {
    const lone = leading();
    receive(lone, 50, { kind: 'zabFollowerInfo', from: 2, acceptedEpoch: 0 });
    completeFlush(lone, 'version-2/acceptedEpoch.tmp');
    receive(lone, 50, { kind: 'zabAckEpoch', currentEpoch: 1, lastZxid: EPOCH_1 });
    expect(lone.state.phase).toBe('looking');
    expect(lone.effects).toContainEqual({ type: 'close', connection: 50 });
  });
});
