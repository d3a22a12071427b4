import { describe, expect, it } from 'vitest';
import { errorName } from '../../protocol/errors.ts';
import { KRAFT_FEATURES } from '../../protocol/features.ts';
import { consumerGroupDescribeRequest } from '../../protocol/generated/consumer-group-describe-request.ts';
import { assignAndLoadPartition } from '../coordinators/coordinators.test-support.ts';
import { BILLING, commitErrorOf, GROUPS } from './groups.test-support.ts';
import { findConsumerGroup } from './consumer-group-work.ts';
import { assignOnServer, type MemberToAssign } from './server-assignors.ts';
import { Members, owning, partitionsOf } from './consumer-groups.test-support.ts';
import { leaveGroupRequest } from '../../protocol/generated/leave-group-request.ts';
import { newConsumerMember } from '../groups/consumer-group.ts';
import { readChange, recordOf } from './consumer-group-changes.ts';
import { runInStep } from '../broker.test-support.ts';
import { applyConfigs } from '../configs/apply-configs.ts';

function committedOf(members: Members): readonly object[] {
  return members.calls.broker.traces.filter((event) => event.type === 'OffsetsCommitted');
}

describe('consumer protocol groups (KIP-848)', () => {
  it('rejects heartbeats unless the run enables the protocol', () => {
    expect(errorName(new Members(4, { consumerGroupProtocol: false }).join('a').errorCode)).toBe('UNSUPPORTED_VERSION');
  });

  it('assigns all partitions to the first member immediately', () => {
    const members = new Members(4);
    const joined = members.join('a');
    expect(joined).toMatchObject({ errorCode: 0, memberId: 'a', memberEpoch: 1, heartbeatIntervalMs: 5000 });
    expect(partitionsOf(joined)).toEqual([0, 1, 2, 3]);
    expect(partitionsOf(members.beat({ memberId: 'a', memberEpoch: 1 }))).toBeNull();
    expect(members.state).toBe('Stable');
  });

  it('revokes a partition before reassigning it without stopping other members', () => {
    const members = new Members(4);
    const a = members.join('a');
    const b = members.join('b');
    expect([b.memberEpoch, partitionsOf(b)]).toEqual([2, []]);
    expect(members.state).toBe('Reconciling');
    const revoking = members.beat({ memberId: 'a', ...owning(a) });
    expect([revoking.memberEpoch, partitionsOf(revoking)]).toEqual([1, [0, 1]]);
    expect(partitionsOf(members.beat({ memberId: 'b', memberEpoch: 2 }))).toBeNull();
    const acknowledged = members.beat({ memberId: 'a', ...owning(revoking) });
    expect(acknowledged.memberEpoch).toBe(2);
    expect(partitionsOf(members.beat({ memberId: 'b', memberEpoch: 2 }))).toEqual([2, 3]);
    expect(members.state).toBe('Stable');
  });

  it('removes a member that leaves, times out or fails to revoke', () => {
    const members = new Members(4);
    const a = members.join('a');
    members.join('b');
    members.beat({ memberId: 'a', ...owning(a) });
    for (let i = 0; i < 12; i++) {
      members.beat({ memberId: 'a', memberEpoch: 1 });
      members.beat({ memberId: 'b', memberEpoch: 2 });
      members.calls.advance(5000);
    }
    expect(errorName(members.beat({ memberId: 'a', memberEpoch: 1 }).errorCode)).toBe('UNKNOWN_MEMBER_ID');
    expect(partitionsOf(members.beat({ memberId: 'b', memberEpoch: 2 }))).toEqual([0, 1, 2, 3]);
    members.calls.advance(45_000);
    expect(errorName(members.beat({ memberId: 'b', memberEpoch: 3 }).errorCode)).toBe('UNKNOWN_MEMBER_ID');
    expect(members.state).toBe('Empty');
    const c = members.join('c');
    expect(members.beat({ memberId: 'c', memberEpoch: -1 })).toMatchObject({ errorCode: 0, memberEpoch: -1 });
    expect([c.errorCode, members.state]).toEqual([0, 'Empty']);
  });

  it('fences a member with the wrong epoch unless it only missed a response', () => {
    const members = new Members(4);
    const a = members.join('a');
    expect(errorName(members.beat({ memberId: 'a', memberEpoch: 7 }).errorCode)).toBe('FENCED_MEMBER_EPOCH');
    members.join('b');
    const revoking = members.beat({ memberId: 'a', ...owning(a) });
    members.beat({ memberId: 'a', ...owning(revoking) });
    expect(members.beat({ memberId: 'a', ...owning(revoking) })).toMatchObject({ errorCode: 0, memberEpoch: 2 });
    expect(errorName(members.beat({ memberId: 'a', ...owning(a) }).errorCode)).toBe('FENCED_MEMBER_EPOCH');
  });

  it('gives a returning static member its old partitions', () => {
    const members = new Members(4);
    members.join('a', { instanceId: 'i' });
    expect(errorName(members.join('a2', { instanceId: 'i' }).errorCode)).toBe('UNRELEASED_INSTANCE_ID');
    expect(members.beat({ memberId: 'a', memberEpoch: -2, instanceId: 'i' }).errorCode).toBe(0);
    expect(partitionsOf(members.join('a2', { instanceId: 'i' }))).toEqual([0, 1, 2, 3]);
    expect(errorName(members.beat({ memberId: 'a', memberEpoch: 1, instanceId: 'i' }).errorCode)).toBe(
      'FENCED_INSTANCE_ID',
    );
  });

  it('reports that a static member which leaves while it revokes has released those partitions', () => {
    const members = new Members(2);
    const a = members.join('a', { instanceId: 'i' });
    members.join('b');
    members.beat({ memberId: 'a', instanceId: 'i', ...owning(a) });
    members.beat({ memberId: 'a', memberEpoch: -2, instanceId: 'i' });
    const reports = members.calls.broker.traces.filter((event) => event.type === 'GroupMemberReconciled');
    expect(reports.filter(({ memberId }) => memberId === 'a').slice(-2)).toMatchObject([
      { partitions: ['orders-0'], revoking: ['orders-1'] },
      { partitions: ['orders-0'], revoking: [], memberEpoch: -2 },
    ]);
  });

  it('lets a static member return with the same member id', () => {
    const members = new Members(4);
    members.join('a', { instanceId: 'i' });
    expect(errorName(members.join('a', { instanceId: 'i' }).errorCode)).toBe('UNRELEASED_INSTANCE_ID');
    members.beat({ memberId: 'a', memberEpoch: -2, instanceId: 'i' });
    const back = members.join('a', { instanceId: 'i' });
    expect([errorName(back.errorCode), partitionsOf(back)]).toEqual(['NONE', [0, 1, 2, 3]]);
    expect(members.beat({ memberId: 'a', memberEpoch: back.memberEpoch, instanceId: 'i' }).errorCode).toBe(0);
  });

  it('requires the current member epoch for offset commits', () => {
    const members = new Members(4);
    members.join('a');
    expect(commitErrorOf(members.calls.commit(3, { memberId: 'a', generationId: 0 }))).toBe('STALE_MEMBER_EPOCH');
    expect(commitErrorOf(members.calls.commit(3, { memberId: 'x', generationId: 1 }))).toBe('UNKNOWN_MEMBER_ID');
    expect(commitErrorOf(members.calls.commit(3, { memberId: 'a', generationId: 1 }))).toBe('NONE');
    expect(members.calls.committed()).toBe(3);
    members.join('b');
    const requested = members.calls.commit(4, { memberId: 'b', generationId: 2 });
    expect(commitErrorOf(requested)).toBe('NONE');
    expect(committedOf(members)).toMatchObject([
      { memberId: 'a', generationId: 1 },
      { memberId: 'b', generationId: 2 },
    ]);
  });

  it('keeps a duplicate member until its session expires when the first response is lost', () => {
    const members = new Members(4);
    members.join('');
    const second = members.join('');
    expect(partitionsOf(second)).toEqual([]);
    for (let i = 0; i < 8; i++) {
      members.calls.advance(5000);
      expect(
        partitionsOf(members.beat({ memberId: second.memberId ?? '', memberEpoch: second.memberEpoch })),
      ).toBeNull();
    }
    members.calls.advance(5000);
    expect(partitionsOf(members.beat({ memberId: second.memberId ?? '', memberEpoch: second.memberEpoch }))).toEqual([
      0, 1, 2, 3,
    ]);
  });

  it('rebuilds the same group from its records on a new coordinator', () => {
    const members = new Members(4);
    const a = members.join('a');
    members.join('b', { serverAssignor: 'range' });
    members.beat({ memberId: 'a', ...owning(a) });
    const before = findConsumerGroup(members.calls.broker.state, BILLING);
    assignAndLoadPartition(members.calls.broker, { topic: GROUPS, leader: 2, leaderEpoch: 1, replicas: [1, 2] });
    expect(members.state).toBe('none');
    assignAndLoadPartition(members.calls.broker, { topic: GROUPS, leader: 1, leaderEpoch: 2, replicas: [1] });
    expect(findConsumerGroup(members.calls.broker.state, BILLING)).toEqual(before);
    expect(members.beat({ memberId: 'a', memberEpoch: 1 }).errorCode).toBe(0);
  });

  it("describes each member's current and target assignment", () => {
    const members = new Members(2);
    const a = members.join('a');
    members.join('b');
    const described = members.calls.send(
      'ConsumerGroupDescribe',
      consumerGroupDescribeRequest({ groupIds: [BILLING, 'nobody'] }),
    ).response?.groups;
    expect(described).toMatchObject([
      {
        groupState: 'Reconciling',
        groupEpoch: 2,
        assignmentEpoch: 2,
        assignorName: 'uniform',
        members: [
          {
            memberId: 'a',
            memberEpoch: a.memberEpoch,
            assignment: { topicPartitions: [{ topicName: 'orders', partitions: [0, 1] }] },
          },
          { memberId: 'b', targetAssignment: { topicPartitions: [{ partitions: [1] }] } },
        ],
      },
      { errorCode: 69 },
    ]);
  });
});

describe('server-side assignors', () => {
  const orders = { topic: 'orders', topicId: 'o', partitionCount: 5 };
  const payments = { topic: 'payments', topicId: 'p', partitionCount: 2 };
  const member = (
    memberId: string,
    subscribedTopics: readonly string[],
    assigned: readonly string[] = [],
  ): MemberToAssign => ({
    memberId,
    instanceId: null,
    subscribedTopics,
    assigned,
  });

  it('range gives each subscriber a range of each topic', () => {
    const assignment = assignOnServer('range', {
      members: [member('a', ['orders', 'payments']), member('b', ['orders'])],
      topics: [orders, payments],
    });
    expect([...assignment]).toEqual([
      ['a', ['o:0', 'o:1', 'o:2', 'p:0', 'p:1']],
      ['b', ['o:3', 'o:4']],
    ]);
  });

  it('uniform balances partitions while preserving existing assignments', () => {
    const all = ['o:0', 'o:1', 'o:2', 'o:3', 'o:4'];
    const alike = assignOnServer('uniform', {
      members: [member('a', ['orders'], all), member('b', ['orders'])],
      topics: [orders],
    });
    expect([...alike.values()]).toEqual([
      ['o:0', 'o:1', 'o:2'],
      ['o:3', 'o:4'],
    ]);
    const unlike = assignOnServer('uniform', {
      members: [member('a', ['orders', 'payments'], all), member('b', ['orders'])],
      topics: [orders, payments],
    });
    expect([...unlike.values()].map((keys) => keys.length)).toEqual([4, 3]);
    expect(unlike.get('a')).toEqual(expect.arrayContaining(['p:0', 'p:1']));
  });
});

describe('consumer protocol groups in Kafka 4.4', () => {
  it('assigns the topics that match a regular expression, until the expression changes', () => {
    const members = new Members(2, KRAFT_FEATURES);
    const joined = members.join('a', { subscribedTopicNames: null, subscribedTopicRegex: '^ord.*' });
    expect(partitionsOf(joined)).toEqual([0, 1]);
    expect(partitionsOf(members.beat({ memberId: 'a', ...owning(joined), subscribedTopicRegex: 'audit' }))).toEqual([]);
  });

  it('accepts an empty topic list, but no empty rack id', () => {
    const members = new Members(2, KRAFT_FEATURES);
    expect(partitionsOf(members.join('a', { subscribedTopicNames: [] }))).toEqual([]);
    expect(errorName(members.join('b', { rackId: '' }).errorCode)).toBe('INVALID_REQUEST');
  });

  it('lets an administrator remove a static member by its instance id', () => {
    const members = new Members(2, KRAFT_FEATURES);
    members.join('a', { instanceId: 'i' });
    const { response } = members.calls.send(
      'LeaveGroup',
      leaveGroupRequest({ groupId: BILLING, members: [{ memberId: '', groupInstanceId: 'i', reason: null }] }),
    );
    expect([response?.members[0]?.errorCode, members.state]).toEqual([0, 'Empty']);
  });

  it("writes a member's null struct as Kafka does, and reads the -1 of older releases", () => {
    const made = { type: 'member', memberId: 'a', member: newConsumerMember('a') } as const;
    const { key, value } = recordOf(BILLING, made);
    const bytes = [...(value ?? [])];
    expect(bytes.slice(-4)).toEqual([1, 0, 1, 0]);
    expect(readChange(key, Uint8Array.from([...bytes.slice(0, -1), 0xff]))?.change).toEqual(made);
  });

  it("uses the group's own heartbeat interval and session timeout", () => {
    const members = new Members(2, KRAFT_FEATURES);
    const configs = { 'consumer.heartbeat.interval.ms': '7000', 'consumer.session.timeout.ms': '60000' };
    runInStep(members.calls.broker, (state, scope) =>
      applyConfigs(state, { resource: 'group', groupId: BILLING, configs }, scope),
    );
    expect(members.join('a').heartbeatIntervalMs).toBe(7000);
    members.calls.advance(59_000);
    expect(members.state).toBe('Stable');
  });

  it('rejects an invalid regular expression', () => {
    const response = new Members(2, KRAFT_FEATURES).join('a', { subscribedTopicRegex: '(' });
    expect(errorName(response.errorCode)).toBe('INVALID_REGULAR_EXPRESSION');
  });

  it('lets a fenced member rejoin at once under the same id', () => {
    const members = new Members(1, KRAFT_FEATURES);
    const first = members.join('a');
    members.join('b');
    members.beat({ memberId: 'a', ...owning(first) });
    expect(errorName(members.beat({ memberId: 'a', memberEpoch: 9 }).errorCode)).toBe('FENCED_MEMBER_EPOCH');
    expect(members.join('a')).toMatchObject({ errorCode: 0, memberEpoch: 3, assignment: first.assignment });
  });
});
