import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../machine/contract.ts';
import type { Scenario } from './scenario.ts';
import { runUntil } from './world.ts';
import { newWorld } from './new-world.ts';

function scenario(
  topics: Scenario['cluster']['topics'],
  consumerConfigs: Readonly<Record<string, string>> = {},
): Scenario {
  return {
    format: 1,
    name: 'auto-created-topics-test',
    title: { en: 'Auto-created topics', ko: '자동으로 만든 토픽' },
    seed: 3,
    cluster: {
      mode: 'zookeeper',
      zookeeperServers: 1,
      brokers: [1, 2, 3].map((brokerId) => ({ brokerId })),
      brokerConfigs: { 'num.partitions': '2', 'default.replication.factor': '3' },
      timing: 'kafka',
      epochMs: 1_700_000_000_000,
      topics,
      producers: [
        {
          name: 'p',
          config: { configs: { acks: 'all' }, topic: 'clicks', recordsPerSecond: 10, keyCount: 4, valueBytes: 100 },
        },
      ],
      consumers: [
        { name: 'c', config: { configs: { 'auto.offset.reset': 'earliest', ...consumerConfigs }, topic: 'views' } },
      ],
    },
    commands: [],
    claims: [],
    untilMs: 20_000,
  };
}

function partitionsWritten(played: Scenario): {
  readonly partitions: readonly string[];
  readonly consumerMadeItsTopic: boolean;
} {
  const world = newWorld(played);
  const traces: TraceRecord[] = [];
  runUntil(world, played.untilMs * 1000, { trace: (record) => void traces.push(record) });
  const written = traces.flatMap(({ event }) =>
    event.type === 'RecordsAcknowledged' ? [`${event.topic}-${event.partition}`] : [],
  );
  const led = traces.flatMap(({ event }) => (event.type === 'LeaderElected' ? [event.topic] : []));
  return { partitions: [...new Set(written)].sort(), consumerMadeItsTopic: led.includes('views') };
}

describe('auto-created topics', () => {
  test('creates a topic with the broker defaults when a producer or consumer requests it', () => {
    expect(partitionsWritten(scenario([]))).toEqual({
      partitions: ['clicks-0', 'clicks-1'],
      consumerMadeItsTopic: true,
    });
  });

  test('creates no topic for a consumer that disallows it', () => {
    expect(partitionsWritten(scenario([], { 'allow.auto.create.topics': 'false' })).consumerMadeItsTopic).toBe(false);
  });

  test('creates only the declared topics when a scenario lists them', () => {
    const listed = scenario([{ topic: 'clicks', partitionCount: 3, replicationFactor: 3 }]);
    expect(partitionsWritten(listed)).toEqual({
      partitions: ['clicks-0', 'clicks-1', 'clicks-2'],
      consumerMadeItsTopic: false,
    });
  });
});
