import { describe, expect, test } from 'vitest';
import { mapGet } from '../kernel/persistent-map.ts';
import { errorName } from '../protocol/errors.ts';
import { incrementalAlterConfigsRequest } from '../protocol/generated/incremental-alter-configs-request.ts';
import {
  responseTo,
  sendRequest,
  brokerStateOf,
  command,
  kafkaWithOrders,
  run,
  runUntil,
  serverOf,
  tracesOf,
  znode,
  type TestKafka,
} from './kafka-cluster.test-support.ts';

const SET = 0;
const DELETE = 1;

function alter(
  kafka: TestKafka,
  broker: number,
  topic: string,
  ...configs: readonly (readonly [string, number, string | null])[]
): { error: string; message: string | null } {
  const resources = [
    {
      resourceType: 2,
      resourceName: topic,
      configs: configs.map(([name, configOperation, value]) => ({ name, configOperation, value })),
    },
  ];
  const tag = sendRequest(kafka, broker, 'IncrementalAlterConfigs', incrementalAlterConfigsRequest({ resources }));
  run(kafka, 1);
  const response = responseTo(kafka, tag, 'IncrementalAlterConfigs')?.responses[0];
  return { error: errorName(response?.errorCode ?? -1), message: response?.errorMessage ?? null };
}

const retentionOf = (kafka: TestKafka, broker: number): number | undefined =>
  mapGet(brokerStateOf(kafka, broker).partitions, 'orders-0')?.log.config.retentionMs;

describe('topic configs', () => {
  test('applies a change on all brokers and restores the default on deletion', () => {
    const kafka = kafkaWithOrders([1, 2]);
    expect(alter(kafka, 2, 'orders', ['retention.ms', SET, '60000'], ['segment.bytes', SET, '2048'])).toEqual({
      error: 'NONE',
      message: null,
    });
    expect(znode(kafka, '/config/topics/orders')).toBe(
      '{"version":1,"config":{"retention.ms":"60000","segment.bytes":"2048"}}',
    );
    expect(znode(kafka, '/config/changes/config_change_0000000000')).toBe(
      '{"version":2,"entity_path":"topics/orders"}',
    );
    expect([retentionOf(kafka, 1), retentionOf(kafka, 2)]).toEqual([60_000, 60_000]);
    const changes = tracesOf(kafka, 'TopicConfigChanged');
    expect(
      changes.map(({ event }) => (event.type === 'TopicConfigChanged' ? event.brokerId : -1)).toSorted((a, b) => a - b),
    ).toEqual([1, 2]);
    expect(changes[0]?.event).toMatchObject({ topic: 'orders', changes: ['retention.ms=60000', 'segment.bytes=2048'] });
    expect(alter(kafka, 1, 'orders', ['retention.ms', DELETE, null])).toMatchObject({ error: 'NONE' });
    expect([retentionOf(kafka, 1), retentionOf(kafka, 2)]).toEqual([604_800_000, 604_800_000]);
    expect(znode(kafka, '/config/topics/orders')).toBe('{"version":1,"config":{"segment.bytes":"2048"}}');
  });

  test('changes nothing when the request is rejected', () => {
    const kafka = kafkaWithOrders([1, 2]);
    expect(alter(kafka, 1, 'orders', ['segment.bytes', SET, '2048'], ['retention.ms', SET, 'soon'])).toMatchObject({
      error: 'INVALID_CONFIG',
    });
    expect(alter(kafka, 1, 'nobody', ['retention.ms', SET, '1'])).toEqual({
      error: 'UNKNOWN_TOPIC_OR_PARTITION',
      message: "The topic 'nobody' does not exist.",
    });
    expect(znode(kafka, '/config/topics/orders')).toBe('{"version":1,"config":{}}');
    expect(znode(kafka, '/config/changes/config_change_0000000000')).toBeNull();
  });

  test('applies changes made while a broker was down and deletes notifications after 15 minutes', () => {
    const kafka = kafkaWithOrders([1, 2]);
    command(kafka, 'b2', { type: 'kill' });
    run(kafka, 1);
    expect(alter(kafka, 1, 'orders', ['retention.ms', SET, '5000'])).toMatchObject({ error: 'NONE' });
    command(kafka, 'b2', { type: 'start' });
    expect(
      runUntil(kafka, 60, () => serverOf(kafka, 2)?.phase.name === 'running' && retentionOf(kafka, 2) === 5000),
    ).toBe(true);
    run(kafka, 901);
    expect(znode(kafka, '/config/changes/config_change_0000000000')).not.toBeNull();
    expect(alter(kafka, 1, 'orders', ['retention.ms', SET, '6000'])).toMatchObject({ error: 'NONE' });
    expect(znode(kafka, '/config/changes/config_change_0000000000')).toBeNull();
    expect(znode(kafka, '/config/changes/config_change_0000000001')).not.toBeNull();
  });
});
