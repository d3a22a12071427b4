// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { partitionsVisitOf, shareVisitOf, visitOf, zonesVisitOf } from './learner.ts';
import { failureReport } from './shrink-visit.ts';

test.each([...Array.from({ length: 30 }, (_, i) => 1 + i), 181, 451, 802, 938, 1069, 1160])(
  'the page shows and says only what is true to learner %i',
  async (seed) => {
    expect(await failureReport(visitOf(seed))).toBeNull();
  },
);

test.each([1, 2, 3, 4, 5, 6, 7, 8, 11, 63, 71, 149, 166, 218, 264, 516])(
  'the Partitions view shows and says only what is true to learner %i',
  async (seed) => {
    expect(await failureReport(partitionsVisitOf(seed))).toBeNull();
  },
);

test.each([1, 2, 3, 4, 5, 6, 615])(
  'a cluster in zones shows and says only what is true to learner %i',
  async (seed) => {
    expect(await failureReport(zonesVisitOf(seed))).toBeNull();
  },
);

test.each([1, 3, 7, 94, 293, 390])('a share group shows and says only what is true to learner %i', async (seed) => {
  expect(await failureReport(shareVisitOf(seed))).toBeNull();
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
      ['Network link b2 – b3 cable', 0],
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
  expect(await failureReport({ cluster: 'default', mode: 'zookeeper', level: 'simple', steps })).toBeNull();
});
