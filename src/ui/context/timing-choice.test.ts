import { expect, test } from 'vitest';
import { fixtureView } from '../../testing/fixtures/fixture-view.ts';
import { sameChoice } from './timing-choice.ts';

test('a restart keeps the timing, seed, ensemble size, legacy setting and group protocol', () => {
  const view = fixtureView('failover', 0);
  const run = { ...view.run, timing: 'kafka', seed: 7, features: { consumerGroupProtocol: true } } as const;
  const quorum = { ...view.quorum, servers: view.quorum.servers.slice(0, 1) };
  expect(sameChoice({ view: { ...view, run, quorum } })).toEqual({
    name: run.scenario,
    mode: 'zookeeper',
    timing: 'kafka',
    seed: 7,
    zookeeperServers: 1,
    disableLegacyBehaviour: true,
    groupProtocol: 'consumer',
  });
});
