// @vitest-environment dom
import { expect, test } from 'vitest';
import { setUiState } from '../../app/store/playground-store.ts';
import { required } from '../../engine/kernel/assert.ts';
import { resolveTarget } from '../../lessons/target.ts';
import { LEVELS } from '../../scenario/links/view-state.ts';
import { openCluster } from '../stage/cluster/cluster-page.test-support.ts';

test.each(['kraft', 'zookeeper'] as const)('every kind of target is marked at every level in %s mode', async (mode) => {
  const { store, all, play } = await openCluster(mode, 'group');
  const { view } = store.getState();
  const server = required(view.quorum.servers[0], 'a server').host;
  const targets = ['b2', server, 'quorum', 'producer-1', 'consumer-2', 'group:billing', 'orders-1', 'orders-1@b3'];
  const unmarked: string[] = [];
  for (const level of LEVELS)
    for (const name of targets) {
      const { cards } = required(resolveTarget(name, view), name);
      const marks = cards.map((one) => ({ number: 1, target: one }));
      setUiState(store, { level, marks, chosenPartition: 'orders-1' });
      await play(0);
      await play(0);
      if (all('.stage-mark').length === 0) unmarked.push(`${name} in ${level}`);
    }
  expect(unmarked).toEqual([]);
});
