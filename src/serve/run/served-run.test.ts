import { expect, onTestFinished, test } from 'vitest';
import { mapKeys } from '../../engine/kernel/persistent-map.ts';
import { serveCluster } from '../cluster.ts';
import { connectProducer, kafkaOf, sendEach } from '../kafkajs.test-support.ts';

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
