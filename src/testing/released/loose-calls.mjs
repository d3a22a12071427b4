// These calls go beyond the library's types, and all work with release 9c408ad2.
import assert from 'node:assert/strict';
import { startCluster } from 'highwater';
import { Kafka } from 'kafkajs';

const cluster = await startCluster({ brokers: 2, brokerConfigs: new Proxy({ 'num.partitions': 1 }, {}) });
try {
  await Promise.all([{ name: 'orders' }, new Proxy({ name: 'audit' }, {})].map(cluster.createTopic.bind(cluster)));
  const client = { clientId: 'till', brokers: cluster.bootstrapServers, logCreator: () => () => undefined };
  const producer = new Kafka(client).producer();
  await producer.connect();
  await producer.send({ topic: 'orders', messages: [{ value: 'a' }, { value: 'b' }] });
  await producer.disconnect();
  const read = async (options) => (await cluster.readRecords('orders', 0, options)).map(({ value }) => value).join('');

  const shared = { timeoutMs: '30000', fromOffset: '1', onRetry: () => undefined };
  await cluster.leaderOf('orders', 0, shared);
  assert.equal(await read(shared), 'b');
  await cluster.createTopic({ name: 'more' }, shared);
  await cluster.restart(await cluster.addBroker(shared), shared);
  await cluster.cutLink(1, 3, shared);
  await cluster.healLink(1, 3, shared);

  for (const fromOffset of ['0', -1, '-2', -Infinity, null, 'earliest']) assert.equal(await read({ fromOffset }), 'ab');
  assert.equal(await read({ fromOffset: 0.5 }), 'b');
  assert.equal(await read(Object.create({ fromOffset: 1 })), 'b');
  assert.equal(await read({ fromOffset: Infinity }), '');

  for (const options of [5000, 0, null, 'a label']) assert.equal(await cluster.waitFor(() => 7, options), 7);
  await assert.rejects(
    cluster.waitFor(() => false, { timeoutMs: '20' }),
    /Timed out after 20 ms/,
  );

  await cluster.cutLink(client, 1);
  await cluster.delayLink(2, client, 5);
  await cluster.healLink(client, 1);
  await cluster.describe(shared);
  await cluster.kill(3, shared);
} finally {
  await cluster.stop();
}
