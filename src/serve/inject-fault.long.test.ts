import { Partitioners } from 'kafkajs';
import { expect, onTestFinished, test } from 'vitest';
import { runCli } from '../cli/cli.ts';
import { temporaryPath } from '../testing/temporary-path.ts';
import {
  connectProducer,
  consumeValues,
  kafkaOf,
  sendEach,
  startTestCluster,
  storedValues,
} from './kafkajs.test-support.ts';
import type { Cluster } from './run/api.ts';

async function plainProducer(cluster: Cluster, clientId: string) {
  const producer = kafkaOf(cluster, clientId).producer({ createPartitioner: Partitioners.DefaultPartitioner });
  onTestFinished(() => producer.disconnect());
  await producer.connect();
  return producer;
}

test('a dropped response duplicates a record only without idempotence, and the recording replays', async () => {
  const record = temporaryPath('run.jsonl');
  const cluster = await startTestCluster({ record });
  for (const clientId of ['plain app', 'shop'])
    await cluster.injectFault({ api: 'Produce', action: 'dropResponse', clientId });
  await sendEach(await plainProducer(cluster, 'plain_app'), ['a']);
  await sendEach(await plainProducer(cluster, 'plain app'), ['b']);
  await sendEach(await connectProducer(kafkaOf(cluster)), ['c']);
  expect(await storedValues(cluster)).toEqual(['a', 'b', 'b', 'c']);
  await cluster.stop();
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  expect(await runCli(['run', record], { out: print, err: print }), lines.join('\n')).toBe(0);
  expect(lines.join()).toContain('The trace hash matches the recording.');
});

test('a count is shared by all clients, and a fault can name a topic that does not exist yet', async () => {
  const cluster = await startTestCluster({ topics: [{ name: 'other' }] });
  await cluster.injectFault({ api: 'Produce', action: 'error', error: 'MESSAGE_TOO_LARGE', topic: 'orders', count: 2 });
  const [first, second] = [await plainProducer(cluster, 'first'), await plainProducer(cluster, 'second')];
  await first.send({ topic: 'other', messages: [{ value: 'x' }] });
  for (const producer of [first, second]) await expect(sendEach(producer, ['a'])).rejects.toThrow(/larger than/);
  await sendEach(first, ['b']);
  expect(await storedValues(cluster)).toEqual(['b']);
});

test('Metadata fails until the fault is cleared', async () => {
  const cluster = await startTestCluster();
  await cluster.injectFault({
    api: 'Metadata',
    action: 'error',
    error: 'TOPIC_AUTHORIZATION_FAILED',
    topic: 'orders',
    count: 1000,
  });
  const producer = await plainProducer(cluster, 'shop');
  await expect(sendEach(producer, ['a'])).rejects.toThrow(/Not authorized/);
  await cluster.clearFaults();
  await sendEach(producer, ['b']);
  expect(await storedValues(cluster)).toEqual(['b']);
  await expect(cluster.injectFault({ api: 'Produce', action: 'delayRequest' })).rejects.toThrow('needs "delayMs"');
});

test("a group's offsets and lag survive the death of its coordinator", async () => {
  const cluster = await startTestCluster();
  const producer = await connectProducer(kafkaOf(cluster));
  await sendEach(producer, ['a', 'b']);
  await consumeValues(kafkaOf(cluster), 'orders', 2);
  await sendEach(producer, ['c']);
  const coordinator = await cluster.coordinatorOf('billing');
  const offsets = [{ topic: 'orders', partition: 0, committedOffset: 2, lag: 1 }];
  expect(await cluster.describeGroup('billing')).toMatchObject({ coordinator, state: 'Empty', offsets, lag: 1 });
  await cluster.kill(coordinator);
  expect(await cluster.coordinatorOf('billing')).not.toBe(coordinator);
  expect(await cluster.waitFor(({ groups }) => groups.find(({ lag }) => lag === 1))).toMatchObject({ offsets });
});
