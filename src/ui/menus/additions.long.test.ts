// @vitest-environment dom
import { describe, expect, test } from 'vitest';
import { showLevel } from '../../app/store/levels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { EvaluatedRun } from '../../runtime/expressions/evaluated-run.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { notices } from '../components/notices.ts';
import { addBroker, addGroup, addProducer, addTopic } from './additions.ts';
import { openStage } from './menus.test-support.tsx';
import { sampleRecords } from './sample-records.ts';
import { sendCommands } from './use-send.ts';
import type { View } from '../../projection/view.ts';

const ownTopics = ({ topics }: View) => topics.filter(({ internal }) => !internal).map(({ topic }) => topic);

describe.each(['kraft', 'zookeeper'] as const)('in %s mode', (mode) => {
  test.each([
    ['while paused', 0],
    ['in the past', -3000],
  ])('adds everything that is clicked in one frame %s', async (_, rewindMs) => {
    const { playground, view, settle, play } = await openStage('default', mode);
    await play(4000);
    await play(rewindMs);
    for (const add of [addBroker, addTopic, addProducer, addGroup]) for (let i = 0; i < 2; i++) add(playground);
    await settle(12);
    await play(20_000);
    expect(notices.getState()).toEqual([]);
    expect(view().metadata.liveBrokers).toEqual([1, 2, 3, 4, 5]);
    expect(ownTopics(view()).toSorted()).toEqual(['clicks', 'orders', 'payments']);
    expect(view().producers.map(({ topic }) => topic)).toEqual(['orders', 'payments', 'clicks']);
    expect(view().consumers.map(({ group, topic }) => `${group} ${topic}`)).toEqual([
      'billing orders',
      'shipping payments',
      'analytics clicks',
    ]);
    expect(view().producers.filter(({ acknowledgedCount }) => acknowledgedCount === 0)).toEqual([]);
  });

  test('gives a new topic no more replicas than there are running brokers', async () => {
    const { playground, view, settle, play } = await openStage('default', mode);
    sendCommands(playground, [{ type: 'killProcess', machine: 'b2' }]);
    await play(100);
    addTopic(playground);
    await settle();
    await play(30_000);
    const payments = view().partitions.filter(({ topic }) => topic === 'payments');
    expect(payments.map(({ replicas }) => replicas.length)).toEqual([2, 2, 2]);
  });
});

test('creates a topic for the first producer, before the producer can create it with the defaults', async () => {
  const cluster = { ...defaultCluster.cluster, topics: [], producers: [], consumers: [] };
  const { playground, view, settle, play } = await openStage(
    EvaluatedRun.start({ ...defaultCluster, cluster }, 1, 20_000_000).shown,
  );
  addProducer(playground);
  await settle();
  expect(view().producers).toEqual([]);
  await play(10_000);
  expect(view().topics).toMatchObject([{ topic: 'orders', partitionCount: 3 }]);
  expect(view().producers).toMatchObject([{ topic: 'orders' }]);
});

test('puts a new broker in the zone with the fewest', async () => {
  const { playground, view, settle } = await openStage('twoZones');
  addBroker(playground);
  await settle();
  expect(view().brokers.at(-1)).toMatchObject({ brokerId: 4, rack: 'b' });
});

test('opens Cluster without a filter that would hide the new topic', async () => {
  const { playground, store } = await openStage();
  setUiState(store, { topicFilter: 'orders' });
  addTopic(playground);
  expect(store.getState().uiState).toMatchObject({ level: 'cluster', topicFilter: null });
});

test('gives a new client the topic that the filter shows', async () => {
  const { playground, store, view, settle, play } = await openStage();
  addTopic(playground);
  await settle();
  await play(8000);
  showLevel(store, { level: 'cluster', topicFilter: 'orders' });
  addProducer(playground);
  await settle();
  expect(view().producers.at(-1)).toMatchObject({ name: 'producer-2', topic: 'orders' });
});

test('an added producer stores readable records, which differ from those of the first', async () => {
  const { playground, store, settle, play } = await openStage();
  addProducer(playground);
  await settle();
  await play(10_000);
  const records = store.getState().focus?.replicas[0]?.records.map(({ key, value }) => `${key}: ${value}`) ?? [];
  expect(new Set(records.map((text) => text.replace(/^[a-z]+: (.*) #\d+$/, '$1')))).toEqual(
    new Set(['order', 'web order']),
  );
});

test.each([0, 1, 6, 20, 1000])('names each of %d keys differently', (keyCount) => {
  const { keys = [], valueLabel = '' } = sampleRecords(
    { producers: [] },
    { name: 'p', topic: 'x'.repeat(200), keyCount },
  );
  expect(new Set(keys).size).toBe(keyCount);
  expect(valueLabel).toHaveLength(60);
});
