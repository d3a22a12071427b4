import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { loadedScenario, type LoadedCluster } from '../../testing/loaded-cluster.ts';
import { BackfillRecorder } from './backfill-recorder.ts';
import { valuesOf } from './history.ts';
import { seriesOf } from './jmx.ts';
import { latest, record, replayerOf } from './measured-run.test-support.ts';
import { TIMED_REQUESTS } from './request-times.ts';

const PARTS = ['RequestQueueTimeMs', 'LocalTimeMs', 'RemoteTimeMs', 'ResponseSendTimeMs'];
const END_MS = 15_000;
const READER = { consumers: [{ name: 'c', config: { topic: 'orders', configs: {} } }] };
const ONE_THREAD = { ...READER, brokerConfigs: { 'num.io.threads': '1' } };
const LIGHT = { recordsPerSecond: 10 };

function metricsOf(cluster: LoadedCluster, commands: Scenario['commands'] = []): (host: string, id: string) => number {
  const history = record({ ...loadedScenario(cluster), commands }, { untilMs: END_MS }).whole();
  return (host, id) => latest(history, host, id);
}

describe('with hardware', () => {
  test('a busy request thread has no idle time, and requests queue for it', () => {
    const at = metricsOf({ hardware: { requestMs: 20 }, assignment: [[1, 2, 3]], cluster: ONE_THREAD });
    expect(at('b1', 'RequestHandlerAvgIdlePercent')).toBeLessThan(0.1);
    expect(at('b2', 'RequestHandlerAvgIdlePercent')).toBe(1);
    expect(at('b1', 'RequestQueueSize')).toBeGreaterThan(0);
    expect(at('b1', 'RequestQueueTimeMs.FetchFollower')).toBeGreaterThan(10);
    expect(at('b1', 'RemoteTimeMs.Produce')).toBeGreaterThan(20);
    for (const name of TIMED_REQUESTS) {
      expect(at('b1', `LocalTimeMs.${name}`), name).toBeCloseTo(20);
      const sumMs = PARTS.reduce((sum, part) => sum + at('b1', `${part}.${name}`), 0);
      expect(at('b1', `TotalTimeMs.${name}`), name).toBeCloseTo(sumMs);
    }
  });

  test('the idle ratio is that of all the threads', () => {
    const at = metricsOf({ hardware: { requestMs: 40 }, assignment: [[1]], producer: LIGHT });
    expect(at('b1', 'RequestHandlerAvgIdlePercent')).toBeCloseTo(1 - (10 * 0.04) / 8, 2);
  });

  test('a slow card adds to the send time of a fetch, but nothing to the time of a Produce', () => {
    const producer = { ...LIGHT, configs: { acks: '1' } };
    const at = metricsOf({ hardware: { networkBytesPerSecond: 50_000 }, assignment: [[1]], producer, cluster: READER });
    expect(at('b1', 'ResponseSendTimeMs.FetchConsumer')).toBeGreaterThan(20);
    expect(at('b1', 'TotalTimeMs.Produce')).toBeLessThan(5);
    expect(at('p', 'request-latency-avg')).toBeGreaterThan(20);
  });

  describe('and a producer that the window holds back', () => {
    // The card takes a batch in 200 ms, and the buffer holds five.
    const overloaded = (acks: string): LoadedCluster => ({
      hardware: { networkBytesPerSecond: 1_000_000 },
      assignment: [[1]],
      producer: {
        recordsPerSecond: 5000,
        configs: { acks, 'batch.size': '200000', 'buffer.memory': '1000000', 'linger.ms': '100' },
      },
    });

    test('the wait in its socket counts as request latency, not as time in the accumulator', () => {
      const at = metricsOf(overloaded('1'));
      expect(at('p', 'request-latency-avg')).toBeGreaterThan(850);
      expect(at('p', 'record-queue-time-avg')).toBeLessThan(110);
      expect(at('p', 'bufferpool-wait-ratio')).toBeGreaterThan(0.7);
      expect(at('p', 'bufferpool-wait-ratio')).toBeLessThanOrEqual(1);
    });

    test('the wait in its socket does not count as time in the accumulator with acks=0', () => {
      expect(metricsOf(overloaded('0'))('p', 'record-queue-time-avg')).toBeLessThan(300);
    });
  });

  test('a run that is opened late, and a branch, have the samples of one that was watched from the start', () => {
    const scenario = loadedScenario({ hardware: { requestMs: 200 }, assignment: [[1, 2]], cluster: ONE_THREAD });
    const untilMs = 70_000;
    const samplesOf = (recorder: BackfillRecorder) =>
      ['b1 TotalTimeMs.Produce', 'b1 RequestHandlerAvgIdlePercent', 'p bufferpool-wait-ratio'].map((series) =>
        valuesOf(recorder.whole(), series, { from: 0, to: 140 }).map((value) => value.toFixed(6)),
      );
    const watched = record(scenario, { untilMs });
    const late = record(scenario, { untilMs }, BackfillRecorder.fromZero(replayerOf(scenario), 66_000_000));
    const branch = record(scenario, { fromMs: 30_000, untilMs }, watched.fork(replayerOf(scenario), 30_000_000));
    expect(watched.whole().series.has(seriesOf('b1', 'TotalTimeMs.Produce'))).toBe(true);
    expect(samplesOf(late)).toEqual(samplesOf(watched));
    expect(samplesOf(branch)).toEqual(samplesOf(watched));
  });
});

describe('without hardware', () => {
  test('a request spends all its time in the purgatory', () => {
    const at = metricsOf({ assignment: [[1, 2, 3]], producer: LIGHT, cluster: READER });
    for (const name of TIMED_REQUESTS) {
      const totalMs = at('b1', `TotalTimeMs.${name}`);
      expect(totalMs, name).toBeGreaterThan(0);
      expect(
        PARTS.map((part) => at('b1', `${part}.${name}`)),
        name,
      ).toEqual([0, 0, totalMs, 0]);
      expect(at('b1', `ThrottleTimeMs.${name}`), name).toBe(0);
    }
    expect([at('b1', 'RequestHandlerAvgIdlePercent'), at('b1', 'RequestQueueSize')]).toEqual([1, 0]);
    expect([at('p', 'bufferpool-wait-ratio'), at('p', 'produce-throttle-time-max')]).toEqual([0, 0]);
  });

  test('a flush is local time, and the wait behind an earlier request of the connection is not counted', () => {
    const at = metricsOf({ assignment: [[1]], topicConfigs: { 'flush.messages': '1' } });
    // Each of a segment's three files takes 2 ms, and five requests are in flight.
    expect(at('b1', 'LocalTimeMs.Produce')).toBeCloseTo(6, 0);
    expect(at('b1', 'TotalTimeMs.Produce')).toBeCloseTo(6, 0);
    expect(at('p', 'request-latency-avg')).toBeGreaterThan(25);
    expect(at('b1', 'RequestHandlerAvgIdlePercent')).toBeCloseTo(7 / 8, 1);
  });

  test('a request that arrives during a pause counts from the end of the pause', () => {
    const at = metricsOf({ assignment: [[1]], producer: LIGHT }, [
      { atMs: END_MS - 3000, command: { type: 'pauseProcess', machine: 'b1' } },
      { atMs: END_MS - 1000, command: { type: 'resumeProcess', machine: 'b1' } },
    ]);
    expect(at('b1', 'TotalTimeMs.Produce')).toBe(0);
    expect(at('p', 'request-latency-avg')).toBeGreaterThan(100);
  });
});

describe.each([{}, { hardware: { networkBytesPerSecond: 10_000_000 } }])('a quota with %j', (hardware) => {
  const QUOTA = 20_000;

  /** Plays a producer that offers five times the quota, and returns the finite samples of a metric and the throttle times. */
  function throttled(rates: object, acks: string) {
    const producer = { recordsPerSecond: 25, valueBytes: 4000, configs: { acks, 'client.id': 'shop' } };
    const scenario: Scenario = {
      ...loadedScenario({ ...hardware, assignment: [[1, 2]], producer, cluster: READER }),
      commands: [{ atMs: 5000, command: { type: 'alterClientQuotas', ...rates } }],
    };
    const untilMs = 22_000;
    const history = record(scenario, { untilMs }).whole();
    const timesMs: number[] = [];
    const onTrace = ({ event }: TraceRecord): void => {
      if (event.type === 'ClientThrottled') timesMs.push(event.throttleTimeMs);
    };
    playUntil(newPlayer(scenario, { onTrace, unchecked: true }), untilMs);
    const samples = (host: string, id: string): number[] =>
      valuesOf(history, seriesOf(host, id), { from: 0, to: history.timesUs.length }).filter(Number.isFinite);
    return {
      samples,
      peak: (host: string, id: string) => Math.max(...samples(host, id)),
      longestMs: Math.max(...timesMs),
    };
  }

  test('shows as the throttle time of the producer and of the broker, but not in the total time', () => {
    const { samples, peak, longestMs } = throttled({ producerByteRate: QUOTA }, '1');
    expect(peak('p', 'produce-throttle-time-max')).toBe(longestMs);
    for (const [host, id] of [
      ['p', 'produce-throttle-time-avg'],
      ['b1', 'ThrottleTimeMs.Produce'],
      ['b1', 'throttle-time.Produce shop'],
    ] as const) {
      expect(peak(host, id), id).toBeGreaterThan(100);
      expect(peak(host, id), id).toBeLessThanOrEqual(longestMs + 0.001);
    }
    expect(peak('b1', 'TotalTimeMs.Produce')).toBeLessThan(1);
    expect(peak('b1', 'byte-rate.Produce shop') / QUOTA).toBeCloseTo(1.2, 0);
    expect([peak('c', 'fetch-throttle-time-max'), samples('b1', 'byte-rate.Fetch c')]).toEqual([0, []]);
  });

  test('shows only on the broker with acks=0', () => {
    const { peak } = throttled({ producerByteRate: QUOTA }, '0');
    expect(peak('b1', 'ThrottleTimeMs.Produce')).toBeGreaterThan(100);
    expect(peak('p', 'produce-throttle-time-max')).toBe(0);
  });

  test('shows for a consumer, and not for a follower', () => {
    const { peak, longestMs } = throttled({ consumerByteRate: QUOTA }, '1');
    expect(peak('c', 'fetch-throttle-time-max')).toBe(longestMs);
    expect(peak('c', 'fetch-throttle-time-avg')).toBeGreaterThan(0);
    expect(peak('b1', 'ThrottleTimeMs.FetchConsumer')).toBeGreaterThan(0);
    expect(peak('b1', 'throttle-time.Fetch c')).toBeGreaterThan(0);
    expect(peak('b1', 'byte-rate.Fetch c') / QUOTA).toBeCloseTo(1, 0);
    expect(peak('b1', 'ThrottleTimeMs.FetchFollower')).toBe(0);
  });
});
