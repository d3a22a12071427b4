import { describe, expect, test } from 'vitest';
import { CONFIG_SOURCES } from '../configs/describe-configs.ts';
import { mapGet, mapValues } from '../kernel/persistent-map.ts';
import { errorName } from '../protocol/errors.ts';
import { alterConfigsRequest } from '../protocol/generated/alter-configs-request.ts';
import { describeConfigsRequest } from '../protocol/generated/describe-configs-request.ts';
import { incrementalAlterConfigsRequest } from '../protocol/generated/incremental-alter-configs-request.ts';
import {
  responseTo,
  sendRequest,
  brokerStateOf,
  command,
  createTopic,
  kafkaWithOrders,
  run,
  runUntil,
  serverOf,
  tracesOf,
  znode,
  type TestKafka,
} from './kafka-cluster.test-support.ts';

const BROKER = 4;
const TOPIC = 2;

/**
 * Alters the configs of broker `name`, or of all brokers if it is empty. A null value deletes a config. Returns Kafka's
 * error message, or null on success.
 */
function alter(
  kafka: TestKafka,
  targetBroker: number,
  name: string,
  configs: Readonly<Record<string, string | null>>,
): string | null {
  const operations = Object.entries(configs).map(([config, value]) => ({
    name: config,
    configOperation: value === null ? 1 : 0,
    value,
  }));
  const resources = [{ resourceType: BROKER, resourceName: name, configs: operations }];
  const tag = sendRequest(
    kafka,
    targetBroker,
    'IncrementalAlterConfigs',
    incrementalAlterConfigsRequest({ resources }),
  );
  run(kafka, 1);
  return responseTo(kafka, tag, 'IncrementalAlterConfigs')?.responses[0]?.errorMessage ?? null;
}

function described(
  kafka: TestKafka,
  targetBroker: number,
  resource: { readonly type: number; readonly name: string },
  config: string,
): string {
  const resources = [{ resourceType: resource.type, resourceName: resource.name, configurationKeys: [config] }];
  const tag = sendRequest(
    kafka,
    targetBroker,
    'DescribeConfigs',
    describeConfigsRequest({ resources, includeSynonyms: false }),
  );
  run(kafka, 1);
  const [entry] = responseTo(kafka, tag, 'DescribeConfigs')?.results[0]?.configs ?? [];
  return `${entry?.value} ${CONFIG_SOURCES[entry?.configSource ?? 0]}`;
}

const retentionOf = (kafka: TestKafka, broker: number): number | undefined =>
  mapGet(brokerStateOf(kafka, broker).partitions, 'orders-0')?.log.config.retentionMs;

describe('dynamic broker configs', () => {
  test('applies cluster-wide configs on all brokers, below per-broker and topic overrides', () => {
    const kafka = kafkaWithOrders([2, 1]);
    expect(alter(kafka, 2, '', { 'log.retention.ms': '60000' })).toBeNull();
    expect(znode(kafka, '/config/brokers/<default>')).toBe('{"version":1,"config":{"log.retention.ms":"60000"}}');
    expect(znode(kafka, '/config/changes/config_change_0000000000')).toBe(
      '{"version":2,"entity_path":"brokers/<default>"}',
    );
    expect([retentionOf(kafka, 1), retentionOf(kafka, 2)]).toEqual([60_000, 60_000]);
    expect(alter(kafka, 1, '1', { 'log.retention.ms': '7000' })).toBeNull();
    expect(znode(kafka, '/config/brokers/1')).toBe('{"version":1,"config":{"log.retention.ms":"7000"}}');
    expect([retentionOf(kafka, 1), retentionOf(kafka, 2)]).toEqual([7000, 60_000]);
    expect(described(kafka, 1, { type: BROKER, name: '1' }, 'log.retention.ms')).toBe('7000 DYNAMIC_BROKER_CONFIG');
    expect(described(kafka, 2, { type: TOPIC, name: 'orders' }, 'retention.ms')).toBe(
      '60000 DYNAMIC_DEFAULT_BROKER_CONFIG',
    );
    expect(tracesOf(kafka, 'BrokerConfigChanged').map(({ event }) => event)).toEqual([
      { type: 'BrokerConfigChanged', brokerId: 2, forAll: true, changes: ['log.retention.ms=60000'] },
      { type: 'BrokerConfigChanged', brokerId: 1, forAll: true, changes: ['log.retention.ms=60000'] },
      { type: 'BrokerConfigChanged', brokerId: 1, forAll: false, changes: ['log.retention.ms=7000'] },
    ]);
    expect(alter(kafka, 1, '1', { 'log.retention.ms': null })).toBeNull();
    expect(retentionOf(kafka, 1)).toBe(60_000);
  });

  test('redistributes partitions when the number of fetchers increases', () => {
    const kafka = kafkaWithOrders([2, 1]);
    for (const topic of ['a', 'b', 'c', 'd']) createTopic(kafka, topic, { '0': [2, 1] });
    run(kafka, 3);
    const copied = () =>
      mapValues(brokerStateOf(kafka, 1).fetchers).map((fetcher) =>
        fetcher.partitions.map((partition) => partition.key).toSorted(),
      );
    expect(copied().flat()).toHaveLength(5);
    expect(copied()).toHaveLength(1);
    expect(alter(kafka, 1, '1', { 'num.replica.fetchers': '2' })).toBeNull();
    expect(copied()).toHaveLength(2);
    expect(copied().flat().toSorted()).toEqual(['a-0', 'b-0', 'c-0', 'd-0', 'orders-0']);
    expect(alter(kafka, 1, '1', { 'num.replica.fetchers': null })).toBeNull();
    expect(copied()).toHaveLength(1);
  });

  test('rejects a static config and writes nothing', () => {
    const kafka = kafkaWithOrders([2, 1]);
    expect(alter(kafka, 1, '1', { 'log.retention.ms': '1000', 'num.partitions': '3' })).toBe(
      'Cannot update these configs dynamically: Set(num.partitions)',
    );
    expect(alter(kafka, 1, '2', { 'log.retention.ms': '1000' })).toBe(
      'Unexpected broker id, expected 1, but received 2',
    );
    expect(znode(kafka, '/config/brokers/1')).toBeNull();
    expect(retentionOf(kafka, 1)).toBe(604_800_000);
  });

  test('applies configs at startup, including those set while the broker was down', () => {
    const kafka = kafkaWithOrders([2, 1]);
    expect(alter(kafka, 2, '2', { 'log.cleaner.backoff.ms': '100' })).toBeNull();
    command(kafka, 'b2', { type: 'kill' });
    run(kafka, 1);
    expect(alter(kafka, 1, '', { 'log.segment.bytes': '2048' })).toBeNull();
    command(kafka, 'b2', { type: 'start' });
    expect(runUntil(kafka, 60, () => serverOf(kafka, 2)?.phase.name === 'running')).toBe(true);
    expect(brokerStateOf(kafka, 2).config.cleaner.backoffMs).toBe(100);
    expect(
      mapGet(brokerStateOf(kafka, 2).idleLogs, 'orders-0')?.config.segmentBytes ??
        mapGet(brokerStateOf(kafka, 2).partitions, 'orders-0')?.log.config.segmentBytes,
    ).toBe(2048);
    expect(serverOf(kafka, 2)?.controller.settings.uncleanElection).toBe(false);
  });

  test.each([
    ['the whole cluster', (kafka: TestKafka) => alter(kafka, 1, '', { 'unclean.leader.election.enable': 'true' })],
    ['the topic', alterTopic],
  ])('elects a leader for an offline partition when unclean election is enabled for %s', (_, allow) => {
    const kafka = kafkaWithOrders([2, 1], { 'replica.lag.time.max.ms': '1000' });
    const state = () =>
      JSON.parse(znode(kafka, '/brokers/topics/orders/partitions/0/state') ?? 'null') as {
        leader: number;
        isr: number[];
      } | null;
    command(kafka, 'b1', { type: 'kill' });
    expect(runUntil(kafka, 40, () => state()?.isr.join() === '2')).toBe(true);
    command(kafka, 'b2', { type: 'kill' });
    run(kafka, 30);
    command(kafka, 'b1', { type: 'start' });
    expect(
      runUntil(
        kafka,
        60,
        () => serverOf(kafka, 1)?.controller.active?.partitions !== undefined && state()?.leader === -1,
      ),
    ).toBe(true);
    run(kafka, 3);
    expect(allow(kafka)).toBeNull();
    expect(state()).toMatchObject({ leader: 1, isr: [1] });
  });

  test('AlterConfigs replaces all dynamic configs', () => {
    const kafka = kafkaWithOrders([2, 1]);
    expect(alter(kafka, 1, '', { 'log.retention.ms': '60000' })).toBeNull();
    const resources = [
      { resourceType: BROKER, resourceName: '', configs: [{ name: 'log.segment.bytes', value: '5000' }] },
    ];
    const tag = sendRequest(kafka, 1, 'AlterConfigs', alterConfigsRequest({ resources }));
    run(kafka, 1);
    expect(errorName(responseTo(kafka, tag, 'AlterConfigs')?.responses[0]?.errorCode ?? -1)).toBe('NONE');
    expect(znode(kafka, '/config/brokers/<default>')).toBe('{"version":1,"config":{"log.segment.bytes":"5000"}}');
    expect(retentionOf(kafka, 2)).toBe(604_800_000);
  });
});

function alterTopic(kafka: TestKafka): string | null {
  const configs = [{ name: 'unclean.leader.election.enable', configOperation: 0, value: 'TRUE' }];
  const tag = sendRequest(
    kafka,
    1,
    'IncrementalAlterConfigs',
    incrementalAlterConfigsRequest({ resources: [{ resourceType: TOPIC, resourceName: 'orders', configs }] }),
  );
  run(kafka, 1);
  return responseTo(kafka, tag, 'IncrementalAlterConfigs')?.responses[0]?.errorMessage ?? null;
}
