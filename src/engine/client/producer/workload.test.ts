import { describe, expect, test } from 'vitest';
import { drawAt } from '../../kernel/random.ts';
import { newTestBrokers, TOPIC, valuesOf } from '../shared/brokers.test-support.ts';
import { exponentialWait, naturalLog, zipf } from './distributions.ts';
import type { ProducerConfig } from './producer-client.ts';
import { start, traced, type Cluster } from './producer.test-support.ts';
import { parseGeneratedValue } from './workload.ts';
import { utf8Decode } from '../../kernel/bytes.ts';
import { NO_CODECS } from '../../kernel/codecs.ts';
import { readRecords } from '../../protocol/record-batch.ts';

/**
 * Runs a workload and returns each record's acknowledgement time, which tracks its creation because there is no linger.
 */
function play(
  workload: Partial<ProducerConfig['workload']>,
  untilMs: number,
): { readonly cluster: Cluster; readonly atMs: readonly number[]; readonly values: readonly string[] } {
  const brokers = newTestBrokers([1], 1);
  const cluster = start(brokers, { workload: { recordsPerSecond: 10, ...workload } });
  cluster.runUntilMs(untilMs);
  const events = traced(cluster, 'RecordsAcknowledged');
  return {
    cluster,
    atMs: events.flatMap((event) => event.values.map(() => event.atMs)),
    values: valuesOf(brokers.partitions[0] as never),
  };
}

function between(atMs: readonly number[], fromMs: number, toMs: number): number {
  return atMs.filter((at) => at >= fromMs && at < toMs).length;
}

describe('arrival patterns', () => {
  test('bursty arrivals keep the mean rate and come in groups', () => {
    const { atMs } = play({ arrivals: { type: 'bursty', burstRecords: 20 } }, 20_000);
    // The first record waits for metadata, and the bursts start after it.
    expect(atMs.length).toBeGreaterThanOrEqual(200);
    expect(new Set(atMs.map((at) => Math.round(at / 100))).size).toBeLessThan(13);
  });

  test('Poisson arrivals keep the mean rate with varying gaps', () => {
    const { atMs } = play({ arrivals: { type: 'poisson' } }, 100_000);
    expect(atMs.length).toBeGreaterThan(900);
    expect(atMs.length).toBeLessThan(1100);
    const perSecond = Array.from({ length: 99 }, (_, i) => between(atMs, i * 1000, i * 1000 + 1000));
    expect(Math.min(...perSecond)).toBeLessThan(6);
    expect(Math.max(...perSecond)).toBeGreaterThan(14);
  });

  test('ramp arrivals speed up until the end of the ramp', () => {
    const { atMs } = play({ arrivals: { type: 'ramp', toRecordsPerSecond: 100, overMs: 10_000 } }, 20_000);
    expect(between(atMs, 0, 1000)).toBeLessThan(20);
    expect(between(atMs, 4500, 5500)).toBeGreaterThan(45);
    expect(between(atMs, 4500, 5500)).toBeLessThan(65);
    expect(between(atMs, 15_000, 16_000)).toBeGreaterThanOrEqual(98);
  });
});

describe('record contents', () => {
  test('sends each provided line once and in order', () => {
    const lines = ['first', 'second', 'third'];
    expect(play({ lines }, 5000).values).toEqual(lines);
  });

  test('keeps value sizes within the bounds', () => {
    const sizes = play({ valueBytes: 20, maxValueBytes: 40 }, 30_000).values.map((value) => value.length);
    expect(Math.min(...sizes)).toBe(20);
    expect(Math.max(...sizes)).toBe(40);
  });

  test('names the first keys, and skews towards the first name', () => {
    const brokers = newTestBrokers([1], 1);
    const workload = { recordsPerSecond: 100, keyCount: 3, keys: ['seoul', 'tokyo'], keySkew: 2 };
    start(brokers, { workload }).runUntilMs(2000);
    const keys = (brokers.partitions[0]?.batches ?? []).flatMap((batch) => {
      const read = readRecords(batch, NO_CODECS);
      return read.ok ? read.records.map(({ key }) => key && utf8Decode(key)) : [];
    });
    expect(new Set(keys)).toEqual(new Set(['seoul', 'tokyo', 'key-2']));
    expect(keys.filter((key) => key === 'seoul').length).toBeGreaterThan(keys.length * 0.6);
  });

  test('picks keys with Zipf frequencies', () => {
    const counts = Array.from({ length: 100 }, () => 0);
    for (let n = 0; n < 50_000; n++) {
      const key = zipf(drawAt(5, n), { count: 100, skew: 1 });
      counts[key] = (counts[key] ?? 0) + 1;
    }
    const first = counts[0] ?? 0;
    expect((counts[1] ?? 0) / first).toBeCloseTo(0.5, 1);
    expect((counts[9] ?? 0) / first).toBeCloseTo(0.1, 1);
  });

  test('computes accurate logarithms and exponential waits', () => {
    for (const x of [1e-9, 0.1, 0.5, 1, 3.5, 10, 12345]) expect(naturalLog(x)).toBeCloseTo(Math.log(x), 12);
    let sum = 0;
    for (let n = 0; n < 20_000; n++) sum += exponentialWait(drawAt(9, n));
    expect(sum / 20_000).toBeCloseTo(1, 1);
  });
});

describe('altering a producer', () => {
  function alter(
    cluster: Cluster,
    change: { readonly workload?: Partial<ProducerConfig['workload']>; readonly configs?: ProducerConfig['configs'] },
  ): void {
    const { config } = cluster.state();
    cluster.command({
      type: 'alterProducer',
      ...(change.workload?.lines === undefined ? {} : { fromFirstLine: true }),
      config: {
        ...config,
        configs: change.configs ?? config.configs,
        workload: { ...config.workload, ...change.workload },
      },
      commandId: 1,
    });
  }

  test('applies a new workload immediately with the same producer', () => {
    const { cluster } = play({}, 2000);
    const { producerId } = cluster.state().transactionManager ?? {};
    alter(cluster, { workload: { recordsPerSecond: 50 } });
    cluster.runUntilMs(4000);
    expect(cluster.state().generated).toBeGreaterThan(110);
    expect(cluster.state().transactionManager?.producerId).toBe(producerId);
    expect(traced(cluster, 'ProducerReplaced')).toEqual([]);
  });

  test('sends all lines each time they are set and returns to generated values without them', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { workload: { recordsPerSecond: 10 } });
    const lines = ['first', '', 'third'];
    const sentFrom = (offset: number): readonly string[] => valuesOf(brokers.partitions[0] as never).slice(offset);
    cluster.runUntilMs(2000);
    const before = sentFrom(0).length;
    expect(before).toBeGreaterThan(lines.length);
    alter(cluster, { workload: { lines } });
    cluster.runUntilMs(4000);
    expect(sentFrom(before)).toEqual(lines);
    alter(cluster, { workload: { lines }, configs: { 'linger.ms': '5' } });
    cluster.runUntilMs(6000);
    expect(sentFrom(before)).toEqual([...lines, ...lines]);
    alter(cluster, { workload: { lines: [] } });
    cluster.runUntilMs(8000);
    expect(sentFrom(before + 2 * lines.length)[0]).toBe(`v-${before + 2 * lines.length}`);
  });

  test('replaces the producer on a config change without losing or duplicating records', () => {
    const brokers = newTestBrokers([1, 2], 2);
    const cluster = start(brokers, { workload: { recordsPerSecond: 100 }, configs: { 'linger.ms': '300' } });
    cluster.runUntilMs(2150);
    const { producerId } = cluster.state().transactionManager ?? {};
    alter(cluster, { configs: { 'linger.ms': '5', 'batch.size': '100' } });
    cluster.runUntilMs(4000);
    alter(cluster, { workload: { recordsPerSecond: 0 } });
    cluster.runUntilMs(5000);
    expect(traced(cluster, 'ProducerReplaced').length).toBe(1);
    expect(cluster.state().settings).toMatchObject({ lingerMs: 5, batchSizeBytes: 100 });
    expect(cluster.state().transactionManager?.producerId).not.toBe(producerId);
    const sent = brokers.partitions.flatMap((partition) => valuesOf(partition)).map((value) => Number(value.slice(2)));
    expect(sent.sort((a, b) => a - b)).toEqual(Array.from({ length: cluster.state().generated }, (_, i) => i));
    expect(TOPIC).toBe('orders');
  });
});

test('a value label generates readable values, padded with spaces to the value size', () => {
  expect(play({ valueLabel: 'order', valueBytes: 0 }, 2000).values.slice(0, 2)).toEqual(['order #1035', 'order #1036']);
  expect(play({ valueLabel: 'order', valueBytes: 14 }, 2000).values[0]).toBe('order #1035   ');
});

describe('JSON padding', () => {
  test.each([{}, { valueLabel: 'order' }])('fills each value to its size and keeps its number, with %o', (label) => {
    const { values } = play({ ...label, jsonPadding: true, valueBytes: 1, maxValueBytes: 30 }, 20_000);
    expect(values.map((value) => parseGeneratedValue(value)?.number)).toEqual(values.map((_, number) => number));
    const [value = ''] = play({ ...label, jsonPadding: true, valueBytes: 1000 }, 2000).values;
    expect(value).toHaveLength(1000);
    expect(JSON.parse(/\{.*?\}/.exec(value)?.[0] ?? '')).toHaveProperty('traceId');
  });
});

describe('random padding', () => {
  const workload = { randomPadding: true, valueBytes: 1000 };

  test('fills each numbered value to its size with capital letters', () => {
    const { values } = play(workload, 2000);
    expect(values.length).toBeGreaterThan(10);
    for (const [number, value] of values.entries()) {
      expect(value).toMatch(/^v-\d+[A-Z]+$/);
      expect(value).toHaveLength(1000);
      expect(parseGeneratedValue(value)).toEqual({ incarnation: 1, number });
    }
  });

  test('differs between records and repeats between runs', () => {
    const { values } = play(workload, 2000);
    expect(new Set(values.map((value) => value.slice(10, 20))).size).toBe(values.length);
    expect(play(workload, 2000).values).toEqual(values);
  });

  test('keeps the whole number of a value that has no space for letters', () => {
    expect(play({ ...workload, valueBytes: 1 }, 2000).values.slice(0, 2)).toEqual(['v-0', 'v-1']);
  });

  test('is off by default', () => {
    expect(play({ valueBytes: 8 }, 2000).values[0]).toBe('v-0abcde');
  });
});
