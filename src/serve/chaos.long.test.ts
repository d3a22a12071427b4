import { expect, onTestFinished, test } from 'vitest';
import { Partitioners } from 'kafkajs';
import { startChaos } from './chaos/report.ts';
import { ClientOutcomes } from './chaos/client-outcomes.ts';
import { serveCluster } from './cluster.ts';
import { connectProducer, kafkaOf, MODES, sendEach, storedValues } from './kafkajs.test-support.ts';
import type { ClusterOptions } from './run/api.ts';

/** Writes a record, and plays a minute of chaos at full speed. */
async function playChaos(options: ClusterOptions) {
  const { cluster, run } = await serveCluster({ topics: [{ name: 'orders' }], ...options });
  onTestFinished(() => cluster.stop());
  const end = startChaos(run, 1);
  await sendEach(await connectProducer(kafkaOf(cluster)), ['a']);
  for (let step = 0; step < 300; step++) {
    run.runTo(run.world.nowUs + 200_000);
    await cluster.describe();
  }
  return { cluster, ...end() };
}

test.each(MODES)('chaos loses no acks=all record, and ends with all brokers running (%s)', async (mode) => {
  const { cluster, lines, hasFailed } = await playChaos({ mode, controllers: 3 });
  expect(lines.filter((line) => / s to .* s: /.test(line)).length).toBeGreaterThan(5);
  expect(lines.join()).toContain('Client "shop": 0 of 1 acknowledged records lost');
  expect(hasFailed).toBe(false);
  expect(await storedValues(cluster)).toEqual(['a']);
  expect((await cluster.describe()).brokers.map(({ status }) => status)).toEqual(['running', 'running', 'running']);
});

test('chaos applies no fault that the min ISR does not tolerate', async () => {
  const { lines } = await playChaos({ brokerConfigs: { 'min.insync.replicas': 3 } });
  expect(lines[0]).toContain('No fault was applied');
});

test('lost records and errors are attributed to their client', async () => {
  const { cluster, run } = await serveCluster({
    topics: [{ name: 'orders' }],
    brokerConfigs: { 'replica.lag.time.max.ms': 60_000 },
  });
  onTestFinished(() => cluster.stop());
  const { clients } = new ClientOutcomes(run);
  await cluster.injectFault({ api: 'Produce', action: 'error', error: 'NOT_ENOUGH_REPLICAS' });
  await sendEach(await connectProducer(kafkaOf(cluster)), ['safe']);
  const leader = await cluster.leaderOf('orders', 0);
  for (const other of [1, 2, 3].filter((id) => id !== leader)) await cluster.cutLink(leader, other);
  const hasty = kafkaOf(cluster, 'hasty').producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await hasty.connect();
  for (const value of ['a', 'b']) await hasty.send({ topic: 'orders', acks: 1, messages: [{ value }] });
  await hasty.disconnect();
  await cluster.kill(leader);
  // The new leader learns the high watermark only from its follower's first fetch.
  await cluster.waitFor(({ topics }) => topics[0]?.partitions[0]?.highWatermark === 1);
  expect(await storedValues(cluster)).toEqual(['safe']);
  expect(clients.get('hasty')?.lost).toEqual([{ partition: 'orders-0', acks: 1, fromOffset: 1, count: 2 }]);
  expect(clients.get('shop')?.lost).toEqual([]);
  expect(clients.get('shop')?.errors.get('Produce: NOT_ENOUGH_REPLICAS')).toBe(1);
});
