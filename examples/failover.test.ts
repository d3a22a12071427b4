import { startCluster } from 'highwater';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { expect, onTestFinished, test } from 'vitest';

test('no acknowledged order is lost or duplicated when the leader is killed', { timeout: 60_000 }, async () => {
  const cluster = await startCluster({
    brokers: 3,
    topics: [{ name: 'orders', partitions: 1, replicationFactor: 3, configs: { 'min.insync.replicas': 2 } }],
    // If the test fails, replay this file with `highwater run` or drop it on the page.
    record: 'test-results/failover.jsonl',
  });
  onTestFinished(() => cluster.stop());

  const kafka = new Kafka({ clientId: 'shop', brokers: cluster.bootstrapServers, logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ idempotent: true, createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  onTestFinished(() => producer.disconnect());
  const send = (value: string) => producer.send({ topic: 'orders', messages: [{ value }] });

  await send('before');
  const leader = await cluster.leaderOf('orders', 0);
  await cluster.kill(leader);
  await send('during'); // The producer retries until a new leader is elected.
  expect(await cluster.leaderOf('orders', 0)).not.toBe(leader);

  await cluster.restart(leader);
  await cluster.waitFor(({ topics }) => topics[0]?.partitions[0]?.isr.includes(leader));
  await send('after');

  const records = await cluster.readRecords('orders', 0);
  expect(records.map(({ value }) => String(value))).toEqual(['before', 'during', 'after']);
  expect(await cluster.violations()).toEqual([]);
});
