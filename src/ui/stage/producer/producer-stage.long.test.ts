// @vitest-environment dom
import { describe, expect, test } from 'vitest';
import { showLevel } from '../../../app/store/levels.ts';
import type { Command } from '../../../engine/world/command.ts';
import type { SenderView } from '../../../projection/producer/sender-view.ts';
import { CITY_KEYS } from '../../../scenario/format/building-blocks.ts';
import { ProducerPage } from './producer-page.test-support.ts';

const client = 'producer-1';
const LONG = 'the same words again '.repeat(6);
const row = (partition: number, part: string): string => `[data-row=parcels-${partition}] ${part}`;
const lastSent = (partition: number): string => row(partition, '.sent-batches li:first-child');
const hasRequest = ({ lanes }: SenderView): boolean => lanes.some(({ requests }) => requests.length > 0);
const isEmpty = ({ inside }: SenderView): boolean => inside?.heldCount === 0;
const hasVerdict = ({ lanes }: SenderView): boolean =>
  lanes.some(({ partitions }) => partitions.some(({ verdict }) => verdict !== null));
const hasRestarted = ({ inside }: SenderView): boolean => inside?.closing === null && inside.restart !== null;
const machine = (type: 'pauseProcess' | 'killProcess', name: string): Command => ({ type, machine: name });

describe.each(['kraft', 'zookeeper'] as const)('in %s mode', (mode) => {
  test('a key chooses the batch, which leaves when linger.ms runs out, with the other batch for its broker', async () => {
    const page = await ProducerPage.ofParcels({}, mode);
    // The first batch for one of the brokers also waited for the connection.
    expect(page.texts('.sent-batches li')).toContainEqual(expect.stringMatching(/^Sent late/));
    await page.send('hello', { key: 'seoul' });
    expect(page.texts('.producer-partitioner')).toEqual(['Partitionerhash("seoul")mod 3 = 0 parcels-0']);
    expect(page.texts(row(0, '.batched-record.mine'))).toEqual(['hello']);
    expect(page.texts(row(0, '[role=timer]'))).toEqual(['Ready in 2.0 s']);
    expect(page.narrator).toContain('Your record waits in a batch for parcels-0.');
    expect(page.texts('.producer-memory p')).toEqual(['512 B in use']);
    await page.wait(1000);
    await page.send('other broker', { partition: 2 });
    await page.send('later', { partition: 1 });
    await page.until(hasRequest);
    expect(page.texts(lastSent(0))).toEqual(['Sent: time up1 record · waited 2.0 s · 78 B']);
    expect(page.texts(lastSent(1))).toEqual(['Sent along1 record · waited 1.0 s · 73 B']);
    expect(page.texts('[data-lane="1"] .produce-request')).toEqual([
      'parcels-0sequence 178 Bparcels-1sequence 173 Blaterbatch of 1',
    ]);
    expect(page.texts(row(2, '.batched-record'))).toHaveLength(1);
    expect(page.texts('.story-message')).toEqual([expect.stringMatching(/^Produce/)]);
    expect(page.narrator).toContain('One request carries 2 batches');
    await page.until(isEmpty);
    expect(page.texts('.producer-memory p')).toEqual(['0 B in use']);
    expect(page.texts('[data-broker="1"] small')).toEqual(['next sequence 2', 'next sequence 2']);
  });

  test('a retry has the same sequence numbers, by which the broker does not store it again', async () => {
    const page = await ProducerPage.ofParcels({}, mode);
    await page.send('one', { partition: 0 });
    await page.send('two', { partition: 0 });
    await page.click('Lose the next acknowledgment');
    await page.until(({ rows }) => rows[0]?.closedCount === 1);
    expect(page.texts(row(0, '.closed-batch'))).toEqual(['To retryseq 1–2']);
    expect(page.texts('[data-partition=parcels-0] small')).toEqual(['next sequence 3']);
    await page.until(hasRequest);
    expect(page.texts('.produce-request')).toEqual([expect.stringMatching(/^Retry 1parcels-0sequence 1–2/)]);
    await page.until(hasVerdict);
    expect(page.texts('[data-partition=parcels-0]')).toEqual([
      'parcels-0next sequence 3Duplicate seq 1–2: not stored again',
    ]);
    expect(page.narrator).toContain('Broker 1 recognized the retry, and did not store it again.');
  });
});

test('without idempotence, a retry has no sequence numbers and is stored again', async () => {
  const page = await ProducerPage.ofParcels({ 'enable.idempotence': 'false' });
  await page.send('one', { partition: 0 });
  await page.click('Lose the next acknowledgment');
  await page.until(hasVerdict);
  expect(page.texts('.produce-request')).toEqual([expect.stringMatching(/^Retry 1parcels-01 record/)]);
  expect(page.texts('[data-partition=parcels-0]')).toEqual(['parcels-0Stored again']);
});

test('records without a key stick to a partition, and a full batch does not wait', async () => {
  const page = await ProducerPage.ofParcels();
  for (let i = 0; i < 4; i++) await page.send(`${i} ${LONG}`);
  expect(page.texts('.producer-partitioner')).toEqual([expect.stringMatching(/No keySticky: parcels-\d$/)]);
  expect(page.texts('.sent-batches li')).toContainEqual(
    expect.stringMatching(/^Sent: full3 records · waited 3 ms · 472 B$/),
  );
});

test('a batch shrinks to the size that it has in the log', async () => {
  const page = await ProducerPage.ofParcels({ 'compression.type': 'gzip', 'batch.size': '1024' });
  for (let i = 0; i < 2; i++) await page.send(LONG, { partition: 0 });
  expect(page.texts(row(0, 'header p'))).toEqual([expect.stringMatching(/^≈ \d+ B of 1.0 KiB$/)]);
  await page.until(hasRequest);
  const [, before, after] = /(\d+) B → (\d+) B gzip/.exec(page.texts(lastSent(0)).join()) ?? [];
  expect(page.texts(row(0, '.sent-outline'))).toEqual(['Sent, gzip']);
  await page.until(isEmpty);
  const { shown, nowUs } = page.page.session;
  const append = shown.recorded
    .recordsBetween(0, nowUs)
    .findLast(({ event }) => event.type === 'RecordsAppended' && event.topic === 'parcels');
  expect(append?.event).toMatchObject({ sizeBytes: Number(after) });
  expect(Number(before)).toBeGreaterThan(2 * Number(after));
});

test('with acks=0, a batch is listed as sent although no request stays in flight', async () => {
  const page = await ProducerPage.ofParcels({ acks: '0', 'linger.ms': '0' });
  await page.send('gone', { partition: 2 });
  expect(page.texts(lastSent(2))).toEqual(['Sent at once1 record · 72 B']);
  expect(page.texts('.produce-request')).toEqual([]);
  expect(page.texts('.producer-fault')).toEqual([]);
});

test('a paused leader fills the requests in flight and then the buffer, so that send() blocks', async () => {
  const page = await ProducerPage.ofParcels();
  await page.do(machine('pauseProcess', 'b1'), {
    type: 'alterProducer',
    client,
    workload: { recordsPerSecond: 20, keys: ['seoul'], keyCount: 1, valueBytes: 100 },
  });
  await page.until(({ inside }) => inside?.blocked?.on === 'memory');
  await page.wait(2600);
  expect(page.texts('[data-lane="1"] header p')).toEqual(['5 of 5']);
  expect(page.texts(row(0, '.producer-wait'))).toEqual(['Waits for broker 1']);
  expect(page.texts('.memory-blocks .used')).toHaveLength(8);
  expect(page.texts('.producer-memory p')).toEqual(['4.0 KiB: full']);
  expect(page.texts('[data-blocked]')).toEqual([expect.stringMatching(/^send\(\) blocks: 57 sNo free memory$/)]);
  expect(page.narrator).toContain('buffer.memory is full, so send() blocks.');
});

test('an expired batch is drawn with its exception, and frees its memory', async () => {
  const page = await ProducerPage.ofParcels({ 'delivery.timeout.ms': '8000', 'request.timeout.ms': '5000' });
  await page.do(...['b1', 'b2', 'b3'].map((name) => machine('killProcess', name)));
  await page.send('too late', { partition: 1 });
  await page.until(({ rows }) => rows[1]?.failure !== null);
  expect(page.texts(row(1, '.failed'))).toEqual(['1 record failed: TimeoutException']);
  expect(page.texts('.memory-blocks .used')).toEqual([]);
});

test('a config changes where it is drawn, and the narrator says what became of the buffered records', async () => {
  const page = await ProducerPage.ofParcels();
  await page.send('one', { partition: 0 });
  await page.send('two', { partition: 2 });
  await page.click('linger.ms 2000');
  await page.click('500');
  await page.click('Apply and restart the producer');
  expect(page.narrator).toContain('is closing, to restart with the new configs');
  expect(page.narrator).toContain('It first finishes sending its 2 records.');
  expect(page.texts(lastSent(0))).toEqual([expect.stringMatching(/^Sent: closing1 record/)]);
  await page.until(hasRestarted);
  expect(page.narrator).toContain(
    'producer-1 restarted with the new configs. Before it closed, it finished sending 2 records.',
  );
  expect(page.texts('[data-control="linger.ms"]')).toEqual(['linger.ms 500']);
  expect(page.texts('[data-broker]')).toHaveLength(2);
  expect(page.texts(lastSent(0))).toEqual([expect.stringMatching(/^Sent: closing1 record/)]);
});

test('acks=1 says that it turns idempotence off, and enabling that restores acks=all', async () => {
  const page = await ProducerPage.ofParcels();
  await page.click('acks all');
  await page.click('1');
  expect(page.texts('.setting-form').join()).toContain('This also sets enable.idempotence=false');
  await page.click('Apply and restart the producer');
  await page.click('enable.idempotence false');
  await page.click('true');
  await page.click('Apply and restart the producer');
  expect(page.texts('[data-control=acks], [data-control="enable.idempotence"]')).toEqual([
    'acks all',
    'enable.idempotence true',
  ]);
});

test('the offer makes batches of several records, and is made only once', async () => {
  const page = await ProducerPage.open();
  await page.click('Use small, slow batches');
  await page.wait(20_000);
  expect(page.texts('.sent-batches li')[0]).toMatch(/^Sent: full6 records/);
  expect(page.narrator).toContain('a full batch does not wait for linger.ms');
  expect(page.texts('button')).not.toContain('Use small, slow batches');
});

test('partitions beyond three share a row, from which a click opens one', async () => {
  const page = await ProducerPage.open();
  await page.do({ type: 'createPartitions', topic: 'orders', totalCount: 7 });
  await page.wait(20_000);
  expect(page.texts('.producer-row h3')).toEqual(['orders-0', 'orders-1', 'orders-2']);
  await page.click(page.all('.producer-folded button').at(-1)?.getAttribute('aria-label') ?? '');
  expect(page.texts('.producer-row h3')).toEqual(['orders-0', 'orders-1', 'orders-6']);
});

test('a killed producer has no batches, and keeps its configs for its restart', async () => {
  const page = await ProducerPage.ofParcels();
  await page.send('lost', { partition: 0 });
  await page.click('Kill producer-1');
  expect(page.texts('.batched-record, .memory-blocks .used')).toEqual([]);
  expect(page.texts('[data-control="batch.size"]')).toEqual(['batch.size 512']);
});

test('a replaced processor is fenced, and the leader has a newer epoch than it', async () => {
  const page = await ProducerPage.open('processor');
  showLevel(page.page.playground.store, { level: 'producer', chosenProducer: 'processor-1' });
  await page.page.draw();
  await page.until(({ lanes }) => (lanes[0]?.partitions[0]?.expected?.sequence ?? 0) > 0);
  expect(page.texts('.config-menu:not(.fixed)')).toEqual([]);
  const config = {
    topic: 'orders',
    outputTopic: 'invoices',
    group: 'invoicing',
    producerConfigs: { 'transactional.id': 'invoicing' },
  };
  await page.do(machine('pauseProcess', 'processor-1'), { type: 'addProcessor', name: 'processor-2', config });
  await page.wait(45_000);
  const epochIn = (selector: string): number => Number(/epoch (\d+)/.exec(page.texts(selector).join())?.[1]);
  expect(epochIn('[data-partition=invoices-0]')).toBeGreaterThan(epochIn('.producer-identity p'));
});

test('a restart is reported although the user acts while the producer closes, and says that it aborted a transaction', async () => {
  const page = await ProducerPage.ofParcels();
  await page.do({ type: 'alterProducer', client, configs: { 'transactional.id': 'checkout' } });
  await page.wait(30_000);
  await page.click('acks all');
  await page.click('1');
  expect(page.texts('.setting-form [role=alert]').join()).toContain('it will fail to start');
  await page.do({ type: 'beginTransaction', client });
  await page.send('one', { partition: 0 });
  await page.do({ type: 'alterProducer', client, configs: { 'linger.ms': '500' } });
  await page.do({ type: 'pauseConsumer', client: 'consumer-1' });
  await page.until(hasRestarted);
  expect(page.narrator).toContain('it finished sending 1 record. Closing aborted its open transaction');
});

test('a batch.size above buffer.memory gets a warning, and then records fail before they reach a batch', async () => {
  const page = await ProducerPage.ofParcels();
  await page.click('batch.size 512');
  await page.click('16384');
  expect(page.texts('.setting-form [role=alert]').join()).toContain('every send() will fail');
  await page.click('Apply and restart the producer');
  await page.wait(10_000);
  await page.send('no room');
  expect(page.texts('.producer-application .failed')).toEqual(['1 record failedIllegalArgument']);
  expect(page.narrator).toContain('gave up on 1 record that never reached a batch');
});

test('the partitioner drops an equation that more partitions have made false', async () => {
  const page = await ProducerPage.ofParcels();
  await page.send('hello', { key: 'seoul' });
  await page.do({ type: 'createPartitions', topic: 'parcels', totalCount: 7 });
  await page.wait(20_000);
  expect(page.texts('.producer-partitioner code')).toEqual([]);
  await page.send('hello', { key: 'seoul' });
  expect(page.texts('.producer-partitioner code')).toEqual(['hash("seoul")mod 7 = 4']);
});

test('each open row lists a sent batch, although many partitions share the requests', async () => {
  const page = await ProducerPage.ofParcels({ 'buffer.memory': '1000000' });
  await page.do({ type: 'createPartitions', topic: 'parcels', totalCount: 60 });
  await page.wait(20_000);
  await page.do({ type: 'alterProducer', client, workload: { recordsPerSecond: 100, keys: [], keyCount: 1000 } });
  await page.wait(8000);
  for (const partition of [0, 1, 2]) expect(page.texts(lastSent(partition))).toHaveLength(1);
});

test('a leader that has forgotten the producer is not said to expect sequence 0', async () => {
  const page = await ProducerPage.ofParcels();
  await page.do({ type: 'deleteTopic', topic: 'parcels' });
  await page.wait(2000);
  await page.do({ type: 'createTopic', topic: 'parcels', assignment: { 0: [1, 2, 3], 1: [1, 3, 2], 2: [2, 3, 1] } });
  await page.wait(20_000);
  expect(page.texts('[data-partition]')).toEqual(['parcels-0', 'parcels-1', 'parcels-2']);
});

test('each sample key has the shape of its place in the list, as in Partitions', async () => {
  const page = await ProducerPage.open();
  await page.click('Use small, slow batches');
  await page.do({ type: 'alterProducer', client, workload: { recordsPerSecond: 0 } });
  await page.wait(10_000);
  await page.do({ type: 'produce', client, topic: 'orders', partition: null, key: 'paris', value: 'hello' });
  await page.wait(500);
  expect(page.texts(`.batched-record.mine [fill="var(--key-${CITY_KEYS.keys.indexOf('paris')})"]`)).toHaveLength(1);
});
