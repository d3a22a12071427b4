import { describe, expect, test } from 'vitest';
import { drawAt } from '../../kernel/random.ts';
import { newTestBrokers, TOPIC, valuesOf } from '../shared/test-brokers.ts';
import { exponentialWait, naturalLog, zipf } from './distributions.ts';
import type { ProducerConfig } from './producer-client.ts';
import { start, traced, type Cluster } from './test-producer.ts';

/** Milliseconds at which records were made, by their timestamps' acknowledgements: with no linger each goes out at once. */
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

describe('when records come', () => {
  test('in bursts: as many as evenly, all at once', () => {
    const { atMs } = play({ arrivals: { type: 'bursty', burstRecords: 20 } }, 20_000);
    // The first one waits for metadata, and the bursts begin after it.
    expect(atMs.length).toBeGreaterThanOrEqual(200);
    expect(new Set(atMs.map((at) => Math.round(at / 100))).size).toBeLessThan(13);
  });

  test('by chance: the rate holds on average, the gaps are all different', () => {
    const { atMs } = play({ arrivals: { type: 'poisson' } }, 100_000);
    expect(atMs.length).toBeGreaterThan(900);
    expect(atMs.length).toBeLessThan(1100);
    const perSecond = Array.from({ length: 99 }, (_, i) => between(atMs, i * 1000, i * 1000 + 1000));
    expect(Math.min(...perSecond)).toBeLessThan(6);
    expect(Math.max(...perSecond)).toBeGreaterThan(14);
  });

  test('ever faster, up to the end of the ramp', () => {
    const { atMs } = play({ arrivals: { type: 'ramp', toRecordsPerSecond: 100, overMs: 10_000 } }, 20_000);
    expect(between(atMs, 0, 1000)).toBeLessThan(20);
    expect(between(atMs, 4500, 5500)).toBeGreaterThan(45);
    expect(between(atMs, 4500, 5500)).toBeLessThan(65);
    expect(between(atMs, 15_000, 16_000)).toBeGreaterThanOrEqual(98);
  });
});

describe('which records', () => {
  test('given lines, each once and in order', () => {
    const lines = ['first', 'second', 'third'];
    expect(play({ lines }, 5000).values).toEqual(lines);
  });

  test('sizes between two bounds', () => {
    const sizes = play({ valueBytes: 20, maxValueBytes: 40 }, 30_000).values.map((value) => value.length);
    expect(Math.min(...sizes)).toBe(20);
    expect(Math.max(...sizes)).toBe(40);
  });

  test('favourite keys: the second half as often as the first, the tenth a tenth', () => {
    const counts = Array.from({ length: 100 }, () => 0);
    for (let n = 0; n < 50_000; n++) {
      const key = zipf(drawAt(5, n), { count: 100, skew: 1 });
      counts[key] = (counts[key] ?? 0) + 1;
    }
    const first = counts[0] ?? 0;
    expect((counts[1] ?? 0) / first).toBeCloseTo(0.5, 1);
    expect((counts[9] ?? 0) / first).toBeCloseTo(0.1, 1);
  });

  test('chance is made of exact arithmetic', () => {
    for (const x of [1e-9, 0.1, 0.5, 1, 3.5, 10, 12345]) expect(naturalLog(x)).toBeCloseTo(Math.log(x), 12);
    let sum = 0;
    for (let n = 0; n < 20_000; n++) sum += exponentialWait(drawAt(9, n));
    expect(sum / 20_000).toBeCloseTo(1, 1);
  });
});

describe('a producer that is altered', () => {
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

  test('makes other records at once, with the same producer', () => {
    const { cluster } = play({}, 2000);
    const { producerId } = cluster.state().transactionManager ?? {};
    alter(cluster, { workload: { recordsPerSecond: 50 } });
    cluster.runUntilMs(4000);
    expect(cluster.state().generated).toBeGreaterThan(110);
    expect(cluster.state().transactionManager?.producerId).toBe(producerId);
    expect(traced(cluster, 'ProducerReplaced')).toEqual([]);
  });

  test('sends lines that it is given in the midst of a run, all of them and as often as they are given; without them it makes values again', () => {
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

  test('with other configs it sends what it has, and another producer goes on: nothing is lost, nothing comes twice', () => {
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
