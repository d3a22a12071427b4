// @vitest-environment dom
// @vitest-environment-options { "width": 1440, "height": 900 }
import { expect, test } from 'vitest';
import { inspect } from '../../app/store/selection.ts';
import { controlsNamed, LivePage, textsOf } from '../lessons/live-page.test-support.tsx';

async function openFirstScreen(): Promise<LivePage> {
  const page = new LivePage();
  await page.untilRunning();
  return page;
}

test('New cluster rejects impossible settings, and starts a cluster with a title and a note', async () => {
  const page = await openFirstScreen();
  await page.click('New cluster', 'Decrease: Brokers');
  expect(controlsNamed('Create cluster').map((one) => one.matches(':disabled'))).toEqual([true]);
  const fields = {
    Brokers: '5',
    Partitions: '6',
    'Consumers in the group': '3',
    Topic: 'payments',
    Title: 'Payments on five brokers',
    Note: 'Kill any broker.',
  };
  for (const [label, value] of Object.entries(fields)) await page.fill(label, value);
  await page.click('Create cluster');
  await page.untilText('[aria-label="About this run"]', 'Payments on five brokersKill any broker.');
  await page.until(() => {
    const { brokers, consumers, topics } = page.state.view;
    expect([brokers.length, consumers.length]).toEqual([5, 3]);
    expect(topics).toContainEqual(expect.objectContaining({ topic: 'payments', partitionCount: 6 }));
  });
});

test('a cluster in three zones takes writes without one of them', async () => {
  const page = await openFirstScreen();
  await page.click('New cluster');
  await page.fill('Brokers', '6');
  await page.fill('Zones', 'threeZones');
  await page.click('Create cluster');
  await page.until(() => expect(page.state.view.zones).toHaveLength(3));
  await page.untilRunning();
  await page.click('Replicas', 'Power off zone b');
  await page.untilText('.narrator', /Zone b is powered off.*still takes writes/);
  expect(textsOf('.stage-frame').join()).toContain('Cross-zone traffic');
  await page.click('Cluster', 'Zone b', /^Power on/);
  await page.until(() => expect(textsOf('.column-session.healthy')).toHaveLength(6));
});

test('a share group archives a poison record after five deliveries, which Why? lists', async () => {
  const page = await openFirstScreen();
  const group = '[aria-label="Share group packing"]';
  const deliveries = '[aria-label^="Deliveries of offset"] li';
  await page.click('Partitions', 'Pause the sample records', 'Add group', /^Share group/);
  await page.untilText(group, '3 members');
  await page.click('Add consumer');
  await page.untilText(group, '4 members');
  await page.click('Send a poison record');
  await page.untilText(group, /1\s?archived/);
  await page.click('Pause');
  await page.until(() => expect(textsOf(deliveries)).toHaveLength(5));
  await page.click('Hide the deliveries');
  expect(textsOf(deliveries)).toEqual([]);
  await page.click(/Archived.*delivery 5/);
  await page.untilText('.why-panel', /share\.delivery\.count\.limit.*delivery 5.*delivery 1/);
});

test("after a switch to ZooKeeper, a killed broker's znode vanishes and another controller takes over", async () => {
  const page = await openFirstScreen();
  const registrations = () => textsOf('[role=treeitem]').filter((text) => /^\d.*host b\d/.test(text));
  await page.click(/^KRaft/, /^Switch to Kafka 3.9, ZooKeeper/);
  await page.until(() => expect(page.state.view.run.mode).toBe('zookeeper'));
  await page.untilRunning();
  inspect(page.playground.store, { kind: 'quorum' }, 'overview');
  await page.until(() => expect(registrations()).toHaveLength(3));
  await page.click(`Kill broker ${page.state.view.metadata.controller}`);
  await page.until(() => expect(registrations()).toHaveLength(2));
  for (const fold of document.querySelectorAll<HTMLElement>('.fold > h3 > [aria-expanded=false]')) fold.click();
  await page.untilText('.side', 'controller epoch 2');
});

test('a log line leads to Why?', async () => {
  const page = await openFirstScreen();
  await page.click('Kill broker 1');
  inspect(page.playground.store, null, 'logs');
  await page.fill('Find in the logs', 'fetch request');
  await page.click(/Connection to b1:9092/, /^Why\? \[ReplicaFetcher/);
  await page.until(() => expect(textsOf('.side').join()).toMatch(/could not fetch from broker 1.*SIGKILL/));
});
