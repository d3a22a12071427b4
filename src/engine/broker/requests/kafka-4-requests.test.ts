import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { ApiVersionsResponse } from '../../protocol/generated/api-versions-response.ts';
import { errorName } from '../../protocol/errors.ts';
import { KRAFT_FEATURES } from '../../protocol/features.ts';
import {
  makeLeader,
  newTestBroker,
  request,
  responseTo,
  testBatch,
  TOPIC,
  TOPIC_ID,
  type TestBroker,
} from '../broker.test-support.ts';
import { updateMetadata } from '../metadata/metadata-cache.ts';
import type { ApiName, RequestBodies, ResponseBodies } from '../../protocol/generated/apis.ts';
import { required } from '../../kernel/assert.ts';
import { apiVersionsRequest } from '../../protocol/generated/api-versions-request.ts';
import { describeClusterRequest } from '../../protocol/generated/describe-cluster-request.ts';
import { describeTopicPartitionsRequest } from '../../protocol/generated/describe-topic-partitions-request.ts';

const RECORDED = (
  JSON.parse(readFileSync(new URL('../../../testing/goldens-kraft/api-versions.json', import.meta.url), 'utf8')) as {
    readonly broker: ApiVersionsResponse;
  }
).broker;

/** Returns a broker that leads `orders-0` and also knows `audit` with three partitions and a fenced broker 2. */
function newBroker(): TestBroker {
  const broker = newTestBroker(1, {}, { features: KRAFT_FEATURES });
  makeLeader(broker, [1]);
  const partitions = [0, 1, 2].map((partition) => ({
    partition,
    metadata: {
      partition,
      controllerEpoch: 0,
      leader: 1,
      leaderEpoch: 0,
      partitionEpoch: 0,
      isr: [1],
      replicas: [1, 2],
      offlineReplicas: [2],
      elr: [2],
    },
  }));
  const metadata = updateMetadata(broker.state.metadata, {
    controllerId: 1,
    brokers: [{ brokerId: 1, host: 'b1', port: 9092, rack: null }],
    fencedBrokers: [{ brokerId: 2, host: 'b2', port: 9092, rack: null }],
    topics: [{ topic: 'audit', topicId: 'a'.repeat(32), partitions }],
    finalizedFeatures: {
      epoch: RECORDED.finalizedFeaturesEpoch,
      levels: Object.fromEntries(
        RECORDED.finalizedFeatures.map(({ name, maxVersionLevel }) => [name, maxVersionLevel]),
      ),
    },
  });
  broker.state = { ...broker.state, metadata };
  return broker;
}

function call<Api extends ApiName>(api: Api, body: RequestBodies[Api], broker = newBroker()): ResponseBodies[Api] {
  const id = request(broker, api, body);
  return required(responseTo(broker.effects, id, api), 'a response');
}

describe('a Kafka 4.4 broker', () => {
  test('announces the recorded versions and features', () => {
    const response = call(
      'ApiVersions',
      apiVersionsRequest({ clientSoftwareName: 'test', clientSoftwareVersion: '1' }),
    );
    const served = RECORDED.apiKeys.filter((one) => response.apiKeys.some(({ apiKey }) => apiKey === one.apiKey));
    expect(served.length).toBeGreaterThan(40);
    expect(response.apiKeys).toEqual(
      served.map(({ apiKey, minVersion, maxVersion }) => ({ apiKey, minVersion, maxVersion })),
    );
    expect(response.supportedFeatures).toEqual(RECORDED.supportedFeatures);
    expect(response.finalizedFeatures).toEqual(RECORDED.finalizedFeatures);
  });

  test('requires a client that expects another node to rebootstrap', () => {
    const errorFor = (nodeId: number): string =>
      errorName(
        call(
          'ApiVersions',
          apiVersionsRequest({ clientSoftwareName: 'test', clientSoftwareVersion: '1', clusterId: 'test', nodeId }),
        ).errorCode,
      );
    expect([errorFor(1), errorFor(2), errorFor(-1)]).toEqual(['NONE', 'REBOOTSTRAP_REQUIRED', 'INVALID_REQUEST']);
  });

  test('finds the topics of a Produce request by id', () => {
    const topicData = [TOPIC_ID, 'b'.repeat(32)].map((topicId) => ({
      name: '',
      topicId,
      partitionData: [{ index: 0, records: [testBatch(['m'])] }],
    }));
    const { responses } = call('Produce', { transactionalId: null, acks: 1, timeoutMs: 1000, topicData });
    expect(responses.map((one) => [one.topicId, errorName(one.partitionResponses[0]?.errorCode ?? -1)])).toEqual([
      [TOPIC_ID, 'NONE'],
      ['b'.repeat(32), 'UNKNOWN_TOPIC_ID'],
    ]);
  });

  test('lists fenced brokers only on request', () => {
    const brokers = (includeFencedBrokers: boolean): unknown =>
      call('DescribeCluster', describeClusterRequest({ includeFencedBrokers })).brokers.map((one) => [
        one.brokerId,
        one.isFenced,
      ]);
    expect(brokers(false)).toEqual([[1, false]]);
    expect(brokers(true)).toEqual([
      [1, false],
      [2, true],
    ]);
  });

  test('describes partitions with their ELR in pages', () => {
    const first = call('DescribeTopicPartitions', describeTopicPartitionsRequest({ responsePartitionLimit: 2 }));
    expect(first.topics).toMatchObject([
      { name: 'audit', partitions: [{ eligibleLeaderReplicas: [2] }, { partitionIndex: 1 }] },
    ]);
    const second = call(
      'DescribeTopicPartitions',
      describeTopicPartitionsRequest({ responsePartitionLimit: 2, cursor: first.nextCursor }),
    );
    expect(second).toMatchObject({
      topics: [{ name: 'audit', partitions: [{ partitionIndex: 2 }] }, { name: TOPIC }],
      nextCursor: null,
    });
  });
});

test('a Kafka 3.9 broker closes the connection for DescribeTopicPartitions', () => {
  const broker = newTestBroker(1);
  const requestId = request(broker, 'DescribeTopicPartitions', describeTopicPartitionsRequest());
  expect(broker.effects).toContainEqual({ type: 'closeRequest', requestId });
});
