import { describe, expect, onTestFinished, test } from 'vitest';
import { errorName } from '../engine/protocol/errors.ts';
import {
  offsetCommitRequest,
  offsetCommitRequestOffsetCommitRequestPartition,
} from '../engine/protocol/generated/offset-commit-request.ts';
import { produceRequest } from '../engine/protocol/generated/produce-request.ts';
import { buildBatch } from '../engine/protocol/record-batch.ts';
import { topicIdOf } from '../engine/world/request-commands.ts';
import { serveCluster } from './cluster.ts';
import { connectProducer, consumeValues, kafkaOf, MODES, sendEach, startTestCluster } from './kafkajs.test-support.ts';
import { exchange } from './raw-socket.test-support.ts';

const NAMES = ['t', 'u'];

/** Serves one broker with the topics t and u. With KRaft, the newest requests name them only by id. */
async function start(mode: (typeof MODES)[number]) {
  const { cluster, run } = await serveCluster({ mode, brokers: 1, topics: NAMES.map((name) => ({ name })) });
  onTestFinished(() => cluster.stop());
  const admin = kafkaOf(cluster).admin();
  onTestFinished(() => admin.disconnect());
  const address = cluster.bootstrapServers.join();
  const topicOf = (name: string) => ({ name, topicId: topicIdOf(run.world, name) ?? '' });
  const nameOf = (topic: { name: string; topicId: string }) =>
    topic.name || NAMES.find((name) => topicOf(name).topicId === topic.topicId);
  const produce = async (value: string, acks: number, names = NAMES, version = mode === 'kraft' ? 13 : 7) => {
    const record = { key: null, value: Buffer.from(value), timestamp: Date.now(), headers: [] };
    const partitionData = [{ index: 0, records: [buildBatch([record], {}, (size) => new Uint8Array(size))] }];
    const topicData = names.map((name) => ({ ...topicOf(name), partitionData }));
    const response = await exchange(
      address,
      'Produce',
      version,
      produceRequest({ acks, timeoutMs: 30_000, topicData }),
    );
    return response?.responses
      .flatMap((one) => one.partitionResponses.map(({ errorCode }) => `${nameOf(one)} ${errorName(errorCode)}`))
      .toSorted();
  };
  const topicsAtOffset = async (offset: number) =>
    (await admin.fetchOffsets({ groupId: 'g', topics: NAMES }))
      .filter(({ partitions }) => partitions[0]?.offset === String(offset))
      .map(({ topic }) => topic)
      .toSorted()
      .join('');
  return { cluster, address, topicOf, nameOf, produce, topicsAtOffset };
}

function results(error: string, failed: string): string[] {
  return NAMES.map((name) => `${name} ${failed.includes(name) ? error : 'NONE'}`);
}

describe.each(MODES)('in %s mode', (mode) => {
  test('a Produce error fails and stores the topics that it does in Kafka, with any acks', async () => {
    const { cluster, produce } = await start(mode);
    for (const [error, target, failed, stored] of [
      ['TOPIC_AUTHORIZATION_FAILED', { topic: 't' }, 't', 'u'],
      ['NOT_ENOUGH_REPLICAS', { topic: 'u' }, 'u', 't'],
      ['NOT_LEADER_OR_FOLLOWER', {}, 'tu', ''],
      ['NOT_ENOUGH_REPLICAS_AFTER_APPEND', { topic: 'u' }, 'u', 'tu'],
      ['REQUEST_TIMED_OUT', {}, 'tu', 'tu'],
      ['TRANSACTIONAL_ID_AUTHORIZATION_FAILED', { topic: 't' }, 'tu', ''],
    ] as const)
      for (const acks of [-1, 1, 0]) {
        const value = `${error} with acks=${acks}`;
        await cluster.injectFault({ api: 'Produce', action: 'error', error, ...target });
        expect(await produce(value, acks), value).toEqual(acks === 0 ? undefined : results(error, failed));
        for (const name of NAMES) {
          const copies = (await cluster.readRecords(name, 0)).filter((record) => String(record.value) === value);
          expect(copies, `${name}: ${value}`).toHaveLength(stored.includes(name) ? 1 : 0);
        }
      }
    expect(await cluster.violations()).toEqual([]);
  });

  test('an OffsetCommit error fails and stores the topics that it does in Kafka', async () => {
    const { cluster, address, topicOf, nameOf, topicsAtOffset } = await start(mode);
    // This waits for the coordinator.
    await topicsAtOffset(0);
    for (const [committedOffset, error, failed, stored] of [
      [1, 'TOPIC_AUTHORIZATION_FAILED', 't', 'u'],
      [2, 'OFFSET_METADATA_TOO_LARGE', 't', 'u'],
      [3, 'REBALANCE_IN_PROGRESS', 'tu', ''],
      [4, 'REQUEST_TIMED_OUT', 'tu', 'tu'],
    ] as const) {
      await cluster.injectFault({ api: 'OffsetCommit', action: 'error', error, topic: 't' });
      const partitions = [offsetCommitRequestOffsetCommitRequestPartition({ committedOffset })];
      const body = offsetCommitRequest({
        groupId: 'g',
        topics: NAMES.map((name) => ({ ...topicOf(name), partitions })),
      });
      const response = await exchange(address, 'OffsetCommit', mode === 'kraft' ? 10 : 5, body);
      const errors = response?.topics.flatMap((one) =>
        one.partitions.map(({ errorCode }) => `${nameOf(one)} ${errorName(errorCode)}`),
      );
      expect(errors).toEqual(results(error, failed));
      expect(await topicsAtOffset(committedOffset), error).toBe(stored);
    }
  });
});

test('a TxnOffsetCommit error for one topic leaves the offsets of the other in the transaction', async () => {
  const { cluster, topicsAtOffset } = await start('kraft');
  const transaction = await (await connectProducer(kafkaOf(cluster), 'pay')).transaction();
  await topicsAtOffset(0);
  await cluster.injectFault({
    api: 'TxnOffsetCommit',
    action: 'error',
    error: 'TOPIC_AUTHORIZATION_FAILED',
    topic: 't',
  });
  const topics = NAMES.map((topic) => ({ topic, partitions: [{ partition: 0, offset: '5' }] }));
  await expect(transaction.sendOffsets({ consumerGroupId: 'g', topics })).rejects.toThrow(/Not authorized/);
  await transaction.commit();
  await expect.poll(() => topicsAtOffset(5), { timeout: 30_000 }).toBe('u');
});

test('a commit that is fenced fails, and read_committed consumers move past its records', async () => {
  const cluster = await startTestCluster({ brokers: 1 });
  const transaction = await (await connectProducer(kafkaOf(cluster), 'pay')).transaction();
  await sendEach(transaction, ['aborted']);
  await cluster.injectFault({ api: 'EndTxn', action: 'error', error: 'INVALID_PRODUCER_EPOCH' });
  await expect(transaction.commit()).rejects.toThrow(/old epoch/);
  await sendEach(await connectProducer(kafkaOf(cluster)), ['later']);
  expect(await consumeValues(kafkaOf(cluster), 'orders', 1)).toEqual(['later']);
});

test("an error after the append gives way to the broker's own rejection", async () => {
  const { cluster, produce } = await start('kraft');
  await cluster.injectFault({ api: 'Produce', action: 'error', error: 'REQUEST_TIMED_OUT', topic: 'missing' });
  expect(await produce('a', -1, ['missing', 'u'], 7)).toEqual(['missing UNKNOWN_TOPIC_OR_PARTITION', 'u NONE']);
  expect(await cluster.faults()).toMatchObject([{ fired: 1 }]);
});

test('faults counts the requests of each fault, also after it is cleared', async () => {
  const cluster = await startTestCluster({ brokers: 1 });
  const fault = { api: 'Produce', action: 'delayRequest', delayMs: 1 } as const;
  for (const fields of [{ topic: 'other' }, {}, { count: 5 }]) await cluster.injectFault({ ...fault, ...fields });
  await sendEach(await connectProducer(kafkaOf(cluster)), ['a', 'b', 'c']);
  expect(await cluster.faults()).toEqual([
    { ...fault, topic: 'other', count: 1, fired: 0, remaining: 1 },
    { ...fault, count: 1, fired: 1, remaining: 0 },
    { ...fault, count: 5, fired: 2, remaining: 3 },
  ]);
  await cluster.clearFaults();
  expect(await cluster.faults()).toMatchObject([0, 1, 2].map((fired) => ({ fired, remaining: 0 })));
});

test('a fault that cannot match, or that Kafka does not return, is accepted with a warning', async () => {
  const lines: string[] = [];
  const cluster = await startTestCluster({ log: (line) => lines.push(line) });
  await cluster.injectFault({ api: 'Produce', action: 'error', error: 'REQUEST_TIMED_OUT', clientId: 'shop' });
  await cluster.injectFault({ api: 'AlterPartition', action: 'dropRequest' });
  await cluster.injectFault({ api: 'Fetch', action: 'dropRequest', clientId: 'b2' });
  await cluster.injectFault({ api: 'EndTxn', action: 'error', error: 'REQUEST_TIMED_OUT' });
  expect(lines.filter((line) => line.startsWith('Warning'))).toEqual([
    expect.stringContaining('cannot send AlterPartition'),
    expect.stringContaining('simulated machine b2'),
    expect.stringContaining('REQUEST_TIMED_OUT for EndTxn'),
  ]);
});
