import { expect, onTestFinished, test } from 'vitest';
import { listPaths } from '../engine/kernel/files.ts';
import { serveCluster } from './cluster.ts';

test('a served KRaft cluster deletes old metadata segments, and a broker with an empty disk still joins', async () => {
  const { cluster, run } = await serveCluster({ brokers: 2, topics: [{ name: 'orders' }] });
  onTestFinished(() => cluster.stop());
  const firstSegments = (): string[] =>
    run.world.runners
      .flatMap(({ state }) => listPaths(state.disk.cache))
      .filter((path) => /__cluster_metadata-0\/0+\.log$/.test(path));
  const advance = (): void => run.runTo(run.world.nowUs + 2_000_000);
  expect(firstSegments()).toHaveLength(3);
  // A long value fills the metadata log at less cost than thousands of topics.
  for (let round = 0; round < 40; round++) {
    const set = {
      'leader.replication.throttled.replicas': Array.from({ length: 3000 }, (_, i) => `${i}:${round}`).join(),
    };
    run.issue({ type: 'alterConfig', topic: 'orders', set });
    advance();
  }
  expect(firstSegments()).toEqual([]);
  for (const type of ['replaceDisk', 'start'] as const) {
    run.issue({ type, machine: 'b2' });
    advance();
    advance();
  }
  expect((await cluster.describe()).topics[0]?.partitions[0]?.isr).toHaveLength(2);
  expect(await cluster.violations()).toEqual([]);
});
