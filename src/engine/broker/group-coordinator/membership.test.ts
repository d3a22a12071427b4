import { describe, expect, it } from 'vitest';
import {
  assignment,
  BILLING,
  Calls,
  errorOf,
  newCoordinator,
  subscription,
  requireGroup,
} from './groups.test-support.ts';

function newCalls(configs: Readonly<Record<string, string>> = {}): Calls {
  return new Calls(newCoordinator(configs));
}

describe('joining', () => {
  it('requires a dynamic member to obtain an id before it joins', () => {
    const calls = newCalls();
    const first = calls.join({ clientId: 'shop' });
    expect(errorOf(first)).toBe('MEMBER_ID_REQUIRED');
    expect(first.response?.memberId).toMatch(/^shop-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/);
    expect(requireGroup(calls.broker)).toMatchObject({
      state: 'Empty',
      members: { size: 0 },
      pendingMembers: { size: 1 },
    });
    expect(errorOf(calls.join({ memberId: first.response?.memberId ?? '' }))).toBe('parked');
    expect(requireGroup(calls.broker)).toMatchObject({
      state: 'PreparingRebalance',
      members: { size: 1 },
      pendingMembers: { size: 0 },
    });
  });

  it('does not treat an issued id as a member and expires it after the session timeout', () => {
    const calls = newCalls();
    const memberId = calls.join().response?.memberId ?? '';
    expect(calls.heartbeat(memberId, 0)).toBe('UNKNOWN_MEMBER_ID');
    calls.advance(10_000);
    expect(errorOf(calls.join({ memberId }))).toBe('UNKNOWN_MEMBER_ID');
  });

  it('counts a member once if it lists a protocol twice', () => {
    const calls = newCalls();
    const range = { name: 'range', metadata: subscription(['orders']) };
    const join = calls.join({ version: 3, protocols: [range, range] });
    calls.advance(3000);
    expect(join.response).toMatchObject({ errorCode: 0, protocolName: 'range' });
  });

  it("rejects invalid joins with Kafka's errors", () => {
    const calls = newCalls({ 'group.max.size': '1' });
    expect(errorOf(calls.join({ groupId: '' }))).toBe('INVALID_GROUP_ID');
    expect(errorOf(calls.join({ sessionTimeoutMs: 5999 }))).toBe('INVALID_SESSION_TIMEOUT');
    expect(errorOf(calls.join({ sessionTimeoutMs: 1_800_001 }))).toBe('INVALID_SESSION_TIMEOUT');
    expect(errorOf(calls.join({ memberId: 'stranger' }))).toBe('UNKNOWN_MEMBER_ID');
    expect(errorOf(calls.join({ protocols: [] }))).toBe('INCONSISTENT_GROUP_PROTOCOL');
    calls.stableMember();
    const roundrobin = [{ name: 'roundrobin', metadata: subscription(['orders']) }];
    expect(errorOf(calls.join())).toBe('GROUP_MAX_SIZE_REACHED');
    const open = newCalls();
    open.stableMember();
    expect(errorOf(open.join({ protocols: roundrobin }))).toBe('INCONSISTENT_GROUP_PROTOCOL');
    expect(errorOf(open.join({ protocolType: 'connect' }))).toBe('INCONSISTENT_GROUP_PROTOCOL');
  });

  it('delays the first rebalance by three seconds, or six if a second member joins', () => {
    const alone = newCalls();
    const only = alone.joinWithId().call;
    alone.advance(2999);
    expect(errorOf(only)).toBe('parked');
    alone.advance(1);
    expect(only.response).toMatchObject({
      errorCode: 0,
      generationId: 1,
      protocolName: 'range',
      members: [{ groupInstanceId: null }],
    });

    const calls = newCalls();
    const first = calls.joinWithId({ clientId: 'a' });
    calls.advance(1000);
    const second = calls.joinWithId({ clientId: 'b' });
    calls.advance(4999);
    expect([errorOf(first.call), errorOf(second.call)]).toEqual(['parked', 'parked']);
    calls.advance(1);
    expect(first.call.response?.members.length).toBe(2);
    expect(second.call.response).toMatchObject({ generationId: 1, leader: first.memberId, members: [] });
  });

  it('selects the commonly supported protocol with the most votes', () => {
    const calls = newCalls();
    const protocols = (names: readonly string[]): { name: string; metadata: Uint8Array }[] =>
      names.map((name) => ({ name, metadata: subscription(['orders']) }));
    const calls3 = [
      ['sticky', 'range', 'roundrobin'],
      ['roundrobin', 'range'],
      ['roundrobin', 'range', 'sticky'],
    ].map((names, i) => calls.joinWithId({ clientId: `c${i}`, protocols: protocols(names) }).call);
    calls.advance(9000);
    expect(calls3.map((call) => call.response?.protocolName)).toEqual(['roundrobin', 'roundrobin', 'roundrobin']);
  });
});

describe('rebalance', () => {
  /** Creates a group in generation 1 with two members that have their assignments. */
  function pair(): { readonly calls: Calls; readonly a: string; readonly b: string } {
    const calls = newCalls();
    const [a, b] = [calls.joinWithId({ clientId: 'a' }).memberId, calls.joinWithId({ clientId: 'b' }).memberId];
    calls.advance(6000);
    calls.sync(b);
    calls.sync(a, { assignments: [{ memberId: a, assignment: assignment([0]) }] });
    return { calls, a, b };
  }

  it("sends no assignment until the leader's assignment is stored", () => {
    const calls = newCalls();
    const [a, b] = [calls.joinWithId({ clientId: 'a' }).memberId, calls.joinWithId({ clientId: 'b' }).memberId];
    calls.advance(6000);
    const follower = calls.sync(b);
    expect(errorOf(follower)).toBe('parked');
    const leader = calls.sync(a, { assignments: [{ memberId: b, assignment: assignment([1, 2]) }] });
    expect(follower.response).toMatchObject({ errorCode: 0, protocolName: 'range', assignment: assignment([1, 2]) });
    expect(leader.response?.assignment.length).toBe(0);
    expect(requireGroup(calls.broker)).toMatchObject({
      state: 'Stable',
      generationId: 1,
      subscribedTopics: ['orders'],
    });
    expect(calls.broker.traces.at(-1)).toMatchObject({
      type: 'GroupAssigned',
      assignment: [{ memberId: a }, { memberId: b, partitions: ['orders-1', 'orders-2'] }],
    });
  });

  it('reports revoked partitions as the reason when a cooperative member rejoins', () => {
    const { calls, a, b } = pair();
    // The subscription includes the owned partitions, so the coordinator sees it as changed.
    const changed = [{ name: 'range', metadata: subscription(['orders', 'more']) }];
    const reasonAfter = (memberId: string, fields: Parameters<Calls['join']>[0]): unknown => {
      calls.join({ memberId, protocols: changed, ...fields });
      return calls.broker.traces.findLast((event) => event.type === 'GroupRebalanceStarted');
    };
    expect(reasonAfter(b, { reason: 'need to revoke partitions and re-join' })).toMatchObject({
      reason: 'partitionsRevoked',
      memberId: b,
    });
    const other = pair();
    other.calls.join({ memberId: other.b, protocols: changed });
    expect(other.calls.broker.traces.findLast((event) => event.type === 'GroupRebalanceStarted')).toMatchObject({
      reason: 'protocolsChanged',
    });
    expect(a).not.toBe(b);
  });

  it('makes existing members rejoin when a third member joins', () => {
    const { calls, a, b } = pair();
    const { call: third } = calls.joinWithId({ clientId: 'c' });
    expect([calls.heartbeat(a), calls.heartbeat(b)]).toEqual(['REBALANCE_IN_PROGRESS', 'REBALANCE_IN_PROGRESS']);
    expect(errorOf(calls.sync(a))).toBe('REBALANCE_IN_PROGRESS');
    calls.join({ memberId: a, clientId: 'a' });
    expect(errorOf(third)).toBe('parked');
    calls.join({ memberId: b, clientId: 'b' });
    expect(third.response).toMatchObject({ generationId: 2, leader: a });
  });

  it('removes a member that sends heartbeats but does not rejoin in time, and picks a new leader', () => {
    const { calls, a, b } = pair();
    const rejoined = calls.join({
      memberId: b,
      clientId: 'b',
      protocols: [{ name: 'range', metadata: subscription(['orders', 'payments']) }],
    });
    for (let i = 0; i < 12; i++) {
      expect(calls.heartbeat(a)).toBe('REBALANCE_IN_PROGRESS');
      calls.advance(5000);
    }
    expect(rejoined.response).toMatchObject({ generationId: 2, leader: b, members: [{ memberId: b }] });
    expect(calls.heartbeat(a)).toBe('UNKNOWN_MEMBER_ID');
  });

  it('returns the current generation on a repeated join but rebalances when the leader rejoins', () => {
    const { calls, a, b } = pair();
    expect(calls.join({ memberId: b }).response).toMatchObject({ generationId: 1, leader: a, members: [] });
    expect(errorOf(calls.join({ memberId: a }))).toBe('parked');
    expect(requireGroup(calls.broker).state).toBe('PreparingRebalance');
  });

  it('removes a member that sends no SyncGroup within the rebalance timeout', () => {
    const calls = newCalls();
    const [a, b] = [calls.joinWithId({ clientId: 'a' }).memberId, calls.joinWithId({ clientId: 'b' }).memberId];
    calls.advance(6000);
    calls.sync(a);
    for (let i = 0; i < 12; i++) {
      calls.heartbeat(a);
      calls.heartbeat(b);
      calls.advance(5000);
    }
    expect(calls.heartbeat(b)).toBe('UNKNOWN_MEMBER_ID');
    expect(requireGroup(calls.broker)).toMatchObject({ state: 'PreparingRebalance', members: { size: 1 } });
  });

  it('removes only the member that sends no heartbeat within its session timeout', () => {
    const { calls, a, b } = pair();
    calls.advance(9000);
    expect(calls.heartbeat(a)).toBe('NONE');
    calls.advance(1000);
    expect(calls.heartbeat(b)).toBe('UNKNOWN_MEMBER_ID');
    expect(calls.heartbeat(a)).toBe('REBALANCE_IN_PROGRESS');
    expect(calls.broker.traces).toContainEqual(
      expect.objectContaining({ type: 'GroupMemberRemoved', memberId: b, reason: 'sessionExpired' }),
    );
  });

  it('rejects heartbeats and syncs from another generation', () => {
    const { calls, a } = pair();
    expect(calls.heartbeat(a, 0)).toBe('ILLEGAL_GENERATION');
    expect(errorOf(calls.sync(a, { generationId: 7 }))).toBe('ILLEGAL_GENERATION');
    expect(errorOf(calls.sync(a, { protocolName: 'sticky' }))).toBe('INCONSISTENT_GROUP_PROTOCOL');
    expect(calls.heartbeat('nobody')).toBe('UNKNOWN_MEMBER_ID');
  });

  it('removes several leaving members at once and ends with an empty generation', () => {
    const { calls, a, b } = pair();
    const members = [a, 'nobody', b].map((memberId) => ({ memberId, groupInstanceId: null, reason: null }));
    const left = calls.send('LeaveGroup', { groupId: BILLING, memberId: '', members });
    expect(left.response?.members.map((member) => member.errorCode)).toEqual([0, 25, 0]);
    expect(requireGroup(calls.broker)).toMatchObject({
      state: 'Empty',
      generationId: 2,
      members: { size: 0 },
      leaderId: null,
    });
    const next = calls.joinWithId().call;
    calls.advance(3000);
    expect(next.response?.generationId).toBe(3);
  });
});

describe('static members', () => {
  it('gives a returning member a new id and its old assignment without a rebalance', () => {
    const calls = newCalls();
    const joined = calls.join({ groupInstanceId: 'i1' });
    calls.advance(3000);
    const old = joined.response?.memberId ?? '';
    expect(old.startsWith('i1-')).toBe(true);
    calls.sync(old, { groupInstanceId: 'i1', assignments: [{ memberId: old, assignment: assignment([0]) }] });
    const again = calls.join({ groupInstanceId: 'i1' }).response;
    expect(again).toMatchObject({ errorCode: 0, generationId: 1, skipAssignment: true, leader: again?.memberId });
    expect(again?.memberId).not.toBe(old);
    expect(calls.sync(again?.memberId ?? '', { groupInstanceId: 'i1' }).response?.assignment).toEqual(assignment([0]));
    expect(calls.heartbeat(old, 1, 'i1')).toBe('FENCED_INSTANCE_ID');
    expect(requireGroup(calls.broker)).toMatchObject({ state: 'Stable', generationId: 1 });
  });

  it('keeps an absent member through a rebalance until its session expires', () => {
    const calls = newCalls();
    calls.join({ groupInstanceId: 'i1', sessionTimeoutMs: 600_000 });
    const { memberId } = calls.joinWithId({ clientId: 'b' });
    calls.advance(6000);
    expect(requireGroup(calls.broker).members.size).toBe(2);
    const rejoined = calls.join({
      memberId,
      clientId: 'b',
      protocols: [{ name: 'range', metadata: subscription(['payments']) }],
    });
    calls.advance(60_000);
    expect(rejoined.response).toMatchObject({ generationId: 2, leader: memberId, members: [{}, {}] });
    expect(requireGroup(calls.broker)).toMatchObject({ state: 'CompletingRebalance', members: { size: 2 } });
  });
});

it('JoinGroup 0 uses the session timeout as its rebalance timeout', () => {
  const calls = new Calls(newCoordinator());
  const join = calls.join({ version: 0, rebalanceTimeoutMs: -1 });
  calls.advance(3300);
  expect(errorOf(calls.sync(join.response?.memberId ?? ''))).toBe('NONE');
});
