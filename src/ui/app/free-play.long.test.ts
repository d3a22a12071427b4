// @vitest-environment dom
import { expect, test } from 'vitest';
import { inspect } from '../../app/store/selection.ts';
import { controlsNamed, openLink, textsOf } from '../lessons/live-page.test-support.tsx';

test('New cluster rejects impossible settings, and starts a cluster with a title and a note', async () => {
  const page = await openLink();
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
  const page = await openLink();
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
  const page = await openLink();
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
  const page = await openLink();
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
  const page = await openLink();
  await page.click('Kill broker 1');
  inspect(page.playground.store, null, 'logs');
  await page.fill('Find in the logs', 'fetch request');
  await page.click(/Connection to b1:9092/, /^Why\? \[ReplicaFetcher/);
  await page.until(() => expect(textsOf('.side').join()).toMatch(/could not fetch from broker 1.*SIGKILL/));
});

test('a stopped consumer keeps its committed offset while its lag grows', async () => {
  const page = await openLink();
  await page.click('Kill broker 3', 'Stop consumer');
  await page.untilText('[aria-label=Consumer]', 'stopped');
  // A consumer commits once more while it closes.
  await page.untilText('[aria-label=Consumer]', /Lag[2-9]\d/);
  const marker = textsOf('.committed-offset');
  await page.untilText('[aria-label=Consumer]', /Lag[4-9]\d/);
  expect(textsOf('.committed-offset')).toEqual(marker);
  expect(marker).toHaveLength(1);
});

test('New cluster chooses the timing, and the speed stays as the user set it', async () => {
  const page = await openLink();
  await page.click(/^Pace/, '1×', 'New cluster');
  await page.fill('Timing', 'Real time');
  await page.click('Create cluster');
  await page.untilTexts('.timing-note', ['']);
  await page.untilControl('Pace: 1×');
});

test('a key stays in one lane, and the records of a killed consumer are processed twice', async () => {
  const page = await openLink();
  const card = (name: string) => `[aria-label="${name}"]`;
  await page.click('Partitions', 'Pause the sample records');
  for (const partition of [1, 2]) {
    await page.click('Add partition');
    await page.untilText(card(`Partition ${partition}`), 'Leader: broker');
  }
  await page.click('Remove a partition');
  await page.untilText('.notices', 'Kafka cannot remove a partition');
  await page.click('Commits every 5 s, after processing', 'Never commits');
  await page.untilText('.partitions-stage', 'Never commits');
  for (const n of [2, 3, 4]) {
    await page.click('Add consumer');
    await page.untilText(card(`consumer-${n}`), /./);
  }
  await page.untilText(card('consumer-4'), 'Idle: no partition');
  await page.untilText(card('consumer-3'), 'Partition 2');

  await page.fill('Key', 'paris');
  for (const [offset, value] of ['<b>', 'second'].entries()) {
    await page.fill('Value', value);
    await page.click('Send');
    await page.untilText(card('Your message'), `partition 2, offset ${offset}Processed by consumer-3`);
  }
  expect(textsOf(card('Your message')).join()).toContain('hash("paris") mod 3 = 2');
  await page.untilTexts(`${card('Partition 2')} .log-cell`, ['paris<b>', 'parissecond']);

  await page.click('Kill consumer-3');
  await page.untilTexts(`${card('Partition 2')} .log-badge`, ['×2', '×2']);
  await page.untilText(card('Coordinator of billing'), /consumer-4’s session|3 sessions/);
  await page.untilText(card('consumer-3'), 'Processed offsets 0–1, no commit.');
});

test('a message goes to the partition that Replicas shows', async () => {
  const page = await openLink('#/1/first-look?mode=kraft&stage=replicas');
  await page.fill('Partition', 'orders-2');
  await page.fill('Message', 'to two');
  await page.click('Send');
  await page.untilTexts('.record.mine', [/to two/, /to two/, /to two/]);
});
