// @vitest-environment dom
import { expect, test } from 'vitest';
import { textsOf } from '../../lessons/live-page.test-support.tsx';
import { openStage } from '../../menus/menus.test-support.tsx';

test('through a failover, a folded lane warns of its leader only if that broker is down', async () => {
  const { playground, play, click } = await openStage();
  await playground.session.send({ type: 'createPartitions', topic: 'orders', totalCount: 12 });
  await play(8000);
  await click('Partitions', 'Kill broker 3');
  const [warned, problems] = [new Set<string>(), new Set<string>()];
  for (let i = 0; i < 40; i++) {
    await play(200);
    for (const text of textsOf('.row-leader.bad')) warned.add(text);
    for (const text of textsOf('.row-problem')) problems.add(text);
  }
  expect([[...warned], [...problems]]).toEqual([['Broker 3'], ['Waiting for a follower']]);
});

test('the row of a group that is not open shows that it is rebalancing', async () => {
  const { playground, play, click } = await openStage('group');
  await click('Partitions');
  for (const group of ['audit', 'ledger'])
    await playground.session.send({
      type: 'addConsumer',
      name: group,
      config: { topic: 'orders', group, configs: {} },
    });
  await play(15_000);
  // The group of the latest action is the open one.
  await playground.session.send({ type: 'stopProcess', machine: 'consumer-1' });
  await playground.session.send({ type: 'stopProcess', machine: 'audit' });
  const rows = new Set<string>();
  for (let i = 0; i < 8; i++) {
    await play(500);
    for (const text of textsOf('.reader-row')) rows.add(text);
  }
  expect([...rows]).toContainEqual(expect.stringContaining('Group billing Rebalancing'));
});
