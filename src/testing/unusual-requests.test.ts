import { beforeAll, expect, test } from 'vitest';
import { brokerServer, RecordedCluster, recordedBrokers } from '../conformance/timelines/recorded-cluster.ts';
import { latestVersion } from '../engine/protocol/api-versions.ts';
import { ZERO_UUID } from '../engine/protocol/codec.ts';
import { crc32c } from '../engine/protocol/crc32c.ts';
import { errorName } from '../engine/protocol/errors.ts';
import { KRAFT_FEATURES } from '../engine/protocol/features.ts';
import { ALL_MESSAGES } from '../engine/protocol/generated/all-messages.ts';
import type { ApiName, RequestBodies, ResponseBodies } from '../engine/protocol/generated/apis.ts';
import { createAclsRequestAclCreation } from '../engine/protocol/generated/create-acls-request.ts';
import { deleteAclsRequestDeleteAclsFilter } from '../engine/protocol/generated/delete-acls-request.ts';
import { buildBatch, type BatchFields } from '../engine/protocol/record-batch.ts';

let cluster: RecordedCluster;

beforeAll(() => {
  cluster = new RecordedCluster(
    {
      mode: 'kraft',
      brokers: recordedBrokers([1]),
      controllers: [{ nodeId: 101 }, { nodeId: 102, observer: true }],
      dynamicQuorum: true,
      brokerConfigs: {
        'log.dirs': '/a,/b',
        'log.retention.ms': '-1',
        'offsets.topic.num.partitions': '1',
        'offsets.topic.replication.factor': '1',
      },
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
    },
    1,
  );
  cluster.settle();
});

function call<Api extends ApiName>(
  api: Api,
  fields: Partial<RequestBodies[Api]>,
  version = latestVersion(KRAFT_FEATURES, api),
): ResponseBodies[Api] {
  const name: ApiName = api;
  const defaults: unknown = ALL_MESSAGES[`${name}Request`].create();
  return cluster.request(brokerServer(1), api, version, { ...(defaults as RequestBodies[Api]), ...fields });
}

function errorsOf(results: readonly { readonly errorCode: number }[] = []): string {
  return results.map(({ errorCode }) => errorName(errorCode)).join(' ');
}

function batchAt(timestamp: number, fields: BatchFields = {}): Uint8Array {
  return buildBatch([{ timestamp, key: null, value: null, headers: [] }], fields, (size) => new Uint8Array(size));
}

function produce(batch: Uint8Array, name = 'orders'): string {
  const topicData = [{ name, topicId: ZERO_UUID, partitionData: [{ index: 0, records: [batch] }] }];
  return errorsOf(call('Produce', { acks: 1, transactionalId: null, topicData }, 9).responses[0]?.partitionResponses);
}

function listOffsets(
  timestamps: readonly number[],
  version = 11,
): ResponseBodies['ListOffsets']['topics'][number]['partitions'] {
  const partitions = timestamps.map((timestamp) => ({
    partitionIndex: 0,
    currentLeaderEpoch: -1,
    timestamp,
    maxNumOffsets: 1,
  }));
  return (
    call('ListOffsets', { replicaId: -1, topics: [{ name: 'orders', partitions }] }, version).topics[0]?.partitions ??
    []
  );
}

function create(names: readonly string[], numPartitions = 1, timeoutMs = 5000): string {
  const topics = names.map((name) => ({ name, numPartitions, replicationFactor: 1, assignments: [], configs: [] }));
  const response = call('CreateTopics', { topics, timeoutMs });
  cluster.run(1000);
  return errorsOf(response.topics);
}

function cordon(value: string): void {
  const configs = [{ name: 'cordoned.log.dirs', value, configOperation: 0 }];
  call('IncrementalAlterConfigs', { resources: [{ resourceType: 4, resourceName: '1', configs }] });
  cluster.run(1000);
}

test("a batch's maximum timestamp is computed from its records", () => {
  const batch = batchAt(5000).fill(0xff, 35, 43);
  new DataView(batch.buffer).setUint32(17, crc32c(batch, 21));
  expect(produce(batch)).toBe('NONE');
  expect([...listOffsets([-3]), ...listOffsets([4000])]).toMatchObject([{ timestamp: 5000 }, { timestamp: 5000 }]);
  expect(cluster.violations).toEqual([]);
});

test('Produce rejects an old message format, and a transactional batch without a transactional id', () => {
  expect(produce(batchAt(1).fill(1, 16, 17))).toBe('INVALID_RECORD');
  expect(produce(batchAt(1, { producerId: 1, producerEpoch: 0, baseSequence: 0, isTransactional: true }))).toBe(
    'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  );
});

test('ListOffsets checks special timestamps and repeated partitions', () => {
  expect(listOffsets([-6])).toMatchObject([{ errorCode: 0, offset: -1 }]);
  expect(errorsOf([...listOffsets([-7]), ...listOffsets([-3], 5)])).toBe('UNSUPPORTED_VERSION UNSUPPORTED_VERSION');
  expect(errorsOf(listOffsets([-1, -2]))).toBe('INVALID_REQUEST');
});

test('CreateTopics checks its deadline and partition counts, but no collisions within the request', () => {
  expect(create(['late'], 1, 0)).toBe('REQUEST_TIMED_OUT');
  expect(create(['a', 'b'], 6000)).toBe('POLICY_VIOLATION POLICY_VIOLATION');
  expect(create(['a'], 5001)).toBe('INVALID_PARTITIONS');
  expect(create(['x.y', 'x_y'])).toBe('NONE NONE');
});

test('a topic that is named twice gets one result', () => {
  const topic = { name: 'orders', topicId: ZERO_UUID };
  expect(create(['a', 'a'])).toBe('INVALID_REQUEST');
  expect(errorsOf(call('DeleteTopics', { topics: [topic, topic] }).responses)).toBe('INVALID_REQUEST');
  expect(errorsOf(call('Metadata', { topics: [topic, topic] }).topics)).toBe('NONE');
});

test('a config change rejects a repeated resource, and an append to an unknown config', () => {
  const resource = {
    resourceType: 2,
    resourceName: 'orders',
    configs: [{ name: 'x', value: '1', configOperation: 2 }],
  };
  expect(errorsOf(call('IncrementalAlterConfigs', { resources: [resource] }).responses)).toBe('INVALID_CONFIG');
  expect(errorsOf(call('IncrementalAlterConfigs', { resources: [resource, resource] }).responses)).toBe(
    'INVALID_REQUEST INVALID_REQUEST',
  );
});

test('ApiVersions rejects an illegal software name', () => {
  expect(errorsOf([call('ApiVersions', { clientSoftwareName: 'a b', clientSoftwareVersion: '1' })])).toBe(
    'INVALID_REQUEST',
  );
});

test("a voter change rejects another cluster's id", () => {
  expect(errorsOf([call('RemoveRaftVoter', { clusterId: 'other' })])).toBe('INCONSISTENT_CLUSTER_ID');
});

test('only a registered controller that is no voter can be unregistered', () => {
  expect(errorsOf([101, 102, 103].map((controllerId) => call('UnregisterController', { controllerId })))).toBe(
    'INVALID_REQUEST NONE CONTROLLER_ID_NOT_REGISTERED',
  );
});

test('ACL requests fail because there is no authorizer', () => {
  const { results } = call('CreateAcls', { creations: [createAclsRequestAclCreation()] });
  const { filterResults } = call('DeleteAcls', { filters: [deleteAclsRequestDeleteAclsFilter()] });
  expect(errorsOf([call('DescribeAcls', {}), ...results, ...filterResults])).toBe(
    'SECURITY_DISABLED SECURITY_DISABLED SECURITY_DISABLED',
  );
});

test('every operation is authorized', () => {
  expect(
    call('Metadata', { topics: null, includeTopicAuthorizedOperations: true }).topics[0]?.topicAuthorizedOperations,
  ).toBe(3576);
  expect(call('DescribeTopicPartitions', {}).topics[0]?.topicAuthorizedOperations).toBe(3576);
  expect(call('DescribeCluster', { includeClusterAuthorizedOperations: true }).clusterAuthorizedOperations).toBe(8096);
  call('FindCoordinator', { coordinatorKeys: ['g'] });
  cluster.run(3000);
  expect(call('DescribeGroups', { groups: ['g'], includeAuthorizedOperations: true }, 5).groups).toMatchObject([
    { authorizedOperations: 3400 },
  ]);
});

test("DescribeProducers reports a producer's last sequence", () => {
  produce(batchAt(1, { producerId: 7, producerEpoch: 2, baseSequence: 0 }));
  expect(
    call('DescribeProducers', { topics: [{ name: 'orders', partitionIndexes: [0, 1] }] }).topics[0]?.partitions,
  ).toMatchObject([
    { activeProducers: [{ producerId: 7, producerEpoch: 2, lastSequence: 0, currentTxnStartOffset: -1 }] },
    { errorCode: 3 },
  ]);
});

test('ListConfigResources filters by type', () => {
  expect(call('ListConfigResources', { resourceTypes: [4] }).configResources).toEqual([
    { resourceName: '1', resourceType: 4 },
  ]);
  expect(call('ListConfigResources', {}).configResources).toContainEqual({ resourceName: 'orders', resourceType: 2 });
  expect(call('ListConfigResources', {}, 0).configResources).toEqual([]);
  expect(errorsOf([call('ListConfigResources', { resourceTypes: [3] })])).toBe('UNSUPPORTED_VERSION');
});

test('AlterReplicaLogDirs moves a replica with its records', () => {
  const moveTo = (path: string): string =>
    errorsOf(
      call('AlterReplicaLogDirs', { dirs: [{ path, topics: [{ name: 'orders', partitions: [0] }] }] }).results[0]
        ?.partitions,
    );
  expect(['/a', '/b', '/c'].map(moveTo)).toEqual(['NONE', 'NONE', 'LOG_DIR_NOT_FOUND']);
  expect(produce(batchAt(1))).toBe('NONE');
  const described = (): unknown => call('DescribeLogDirs', { topics: [{ topic: 'orders', partitions: [0] }] }).results;
  const moved = described();
  expect(moved).toMatchObject([{ topics: [] }, { logDir: '/b', topics: [{ name: 'orders' }] }]);
  for (const type of ['killProcess', 'start'] as const) {
    cluster.command({ type, machine: 'b1' });
    cluster.run(15_000);
  }
  expect(described()).toEqual(moved);
});

test('new replicas avoid cordoned log dirs, as DescribeLogDirs shows', () => {
  cordon('*');
  expect(create(['refunds'])).toBe('INVALID_REPLICATION_FACTOR');
  cordon('/a');
  create(['refunds'], 2);
  produce(batchAt(1), 'refunds');
  expect(call('DescribeLogDirs', { topics: [{ topic: 'refunds', partitions: [0, 1] }] }).results).toMatchObject([
    { logDir: '/a', isCordoned: true, topics: [] },
    {
      logDir: '/b',
      isCordoned: false,
      topics: [{ partitions: [{ partitionSize: batchAt(1).length }, { partitionSize: 0 }] }],
    },
  ]);
});
