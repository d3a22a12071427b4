import { describe, expect, test } from 'vitest';
import { mapGet } from '../kernel/persistent-map.ts';
import { errorName } from '../protocol/errors.ts';
import {
  createPartitionsRequest,
  createPartitionsRequestCreatePartitionsAssignment,
  createPartitionsRequestCreatePartitionsTopic,
} from '../protocol/generated/create-partitions-request.ts';
import {
  createTopicsRequest,
  createTopicsRequestCreatableReplicaAssignment,
  createTopicsRequestCreatableTopic,
} from '../protocol/generated/create-topics-request.ts';
import {
  deleteTopicsRequest,
  deleteTopicsRequestDeleteTopicState,
} from '../protocol/generated/delete-topics-request.ts';
import { metadataRequest, metadataRequestMetadataRequestTopic } from '../protocol/generated/metadata-request.ts';
import {
  responseTo,
  sendRequest,
  sendToZooKeeper,
  brokerStateOf,
  command,
  setLinkCut,
  newTestKafka,
  run,
  runUntil,
  serverOf,
  znode,
  type TestKafka,
} from './kafka-cluster.test-support.ts';

type TopicOutcome = readonly [string, string | null];

/** Starts a cluster with broker 1 as the controller. */
function startedKafka(
  racks: Readonly<Record<string, string>> = {},
  configs: Readonly<Record<string, string>> = {},
): TestKafka {
  const kafka = newTestKafka(1, [1, 2, 3], configs, { racks });
  run(kafka, 3);
  for (const id of [1, 2, 3]) {
    command(kafka, `b${id}`, { type: 'start' });
    run(kafka, 1);
  }
  expect(runUntil(kafka, 10, () => [1, 2, 3].every((id) => serverOf(kafka, id)?.phase.name === 'running'))).toBe(true);
  run(kafka, 1);
  return kafka;
}

function create(
  kafka: TestKafka,
  ...wanted: readonly {
    name: string;
    replicationFactor?: number;
    replicas?: Readonly<Record<string, readonly number[]>>;
  }[]
) {
  const topics = wanted.map(({ name, replicationFactor = 1, replicas }) => {
    const assignments = Object.entries(replicas ?? {}).map(([partition, brokerIds]) =>
      createTopicsRequestCreatableReplicaAssignment({ partitionIndex: Number(partition), brokerIds }),
    );
    const counts =
      replicas === undefined ? { numPartitions: 1, replicationFactor } : { numPartitions: -1, replicationFactor: -1 };
    return createTopicsRequestCreatableTopic({ name, assignments, configs: [], ...counts });
  });
  const tag = sendRequest(kafka, 1, 'CreateTopics', createTopicsRequest({ topics, timeoutMs: 1000 }));
  run(kafka, 2);
  return responseTo(kafka, tag, 'CreateTopics')?.topics.map(({ errorCode, errorMessage }): TopicOutcome => [
    errorName(errorCode),
    errorMessage,
  ]);
}

function createPartitions(
  kafka: TestKafka,
  ...wanted: readonly { name: string; count: number; replicas?: readonly (readonly number[])[] }[]
) {
  const topics = wanted.map(({ name, count, replicas }) => {
    const assignments =
      replicas?.map((brokerIds) => createPartitionsRequestCreatePartitionsAssignment({ brokerIds })) ?? null;
    return createPartitionsRequestCreatePartitionsTopic({ name, count, assignments });
  });
  const tag = sendRequest(kafka, 1, 'CreatePartitions', createPartitionsRequest({ topics, timeoutMs: 1000 }));
  run(kafka, 2);
  return responseTo(kafka, tag, 'CreatePartitions')?.results.map(({ errorCode, errorMessage }): TopicOutcome => [
    errorName(errorCode),
    errorMessage,
  ]);
}

function replicasOf(kafka: TestKafka, topic: string): unknown {
  return (JSON.parse(znode(kafka, `/brokers/topics/${topic}`) ?? '{}') as { partitions?: unknown }).partitions;
}

const OK: TopicOutcome = ['NONE', null];

describe('CreatePartitions', () => {
  test('rejects the request instead of using fewer replicas when a broker is down', () => {
    const kafka = startedKafka();
    expect(create(kafka, { name: 'orders', replicas: { 0: [1, 2, 3] } })).toEqual([OK]);
    command(kafka, 'b3', { type: 'kill' });
    expect(runUntil(kafka, 30, () => brokerStateOf(kafka, 1).metadata.brokers.length === 2)).toBe(true);
    expect(createPartitions(kafka, { name: 'orders', count: 2 })).toEqual([
      ['INVALID_REPLICATION_FACTOR', 'Replication factor: 3 larger than available brokers: 2.'],
    ]);
    expect(replicasOf(kafka, 'orders')).toEqual({ 0: [1, 2, 3] });
  });

  test('uses a valid explicit assignment and rejects invalid ones', () => {
    const kafka = startedKafka();
    expect(create(kafka, { name: 'orders', replicas: { 0: [1, 2] } })).toEqual([OK]);
    const errorFor = (count: number, ...replicas: readonly (readonly number[])[]): unknown =>
      createPartitions(kafka, { name: 'orders', count, replicas })?.[0];
    expect(errorFor(2, [1, 9])).toEqual(['INVALID_REPLICA_ASSIGNMENT', 'Unknown broker(s) in replica assignment: 9.']);
    expect(errorFor(3, [1, 2])).toEqual([
      'INVALID_REPLICA_ASSIGNMENT',
      'Increasing the number of partitions by 2 but 1 assignments provided.',
    ]);
    expect(errorFor(2, [])).toEqual([
      'INVALID_REPLICA_ASSIGNMENT',
      'Cannot have replication factor of 0 for partition id 1.',
    ]);
    expect(errorFor(2, [3, 3])).toEqual([
      'INVALID_REPLICA_ASSIGNMENT',
      'Duplicate brokers not allowed in replica assignment: 3, 3 for partition id 1.',
    ]);
    expect(errorFor(4, [3, 1], [1], [1, 2, 3])).toEqual([
      'INVALID_REPLICA_ASSIGNMENT',
      'Inconsistent replication factor between partitions, partition 0 has 2 while partitions [2, 3] have replication factors [1, 3], respectively.',
    ]);
    expect(replicasOf(kafka, 'orders')).toEqual({ 0: [1, 2] });
    expect(errorFor(3, [3, 2], [2, 1])).toEqual(OK);
    expect(replicasOf(kafka, 'orders')).toEqual({ 0: [1, 2], 1: [3, 2], 2: [2, 1] });
    expect(mapGet(brokerStateOf(kafka, 3).partitions, 'orders-1')?.role.kind).toBe('leader');
  });

  test('treats a topic with an unreadable znode as nonexistent', () => {
    const kafka = startedKafka();
    expect(create(kafka, { name: 'orders' })).toEqual([OK]);
    sendToZooKeeper(kafka, [{ op: 'setData', path: '/brokers/topics/orders', data: '{', version: -1 }]);
    run(kafka, 1);
    expect(createPartitions(kafka, { name: 'orders', count: 2 })).toEqual([
      ['UNKNOWN_TOPIC_OR_PARTITION', "The topic 'orders' does not exist."],
    ]);
    expect(znode(kafka, '/brokers/topics/orders')).toBe('{');
  });

  test('rejects a duplicate topic but extends the others in the request', () => {
    const kafka = startedKafka();
    expect(create(kafka, { name: 'a' }, { name: 'b' })).toEqual([OK, OK]);
    expect(createPartitions(kafka, { name: 'a', count: 2 }, { name: 'b', count: 2 }, { name: 'a', count: 3 })).toEqual([
      OK,
      ['INVALID_REQUEST', 'Duplicate topic in request.'],
    ]);
    expect(mapGet(brokerStateOf(kafka, 1).metadata.topics, 'a')?.partitionCount).toBe(1);
    expect(mapGet(brokerStateOf(kafka, 1).metadata.topics, 'b')?.partitionCount).toBe(2);
  });
});

describe('CreateTopics', () => {
  test('rejects a duplicate topic but creates the others in the request', () => {
    const kafka = startedKafka();
    const twice: TopicOutcome = ['INVALID_REQUEST', 'Found multiple entries for this topic.'];
    expect(create(kafka, { name: 'a' }, { name: 'b' }, { name: 'a' })).toEqual([twice, OK, twice]);
    expect(znode(kafka, '/brokers/topics/a')).toBeNull();
  });

  test('treats replicas on unknown brokers as offline', () => {
    const kafka = startedKafka();
    expect(create(kafka, { name: 'orders', replicas: { 0: [9, 2] } })).toEqual([OK]);
    const state = JSON.parse(znode(kafka, '/brokers/topics/orders/partitions/0/state') ?? '{}') as object;
    expect(state).toMatchObject({ leader: 2, isr: [2] });
    expect(create(kafka, { name: 'nowhere', replicas: { 0: [9] } })).toEqual([['REQUEST_TIMED_OUT', null]]);
  });

  test("rejects an invalid assignment with Kafka's messages", () => {
    const kafka = startedKafka();
    const errorFor = (replicas: Readonly<Record<string, readonly number[]>>): unknown =>
      create(kafka, { name: 'orders', replicas })?.[0];
    expect(errorFor({ 0: [1], 2: [1] })).toEqual([
      'INVALID_REPLICA_ASSIGNMENT',
      'partitions should be a consecutive 0-based integer sequence',
    ]);
    expect(errorFor({ 0: [1], 1: [1, 2] })).toEqual([
      'INVALID_REPLICA_ASSIGNMENT',
      'All partitions should have the same number of replicas',
    ]);
    expect(errorFor({ 0: [1, 1] })).toEqual([
      'INVALID_REPLICA_ASSIGNMENT',
      'Duplicate replica assignment found: HashMap(0 -> ArrayBuffer(1, 1))',
    ]);
  });
});

test('fails automatic placement with mixed rack settings but accepts an explicit assignment', () => {
  const kafka = startedKafka({ b1: 'a', b2: 'b' });
  expect(create(kafka, { name: 'orders' })).toEqual([['UNKNOWN_SERVER_ERROR', null]]);
  expect(create(kafka, { name: 'orders', replicas: { 0: [1, 3] } })).toEqual([OK]);
  expect(createPartitions(kafka, { name: 'orders', count: 2 })).toEqual([['UNKNOWN_SERVER_ERROR', null]]);
  expect(createPartitions(kafka, { name: 'orders', count: 2, replicas: [[1, 3]] })).toEqual([
    ['UNKNOWN_SERVER_ERROR', null],
  ]);
  expect(replicasOf(kafka, 'orders')).toEqual({ 0: [1, 3] });
});

test('rejects recreating or extending a topic that is queued for deletion', () => {
  const kafka = startedKafka();
  expect(create(kafka, { name: 'orders', replicas: { 0: [1, 3] } })).toEqual([OK]);
  command(kafka, 'b3', { type: 'kill' });
  expect(runUntil(kafka, 30, () => brokerStateOf(kafka, 1).metadata.brokers.length === 2)).toBe(true);
  sendRequest(
    kafka,
    1,
    'DeleteTopics',
    deleteTopicsRequest({ topics: [deleteTopicsRequestDeleteTopicState({ name: 'orders' })], timeoutMs: 1000 }),
  );
  run(kafka, 2);
  expect(create(kafka, { name: 'orders' })).toEqual([
    ['TOPIC_ALREADY_EXISTS', "Topic 'orders' is marked for deletion."],
  ]);
  expect(createPartitions(kafka, { name: 'orders', count: 2 })).toEqual([
    ['INVALID_TOPIC_EXCEPTION', 'The topic is queued for deletion.'],
  ]);
});

describe('automatic topic creation', () => {
  function requestTopic(kafka: TestKafka, broker: number, topic: string): string {
    return sendRequest(
      kafka,
      broker,
      'Metadata',
      metadataRequest({ topics: [metadataRequestMetadataRequestTopic({ name: topic })], allowAutoTopicCreation: true }),
    );
  }

  test("creates the topic once, on any broker, with that broker's defaults", () => {
    const kafka = startedKafka({}, { 'num.partitions': '2', 'default.replication.factor': '3' });
    const tags = [2, 3].map((broker) => requestTopic(kafka, broker, 'clicks'));
    run(kafka, 1);
    const errors = tags.map((tag) =>
      responseTo(kafka, tag, 'Metadata')?.topics.map((topic) => errorName(topic.errorCode)),
    );
    expect(errors).toEqual([['LEADER_NOT_AVAILABLE'], ['LEADER_NOT_AVAILABLE']]);
    const partitions = Object.values(replicasOf(kafka, 'clicks') as Record<string, readonly number[]>);
    expect(partitions.map((replicas) => replicas.toSorted((a, b) => a - b))).toEqual([
      [1, 2, 3],
      [1, 2, 3],
    ]);
    const again = requestTopic(kafka, 2, 'clicks');
    run(kafka, 1);
    expect(responseTo(kafka, again, 'Metadata')?.topics[0]).toMatchObject({
      errorCode: 0,
      partitions: [{ errorCode: 0 }, { errorCode: 0 }],
    });
  });

  test("returns Kafka's error when the creation fails", () => {
    const kafka = startedKafka({}, { 'default.replication.factor': '4' });
    const rejected = requestTopic(kafka, 2, 'clicks');
    run(kafka, 1);
    expect(errorName(responseTo(kafka, rejected, 'Metadata')?.topics[0]?.errorCode ?? 0)).toBe(
      'INVALID_REPLICATION_FACTOR',
    );
    expect(znode(kafka, '/brokers/topics/clicks')).toBeNull();
  });

  test('delays the request until ZooKeeper is reachable', () => {
    const kafka = startedKafka();
    setLinkCut(kafka, 'b2', 'zk1', true);
    const tag = requestTopic(kafka, 2, 'clicks');
    run(kafka, 5);
    expect(responseTo(kafka, tag, 'Metadata')).toBeNull();
    setLinkCut(kafka, 'b2', 'zk1', false);
    expect(runUntil(kafka, 20, () => responseTo(kafka, tag, 'Metadata') !== null)).toBe(true);
    expect(errorName(responseTo(kafka, tag, 'Metadata')?.topics[0]?.errorCode ?? 0)).toBe('LEADER_NOT_AVAILABLE');
  });
});

test('DeleteTopics deletes the topics that a request before version 6 names', () => {
  const kafka = startedKafka();
  create(kafka, { name: 'orders' });
  const tag = sendRequest(kafka, 1, 'DeleteTopics', deleteTopicsRequest({ topicNames: ['orders'], timeoutMs: 1000 }));
  run(kafka, 2);
  expect(responseTo(kafka, tag, 'DeleteTopics')?.responses).toMatchObject([{ name: 'orders', errorCode: 0 }]);
  expect(create(kafka, { name: 'orders' })).toEqual([['NONE', null]]);
});
