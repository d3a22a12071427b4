// @vitest-environment dom
import { expect, test } from 'vitest';
import { inspect } from '../../../app/store/selection.ts';
import type { Command } from '../../../engine/world/command.ts';
import type { ClusterMode } from '../../../engine/world/scenario.ts';
import { INSPECTOR_TABS, type Selected } from '../../../scenario/links/view-state.ts';
import { createPrng, pick, type Prng } from '../../../simulation/prng.ts';
import type { ClusterName } from '../../../testing/learners/clusters.ts';
import { Oracle } from '../../../testing/learners/oracle.ts';
import { overviewEn } from '../../i18n/overview-en.ts';
import { seedCount } from '../../../testing/sweep/seeds.ts';
import { InspectorPage } from './inspector-page.test-support.tsx';

const SEED_COUNT = Number(process.env['INSPECTION_SEEDS'] ?? seedCount({ ci: 2, sweep: 20 }));
const STEP_COUNT = 14;
const CLUSTERS: readonly ClusterName[] = ['default', 'group', 'spareBroker', 'processor', 'unclean', 'threeZones'];
const BROKERS = ['b1', 'b2', 'b3'];

function randomCommands(prng: Prng, hosts: readonly string[]): readonly Command[] {
  const machine = pick(prng, BROKERS);
  const others = hosts.filter((host) => host !== machine && !host.startsWith('admin'));
  return pick<readonly Command[]>(prng, [
    [],
    [{ type: 'killProcess', machine }],
    [{ type: 'pauseProcess', machine }],
    [{ type: 'killProcess', machine: pick(prng, others) }],
    BROKERS.map((host) => ({ type: 'start', machine: host })),
    BROKERS.map((host) => ({ type: 'resumeProcess', machine: host })),
    others.map((to) => ({ type: 'cutLink', from: machine, to })),
    others.map((to) => ({ type: 'healLink', from: machine, to })),
    [{ type: 'createPartitions', topic: 'orders', totalCount: 4 }],
    [
      pick<Command>(prng, [
        { type: 'deleteTopic', topic: 'orders' },
        { type: 'addBroker', brokerId: 4 },
      ]),
    ],
  ]);
}

/** Some of these things do not exist yet, or any more. */
function randomSubject(prng: Prng, hosts: readonly string[]): Selected | null {
  return pick<Selected | null>(prng, [
    null,
    { kind: 'partition', key: 'orders-0' },
    { kind: 'partition', key: `orders-${pick(prng, [0, 1, 3])}` },
    { kind: 'topic', topic: 'orders' },
    { kind: 'machine', host: pick(prng, [...BROKERS, 'b4']) },
    { kind: 'machine', host: pick(prng, hosts) },
    { kind: 'link', a: 'b1', b: pick(prng, ['b2', 'b3']) },
    { kind: 'group', group: pick(prng, ['billing', 'invoicing']) },
    { kind: 'quorum' },
  ]);
}

const sorted = (ids: readonly number[]): string => ids.toSorted((a, b) => a - b).join(', ');

function checkPartition(page: InspectorPage, oracle: Oracle, key: string): void {
  const partition = oracle.partition(key);
  expect(page.body.includes(overviewEn.absent)).toBe(partition === undefined);
  if (partition === undefined) return;
  const { leader, leaderEpoch, replicas, isr } = partition;
  expect(
    page
      .texts('.controllers-view dd')
      .map((text) => text.replace(/ \(.*/, ''))
      .slice(0, 3),
  ).toEqual([
    `${leader === null || leader < 0 ? 'none' : `broker ${leader}`}, leader epoch ${leaderEpoch}`,
    replicas.join(', '),
    sorted(isr) || 'none',
  ]);
  for (const [name = '', role = '', ...offsets] of page.rows) {
    const brokerId = Number(name.replace('Broker ', ''));
    const own = oracle.replica(key, brokerId);
    expect(role.startsWith('Down'), name).toBe(oracle.isDown(brokerId));
    if (own === undefined) continue;
    expect(offsets.map(Number), name).toEqual([own.log.highWatermark, own.log.logEndOffset]);
    const isReplaced = own.role.kind === 'leader' && leader !== brokerId && own.leaderEpoch < leaderEpoch;
    expect([role.startsWith('Leader'), role === 'Leader (stale)'], name).toEqual([
      own.role.kind === 'leader',
      isReplaced,
    ]);
  }
}

function checkOverview(page: InspectorPage, oracle: Oracle, subject: Selected | null): void {
  const { partitions } = oracle.image;
  if (subject?.kind === 'partition') checkPartition(page, oracle, subject.key);
  if (subject?.kind === 'topic')
    expect(page.rows.map(([key, , replicas, isr]) => [key, replicas, isr])).toEqual(
      partitions
        .filter(({ topic }) => topic === subject.topic)
        .map(({ key, replicas, isr }) => [key, replicas.join(', '), sorted(isr) || '–']),
    );
  if (subject?.kind === 'link')
    expect(page.texts('.pairs dd').includes('cut')).toBe(oracle.isCut(subject.a, subject.b));
  if (subject?.kind === 'machine' && BROKERS.includes(subject.host))
    expect(/killed|stopped|power off/.test(page.texts('.pairs dd')[0] ?? '')).toBe(oracle.isDown(subject.host));
  if (subject === null)
    for (const [name = '', , leaderCount] of page.rows)
      expect(Number(leaderCount), name).toBe(partitions.filter(({ leader }) => `Broker ${leader}` === name).length);
}

/** Checks that the flow and the log lines of a broker are its own. */
function checkBrokerScope(page: InspectorPage, host: string): void {
  const messages = page.store.getState().flow?.messages ?? [];
  expect(messages.filter(({ from, to }) => from !== host && to !== host)).toEqual([]);
  expect(page.texts('.log-host')).toEqual([]);
}

async function openSomeFold(page: InspectorPage, prng: Prng): Promise<void> {
  const folds = page.all('.fold > h3 > button');
  if (folds.length > 0) pick(prng, folds).click();
  await page.settle();
}

test.each(Array.from({ length: SEED_COUNT }, (_, i) => i + 1))(
  'the Inspector agrees with the engine during the random run of seed %i',
  async (seed) => {
    const prng = createPrng(seed, 'inspection');
    const mode: ClusterMode = seed % 2 === 0 ? 'kraft' : 'zookeeper';
    const page = new InspectorPage(pick(prng, CLUSTERS), mode);
    try {
      await page.settle();
      for (let step = 0; step < STEP_COUNT; step++) {
        const { hosts } = page.session.shown.world().topology;
        const subject = randomSubject(prng, hosts);
        inspect(page.store, subject, pick(prng, INSPECTOR_TABS));
        await page.settle();
        await openSomeFold(page, prng);
        await page.play(pick(prng, [-6000, 150, 1500, 5000, 12_000]), ...randomCommands(prng, hosts));
        expect(page.body).not.toMatch(/undefined|NaN|\[object/);
        if (subject?.kind === 'machine' && BROKERS.includes(subject.host)) checkBrokerScope(page, subject.host);
        inspect(page.store, subject);
        await page.settle();
        checkOverview(page, new Oracle(page.session.shown.world(), []), subject);
      }
    } finally {
      page.close();
    }
  },
);
