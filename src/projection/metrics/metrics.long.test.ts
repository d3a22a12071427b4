import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { newPlayer, playUntil, type Player } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { countTrace } from './count-traces.ts';
import { MAX_SAMPLES, addSample, newHistory, packHistory } from './history.ts';
import { METRICS, offsetSeries, partitionMetrics, positionSeries, quotaMetrics, seriesOf } from './jmx.ts';
import { metricsSince } from './metrics-since.ts';
import { applyMetrics, type MetricsView } from './metrics-view.ts';
import { newMetricsRecorder, SAMPLE_US, type MetricsRecorder, WINDOW_US } from './recorder.ts';
import { advanceWindow, countsOf, notePeak, windowPeak, type Tally } from './tally.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { timeOf } from '../../testing/scenes.ts';

interface Measured {
  readonly player: Player;
  readonly recorder: MetricsRecorder;
  /** Advances the run, stopping every `frameMs` like the page does, and at each sample. */
  play(untilMs: number, frameMs?: number): void;
  at(atMs: number, series: string): number | undefined;
}

function measured(cluster: Partial<ClusterSpec> = {}, killMs = 30_000): Measured {
  const recorder = newMetricsRecorder();
  const player = newPlayer(
    {
      ...firstLook,
      cluster: { ...firstLook.cluster, ...cluster },
      commands: [{ atMs: killMs, command: { type: 'killProcess', machine: 'b1' } }],
    },
    { onTrace: recorder.traced, sink: { packets: (packets) => recorder.sent(player.world, packets) } },
  );
  return {
    player,
    recorder,
    play: (untilMs, frameMs = SAMPLE_US / 1000) => {
      let sampleMs = (Math.floor(player.world.nowUs / SAMPLE_US) + 1) * (SAMPLE_US / 1000);
      for (let nowMs = player.world.nowUs / 1000; nowMs < untilMs;) {
        nowMs = Math.min(untilMs, sampleMs, nowMs + frameMs);
        playUntil(player, nowMs);
        if (nowMs !== sampleMs) continue;
        recorder.sample(player.world);
        sampleMs += SAMPLE_US / 1000;
      }
    },
    at: (atMs, series) => recorder.history.series.get(series)?.at(atMs / (SAMPLE_US / 1000) - 1) ?? undefined,
  };
}

function refusal(api: 'Produce' | 'Fetch', error: string): TraceRecord['event'] {
  return { type: 'RequestRefused', brokerId: 1, topic: 'orders', partition: 0, api, error, from: 'somebody' };
}

/** Returns a counter's total after these events occur on one machine. */
function counted(events: readonly TraceRecord['event'][], name: string): number {
  const tally: Tally = new Map();
  for (const event of events) countTrace(tally, { id: { atUs: 0, machine: 0, step: 0 }, host: 'b1', event });
  return tally.get('b1')?.get(name)?.total ?? 0;
}

describe('metrics', () => {
  test.each([
    ['zookeeper', 'goldens', 17],
    ['kraft', 'goldens-kraft', 18],
  ] as const)(
    'uses only MBean and attribute names recorded from a real Kafka in %s mode',
    (mode, folder, fetchVersion) => {
      const names = new Set(
        readFileSync(new URL(`../../testing/${folder}/metrics/names.txt`, import.meta.url), 'utf8').split('\n'),
      );
      const all = [
        ...Object.values(METRICS[mode]).flat(),
        ...partitionMetrics('orders-0'),
        ...quotaMetrics('produce', 'producer-1'),
        ...quotaMetrics('fetch', 'consumer-1'),
      ];
      const unknown = all
        .map(({ mbean, owner, attribute }) => `${mbean.replace('{client}', `${owner}-1`)} ${attribute}`)
        .filter((name) => !names.has(name));
      // This metric appears only after a follower's first fetch, and the recorded broker had no followers.
      expect(unknown).toEqual([
        `kafka.network:type=RequestMetrics,name=RequestsPerSec,request=FetchFollower,version=${fetchVersion} OneMinuteRate`,
      ]);
    },
  );

  test.each([
    ['isolated', [101, 102, 103], ['c101', 'c102', 'c103']],
    ['combined', [1, 2, 3], ['b1', 'b2', 'b3']],
  ])('reports the brokers and the %s controllers of a KRaft cluster', (_, ids, hosts) => {
    const run = measured({ mode: 'kraft', controllers: ids.map((nodeId) => ({ nodeId })) });
    run.play(60_000);
    const total = (id: string, from = ['b1', 'b2', 'b3']): number =>
      from.reduce((sum, host) => sum + (run.at(30_000, seriesOf(host, id)) ?? NaN), 0);
    expect(total('MessagesInPerSec')).toBeCloseTo(firstLook.cluster.producers[0]?.config.recordsPerSecond ?? NaN, 0);
    expect(total('ReplicationBytesOutPerSec') / total('BytesInPerSec')).toBeCloseTo(2, 0);
    expect(total('ActiveControllerCount', hosts)).toBe(1);
    for (const { id } of METRICS.kraft.controller) expect(total(id, hosts), id).toBeGreaterThanOrEqual(0);
    expect(total('last-applied-record-offset')).toBeGreaterThan(30);
    const fenced = seriesOf(hosts[2] ?? '', 'FencedBrokerCount');
    expect([run.at(30_000, fenced), run.at(60_000, fenced)]).toEqual([0, 1]);
  });

  test('reports consistent rates for producer, leader, followers and consumer, and none for a killed broker', () => {
    // The rates' window must no longer include the backlog from before the first acknowledgment.
    const killMs =
      Math.ceil(timeOf(firstLook, { event: 'RecordsConsumed', afterMs: (2 * WINDOW_US) / 1000 }) / 1000) * 1000;
    const run = measured({}, killMs);
    run.play(killMs + 15_000);
    const rate = firstLook.cluster.producers[0]?.config.recordsPerSecond ?? 0;
    expect(run.at(killMs, seriesOf('producer-1', 'record-send-rate'))).toBeCloseTo(rate, 0);
    const messagesIn = ['b1', 'b2', 'b3'].reduce(
      (sum, host) => sum + (run.at(killMs, seriesOf(host, 'MessagesInPerSec')) ?? 0),
      0,
    );
    expect(messagesIn).toBeCloseTo(rate, 0);
    const bytes = (name: string): number =>
      ['b1', 'b2', 'b3'].reduce((sum, host) => sum + (run.at(killMs, seriesOf(host, name)) ?? 0), 0);
    expect(bytes('ReplicationBytesInPerSec') / bytes('BytesInPerSec')).toBeCloseTo(2, 0);
    expect(run.at(killMs, seriesOf('consumer-1', 'records-consumed-rate'))).toBeCloseTo(rate, 0);
    // Client latency adds the network round trip to the broker's time, which includes two fetches by each follower.
    expect(run.at(killMs, seriesOf('producer-1', 'request-latency-avg'))).toBeGreaterThan(
      run.at(killMs, seriesOf('b1', 'TotalTimeMs.Produce')) ?? Infinity,
    );
    expect(run.at(killMs, seriesOf('b2', 'UnderReplicatedPartitions'))).toBe(0);
    expect(run.at(killMs + 15_000, seriesOf('b2', 'UnderReplicatedPartitions'))).toBeGreaterThan(0);
    expect(run.at(killMs + 15_000, seriesOf('b1', 'LeaderCount'))).toBeUndefined();
  });

  test('records the same series for any frame length, with offsets in a consistent order', () => {
    const whole = measured();
    const cut = measured();
    whole.play(40_000);
    cut.play(40_000, 37);
    expect([...cut.recorder.history.series]).toEqual([...whole.recorder.history.series]);
    let seen = 0;
    for (let ms = 25_000; ms <= 40_000; ms += 500) {
      const position = whole.at(ms, positionSeries('orders-0', 'consumer-1')) ?? Infinity;
      const highWatermark = whole.at(ms, offsetSeries('orders-0', 'highWatermark')) ?? -1;
      seen = Math.max(seen, highWatermark);
      expect(position).toBeLessThanOrEqual(seen);
      expect(highWatermark).toBeLessThanOrEqual(whole.at(ms, offsetSeries('orders-0', 'logEnd')) ?? -1);
    }
  });

  test('counts only unexpected errors as failed requests, not a moved leader', () => {
    const failed = (api: 'Produce' | 'Fetch', ...errors: readonly string[]): number =>
      counted(
        errors.map((error) => refusal(api, error)),
        `failed.${api}`,
      );
    expect(
      failed(
        'Produce',
        'NOT_LEADER_OR_FOLLOWER',
        'UNKNOWN_TOPIC_OR_PARTITION',
        'MESSAGE_TOO_LARGE',
        'CORRUPT_MESSAGE',
        'KAFKA_STORAGE_ERROR',
      ),
    ).toBe(0);
    // These errors occur before or after the append, so the append itself did not fail.
    expect(failed('Produce', 'NOT_ENOUGH_REPLICAS_AFTER_APPEND', 'REQUEST_TIMED_OUT', 'INVALID_REQUIRED_ACKS')).toBe(0);
    expect(failed('Produce', 'NOT_ENOUGH_REPLICAS', 'OUT_OF_ORDER_SEQUENCE_NUMBER', 'INVALID_PRODUCER_EPOCH')).toBe(3);
    expect(
      failed(
        'Fetch',
        'NOT_LEADER_OR_FOLLOWER',
        'FENCED_LEADER_EPOCH',
        'UNKNOWN_LEADER_EPOCH',
        'OFFSET_OUT_OF_RANGE',
        'INCONSISTENT_TOPIC_ID',
      ),
    ).toBe(0);
    expect(failed('Fetch', 'CORRUPT_MESSAGE')).toBe(1);
  });

  test('counts producer retries in records, like errors', () => {
    const retried = {
      type: 'ProduceRetried',
      client: 'p',
      topic: 'orders',
      partition: 0,
      error: 'NOT_LEADER_OR_FOLLOWER',
      attempt: 1,
      sentCrc: 0,
      recordCount: 7,
    } as const;
    expect(counted([retried, { ...retried, recordCount: 2 }], 'retries')).toBe(9);
  });

  test('forgets a maximum once it has left the window', () => {
    const tally: Tally = new Map();
    const counts = countsOf(tally, 'p');
    const maxima = [9, 5, 0, 0, 0, 0, 0, 0, 0, 0].map((value, sample) => {
      notePeak(counts, 'peak', value);
      const max = windowPeak(counts, 'peak', sample);
      advanceWindow(tally, sample);
      return max;
    });
    expect(maxima).toEqual([9, 9, 9, 9, 9, 9, 9, 9, 5, 0]);
  });

  test('rebuilds the retained samples from deltas', () => {
    const history = newHistory();
    let view: MetricsView | null = null;
    let known = 0;
    const look = (): void => {
      const delta = metricsSince(history, ['a', 'b'], known);
      if (delta === null) throw new Error('expected news');
      view = applyMetrics(view, delta);
      known = delta.from + delta.timesUs.length;
    };
    for (let i = 0; i < MAX_SAMPLES * 2; i++) {
      addSample(history, i, (write) => (i < 100 || i % 7 === 0 ? write('a', i) : undefined));
      packHistory(history);
      if (i % 13 === 0) look();
    }
    look();
    expect(history.timesUs.length).toBeLessThan(MAX_SAMPLES * 1.5);
    const anew = metricsSince(history, ['a', 'b'], 0);
    expect(view).toEqual({ first: anew?.first, timesUs: history.timesUs.slice(-1200), series: anew?.series });
    expect(anew?.series['b']?.every((value) => Number.isNaN(value))).toBe(true);
    const past = metricsSince(history, ['a'], 0, MAX_SAMPLES);
    expect(past?.timesUs[past.timesUs.length - 1]).toBe(MAX_SAMPLES);
    expect(past?.series['a']).toHaveLength(past?.timesUs.length ?? 0);
  });
});
