import { describe, expect, test } from 'vitest';
import { mapGet, mapKeys } from '../../../kernel/persistent-map.ts';
import { errorCode, type ErrorName } from '../../../protocol/errors.ts';
import type { ConsumerGroupHeartbeatRequest } from '../../../protocol/generated/consumer-group-heartbeat-request.ts';
import type { ConsumerGroupHeartbeatResponse } from '../../../protocol/generated/consumer-group-heartbeat-response.ts';
import {
  appendValues,
  newTestBrokers,
  TOPIC,
  TOPIC_ID,
  type TestBrokers,
  type TestPartition,
} from '../../shared/brokers.test-support.ts';
import { newTestCluster, type TestCluster } from '../../shared/cluster.test-support.ts';
import type { ConsumerCommand } from '../commands.ts';
import { consumerClient, type ConsumerConfig, type ConsumerState } from '../consumer-client.ts';
import { newTestCoordinator, type TestCoordinator } from './coordinator.test-support.ts';

/** The scripted responses of a KIP-848 coordinator to its only member. */
interface Script {
  epoch: number;
  partitions: readonly number[];
  /** Whether the current assignment has already been sent. */
  hasSentAssignment: boolean;
  errors: ErrorName[];
}

interface Started {
  readonly cluster: TestCluster<ConsumerState, ConsumerCommand>;
  readonly brokers: TestBrokers;
  readonly coordinator: TestCoordinator;
  readonly script: Script;
  readonly heartbeats: ConsumerGroupHeartbeatRequest[];
}

function start(setup: Partial<ConsumerConfig> = {}): Started {
  const brokers = newTestBrokers([1, 2], 2);
  for (const partition of brokers.partitions) appendValues(partition, ['a', 'b']);
  const coordinator = newTestCoordinator(brokers);
  const script: Script = { epoch: 1, partitions: [0, 1], hasSentAssignment: false, errors: [] };
  const heartbeats: ConsumerGroupHeartbeatRequest[] = [];
  const configs = { 'auto.offset.reset': 'earliest', 'group.protocol': 'consumer', ...setup.configs };
  const bootstrap = [{ host: 'b1', port: 9092 }];
  const config: ConsumerConfig = {
    clientId: 'consumer-1',
    bootstrap,
    topic: TOPIC,
    group: 'billing',
    ...setup,
    configs,
  };
  const cluster = newTestCluster<ConsumerConfig, ConsumerState, ConsumerCommand>(consumerClient, config, (request) => {
    if (request.frame.api !== 'ConsumerGroupHeartbeat') return coordinator.handler(request);
    heartbeats.push(request.frame.body);
    return { kind: 'body', body: answer(script, request.frame.body) };
  });
  cluster.runUntilMs(3000);
  return { cluster, brokers, coordinator, script, heartbeats };
}

function answer(script: Script, request: ConsumerGroupHeartbeatRequest): ConsumerGroupHeartbeatResponse {
  const error = script.errors.shift() ?? 'NONE';
  const includesAssignment = error === 'NONE' && (!script.hasSentAssignment || request.subscribedTopicNames !== null);
  // The coordinator considers the assignment sent even if the response is replaced by an error.
  script.hasSentAssignment = true;
  const assignment = includesAssignment
    ? { topicPartitions: [{ topicId: TOPIC_ID, partitions: script.partitions }] }
    : null;
  return {
    throttleTimeMs: 0,
    errorCode: errorCode(error),
    errorMessage: null,
    memberId: 'm1',
    memberEpoch: script.epoch,
    heartbeatIntervalMs: 1000,
    assignment,
  };
}

function owned({ cluster }: Started): readonly string[] {
  return mapKeys(cluster.state().partitions);
}

function eventTypes({ cluster }: Started, pattern: RegExp): string[] {
  return cluster.events.map(({ event }) => event.type).filter((type) => pattern.test(type));
}

describe('consumer protocol member (KIP-848)', () => {
  test('joins, receives its assignment and acknowledges it', () => {
    const run = start();
    expect(owned(run)).toEqual(['orders-0', 'orders-1']);
    expect(run.heartbeats[0]).toMatchObject({
      memberId: '',
      memberEpoch: 0,
      subscribedTopicNames: [TOPIC],
      topicPartitions: [],
    });
    expect(run.heartbeats[1]).toMatchObject({
      memberId: 'm1',
      memberEpoch: 1,
      subscribedTopicNames: null,
      topicPartitions: [{ partitions: [0, 1] }],
    });
    expect(run.heartbeats[2]).toMatchObject({ topicPartitions: null });
  });

  test('commits and revokes removed partitions and keeps reading the rest', () => {
    const run = start();
    Object.assign(run.script, { partitions: [1], hasSentAssignment: false });
    run.cluster.runUntilMs(5000);
    expect(owned(run)).toEqual(['orders-1']);
    expect(eventTypes(run, /^(PositionsCommitted|Partitions)/)).toEqual([
      'PartitionsAssigned',
      'PositionsCommitted',
      'PartitionsRevoked',
      'PartitionsAssigned',
    ]);
    expect(
      run.heartbeats.filter(({ topicPartitions }) => topicPartitions?.[0]?.partitions.join() === '1'),
    ).toHaveLength(1);
  });

  test('revokes immediately when the commit fails because the topic was deleted', () => {
    const run = start();
    run.coordinator.errors.OffsetCommit = Array.from({ length: 50 }, () => 'UNKNOWN_TOPIC_OR_PARTITION' as const);
    Object.assign(run.script, { partitions: [1], hasSentAssignment: false });
    run.cluster.runUntilMs(5000);
    expect(eventTypes(run, /^(CommitFailed|PartitionsRevoked)/)).toEqual(['CommitFailed', 'PartitionsRevoked']);
  });

  test('returns records of its other partitions during the commit before a revocation', () => {
    const run = start();
    run.coordinator.commitAfterUs = 3_000_000;
    Object.assign(run.script, { partitions: [1], hasSentAssignment: false });
    run.cluster.runUntilMs(4500);
    expect(run.cluster.state().group?.step).toMatchObject({ type: 'committing', state: 'sent' });
    appendValues(run.brokers.partitions[1] as TestPartition, ['c']);
    run.cluster.runUntilMs(5500);
    expect(eventTypes(run, /^PartitionsRevoked/)).toEqual([]);
    expect(mapGet(run.cluster.state().partitions, 'orders-1')?.position).toBe(3);
  });

  test('sends a full heartbeat after an error and receives its assignment again', () => {
    const run = start();
    Object.assign(run.script, { partitions: [0], hasSentAssignment: false, errors: ['COORDINATOR_NOT_AVAILABLE'] });
    run.cluster.runUntilMs(8000);
    expect(owned(run)).toEqual(['orders-0']);
  });

  test('loses its partitions and rejoins when it is fenced', () => {
    const run = start();
    Object.assign(run.script, { epoch: 4, errors: ['FENCED_MEMBER_EPOCH'] });
    run.cluster.runUntilMs(8000);
    expect(eventTypes(run, /^Partitions(Lost|Assigned)/)).toEqual([
      'PartitionsAssigned',
      'PartitionsLost',
      'PartitionsAssigned',
    ]);
    expect(run.cluster.state().group?.generation.id).toBe(4);
  });

  test('loses its partitions and rejoins only at the next poll() when it is fenced while processing', () => {
    const run = start({ processingMs: 10_000 });
    Object.assign(run.script, { epoch: 4, errors: ['FENCED_MEMBER_EPOCH'] });
    run.cluster.runUntilMs(15_000);
    expect(eventTypes(run, /^(Partitions|GenerationLost)/)).toEqual(['PartitionsAssigned', 'GenerationLost']);
    run.cluster.runUntilMs(22_000);
    expect(eventTypes(run, /^Partitions/)).toEqual(['PartitionsAssigned', 'PartitionsLost', 'PartitionsAssigned']);
  });

  test.each([{}, { commit: 'afterProcessing' } as const])(
    'commits without an epoch after a poll timeout, before it loses its partitions and rejoins: %o',
    (setup) => {
      const run = start({ configs: { 'max.poll.interval.ms': '6000' }, processingMs: 5000, ...setup });
      run.cluster.runUntilMs(9000);
      expect(eventTypes(run, /^(GroupLeft|GroupJoining|PartitionsLost)/)).toEqual(['GroupJoining', 'GroupLeft']);
      run.cluster.runUntilMs(12_000);
      expect(eventTypes(run, /^(GroupJoining|PartitionsLost)/).slice(1)).toEqual(['PartitionsLost', 'GroupJoining']);
      expect(run.cluster.requests.find(({ frame }) => frame.api === 'OffsetCommit')?.frame.body).toMatchObject({
        generationIdOrMemberEpoch: -1,
      });
    },
  );

  test('returns no records of a partition during the commit before its revocation', () => {
    const run = start();
    run.coordinator.commitAfterUs = 3_000_000;
    Object.assign(run.script, { partitions: [1], hasSentAssignment: false });
    run.cluster.runUntilMs(4500);
    appendValues(run.brokers.partitions[0] as TestPartition, ['c']);
    run.cluster.runUntilMs(5500);
    expect(mapGet(run.cluster.state().partitions, 'orders-0')?.position).toBe(2);
  });

  test('backs off when it is fenced repeatedly', () => {
    const run = start();
    run.script.errors.push(...Array.from({ length: 1000 }, () => 'FENCED_MEMBER_EPOCH' as const));
    run.cluster.runUntilMs(13_000);
    expect(eventTypes(run, /^GenerationLost/).length).toBeLessThan(20);
  });

  test('delays a revocation so that it does not commit unprocessed records', () => {
    const run = start({ processingMs: 3000 });
    Object.assign(run.script, { partitions: [1], hasSentAssignment: false });
    run.cluster.runUntilMs(5000);
    expect(run.cluster.state().application.status).toBe('processing');
    expect(eventTypes(run, /^(PositionsCommitted|PartitionsRevoked)/)).toEqual([]);
    run.cluster.runUntilMs(8000);
    expect(eventTypes(run, /^(PositionsCommitted|PartitionsRevoked)/)).toEqual(['PositionsCommitted']);
    // The same poll() returned records of the other partition, so the rebalance listener runs in the next one.
    run.cluster.runUntilMs(13_000);
    expect(owned(run)).toEqual(['orders-1']);
  });

  test('keeps its member id when it rejoins after fencing or a poll timeout', () => {
    const run = start({ configs: { 'max.poll.interval.ms': '6000' }, processingMs: 5000 });
    run.script.errors.push('FENCED_MEMBER_EPOCH');
    run.cluster.runUntilMs(30_000);
    expect(eventTypes(run, /^(GenerationLost|GroupLeft)/)).toEqual(
      expect.arrayContaining(['GenerationLost', 'GroupLeft']),
    );
    const ids = run.heartbeats.filter(({ memberEpoch }) => memberEpoch === 0).map(({ memberId }) => memberId);
    expect(ids.length).toBeGreaterThan(2);
    expect(new Set(ids.slice(1))).toEqual(new Set(['m1']));
  });

  test('fails only the commit on UNKNOWN_MEMBER_ID and rejoins once a heartbeat confirms it', () => {
    const run = start({ configs: { 'auto.commit.interval.ms': '500' } });
    run.coordinator.errors.OffsetCommit = ['UNKNOWN_MEMBER_ID'];
    const before = run.heartbeats.length;
    run.cluster.runUntilMs(3600);
    expect(eventTypes(run, /^(CommitFailed|GenerationLost)/)).toEqual(['CommitFailed']);
    run.script.errors.push('UNKNOWN_MEMBER_ID');
    run.cluster.runUntilMs(6000);
    expect(eventTypes(run, /^(CommitFailed|GenerationLost)/)).toEqual(['CommitFailed', 'GenerationLost']);
    expect(run.heartbeats.slice(before).find(({ memberEpoch }) => memberEpoch === 0)).toMatchObject({
      subscribedTopicNames: [TOPIC],
      topicPartitions: [],
    });
  });

  test('throws from commitSync() when the member epoch is stale', () => {
    const run = start({ commit: 'afterProcessing', processingMs: 1000 });
    run.coordinator.errors.OffsetCommit = ['STALE_MEMBER_EPOCH'];
    run.cluster.runUntilMs(6000);
    const failed = run.cluster.events.flatMap(({ event }) => (event.type === 'CommitFailed' ? [event.error] : []));
    expect(failed).toEqual(['CommitFailedException']);
    // There is one commit for the records from each broker.
    expect(run.cluster.requests.filter(({ frame }) => frame.api === 'OffsetCommit')).toHaveLength(2);
  });

  test('retries a stale commit before a revocation but not a periodic one', () => {
    const run = start({ configs: { 'auto.commit.interval.ms': '2000' } });
    const commits = (): number => run.cluster.requests.filter(({ frame }) => frame.api === 'OffsetCommit').length;
    const before = commits();
    run.coordinator.errors.OffsetCommit = ['STALE_MEMBER_EPOCH', 'STALE_MEMBER_EPOCH'];
    run.cluster.runUntilMs(4800);
    expect(commits() - before).toBe(1);
    Object.assign(run.script, { partitions: [1], hasSentAssignment: false });
    run.cluster.runUntilMs(5900);
    expect(commits() - before).toBe(3);
    expect(owned(run)).toEqual(['orders-1']);
  });
});
