import { expect, test } from 'vitest';
import { mapGet, mapValues } from '../kernel/persistent-map.ts';
import {
  fetchRequest,
  fetchRequestFetchPartition,
  fetchRequestFetchTopic,
} from '../protocol/generated/fetch-request.ts';
import { required } from '../kernel/assert.ts';
import {
  brokerStateOf,
  kafkaWithOrders,
  responseTo,
  run,
  sendRequest,
  serverOf,
  znode,
  type TestKafka,
} from './kafka-cluster.test-support.ts';
import { isReading } from './socket-server.ts';

function alter(kafka: TestKafka, broker: number, entityName: string | null, key: string, value: number | null): string {
  const ops = [{ key, value: value ?? 0, remove: value === null }];
  const entries = [{ entity: [{ entityType: 'client-id', entityName }], ops }];
  return sendRequest(kafka, broker, 'AlterClientQuotas', { entries, validateOnly: false });
}

test('a quota is stored in a znode with an encoded name, which is deleted with the last quota', () => {
  const kafka = kafkaWithOrders([1, 2]);
  const path = '/config/clients/a%2Fb%20%2A%C3%A9';
  alter(kafka, 1, 'a/b *é', 'producer_byte_rate', 1024);
  run(kafka, 1);
  expect(znode(kafka, path)).toBe('{"version":1,"config":{"producer_byte_rate":"1024"}}');
  expect(mapGet(brokerStateOf(kafka, 2).clientQuotas.produce.limits, 'a/b *é')).toBe(1024);
  alter(kafka, 1, 'a/b *é', 'producer_byte_rate', null);
  run(kafka, 1);
  expect(znode(kafka, path)).toBeNull();
  expect(brokerStateOf(kafka, 2).clientQuotas.produce.limits.size).toBe(0);
});

test('two brokers that create the same znode at once both store their quota', () => {
  const kafka = kafkaWithOrders([1, 2]);
  alter(kafka, 1, null, 'producer_byte_rate', 1);
  alter(kafka, 2, null, 'consumer_byte_rate', 2);
  run(kafka, 1);
  expect(JSON.parse(znode(kafka, '/config/clients/<default>') ?? '')).toMatchObject({
    config: { producer_byte_rate: '1', consumer_byte_rate: '2' },
  });
});

test('a throttled connection gets its response at once, and is not read until the throttle time has passed', () => {
  const kafka = kafkaWithOrders([1, 2]);
  alter(kafka, 1, null, 'consumer_byte_rate', 5);
  run(kafka, 1);
  const topics = [fetchRequestFetchTopic({ topic: 'orders', partitions: [fetchRequestFetchPartition()] })];
  const fetch = sendRequest(kafka, 1, 'Fetch', fetchRequest({ topics }));
  const muted = () => mapValues(required(serverOf(kafka, 1), 'a server').connections).filter((one) => one.isThrottled);
  run(kafka, 0.5);
  const throttleSeconds = (responseTo(kafka, fetch, 'Fetch')?.throttleTimeMs ?? 0) / 1000;
  expect(throttleSeconds).toBeGreaterThan(1);
  expect(muted().map(isReading)).toEqual([false]);
  run(kafka, throttleSeconds - 0.6);
  expect(muted()).toHaveLength(1);
  run(kafka, 0.2);
  expect(muted()).toEqual([]);
});
