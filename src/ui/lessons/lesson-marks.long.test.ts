// @vitest-environment dom
import { expect, test } from 'vitest';
import { setUiState } from '../../app/store/playground-store.ts';
import { required } from '../../engine/kernel/assert.ts';
import { readCommitted } from '../../lessons/course/applications/read-committed.ts';
import { whatABrokerRemembers } from '../../lessons/course/operations/what-a-broker-remembers.ts';
import { resolveTarget } from '../../lessons/target.ts';
import { LEVELS } from '../../scenario/links/view-state.ts';
import { openCluster } from '../stage/cluster/cluster-page.test-support.ts';
import { openLesson, textsOf } from './live-page.test-support.tsx';

test.each(['kraft', 'zookeeper'] as const)(
  'every kind of target is marked at every level but Disk in %s mode',
  async (mode) => {
    const { store, all, play } = await openCluster(mode, 'group');
    const { view } = store.getState();
    const server = required(view.quorum.servers[0], 'a server').host;
    const targets = ['b2', server, 'quorum', 'producer-1', 'consumer-2', 'group:billing', 'orders-1', 'orders-1@b3'];
    const unmarked: string[] = [];
    for (const level of LEVELS.filter((one) => one !== 'disk'))
      for (const name of targets) {
        const { cards } = required(resolveTarget(name, view), name);
        const marks = cards.map((one) => ({ number: 1, target: one }));
        setUiState(store, { level, marks, chosenPartition: 'orders-1' });
        await play(0);
        await play(0);
        if (all('.stage-mark').length === 0) unmarked.push(`${name} in ${level}`);
      }
    expect(unmarked).toEqual([]);
  },
);

test('Disk marks the targets on the broker that it draws, and no others', async () => {
  const page = await openLesson(whatABrokerRemembers);
  await page.untilText('.disk-bar .stage-mark', '1');
  const targets = ['b1', 'b2', 'orders-0', 'orders-0@b1', 'index:orders-0@b2', 'record:orders-0@b2#3', 'producer-1'];
  const marks = targets.flatMap((name, i) =>
    required(resolveTarget(name, page.state.view), name).cards.map((target) => ({ number: i + 1, target })),
  );
  setUiState(page.playground.store, { marks });
  await page.draw();
  const marked = textsOf('.disk-bar .stage-mark').map((number) => targets[Number(number) - 1]);
  expect(marked).toEqual(['b2', 'orders-0', 'index:orders-0@b2', 'record:orders-0@b2#3']);
});

test('the Code panel shows the client that the newest paragraph marks', async () => {
  const page = await openLesson(readCommitted);
  await page.untilText('.client-code summary', 'consumer-1');
  (await page.untilControl('Next')).click();
  await page.untilText('.client-code summary', 'consumer-2');
});

test('the marks of two groups keep their names where their labels do not fit', async () => {
  const page = await openLesson(readCommitted);
  await page.untilText('.lane-track', 'billing: ');
  await page.untilText('.lane-track', 'audit: 0');
});
