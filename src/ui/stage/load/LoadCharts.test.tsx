// @vitest-environment happy-dom
import { expect, onTestFinished, test, vi } from 'vitest';
import { setUiState } from '../../../app/store/playground-store.ts';
import { required } from '../../../engine/kernel/assert.ts';
import type { InstantUs } from '../../../engine/kernel/units.ts';
import type { ActionCommand } from '../../../projection/issued-commands.ts';
import type { LoadView } from '../../../projection/load-view.ts';
import { bootedRun } from '../../../testing/learners/clusters.ts';
import { LearnerPage } from '../../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../../testing/learners/learner-session.ts';
import { LoadMarkers } from '../../timeline/LoadMarkers.tsx';
import { LoadCharts } from './LoadCharts.tsx';

const instantUs = (us: number) => us as InstantUs;
const change = (second: number, command: ActionCommand) => ({
  atUs: instantUs(second * 1_000_000),
  commandIds: [second],
  commands: [command],
});
const producer = { type: 'alterProducer', client: 'producer-1' } as const;

const LOAD: LoadView = {
  atUs: instantUs(60_000_000),
  brokers: [],
  producers: [],
  consumers: [],
  links: [],
  bottleneck: null,
  isSteady: true,
  steadyFigures: null,
  senders: [],
  acknowledgment: { batchMs: 1260, networkMs: 17, queueMs: 175, appendMs: 10, followersMs: 38 },
  points: Array.from({ length: 60 }, (_, i) => ({
    atUs: instantUs((i + 1) * 1_000_000),
    offeredPerSecond: 60,
    acknowledgedPerSecond: i,
    latencyMs: i < 5 ? null : 1500,
  })),
  changes: [
    change(10, { ...producer, workload: { recordsPerSecond: 60 } }),
    change(30, { ...producer, configs: { 'compression.type': 'lz4' } }),
    change(50, { type: 'killProcess', machine: 'b1' }),
    change(58, { ...producer, configs: { 'batch.size': '16384' } }),
    change(58.5, { type: 'createPartitions', topic: 'orders', totalCount: 3 }),
  ],
};

async function open(form: Parameters<typeof LoadCharts>[0]['form'], load = LOAD) {
  const page = new LearnerPage(
    new LearnerSession(bootedRun('default', 'kraft').shown),
    <>
      <LoadCharts form={form} />
      <svg>
        <LoadMarkers window={{ fromUs: 0, toUs: 60_000_000 }} x0={0} x1={6000} />
      </svg>
    </>,
  );
  onTestFinished(() => page.close());
  await page.draw(20);
  const { store, session } = page.playground;
  store.setState(({ view }) => ({ view: { ...view, load } }));
  const texts = (selector: string) => Array.from(page.container.querySelectorAll(selector), (one) => one.textContent);
  const settle = () => page.draw(0);
  await settle();
  const press = async (key: string): Promise<void> => {
    const chart = required(page.container.querySelector('[role=slider]'), 'a chart');
    chart.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    await settle();
  };
  return { store, session, texts, press, settle };
}

test('the charts show the latest figures, and the parts of the median acknowledgment', async () => {
  const { texts } = await open('wide');
  expect(texts('figcaption').map((text) => text.replaceAll(/\s+/g, ' '))).toEqual([
    'Records per second 60 offered 59 acknowledged',
    'Latency last 60 s 1.5 s median',
    'Where one acknowledgment’s 1.5 s went',
  ]);
  expect(texts('dl > div')[0]).toBe('In a batch, unsent1,260 ms');
});

test('of two labels that would overlap, the chart shows the later one until the user points at the other', async () => {
  const changes = [0, 1, 2, 3].map((i) => change(55.5 + i, { ...producer, configs: { 'linger.ms': `100${i}` } }));
  const { texts, press } = await open('wide', { ...LOAD, changes });
  expect(texts('.chart-marks text')).toContain('linger.ms 1003');
  expect(texts('.chart-marks text')).not.toContain('linger.ms 1002');
  await press('ArrowLeft');
  await press('ArrowLeft');
  expect(texts('.chart-marks text')).toContain('linger.ms 1002');
});

test('the timeline marks the changes too, but leaves a fault to its own marker', async () => {
  const { texts } = await open('wide');
  expect(texts('.chart-marks text')).toEqual(expect.arrayContaining(['Load 60', 'lz4', 'Broker 1 killed']));
  expect(texts(':scope > svg text')).toEqual(['Load 60', 'lz4', 'batch.size 16384', '3 partitions']);
});

test('the arrow keys read out an earlier second, and Enter seeks to it', async () => {
  const { texts, press, session } = await open('wide');
  const seekTo = vi.spyOn(session, 'seekTo').mockReturnValue();
  await press('PageUp');
  expect(texts('figcaption')[0]).toContain('49 acknowledged');
  await press('Enter');
  expect(seekTo).toHaveBeenCalledExactlyOnceWith(50_000_000);
});

test('a phone shows the chart that the lesson is about', async () => {
  const { texts, store, settle } = await open('phone', { ...LOAD, acknowledgment: null });
  const scroll = vi.spyOn(Element.prototype, 'scrollIntoView');
  onTestFinished(() => scroll.mockRestore());
  setUiState(store, { subjects: [{ kind: 'chart', name: 'acknowledgment' }] });
  await settle();
  expect(scroll).toHaveBeenCalledOnce();
  expect(texts('figure[data-subject] p')).toEqual(['No record was acknowledged in the last 3 s.']);
  expect(texts('figure')).toHaveLength(1);
});
