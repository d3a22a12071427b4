import { Partitioners } from 'kafkajs';
import { expect, onTestFinished, test } from 'vitest';
import { connectProducer, kafkaOf, MODES, sendEach, startTestCluster, storedValues } from '../kafkajs.test-support.ts';

test.each(MODES)('readRecords returns every acknowledged record right after a leader is killed (%s)', async (mode) => {
  const cluster = await startTestCluster({ mode });
  const leader = await cluster.leaderOf('orders', 0);
  await sendEach(await connectProducer(kafkaOf(cluster)), ['a', 'b', 'c']);
  await cluster.kill(leader);
  expect(await storedValues(cluster)).toEqual(['a', 'b', 'c']);
  expect(await cluster.readRecords('orders', 0, { fromOffset: 1, limit: 1 })).toMatchObject([{ offset: 1 }]);
  await expect(cluster.readRecords('orders', 0, { limit: -1 })).rejects.toThrow('limit: expected 0 or more');
});

test('the total lag is null until every partition that has records has a commit within its log', async () => {
  const cluster = await startTestCluster({ topics: [{ name: 'orders', partitions: 3 }] });
  let count = 0;
  const commit = async (partition: number, offset: number) => {
    const producer = await connectProducer(kafkaOf(cluster), `biller-${count++}`);
    const transaction = await producer.transaction();
    const topics = [{ topic: 'orders', partitions: [{ partition, offset: String(offset) }] }];
    await transaction.sendOffsets({ consumerGroupId: 'billing', topics });
    await transaction.commit();
    return (await cluster.describeGroup('billing')).lag;
  };
  const messages = [0, 1, 1, 1].map((partition) => ({ partition, value: 'a' }));
  await (await connectProducer(kafkaOf(cluster))).send({ topic: 'orders', messages });
  expect(await commit(0, 1)).toBeNull();
  // The commit markers now reach the group well after the client's commit has returned.
  for (const [from, to] of [
    [1, 2],
    [1, 3],
    [2, 3],
  ] as const)
    await cluster.delayLink(from, to, 15);
  expect([await commit(1, 1), await commit(0, 3), await commit(0, 1), await commit(1, 3)]).toEqual([2, null, 2, 0]);
});

test('the total lag leaves out the records that a member skipped with auto.offset.reset=latest', async () => {
  const cluster = await startTestCluster({ topics: [{ name: 'orders', partitions: 2 }] });
  const producer = await connectProducer(kafkaOf(cluster));
  await producer.send({ topic: 'orders', messages: [{ partition: 1, value: 'old' }] });
  const consumer = kafkaOf(cluster).consumer({ groupId: 'billing', maxWaitTimeInMs: 50 });
  onTestFinished(() => consumer.disconnect());
  await consumer.subscribe({ topic: 'orders' });
  await consumer.run({ autoCommit: false, eachMessage: () => Promise.resolve() });
  await consumer.commitOffsets([{ topic: 'orders', partition: 0, offset: '0' }]);
  await cluster.waitFor(({ groups }) => groups[0]?.lag === 0);
  await producer.send({ topic: 'orders', messages: [{ partition: 1, value: 'new' }] });
  expect((await cluster.describeGroup('billing')).lag).toBeNull();
});

test('readRecords waits for an acks=1 record while a dead follower holds back the high watermark', async () => {
  const cluster = await startTestCluster();
  const producer = kafkaOf(cluster).producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  onTestFinished(() => producer.disconnect());
  await sendEach(producer, ['a']);
  await cluster.kill(((await cluster.leaderOf('orders', 0)) % 3) + 1);
  await producer.send({ topic: 'orders', acks: 1, messages: [{ value: 'b' }] });
  expect(await storedValues(cluster)).toEqual(['a', 'b']);
});

test('describe reports no dead controller, no unknown registration and no client that never connected', async () => {
  const cluster = await startTestCluster({ mode: 'zookeeper' });
  await cluster.cutLink({ clientId: 'later' }, 1);
  await cluster.kill('zk1');
  const { brokers, ...rest } = await cluster.describe();
  expect(brokers.map(({ isRegistered }) => isRegistered)).toEqual([false, false, false]);
  expect(rest).toMatchObject({ controller: null, isComplete: false, clientIds: [] });
  const kraft = await startTestCluster();
  await kraft.pause('c101');
  expect((await kraft.describe()).controller).toBeNull();
});
