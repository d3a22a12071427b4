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
