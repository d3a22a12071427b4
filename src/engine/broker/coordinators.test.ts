import { describe, expect, it } from 'vitest';
import { errorName } from '../protocol/errors.ts';
import {
  fetchRequest,
  fetchRequestFetchPartition,
  fetchRequestFetchTopic,
} from '../protocol/generated/fetch-request.ts';
import { findCoordinatorRequest } from '../protocol/generated/find-coordinator-request.ts';
import type { FindCoordinatorResponseCoordinator } from '../protocol/generated/find-coordinator-response.ts';
import { requirePartition } from './state/broker-state.ts';
import {
  advance,
  newTestBroker,
  request,
  responseTo,
  runInStep,
  sendUpdateMetadata,
  testBatch,
  type TestBroker,
} from './broker.test-support.ts';
import { appendAsCoordinator } from './coordinators/coordinator-log.ts';
import type { CoordinatorEvent } from './state/inbox.ts';
import { internalTopic, partitionFor } from './metadata/internal-topics.ts';
import { coordinatorError } from './coordinators/partition-loading.ts';
import { assignAndLoadPartition, assignCoordinatorPartition } from './coordinators/coordinators.test-support.ts';

const GROUPS = '__consumer_offsets';
const ONE_PARTITION = { 'offsets.topic.num.partitions': '1' };

function find(broker: TestBroker, key: string, keyType = 0): FindCoordinatorResponseCoordinator | undefined {
  const id = request(broker, 'FindCoordinator', findCoordinatorRequest({ keyType, coordinatorKeys: [key] }));
  return responseTo(broker.effects, id, 'FindCoordinator')?.coordinators[0];
}

/**
 * Returns the append results in the coordinator inbox. They stay there because these tests append outside a broker
 * step.
 */
function outcomes(broker: TestBroker): readonly string[] {
  return broker.state.coordinatorInbox.flatMap((news: CoordinatorEvent) =>
    news.type === 'appended' ? news.results.map((result) => result.error) : [],
  );
}

function append(broker: TestBroker): void {
  const entries = [{ topic: GROUPS, partition: 0, batch: testBatch(['assignment']) }];
  const write = { coordinator: 'group', write: { type: 'emptyGroup', groupId: 'billing' } } as const;
  runInStep(broker, (state, scope) => appendAsCoordinator(state, { entries, timeoutMs: 5000, write }, scope));
}

describe('coordinator topics', () => {
  it('maps a group id or transactional id to a partition by its Java hash code', () => {
    const { state } = newTestBroker(1);
    const ids = ['my-group', 'console-consumer-1', 'payments', 'lesson-1', 'polygenelubricants'];
    expect(ids.map((id) => partitionFor(id, GROUPS, state))).toEqual([12, 24, 13, 6, 0]);
  });

  it('creates them with the same settings as Kafka', () => {
    const configs = (topic: ReturnType<typeof internalTopic>): string =>
      topic.configs.map(({ name, value }) => `${name}=${value}`).join(' ');
    const groups = internalTopic('__consumer_offsets', {});
    expect(groups).toMatchObject({ name: '__consumer_offsets', numPartitions: 50, replicationFactor: 3 });
    expect(configs(groups)).toBe('cleanup.policy=compact segment.bytes=104857600 compression.type=producer');
    const transactions = internalTopic('__transaction_state', { 'transaction.state.log.num.partitions': '5' });
    expect(transactions).toMatchObject({ numPartitions: 5, replicationFactor: 3 });
    expect(configs(transactions)).toBe(
      'unclean.leader.election.enable=false compression.type=uncompressed cleanup.policy=compact min.insync.replicas=2 segment.bytes=104857600',
    );
  });
});

describe('FindCoordinator', () => {
  it('creates a missing topic once and returns COORDINATOR_NOT_AVAILABLE until it has a leader', () => {
    const broker = newTestBroker(2, ONE_PARTITION);
    sendUpdateMetadata(broker, [1, 2, 3]);
    expect(find(broker, 'payments')).toBeUndefined();
    expect(broker.effects).toMatchObject([
      { type: 'createTopics', topics: [{ name: GROUPS, numPartitions: 1, replicationFactor: 3 }] },
    ]);
    expect(errorName(find(broker, 'payments')?.errorCode ?? 0)).toBe('COORDINATOR_NOT_AVAILABLE');
    expect(broker.effects.map((effect) => effect.type)).toEqual(['respond']);
    assignAndLoadPartition(broker, { topic: GROUPS, leader: 3, leaderEpoch: 0, replicas: [1, 2, 3] });
    expect(find(broker, 'payments')).toMatchObject({ key: 'payments', errorCode: 0, nodeId: 3 });
  });

  it('supports groups and transactional ids but not share groups', () => {
    const broker = newTestBroker(1, ONE_PARTITION);
    assignAndLoadPartition(broker, { topic: GROUPS, leader: 2, leaderEpoch: 0, replicas: [1, 2] });
    expect(find(broker, 'billing')).toMatchObject({ nodeId: 2, host: 'b2', port: 9092, errorCode: 0 });
    expect(errorName(find(broker, 'billing', 2)?.errorCode ?? 0)).toBe('COORDINATOR_NOT_AVAILABLE');
    expect(errorName(find(broker, 'billing', 7)?.errorCode ?? 0)).toBe('INVALID_REQUEST');
    const old = request(broker, 'FindCoordinator', findCoordinatorRequest({ key: 'billing' }), 'client', 3);
    expect(responseTo(broker.effects, old, 'FindCoordinator')).toMatchObject({
      nodeId: 2,
      errorCode: 0,
      errorMessage: 'NONE',
    });
  });
});

describe('coordinator partitions', () => {
  it('loads a partition on election and resigns when leadership is lost', () => {
    const broker = newTestBroker(1);
    const error = (): string | null => coordinatorError(broker.state, GROUPS, 0);
    expect(error()).toBe('NOT_COORDINATOR');
    assignCoordinatorPartition(broker, { topic: GROUPS, leader: 1, leaderEpoch: 0, replicas: [1, 2] });
    expect(error()).toBe('COORDINATOR_LOAD_IN_PROGRESS');
    advance(broker, 1);
    expect(error()).toBeNull();
    assignAndLoadPartition(broker, { topic: GROUPS, leader: 2, leaderEpoch: 1, replicas: [1, 2] });
    expect(error()).toBe('NOT_COORDINATOR');
    expect(broker.traces.map((event) => event.type).filter((type) => type.startsWith('Coordinator'))).toEqual([
      'CoordinatorLoaded',
      'CoordinatorResigned',
    ]);
  });

  it('never becomes the coordinator if leadership is lost during loading', () => {
    const broker = newTestBroker(1);
    assignCoordinatorPartition(broker, { topic: GROUPS, leader: 1, leaderEpoch: 0, replicas: [1, 2] });
    assignCoordinatorPartition(broker, { topic: GROUPS, leader: 2, leaderEpoch: 1, replicas: [1, 2] });
    advance(broker, 1000);
    expect(coordinatorError(broker.state, GROUPS, 0)).toBe('NOT_COORDINATOR');
  });
});

describe('coordinator appends', () => {
  it('completes an append immediately when there are no followers', () => {
    const broker = newTestBroker(1);
    assignAndLoadPartition(broker, { topic: GROUPS, leader: 1, leaderEpoch: 0, replicas: [1] });
    append(broker);
    expect(outcomes(broker)).toEqual(['NONE']);
    expect(requirePartition(broker.state, `${GROUPS}-0`).log.highWatermark).toBe(1);
  });

  it('waits for the followers in the produce purgatory', () => {
    const broker = newTestBroker(1);
    assignAndLoadPartition(broker, { topic: GROUPS, leader: 1, leaderEpoch: 0, replicas: [1, 2] });
    append(broker);
    append(broker);
    expect(outcomes(broker)).toEqual([]);
    expect(broker.state.delayedProduce.operations.map((operation) => operation.keys)).toEqual([
      [`${GROUPS}-0`],
      [`${GROUPS}-0`],
    ]);
    const partition = fetchRequestFetchPartition({
      partition: 0,
      currentLeaderEpoch: 0,
      fetchOffset: 2,
      logStartOffset: 0,
      partitionMaxBytes: 1000,
    });
    const topics = [fetchRequestFetchTopic({ topic: GROUPS, topicId: '1'.repeat(32), partitions: [partition] })];
    const body = fetchRequest({
      replicaState: { replicaId: 2, replicaEpoch: 102 },
      maxWaitMs: 0,
      minBytes: 1,
      maxBytes: 1000,
      sessionEpoch: -1,
      topics,
    });
    request(broker, 'Fetch', body);
    expect(broker.state.delayedProduce.operations).toEqual([]);
    expect(broker.state.coordinatorInbox).toEqual([]);
  });

  it('reports an error when the append times out or the broker is not the leader', () => {
    const broker = newTestBroker(1);
    append(broker);
    expect(outcomes(broker)).toEqual(['UNKNOWN_TOPIC_OR_PARTITION']);
    assignAndLoadPartition(broker, { topic: GROUPS, leader: 2, leaderEpoch: 0, replicas: [1, 2] });
    append(broker);
    expect(outcomes(broker)).toEqual(['NOT_LEADER_OR_FOLLOWER']);
  });
});
