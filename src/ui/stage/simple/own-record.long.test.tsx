// @vitest-environment dom
import { expect, onTestFinished, test } from 'vitest';
import type { Command } from '../../../engine/world/command.ts';
import { bootedRun } from '../../../testing/learners/clusters.ts';
import { LearnerPage } from '../../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../../testing/learners/learner-session.ts';
import { setAcks } from '../../messages/producer-commands.ts';

const client = 'producer-1';
const HELLO: Command = { type: 'produce', client, topic: 'orders', partition: 0, key: null, value: 'hello' };
const KILL_LEADER: Command = { type: 'killProcess', machine: 'b1' };
const CUT_FOLLOWERS = ['b2', 'b3'].map((to): Command => ({ type: 'cutLink', from: 'b1', to }));

/** Opens Replicas while sample records flow. */
async function open(acks?: '0' | '1') {
  const page = new LearnerPage(new LearnerSession(bootedRun('default', 'kraft').shown));
  onTestFinished(() => page.close());
  const texts = (selector: string): string[] =>
    Array.from(page.container.querySelectorAll(selector), ({ textContent }) => textContent);
  const narration = new Set<string>();
  const play = async (ms: number, ...commands: Command[]): Promise<void> => {
    for (const command of commands) expect(await page.session.api.send(command)).toMatchObject({ ok: true });
    page.session.advance(ms);
    await page.draw(ms);
    narration.add(texts('.narrator-line').join());
  };
  const until = async (selector: string, text: string | RegExp, stepMs = 1000): Promise<void> => {
    for (let step = 0; step < 60 && texts(selector).join().match(text) === null; step++) await play(stepMs);
    expect(texts(selector).join()).toMatch(text);
  };
  await play(acks === undefined ? 0 : 6000, ...(acks === undefined ? [] : [setAcks(client, acks)]));
  return { texts, play, until, narration };
}

test('a record that is lost with acks=0 is reported at once and after the failover, and its card waits for nothing', async () => {
  const { texts, play, until, narration } = await open('0');
  await play(100, HELLO);
  await play(0, KILL_LEADER);
  const lost = 'Your record was lost, and the producer does not know.';
  await until('.narrator h1', lost, 200);
  await until('.narrator h1', 'new leader');
  await until('.narrator h1', lost);
  expect([...narration].join()).not.toContain('No acknowledged record was lost');
  await play(30_000, { type: 'start', machine: 'b1' });
  expect(texts('.message-fate')).toEqual([lost]);
  expect(texts('.message-trace li:not(.done, .skipped, .mine)')).toEqual([]);
});

test('a record that only the killed leader had is reported as lost after its acknowledgment', async () => {
  const { texts, play, until } = await open('1');
  await play(2000, ...CUT_FOLLOWERS, HELLO);
  await play(0, KILL_LEADER);
  await until(
    '.narrator-line',
    /lost after its acknowledgment.*Broker 1 appended it, but broker 2 took over without it/,
  );
  expect(texts('.message-trace .done span')).toEqual(['Sent', 'Appended by leader', 'Acknowledged']);
});

test('a record that survives a kill just after its append with acks=1 is said to have been sent to a follower', async () => {
  const { texts, play, until } = await open('1');
  // Without samples, the followers' Fetch requests are waiting when the record arrives.
  await play(3000, { type: 'alterProducer', client, workload: { recordsPerSecond: 0 } });
  await play(0, HELLO);
  await until('[data-host=b1] .record.mine', 'hello', 50);
  await play(0, KILL_LEADER);
  await until('.narrator-line', /Your record survived.*broker 2 had already been sent it/);
  expect(texts('.message-fate')).toEqual(['Your record survived the change of leader.']);
});

test('a record stays in every tank while samples flow, and a killed broker keeps its last records', async () => {
  const { texts, play, until } = await open();
  await play(40_000, HELLO);
  expect(texts('.pinned-record .record.mine')).toHaveLength(3);
  const last = texts('[data-host=b1] .record:not(.mine)').slice(-2);
  await play(30_000, KILL_LEADER);
  expect(texts('.pinned-record .record.mine')).toHaveLength(3);
  expect(texts('[data-host=b1] .record:not(.mine)').slice(-2)).toEqual(last);
  expect(texts('.behind-row')).toEqual([expect.stringMatching(/^\d\d behind$/)]);
  expect(texts('.message-fate')).toEqual(['Your record survived the change of leader.']);
  await play(0, { type: 'start', machine: 'b1' });
  await until('.isr-tab', '3 of 3');
  expect(texts('.behind-row')).toEqual([]);
});

test('a record among many uncommitted ones is shown in their folded row', async () => {
  const { texts, play } = await open('1');
  await play(3000, ...CUT_FOLLOWERS);
  await play(4000, HELLO);
  expect(texts('[data-host=b1] .folded-message')).toEqual([expect.stringMatching(/hello.*\+\d+$/)]);
});
