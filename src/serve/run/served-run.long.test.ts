import { expect, onTestFinished, test, vi } from 'vitest';
import { mapKeys } from '../../engine/kernel/persistent-map.ts';
import { serveCluster } from '../cluster.ts';
import { connectProducer, kafkaOf, MODES, sendEach } from '../kafkajs.test-support.ts';
import { trimChecker } from '../../engine/invariants/trim.ts';

test('a served run frees the deleted segments that earlier versions of a disk contain', async () => {
  const { cluster, run } = await serveCluster({ brokers: 1, topics: [{ name: 'orders' }] });
  onTestFinished(() => cluster.stop());
  const runSeconds = (seconds: number): void => run.runTo(run.world.nowUs + seconds * 1_000_000);
  const holdsSegment = (): boolean =>
    run.world.runners.some(({ state }) =>
      state.disk.recentDevices.some(({ device }) => mapKeys(device).some((path) => path.includes('orders-0'))),
    );
  runSeconds(10);
  expect(holdsSegment()).toBe(true);
  expect(run.issue({ type: 'deleteTopic', topic: 'orders' })).toMatchObject({ ok: true });
  runSeconds(120);
  expect(holdsSegment()).toBe(false);
});

test('a served run frees what the invariants hold about records that retention has deleted', async () => {
  const configs = { 'segment.ms': 1, 'retention.bytes': 1 };
  const { cluster, run } = await serveCluster({ topics: [{ name: 'orders', configs }] });
  onTestFinished(() => cluster.stop());
  const producer = await connectProducer(kafkaOf(cluster));
  await sendEach(producer, Array.from({ length: 100 }, String));
  const { committed, logs } = run.checker.checkerState;
  const batchLists = () => [
    ...committed.values(),
    ...[...logs.partitions.values()].flatMap((replicas) => [...replicas.values()]),
  ];
  expect(batchLists().map((batches) => batches.at(-1)?.endOffset)).toEqual([100, 100, 100, 100]);
  await cluster.waitFor(() => batchLists().every((batches) => batches.length < 50));
  await sendEach(producer, ['after']);
  expect(await cluster.violations()).toEqual([]);
});

test('a run that is far behind the clock warns once, and responds before it has caught up', async () => {
  const lines: string[] = [];
  const { cluster, run } = await serveCluster({ log: (line) => void lines.push(line) });
  onTestFinished(() => cluster.stop());
  const wallUs = run.wallUs() + 3_600_000_000;
  vi.spyOn(run, 'wallUs').mockReturnValue(wallUs);
  await cluster.kill(1);
  await cluster.describe();
  expect(run.world.nowUs).toBeLessThan(wallUs);
  expect(lines).toEqual([expect.stringContaining('behind the clock')]);
});

test.each(MODES)(
  '20 rounds of creating and deleting topics leave no files and no tables of the invariants (%s)',
  async (mode) => {
    const { cluster, run } = await serveCluster({ mode });
    onTestFinished(() => cluster.stop());
    const { checkerState, invariants } = run.checker;
    const tables = [
      checkerState.isr,
      checkerState.states.partitions,
      checkerState.topics.held,
      ...invariants.flatMap(({ partitionTables = [] }) => partitionTables),
    ];
    const keys = () => [
      ...tables.flatMap((table) => [...table.keys()]),
      ...run.world.runners.flatMap(({ state }) => mapKeys(state.disk.cache)),
    ];
    const settle = (): void => {
      run.runTo(run.world.nowUs + 2_500_000);
      trimChecker(run.checker);
    };
    for (let round = 0; round < 20; round++) {
      const topics = ['orders', `round-${round}`];
      for (const topic of topics)
        run.issue({ type: 'createTopic', topic, partitionCount: 2, replicationFactor: 3, configs: {} });
      settle();
      expect(keys()).toContain(`round-${round}-1`);
      for (const topic of topics) run.issue({ type: 'deleteTopic', topic });
      settle();
      expect(keys().filter((key) => /round-|orders#/.test(key))).toEqual([]);
    }
    expect(await cluster.violations()).toEqual([]);
  },
);

test('the invariants free a deleted topic that had a replica on a replaced disk', async () => {
  const { cluster, run } = await serveCluster({ topics: [{ name: 'orders' }] });
  onTestFinished(() => cluster.stop());
  for (const command of [
    { type: 'powerOff', machine: 'b3' },
    { type: 'replaceDisk', machine: 'b3' },
    { type: 'deleteTopic', topic: 'orders' },
  ] as const) {
    expect(run.issue(command)).toMatchObject({ ok: true });
    run.runTo(run.world.nowUs + 20_000_000);
  }
  trimChecker(run.checker);
  expect(run.checker.checkerState.topics.forgotten).toContain('orders');
});
