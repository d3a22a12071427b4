import { describe, expect, test } from 'vitest';
import { violationsOf } from '../engine/invariants/checker.ts';
import { required } from '../engine/kernel/assert.ts';
import type { Hardware } from '../engine/kernel/hardware.ts';
import { emptyMap, mapSet, mapValues } from '../engine/kernel/persistent-map.ts';
import { producerInProcess } from '../engine/machine/process-kinds.ts';
import { WINDOW_BYTES } from '../engine/machine/socket-buffers.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import type { Command } from '../engine/world/command.ts';
import { runnerOf } from '../engine/world/world-state.ts';
import type { TraceEvent } from '../projection/view.ts';
import { issueCommandNow, newPlayer, playUntil, type Player } from '../runtime/in-process/player.ts';
import { loadedScenario, STEADY_MS } from '../testing/loaded-cluster.ts';
import { IS_SWEEP } from '../testing/sweep/seeds.ts';
import { overfullQueues, undrainedQueues } from './bounded-queues.ts';
import { nowMs } from './fault-schedule.ts';

const RECORD_BYTES = 5000;
const LIGHT_RATE = 2;
/** Each of these takes at most 20 records per second. */
const CARD = { networkBytesPerSecond: 100_000 };
const DISK = { diskBytesPerSecond: 100_000, pageCacheBytes: 1_048_576 };
const THREAD = { requestNsPerByte: 10_000 };
const OVERLOAD_RATE = 200;
const BUFFER_BYTES = 500_000;
/** As in Kafka, a fetch of the default megabyte would time out on such a card, again and again. */
const FETCH_BYTES = '100000';
const STEP_MS = 500;

/** A cluster under a light load, whose queues are checked as it plays. */
class Run {
  readonly player: Player;
  readonly events: TraceEvent[] = [];
  /** The most bytes that the sockets of any one machine have held. */
  maxBufferedBytes = 0;
  hasBlocked = false;

  constructor(hardware: Hardware, configs: Readonly<Record<string, string>>) {
    const timeouts = { 'max.block.ms': '100', 'request.timeout.ms': '3000', 'delivery.timeout.ms': '4000' };
    const scenario = loadedScenario({
      hardware,
      assignment: [[1, 2, 3]],
      producer: {
        recordsPerSecond: LIGHT_RATE,
        valueBytes: RECORD_BYTES,
        configs: { 'batch.size': '32768', 'buffer.memory': String(BUFFER_BYTES), ...timeouts, ...configs },
      },
      cluster: {
        brokerConfigs: {
          'num.io.threads': '1',
          'queued.max.requests': '2',
          'replica.lag.time.max.ms': '5000',
          'replica.fetch.max.bytes': FETCH_BYTES,
        },
        consumers: [
          {
            name: 'c',
            config: { topic: 'orders', configs: { 'auto.offset.reset': 'earliest', 'fetch.max.bytes': FETCH_BYTES } },
          },
        ],
      },
    });
    this.player = newPlayer(scenario, { onTrace: ({ event }) => this.events.push(event) });
    this.play(STEADY_MS);
    // Records fail while the cluster starts, too.
    this.events.length = 0;
    this.hasBlocked = false;
  }

  issue(command: Command): void {
    expect(issueCommandNow(this.player, command)).toBeNull();
  }

  setRate(recordsPerSecond: number): void {
    this.issue({ type: 'alterProducer', client: 'p', workload: { recordsPerSecond } });
  }

  play(durationMs: number): void {
    const { world } = this.player;
    for (let leftMs = durationMs; leftMs > 0; leftMs -= STEP_MS) {
      playUntil(this.player, nowMs(world) + STEP_MS);
      expect(overfullQueues(world)).toEqual([]);
      for (const { state } of world.runners) {
        const segments = mapValues(state.sockets).flatMap(({ buffers }) => buffers?.incoming ?? []);
        const sizeBytes = segments.reduce((sum, segment) => sum + segment.sizeBytes, 0);
        this.maxBufferedBytes = Math.max(this.maxBufferedBytes, sizeBytes);
      }
      expect(this.producer().usedBytes).toBeLessThanOrEqual(BUFFER_BYTES);
      this.hasBlocked ||= this.producer().blocked.length > 0;
    }
  }

  producer() {
    return required(producerInProcess(runnerOf(this.player.world, 'p')?.state.process.state), 'a producer');
  }

  /** Returns the exceptions that records have failed with, and the errors for which batches were retried. */
  errors(): string[] {
    const names = this.events.flatMap((event) =>
      event.type === 'RecordsFailed' || event.type === 'ProduceRetried' ? [event.error] : [],
    );
    return [...new Set(names)].sort();
  }

  /** Ends the load, and expects the queues to drain and the cluster to work as before. */
  expectRecovery(): void {
    const { world, checker } = this.player;
    this.setRate(LIGHT_RATE);
    this.play(120_000);
    const [sinceUs, eventCount] = [world.nowUs, this.events.length];
    this.play(5000);
    const recent = this.events.slice(eventCount);
    const consumed = recent.flatMap((event) => (event.type === 'RecordsConsumed' ? event.values : []));
    expect(undrainedQueues(world, sinceUs)).toEqual([]);
    expect(clusterImage(world).partitions.find(({ topic }) => topic === 'orders')?.isr).toHaveLength(3);
    expect(recent.filter(({ type }) => type === 'RecordsFailed' || type === 'ProduceRetried')).toEqual([]);
    expect(consumed.length).toBeCloseTo(5 * LIGHT_RATE, -0.5);
    expect(violationsOf(checker)).toEqual([]);
  }
}

const FULL_BUFFER = ['BufferExhaustedException', 'TimeoutException'];

describe.each([
  ['network card', CARD],
  ['disk', DISK],
  ['request thread', THREAD],
])('ten times the load that a %s takes', (_, hardware) => {
  const ackSettings = IS_SWEEP || hardware === CARD ? ['0', '1', 'all'] : ['1'];
  test.each(ackSettings)('blocks send() and expires batches with acks=%s, until the load ends', (acks) => {
    const run = new Run(hardware, { acks });
    run.setRate(OVERLOAD_RATE);
    run.play(20_000);
    expect(run.hasBlocked).toBe(true);
    expect(run.errors()).toEqual(expect.arrayContaining(FULL_BUFFER));
    expect(run.maxBufferedBytes).toBeLessThan(3 * WINDOW_BYTES);
    run.expectRecovery();
  });
});

test.each(['0', '1', 'all'])('a paused broker makes requests with acks=%s time out, until it resumes', (acks) => {
  const run = new Run(CARD, { acks });
  run.setRate(OVERLOAD_RATE);
  run.issue({ type: 'pauseProcess', machine: 'b1' });
  run.play(8000);
  expect(run.hasBlocked).toBe(true);
  expect(run.errors()).toEqual([...FULL_BUFFER, 'REQUEST_TIMED_OUT'].sort());
  expect(run.maxBufferedBytes).toBeLessThan(3 * WINDOW_BYTES);
  run.issue({ type: 'resumeProcess', machine: 'b1' });
  run.expectRecovery();
});

test('a paused consumer holds one response, slows no producer and catches up when it resumes', () => {
  const run = new Run(CARD, { acks: 'all' });
  run.issue({ type: 'pauseProcess', machine: 'c' });
  run.play(60_000);
  expect([run.hasBlocked, run.errors()]).toEqual([false, []]);
  expect(run.maxBufferedBytes).toBeLessThan(3 * RECORD_BYTES);
  run.issue({ type: 'resumeProcess', machine: 'c' });
  run.expectRecovery();
});

test('connections that time out under a lasting overload do not pile up', () => {
  const run = new Run({ networkBytesPerSecond: 30_000 }, { acks: '1', 'delivery.timeout.ms': '60000' });
  run.setRate(OVERLOAD_RATE);
  run.play(120_000);
  expect(run.errors()).toContain('REQUEST_TIMED_OUT');
  expect(run.maxBufferedBytes).toBeLessThan(4 * WINDOW_BYTES);
});

test('the checks of the queues report one that is too long, and one that has not drained', () => {
  const run = new Run({ ...THREAD, ...DISK }, { acks: '1' });
  run.setRate(OVERLOAD_RATE);
  run.play(20_000);
  const { world } = run.player;
  expect(undrainedQueues(world, world.nowUs)).toContain('a receive buffer of b1 has not drained after healing');
  const runner = required(runnerOf(world, 'b1'), 'the leader');
  const { load, disk, sockets } = runner.state;
  const socket = required(
    mapValues(sockets).find(({ buffers }) => buffers?.incoming[0]?.packet),
    'a full socket',
  );
  const buffers = required(socket.buffers, 'its buffers');
  const packet = required(buffers.incoming[0]?.packet, 'a request');
  const incoming = Array.from({ length: 3 }, () => ({ sizeBytes: WINDOW_BYTES, packet }));
  runner.state = {
    ...runner.state,
    sockets: mapSet(sockets, String(socket.id), { ...socket, buffers: { ...buffers, incoming } }),
    load: { ...load, threads: { ...load.threads, queue: [packet, packet, packet] } },
    disk: { ...disk, coldPages: { ...disk.coldPages, ranges: emptyMap() } },
  };
  expect(overfullQueues(world)).toEqual([
    'b1 has 3 requests in its queue, above 2',
    'b1 has 204800 bytes in one receive buffer, above 102400',
    expect.stringMatching(/^b1 has \d+ clean pages in its cache, above 256$/),
  ]);
});
