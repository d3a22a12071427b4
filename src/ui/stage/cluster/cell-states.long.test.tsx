// @vitest-environment dom
import { expect, test } from 'vitest';
import type { Command } from '../../../engine/world/command.ts';
import { cell, openCluster, status } from './cluster-page.test-support.ts';

const MODES = ['kraft', 'zookeeper'] as const;
const cut = (from: string, ...peers: string[]): Command[] => peers.map((to) => ({ type: 'cutLink', from, to }));

test.each(MODES)('a failover and a preferred election pass through their states in %s mode', async (mode) => {
  const { all, find, text, send, until, play, click } = await openCluster(mode);
  const name = (key: string, id: number): string => text(`${cell(key, id)} .cell-name`);
  expect([name('orders-2', 3), name('orders-2', 4)]).toEqual([
    'orders-2, broker 3, leader',
    'orders-2, broker 4, in sync',
  ]);
  await send({ type: 'killProcess', machine: 'b2' });
  await play(100);
  expect(text('.selected .row-name')).toBe('orders-1');
  expect([name('orders-1', 2), name('orders-0', 2)]).toEqual([
    'orders-1, broker 2, leader, down',
    'orders-0, broker 2, down',
  ]);
  expect([text(status('orders-1')), text(status('orders-0'))]).toEqual([
    'Unavailableleader is down',
    'Writes waitfor broker 2',
  ]);
  expect(text('h1')).toContain('orders-1 and payments-1 are unavailable');
  await until(cell('orders-1', 3), 'Elected', 100);
  expect(text(status('orders-1'))).toContain('Changing leader');
  expect(all('.sliding-crown')).toHaveLength(2);
  expect(text('[data-broker=b3] .leader-count b')).toBe('1');
  // In ZooKeeper mode the other new leader is the controller, which tells itself without a message.
  await until('.story-message', mode === 'kraft' ? '2 new leaders' : 'LeaderAndIsr · Leader: broker 3', 50);
  await until(cell('orders-1', 3), 'Leader');
  expect(all('[data-line=orders-1] .sliding-crown')).toHaveLength(0);
  expect(text('[data-broker=b3] .leader-count b')).toBe('2');
  await until(status('orders-1'), 'Under-replicated2 of 3 in sync');
  await play(8000);
  await click('[aria-label="Restart broker 2"]');
  await until(cell('orders-1', 2), /\d+ behind/);
  expect(name('orders-1', 2)).toMatch(/^orders-1, broker 2, out of sync, \d+ behind$/);
  expect(parseFloat(find(`${cell('orders-1', 2)} .cell-water`).style.width)).toBeLessThan(100);
  await until('.replica-cell.preferred .cell-word', /In sync\|In sync/);
  await until('.elect-preferred', 'Elect preferred leaders');
  await click('.elect-preferred');
  await until(`${cell('orders-1', 2)}, ${cell('payments-1', 2)}`, /Leader\d+\|.*Leader\d+/);
  expect(all('.elect-preferred')).toHaveLength(0);
});

test.each(MODES)('a reassignment adds a replica, and deletes the old one afterwards, in %s mode', async (mode) => {
  const { all, text, send, until, play } = await openCluster(mode);
  await send({ type: 'alterPartitionReassignments', topic: 'orders', partition: 1, replicas: [2, 1, 4] });
  await until(cell('orders-1', 1), 'Adding');
  expect([text(`${cell('orders-1', 3)} .cell-word`), text(status('orders-1'))]).toEqual([
    'Leaving',
    'Reassigning3 of 3 in sync',
  ]);
  await until(cell('orders-1', 3), 'deleted');
  expect(text(cell('orders-1', 1))).toContain('In sync');
  await play(2500);
  expect(all(cell('orders-1', 3))).toHaveLength(0);
});

test('an isolated leader turns stale behind a wall, and a paused one says so', async () => {
  const { all, text, send, until, play, store } = await openCluster();
  await send(...cut('b1', 'b2', 'b3', 'b4', ...store.getState().view.quorum.servers.map(({ host }) => host)));
  await until(cell('orders-0', 1), 'Stale');
  expect(all('.wall')).toHaveLength(1);
  await send({ type: 'pauseProcess', machine: 'b4' });
  await play(100);
  expect([
    text(`${cell('orders-3', 4)}.downLeader .cell-word`),
    text(`${cell('orders-1', 4)}.down .cell-word`),
  ]).toEqual(['Paused', 'Paused']);
});

test('below min ISR a row rejects acks=all, and the last follower to leave is in the ELR', async () => {
  const { text, send, until, play } = await openCluster();
  await send(...cut('b1', 'b2'));
  await play(20_000);
  await send(...cut('b1', 'b3'));
  await until(cell('orders-0', 3), 'ELR', 500);
  await until(status('orders-0'), 'Rejects acks=all1 of 3 in sync');
  expect(text(cell('orders-0', 2))).toMatch(/behind/);
});

test('the replicas in a failed log directory say so, while the others of that broker go on', async () => {
  const { text, send, until } = await openCluster('kraft', 'twoDisks');
  await send({ type: 'failDisk', machine: 'b1', dir: '/data-2' });
  await until('[data-replica$=" 1"]', 'Disk failed');
  expect(text('[data-replica$=" 1"]')).toMatch(/Leader|In sync/);
});

test.each(MODES)('the session of a new broker never counts down while it starts, in %s mode', async (mode) => {
  const { all, click, play, store } = await openCluster(mode);
  await click('[aria-label="Add a broker"]');
  for (let step = 0; step < 200 && store.getState().view.brokers[4]?.process !== 'running'; step++) {
    await play(50);
    expect(all('.column-session.silent')).toEqual([]);
  }
  expect(all('.column-session.healthy')).toHaveLength(5);
});

test('the headline counts every partition that has lost all its brokers', async () => {
  const { send, play, text } = await openCluster();
  await send(...['b1', 'b3'].map((machine): Command => ({ type: 'killProcess', machine })));
  await play(20_000);
  await send({ type: 'killProcess', machine: 'b2' });
  await play(100);
  await play(3000);
  expect(text('h1')).toMatch(/(orders-0 and payments-0|payments-0 and orders-0) are unavailable/);
});

test('a producer’s card counts the records that it has given up on', async () => {
  const { send, until, store, text } = await openCluster('kraft', 'default');
  await send(...['b2', 'b3'].map((machine): Command => ({ type: 'killProcess', machine })));
  await until('[aria-label=producer-1]', /\d+ failed/, 2000);
  expect(text('[aria-label=producer-1] .bad')).toBe(`${store.getState().view.producers[0]?.failedCount} failed`);
});

test('without a leader, records that diverged do not count as caught up', async () => {
  const { send, play, until, store, text } = await openCluster();
  const replica = (host: string) =>
    store
      .getState()
      .view.brokers.find((broker) => broker.host === host)
      ?.replicas.find(({ key }) => key === 'payments-0');
  await send(...cut('b1', 'b3'));
  await play(4000);
  const sharedEnd = replica('b3')?.logEndOffset ?? 0;
  expect(replica('b1')?.logEndOffset).toBeGreaterThan(sharedEnd);
  await send({ type: 'killProcess', machine: 'b1' });
  await play(40_000);
  await send({ type: 'killProcess', machine: 'b3' });
  await play(10_000);
  await send({ type: 'start', machine: 'b1' });
  await until(cell('payments-0', 1), /behind/, 1000);
  const behindCount = (replica('b3')?.logEndOffset ?? 0) - sharedEnd;
  expect(text(`${cell('payments-0', 1)} .cell-name`)).toContain(`, ${behindCount} behind`);
});
