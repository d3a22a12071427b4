import { describe, expect, test } from 'vitest';
import { errorCode, errorName } from '../../protocol/errors.ts';
import { metadataRequest } from '../../protocol/generated/metadata-request.ts';
import {
  updateMetadataRequest,
  updateMetadataRequestUpdateMetadataPartitionState,
} from '../../protocol/generated/update-metadata-request.ts';
import type { ResponseBodies } from '../../protocol/generated/apis.ts';
import {
  CONTROLLER_EPOCH,
  newTestBroker,
  request,
  responseTo,
  step,
  sendUpdateMetadata,
  TOPIC,
  TOPIC_ID,
  type TestBroker,
} from '../broker.test-support.ts';
import { findPartition, topicNameOf } from './metadata-cache.ts';
import type { AdapterEffect } from '../../control-plane/zookeeper/broker-adapter/contract.ts';

const NO_TOPIC_ID = '0'.repeat(32);

function fetchMetadata(broker: TestBroker, topics: readonly string[] | null): ResponseBodies['Metadata'] {
  const named = topics === null ? null : topics.map((name) => ({ name, topicId: NO_TOPIC_ID }));
  const id = request(broker, 'Metadata', metadataRequest({ topics: named, allowAutoTopicCreation: false }));
  const body = responseTo(broker.effects, id, 'Metadata');
  if (body === null) throw new Error('an answer expected');
  return body;
}

describe('metadata cache', () => {
  test("returns the controller's metadata to clients", () => {
    const broker = newTestBroker(1);
    sendUpdateMetadata(broker, [1, 2], { leader: 2, leaderEpoch: 4, isr: [2], replicas: [1, 2], offlineReplicas: [] });
    const body = fetchMetadata(broker, null);
    expect(body).toMatchObject({
      clusterId: 'test',
      controllerId: 1,
      brokers: [
        { nodeId: 1, host: 'b1' },
        { nodeId: 2, host: 'b2' },
      ],
    });
    expect(body.topics).toMatchObject([
      {
        errorCode: 0,
        name: TOPIC,
        topicId: TOPIC_ID,
        partitions: [{ errorCode: 0, leaderId: 2, leaderEpoch: 4, replicaNodes: [1, 2], isrNodes: [2] }],
      },
    ]);
  });

  test('returns LEADER_NOT_AVAILABLE and the leader epoch when the leader is down', () => {
    const broker = newTestBroker(1);
    sendUpdateMetadata(broker, [1], { leader: 2, leaderEpoch: 4, isr: [2], replicas: [1, 2] });
    expect(fetchMetadata(broker, [TOPIC]).topics[0]?.partitions[0]).toMatchObject({
      errorCode: errorCode('LEADER_NOT_AVAILABLE'),
      leaderId: -1,
      leaderEpoch: 4,
    });
  });

  test('returns errors for unknown topic names and ids', () => {
    const broker = newTestBroker(1);
    expect(fetchMetadata(broker, ['nowhere', 'two words']).topics.map((topic) => topic.errorCode)).toEqual([
      errorCode('UNKNOWN_TOPIC_OR_PARTITION'),
      errorCode('INVALID_TOPIC_EXCEPTION'),
    ]);
    const id = request(broker, 'Metadata', metadataRequest({ topics: [{ name: null, topicId: TOPIC_ID }] }));
    expect(responseTo(broker.effects, id, 'Metadata')?.topics[0]).toMatchObject({
      errorCode: errorCode('UNKNOWN_TOPIC_ID'),
      name: null,
      topicId: TOPIC_ID,
    });
  });

  test('keeps partitions on a broker-only update and removes them for leader -2', () => {
    const broker = newTestBroker(1);
    sendUpdateMetadata(broker, [1, 2], { leader: 1, leaderEpoch: 0, isr: [1], replicas: [1] });
    sendUpdateMetadata(broker, [1]);
    expect(findPartition(broker.state.metadata, TOPIC, 0)).not.toBeNull();
    expect(broker.state.metadata.brokers.map((each) => each.brokerId)).toEqual([1]);
    sendUpdateMetadata(broker, [1], { leader: -2, leaderEpoch: 0, isr: [], replicas: [1] });
    expect(findPartition(broker.state.metadata, TOPIC, 0)).toBeNull();
    expect(topicNameOf(broker.state.metadata, TOPIC_ID)).toBeNull();
    expect(fetchMetadata(broker, null).topics).toEqual([]);
  });

  test('accepts partitions in any order and with gaps', () => {
    const broker = newTestBroker(1);
    for (const partitionIndex of [3, 1])
      sendUpdateMetadata(broker, [1], { partitionIndex, leader: 1, leaderEpoch: 0, isr: [1], replicas: [1] });
    expect(fetchMetadata(broker, [TOPIC]).topics[0]?.partitions.map((each) => each.partitionIndex)).toEqual([1, 3]);
  });

  test('rejects an update from an older controller', () => {
    const broker = newTestBroker(1);
    sendUpdateMetadata(broker, [1, 2]);
    const partitionStates = [updateMetadataRequestUpdateMetadataPartitionState({ leader: 1, replicas: [1] })];
    const id = request(
      broker,
      'UpdateMetadata',
      updateMetadataRequest({
        controllerEpoch: CONTROLLER_EPOCH - 1,
        topicStates: [{ topicName: TOPIC, topicId: TOPIC_ID, partitionStates }],
      }),
    );
    expect(responseTo(broker.effects, id, 'UpdateMetadata')).toEqual({
      errorCode: errorCode('STALE_CONTROLLER_EPOCH'),
    });
    expect(broker.state.metadata.brokers).toHaveLength(2);
  });
});

describe('automatic topic creation', () => {
  const SETTINGS = { 'num.partitions': '3', 'default.replication.factor': '2' };

  function requestTopics(broker: TestBroker, ...names: readonly string[]): number {
    return request(
      broker,
      'Metadata',
      metadataRequest({ topics: names.map((name) => ({ name, topicId: NO_TOPIC_ID })), allowAutoTopicCreation: true }),
    );
  }

  function errorsIn(broker: TestBroker, requestId: number): Readonly<Record<string, string>> | undefined {
    const topics = responseTo(broker.effects, requestId, 'Metadata')?.topics;
    return topics && Object.fromEntries(topics.map((topic) => [topic.name ?? '', errorName(topic.errorCode)]));
  }

  function creationsIn(broker: TestBroker): readonly Extract<AdapterEffect, { type: 'createTopics' }>[] {
    return broker.effects.flatMap((effect) => (effect.type === 'createTopics' ? [effect] : []));
  }

  test('creates a missing topic and responds after the ZooKeeper write', () => {
    const broker = newTestBroker(1, SETTINGS);
    const id = requestTopics(broker, 'clicks', 'two words');
    expect(errorsIn(broker, id)).toBeUndefined();
    expect(creationsIn(broker)).toMatchObject([
      { topics: [{ name: 'clicks', numPartitions: 3, replicationFactor: 2, configs: [] }] },
    ]);
    step(broker, { type: 'topicsCreated', creation: 1, results: [{ topic: 'clicks', error: 'REQUEST_TIMED_OUT' }] });
    expect(errorsIn(broker, id)).toEqual({ clicks: 'LEADER_NOT_AVAILABLE', 'two words': 'INVALID_TOPIC_EXCEPTION' });
  });

  test('returns UNKNOWN_TOPIC_OR_PARTITION while the topic is already being created', () => {
    const broker = newTestBroker(1);
    const first = requestTopics(broker, 'clicks');
    const second = requestTopics(broker, 'clicks');
    expect(creationsIn(broker)).toEqual([]);
    expect(errorsIn(broker, second)).toEqual({ clicks: 'UNKNOWN_TOPIC_OR_PARTITION' });
    // Another broker created the topic first.
    step(broker, { type: 'topicsCreated', creation: 1, results: [{ topic: 'clicks', error: 'TOPIC_ALREADY_EXISTS' }] });
    expect(errorsIn(broker, first)).toEqual({ clicks: 'LEADER_NOT_AVAILABLE' });
    requestTopics(broker, 'clicks');
    expect(creationsIn(broker)).toHaveLength(1);
  });

  test('returns the error of a failed creation', () => {
    const broker = newTestBroker(1);
    const id = requestTopics(broker, 'clicks');
    step(broker, {
      type: 'topicsCreated',
      creation: 1,
      results: [{ topic: 'clicks', error: 'INVALID_REPLICATION_FACTOR' }],
    });
    expect(errorsIn(broker, id)).toEqual({ clicks: 'INVALID_REPLICATION_FACTOR' });
  });

  test('does not create the topic when auto.create.topics.enable is false', () => {
    const broker = newTestBroker(1, { 'auto.create.topics.enable': 'false' });
    expect(errorsIn(broker, requestTopics(broker, 'clicks'))).toEqual({ clicks: 'UNKNOWN_TOPIC_OR_PARTITION' });
  });
});
