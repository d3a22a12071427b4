import { describe, expect, test } from 'vitest';
import { errorCode } from '../../protocol/errors.ts';
import {
  createTopicsResponse,
  createTopicsResponseCreatableTopicResult,
} from '../../protocol/generated/create-topics-response.ts';
import {
  describeConfigsResponse,
  describeConfigsResponseDescribeConfigsResourceResult as describedConfig,
  describeConfigsResponseDescribeConfigsResult as describedResource,
  describeConfigsResponseDescribeConfigsSynonym as describedSynonym,
} from '../../protocol/generated/describe-configs-response.ts';
import {
  incrementalAlterConfigsResponse,
  incrementalAlterConfigsResponseAlterConfigsResourceResponse as alterResult,
} from '../../protocol/generated/incremental-alter-configs-response.ts';
import {
  deleteRecordsResponse,
  deleteRecordsResponseDeleteRecordsPartitionResult as deletedFrom,
  deleteRecordsResponseDeleteRecordsTopicResult as deletedOf,
} from '../../protocol/generated/delete-records-response.ts';
import { listPartitionReassignmentsResponse } from '../../protocol/generated/list-partition-reassignments-response.ts';
import { newTestBrokers, TOPIC } from '../shared/brokers.test-support.ts';
import { EPOCH_MS, newTestCluster, type ScriptedReply, type TestCluster } from '../shared/cluster.test-support.ts';
import type { AdminCommand } from './admin-calls.ts';
import { adminClient, type AdminConfig, type AdminState } from './admin-client.ts';

type Cluster = TestCluster<AdminState, AdminCommand>;

/** Starts two brokers with broker 1 as controller. `createTopics` supplies each broker's response. */
function start(
  createTopics: (nodeId: number) => ScriptedReply,
  configs: Readonly<Record<string, string>> = {},
  topics: AdminConfig['setUp']['topics'] = [],
): Cluster {
  const brokers = newTestBrokers([1, 2], 1);
  const config: AdminConfig = {
    clientId: 'admin',
    bootstrap: [{ host: 'b2', port: 9092 }],
    configs,
    setUp: { brokerCount: 0, topics },
  };
  const hanging: number[] = [];
  const cluster = newTestCluster<AdminConfig, AdminState, AdminCommand>(adminClient, config, (request) => {
    // An unanswered request blocks the later ones on its connection.
    if (hanging.includes(request.nodeId)) return { kind: 'silent' };
    if (request.frame.api !== 'CreateTopics') return brokers.handler(request);
    const response = createTopics(request.nodeId);
    if (response.kind === 'silent') hanging.push(request.nodeId);
    return response;
  });
  cluster.runUntilMs(100);
  return cluster;
}

function create(cluster: Cluster): void {
  cluster.command({ type: 'createTopic', commandId: 1, topic: 'payments', partitionCount: 1, replicationFactor: 1 });
}

const answered = (error: 'NONE' | 'NOT_CONTROLLER'): ScriptedReply => ({
  kind: 'body',
  body: createTopicsResponse({
    topics: [createTopicsResponseCreatableTopicResult({ name: 'payments', errorCode: errorCode(error) })],
  }),
});

describe('admin calls', () => {
  test('asks for metadata again after a call and a Metadata request have failed on the same connection', () => {
    const brokers = newTestBrokers([1], 1);
    const config: AdminConfig = {
      clientId: 'admin',
      bootstrap: [{ host: 'b1', port: 9092 }],
      configs: { 'request.timeout.ms': '2000' },
      setUp: { brokerCount: 0, topics: [] },
    };
    let isPaused = false;
    const cluster = newTestCluster<AdminConfig, AdminState, AdminCommand>(adminClient, config, (request) => {
      if (isPaused) return { kind: 'silent' };
      return request.frame.api === 'CreateTopics' ? answered('NONE') : brokers.handler(request);
    });
    const apis = () => cluster.requests.map(({ frame }) => frame.api).filter((api) => api !== 'ApiVersions');
    cluster.runUntilMs(1000);
    // After this call, the next Metadata request waits for its backoff, and so follows the next call.
    cluster.command({ type: 'listTopics', commandId: 2 });
    cluster.runUntilMs(1020);
    isPaused = true;
    create(cluster);
    cluster.runUntilMs(2900);
    expect(apis().slice(-2)).toEqual(['CreateTopics', 'Metadata']);
    const sentCount = apis().length;
    isPaused = false;
    cluster.runUntilMs(20_000);
    expect(apis().slice(sentCount)).toContain('Metadata');
  });

  test('sends a call to the controller and retries after NOT_CONTROLLER', () => {
    let requested = 0;
    const cluster = start(() => answered(requested++ === 0 ? 'NOT_CONTROLLER' : 'NONE'));
    create(cluster);
    cluster.runUntilMs(2000);
    expect(cluster.requests.flatMap(({ frame, nodeId }) => (frame.api === 'CreateTopics' ? [nodeId] : []))).toEqual([
      1, 1,
    ]);
    expect(cluster.events.at(-1)?.event).toMatchObject({ type: 'CommandDone', text: 'Created topic payments.' });
  });

  test('reports the attempt count and deadline when a call gets no response', () => {
    const cluster = start(() => ({ kind: 'silent' }), { 'request.timeout.ms': '100000' });
    create(cluster);
    cluster.runUntilMs(70_000);
    const event = cluster.events.at(-1)?.event;
    const deadlineMs = EPOCH_MS + 60_100;
    expect(event).toMatchObject({ type: 'CommandRefused', error: 'TimeoutException' });
    expect(event?.type === 'CommandRefused' ? event.message : '').toMatch(
      new RegExp(
        `^Call\\(callName=createTopics, deadlineMs=${deadlineMs}, tries=1, nextAllowedTryMs=\\d+\\) timed out at ${deadlineMs} after 1 attempt\\(s\\)$`,
      ),
    );
  });

  test('retries a setup topic after its call times out', () => {
    let isReady = false;
    const cluster = start(() => answered(isReady ? 'NONE' : 'NOT_CONTROLLER'), {}, [
      { topic: 'payments', partitionCount: 1, replicationFactor: 1 },
    ]);
    cluster.runUntilMs(65_000);
    expect(cluster.events.map(({ event }) => event).filter(({ type }) => type.startsWith('Command'))).toMatchObject([
      { type: 'CommandRefused', error: 'TimeoutException' },
    ]);
    isReady = true;
    cluster.runUntilMs(70_000);
    expect(cluster.events.at(-1)?.event).toMatchObject({ type: 'CommandDone', text: 'Created topic payments.' });
  });

  test('reports a timeout when no node is reachable', () => {
    const cluster = start(() => answered('NONE'));
    cluster.kill(1);
    cluster.kill(2);
    cluster.runUntilMs(1000);
    create(cluster);
    cluster.runUntilMs(1100);
    cluster.runUntilMs(70_000);
    expect(cluster.events.findLast(({ event }) => event.type === 'CommandRefused')?.event).toMatchObject({
      error: 'TimeoutException',
      message: expect.stringMatching(
        /^Timed out waiting (for a node assignment|to send the call)\. Call: createTopics$/,
      ) as string,
    });
  });

  test("sends topic config calls to any broker and reports Kafka's error", () => {
    const brokers = newTestBrokers([1, 2], 1);
    const config: AdminConfig = {
      clientId: 'admin',
      bootstrap: [{ host: 'b2', port: 9092 }],
      configs: {},
      setUp: { brokerCount: 0, topics: [] },
    };
    const cluster = newTestCluster<AdminConfig, AdminState, AdminCommand>(adminClient, config, (request) => {
      if (request.frame.api !== 'IncrementalAlterConfigs') return brokers.handler(request);
      const [resource] = request.frame.body.resources;
      const valid = resource?.configs.every((one) => one.name === 'retention.ms') === true;
      const rejection = { errorCode: errorCode('INVALID_CONFIG'), errorMessage: 'Unknown topic config name: no.such' };
      return {
        kind: 'body',
        body: incrementalAlterConfigsResponse({
          responses: [alterResult({ resourceName: 'shop', ...(valid ? {} : rejection) })],
        }),
      };
    });
    cluster.runUntilMs(100);
    // The controller is down, so a call that needed it would block.
    cluster.kill(1);
    cluster.command({
      type: 'alterConfig',
      commandId: 1,
      topic: 'shop',
      set: { 'retention.ms': '5' },
      remove: ['retention.ms'],
    });
    cluster.command({ type: 'alterConfig', commandId: 2, topic: 'shop', set: { 'no.such': '5' } });
    cluster.runUntilMs(5000);
    const done = cluster.events
      .map(({ event }) => event)
      .filter((event) => event.type === 'CommandDone' || event.type === 'CommandRefused');
    expect(done).toMatchObject([
      { commandId: 1, text: 'Completed updating config for topic shop.' },
      { commandId: 2, error: 'InvalidConfigurationException', message: 'Unknown topic config name: no.such' },
    ]);
  });

  test('sends broker config calls to that broker and times out if it does not exist', () => {
    const brokers = newTestBrokers([1, 2], 1);
    const config: AdminConfig = {
      clientId: 'admin',
      bootstrap: [{ host: 'b1', port: 9092 }],
      configs: {},
      setUp: { brokerCount: 0, topics: [] },
    };
    const cluster = newTestCluster<AdminConfig, AdminState, AdminCommand>(adminClient, config, (request) => {
      if (request.frame.api === 'IncrementalAlterConfigs')
        return { kind: 'body', body: incrementalAlterConfigsResponse({ responses: [alterResult()] }) };
      if (request.frame.api !== 'DescribeConfigs') return brokers.handler(request);
      const synonyms = [describedSynonym({ name: 'log.retention.ms', value: '5', source: 2 })];
      const configs = [
        describedConfig({ name: 'log.retention.ms', value: '5', configSource: 2, synonyms }),
        describedConfig({ name: 'broker.id', value: '2', configSource: 4 }),
      ];
      return { kind: 'body', body: describeConfigsResponse({ results: [describedResource({ configs })] }) };
    });
    cluster.runUntilMs(100);
    cluster.command({ type: 'alterConfig', commandId: 1, broker: 2, append: { 'log.cleanup.policy': 'compact' } });
    cluster.command({ type: 'describeConfigs', commandId: 2, broker: 2 });
    cluster.command({ type: 'alterConfig', commandId: 3, broker: 7, set: { a: 'b' } });
    cluster.runUntilMs(5000);
    expect(
      cluster.requests.flatMap(({ frame, nodeId }) => (/Configs/.test(frame.api) ? [[frame.api, nodeId]] : [])),
    ).toEqual([
      ['IncrementalAlterConfigs', 2],
      ['DescribeConfigs', 2],
    ]);
    cluster.runUntilMs(70_000);
    expect(
      cluster.events
        .map(({ event }) => event)
        .filter((event) => event.type === 'CommandDone' || event.type === 'CommandRefused'),
    ).toMatchObject([
      { commandId: 1, text: 'Completed updating config for broker 2.' },
      {
        commandId: 2,
        text: 'Dynamic configs for broker 2 are:\n  log.retention.ms=5 sensitive=false synonyms={DYNAMIC_BROKER_CONFIG:log.retention.ms=5}',
      },
      {
        commandId: 3,
        error: 'TimeoutException',
        message: 'Timed out waiting for a node assignment. Call: incrementalAlterConfigs',
      },
    ]);
  });

  test('describes a topic with fresh metadata, non-default configs and reassignments', () => {
    const brokers = newTestBrokers([1, 2], 1);
    const config: AdminConfig = {
      clientId: 'admin',
      bootstrap: [{ host: 'b1', port: 9092 }],
      configs: {},
      setUp: { brokerCount: 0, topics: [] },
    };
    const cluster = newTestCluster<AdminConfig, AdminState, AdminCommand>(adminClient, config, (request) => {
      if (request.frame.api === 'ListPartitionReassignments') {
        const partitions = [{ partitionIndex: 0, replicas: [1, 2], addingReplicas: [2], removingReplicas: [1] }];
        return { kind: 'body', body: listPartitionReassignmentsResponse({ topics: [{ name: TOPIC, partitions }] }) };
      }
      if (request.frame.api !== 'DescribeConfigs') return brokers.handler(request);
      const configs = [
        describedConfig({ name: 'retention.ms', value: '5', configSource: 1 }),
        describedConfig({ name: 'segment.bytes', value: '1073741824', configSource: 5 }),
      ];
      return {
        kind: 'body',
        body: describeConfigsResponse({ results: [describedResource({ resourceName: TOPIC, configs })] }),
      };
    });
    cluster.runUntilMs(100);
    // The client's cached metadata still names broker 1 as the leader.
    Object.assign(brokers.partitions[0] ?? {}, { leader: 2, leaderEpoch: 1 });
    cluster.command({ type: 'describeTopics', commandId: 1, topics: [TOPIC] });
    cluster.runUntilMs(5000);
    const done = cluster.events.map(({ event }) => event).find((event) => event.type === 'CommandDone');
    const [topic, partition] = (done?.text ?? '').split('\n');
    expect(topic).toMatch(
      /^Topic: orders\tTopicId: \S{22}\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention\.ms=5$/,
    );
    expect(partition).toMatch(
      /^\tTopic: orders\tPartition: 0\tLeader: 2\tReplicas: 1,2\tIsr: \S+\tAdding Replicas: 2\tRemoving Replicas: 1\t/,
    );
  });

  test('sends DeleteRecords to the partition leader and reports the low watermark', () => {
    const brokers = newTestBrokers([1, 2], 1);
    const config: AdminConfig = {
      clientId: 'admin',
      bootstrap: [{ host: 'b2', port: 9092 }],
      configs: {},
      setUp: { brokerCount: 0, topics: [] },
    };
    const [only] = brokers.partitions;
    if (only !== undefined) only.leader = 2;
    const cluster = newTestCluster<AdminConfig, AdminState, AdminCommand>(adminClient, config, (request) => {
      if (request.frame.api !== 'DeleteRecords') return brokers.handler(request);
      const offset = request.frame.body.topics[0]?.partitions[0]?.offset ?? -1;
      const fits = offset <= 7;
      const partitions = [
        deletedFrom({
          partitionIndex: 0,
          lowWatermark: fits ? offset : -1,
          errorCode: errorCode(fits ? 'NONE' : 'OFFSET_OUT_OF_RANGE'),
        }),
      ];
      return { kind: 'body', body: deleteRecordsResponse({ topics: [deletedOf({ name: 'orders', partitions })] }) };
    });
    cluster.runUntilMs(100);
    cluster.command({ type: 'deleteRecords', commandId: 1, topic: 'orders', partition: 0, beforeOffset: 7 });
    cluster.command({ type: 'deleteRecords', commandId: 2, topic: 'orders', partition: 0, beforeOffset: 8 });
    cluster.runUntilMs(5000);
    expect(cluster.requests.flatMap(({ frame, nodeId }) => (frame.api === 'DeleteRecords' ? [nodeId] : []))).toEqual([
      2, 2,
    ]);
    expect(cluster.events.slice(-2).map(({ event }) => event)).toMatchObject([
      { commandId: 1, text: 'partition: orders-0\tlow_watermark: 7' },
      { commandId: 2, error: 'OffsetOutOfRangeException' },
    ]);
  });
});
