// @vitest-environment dom
import { expect, test } from 'vitest';
import { firstSeeds } from '../sweep/seeds.ts';
import regressions from './regressions.json';
import { failureReport } from './shrink-visit.ts';
import { VISIT_KINDS, VISITS, type Visit } from './visits.ts';

for (const kind of VISIT_KINDS)
  test.each(firstSeeds({ ci: 1, sweep: kind === 'replicas' ? 30 : 12 }))(
    `the page shows and says only what is true during the ${kind} visit of learner %i`,
    async (seed) => {
      expect(await failureReport(VISITS[kind](seed))).toBeNull();
    },
  );

test.each(Object.entries(regressions))('%s', async (_, visit) => {
  expect(await failureReport(visit as Visit)).toBeNull();
});

test.each<[string, readonly (readonly [action: string, waitMs: number])[]]>([
  [
    'the topic is being deleted',
    [
      ['Broker 2 kill', 10_000],
      ['Topic orders delete', 10_000],
      ['Broker 1 kill', 0],
    ],
  ],
  [
    'the next leader is cut off from the controller',
    [
      ['Network link b2 – b3 cutOrRestore', 0],
      ['Broker 1 kill', 1000],
    ],
  ],
  [
    'a dead broker has delayed links',
    [
      ['Broker 2 kill', 15_000],
      ['Broker 2 slow', 0],
      ['Broker 3 slow', 0],
      ['Broker 3 kill', 25_000],
    ],
  ],
])('the narrator promises only what happens when %s', async (_, actions) => {
  const steps = [...actions, ['follow advice', 0] as const].map(([action, waitMs]) => ({ action, waitMs }));
  expect(await failureReport({ cluster: 'default', mode: 'zookeeper', steps })).toBeNull();
});
