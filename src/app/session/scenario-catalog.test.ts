import { expect, test } from 'vitest';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { createScenarioCatalog } from './scenario-catalog.ts';

test('the scenarios that act on a ZooKeeper server open in Controllers', async () => {
  const loaded = Promise.withResolvers<void>();
  const catalog = createScenarioCatalog(() => Promise.resolve(builtInScenarios), loaded.resolve);
  await catalog.fill();
  await loaded.promise;
  const names = catalog.titles().flatMap(({ name, stage }) => (stage === 'controllers' ? name : []));
  expect(names.toSorted()).toEqual(['zombie-controller', 'zookeeper-majority']);
  expect(catalog.titles().find(({ name }) => name === 'bottleneck-network')?.stage).toBe('cluster');
});
