import { expect, test } from 'vitest';
import { brokerServer, RecordedCluster, recordedBrokers } from '../conformance/timelines/recorded-cluster.ts';
import { required } from '../engine/kernel/assert.ts';
import { decodeClientRequest } from '../engine/protocol/client-request.ts';
import { resolveFeatures } from '../engine/protocol/features.ts';
import { encodeFrame, makeRequest } from '../engine/protocol/frames.ts';
import { metadataRequest } from '../engine/protocol/generated/metadata-request.ts';
import type { RequestFrame } from '../engine/protocol/wire.ts';
import { RandomRequests } from './random-requests.ts';

const BROKER_IDS = [1, 2, 3];
const REQUEST_COUNT = 600;

// Seed 0 once sent an AlterConfigs without resources, and seed 3 asked for a topic named `toString`.
test.each([
  ['zookeeper', 0],
  ['kraft', 3],
] as const)('a %s cluster keeps serving after well-formed requests with random fields (seed %d)', (mode, seed) => {
  const features = resolveFeatures({}, mode);
  const brokerConfigs = {
    'auto.create.topics.enable': 'true',
    'offsets.topic.num.partitions': '1',
    'transaction.state.log.num.partitions': '1',
  };
  const topics = [{ topic: 'orders', partitionCount: 2, replicationFactor: 3 }];
  const cluster = new RecordedCluster({ mode, brokers: recordedBrokers(BROKER_IDS), brokerConfigs, topics }, seed);
  const metadata = () => cluster.request(brokerServer(1), 'Metadata', 12, metadataRequest({ topics: null }));
  cluster.settle();
  const requests = new RandomRequests(seed, features, required(metadata().topics[0], 'a topic').topicId);
  let sentCount = 0;
  for (let i = 0; i < REQUEST_COUNT; i++) {
    const frame = makeRequest({ ...requests.next(), correlationId: i, clientId: 'app' }) as RequestFrame;
    const decoded = decodeClientRequest(encodeFrame(frame), features);
    // A broker that is unregistered leaves the cluster until it restarts, as in Kafka.
    if (!decoded.ok || frame.api === 'UnregisterBroker') continue;
    const { api, version, body } = decoded.frame;
    for (const brokerId of BROKER_IDS) cluster.send(brokerServer(brokerId), api, version, body);
    sentCount += 1;
    cluster.run(20);
  }
  cluster.run(30_000);
  expect(sentCount).toBeGreaterThan(REQUEST_COUNT / 2);
  expect(metadata().brokers).toHaveLength(BROKER_IDS.length);
  expect(cluster.violations).toEqual([]);
});
