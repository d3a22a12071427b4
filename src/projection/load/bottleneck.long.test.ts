import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Hardware } from '../../engine/kernel/hardware.ts';
import type { Limit } from '../../engine/world/claim.ts';
import type { TimedCommand } from '../../engine/world/scenario.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { loadedScenario, STEADY_MS, type LoadedCluster } from '../../testing/loaded-cluster.ts';
import { seedCount } from '../../testing/sweep/seeds.ts';
import { findBottleneck } from './bottleneck.ts';
import type { Bottleneck } from '../load-view.ts';
import { sampleLoad } from './load-sample.ts';
import { measureLoad, type LoadMeasurement } from './measure-load.ts';

const CARD = { networkBytesPerSecond: 100_000 };
const ONE_REPLICA = [[1]];
const THREE_REPLICAS = [[1, 2, 3]];
const THREE_LEADERS = [...THREE_REPLICAS, [2, 3, 1], [3, 1, 2]];

const FAR_PRODUCER = {
  topic: 'orders',
  recordsPerSecond: 20,
  keyCount: 0,
  valueBytes: 1000,
  configs: { 'batch.size': '0', 'max.in.flight.requests.per.connection': '1' },
};

function measure(cluster: LoadedCluster, commands: readonly TimedCommand[] = [], durationMs = 15_000): LoadMeasurement {
  const player = newPlayer({ ...loadedScenario(cluster), commands }, { unchecked: true });
  playUntil(player, STEADY_MS);
  const before = sampleLoad(player.world);
  playUntil(player, STEADY_MS + durationMs);
  expect(player.rejections).toEqual([]);
  return measureLoad(before, sampleLoad(player.world));
}

const consumer = (config: object): LoadedCluster['cluster'] & object => ({
  consumers: [{ name: 'c', config: { topic: 'orders', configs: { 'auto.offset.reset': 'earliest' }, ...config } }],
});
const quota = (rates: object): TimedCommand[] => [{ atMs: 6000, command: { type: 'alterClientQuotas', ...rates } }];

describe('findBottleneck', () => {
  test('finds none while every client keeps up, although a card is almost full', () => {
    const load = measure({
      hardware: CARD,
      assignment: ONE_REPLICA,
      producer: { recordsPerSecond: 80 },
      cluster: consumer({}),
    });
    expect(Math.max(...load.gauges.map(({ use }) => use))).toBeGreaterThan(0.85);
    expect(findBottleneck(load)).toBeNull();
  });

  test.each<[string, Partial<Bottleneck>, LoadedCluster, TimedCommand[]?]>([
    [
      'the leader’s outgoing side with acks=all',
      { limit: 'networkOut', hosts: ['b1'], tiedWith: [] },
      { hardware: CARD, assignment: THREE_REPLICAS },
    ],
    [
      'only the incoming side with acks=1, although both are full',
      { limit: 'networkIn', hosts: ['b1'], tiedWith: ['networkOut'] },
      { hardware: CARD, assignment: THREE_REPLICAS, producer: { configs: { acks: '1' } } },
    ],
    [
      'the followers, if batches wait for them behind a CPU that is almost full',
      { limit: 'followerRoundTrip', tiedWith: ['producerCpu'] },
      {
        hardware: hardwareOf({ card: 2, disk: 3, threads: 1, cpu: 1 }),
        assignment: THREE_LEADERS,
        producer: {
          randomPadding: true,
          configs: { 'compression.type': 'lz4', 'buffer.memory': '262144', 'linger.ms': '200' },
        },
        cluster: { brokerConfigs: { 'num.io.threads': '1' } },
      },
    ],
    [
      'all brokers that are tied',
      { limit: 'networkIn', hosts: ['b1', 'b2', 'b3'] },
      { hardware: CARD, assignment: THREE_LEADERS },
    ],
    [
      'a follower’s slow disk',
      { limit: 'disk', hosts: ['b2'] },
      { hardware: { diskBytesPerSecond: 1_000_000, pageCacheBytes: 400_000 }, assignment: THREE_REPLICAS },
      [{ atMs: 5000, command: { type: 'slowDisk', machine: 'b2', factor: 10 } }],
    ],
    [
      'the disk, if the request thread is busy waiting for it',
      { limit: 'disk', hosts: ['b1'] },
      {
        hardware: { diskFlushMs: 20 },
        assignment: ONE_REPLICA,
        topicConfigs: { 'flush.messages': '1' },
        cluster: { brokerConfigs: { 'num.io.threads': '1' } },
      },
    ],
    [
      'the handling of one connection’s requests, which idle threads cannot share',
      { limit: 'requestHandling', hosts: ['b1'] },
      { hardware: { requestMs: 50 }, assignment: ONE_REPLICA },
    ],
    [
      'the round trip to distant followers',
      { limit: 'followerRoundTrip', hosts: ['b1'] },
      { hardware: { networkBytesPerSecond: 10_000_000 }, assignment: THREE_REPLICAS },
      [{ atMs: 5000, command: { type: 'slowLink', from: 'b1', to: 'b2', latencyMs: 100 } }],
    ],
    [
      'the round trip of a distant producer',
      { limit: 'clientRoundTrip', hosts: ['p'] },
      { hardware: { networkBytesPerSecond: 10_000_000 }, assignment: THREE_REPLICAS },
      [{ atMs: 5000, command: { type: 'slowLink', from: 'p', to: 'b1', latencyMs: 100 } }],
    ],
    [
      'no resource while the only replica is down',
      { limit: 'stalled' },
      { hardware: CARD, assignment: ONE_REPLICA },
      [{ atMs: 9000, command: { type: 'killProcess', machine: 'b1' } }],
    ],
    [
      'a stall of a slow producer, whose records all fit into one batch',
      { limit: 'stalled' },
      { hardware: CARD, assignment: ONE_REPLICA, producer: { recordsPerSecond: 5, valueBytes: 10 } },
      [{ atMs: 9000, command: { type: 'killProcess', machine: 'b1' } }],
    ],
    [
      'a stall if one of two partitions has no leader',
      { limit: 'stalled' },
      { hardware: CARD, assignment: [[1], [2]], producer: { recordsPerSecond: 5, keyCount: 50 } },
      [{ atMs: 9000, command: { type: 'killProcess', machine: 'b2' } }],
    ],
    [
      'a stall if every record is rejected',
      { limit: 'stalled' },
      {
        hardware: CARD,
        assignment: ONE_REPLICA,
        topicConfigs: { 'max.message.bytes': '200' },
        producer: { recordsPerSecond: 5 },
      },
    ],
    [
      'the round trip of a distant consumer whose lag grows',
      { limit: 'clientRoundTrip', client: 'c' },
      {
        hardware: CARD,
        assignment: ONE_REPLICA,
        producer: { recordsPerSecond: 30 },
        cluster: consumer({ configs: { 'max.partition.fetch.bytes': '1100' } }),
      },
      [{ atMs: 8000, command: { type: 'slowLink', from: 'c', to: 'b1', latencyMs: 100 } }],
    ],
    [
      'the round trip of a distant producer, although another one almost fills the card',
      { limit: 'clientRoundTrip', client: 'far', tiedWith: ['networkIn'] },
      { hardware: CARD, assignment: ONE_REPLICA, producer: { recordsPerSecond: 70 } },
      [
        { atMs: 5000, command: { type: 'addProducer', name: 'far', config: FAR_PRODUCER } },
        { atMs: 6000, command: { type: 'slowLink', from: 'far', to: 'b1', latencyMs: 100 } },
      ],
    ],
    [
      'the card, if a quota applied only at the very end',
      { limit: 'networkIn' },
      { hardware: CARD, assignment: ONE_REPLICA },
      [{ atMs: 24_500, command: { type: 'alterClientQuotas', producerByteRate: 1000 } }],
    ],
    [
      'a quota that holds back a few small records',
      { limit: 'quota' },
      { hardware: CARD, assignment: ONE_REPLICA, producer: { recordsPerSecond: 100, valueBytes: 10 } },
      quota({ producerByteRate: 200 }),
    ],
    [
      'the producer’s CPU',
      { limit: 'producerCpu', hosts: ['p'] },
      {
        hardware: { compressionNsPerByte: { lz4: 10_000 } },
        assignment: ONE_REPLICA,
        producer: { configs: { 'compression.type': 'lz4' } },
      },
    ],
    [
      'a slow consumer',
      { limit: 'consumerProcessing', client: 'c' },
      {
        hardware: CARD,
        assignment: ONE_REPLICA,
        producer: { recordsPerSecond: 50 },
        cluster: consumer({ processingMs: 50 }),
      },
    ],
    ...['0', 'all'].map((acks): [string, Partial<Bottleneck>, LoadedCluster, TimedCommand[]] => [
      `a producer’s quota with acks=${acks}`,
      { limit: 'quota', client: 'p' },
      { hardware: CARD, assignment: ONE_REPLICA, producer: { configs: { acks } } },
      quota({ producerByteRate: 20_000 }),
    ]),
  ])('names %s', (_, bottleneck, cluster, commands) => {
    expect(findBottleneck(measure(cluster, commands))).toMatchObject(bottleneck);
  });
});

type Part = 'card' | 'disk' | 'threads' | 'cpu';

/** The part of the hardware that lifts each limit. */
const PART_OF: Partial<Record<Limit, Part>> = {
  networkIn: 'card',
  networkOut: 'card',
  disk: 'disk',
  diskWait: 'disk',
  requestThreads: 'threads',
  requestHandling: 'threads',
  producerCpu: 'cpu',
};

type Speeds = Readonly<Record<Part, number>>;

/** At speed 1, each part alone carries about 100 records per second. */
function hardwareOf({ card, disk, threads, cpu }: Speeds): Hardware {
  return {
    networkBytesPerSecond: 100_000 * card,
    diskBytesPerSecond: 100_000 * disk,
    pageCacheBytes: 300_000,
    requestMs: 40 / threads,
    requestNsPerByte: 5000 / threads,
    compressionNsPerByte: { lz4: 10_000 / cpu },
  };
}

describe('doubling the named resource raises the rate unless another is tied with it, and doubling an idle one does not', async () => {
  const speed = fc.constantFrom(1, 2, 3, 30, 100);
  const clusters = fc.record({
    speeds: fc
      .record({ card: speed, disk: speed, threads: speed, cpu: speed })
      .filter((all) => Math.min(...Object.values(all)) <= 3),
    assignment: fc.constantFrom(ONE_REPLICA, THREE_REPLICAS, THREE_LEADERS),
    acks: fc.constantFrom('1', 'all'),
    threads: fc.constantFrom('1', '2'),
    hasConsumer: fc.boolean(),
  });
  const checked = { named: 0, idle: 0 };
  // Each cluster is a test of its own, because the sweep's clusters together take longer than a test may.
  test.each(await fc.sample(clusters, { numRuns: seedCount({ ci: 6, sweep: 150 }) }))(
    '%j',
    ({ speeds, assignment, acks, threads, hasConsumer }) => {
      // With acks=1 the rate falls later, once the followers are so far behind that the leader reads from its disk.
      const durationMs = acks === '1' && assignment !== ONE_REPLICA ? 45_000 : 15_000;
      const loadAt = (all: Speeds): LoadMeasurement =>
        measure(
          {
            hardware: hardwareOf(all),
            assignment,
            producer: {
              randomPadding: true,
              configs: { acks, 'compression.type': 'lz4', 'buffer.memory': '262144', 'linger.ms': '200' },
            },
            cluster: { brokerConfigs: { 'num.io.threads': threads }, ...(hasConsumer ? consumer({}) : {}) },
          },
          [],
          durationMs,
        );
      const rateOf = ({ producers }: LoadMeasurement): number => producers[0]?.acknowledgedPerSecond ?? 0;
      const load = loadAt(speeds);
      const doubled = (part: Part): LoadMeasurement => loadAt({ ...speeds, [part]: 2 * speeds[part] });
      const gainOf = (other: LoadMeasurement): number => rateOf(other) / rateOf(load);
      const { limit, tiedWith } = findBottleneck(load) ?? { limit: 'none', tiedWith: [] };
      expect(limit).not.toBe('none');
      const named = PART_OF[limit];
      if (named !== undefined && tiedWith.every((other) => PART_OF[other] === named)) {
        const faster = doubled(named);
        // Another limit can be nearer than its gauge suggests: followers that catch up send more, smaller fetches.
        const hasMoved = PART_OF[findBottleneck(faster)?.limit ?? 'none'] !== named;
        expect(gainOf(faster), `doubling ${named} for ${limit}`).toBeGreaterThan(hasMoved ? 1.05 : 1.1);
        checked.named += 1;
      }
      const idle = (['card', 'disk', 'threads', 'cpu'] as const).find((part) =>
        load.gauges.every(({ resource, use }) => PART_OF[resource] !== part || use < 0.05),
      );
      if (idle === undefined) return;
      expect(Math.abs(gainOf(doubled(idle)) - 1), `doubling the idle ${idle}`).toBeLessThan(0.1);
      checked.idle += 1;
    },
  );

  test('the clusters above doubled both named and idle resources', () => {
    expect(Math.min(checked.named, checked.idle)).toBeGreaterThan(1);
  });
});
