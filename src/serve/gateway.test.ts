import { once } from 'node:events';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { expect, onTestFinished, test } from 'vitest';
import { API_KEYS } from '../engine/protocol/generated/apis.ts';
import { apiVersionsResponseCodec } from '../engine/protocol/generated/api-versions-response.ts';
import { serveCluster, type ServeSettings } from './cluster.ts';
import { FrameReader } from './gateway/frame-reader.ts';
import { closed, connectTo, howItEnds, rawRequest } from './raw-socket.test-support.ts';
import type { ClusterOptions } from './run/api.ts';

async function serveOneBroker(options: ClusterOptions = {}, settings: ServeSettings = {}) {
  const log: string[] = [];
  const { cluster } = await serveCluster({ brokers: 1, log: (line) => void log.push(line), ...options }, settings);
  onTestFinished(() => cluster.stop());
  return { cluster, log, address: cluster.bootstrapServers[0] ?? '' };
}

test.each([
  ['an unknown API', rawRequest(999, 0), /unsupported API key 999/],
  ['a truncated body', rawRequest(API_KEYS.Produce, 7, [0]), /malformed request/],
  ['an oversized length', Buffer.from('GET / HTTP/1.1\r\n'), /exceeds the limit/],
])('%s closes only its own connection', async (_, bytes, reason) => {
  const { address, log } = await serveOneBroker();
  const [good, bad] = [await connectTo(address), await connectTo(address)];
  await closed(bad.end(bytes));
  expect(log).toEqual([expect.stringMatching(reason)]);
  good.write(rawRequest(API_KEYS.ApiVersions, 0));
  const [response] = (await once(good, 'data')) as [Buffer];
  expect(response.readInt32BE(4)).toBe(7);
});

test('ApiVersions offers real clients no inter-broker API and no old Fetch', async () => {
  const socket = await connectTo((await serveOneBroker({ mode: 'zookeeper' })).address);
  socket.write(rawRequest(API_KEYS.ApiVersions, 0));
  const [response] = (await once(socket, 'data')) as [Buffer];
  const { apiKeys } = apiVersionsResponseCodec.decode(new Uint8Array(response.subarray(8)), 0);
  expect(apiKeys).toContainEqual({ apiKey: API_KEYS.Fetch, minVersion: 4, maxVersion: 17 });
  expect(apiKeys.map(({ apiKey }) => apiKey)).not.toContain(API_KEYS.LeaderAndIsr);
});

test('a client that is far ahead of the broker gets every response, in order', async () => {
  const socket = await connectTo((await serveOneBroker({}, { limits: { pendingRequests: 2 } })).address);
  const ids = Array.from({ length: 100 }, (_, i) => i);
  socket.write(Buffer.concat(ids.map((id) => rawRequest(API_KEYS.ApiVersions, 0, [], id))));
  const reader = new FrameReader(10_000);
  const answered = [];
  for await (const chunk of socket) {
    reader.push(chunk as Buffer);
    for (let next = reader.next(); next.kind === 'frame'; next = reader.next())
      answered.push(Buffer.from(next.bytes).readInt32BE(4));
    if (answered.length === ids.length) break;
  }
  expect(answered).toEqual(ids);
});

test('a connection beyond the limit is closed', async () => {
  const { address, log } = await serveOneBroker({}, { limits: { connections: 1 } });
  await connectTo(address);
  await closed(await connectTo(address));
  expect(log).toEqual([expect.stringMatching(/connection/)]);
});

test('a killed broker refuses connections', async () => {
  const { cluster, address } = await serveOneBroker();
  await cluster.kill(1);
  await expect(connectTo(address)).rejects.toMatchObject({ code: 'ECONNREFUSED' });
});

test('a connection that a broker accepted without power is reset when the broker starts again', async () => {
  const { cluster, address } = await serveOneBroker();
  await cluster.powerOff(1);
  const socket = await connectTo(address);
  const end = howItEnds(socket);
  socket.write(rawRequest(API_KEYS.ApiVersions, 0));
  await cluster.waitFor(({ clientIds }) => clientIds.length > 0);
  await cluster.restart(1);
  expect(await end).toBe('ECONNRESET');
});

test('a port that is in use is named in the error', async () => {
  const port = Number((await serveOneBroker()).address.split(':')[1]);
  await expect(serveCluster({ brokers: 1, port })).rejects.toThrow(new RegExp(`${port}.* in use`));
});

test('writes fail at the memory budget, and succeed again once a topic has been deleted', async () => {
  const { cluster, log } = await serveOneBroker({ memoryMiB: 1, topics: [{ name: 'large' }, { name: 'orders' }] });
  const kafka = new Kafka({ brokers: cluster.bootstrapServers, logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, retry: { retries: 0 } });
  const admin = kafka.admin();
  await Promise.all([producer.connect(), admin.connect()]);
  onTestFinished(() => producer.disconnect());
  onTestFinished(() => admin.disconnect());
  const send = (topic: string, sizeBytes: number) =>
    producer.send({ topic, messages: [{ value: Buffer.alloc(sizeBytes) }] });

  await send('large', 600_000);
  await send('large', 600_000);
  await expect(send('orders', 1)).rejects.toThrow(/Disk error/);
  expect(log).toEqual([expect.stringContaining('memory budget of 1 MiB')]);
  await admin.deleteTopics({ topics: ['large'] });
  await expect.poll(() => send('orders', 1), { timeout: 30_000 }).toMatchObject([{ baseOffset: '0' }]);
});

test('an added broker gets a port and replicas, and a delayed link can be healed', async () => {
  const { cluster } = await serveOneBroker();
  expect(await cluster.addBroker()).toBe(2);
  await cluster.delayLink(1, 2, 20);
  await cluster.createTopic({ name: 'orders', replicationFactor: 2 });
  await cluster.healLink(1, 2);
  expect(await cluster.describe()).toMatchObject({
    brokers: cluster.bootstrapServers.map((address) => ({ address, status: 'running' })),
    topics: [{ name: 'orders', partitions: [{ isr: { length: 2 } }] }],
  });
  await cluster[Symbol.asyncDispose]();
  await expect(cluster.kill(1)).rejects.toThrow('The cluster has been stopped.');
});

test('an advertised host with a port is rejected', async () => {
  await expect(serveCluster({ advertisedHost: 'localhost:9092' })).rejects.toThrow(/advertisedHost: .* without a port/);
});

test('healing a healthy link does nothing', async () => {
  const { cluster } = await serveOneBroker();
  await expect(cluster.healLink({ clientId: 'shop' }, 1)).resolves.toBeUndefined();
});

test('a link fault is rejected for a client that shares its machine with others', async () => {
  const { cluster } = await serveOneBroker();
  for (let i = 0; i < 100; i++) await cluster.healLink({ clientId: `client-${i}` }, 1);
  await expect(cluster.cutLink({ clientId: 'late' }, 1)).rejects.toThrow(/"late" has no links of its own/);
  await cluster.cutLink({ clientId: 'client-0' }, 1);
});
