import type { Scenario } from '../../engine/world/scenario.ts';
import { ALL_CODECS, type AnyCodec } from './written-segments.ts';
import type { Command } from '../../engine/world/command.ts';

/** The run starts one day in the past, so that no record is old enough for retention to delete it. */
const DAY_MS = 86_400_000;
const FIRST_CHANGE_MS = 20_000;
const STOP_BROKER_MS = 40_000;
const STOP_CONTROL_PLANE_MS = 60_000;

/** A group that has two active members when the broker stops. */
export const HANDOVER_GROUP = 'billing';

/** A share group that accepts 100 of a topic's 300 records. */
export const HANDOVER_SHARE_GROUP = 'packing';
export const SHARE_STATE_CONFIGS = {
  'share.coordinator.state.topic.num.partitions': '1',
  'share.coordinator.state.topic.replication.factor': '1',
  'share.coordinator.state.topic.min.isr': '1',
};
const DELETED_TOPIC = 'scratch';
export const HANDOVER_RETENTION_MS = 30 * DAY_MS;

export function topicOf(codec: AnyCodec): string {
  return `orders-${codec}`;
}

/**
 * Returns the scenario whose disks are handed to a real Kafka: one broker with the given log dirs, one ZooKeeper
 * server, a topic and a producer per codec, a consumer group, and a clean shutdown.
 */
export function handoverScenario(nowMs: number, logDirs: readonly string[]): Scenario {
  return {
    format: 1,
    name: 'handover',
    title: { en: 'Handover', ko: '인계' },
    seed: 1,
    cluster: {
      mode: 'zookeeper',
      zookeeperServers: 1,
      brokers: [{ brokerId: 1 }],
      brokerConfigs: {
        'log.dirs': logDirs.map((dir) => `/${dir}`).join(','),
        'offsets.topic.num.partitions': '1',
        'offsets.topic.replication.factor': '1',
      },
      timing: 'classroom',
      epochMs: nowMs - DAY_MS,
      topics: ALL_CODECS.map((codec) => ({ topic: topicOf(codec), partitionCount: 2, replicationFactor: 1 })),
      producers: ALL_CODECS.map((codec) => ({
        name: `producer-${codec}`,
        config: {
          configs: { acks: 'all', 'linger.ms': '500', ...compression(codec) },
          topic: topicOf(codec),
          recordsPerSecond: 20,
          keyCount: 5,
          valueBytes: 40,
          recordCount: 300,
        },
      })),
      // The long session timeout keeps the members in the group until the real broker has started.
      consumers: ['consumer-1', 'consumer-2'].map((name) => ({
        name,
        config: {
          configs: { 'session.timeout.ms': '1200000', 'auto.offset.reset': 'earliest' },
          topic: topicOf('none'),
          group: HANDOVER_GROUP,
        },
      })),
    },
    commands: [
      { atMs: STOP_BROKER_MS, command: { type: 'stopProcess', machine: 'b1' } },
      { atMs: STOP_CONTROL_PLANE_MS, command: { type: 'stopProcess', machine: 'zk1' } },
    ],
    claims: [],
    untilMs: STOP_CONTROL_PLANE_MS + 10_000,
  };
}

/**
 * Returns the same run with one KRaft controller. It takes several snapshots, and its metadata log also has a changed
 * config, an added partition, a deleted topic and a second leader epoch.
 */
export function kraftHandoverScenario(nowMs: number, logDirs: readonly string[]): Scenario {
  const scenario = handoverScenario(nowMs, logDirs);
  const { cluster } = scenario;
  const commands: readonly Command[] = [
    { type: 'createTopic', topic: DELETED_TOPIC, partitionCount: 1, replicationFactor: 1 },
    { type: 'createPartitions', topic: DELETED_TOPIC, totalCount: 2 },
    { type: 'alterConfig', topic: topicOf('none'), set: { 'retention.ms': String(HANDOVER_RETENTION_MS) } },
    { type: 'deleteTopic', topic: DELETED_TOPIC },
    { type: 'killProcess', machine: 'c101' },
    { type: 'start', machine: 'c101' },
  ];
  return {
    ...scenario,
    cluster: {
      ...cluster,
      mode: 'kraft',
      brokerConfigs: {
        ...cluster.brokerConfigs,
        'metadata.log.max.record.bytes.between.snapshots': '4096',
        ...SHARE_STATE_CONFIGS,
      },
      shareConsumers: [
        {
          name: 'worker',
          config: { topic: topicOf('gzip'), group: HANDOVER_SHARE_GROUP, configs: {}, console: { maxRecords: 100 } },
        },
      ],
    },
    commands: [
      {
        atMs: 2000,
        command: { type: 'alterConfig', group: HANDOVER_SHARE_GROUP, set: { 'share.auto.offset.reset': 'earliest' } },
      },
      { atMs: STOP_BROKER_MS - 4000, command: { type: 'stopProcess', machine: 'worker' } },
      ...commands.map((command, i) => ({ atMs: FIRST_CHANGE_MS + 2000 * i, command })),
      { atMs: STOP_BROKER_MS, command: { type: 'stopProcess', machine: 'b1' } },
      { atMs: STOP_CONTROL_PLANE_MS, command: { type: 'stopProcess', machine: 'c101' } },
    ],
  };
}

function compression(codec: AnyCodec): Readonly<Record<string, string>> {
  return codec === 'none' ? {} : { 'compression.type': codec };
}
