// @vitest-environment dom
import { describe, expect, test } from 'vitest';
import { setUiState } from '../../../app/store/playground-store.ts';
import { inSyncReplicas } from '../../../lessons/course/first-steps/in-sync-replicas.ts';
import { EvaluatedRun } from '../../../runtime/expressions/evaluated-run.ts';
import { defaultCluster } from '../../../scenario/built-in/default-cluster.ts';
import { figureOf } from '../../app/figure.ts';
import { textsOf } from '../../lessons/live-page.test-support.tsx';
import { openStage } from '../../menus/menus.test-support.tsx';

const STEP_MS = 100;
const DELAYS = ['Broker 2', 'Network', 'Delay and one-way cuts: Broker 1'];

const statusOf = (host: string): string => textsOf(`[data-host=${host}] .role > :last-child`).join();

/** Returns the statuses that broker 2's card goes through, each with the time at which it appeared. */
async function watch(
  play: (ms: number) => Promise<void>,
  totalMs: number,
): Promise<readonly (readonly [string, number])[]> {
  const seen: [string, number][] = [];
  for (let ms = 0; ms < totalMs && seen.at(-1)?.[0] !== 'out of sync'; ms += STEP_MS) {
    await play(STEP_MS);
    if (statusOf('b2') !== seen.at(-1)?.[0]) seen.push([statusOf('b2'), ms]);
    const isOutlined = textsOf('.isr-tab').join().includes('3 of 3');
    expect(statusOf('b2') === 'out of sync').toBe(!isOutlined);
  }
  return seen;
}

describe.each(['kraft', 'zookeeper'] as const)('in %s mode', (mode) => {
  test.each([
    ['a cut link', ['Broker 2', 'Network', 'Cut the link to Broker 1']],
    ['the longest delay', [...DELAYS, 'Delay by 6 s']],
  ])('after %s, a follower counts down to the second in which it leaves the ISR', async (_, clicks) => {
    const { play, click } = await openStage('default', mode);
    await click(...clicks);
    const seen = await watch(play, 20_000);
    const last = seen.slice(-7);
    expect(last.map(([status]) => status)).toEqual([
      ...[4, 3, 2, 1].map((seconds) => `leaves ISR in ${seconds} s`),
      'ISR removal pending',
      'leaving the ISR',
      'out of sync',
    ]);
    expect(last.slice(1, 5).map(([, ms], i) => ms - (last[i]?.[1] ?? 0))).toEqual([1000, 1000, 1000, 1000]);
  });
});

test('a paused follower counts down in the ISR if its session lasts longer', async () => {
  const { cluster } = inSyncReplicas.run;
  const run = EvaluatedRun.start({ ...defaultCluster, cluster }, defaultCluster.seed, 30_000_000);
  const { play, click } = await openStage(run.shown);
  await click('Broker 2', 'Pause');
  const seen = new Set<string>();
  for (let ms = 0; ms < 10_000; ms += 500) {
    await play(500);
    seen.add(statusOf('b2'));
  }
  expect([...seen]).toEqual(expect.arrayContaining(['paused', 'leaves ISR in 1 s']));
});

test('a short delay marks the link, and starts no countdown', async () => {
  const { play, click } = await openStage();
  await click(...DELAYS, 'Delay by 1 s');
  expect(await watch(play, 12_000)).toEqual([['slow link to leader', 0]]);
  expect([statusOf('b1'), statusOf('b3')]).toEqual(['takes writes', 'in sync']);
});

test('a figure that hides the ISR calls no follower in sync', async () => {
  const { play, playground } = await openStage();
  const revealed = figureOf(new URLSearchParams('show=producers&hide=isr'))?.revealed ?? null;
  setUiState(playground.store, { isBareEmbed: true, revealed });
  await play(STEP_MS);
  expect(['b1', 'b2', 'b3'].map(statusOf)).toEqual(['takes writes', '', '']);
});

test('the page promises no removal of a follower that is the ZooKeeper controller, whose link the request needs', async () => {
  const { play, click, view } = await openStage('default', 'zookeeper');
  expect(view().metadata.controller).toBe(3);
  await click('Broker 3', 'Network', 'Delay and one-way cuts: Broker 1');
  expect(textsOf('[role=menuitem]')).toContainEqual(expect.stringMatching(/6 s.*stalls ISR changes/));
  await click('Cut only Broker 3 → Broker 1');
  await play(3000);
  expect(statusOf('b3')).toBe('link to leader cut');
});

test.each([
  ['Broker 3', ['takes writes', 'in sync', 'slow network']],
  ['Broker 1', ['slow network', 'in sync', 'in sync']],
])('delaying all links of %s marks it alone, on every level', async (name, statuses) => {
  const { play, click } = await openStage();
  await click(name, 'Network', 'Delay all its links');
  await play(STEP_MS);
  expect(['b1', 'b2', 'b3'].map(statusOf)).toEqual(statuses);
  await click('Partitions');
  expect(textsOf('.broker-row section').filter((text) => text.includes('slow network'))).toEqual([
    expect.stringContaining(name),
  ]);
  await click('Cluster');
  expect(textsOf('.column-name:has(.slow)')).toEqual([name]);
});

test('the selected row of Cluster shows the countdown in its cell', async () => {
  const { play, click } = await openStage();
  await click('Broker 3', 'Network', 'Cut the link to Broker 1', 'Cluster');
  await play(3000);
  const timer = document.querySelector('[data-replica="orders-0 3"] [role=timer]');
  expect(timer?.getAttribute('aria-label')).toMatch(/ in \d\ss$/);
});
