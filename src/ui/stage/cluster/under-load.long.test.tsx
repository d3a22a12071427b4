// @vitest-environment dom
import { flushSync } from 'react-dom';
import { expect, test } from 'vitest';
import { setUiState } from '../../../app/store/playground-store.ts';
import type { ClusterMode } from '../../../engine/world/scenario.ts';
import { smallConsumer, smallProducer } from '../../../scenario/format/small-machines.ts';
import { dragSlider } from '../../../testing/learners/load-actions.ts';
import { EmbedPage } from '../../app/EmbedPage.tsx';
import { GifScene } from '../../gif/GifScene.tsx';
import { Narrator } from '../../narrator/Narrator.tsx';
import { WhyPanel } from '../../panels/why/WhyPanel.tsx';
import { openCluster } from './cluster-page.test-support.ts';
import { Stage } from '../frame/Stage.tsx';
import { loadSteps } from '../load/load-steps.ts';

const HEADLINE = '.narrator h1';
const DETAIL = '.narrator-line > p';

async function openUnderLoad(mode: ClusterMode = 'kraft', width = 1366) {
  const views = (
    <>
      <Narrator />
      <Stage />
      <WhyPanel />
    </>
  );
  const page = await openCluster(mode, 'underLoad', views, width);
  const says = async (expected: string | RegExp): Promise<string> => {
    await page.until(HEADLINE, expected, 1000);
    return page.text(HEADLINE);
  };
  return {
    ...page,
    says,
    outlined: () => page.all('[data-gauge].bad').map(({ dataset }) => dataset['gauge']),
    setLoad: async (rate: number) => {
      dragSlider(page.find('.load-slider input') as HTMLInputElement, [1, loadSteps(100_000, 1000).indexOf(rate)]);
      await page.play(100);
    },
    /** Asks Why?, and makes a change that it offers. */
    follow: async (text: string | RegExp) => {
      await page.click('.why-button');
      const offered = page.all('.remedies button');
      expect(offered.map((one) => one.textContent)).toContainEqual(expect.stringMatching(text));
      offered.find((one) => one.textContent.match(text) !== null)?.click();
      await page.play(100);
    },
  };
}

const numbersIn = (text: string): number[] => (text.split(': ')[1]?.match(/\d+(\.\d+)?/g) ?? []).map(Number);

test.each(['kraft', 'zookeeper'] as const)(
  'with %s, the page’s own advice leads past three bottlenecks',
  async (mode) => {
    const page = await openUnderLoad(mode);
    expect(page.text(HEADLINE)).toBe('No bottleneck: the cluster keeps up with 3 records per second.');
    expect(page.text(DETAIL)).toMatch(/^These machines are small on purpose\..*Raise the load/);
    expect(page.outlined()).toEqual([]);

    await page.setLoad(60);
    expect(page.store.getState().time.userCommands.length, 'the slider counts on release').toBeLessThanOrEqual(1);
    const [count = 0, ms = 0, percent = 0] = numbersIn(await page.says('The bottleneck is'));
    expect(page.text(HEADLINE)).toContain('broker 1’s request threads');
    expect(Math.abs((count * ms) / 10 - percent)).toBeLessThan(4);
    expect(page.text(DETAIL)).toContain('each record costs one Produce and about 3 Fetch requests');
    expect(page.outlined()).toEqual(['b1 requestThreads']);

    await page.follow('Use batch.size=16384');
    const [copies = 0, each = 0, capacity] = numbersIn(await page.says('broker 1’s network out'));
    expect([copies, capacity]).toEqual([3, 100]);
    expect(Math.abs(copies * each - Number.parseFloat(page.text('[data-gauge="b1 networkOut"]')))).toBeLessThan(5);
    expect(page.outlined()).toEqual(['b1 networkOut']);
    expect(page.text('.grid-client')).toContain('Buffer full: send() waits');

    await page.follow('Use 3 partitions');
    await page.says('No bottleneck: the cluster keeps up with 60');
    expect(page.outlined()).toEqual([]);

    await page.setLoad(140);
    await page.says(/The bottleneck is .*network/);
    await page.follow('Compress with lz4');
    await page.says('No bottleneck: the cluster keeps up with 140');

    await page.send({ type: 'alterProducer', client: 'producer-1', configs: { 'compression.type': 'gzip' } });
    expect(await page.says('The bottleneck is')).toContain('producer-1’s CPU');
    expect(page.outlined()).toEqual(['producer-1 producerCpu']);
    await page.follow('Compress with lz4');
  },
);

test('a GIF has the narrator’s headline under load, and in a close-up', async () => {
  const page = await openCluster('kraft', 'underLoad', <GifScene view="stage" captions={[]} />);
  await page.send({ type: 'alterProducer', client: 'producer-1', workload: { recordsPerSecond: 60 } });
  await page.until('.gif-narrator [role=status]', 'The bottleneck is', 1000);
  expect(page.text('.gif-narrator [role=status]')).toContain('broker 1’s request threads');
  setUiState(page.store, { level: 'producer' });
  await page.until('.gif-narrator [role=status]', 'send() keeps waiting for free buffer memory.', 1000);
});

test('an embed under load says when it plays slower', async () => {
  const page = await openCluster('kraft', 'underLoad', <EmbedPage controls="minimal" />, 600);
  expect(page.text('.slow-note')).toBe('');
  flushSync(() => page.store.setState(({ status }) => ({ status: status && { ...status, reachedSpeed: 0.5 } })));
  expect(page.text('.slow-note')).toMatch(/^(This computer cannot keep up|You chose 1×)/);
});

test('a replaying group reads from the disk, and its quota shows without red', async () => {
  const page = await openUnderLoad();
  await page.send({
    type: 'alterProducer',
    client: 'producer-1',
    configs: { 'batch.size': '16384', 'buffer.memory': '131072' },
    workload: { recordsPerSecond: 25 },
  });
  await page.play(60_000);
  await page.send({ type: 'addConsumer', name: 'audit', config: smallConsumer('audit') });
  await page.until('.grid-client', 'From disk', 1000);
  await page.says('The bottleneck is');
  await page.send({ type: 'alterClientQuotas', clientId: 'audit', consumerByteRate: 2000 });
  await page.says('No bottleneck: a quota holds audit to 2 kB/s on each broker.');
  expect(page.text('.grid-client')).toContain('Throttled');
  expect([page.outlined(), page.all('.named-fault')]).toEqual([[], []]);
  await page.follow('Remove audit’s quota');
  expect(page.lastCommand()).toEqual({ type: 'alterClientQuotas', clientId: 'audit', consumerByteRate: null });
});

test('a buffer that is too small for its partitions is named, and the advice to add partitions raises it', async () => {
  const page = await openUnderLoad();
  const configs = { 'batch.size': '16384', 'buffer.memory': '65536', 'compression.type': 'lz4' };
  await page.send({ type: 'alterProducer', client: 'producer-1', configs, workload: { recordsPerSecond: 150 } });
  await page.says('The bottleneck is');
  await page.follow('Use 3 partitions');
  await page.play(6000);
  expect(page.store.getState().view.load?.senders[0]?.configs.bufferBytes).toBe(9 * 16_384);
  await page.send({ type: 'alterProducer', client: 'producer-1', configs });
  await page.says('The bottleneck is producer-1’s buffer: it has room for only 4 batches, for 3 partitions.');
  await page.follow('Raise buffer.memory');
  await page.says('No bottleneck');
});

test('a move to a new broker that the load starves ends after the advice to lower the load', async () => {
  const page = await openUnderLoad();
  const configs = { 'batch.size': '16384', 'buffer.memory': '147456' };
  await page.send({ type: 'alterProducer', client: 'producer-1', configs, workload: { recordsPerSecond: 100 } });
  await page.says('The bottleneck is');
  await page.follow('Use 3 partitions');
  await page.play(20_000);
  await page.follow('Compress with lz4');
  await page.setLoad(300);
  await page.play(10_000);
  await page.follow('Add a broker');
  await page.play(15_000);
  await page.follow('Use 4 partitions');
  await page.play(15_000);
  await page.follow('Spread the replicas evenly');
  await page.play(10_000);
  const isMoving = () => page.store.getState().view.partitions.some(({ adding }) => adding.length > 0);
  expect(isMoving()).toBe(true);
  await page.follow(/^Lower the load to \d+ until the move ends$/);
  await page.says('No bottleneck');
  expect([isMoving(), page.text(DETAIL)]).toEqual([true, expect.stringMatching(/Replicas are still moving\.$/)]);
  for (let second = 0; second < 120 && isMoving(); second += 5) await page.play(5000);
  expect(isMoving()).toBe(false);
  await page.until(DETAIL, 'Raise the load', 1000);
});

test('with acks=0, records are called sent, and with two producers the narrator says whose they are', async () => {
  const page = await openUnderLoad();
  const configs = { acks: '0', 'enable.idempotence': 'false' };
  await page.send(
    { type: 'alterProducer', client: 'producer-1', configs, workload: { recordsPerSecond: 200 } },
    { type: 'addProducer', name: 'producer-2', config: smallProducer(3, configs) },
  );
  await page.until(DETAIL, /Only [\d.]+ of producer-1’s 200 records per second are sent/, 1000);
  expect(page.text('.load-charts')).not.toMatch(/acknowledg/i);
});

test('a failover is narrated before the bottleneck, and the dead broker’s session replaces its gauges', async () => {
  const page = await openUnderLoad();
  await page.setLoad(60);
  await page.says('The bottleneck is');
  await page.send({ type: 'killProcess', machine: 'b1' });
  await page.play(4000);
  expect(page.text(HEADLINE)).not.toMatch(/bottleneck|stalled/);
  expect([page.all('[data-gauge^="b1 "]'), page.outlined()]).toEqual([[], []]);
  await page.until('[data-session="b1"]', 'Fenced', 1000);
  await page.says(/The bottleneck is/);
  expect(page.text(HEADLINE)).not.toContain('broker 1');
});

test('the gauges are one Tab stop, and one of them says what its resource is busy with', async () => {
  const page = await openUnderLoad();
  document.body.append(page.find('.cluster-stage').closest('div:not([class])') ?? '');
  expect(page.all('.gauge[tabindex="0"]')).toHaveLength(1);
  page.find('.gauge[tabindex="0"]').focus();
  for (const key of ['ArrowRight', 'ArrowDown', 'ArrowLeft']) {
    document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    await page.play(0);
  }
  expect(document.activeElement?.getAttribute('aria-label')).toMatch(/^Broker 1, Network out, \d+ kB\/s$/);
  await page.click('[data-gauge="b1 networkOut"]');
  expect(document.querySelector('.load-details')?.textContent).toMatch(
    /To 2 followers.*To billing.*ReplicationBytesOutPerSec/,
  );
});

test('on a phone, each broker shows its busiest gauge by name', async () => {
  const page = await openUnderLoad('kraft', 390);
  expect(page.all('.gauge')).toHaveLength(3);
  expect(page.text('[data-gauge^="b1 "]')).toMatch(/^Threads\d+%$/);
  expect(page.all('.load-slider input')).toHaveLength(1);
});

test('on a phone, each broker shows the gauge that a lesson is about', async () => {
  const page = await openUnderLoad('kraft', 390);
  setUiState(page.store, { subjects: [{ kind: 'gauge', name: 'disk' }] });
  await page.play(0);
  expect(page.all('.gauge[data-subject]').map(({ dataset }) => dataset['gauge'])).toEqual([
    'b1 disk',
    'b2 disk',
    'b3 disk',
  ]);
});

test('twelve partitions fold into counts, whose menu selects another row', async () => {
  const page = await openUnderLoad();
  const newReplicas = Array.from({ length: 11 }, (_, p) => [1, 2, 3].map((i) => ((p + i) % 3) + 1));
  await page.send({ type: 'createPartitions', topic: 'orders', totalCount: 12, newReplicas });
  await page.until('.other-rows', 'All in sync');
  expect(page.all('.partition-row')).toHaveLength(1);
  expect(
    page
      .all('.replica-counts')
      .map((one) => one.title)
      .toSorted()[1],
  ).toBe('broker 2, 4 leaders, 7 in-sync followers');
  await page.click('.other-rows-menu');
  [...document.querySelectorAll<HTMLElement>('[role="menuitem"]')]
    .find((one) => one.textContent === 'orders-7')
    ?.click();
  await page.play(0);
  expect(page.find('.partition-row').dataset['line']).toBe('orders-7');
});
