import { CompressionTypes, ConfigResourceTypes } from 'kafkajs';
import { describe, expect, test } from 'vitest';
import type { Cluster } from './run/api.ts';
import {
  connectProducer,
  consumeValues,
  kafkaOf,
  MODES,
  sendEach,
  startTestCluster,
  storedValues,
} from './kafkajs.test-support.ts';

const FAULTS: Readonly<Record<string, (cluster: Cluster, leader: number) => Promise<() => Promise<void>>>> = {
  'is killed': async (cluster, leader) => {
    await cluster.kill(leader);
    return () => cluster.restart(leader);
  },
  'shuts down': async (cluster, leader) => {
    await cluster.shutdown(leader);
    return () => cluster.restart(leader);
  },
};

const SILENT_FAULTS: typeof FAULTS = {
  'is paused': async (cluster, leader) => {
    await cluster.pause(leader);
    return () => cluster.resume(leader);
  },
  'loses power': async (cluster, leader) => {
    await cluster.powerOff(leader);
    return () => cluster.restart(leader);
  },
};

describe.each(MODES)('kafkajs in %s mode', (mode) => {
  test('creates a topic by use, consumes it in a group and commits', async () => {
    const cluster = await startTestCluster({ mode, topics: [] });
    const kafka = kafkaOf(cluster);
    const producer = await connectProducer(kafka);
    await producer.send({
      topic: 'orders',
      compression: CompressionTypes.GZIP,
      messages: [{ value: 'a' }, { value: 'b' }],
    });
    expect(await consumeValues(kafka, 'orders', 2)).toEqual(['a', 'b']);
    const admin = kafka.admin();
    await admin.connect();
    expect(await admin.fetchOffsets({ groupId: 'billing', topics: ['orders'] })).toMatchObject([
      { partitions: [{ offset: '2' }] },
    ]);
    await admin.disconnect();
    expect(await cluster.describe()).toMatchObject({
      clientIds: ['shop'],
      topics: [{ name: 'orders', partitions: [{ highWatermark: 2, isr: { length: 3 } }] }],
    });
    expect(await cluster.violations()).toEqual([]);
  });

  test('describes members and listeners by their real addresses', async () => {
    const cluster = await startTestCluster({ mode, brokers: 1 });
    const kafka = kafkaOf(cluster);
    const [admin, consumer] = [kafka.admin(), kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 })];
    await consumer.subscribe({ topic: 'orders' });
    await consumer.run({ eachMessage: () => Promise.resolve() });
    const { members } = await consumer.describeGroup();
    const { resources } = await admin.describeConfigs({
      includeSynonyms: false,
      resources: [{ type: ConfigResourceTypes.BROKER, name: '1', configNames: ['advertised.listeners'] }],
    });
    await Promise.all([admin.disconnect(), consumer.disconnect()]);
    expect(members).toMatchObject([{ clientHost: '/127.0.0.1' }]);
    expect(resources[0]?.configEntries[0]?.configValue).toBe(`PLAINTEXT://${cluster.bootstrapServers[0]}`);
  });

  test('reads only committed transactions from a single broker', async () => {
    const cluster = await startTestCluster({ mode, brokers: 1, topics: [{ name: 'orders' }] });
    const kafka = kafkaOf(cluster);
    const producer = await connectProducer(kafka, 'checkout');
    for (const outcome of ['abort', 'commit'] as const) {
      const transaction = await producer.transaction();
      await sendEach(transaction, [outcome]);
      await transaction[outcome]();
    }
    expect(await consumeValues(kafka, 'orders', 1)).toEqual(['commit']);
    expect(await storedValues(cluster)).toEqual(['abort', 'commit']);
    expect(await cluster.violations()).toEqual([]);
  });

  test.each(Object.entries(FAULTS))('loses and duplicates nothing when the leader %s', async (_, inject) => {
    const cluster = await startTestCluster({ mode });
    const producer = await connectProducer(kafkaOf(cluster));
    await sendEach(producer, ['a', 'b']);
    const leader = await cluster.leaderOf('orders', 0);
    const repair = await inject(cluster, leader);
    await sendEach(producer, ['c', 'd']);
    expect(await cluster.leaderOf('orders', 0)).not.toBe(leader);
    await repair();
    await cluster.waitFor(({ topics }) => topics[0]?.partitions[0]?.isr.length === 3);
    await sendEach(producer, ['e']);
    expect(await storedValues(cluster)).toEqual(['a', 'b', 'c', 'd', 'e']);
    expect(await cluster.violations()).toEqual([]);
  });

  // kafkajs keeps asking the broker that it is connected to, so it finds the new leader only once that broker is back.
  test.each(Object.entries(SILENT_FAULTS))(
    'writes a record once that it sent while the leader %s',
    async (_, inject) => {
      const cluster = await startTestCluster({ mode });
      const producer = await connectProducer(kafkaOf(cluster));
      await sendEach(producer, ['a']);
      const leader = await cluster.leaderOf('orders', 0);
      const repair = await inject(cluster, leader);
      const sent = sendEach(producer, ['b']);
      expect(await cluster.leaderOf('orders', 0)).not.toBe(leader);
      await repair();
      await sent;
      expect(await storedValues(cluster)).toEqual(['a', 'b']);
      expect(await cluster.violations()).toEqual([]);
    },
  );

  test("writes nothing over a client's cut link, and once after it heals", async () => {
    const cluster = await startTestCluster({ mode });
    const producer = await connectProducer(kafkaOf(cluster));
    const other = await connectProducer(kafkaOf(cluster, 'other'));
    await sendEach(producer, ['a']);
    const leader = await cluster.leaderOf('orders', 0);
    await cluster.cutLink({ clientId: 'shop' }, leader);
    const sent = sendEach(producer, ['c']);
    await sendEach(other, ['b']);
    expect(await storedValues(cluster)).toEqual(['a', 'b']);
    await cluster.healLink({ clientId: 'shop' }, leader);
    await sent;
    expect(await storedValues(cluster)).toEqual(['a', 'b', 'c']);
  });
});
