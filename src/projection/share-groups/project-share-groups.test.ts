import { expect, test } from 'vitest';
import { EvaluatedRun } from '../../runtime/expressions/evaluated-run.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { orderProducer, shareConsumerSpec } from '../../scenario/format/building-blocks.ts';

const PLACE = '"packing", "orders-0"';

test('a share group keeps its states and tally when its leader unloads it, and has the earlier ones in the past', () => {
  const run = EvaluatedRun.start(
    {
      ...defaultCluster,
      commands: [],
      cluster: {
        ...defaultCluster.cluster,
        mode: 'kraft',
        producers: [{ name: 'shop', config: orderProducer(0) }],
        consumers: [],
        shareConsumers: [{ name: 'worker', config: shareConsumerSpec('orders', 'packing') }],
      },
    },
    1,
  );
  const reach = (condition: string): void => {
    for (let i = 0; i < 200 && run.read([condition])[condition] !== true; i++) run.runTo(run.nowUs + 500_000);
    expect(run.read([condition])).toEqual({ [condition]: true });
  };
  reach(`shareStartOffset(${PLACE}) == 0`);
  for (const value of ['poison', 'fine'])
    run.give({ type: 'produce', client: 'shop', topic: 'orders', partition: 0, key: null, value });
  reach(`deliveryCount(${PLACE}, 0) == 2 && has(lockHolders(${PLACE}), "worker")`);
  const past = run.view();

  reach(`shareLag(${PLACE}) == 0`);
  run.give({ type: 'stopProcess', machine: 'worker' });
  reach('count("SharePartitionUnloaded") == 1');
  expect(run.view().shareGroups[0]?.partitions).toMatchObject([
    {
      startOffset: 2,
      acknowledgedCount: 1,
      archivedCount: 1,
      records: [
        { state: 'archived', deliveryCount: 5 },
        { state: 'acknowledged', client: 'worker' },
      ],
    },
  ]);
  expect(run.fork(past.nowUs).view().shareGroups).toEqual(past.shareGroups);
  run.shown.lookAt(past.nowUs);
  expect(run.view().shareGroups).toEqual(past.shareGroups);
});
