import { describe, expect, test } from 'vitest';
import { type Calls, GROUPS, assignment, commitErrorOf } from './groups.test-support.ts';
import { KRAFT_FEATURES } from '../../protocol/features.ts';
import { Members, partitionsOf } from './consumer-groups.test-support.ts';
import { assignAndLoadPartition } from '../coordinators/coordinators.test-support.ts';
import { errorName } from '../../protocol/errors.ts';

const newMembers = (configs = {}): Members =>
  new Members(2, KRAFT_FEATURES, { 'group.consumer.migration.policy': 'bidirectional', ...configs });

function listed({ calls }: Members): readonly string[] | undefined {
  return calls
    .send('ListGroups', { statesFilter: [], typesFilter: [] })
    .response?.groups.map(({ groupType, groupState }) => `${groupType} ${groupState}`);
}

function reload({ calls: { broker } }: Members): void {
  assignAndLoadPartition(broker, { topic: GROUPS, leader: 2, leaderEpoch: 1, replicas: [1, 2] });
  assignAndLoadPartition(broker, { topic: GROUPS, leader: 1, leaderEpoch: 2, replicas: [1] });
}

/** Returns a group whose classic member owns both partitions and has committed offset 5 in generation 1. */
function classicGroup(
  configs = {},
  groupInstanceId: string | null = null,
): { members: Members; calls: Calls; memberId: string } {
  const members = newMembers(configs);
  const { calls } = members;
  const join = groupInstanceId === null ? calls.joinWithId().call : calls.join({ groupInstanceId });
  calls.advance(3000);
  const memberId = join.response?.memberId ?? '';
  calls.sync(memberId, { assignments: [{ memberId, assignment: assignment([0, 1]) }] });
  calls.commit(5, { memberId, generationId: 1 });
  return { members, calls, memberId };
}

describe('a group that changes its protocol', () => {
  test('an empty KIP-848 group becomes a classic one, with its offsets', () => {
    const members = newMembers();
    const { calls } = members;
    calls.commit(3, { memberId: 'a', generationId: members.join('a').memberEpoch });
    members.beat({ memberId: 'a', memberEpoch: -1 });
    const memberId = calls.stableMember();
    expect(calls.committed()).toBe(3);
    expect(commitErrorOf(calls.commit(4, { memberId, generationId: 1 }))).toBe('NONE');
    reload(members);
    expect([listed(members), calls.committed()]).toEqual([['classic Stable'], 4]);
  });

  test('a classic member hands a partition over by rejoining, also under a new coordinator', () => {
    const { members, calls, memberId } = classicGroup();
    expect(partitionsOf(members.join('z'))).toEqual([]);
    reload(members);
    expect(calls.heartbeat(memberId, 1)).toBe('REBALANCE_IN_PROGRESS');
    expect(calls.join({ memberId }).response).toMatchObject({ generationId: 2, leader: '', protocolName: 'range' });
    expect(calls.sync(memberId, { generationId: 2 }).response?.assignment).toEqual(assignment([0]));
    expect(partitionsOf(members.beat({ memberId: 'z', memberEpoch: 2 }))).toEqual([1]);
    expect([listed(members), calls.heartbeat(memberId, 2), calls.committed()]).toEqual([
      ['consumer Stable'],
      'NONE',
      5,
    ]);
  });

  test('a classic member that only sends heartbeats is removed after its rebalance timeout', () => {
    const { members, calls, memberId } = classicGroup();
    members.join('z');
    for (let i = 0; i < 12; i++) {
      expect(calls.heartbeat(memberId, 1)).toBe('REBALANCE_IN_PROGRESS');
      members.beat({ memberId: 'z', memberEpoch: 2 });
      calls.advance(5001);
    }
    expect(calls.heartbeat(memberId, 1)).toBe('UNKNOWN_MEMBER_ID');
  });

  test('the group becomes classic when its last KIP-848 member leaves', () => {
    const { members, calls } = classicGroup();
    members.join('z');
    members.beat({ memberId: 'z', memberEpoch: -1 });
    expect(listed(members)).toEqual(['classic PreparingRebalance']);
    reload(members);
    expect([listed(members), calls.committed()]).toEqual([['classic Stable'], 5]);
  });

  test('a static member changes its protocol in both directions without a rebalance', () => {
    const { members, calls } = classicGroup({}, 'i');
    expect(partitionsOf(members.join('z', { instanceId: 'i' }))).toEqual([0, 1]);
    const memberId = calls.join({ groupInstanceId: 'i' }).response?.memberId ?? '';
    expect(listed(members)).toEqual(['classic Stable']);
    expect(calls.sync(memberId).response?.assignment).toEqual(assignment([0, 1]));
  });

  test.each([
    ['downgrade', 'classic Stable'],
    ['UPGRADE', 'consumer Assigning'],
  ])('the migration policy %s forbids the other direction', (policy, expected) => {
    const { members } = classicGroup({ 'group.consumer.migration.policy': policy });
    members.join('z');
    members.beat({ memberId: 'z', memberEpoch: -1 });
    expect(listed(members)).toEqual([expected]);
  });

  test('an upgrade that cannot be written leaves the classic group and its sessions', () => {
    const { members, calls } = classicGroup({ 'message.max.bytes': '500' });
    expect(errorName(members.join('z').errorCode)).toBe('UNKNOWN_SERVER_ERROR');
    expect(listed(members)).toEqual(['classic Stable']);
    calls.advance(10_001);
    expect(listed(members)).toEqual(['classic Empty']);
  });
});
