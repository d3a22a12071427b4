// @vitest-environment dom
import { expect, onTestFinished, test } from 'vitest';
import type { Command } from '../../../engine/world/command.ts';
import type { ClusterMode } from '../../../engine/world/scenario.ts';
import { bootedRun, type ClusterName } from '../../../testing/learners/clusters.ts';
import { LearnerPage } from '../../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../../testing/learners/learner-session.ts';
import { setIdempotence } from '../../messages/producer-commands.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { Stage } from '../frame/Stage.tsx';
import { SimpleStage } from './SimpleStage.tsx';

const client = 'producer-1';
const HELLO: Command = { type: 'produce', client, topic: 'orders', partition: 0, key: null, value: 'hello' };
const kill = (machine: string): Command => ({ type: 'killProcess', machine });
const linksOfBroker1 = (type: 'cutLink' | 'healLink'): Command[] =>
  ['b2', 'b3'].map((to) => ({ type, from: 'b1', to }));

/** Opens the Replicas view of a cluster whose producer sends only what the test tells it to. */
async function open(mode: ClusterMode = 'kraft', cluster: ClusterName = 'default', stage = <Stage />) {
  const page = new LearnerPage(new LearnerSession(bootedRun(cluster, mode).shown), stage);
  onTestFinished(() => page.close());
  const texts = (selector: string): string[] =>
    Array.from(page.container.querySelectorAll(selector), (one) => one.textContent);
  const send = async (...commands: Command[]): Promise<void> => {
    for (const command of commands) expect(await page.session.api.send(command)).toMatchObject({ ok: true });
  };
  const play = async (ms: number): Promise<void> => {
    page.session.advance(ms);
    await page.draw(ms);
  };
  /** Plays until an element shows a text. The steps are shorter than a trip through the network. */
  const until = async (selector: string, text: string | RegExp, stepMs = 100): Promise<void> => {
    const isShown = (): boolean => texts(selector).join().match(text) !== null;
    for (let step = 0; step < 300 && !isShown(); step++) await play(stepMs);
    expect(texts(selector).join()).toMatch(text);
  };
  await send({ type: 'alterProducer', client, workload: { recordsPerSecond: 0 } });
  await play(5000);
  await play(0);
  const showDetails = (): void => setUiState(page.playground.store, { showsDetails: true });
  return { showDetails, texts, send, play, until, offset: Number(texts('.post .number')[0]) };
}

test("a follower's post moves with its next Fetch, and the high watermark follows the slowest", async () => {
  const { texts, send, until, offset } = await open();
  await send({ type: 'cutLink', from: 'b1', to: 'b3' }, HELLO);
  await until('[data-host=b2] .record.mine', 'hello');
  expect(texts('.post .number').map(Number)).toEqual([offset + 1, offset, offset]);
  expect(texts('.needs')).toEqual(['needs brokers 2, 3']);
  await until('.needs', 'needs broker 3');
  expect(texts('.post .number').map(Number)).toEqual([offset + 1, offset + 1, offset]);
  expect(texts('g.watermark').join()).toContain(`offset ${offset}`);
  await send({ type: 'healLink', from: 'b1', to: 'b3' });
  await until('g.watermark', `offset ${offset + 1}`);
  expect(texts('.message-trace .done span')).toEqual(['Sent', 'Appended by leader', 'Replicated', 'Committed']);
  await until('.message-trace .done', 'Acknowledged');
});

test.each([
  ['kraft', 'elected broker 2'],
  ['zookeeper', 'stores leader 2, ISR [2, 3]'],
] as const)(
  'in %s mode, the crown and the ISR change only when the broker learns the decision',
  async (mode, decision) => {
    const { texts, send, until } = await open(mode);
    await send(kill('b1'));
    await until('[data-session=b1]', /Session expires in \d+ s/);
    await until('.down-leader-note', 'It stays the leader');
    await until('.decision', /./);
    expect(texts('.decision')).toEqual([decision]);
    expect(texts('[data-session=b1]').join()).toContain('Session expired');
    expect(texts('.role-chip')).toEqual(['Offline', 'Elected', 'Follower']);
    expect(texts('.isr-tab').join()).toContain('3 of 3');
    await until('[data-host=b2] .role-chip', 'Leader');
    expect(texts('.isr-tab').join()).toContain('2 of 3');
    expect(texts('[data-host=b2] .waiting-caption')).toHaveLength(1);
  },
);

test('a message that only the killed leader had is sent again, and its first try is truncated', async () => {
  const { texts, send, until, offset } = await open();
  await send(...linksOfBroker1('cutLink'), HELLO);
  await until('[data-host=b1] .record.mine', 'yours');
  await send(kill('b1'));
  await until('[data-host=b1] .record.mine', 'first try');
  await until('[data-host=b2] .role-chip', 'Leader', 200);
  expect(texts('.message-trace .done span')).toEqual(['Sent']);
  await until('[data-host=b3] .record.mine', 'resent');
  expect(texts('.message-trace .done span')[0]).toBe('Sent again');
  await send(...linksOfBroker1('healLink'), { type: 'start', machine: 'b1' });
  await until('[data-host=b1] .role', 'Follower');
  expect(texts('[data-state=diverged] .record.mine:has(> rect[fill=transparent])').join()).toContain('first try');
  await until('.story-message.travelling', new RegExp(`Fetch offset ${offset + 1}(?!, last epoch)`));
  await until('.struck-row', `${offset}hello`);
  await until('[data-host=b1] .record.mine', 'resent');
  expect(texts('.struck-row')).toEqual([]);
});

test('truncated records whose values are unknown are drawn as one range', async () => {
  const { texts, send, until, offset } = await open();
  const setRate = (recordsPerSecond: number): Command => ({
    type: 'alterProducer',
    client,
    workload: { recordsPerSecond },
  });
  await send(...linksOfBroker1('cutLink'), setRate(1));
  await until('[data-host=b1] [data-state=dry] .record', String(offset));
  await send(kill('b1'), setRate(0));
  await until('[data-host=b2] .role-chip', 'Leader', 200);
  await send(...linksOfBroker1('healLink'), { type: 'start', machine: 'b1' });
  await until('.removed-row', `${offset} truncated`);
  expect(texts('.struck-row')).toEqual([]);
});

test('a duplicate has both of its offsets in the trace, and the producer says that idempotence is off', async () => {
  const { texts, send, play, until, offset } = await open();
  expect(texts('.idempotence-off')).toEqual([]);
  await send(setIdempotence(client, false), {
    type: 'injectFault',
    api: 'Produce',
    action: 'dropResponse',
    clientId: client,
  });
  await play(3000);
  await send(HELLO);
  await until('.message-fate', 'stored twice', 500);
  expect(texts('.message-trace .values code')).toEqual([`${offset}, ${offset + 1}`]);
  expect(texts('.idempotence-off')).toHaveLength(1);
});

test('the high watermark says that it cannot rise below min ISR', async () => {
  const { texts, send, until } = await open();
  expect(texts('.watermark .held')).toEqual([]);
  await send(kill('b2'), kill('b3'));
  await until('.watermark .held', 'min ISR is 2', 500);
});

test('a power cut names the records that it took from the page cache', async () => {
  const { texts, send, until, offset } = await open();
  await send(HELLO);
  await until('.message-trace .done', 'Committed');
  await send({ type: 'powerOff', machine: 'b1' });
  await until('[data-host=b1] .removed-row', `${offset} lost`);
  expect(texts('[data-host=b1] .record.mine')).toEqual([]);
});

test('a producer that has lost power says so, and has no send box', async () => {
  const { texts, send, until } = await open('kraft', 'threeZones');
  await send({ type: 'powerOff', machine: client });
  await until('.simple-client.producer', 'powered off');
  expect(texts('.send-box')).toEqual([]);
});

test('an isolated follower that leads another partition is not called a zombie', async () => {
  const { texts, send, until } = await open('kraft', 'spareBroker');
  await send(...['b1', 'b3', 'c101', 'c102', 'c103'].map((to): Command => ({ type: 'cutLink', from: 'b2', to })));
  await until('[data-session=b2]', /fenced/i, 500);
  expect(texts('[data-host=b2] .role').join()).toContain('links cut');
});

test("with Details, a follower's water and HW stay behind until a Fetch response brings the leader's", async () => {
  const { texts, send, until, offset, showDetails } = await open();
  expect(texts('.replica-details')).toEqual([]);
  showDetails();
  await send(HELLO);
  await until('[data-host=b1] .own-hw', `HW ${offset + 1}`);
  expect(texts('[data-host=b2] .replica-details').join()).toMatch(RegExp(`HW ${offset} LEO +${offset + 1}`));
  expect(texts('[data-state=wet] .record.mine')).toHaveLength(1);
  await until('.own-hw', [1, 2, 3].map(() => `HW ${offset + 1}`).join());
  expect(texts('[data-state=wet] .record.mine')).toHaveLength(3);
});

test.each(['kraft', 'zookeeper'] as const)(
  'in %s mode, Details numbers the leader epochs of each log',
  async (mode) => {
    const { texts, send, until, offset, showDetails } = await open(mode);
    showDetails();
    await send(kill('b1'));
    await until('[data-host=b2] .role', 'leader epoch 1', 200);
    expect(texts('.epochs').map((text) => text.match(/\d+ from \d+/g)?.at(-1))).toEqual([
      '0 from 0',
      `1 from ${offset}`,
      '0 from 0',
    ]);
    expect(texts('.controllers-view, .strip-head').join()).toMatch(/(broker|leader) 2/);
  },
);

test('Details marks the metadata offset of a broker that cannot fetch the metadata log', async () => {
  const { texts, send, until, showDetails } = await open();
  showDetails();
  await send(...['c101', 'c102', 'c103'].map((to): Command => ({ type: 'cutLink', from: 'b3', to })));
  await until('[data-session=b3] .metadata-offset.stale', /Metadata offset \d+/, 500);
  expect(texts('.metadata-offset.stale')).toHaveLength(1);
  expect(texts('.metadata-offset')).toHaveLength(3);
});

test('a small embed has its clients as menus, and omits Details and the posts', async () => {
  const { texts, play, showDetails } = await open(
    'kraft',
    'default',
    <SimpleStage size={{ width: 600, height: 330 }} isEmbedded />,
  );
  showDetails();
  await play(0);
  expect(texts('.client-menus button')).toEqual(['producer-1', 'consumer-1']);
  expect(texts('.simple-broker h2')).toHaveLength(3);
  expect(texts('.replica-details, .posts, .simple-client')).toEqual([]);
});

test('a broker without power does not claim that all of its records were flushed', async () => {
  const { showDetails, texts, send, until } = await open();
  showDetails();
  await send({ type: 'powerOff', machine: 'b2' });
  await until('[data-host=b2] .replica-details', 'page cache erased');
  expect(texts('[data-host=b2] .replica-details').join()).not.toContain('flushed');
});
