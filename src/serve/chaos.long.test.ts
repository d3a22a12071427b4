import { Partitioners } from 'kafkajs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runCli } from '../cli/cli.ts';
import { makeRequest, makeResponse } from '../engine/protocol/frames.ts';
import { fetchRequest } from '../engine/protocol/generated/fetch-request.ts';
import { temporaryPath } from '../testing/temporary-path.ts';
import { Chaos } from './chaos/chaos.ts';
import { reportOf } from './chaos/report.ts';
import { exitStatusOf } from './chaos/verdict.ts';
import { serveCluster } from './cluster.ts';
import { connectProducer, kafkaOf, MODES, sendEach, storedValues } from './kafkajs.test-support.ts';
import type { Cluster, ClusterDescription, ClusterOptions } from './run/api.ts';
import { isLeaderUse } from './chaos/broker-use.ts';
import { fetchResponse, fetchResponsePartitionData } from '../engine/protocol/generated/fetch-response.ts';
import { buildBatch } from '../engine/protocol/record-batch.ts';
import { produceRequest } from '../engine/protocol/generated/produce-request.ts';
import { exchange } from './raw-socket.test-support.ts';
import { ZERO_UUID } from '../engine/protocol/codec.ts';

const BATCH = buildBatch([{ timestamp: 0, key: null, value: null, headers: [] }], {}, (size) => new Uint8Array(size));

async function startChaos(options: ClusterOptions = {}) {
  const served = await serveCluster({ topics: [{ name: 'orders' }], log: () => undefined, ...options });
  onTestFinished(() => served.cluster.stop());
  const notices: string[] = [];
  const chaos = new Chaos(served, {
    seed: 1,
    restarts: 0,
    killCommand: () => undefined,
    log: (line) => void notices.push(line),
  });
  /** Plays some time at full speed, in which a client keeps fetching from the leader of orders-0. */
  const fetchFor = async (steps: number, { isDone = (): boolean => false, records = [BATCH] } = {}) => {
    const frame = makeRequest({
      api: 'Fetch',
      version: 12,
      correlationId: 1,
      clientId: 'reader',
      body: fetchRequest(),
    });
    const response = makeResponse(
      frame,
      fetchResponse({
        responses: [{ topic: 'orders', topicId: ZERO_UUID, partitions: [fetchResponsePartitionData({ records })] }],
      }),
    );
    for (let step = 0; step < steps && !isDone(); step++) {
      served.run.runTo(served.run.world.nowUs + 100_000);
      const brokerId = (await served.cluster.describe()).topics[0]?.partitions[0]?.leader ?? 1;
      for (const observer of served.gateway.observers) {
        observer.received?.({ frame, connection: 0, brokerId });
        observer.sending?.({ frame, connection: 0, brokerId }, 'reader');
        observer.completed?.({ frame, connection: 0, brokerId }, response);
      }
    }
  };
  return { ...served, chaos, notices, fetchFor };
}

async function plainProducer(cluster: Cluster) {
  const producer = kafkaOf(cluster, 'hasty', { retry: { retries: 0 } }).producer({
    createPartitioner: Partitioners.DefaultPartitioner,
  });
  await producer.connect();
  onTestFinished(() => producer.disconnect());
  return producer;
}

/** Sends a batch to orders-0 of a cluster with one broker, as the first request of a new connection. */
function produce(cluster: Cluster, batch: Uint8Array): Promise<unknown> {
  const topicData = [{ name: 'orders', topicId: ZERO_UUID, partitionData: [{ index: 0, records: [batch] }] }];
  return exchange(
    cluster.bootstrapServers.join(),
    'Produce',
    9,
    produceRequest({ acks: -1, timeoutMs: 5000, topicData }),
  );
}

test.each(MODES)('chaos aims at the leader in use, and loses no acks=all record (%s)', async (mode) => {
  const { cluster, chaos, fetchFor } = await startChaos({ mode, controllers: 3 });
  await sendEach(await connectProducer(kafkaOf(cluster)), ['a']);
  await fetchFor(600);
  const result = chaos.finish(0);
  const uses = result.faults.flatMap((fault) => (fault.type === 'server' ? [isLeaderUse(fault.use)] : []));
  expect(uses.slice(0, 6)).toEqual([true, true, true, true, false, true]);
  expect(reportOf(result)[0]).toMatch(/^Chaos verdict: PASSED.*onsumer "reader" continued after a leader's failure/);
  expect(exitStatusOf(result, { check: true })).toBe(0);
  expect(reportOf({ ...result, status: null })[0]).toContain('INCONCLUSIVE. The command was interrupted.');
  expect(await storedValues(cluster)).toEqual(['a']);
  expect((await cluster.describe()).brokers.map(({ status }) => status)).toEqual(['running', 'running', 'running']);
});

test.each<[ClusterOptions, string]>([
  [{ brokerConfigs: { 'min.insync.replicas': 3 } }, 'topic orders has 3 replicas with min.insync.replicas=3'],
  [{ controllers: 3, topics: [{ name: 'other', partitions: 3, replicationFactor: 1 }] }, 'topic other has 1 replica'],
  [{ brokers: 1 }, 'there is only one'],
])('chaos says at once why it can test nothing with %j', async (options, reason) => {
  const { chaos, notices, fetchFor } = await startChaos(options);
  expect(notices.join()).toContain(`No broker can be taken down, because ${reason}`);
  await fetchFor(50);
  const result = chaos.finish(0);
  expect(result.faults).toEqual([]);
  expect(reportOf(result)[0]).toMatch(new RegExp(`INCONCLUSIVE.*${reason}`));
  expect([exitStatusOf(result, {}), exitStatusOf(result, { check: true })]).toEqual([0, 1]);
});

test('a consumer of an empty topic is not tested', async () => {
  const { chaos, fetchFor } = await startChaos();
  await fetchFor(50, { records: [] });
  expect(reportOf(chaos.finish(0))[0]).toMatch(/INCONCLUSIVE.*no client wrote or read a record/);
});

test('the verdict names a client whose only leader the settings exempt', async () => {
  const { chaos, fetchFor } = await startChaos({ topics: [{ name: 'orders', replicationFactor: 1 }] });
  await fetchFor(50);
  expect(reportOf(chaos.finish(0))[0]).toMatch(/INCONCLUSIVE.*the consumer "reader".*topic orders has 1 replica/);
});

test('the report says that a topic created during a fault does not tolerate it', async () => {
  const { run, chaos, fetchFor } = await startChaos();
  const command = vi.fn<() => void>();
  run.subscribe({ command });
  await fetchFor(50, { isDone: () => command.mock.calls.length > 0 });
  const assignment = { 0: [1], 1: [2], 2: [3] };
  run.issue({
    type: 'createTopic',
    topic: 'changelog',
    partitionCount: 3,
    replicationFactor: 1,
    configs: {},
    assignment,
  });
  expect(reportOf(chaos.finish(1)).join('\n')).toMatch(
    /exceeded what the settings tolerate.*topic changelog has 1 replica/,
  );
});

test('chaos moves the partition of a stable group, and the recording replays', async () => {
  const record = temporaryPath('run.jsonl');
  const { cluster, chaos } = await startChaos({ brokers: 1, record });
  const consumer = kafkaOf(cluster).consumer({ groupId: 'billing', heartbeatInterval: 100, maxWaitTimeInMs: 50 });
  await consumer.connect();
  onTestFinished(() => consumer.disconnect());
  await sendEach(await connectProducer(kafkaOf(cluster)), ['a']);
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ eachMessage: () => Promise.resolve() });
  const hasOwner = (clientId: string) => (description: ClusterDescription) =>
    description.groups[0]?.members.some((member) => member.clientId === clientId && member.assignment.length > 0) ===
    true;
  await cluster.waitFor(hasOwner('chaos-member'));
  await cluster.waitFor(hasOwner('shop'));
  await consumer.disconnect();
  expect(reportOf(chaos.finish(0)).join('\n')).toContain(
    '1 partition of group "billing" moved when an extra member joined',
  );
  await cluster.stop();
  const lines: string[] = [];
  await runCli(['run', record], { out: (line) => void lines.push(line), err: (line) => void lines.push(line) });
  expect(lines.join()).toContain('The trace hash matches the recording');
});

test('a consumer that ends as soon as its leader fails has not been tested', async () => {
  const { run, chaos, fetchFor } = await startChaos();
  const command = vi.fn<() => void>();
  run.subscribe({ command });
  await fetchFor(50, { isDone: () => command.mock.calls.length > 0 });
  expect(reportOf(chaos.finish(0))[0]).toContain('INCONCLUSIVE. A leader failed, but no client');
});

test("a connection whose first response chaos drops is reset, and a failed command's report says so", async () => {
  const { cluster, chaos } = await startChaos({ brokers: 1 });
  await expect(produce(cluster, BATCH)).rejects.toMatchObject({ code: 'ECONNRESET' });
  expect(reportOf(chaos.finish(1)).join('\n')).toMatch(
    /Faults ended 1 connection before the first response[^]*1 connection of "raw", after a Produce response/,
  );
});

test('a corrupt batch is reported as unchecked', async () => {
  const { cluster, chaos } = await startChaos({ brokers: 1 });
  chaos.stopFaults();
  await produce(cluster, BATCH.with(BATCH.length - 1, 1));
  expect(reportOf(chaos.finish(0))[0]).toContain('The records of 1 corrupt batch could not be checked.');
});

test('only the committed records of transactions count as repeats', async () => {
  const { cluster, chaos } = await startChaos({ brokers: 1 });
  chaos.stopFaults();
  const producer = await connectProducer(kafkaOf(cluster), 'shop');
  for (const [values, end] of [
    [['a', 'b'], 'abort'],
    [['a', 'b'], 'commit'],
    [['b'], 'commit'],
  ] as const) {
    const transaction = await producer.transaction();
    await sendEach(transaction, values);
    await transaction[end]();
  }
  await sendEach(await producer.transaction(), ['a']);
  expect(reportOf(chaos.finish(0)).join('\n')).toMatch(
    /\n {2}1 record of "shop" repeated[^]*aborted 1 transaction[^]*left a transaction open/,
  );
});

test('writes that the memory budget rejects are a finding, which changes the status only with --check', async () => {
  const { cluster, chaos } = await startChaos({ memoryMiB: 1 });
  chaos.stopFaults();
  const values = ['a', 'b', 'c'].map((letter) => letter.repeat(600_000));
  await expect(sendEach(await plainProducer(cluster), values)).rejects.toThrow(/Disk error/);
  const result = chaos.finish(0);
  expect(reportOf(result).join('\n')).toMatch(
    /FAILED. At least 1 record was never stored[^]*with no chaos fault as the direct cause[^]*1 x Produce: KAFKA_STORAGE_ERROR/,
  );
  expect([exitStatusOf(result, {}), exitStatusOf(result, { check: true })]).toEqual([0, 1]);
});

test('lost records are attributed to their client, and the replay of the recording reports them', async () => {
  const record = temporaryPath('run.jsonl');
  const { cluster, chaos } = await startChaos({ record, brokerConfigs: { 'replica.lag.time.max.ms': 60_000 } });
  chaos.stopFaults();
  await sendEach(await connectProducer(kafkaOf(cluster)), ['safe']);
  const leader = await cluster.leaderOf('orders', 0);
  for (const other of [1, 2, 3].filter((id) => id !== leader)) await cluster.cutLink(leader, other);
  const hasty = await plainProducer(cluster);
  for (const value of ['a', 'b']) await hasty.send({ topic: 'orders', acks: 1, messages: [{ value }] });
  await cluster.kill(leader);
  expect(await storedValues(cluster)).toEqual(['safe']);
  const result = chaos.finish(0);
  expect(result.findings).toMatchObject([
    { kind: 'lost', clientId: 'hasty', cases: [{ partition: 'orders-0', fromOffset: 1, count: 2, fault: null }] },
  ]);
  expect(exitStatusOf(result, {})).toBe(1);

  await cluster.stop();
  const lines: string[] = [];
  const io = { out: (line: string) => void lines.push(line), err: () => undefined };
  expect([await runCli(['run', record], io), await runCli(['run', record, '--check'], io)]).toEqual([0, 1]);
  expect(lines.join()).toContain('Data loss with acks=1: 2 records of orders-0 from offset 1');
});
