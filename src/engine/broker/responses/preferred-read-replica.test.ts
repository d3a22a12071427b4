import { describe, expect, test } from 'vitest';
import { errorCode } from '../../protocol/errors.ts';
import { fetchRequest, fetchRequestFetchPartition } from '../../protocol/generated/fetch-request.ts';
import type { FetchResponsePartitionData } from '../../protocol/generated/fetch-response.ts';
import {
  updateMetadataRequest,
  updateMetadataRequestUpdateMetadataBroker,
} from '../../protocol/generated/update-metadata-request.ts';
import { act, brokerOf, elect, newTestCluster, run } from '../cluster.test-support.ts';
import {
  CONTROLLER_EPOCH,
  followerFetch,
  makeLeader,
  newTestBroker,
  offsets,
  produce,
  request,
  responseTo,
  TOPIC,
  TOPIC_ID,
  type TestBroker,
} from '../broker.test-support.ts';

const RACK_AWARE = { 'replica.selector.class': 'org.apache.kafka.common.replica.RackAwareReplicaSelector' };

/**
 * Creates leader 1 of [1, 2, 3] with one committed record. Broker n is in rack `rn`, except that broker 3 shares `r2`.
 */
function leader(
  configs: Readonly<Record<string, string>> = RACK_AWARE,
  isr: readonly number[] = [1, 2, 3],
): TestBroker {
  const broker = newTestBroker(1, configs, { rack: 'r1' });
  makeLeader(broker, [1, 2, 3], { isr });
  const racks: readonly (readonly [number, string])[] = [
    [1, 'r1'],
    [2, 'r2'],
    [3, 'r2'],
  ];
  const liveBrokers = racks.map(([id, rack]) =>
    updateMetadataRequestUpdateMetadataBroker({
      id,
      rack,
      endpoints: [{ port: 9092, host: `b${id}`, listener: 'PLAINTEXT', securityProtocol: 0 }],
    }),
  );
  request(
    broker,
    'UpdateMetadata',
    updateMetadataRequest({ controllerId: 1, controllerEpoch: CONTROLLER_EPOCH, liveBrokers }),
  );
  produce(broker, 1);
  return broker;
}

function consume(broker: TestBroker, rackId: string, fetchOffset = 0): FetchResponsePartitionData | undefined {
  const partitions = [fetchRequestFetchPartition({ partition: 0, fetchOffset, partitionMaxBytes: 1_048_576 })];
  const body = fetchRequest({
    maxWaitMs: 500,
    minBytes: 1,
    maxBytes: 10_485_760,
    rackId,
    topics: [{ topic: TOPIC, topicId: TOPIC_ID, partitions }],
  });
  const requestId = request(broker, 'Fetch', body, 'consumer');
  return responseTo(broker.effects, requestId, 'Fetch')?.responses[0]?.partitions[0];
}

describe('preferred read replica', () => {
  test('immediately redirects a consumer to the most caught-up replica in its rack', () => {
    const broker = leader();
    followerFetch(broker, 2, 0, {}, 0);
    followerFetch(broker, 3, 1, {}, 0);
    expect(consume(broker, 'r2')).toMatchObject({
      preferredReadReplica: 3,
      errorCode: 0,
      records: [],
      highWatermark: 0,
    });
    followerFetch(broker, 2, 1, {}, 0);
    // Both followers now have the same offset and caught-up time, so the higher id wins.
    expect(consume(broker, 'r2')).toMatchObject({ preferredReadReplica: 3, highWatermark: 1 });
  });

  test.each([
    ['it is in the leader’s rack', 'r1'],
    ['nobody is in its rack', 'r9'],
    ['it has no rack', ''],
  ])('keeps the consumer on the leader when %s', (_why, rackId) => {
    const broker = leader();
    for (const follower of [2, 3]) followerFetch(broker, follower, 1, {}, 0);
    expect(consume(broker, rackId)).toMatchObject({ preferredReadReplica: -1, highWatermark: 1 });
    expect(consume(broker, rackId)?.records?.length).toBe(1);
  });

  test('never selects a replica that is out of sync or lacks the fetch offset', () => {
    const outOfSync = leader(RACK_AWARE, [1]);
    expect(consume(outOfSync, 'r2')).toMatchObject({ preferredReadReplica: -1 });
    const behind = leader();
    followerFetch(behind, 2, 0, {}, 0);
    expect(consume(behind, 'r2', 1)).toMatchObject({ preferredReadReplica: -1 });
    followerFetch(behind, 2, 0, { logStartOffset: 1 }, 0);
    expect(consume(behind, 'r2')).toBeUndefined();
  });

  test('keeps all consumers on the leader without replica.selector.class', () => {
    const broker = leader({});
    for (const follower of [2, 3]) followerFetch(broker, follower, 1, {}, 0);
    expect(consume(broker, 'r2')).toMatchObject({ preferredReadReplica: -1, highWatermark: 1 });
  });
});

describe('reading from a follower', () => {
  test("delays a consumer until the follower's own high watermark advances", () => {
    const cluster = newTestCluster([1, 2]);
    elect(cluster, 1, [1, 2]);
    run(cluster, 1500);
    let requestId = -1;
    act(cluster, 2, (broker) => {
      const partitions = [fetchRequestFetchPartition({ partition: 0, partitionMaxBytes: 1_048_576 })];
      const body = fetchRequest({
        maxWaitMs: 60_000,
        minBytes: 1,
        maxBytes: 1_000_000,
        topics: [{ topic: TOPIC, topicId: TOPIC_ID, partitions }],
      });
      requestId = request(broker, 'Fetch', body, 'consumer');
    });
    const follower = brokerOf(cluster, 2);
    act(cluster, 1, (broker) => produce(broker, 1, ['a']));
    expect(offsets(brokerOf(cluster, 1)).hw).toBe(1);
    expect(follower.state.delayedFetch.operations.map((each) => each.requestId)).toEqual([requestId]);
    run(cluster, 600);
    expect(offsets(follower).hw).toBe(1);
    expect(follower.state.delayedFetch.operations).toEqual([]);
  });

  test('returns OFFSET_OUT_OF_RANGE for an offset that the follower does not have yet', () => {
    const cluster = newTestCluster([1, 2]);
    elect(cluster, 1, [1, 2]);
    run(cluster, 1500);
    expect(consume(brokerOf(cluster, 2), 'r2', 7)?.errorCode).toBe(errorCode('OFFSET_OUT_OF_RANGE'));
  });
});
