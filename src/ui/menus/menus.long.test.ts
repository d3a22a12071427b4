// @vitest-environment dom
import { describe, expect, test } from 'vitest';
import { showLevel } from '../../app/store/levels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { clientConfigValue } from '../../projection/configs/config-rows.ts';
import { isSlow } from '../../projection/configs/link-speed.ts';
import { replicaOn } from '../../projection/lookup.ts';
import type { View } from '../../projection/view.ts';
import { LEVELS } from '../../scenario/links/view-state.ts';
import { REPEATED_MODES } from '../../testing/sweep/seeds.ts';
import { notices } from '../components/notices.ts';
import { menuItems, openStage } from './menus.test-support.tsx';

const MAX_CLICKS = 3;
const AT = { x: 0, y: 0 };

const orders = ({ partitions }: View) => partitions.find(({ key }) => key === 'orders-0');
const configsOfOrders = ({ topics }: View) => topics.find(({ topic }) => topic === 'orders')?.configs;
const cutLinks = ({ links }: View) =>
  links.filter(({ cut }) => cut !== 'no').map(({ a, b }) => [a, b].toSorted().join(' '));

type Aim = readonly [name: string, clicks: readonly string[], isReached: (view: View) => boolean];

const FROM_FIRST_SCREEN: readonly Aim[] = [
  ['kill a broker', ['Broker 2', 'Kill'], ({ brokers }) => brokers[1]?.process === 'killed'],
  ['cut a link', ['Broker 1', 'Network', 'Cut the link to Broker 2'], (view) => cutLinks(view).join() === 'b1 b2'],
  [
    'change acks',
    ['Producer', 'acks', 'acks=0: do not wait (no idempotence)'],
    ({ producers }) => producers[0]?.acks === 0,
  ],
  [
    'change linger.ms',
    ['Producer', 'linger.ms', '1000'],
    (view) => clientConfigValue(view, 'producer-1', 'linger.ms') === '1000',
  ],
  [
    'change the codec',
    ['Producer', 'compression.type', 'zstd'],
    ({ producers }) => producers[0]?.compression?.codec === 'zstd',
  ],
  ['add a broker', ['Cluster', 'Add a broker'], ({ brokers }) => brokers.length === 4],
  ['add a topic', ['Cluster', 'Add a topic'], ({ topics }) => topics.some(({ topic }) => topic === 'payments')],
  ['add a producer', ['Cluster', 'Add a producer'], ({ producers }) => producers.length === 2],
  [
    'add a partition',
    ['Cluster', 'Menu of orders', 'Add a partition'],
    ({ partitions }) => partitions.some(({ key }) => key === 'orders-1'),
  ],
  ['add a consumer', ['Cluster', 'Menu of billing', 'Add a consumer'], ({ groups }) => groups[0]?.members.length === 2],
];

const FROM_CLUSTER: readonly Aim[] = [
  ['cut a link', ['Broker 1', 'Network', 'Cut the link to Controllers'], (view) => cutLinks(view).length === 3],
  [
    'change min ISR',
    ['Menu of orders', 'Min ISR', 'min.insync.replicas=3'],
    (view) => configsOfOrders(view)?.['min.insync.replicas'] === '3',
  ],
  [
    'change the segment size',
    ['Menu of orders', 'Segment size', '1 KiB'],
    (view) => Object.values(configsOfOrders(view) ?? {}).includes('1024'),
  ],
  [
    'change linger.ms',
    ['Menu of producer-1', 'linger.ms', '100'],
    (view) => clientConfigValue(view, 'producer-1', 'linger.ms') === '100',
  ],
];

describe('three clicks', () => {
  test.each([
    ...FROM_FIRST_SCREEN.map((aim) => ['the first screen', ...aim] as const),
    ...FROM_CLUSTER.map((aim) => ['Cluster', ...aim] as const),
  ])('from %s, are enough to %s', async (start, _, clicks, isReached) => {
    const { view, play, click } = await openStage();
    if (start === 'Cluster') await click('Cluster');
    expect(isReached(view())).toBe(false);
    await click(...clicks);
    await play(15_000);
    expect(isReached(view())).toBe(true);
    expect(notices.getState().filter(({ kind }) => kind === 'refused')).toEqual([]);
    expect(clicks.length).toBeLessThanOrEqual(MAX_CLICKS);
  });

  test('are enough to restart a killed broker', async () => {
    const { view, play, click } = await openStage();
    await click('Broker 2', 'Kill');
    await play(1000);
    await click('Broker 2', 'Restart');
    await play(15_000);
    expect(view().brokers[1]?.process).toBe('running');
  });

  test('are enough to move a replica, of which the first is a right click', async () => {
    const { view, settle, play, click } = await openStage('spareBroker');
    await click('Cluster');
    document
      .querySelector('[data-replica="orders-0 2"]')
      ?.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true }));
    await settle();
    await click('Move a replica', 'From broker 2 to broker 3');
    await play(20_000);
    expect(orders(view())?.replicas).toEqual([1, 3]);
  });

  test('are enough to pause the sample records, and to resume them', async () => {
    const { view, play, click } = await openStage();
    const sentIn = async (ms: number): Promise<number> => {
      await play(5000);
      const before = view().producers[0]?.acknowledgedCount ?? 0;
      await play(ms);
      return (view().producers[0]?.acknowledgedCount ?? 0) - before;
    };
    await click('Cluster', 'Menu of producer-1', 'Pause the sample records');
    expect(await sentIn(5000)).toBe(0);
    await click('Menu of producer-1', 'Resume the sample records');
    expect(await sentIn(5000)).toBeGreaterThan(2);
  });
});

describe.each(REPEATED_MODES)('in %s mode', (mode) => {
  test('the longest delay pushes a follower out of the ISR, and it returns once the delay is removed', async () => {
    const { view, play, click } = await openStage('default', mode);
    const isr = () => orders(view())?.isr.toSorted((a, b) => a - b);
    await click('Broker 1', 'Network', 'Delay and one-way cuts: Broker 2', 'Delay by 6 s');
    await play(30_000);
    expect(isr()).toEqual([1, 3]);
    await click('Broker 1', 'Network', 'Delay and one-way cuts: Broker 2', 'Remove the delay');
    await play(25_000);
    expect(isr()).toEqual([1, 2, 3]);
  });

  test('a tiny segment size rolls segments, and the default size can be chosen again', async () => {
    const { view, play, click } = await openStage('default', mode);
    await click('Cluster', 'Menu of orders', 'Segment size', '1 KiB');
    await play(15_000);
    expect(replicaOn(view().brokers[0], 'orders-0')?.rolledAt.length).toBeGreaterThan(0);
    await click('Menu of orders', 'Segment size', '1 GiB');
    await play(8000);
    expect(configsOfOrders(view())).toEqual({ 'min.insync.replicas': '2', 'segment.bytes': '1073741824' });
  });

  test('the topic’s menu returns the leadership to the preferred leader', async () => {
    const { view, play, click } = await openStage('default', mode);
    await click('Cluster', 'Broker 1', 'Kill');
    await play(15_000);
    await click('Broker 1', 'Restart');
    await play(25_000);
    expect(orders(view())?.leader).not.toBe(1);
    await click('Menu of orders', 'Elect preferred leaders');
    await play(10_000);
    expect(orders(view())?.leader).toBe(1);
  });
});

test('Network lists the brokers, the controllers as one row, and then the clients', async () => {
  const { click } = await openStage();
  await click('Broker 2', 'Network');
  const peers = menuItems().flatMap((name) => /^Cut the link to (.*)/.exec(name)?.[1] ?? []);
  expect(peers).toEqual(['Broker 1', 'Broker 3', 'Controllers', 'producer-1', 'consumer-1']);
});

test('a one-way cut is named in its row, and Restore undoes it', async () => {
  const { view, play, click } = await openStage();
  await click('Broker 2', 'Network', 'Delay and one-way cuts: Broker 1', 'Cut only Broker 2 → Broker 1');
  await play(100);
  expect(view().links).toMatchObject([{ a: 'b1', b: 'b2', cut: 'bToA' }]);
  await click('Broker 2', 'Network');
  expect(document.querySelector('.link-row.faulty span')?.textContent).toBe('Broker 1: cut one way');
  await click('Restore the link to Broker 1');
  await play(100);
  expect(cutLinks(view())).toEqual([]);
});

test('one item delays all links of a broker, and another removes those delays', async () => {
  const { view, play, click } = await openStage();
  const delayed = () => view().links.filter(({ a, b }) => isSlow(view(), { from: a, to: b }));
  await click('Broker 2', 'Network', 'Delay all its links');
  await play(100);
  const peers = delayed().map(({ a, b }) => (a === 'b2' ? b : a));
  expect(peers.toSorted()).toEqual(['b1', 'b3', 'c101', 'c102', 'c103', 'consumer-1', 'producer-1']);
  await click('Broker 2', 'Network', 'Remove all its delays');
  await play(100);
  expect(delayed()).toEqual([]);
});

test('a split cuts exactly the links between its two sides, and one item restores them', async () => {
  const { view, play, click } = await openStage();
  await click('Broker 1', 'Network', 'Split the network…', 'producer-1', 'Split');
  await play(100);
  const expected = ['b2', 'b3', 'c101', 'c102', 'c103', 'consumer-1'].map((peer) => `b1 ${peer}`);
  expect(cutLinks(view()).toSorted()).toEqual([...expected, 'b2 producer-1', 'b3 producer-1']);
  await click('Broker 2', 'Network', 'Restore the whole network');
  await play(100);
  expect(cutLinks(view())).toEqual([]);
});

test('a group can be deleted once its consumers have stopped', async () => {
  const { view, play, click } = await openStage();
  await click('Cluster', 'Menu of billing', 'Delete the group');
  await play(8000);
  expect(notices.getState().at(-1)?.text).toMatch(/GroupNotEmpty/);
  await click('Menu of billing', 'Its consumers', 'consumer-1', 'Remove');
  await play(8000);
  await click('Menu of billing', 'Delete the group');
  await play(8000);
  expect(view().groups).toEqual([]);
});

test('a broker has the same menu at every level, and opening it selects the broker', async () => {
  const { store, settle } = await openStage();
  const menus = new Set<string>();
  for (const level of LEVELS) {
    showLevel(store, { level });
    setUiState(store, { selected: null, menu: { kind: 'machine', host: 'b1', peer: null, at: AT } });
    await settle();
    menus.add(menuItems().join(', '));
    expect(store.getState().uiState.selected).toEqual({ kind: 'machine', host: 'b1' });
    setUiState(store, { menu: null });
    await settle();
  }
  expect([...menus]).toEqual([
    'Show its disk, Show its files, Inspect, Stop, Kill, Pause, Power off, Network, Disk faults, Why?, Terms',
  ]);
});

test('the controllers’ menu leads to each server’s menu in Cluster', async () => {
  const { store, view, settle, play, click } = await openStage();
  showLevel(store, { level: 'cluster' });
  setUiState(store, { menu: { kind: 'ensemble', at: AT } });
  await settle();
  await click('Controller 102', 'Kill');
  await play(100);
  expect(view().quorum.servers[1]?.process).toBe('killed');
});

test('a bare embed’s menu leads to no panel or dialog', async () => {
  const { store, settle } = await openStage();
  setUiState(store, { isBareEmbed: true, menu: { kind: 'machine', host: 'b1', peer: null, at: AT } });
  await settle();
  expect(menuItems()).toEqual(['Stop', 'Kill', 'Pause', 'Power off', 'Network', 'Disk faults', 'Terms']);
});
