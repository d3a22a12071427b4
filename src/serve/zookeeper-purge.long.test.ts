import { expect, onTestFinished, test } from 'vitest';
import { listPaths } from '../engine/kernel/files.ts';
import { serveCluster } from './cluster.ts';

test('a served ZooKeeper purges old snapshots and logs, and recovers from the rest after a power cut', async () => {
  const { cluster, run } = await serveCluster({ mode: 'zookeeper', brokers: 1, topics: [{ name: 'orders' }] });
  onTestFinished(() => cluster.stop());
  const files = (kind: string): string[] =>
    run.world.runners.flatMap(({ state }) => listPaths(state.disk.cache)).filter((path) => path.includes(`/${kind}.`));
  const first = files('log');
  expect(first).toHaveLength(1);
  for (let round = 0; round < 20; round++) {
    await cluster.createTopic({ name: `wide-${round}`, partitions: 200 });
    run.issue({ type: 'deleteTopic', topic: `wide-${round}` });
    await cluster.waitFor(({ topics }) => topics.length === 1);
  }
  expect(files('snapshot')).toHaveLength(3);
  expect(files('log')).not.toContain(first[0]);
  await cluster.powerOff('zk1');
  await cluster.restart('zk1');
  await cluster.restart(1);
  expect(await cluster.leaderOf('orders', 0)).toBe(1);
  expect(await cluster.violations()).toEqual([]);
});
