// @vitest-environment dom
import { expect, onTestFinished, test } from 'vitest';
import { showLevel } from '../../../app/store/levels.ts';
import { required } from '../../../engine/kernel/assert.ts';
import type { Command } from '../../../engine/world/command.ts';
import type { Level } from '../../../scenario/links/view-state.ts';
import { bootedRun } from '../../../testing/learners/clusters.ts';
import { DiskOracle, type DumpedBatch } from '../../../testing/learners/disk-oracle.ts';
import { LearnerPage } from '../../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../../testing/learners/learner-session.ts';
import { Oracle } from '../../../testing/learners/oracle.ts';

const client = 'producer-1';
const HELLO = { type: 'produce', client, topic: 'orders', partition: 0, key: null, value: 'hello' } as const;
const LINGER: Command = {
  type: 'alterProducer',
  client,
  configs: { 'linger.ms': '1500' },
  workload: { recordsPerSecond: 2 },
};

function open(width = 1366) {
  const page = new LearnerPage(new LearnerSession(bootedRun('default', 'kraft').shown), undefined, width);
  onTestFinished(() => page.close());
  const { store } = page.playground;
  const texts = (selector: string): string[] =>
    Array.from(page.container.querySelectorAll(selector), ({ textContent }) => textContent);
  const play = async (ms: number, ...commands: Command[]): Promise<void> => {
    for (const command of commands) expect(await page.session.api.send(command)).toMatchObject({ ok: true });
    page.session.advance(ms);
    await page.draw(ms);
  };
  /** Sends the user's message, and returns its batch as kafka-dump-log prints it once the leader has appended it. */
  const send = async (): Promise<DumpedBatch> => {
    await play(0, HELLO);
    const offsetOf = (): number | undefined => store.getState().stageStory?.record?.offsets[0];
    for (let step = 0; step < 40 && offsetOf() === undefined; step++) await play(200);
    const offset = required(offsetOf(), 'the offset of the message');
    const { batches } = new DiskOracle(new Oracle(page.session.shown.world(), []), 'orders-0', 1);
    return required(
      batches.find(({ first, last }) => first <= offset && offset <= last),
      'its batch',
    );
  };
  const show = async (level: Level): Promise<void> => {
    showLevel(store, { level });
    await play(0);
    await play(0);
  };
  return { texts, play, send, show };
}

test('records that travel alone have no outline, and the user’s is called theirs', async () => {
  const { texts, play, send } = open();
  await play(0, { type: 'alterProducer', client, workload: { recordsPerSecond: 0 } });
  await play(3000);
  await send();
  expect(texts('.batch-outline')).toEqual([]);
  expect(texts('[data-host=b1] .record.mine').join()).toContain('yours');
});

test('the size of its batch does not shorten the user’s message', async () => {
  const { texts, play } = open();
  await play(0, LINGER);
  await play(12_000);
  await play(0, { ...HELLO, value: 'hello, everybody' });
  await play(4000);
  expect(texts('.batch-outline.followed')).toHaveLength(3);
  expect(texts('.record.mine').filter((text) => text.includes('…batch of'))).toEqual([]);
});

test('each log outlines the batches of a producer that lingers', async () => {
  const { texts, play } = open();
  await play(0, LINGER);
  await play(15_000);
  for (const host of ['b1', 'b2', 'b3']) expect(texts(`[data-host=${host}] .batch-outline`)).not.toEqual([]);
});

test('the followed record is in the same batch in Producer, in each log of Replicas and in Disk', async () => {
  const { texts, play, send, show } = open();
  await play(0, LINGER);
  await play(12_000);
  await show('producer');
  const { first, last } = await send();
  const label = `batch of ${last - first + 1}`;
  expect(texts('.produce-request .mine')).toEqual([expect.stringContaining(`hello${label}`)]);
  await show('replicas');
  expect(last).toBeGreaterThan(first);
  expect(texts('.record.mine')).toEqual([expect.stringContaining(label)]);
  await play(1500);
  expect(texts('.batch-outline.followed')).toHaveLength(3);
  expect(texts('.record.mine').filter((text) => text.endsWith(label))).toHaveLength(3);
  await show('disk');
  expect(texts('.batch-tile.followed[data-place=cache]')).toEqual([`${first}–${last}${label}`]);
});

test('Disk keeps the followed record’s batch in view while newer batches and segments arrive', async () => {
  const { texts, play, send, show } = open(390);
  await play(0, { type: 'alterConfig', topic: 'orders', set: { 'internal.segment.bytes': '1500' } }, LINGER);
  await play(12_000);
  const { first, last } = await send();
  await play(25_000);
  await show('disk');
  expect(texts('.batch-tile.followed[data-place=cache] .batch-offsets')).toEqual([`${first}–${last}`]);
  expect(texts('.disk-segment')).toEqual([expect.stringContaining('Closed')]);
});
