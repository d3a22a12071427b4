import { expect, onTestFinished, test, vi } from 'vitest';
import { node } from '../testing/built-command.ts';
import { ClusterError, startCluster } from './index.ts';
import { fileURLToPath } from 'node:url';

const PRODUCE = `
  const producer = new (require('kafkajs').Kafka)({ brokers: [process.argv[1]], logLevel: 0 }).producer();
  producer.connect().then(() => producer.send({ topic: 'orders', messages: [{ value: 'a' }] })).then(() => process.exit());`;

test('fake timers, a faked date and a blocked thread do not affect the cluster', async () => {
  vi.useFakeTimers({ now: new Date('2020-01-01') });
  onTestFinished(() => void vi.useRealTimers());
  const cluster = await startCluster({ topics: [{ name: 'orders' }] });
  onTestFinished(() => cluster.stop());
  expect(node(['-e', PRODUCE, ...cluster.bootstrapServers])).toMatchObject({ status: 0 });
  await cluster.kill(await cluster.leaderOf('orders', 0));
  await cluster.waitFor(({ topics }) => topics[0]?.partitions[0]?.highWatermark === 1);
  expect((await cluster.readRecords('orders', 0)).map(({ value }) => value)).toStrictEqual([Buffer.from('a')]);
  await expect(cluster.waitFor(() => false, { timeoutMs: 10 })).rejects.toThrow(
    'waiting for the condition () => false',
  );
});

test('results, errors and warnings reach the caller as if there were no thread', async () => {
  const lines: string[] = [];
  const cluster = await startCluster({
    brokers: 1,
    brokerConfigs: { 'num.partition': 3 },
    log: (line) => void lines.push(line),
  });
  onTestFinished(() => cluster.stop());
  expect(lines[0]).toContain('Did you mean');
  await cluster.addBroker();
  expect(cluster.bootstrapServers).toHaveLength(2);
  const own = new RangeError('own');
  await expect(cluster.waitFor(() => own)).resolves.toBe(own);
  await expect(cluster.waitFor(() => Promise.reject(own))).rejects.toBe(own);
  const waiting = cluster.waitFor(() => false).catch((error: unknown) => error);
  await cluster.stop();
  expect(await waiting).toStrictEqual(new ClusterError('The cluster has been stopped.'));
  await expect(cluster.kill(1)).rejects.toThrow('The cluster has been stopped.');
  expect(await cluster.violations()).toEqual([]);
});

test('a misspelt field of a topic or an argument of the wrong type is rejected by name', async () => {
  const cluster = await startCluster({ brokers: 2, topics: [{ name: 'orders' }] });
  onTestFinished(() => cluster.stop());
  await expect(cluster.createTopic({ name: 'a', numPartitions: 2 } as never)).rejects.toThrow(
    'numPartitions: is not a valid field',
  );
  await expect(cluster.leaderOf('orders', '0' as never)).rejects.toThrow('partition: expected');
  await expect(cluster.waitFor({} as never)).rejects.toThrow('condition: expected a function');
  expect(await cluster.readRecords('orders', 0, { timeoutMs: Infinity })).toEqual([]);
});

test('the loosely typed calls that release 9c408ad2 accepted work, with one warning for whatever is ignored', () => {
  const script = fileURLToPath(new URL('../testing/released/loose-calls.mjs', import.meta.url));
  // Newer versions of Node warn about a timer of KafkaJS.
  const { status, err } = node(['--no-warnings', script]);
  expect(err.trim().split('\n')).toEqual(
    [
      'leaderOf ignores the key "fromOffset". It takes { timeoutMs }.',
      'leaderOf ignores the key "onRetry". It takes { timeoutMs }.',
      'cutLink ignores the key "timeoutMs". It takes { oneWay }.',
      "readRecords ignores fromOffset: 'earliest'. It takes a number.",
      'waitFor ignores options that are not an object. It takes { timeoutMs }.',
      'cutLink ignores the key "brokers". It takes { clientId }.',
      'cutLink ignores the key "logCreator". It takes { clientId }.',
    ].map((text) => `highwater: Warning: ${text}`),
  );
  expect(status).toBe(0);
});
