// @vitest-environment dom
import { expect, onTestFinished, test } from 'vitest';
import { setUiState } from '../../app/store/playground-store.ts';
import type { Command } from '../../engine/world/command.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import type { Level } from '../../scenario/links/view-state.ts';
import { duplicateCountOf } from '../../testing/learners/application-oracle.ts';
import { Oracle } from '../../testing/learners/oracle.ts';
import { bootedRun, type ClusterName } from '../../testing/learners/clusters.ts';
import { LearnerPage } from '../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../testing/learners/learner-session.ts';
import { sendCommands } from '../menus/use-send.ts';
import { setAcks, setIdempotence } from '../messages/producer-commands.ts';
import { useStorySubscription } from '../stage/frame/use-story.ts';
import { toggleSlow } from '../menus/topic-commands.ts';
import { Narrator } from './Narrator.tsx';

const STEP_MS = 200;
const client = 'producer-1';
const SEND: Command = { type: 'produce', client, topic: 'orders', partition: null, key: 'paris', value: 'hello' };
const kill = (machine: string): Command => ({ type: 'killProcess', machine });
const start = (machine: string): Command => ({ type: 'start', machine });

function NarratorWithoutStage() {
  useStorySubscription();
  return <Narrator onStartCourse={() => undefined} />;
}

interface Visit {
  /** Issues commands, lets time pass, and returns the headlines that were shown, in order. */
  play(seconds: number, ...commands: readonly Command[]): Promise<readonly string[]>;
  detail(): string;
  /** Counts the repeated values in the leader's log. */
  duplicateCount(): number;
  buttons(): readonly string[];
  press(name: string): void;
}

async function visit(level: Level, cluster: ClusterName = 'default', mode: ClusterMode = 'kraft'): Promise<Visit> {
  const page = new LearnerPage(new LearnerSession(bootedRun(cluster, mode).shown), <NarratorWithoutStage />);
  onTestFinished(() => page.close());
  setUiState(page.playground.store, { level });
  await page.draw();
  const textOf = (selector: string): string => page.container.querySelector(`.narrator ${selector}`)?.textContent ?? '';
  const buttons = (): HTMLElement[] => Array.from(page.container.querySelectorAll('.narrator-buttons button'));
  return {
    play: async (seconds, ...commands) => {
      sendCommands(page.playground, commands);
      const headlines: string[] = [];
      for (let ms = 0; ms < seconds * 1000; ms += STEP_MS) {
        page.session.advance(ms === 0 ? 1 : STEP_MS);
        await page.draw();
        if (textOf('h1') !== headlines.at(-1)) headlines.push(textOf('h1'));
      }
      return headlines;
    },
    duplicateCount: () => duplicateCountOf(new Oracle(page.session.shown.world(), []), 'orders') ?? NaN,
    detail: () => textOf('p'),
    buttons: () => buttons().map(({ textContent }) => textContent),
    press: (name) => (buttons().find(({ textContent }) => textContent === name) ?? expect.unreachable()).click(),
  };
}

test.each([
  ['all', 'the acknowledgment waits for the commit'],
  ['1', 'did not wait for the commit'],
  ['0', 'never learns'],
] as const)('the headline follows a message with acks=%s to its commit', async (acks, detail) => {
  const page = await visit('replicas');
  if (acks !== 'all') await page.play(8, setAcks(client, acks));
  expect(await page.play(8, SEND)).toEqual([
    'The producer sends your record to the leader.',
    'The leader has your record, not yet committed.',
    'Your record is committed.',
  ]);
  expect(page.detail()).toContain(detail);
  expect(page.buttons()).toContain('Kill the leader');
});

test.each(['kraft', 'zookeeper'] as const)('the suggestions lead through a failover and back (%s)', async (mode) => {
  const page = await visit('replicas', 'default', mode);
  expect(page.buttons()).toEqual(['Kill the leader', 'Start the course']);
  page.press('Kill the leader');
  expect(await page.play(2)).toEqual([expect.stringMatching(/^You killed broker 1\./)]);
  expect(page.buttons()).toEqual(['Start the course', 'Steps', 'Details', 'Inspector', 'Why?']);
  expect((await page.play(12)).slice(1)).toEqual([
    'The controller has elected broker 2.',
    'Broker 2 is the new leader of orders-0.',
    'producer-1 finds the new leader, broker 2.',
  ]);
  page.press('Next: restart broker 1');
  expect(await page.play(15)).toEqual([
    'Broker 1 is back, but not in sync yet.',
    'Broker 1 caught up and joined the ISR.',
  ]);
  page.press('Run preferred leader election');
  await page.play(8);
  expect(page.buttons()).toEqual([
    'Next: stop the consumer',
    'Start the course',
    'Steps',
    'Details',
    'Inspector',
    'Why?',
  ]);
});

test('an action is reported at once, although its outcome comes later', async () => {
  const page = await visit('replicas');
  await page.play(4, SEND);
  expect(await page.play(3, setAcks(client, '1'))).toEqual(['producer-1 was set to acks=1.']);
  expect(page.detail()).toContain('a leader failure can lose it');
});

test('a returning leader is said to truncate the records that only it had', async () => {
  const page = await visit('replicas');
  const links = (type: 'cutLink' | 'healLink'): Command[] => ['b2', 'b3'].map((to) => ({ type, from: 'b1', to }));
  await page.play(3, ...links('cutLink'));
  await page.play(10, kill('b1'));
  expect(await page.play(10, ...links('healLink'), start('b1'))).toContainEqual(
    expect.stringMatching(/^Broker 1 is back, and has truncated \d/),
  );
});

test('an outage interrupts a message, and a second action is reported at once above the outage', async () => {
  const page = await visit('replicas');
  await page.play(1, SEND);
  expect(await page.play(1, kill('b1'))).toEqual([expect.stringMatching(/^You killed broker 1\./)]);
  expect(await page.play(0.4, kill('consumer-1'))).toEqual(['You killed consumer-1.']);
  expect(page.detail()).toContain('orders-0 is unavailable');
});

test('two added partitions are one story, which suggests a consumer next', async () => {
  const page = await visit('partitions');
  const grow = (totalCount: number): Command => ({ type: 'createPartitions', topic: 'orders', totalCount });
  await page.play(1, grow(2));
  expect(await page.play(18, grow(3))).toEqual([
    'More partitions were requested for orders.',
    'Topic orders now has 3 partitions.',
  ]);
  page.press('Next: add a consumer');
  expect(await page.play(14)).toEqual([
    'consumer-2 is joining group billing.',
    'consumer-2 joined. Group billing is rebalancing.',
    'Group billing has a new assignment.',
    'Group billing finished rebalancing.',
  ]);
  expect(page.buttons()[0]).toBe('Next: kill consumer-2');
});

test('slowing a consumer is reported as a restart and then as lag', async () => {
  const page = await visit('partitions');
  expect(await page.play(22, toggleSlow({ host: 'consumer-1', isSlow: false }))).toEqual([
    'consumer-1 restarts with its new settings.',
    'consumer-1 needs 4 s for each record, so it lags behind.',
  ]);
  expect(page.detail()).toMatch(/^Its lag is \d\d records/);
});

test('the headline counts the duplicates of every batch that a lost acknowledgment makes the producer retry', async () => {
  const page = await visit('partitions');
  await page.play(3, setIdempotence(client, false));
  const headlines = await page.play(10, { type: 'injectFault', api: 'Produce', action: 'dropResponse' });
  expect(headlines.at(-1)).toBe(`producer-1 retried, and ${page.duplicateCount()} records were stored twice.`);
});

test('the abort of a killed processor’s transaction is the outcome of its restart', async () => {
  const page = await visit('partitions', 'processor');
  await page.play(22);
  await page.play(1, kill('processor-1'));
  expect((await page.play(12, start('processor-1'))).at(-1)).toBe(
    'You killed processor-1 before it committed. Its transaction was aborted.',
  );
});

test('a consumer that reads from a follower is announced', async () => {
  const page = await visit('replicas', 'closestReplica');
  const configs = { 'client.rack': 'b' };
  expect((await page.play(22, { type: 'alterConsumer', client: 'consumer-1', configs })).at(-1)).toBe(
    'The leader told consumer-1 to read from a follower, broker 2.',
  );
});

test('an isolated leader is blamed instead of its followers', async () => {
  const page = await visit('replicas', 'threeZones');
  await page.play(2, { type: 'zone', rack: 'a', action: 'isolate' });
  expect(page.detail()).toMatch(/^The leader, broker 1, is isolated, so new records cannot be committed/);
});

test('compaction and retention are reported without byte counts', async () => {
  const page = await visit('partitions', 'cleaned');
  const headlines = await page.play(30, { type: 'alterProducer', client, workload: { recordsPerSecond: 2 } });
  expect(headlines).toContain('The log cleaner compacted orders-0.');
  expect(headlines.join()).not.toMatch(/\d B|has 1 partition/);
});

test.each(['kraft', 'zookeeper'] as const)('the advice lets a paused broker finish its shutdown (%s)', async (mode) => {
  const page = await visit('replicas', 'default', mode);
  for (const type of ['stopProcess', 'pauseProcess'] as const)
    await page.play(0.2, { type, machine: 'b2' }, { type, machine: 'b3' });
  await page.play(35);
  expect(page.detail()).toContain('First resume broker 2, so that the shutdown can finish.');
  // With ZooKeeper, its ControlledShutdown request first has to time out.
  await page.play(45, { type: 'resumeProcess', machine: 'b2' });
  expect(page.detail()).toContain('To accept them again, restart broker 2.');
});

test.each(['kraft', 'zookeeper'] as const)('the suggestions after acks=1 really lose a record (%s)', async (mode) => {
  const page = await visit('replicas', 'default', mode);
  await page.play(5, setAcks(client, '1'));
  page.press('Next: cut the followers’ links');
  await page.play(4);
  page.press('Kill the leader now');
  expect(await page.play(12)).toContainEqual(expect.stringMatching(/^orders-0 lost \d+ acknowledged records/));
});

test('after a controller election, the suggestion is to restart the old controller', async () => {
  const page = await visit('replicas');
  expect(await page.play(12, kill('c102'))).toEqual([
    'You killed controller 102, the active controller.',
    expect.stringMatching(/^Controller 10[13] is now the active controller/),
  ]);
  expect(page.buttons()[0]).toBe('Next: restart controller 102');
});

test('killing the ZooKeeper-mode controller is narrated as the race for its znode', async () => {
  const page = await visit('replicas', 'default', 'zookeeper');
  expect(await page.play(3, kill('b3'))).toEqual(['You killed broker 3, the controller.']);
  expect(page.detail()).toContain('deletes the znode /controller');
  expect((await page.play(12)).at(-1)).toMatch(/^Broker [12] is now the controller/);
  expect(page.detail()).toContain('orders-0 is under-replicated');
});

test('an addition ends in its own outcome, and not in an earlier headline', async () => {
  const page = await visit('replicas');
  await page.play(3, { type: 'createTopic', topic: 'payments' });
  expect(await page.play(15, { type: 'addBroker', brokerId: 4 })).toEqual([
    'Broker 4 was added.',
    'Broker 4 has joined, without any replicas.',
  ]);
});

test('a request says why it waits while no broker is running', async () => {
  const page = await visit('replicas');
  await page.play(1, kill('b1'), kill('b2'), kill('b3'));
  expect(await page.play(10, { type: 'createTopic', topic: 'payments' })).toEqual(['Topic payments was requested.']);
  expect(page.detail()).toMatch(/^orders-0 is unavailable. No broker is running/);
});

test('a producer that stays isolated keeps the headline', async () => {
  const page = await visit('replicas');
  const cuts = ['b1', 'b2', 'b3'].map((to): Command => ({ type: 'cutLink', from: client, to }));
  expect((await page.play(26, ...cuts)).at(-1)).toBe('producer-1 cannot write to orders-0.');
});

test('with ZooKeeper, a config change waits for a broker and not for the controller', async () => {
  const page = await visit('replicas', 'default', 'zookeeper');
  await page.play(0.2, { type: 'alterConfig', topic: 'orders', set: { 'min.insync.replicas': '3' } });
  expect(page.detail()).toContain('waits for a broker to write the change');
});

test('an election that a delayed link prevents says which delay to remove', async () => {
  const page = await visit('replicas');
  await page.play(3, { type: 'slowLink', from: 'c101', to: 'c103', latencyMs: 3000 });
  await page.play(20, kill('c102'));
  expect(page.detail()).toMatch(/To restore the quorum, .*(remove the network delay|restart controller 102)/);
});

test('the advice leaves a delay between two standby controllers alone', async () => {
  const page = await visit('replicas');
  await page.play(3, { type: 'slowLink', from: 'c101', to: 'c103', latencyMs: 1000 });
  await page.play(20, kill('b2'), kill('b3'));
  expect(page.detail()).toMatch(/To accept them again, restart broker \d\.$/);
});
