import { expect, onTestFinished, test } from 'vitest';
import { shareConsumerSpec } from '../../scenario/format/building-blocks.ts';
import { serveCluster } from '../cluster.ts';
import { connectProducer, kafkaOf, sendEach } from '../kafkajs.test-support.ts';

test('a share group is described with its members, start offset and lag', async () => {
  const { cluster, run } = await serveCluster({ brokers: 1, topics: [{ name: 'orders' }] });
  onTestFinished(() => cluster.stop());
  const config = { ...shareConsumerSpec('orders', 'packing'), processingMs: 0 };
  run.issue({ type: 'addShareConsumer', name: 'worker', config });
  const startsAt = (offset: number) =>
    cluster.waitFor(({ groups }) => groups.find(({ offsets }) => offsets[0]?.committedOffset === offset));
  const place = { topic: 'orders', partition: 0 };
  expect(await startsAt(0)).toMatchObject({
    protocol: 'share',
    state: 'Stable',
    members: [{ clientId: 'worker', assignment: [place] }],
  });

  const producer = await connectProducer(kafkaOf(cluster));
  await sendEach(producer, ['a', 'b']);
  expect(await startsAt(2)).toMatchObject({ lag: 0 });
  run.issue({ type: 'stopProcess', machine: 'worker' });
  await cluster.waitFor(({ groups }) => groups[0]?.state === 'Empty');
  await sendEach(producer, ['c']);
  expect(await cluster.describeGroup('packing')).toMatchObject({
    coordinator: 1,
    offsets: [{ ...place, committedOffset: 2, lag: 1 }],
    lag: 1,
  });
});
