import { expect, test } from 'vitest';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { orderProducer } from '../../scenario/format/building-blocks.ts';
import { applicationScenario, billingConsumer } from '../../testing/application-run.ts';
import { createWhyRun, type WhyRun } from '../../testing/why-run.ts';
import type { PartitionProcessingView } from '../processing-view.ts';

const ORDERS = { topic: 'orders', partition: 0 } as const;
const TOPIC = { topic: 'orders', partitionCount: 1, replicationFactor: 1, configs: {} } as const;
const machine = 'consumer-1';

function start(spec: Partial<ConsumerSpec> = {}, parts: Partial<ClusterSpec> = {}): WhyRun {
  return createWhyRun(applicationScenario({ consumers: [{ name: machine, config: billingConsumer(spec) }], ...parts }));
}

function rowOf(run: WhyRun): PartitionProcessingView | undefined {
  return run.view().processing[0]?.partitions[0];
}

function wait(run: WhyRun, ms: number): void {
  run.playTo(run.world.nowUs / 1000 + ms);
}

function stopAfterCommit(run: WhyRun): number {
  run.playToEvent('OffsetsCommitted');
  run.issue({ type: 'stopProcess', machine });
  wait(run, 20_000);
  return rowOf(run)?.processedCount ?? 0;
}

function restart(run: WhyRun): void {
  run.issue({ type: 'start', machine });
  wait(run, 25_000);
}

function valuesRead(run: WhyRun): readonly string[] {
  return run.log.flatMap(({ event }) => (event.type === 'RecordsConsumed' ? event.values : []));
}

test('repeats what a killed member had processed but not committed', () => {
  const run = start({ processingMs: 200, commit: 'afterProcessing' });
  run.playToEvent('RecordProcessed', { offset: 2 });
  run.issue({ type: 'killProcess', machine });
  run.issue({ type: 'addConsumer', name: 'next', config: billingConsumer() });
  wait(run, 30_000);
  expect(run.view().processing[0]?.uncommitted).toEqual([{ client: machine, key: 'orders-0', from: 0, end: 3 }]);
  expect(rowOf(run)).toMatchObject({
    repeatedCount: 3,
    skippedCount: 0,
    repeated: [{ from: 0, end: 3, times: 2, client: 'next', previousClient: machine }],
  });
});

test('skips what a killed member had committed but not processed', () => {
  const run = start({ processingMs: 200, commit: 'beforeProcessing' });
  run.playToEvent('RecordProcessed', { offset: 2 });
  const end = valuesRead(run).length;
  run.issue({ type: 'killProcess', machine });
  wait(run, 100);
  expect(run.view().processing[0]?.uncommitted).toEqual([]);
  restart(run);
  expect(rowOf(run)).toMatchObject({ repeatedCount: 0, skipped: [{ from: 3, end, cause: 'committedOffset' }] });
});

test.each([
  ['afterProcessing', ['autoOffsetReset', 'zombie']],
  ['beforeProcessing', []],
] as const)('does not count the batch of a zombie that commits %s as skipped', (commit, causes) => {
  const run = start({ processingMs: 200, commit });
  run.playToEvent('RecordProcessed', { offset: 2 });
  run.issue({ type: 'pauseProcess', machine });
  run.issue({ type: 'addConsumer', name: 'next', config: billingConsumer() });
  run.playToEvent('RecordsConsumed', { client: 'next' });
  expect(rowOf(run)?.skippedCount).toBe(0);
  run.issue({ type: 'resumeProcess', machine });
  wait(run, 500);
  expect(rowOf(run)?.repeated.map(({ cause }) => cause)).toEqual(causes);
});

test('no longer counts records as skipped once a reset has replayed them', () => {
  const run = start();
  const from = stopAfterCommit(run);
  run.issue({ type: 'resetOffsets', group: 'billing', ...ORDERS, to: from + 5 });
  run.playToEvent('CommandDone');
  restart(run);
  expect(rowOf(run)?.skipped).toMatchObject([{ from, end: from + 5, cause: 'offsetReset' }]);
  const processedCount = stopAfterCommit(run);
  run.issue({ type: 'resetOffsets', group: 'billing', ...ORDERS, to: 'earliest' });
  run.playToEvent('CommandDone');
  restart(run);
  expect(rowOf(run)).toMatchObject({ skippedCount: 0, skipped: [], repeatedCount: processedCount });
});

test('distinguishes deleted records from those that auto.offset.reset passes', () => {
  const run = start({ configs: { 'auto.offset.reset': 'latest' } });
  run.playToEvent('RecordsConsumed');
  stopAfterCommit(run);
  const from = rowOf(run)?.recent.at(-1)?.end ?? 0;
  run.issue({ type: 'deleteRecords', ...ORDERS, beforeOffset: from + 4 });
  restart(run);
  expect(rowOf(run)?.skipped).toMatchObject([
    { from, end: from + 4, cause: 'retention' },
    { from: from + 4, cause: 'autoOffsetReset' },
  ]);
});

test('counts only the records that compaction has kept when a reset passes them', () => {
  const configs = { 'cleanup.policy': 'compact', 'segment.ms': '3000', 'min.cleanable.dirty.ratio': '0.01' };
  const run = start(
    {},
    {
      topics: [{ ...TOPIC, configs }],
      producers: [{ name: 'p', config: { ...orderProducer(2), keyCount: 2, recordCount: 80 } }],
    },
  );
  const processedCount = stopAfterCommit(run);
  wait(run, 90_000);
  run.issue({ type: 'resetOffsets', group: 'billing', ...ORDERS, to: 'latest' });
  run.playToEvent('CommandDone');
  restart(run);
  const holeCount = run.view().brokers[0]?.replicas.find(({ key }) => key === 'orders-0')?.holes.count ?? 0;
  expect(holeCount).toBeGreaterThan(processedCount);
  expect(rowOf(run)?.skippedCount).toBe(80 - holeCount);
});

test('treats the records at reused offsets as new after an unclean election', () => {
  const topic = {
    ...TOPIC,
    replicationFactor: 2,
    assignment: { 0: [2, 3] },
    configs: { 'unclean.leader.election.enable': 'true' },
  };
  const run = start(
    {},
    {
      topics: [topic],
      brokers: [1, 2, 3].map((brokerId) => ({ brokerId })),
      brokerConfigs: { 'offsets.topic.replication.factor': '3' },
    },
  );
  run.playToEvent('RecordsConsumed');
  run.issue({ type: 'killProcess', machine: 'b3' });
  wait(run, 30_000);
  run.issue({ type: 'killProcess', machine: 'b2' });
  run.issue({ type: 'start', machine: 'b3' });
  run.playToEvent('PositionReset', { reason: 'truncation detected' });
  wait(run, 30_000);
  expect(rowOf(run)).toMatchObject({ processedCount: valuesRead(run).length, repeatedCount: 0, skippedCount: 0 });
});

test('starts again for a recreated topic', () => {
  const run = start();
  stopAfterCommit(run);
  const earlierCount = valuesRead(run).length;
  run.issue({ type: 'deleteTopic', topic: 'orders' });
  run.playToEvent('TopicDeleted');
  expect(run.view().processing).toEqual([]);
  run.issue({ type: 'createTopic', ...TOPIC });
  restart(run);
  expect(rowOf(run)).toMatchObject({
    processedCount: valuesRead(run).length - earlierCount,
    repeatedCount: 0,
    skippedCount: 0,
  });
});

test.each([
  ['latest', [{ from: 0, end: 3, cause: 'autoOffsetReset' }], 3],
  ['earliest', [], 0],
])(
  'counts what a group passes over in an added partition with auto.offset.reset=%s',
  (reset, skipped, skippedCount) => {
    const run = start({ configs: { 'auto.offset.reset': reset } });
    stopAfterCommit(run);
    run.issue({ type: 'createPartitions', topic: 'orders', totalCount: 2 });
    wait(run, 5000);
    run.issue({ type: 'addProducer', name: 'late', config: orderProducer(0) });
    wait(run, 5000);
    for (const value of ['a', 'b', 'c'])
      run.issue({ type: 'produce', client: 'late', ...ORDERS, partition: 1, key: null, value });
    wait(run, 5000);
    restart(run);
    expect(run.view().processing[0]?.partitions[1]).toMatchObject({ skipped, skippedCount });
  },
);

test('a new group that starts at the end of every partition has skipped nothing', () => {
  const run = start({}, { topics: [{ ...TOPIC, partitionCount: 2 }], consumers: [] });
  wait(run, 40_000);
  run.issue({
    type: 'addConsumer',
    name: machine,
    config: billingConsumer({ configs: { 'auto.offset.reset': 'latest' } }),
  });
  wait(run, 30_000);
  const rows = run.view().processing[0]?.partitions;
  expect(rows?.[1]?.recent[0]?.from).toBeGreaterThan(0);
  expect(rows?.map(({ skippedCount }) => skippedCount)).toEqual([0, 0]);
});
