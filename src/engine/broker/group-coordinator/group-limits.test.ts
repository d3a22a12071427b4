import { describe, expect, test } from 'vitest';
import { errorName } from '../../protocol/errors.ts';
import { KRAFT_FEATURES } from '../../protocol/features.ts';
import { Members, owning, partitionsOf } from './consumer-groups.test-support.ts';
import { Calls, errorOf, GROUPS, newCoordinator, requireGroup, subscription } from './groups.test-support.ts';
import { assignAndLoadPartition } from '../coordinators/coordinators.test-support.ts';
import { syncGroupRequest } from '../../protocol/generated/sync-group-request.ts';
import { consumerProtocolAssignmentCodec } from '../../protocol/generated/consumer-protocol-assignment.ts';
import { encodeStored } from '../../protocol/stored-record.ts';

const SHORT_RETENTION = { 'offsets.retention.minutes': '1', 'offsets.retention.check.interval.ms': '10000' };
const LONG_SESSION = { sessionTimeoutMs: 300_000, rebalanceTimeoutMs: 300_000 };
const newMembers = (configs = {}): Members =>
  new Members(2, KRAFT_FEATURES, { 'group.consumer.migration.policy': 'bidirectional', ...configs });

/** Makes a stable group of one static member, and returns its member id. */
function staticMember(calls: Calls, fields: Parameters<Calls['join']>[0] = {}): string {
  const join = calls.join({ groupInstanceId: 'one', ...LONG_SESSION, ...fields });
  calls.advance(3000);
  const { memberId = '', protocolType = null } = join.response ?? {};
  expect(errorOf(calls.sync(memberId, { protocolType }))).toBe('NONE');
  return memberId;
}

describe('a KIP-848 group', () => {
  test('that is full rejects new members of either protocol', () => {
    const members = newMembers({ 'group.consumer.max.size': '1' });
    members.join('a');
    expect(errorName(members.join('b').errorCode)).toBe('GROUP_MAX_SIZE_REACHED');
    expect(errorOf(members.calls.join())).toBe('GROUP_MAX_SIZE_REACHED');
  });

  test('rejects a classic member with another protocol type or assignor', () => {
    const members = newMembers();
    const { calls } = members;
    members.join('a');
    const { memberId, call } = calls.joinWithId();
    const generationId = call.response?.generationId ?? -1;
    const requests = [
      calls.join({ protocolType: 'connect' }),
      calls.join({ protocols: [{ name: 'sticky', metadata: subscription(['orders']) }] }),
      calls.sync(memberId, { generationId, protocolType: 'connect' }),
      calls.sync(memberId, { generationId, protocolName: 'sticky' }),
    ];
    expect(requests.map(errorOf)).toEqual(Array(4).fill('INCONSISTENT_GROUP_PROTOCOL'));
  });

  test('lets a static member take over from its classic predecessor', () => {
    const members = newMembers();
    staticMember(members.calls);
    expect(errorName(members.join('a', { instanceId: 'one' }).errorCode)).toBe('NONE');
  });

  test('cannot replace a running group whose assignor has data of its own', () => {
    const members = newMembers();
    const { memberId } = members.calls.joinWithId();
    members.calls.advance(3000);
    const assignment = encodeStored(
      consumerProtocolAssignmentCodec,
      { assignedPartitions: [], userData: Uint8Array.of(1) },
      3,
    );
    members.calls.sync(memberId, { assignments: [{ memberId, assignment }] });
    expect(members.join('a').errorMessage).toContain('custom assignor');
  });

  test('cannot replace a running group that is not one of consumers', () => {
    const members = newMembers();
    staticMember(members.calls, { protocolType: 'connect' });
    expect(errorName(members.join('a').errorCode)).toBe('GROUP_ID_NOT_FOUND');
  });

  test.each([
    ['y', 'x', [1]],
    [null, 'x', [1]],
    ['x', null, [0]],
  ])('orders ranges by instance id, static members first: %s and %s', (first, second, kept) => {
    const members = new Members(2);
    const joined = members.join('a', { instanceId: first, serverAssignor: 'range' });
    members.join('b', { instanceId: second, serverAssignor: 'range' });
    expect(partitionsOf(members.beat({ memberId: 'a', ...owning(joined) }))).toEqual(kept);
  });

  test('keeps an old offset of a topic that it subscribes to', () => {
    const members = newMembers(SHORT_RETENTION);
    const joined = members.join('a');
    members.calls.commit(5, { memberId: 'a', generationId: joined.memberEpoch });
    for (let i = 0; i < 3; i++) {
      members.calls.advance(30_000);
      members.beat({ memberId: 'a', ...owning(joined) });
    }
    expect(members.calls.committed()).toBe(5);
  });
});

describe('a classic group', () => {
  const protocols = [{ name: 'range', metadata: subscription(['other']) }];

  test.each([
    ['expires if the group is stable', 'consumer', false, -1],
    ['stays during a rebalance', 'consumer', true, 5],
    ['stays if the members are not consumers', 'connect', false, 5],
  ])('has an old offset of an unsubscribed topic, which %s', (_, protocolType, rebalances, offset) => {
    const calls = new Calls(newCoordinator(SHORT_RETENTION));
    calls.commit(5, { memberId: staticMember(calls, { protocolType, protocols }), generationId: 1 });
    if (rebalances) calls.joinWithId({ protocols, ...LONG_SESSION });
    calls.advance(90_000);
    expect(calls.committed()).toBe(offset);
  });

  test('rebalances when a static member returns and prefers another assignor', () => {
    const calls = new Calls(newCoordinator());
    const both = ['range', 'sticky'].map((name) => ({ name, metadata: subscription(['orders']) }));
    staticMember(calls, { protocols: both });
    expect(calls.join({ groupInstanceId: 'one', protocols: both.slice().reverse() }).response).toMatchObject({
      generationId: 2,
      protocolName: 'sticky',
    });
  });

  test('starts no generation while none of its static members has rejoined', () => {
    const calls = new Calls(newCoordinator());
    staticMember(calls, { rebalanceTimeoutMs: 5000 });
    const { memberId } = calls.joinWithId({ rebalanceTimeoutMs: 5000 });
    calls.send('LeaveGroup', {
      groupId: 'billing',
      memberId: '',
      members: [{ memberId, groupInstanceId: null, reason: null }],
    });
    calls.advance(11_000);
    expect(requireGroup(calls.broker)).toMatchObject({ state: 'PreparingRebalance', generationId: 1 });
  });
});

describe('a coordinator whose follower does not fetch', () => {
  test('hands out no assignment, and rebalances', () => {
    const calls = new Calls(newCoordinator({}, [1, 2]));
    const { memberId } = calls.joinWithId();
    calls.advance(3000);
    const sync = calls.sync(memberId);
    calls.advance(6000);
    expect([errorOf(sync), requireGroup(calls.broker).state]).toEqual(['REBALANCE_IN_PROGRESS', 'PreparingRebalance']);
  });

  test('does not fail a generation when the write of an earlier one times out', () => {
    const calls = new Calls(newCoordinator({}, [1, 2]));
    const { memberId } = calls.joinWithId();
    calls.advance(3000);
    calls.sync(memberId);
    calls.joinWithId();
    calls.join({ memberId });
    calls.advance(6000);
    expect(requireGroup(calls.broker)).toMatchObject({ state: 'CompletingRebalance', generationId: 2 });
  });

  test('keeps the old id of a static member', () => {
    const calls = new Calls(newCoordinator());
    const memberId = staticMember(calls);
    assignAndLoadPartition(calls.broker, { topic: GROUPS, leader: 1, leaderEpoch: 1, replicas: [1, 2] });
    calls.join({ groupInstanceId: 'one' });
    calls.advance(6000);
    expect(calls.heartbeat(memberId, 1, 'one')).toBe('NONE');
  });
});

test('a former coordinator answers every request for the group with NOT_COORDINATOR', () => {
  const members = newMembers();
  const { calls } = members;
  const member = { groupId: 'billing', memberId: calls.stableMember() };
  assignAndLoadPartition(calls.broker, { topic: GROUPS, leader: 2, leaderEpoch: 1, replicas: [1, 2] });
  const responses = [
    members.join('a'),
    calls.send('SyncGroup', syncGroupRequest({ ...member, protocolType: 'consumer', protocolName: 'range' })).response,
    calls.send('LeaveGroup', { ...member, members: [] }).response,
    calls.send('DescribeGroups', { groups: ['billing'], includeAuthorizedOperations: false }).response?.groups[0],
  ];
  expect(responses.map((response) => errorName(response?.errorCode ?? 0))).toEqual(Array(4).fill('NOT_COORDINATOR'));
});
