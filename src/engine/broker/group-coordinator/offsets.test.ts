import { describe, expect, it } from 'vitest';
import { mapGet } from '../../kernel/persistent-map.ts';
import { describeGroupsRequest } from '../../protocol/generated/describe-groups-request.ts';
import { listGroupsRequest } from '../../protocol/generated/list-groups-request.ts';
import { txnOffsetCommitRequest } from '../../protocol/generated/txn-offset-commit-request.ts';
import {
  updateMetadataRequest,
  updateMetadataRequestUpdateMetadataPartitionState,
} from '../../protocol/generated/update-metadata-request.ts';
import { recordCount } from '../../protocol/record-batch.ts';
import { batchesBetween } from '../../log/read.ts';
import { requirePartition } from '../state/broker-state.ts';
import { assignAndLoadPartition } from '../coordinators/coordinators.test-support.ts';
import { CONTROLLER_EPOCH, request, runInStep, TOPIC_ID, type TestBroker } from '../broker.test-support.ts';
import {
  assignment,
  BILLING,
  Calls,
  commitErrorOf,
  errorOf,
  GROUPS,
  newCoordinator,
  subscription,
  requireGroup,
} from './groups.test-support.ts';
import { onTransactionCompleted } from './txn-offsets.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';

/** These tests have no transaction coordinator. */
const UNVERIFIED = { 'transaction.partition.verification.enable': 'false' };

function newCalls(configs: Readonly<Record<string, string>> = {}): Calls {
  return new Calls(newCoordinator(configs));
}

/** Moves leadership of `__consumer_offsets-0` to broker 2 and back, which reloads the groups from the log. */
function loseAndRegain(broker: TestBroker): void {
  assignAndLoadPartition(broker, { topic: GROUPS, leader: 2, leaderEpoch: 1, replicas: [1, 2] });
  assignAndLoadPartition(broker, { topic: GROUPS, leader: 1, leaderEpoch: 2, replicas: [1] });
}

describe('committed offsets', () => {
  it('makes an offset visible only once the high watermark has passed it', () => {
    const calls = new Calls(newCoordinator({}, [1, 2]));
    const commit = calls.commit(7);
    expect(commitErrorOf(commit)).toBe('parked');
    expect([calls.committed(), calls.committed(true)]).toEqual([-1, 'UNSTABLE_OFFSET_COMMIT']);
    calls.advance(5000);
    expect(commitErrorOf(commit)).toBe('REQUEST_TIMED_OUT');
    expect(calls.committed(true)).toBe(-1);
  });

  it('accepts commits from standalone consumers and from members of the current generation', () => {
    const calls = newCalls();
    expect(commitErrorOf(calls.commit(1, { memberId: 'm', generationId: 3 }))).toBe('ILLEGAL_GENERATION');
    expect(commitErrorOf(calls.commit(2))).toBe('NONE');
    expect(calls.committed()).toBe(2);
    const memberId = calls.stableMember();
    expect(commitErrorOf(calls.commit(3))).toBe('UNKNOWN_MEMBER_ID');
    expect(commitErrorOf(calls.commit(3, { memberId, generationId: 0 }))).toBe('ILLEGAL_GENERATION');
    expect(commitErrorOf(calls.commit(3, { memberId, generationId: 1 }))).toBe('NONE');
    expect(calls.committed()).toBe(3);
    // The old generation can commit while members rejoin, but no member can while the group waits for its assignment.
    calls.joinWithId({ clientId: 'b' });
    expect(commitErrorOf(calls.commit(4, { memberId, generationId: 1 }))).toBe('NONE');
    calls.join({ memberId });
    expect(commitErrorOf(calls.commit(5, { memberId, generationId: 2 }))).toBe('REBALANCE_IN_PROGRESS');
    expect(calls.committed()).toBe(4);
  });

  it('rejects unknown topics and oversized metadata', () => {
    const calls = newCalls({ 'offset.metadata.max.bytes': '3' });
    expect(commitErrorOf(calls.commit(1, { topic: 'nothing' }))).toBe('UNKNOWN_TOPIC_OR_PARTITION');
    expect(commitErrorOf(calls.commit(1, { metadata: 'four' }))).toBe('OFFSET_METADATA_TOO_LARGE');
    expect(calls.committed()).toBe(-1);
  });

  it('applies transactional offsets on commit and discards them on abort', () => {
    const calls = newCalls(UNVERIFIED);
    const { broker } = calls;
    const commit = (producerId: number, committedOffset: number): void => {
      const partitions = [{ partitionIndex: 0, committedOffset, committedLeaderEpoch: -1, committedMetadata: null }];
      const body = txnOffsetCommitRequest({
        transactionalId: 't',
        groupId: BILLING,
        producerId,
        producerEpoch: 0,
        topics: [{ name: 'orders', topicId: ZERO_UUID, partitions }],
      });
      expect(calls.send('TxnOffsetCommit', body).response?.topics[0]?.partitions[0]?.errorCode).toBe(0);
    };
    commit(5, 10);
    expect([calls.committed(), calls.committed(true)]).toEqual([-1, 'UNSTABLE_OFFSET_COMMIT']);
    runInStep(broker, (state, scope) =>
      onTransactionCompleted(state, { producerId: 5, partition: 0, baseOffset: 9, result: 'COMMIT' }, scope),
    );
    expect(calls.committed(true)).toBe(10);
    commit(5, 20);
    runInStep(broker, (state, scope) =>
      onTransactionCompleted(state, { producerId: 5, partition: 0, baseOffset: 9, result: 'ABORT' }, scope),
    );
    expect(calls.committed(true)).toBe(10);
  });

  it('expires offsets from the commit time, or from when the group became empty', () => {
    const calls = newCalls({ 'offsets.retention.minutes': '20' });
    calls.commit(1);
    calls.advance(19 * 60_000);
    expect(calls.committed()).toBe(1);
    calls.advance(11 * 60_000);
    expect(calls.committed()).toBe(-1);
    expect(mapGet(calls.broker.state.groupCoordinator.groups, BILLING)).toBeUndefined();
    const memberId = calls.stableMember();
    calls.commit(2, { memberId, generationId: 1 });
    for (let i = 0; i < 400; i++) {
      calls.advance(9000);
      expect(calls.heartbeat(memberId)).toBe('NONE');
    }
    expect(calls.committed()).toBe(2);
    calls.advance(45 * 60_000);
    expect(calls.committed()).toBe(-1);
  });

  it('removes the offsets of a deleted topic', () => {
    const calls = newCalls();
    calls.commit(1);
    const deleted = updateMetadataRequestUpdateMetadataPartitionState({ leader: -2, partitionIndex: 0 });
    const topicStates = [{ topicName: 'orders', topicId: TOPIC_ID, partitionStates: [deleted] }];
    request(
      calls.broker,
      'UpdateMetadata',
      updateMetadataRequest({ controllerId: 1, controllerEpoch: CONTROLLER_EPOCH, topicStates }),
    );
    const eventTypes = calls.broker.traces.map((event) => event.type);
    expect(eventTypes.filter((type) => type === 'OffsetsRemoved' || type === 'GroupDeleted')).toEqual([
      'OffsetsRemoved',
      'GroupDeleted',
    ]);
  });
});

describe('coordinator failover', () => {
  it('loads the group on the new coordinator and rejects requests on the old one', () => {
    const calls = newCalls();
    const memberId = calls.stableMember();
    calls.commit(5, { memberId, generationId: 1 });
    const waiting = calls.joinWithId({ clientId: 'b' }).call;
    const before = requireGroup(calls.broker);
    assignAndLoadPartition(calls.broker, { topic: GROUPS, leader: 2, leaderEpoch: 1, replicas: [1, 2] });
    calls.settle(calls.broker.effects);
    expect(calls.committed()).toBe('NOT_COORDINATOR');
    expect(waiting.id).toBeGreaterThan(0);
    assignAndLoadPartition(calls.broker, { topic: GROUPS, leader: 1, leaderEpoch: 2, replicas: [1] });
    const { subscribedTopics, members, ...rest } = requireGroup(calls.broker);
    expect(rest).toMatchObject({
      state: 'Stable',
      generationId: 1,
      protocolName: 'range',
      leaderId: memberId,
      offsets: before.offsets,
    });
    expect([subscribedTopics, members.size]).toEqual([['orders'], 1]);
    expect(calls.heartbeat(memberId)).toBe('NONE');
    expect(calls.sync(memberId).response?.assignment).toEqual(assignment([0]));
    calls.advance(10_000);
    expect(requireGroup(calls.broker).state).toBe('Empty');
  });

  it('fails pending joins with NOT_COORDINATOR', () => {
    const calls = newCalls();
    const { call } = calls.joinWithId();
    const effects = runInStep(calls.broker, (state) => state);
    expect(effects).toEqual([]);
    assignAndLoadPartition(calls.broker, { topic: GROUPS, leader: 2, leaderEpoch: 1, replicas: [1, 2] });
    calls.settle(calls.broker.effects);
    expect(errorOf(call)).toBe('NOT_COORDINATOR');
  });

  it('loads the offsets of open transactions and skips deleted groups', () => {
    const calls = newCalls(UNVERIFIED);
    const partitions = [{ partitionIndex: 0, committedOffset: 9, committedLeaderEpoch: -1, committedMetadata: null }];
    calls.send(
      'TxnOffsetCommit',
      txnOffsetCommitRequest({
        transactionalId: 't',
        groupId: BILLING,
        producerId: 5,
        producerEpoch: 0,
        topics: [{ name: 'orders', topicId: ZERO_UUID, partitions }],
      }),
    );
    loseAndRegain(calls.broker);
    expect(calls.committed(true)).toBe('UNSTABLE_OFFSET_COMMIT');
    runInStep(calls.broker, (state, scope) =>
      onTransactionCompleted(state, { producerId: 5, partition: 0, baseOffset: 9, result: 'COMMIT' }, scope),
    );
    expect(calls.committed()).toBe(9);
    expect(calls.send('DeleteGroups', { groupsNames: [BILLING] }).response?.results).toEqual([
      { groupId: BILLING, errorCode: 0, errorMessage: null },
    ]);
    loseAndRegain(calls.broker);
    expect(calls.committed()).toBe(-1);
  });
});

describe('group administration', () => {
  it('lists, describes and deletes groups', () => {
    const calls = newCalls();
    const memberId = calls.stableMember('shop');
    calls.commit(1, { memberId, generationId: 1 });
    const list = (statesFilter: readonly string[] = []): readonly unknown[] =>
      calls.send('ListGroups', listGroupsRequest({ statesFilter })).response?.groups ?? [];
    expect(list(['stable'])).toEqual([
      { groupId: BILLING, protocolType: 'consumer', groupState: 'Stable', groupType: 'classic' },
    ]);
    expect(list(['Empty'])).toEqual([]);
    const describeGroup = (groupId: string): unknown =>
      calls.send('DescribeGroups', describeGroupsRequest({ groups: [groupId] })).response?.groups[0];
    expect(describeGroup(BILLING)).toMatchObject({
      groupState: 'Stable',
      protocolData: 'range',
      members: [
        {
          memberId,
          clientId: 'shop',
          clientHost: '/shop',
          memberMetadata: subscription(['orders']),
          memberAssignment: assignment([0]),
        },
      ],
    });
    expect(describeGroup('nobody')).toMatchObject({ errorCode: 0, groupState: 'Dead', members: [] });
    const remove = (): readonly number[] =>
      calls
        .send('DeleteGroups', { groupsNames: [BILLING, 'nobody'] })
        .response?.results.map((each) => each.errorCode) ?? [];
    expect(remove()).toEqual([68, 69]);
    calls.send('LeaveGroup', {
      groupId: BILLING,
      memberId: '',
      members: [{ memberId, groupInstanceId: null, reason: null }],
    });
    expect(remove()).toEqual([0, 69]);
    expect(list()).toEqual([]);
    const { log } = requirePartition(calls.broker.state, `${GROUPS}-0`);
    // The batches hold the assignment, the offset, the empty group, and the tombstones for the offset and the group.
    expect(batchesBetween(log, 0, log.logEndOffset).map(recordCount)).toEqual([1, 1, 1, 2]);
  });

  it('deletes only the offsets of topics that no member subscribes to', () => {
    const calls = newCalls();
    const memberId = calls.stableMember();
    calls.commit(1, { memberId, generationId: 1 });
    const remove = (): number | undefined =>
      calls.send('OffsetDelete', {
        groupId: BILLING,
        topics: [{ name: 'orders', partitions: [{ partitionIndex: 0 }] }],
      }).response?.topics[0]?.partitions[0]?.errorCode;
    expect(remove()).toBe(86);
    calls.advance(10_000);
    expect(remove()).toBe(0);
    expect(calls.committed()).toBe(-1);
  });
});
