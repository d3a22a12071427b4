import { expect, onTestFinished, test } from 'vitest';
import { topicIdOf } from '../engine/world/request-commands.ts';
import { externalsOf } from '../projection/clients/project-externals.ts';
import { serveCluster } from './cluster.ts';
import { connectProducer, kafkaOf, MODES, sendEach, storedValues } from './kafkajs.test-support.ts';
import type { ClusterOptions } from './run/api.ts';
import { readFileSync } from 'node:fs';
import { timingProfile } from '../engine/world/timing-profile.ts';

async function serve(options: ClusterOptions) {
  const served = await serveCluster({ brokers: 1, topics: [{ name: 'orders' }], ...options });
  onTestFinished(() => served.cluster.stop());
  return served;
}

test.each([
  [{}, ['old']],
  [{ 'log.retention.hours': 168 }, []],
])('with the broker configs %j, the old records that stay are %j', async (brokerConfigs, values) => {
  const { cluster, run } = await serve({ brokerConfigs });
  const producer = await connectProducer(kafkaOf(cluster));
  await producer.send({ topic: 'orders', messages: [{ value: 'old', timestamp: '1700000000000' }] });
  run.runTo(run.world.nowUs + 10_000_000);
  expect(await storedValues(cluster)).toEqual(values);
});

test.each(MODES)('two clusters have different cluster and topic ids, and the same leaders (%s)', async (mode) => {
  const start = async () => {
    const { cluster, run } = await serve({ mode, brokers: 3 });
    const admin = kafkaOf(cluster).admin();
    await admin.connect();
    const { clusterId } = await admin.describeCluster();
    await admin.disconnect();
    return [clusterId, topicIdOf(run.world, 'orders'), await cluster.leaderOf('orders', 0)];
  };
  const [first, second] = [await start(), await start()];
  expect(first.map((value, i) => value === second[i])).toEqual([false, false, true]);
});

async function joinGroup(sessionTimeout: number) {
  const lines: string[] = [];
  const { cluster, run } = await serve({ log: (line) => void lines.push(line) });
  const consumer = kafkaOf(cluster).consumer({
    groupId: 'billing',
    sessionTimeout,
    heartbeatInterval: 500,
    maxWaitTimeInMs: 50,
  });
  onTestFinished(() => consumer.disconnect());
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ eachMessage: () => Promise.resolve() });
  return { cluster, run, lines };
}

test.each([
  [5999, 1],
  [6000, 0],
])('a session timeout of %i ms causes %i warnings', async (sessionTimeoutMs, count) => {
  const { lines } = await joinGroup(sessionTimeoutMs);
  expect(lines.filter((line) => line.includes('a default Kafka rejects'))).toHaveLength(count);
});

test('a producer and a consumer with one client.id are told apart', async () => {
  const { cluster, run } = await joinGroup(30_000);
  expect(externalsOf(run.world)).toMatchObject([{ side: 'consumer' }]);
  await cluster.injectFault({ api: 'Produce', action: 'error', error: 'NOT_ENOUGH_REPLICAS' });
  await sendEach(await connectProducer(kafkaOf(cluster)), ['a']);
  const { members } = await cluster.waitFor(({ groups }) => groups.find(({ lag }) => lag === 0));
  expect(members).toMatchObject([{ clientId: 'shop', assignment: [{ topic: 'orders', partition: 0 }] }]);
  expect(externalsOf(run.world)[0]?.parts).toMatchObject([
    { side: 'producer', produced: { count: 2 }, fetched: null, connectionCount: 1, recentError: 'NOT_ENOUGH_REPLICAS' },
    { side: 'consumer', produced: null, fetched: { count: 1 }, recentError: null },
  ]);
});

test('an advertised IPv6 address may have brackets', async () => {
  expect((await serve({ advertisedHost: '[::1]' })).cluster.bootstrapServers[0]).toMatch(/^\[::1\]:\d+$/);
});

test.each(MODES)('docs/test/real-clients.md lists each config that the fast timing changes (%s)', (mode) => {
  const page = readFileSync(new URL('../../docs/test/real-clients.md', import.meta.url), 'utf8');
  for (const [name, value] of Object.entries(timingProfile('fast', mode).brokerConfigs))
    expect(page).toMatch(new RegExp(`${name}[^|]*\\| ${value} `));
});

test.each(MODES)('a cluster with racks fails over from a zone, and starts it again (%s)', async (mode) => {
  const { cluster } = await serve({ mode, brokers: 3, controllers: 3, racks: ['a', 'b', 'c'] });
  const statuses = async () => (await cluster.describe()).brokers.map(({ status }) => status);
  await cluster.zone('b', 'powerOff');
  expect(await statuses()).toEqual(['running', 'poweredOff', 'running']);
  await cluster.waitFor(({ topics }) => topics[0]?.partitions[0]?.isr.length === 2);
  await cluster.zone('b', 'start');
  expect(await statuses()).toEqual(['running', 'running', 'running']);
  await expect(cluster.zone('d', 'isolate')).rejects.toThrow('The zones are a, b, c.');
});

test('a topic that is declared twice gets its first settings, with a warning', async () => {
  const lines: string[] = [];
  const { cluster } = await serve({
    topics: [{ name: 'a' }, { name: 'a', partitions: 3 }],
    log: (line) => lines.push(line),
  });
  expect((await cluster.describe()).topics[0]?.partitions).toHaveLength(1);
  expect(lines).toContain('Warning: topic "a" is declared twice. Only its first settings apply.');
});

test('accepts a topic that is repeated unchanged, and configs in a Map', async () => {
  const brokerConfigs = new Map([['num.partitions', 2]]) as never;
  const { cluster, run } = await serve({ topics: [{ name: 'a' }, { name: 'a' }], brokerConfigs });
  expect((await cluster.describe()).topics).toMatchObject([{ name: 'a' }]);
  expect(run.scenario.cluster.brokerConfigs).toMatchObject({ 'num.partitions': '2' });
});
