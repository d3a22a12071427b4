// @vitest-environment dom
import { expect, test } from 'vitest';
import { setUiState } from '../../../app/store/playground-store.ts';
import type { Command } from '../../../engine/world/command.ts';
import type { BrokerView, PartitionView, View } from '../../../projection/view.ts';
import { pressKeys } from '../../../testing/learners/grid-actions.ts';
import { notices } from '../../components/notices.ts';
import { cell, openCluster } from './cluster-page.test-support.ts';

const cut = (from: string, to: string): Command => ({ type: 'cutLink', from, to });

test('the keyboard moves a replica, which keeps its place in the list', async () => {
  const { find, text, play, until, lastCommand } = await openCluster();
  await pressKeys(find(cell('orders-0', 1)), 'm', 'ArrowRight', 'ArrowRight', 'ArrowRight');
  expect(text('.move-hint')).toBe('Move it from broker 1\nto broker 4');
  await pressKeys(find(cell('orders-0', 1)), 'Enter');
  expect(lastCommand()).toEqual({
    type: 'alterPartitionReassignments',
    topic: 'orders',
    partition: 0,
    replicas: [4, 2, 3],
  });
  await play(10);
  expect(text('.replica-slot')).toBe('Requested');
  await until(cell('orders-0', 4), 'Adding');
  expect(text('.replica-slot')).toBe('');
});

test('a forbidden drop says why and sends nothing, and so does one that a lesson forbids', async () => {
  const { all, find, text, play, store, lastCommand } = await openCluster();
  const before = lastCommand();
  await pressKeys(find(cell('orders-0', 1)), 'm', 'ArrowRight');
  expect(text('.move-hint')).toBe('Broker 2 already has a replica of orders-0.');
  await pressKeys(find(cell('orders-0', 1)), 'Enter');
  await play(400);
  expect(all('.moving')).toHaveLength(0);
  setUiState(store, { whyForbidden: () => ({ en: 'Not in this lesson.', ko: '' }) });
  await pressKeys(find(cell('orders-0', 3)), 'm', 'ArrowRight', 'Enter');
  expect(notices.getState().map((notice) => notice.text)).toEqual([
    'Broker 2 already has a replica of orders-0.',
    'Not in this lesson.',
  ]);
  expect(lastCommand()).toBe(before);
});

test('Escape puts a lifted replica back', async () => {
  const { all, find, lastCommand } = await openCluster();
  const before = lastCommand();
  await pressKeys(find(cell('orders-0', 3)), 'm', 'ArrowRight');
  expect(all('.moving')).toHaveLength(1);
  await pressKeys(find(cell('orders-0', 3)), 'Escape');
  expect([all('.moving').length, lastCommand()]).toEqual([0, before]);
});

test('the grid is one Tab stop, whose arrow keys skip empty places', async () => {
  const { all, find } = await openCluster();
  const STOP = '[role=grid] [tabindex="0"]';
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowRight', 'ArrowRight']) await pressKeys(find(STOP), key);
  expect(all(STOP).map((one) => one.querySelector('.cell-name')?.textContent)).toEqual(['orders-2, broker 3, leader']);
});

test('a first click selects a row, and a second opens Disk or Replicas', async () => {
  const { store, text, click, play } = await openCluster();
  await click(cell('payments-1', 4));
  expect(text('.selected .row-name')).toBe('payments-1');
  expect(store.getState().uiState).toMatchObject({
    level: 'cluster',
    selected: { kind: 'partition', key: 'payments-1' },
  });
  await click(cell('payments-1', 4));
  expect(store.getState().uiState).toMatchObject({ level: 'disk', chosenPartition: 'payments-1', chosenBroker: 4 });
  setUiState(store, { level: 'cluster' });
  await play(0);
  await click('.selected .row-name');
  expect(store.getState().uiState).toMatchObject({ level: 'replicas', chosenPartition: 'payments-1' });
});

test.each(['[aria-label="Topic payments"]', '.grid-client[aria-label=audit]'])(
  '%s opens Partitions at its topic',
  async (selector) => {
    const { store, click } = await openCluster();
    await click(selector);
    expect(store.getState().uiState).toMatchObject({ level: 'partitions', chosenPartition: 'payments-0' });
  },
);

test('faulty links are drawn up to three, then counted, and a split of neighbours names its sides', async () => {
  const { store, text, send, play, click } = await openCluster();
  await send(cut('b1', 'b2'), { type: 'cutLink', from: 'b4', to: 'b3', oneWay: true }, cut('producer-2', 'b1'));
  await play(10);
  expect(text('[aria-label=producer-2] .fault-badge')).toBe('Link cut');
  await click('[aria-label="Cut one way: Link cut from broker 4 to broker 3"]');
  expect(store.getState().uiState.menu).toMatchObject({ kind: 'link', host: 'b3', peer: 'b4' });
  await send(cut('b1', 'b4'), cut('b3', 'b2'));
  await play(10);
  expect([text('.cluster-scene > .fault-badge'), text('.column-side')]).toEqual(['4 links cut', '']);
  await send(cut('b3', 'b4'));
  await play(10);
  expect(text('.column-side')).toBe('Side A|Side B|Side A|Side B');
});

test('a folded topic counts leaders and carries its lesson marks, and the filter hides other topics with their clients', async () => {
  const { store, text, play, click } = await openCluster();
  setUiState(store, { marks: [{ number: 2, target: { kind: 'partition', key: 'payments-1', host: 'b4' } }] });
  await play(0);
  expect(text(`${cell('payments-1', 4)} .stage-mark`)).toBe('2');
  await click('[aria-label="Fold payments"]');
  expect([text('.topic-count'), text('.folded .stage-mark')]).toEqual(['1|1|0|0', '2']);
  setUiState(store, { topicFilter: 'payments' });
  await play(0);
  expect([text('.row-name'), text('.grid-client-name')]).toEqual(['payments-0|payments-1', 'producer-2|audit']);
});

test('with one partition the narrator suggests another, and without a topic the grid says so', async () => {
  const { text, click, until, send } = await openCluster('kraft', 'default');
  expect(text('.next-experiment')).toBe('Next: add a partition');
  await click('.next-experiment');
  await until('.row-name', 'orders-1');
  await send({ type: 'deleteTopic', topic: 'orders' });
  await until('.grid-empty', 'There is no topic yet');
});

/** Repeats the first broker and the first partition of a view. */
function enlarged(view: View, brokerCount: number, partitionCount: number): View {
  const partitions = Array.from({ length: partitionCount }, (_, partition) => {
    const replicas = [0, 1, 2].map((i) => ((partition + i) % brokerCount) + 1);
    const first = view.partitions.find(({ topic }) => topic === 'orders') as PartitionView;
    return { ...first, key: `orders-${partition}`, partition, replicas, isr: replicas, leader: replicas[0] ?? -1 };
  });
  const brokers = Array.from({ length: brokerCount }, (_, i) => ({
    ...(view.brokers[0] as BrokerView),
    host: `b${i + 1}`,
    brokerId: i + 1,
  }));
  return { ...view, partitions, brokers };
}

test('with 50 brokers and 2,000 partitions it renders only what is in view', async () => {
  const { store, all, find, text } = await openCluster();
  store.setState(({ view }) => ({ view: enlarged(view, 50, 2000) }));
  await pressKeys(document.body, '', '', '');
  expect(all('.broker-column')).toHaveLength(12);
  expect(all('.partition-row').length).toBeLessThan(16);
  expect(all('.cluster-stage *').length).toBeLessThan(700);
  setUiState(store, { chosenPartition: 'orders-1949' });
  await pressKeys(document.body, '', '', '');
  await pressKeys(find('.selected .row-name'), 'End');
  expect([text('.selected .row-name'), all('[data-broker=b50]').length, all('[data-broker=b1]').length]).toEqual([
    'orders-1949',
    1,
    0,
  ]);
});

test.each([
  ['.strip-name', 'ensemble'],
  ['.selected .row-name', 'partition'],
  ['.selected .replica-cell', 'partition'],
])('in a bare embed, %s opens a menu, because there are no tabs and no Inspector', async (selector, kind) => {
  const { click, store } = await openCluster();
  setUiState(store, { isBareEmbed: true });
  await click(selector);
  expect(store.getState().uiState).toMatchObject({ level: 'cluster', inspector: null, menu: { kind } });
});
