import { validateTopicName } from '../../engine/broker/metadata/topic-name.ts';
import type { Scenario, ClusterMode } from '../../engine/world/scenario.ts';
import { threeBrokers, CITY_KEYS, groupMemberOf, QUICK_METADATA } from '../format/building-blocks.ts';
import { inOneLanguage } from '../../engine/kernel/language.ts';
import { onSmallMachines } from './under-load.ts';

/** The zones of the brokers and clients in each layout. A tie-breaker is one more zone, with one server of the quorum. */
export const ZONE_LAYOUTS = {
  oneZone: [],
  threeZones: ['a', 'b', 'c'],
  twoZones: ['a', 'b'],
  tieBreaker: ['a', 'b'],
} as const;
export type ZoneLayout = keyof typeof ZONE_LAYOUTS;

/** The settings of the New cluster form. */
export interface ClusterSettings {
  readonly mode: ClusterMode;
  /** The number of ZooKeeper servers or controllers. */
  readonly zookeeperServers: number;
  readonly zones: ZoneLayout;
  readonly brokers: number;
  readonly topic: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly minIsr: number;
  readonly acks: '0' | '1' | 'all';
  readonly consumers: number;
  /** Small machines always have Kafka's timing, because slow motion would hide their limits. */
  readonly machines: 'unlimited' | 'small';
  readonly timing: 'classroom' | 'kafka';
}

export const DEFAULT_SETTINGS: ClusterSettings = {
  mode: 'kraft',
  zookeeperServers: 3,
  zones: 'oneZone',
  brokers: 3,
  topic: 'orders',
  partitions: 3,
  replicationFactor: 3,
  minIsr: 2,
  acks: 'all',
  consumers: 1,
  machines: 'unlimited',
  timing: 'classroom',
};

/** The inclusive range of each count. */
export const COUNT_RANGES = {
  brokers: { min: 1, max: 7 },
  partitions: { min: 1, max: 24 },
  replicationFactor: { min: 1, max: 7 },
  minIsr: { min: 1, max: 7 },
  consumers: { min: 0, max: 8 },
} as const;
export type CountName = keyof typeof COUNT_RANGES;

export type SettingsError =
  | { readonly kind: 'range'; readonly field: CountName }
  | { readonly kind: 'topicName' | 'internalTopic'; readonly field: 'topic' }
  | { readonly kind: 'emptyZone' | 'noTie'; readonly field: 'zones' }
  | { readonly kind: 'tooFewBrokers'; readonly field: 'replicationFactor' }
  | { readonly kind: 'tooFewReplicas'; readonly field: 'minIsr' };

/** Returns the first reason why these settings cannot make a working cluster, or null. */
export function validateSettings(settings: ClusterSettings): SettingsError | null {
  for (const field of Object.keys(COUNT_RANGES) as CountName[]) {
    const count = settings[field];
    const { min, max } = COUNT_RANGES[field];
    if (!Number.isInteger(count) || count < min || count > max) return { kind: 'range', field };
  }
  if (validateTopicName(settings.topic) !== null) return { kind: 'topicName', field: 'topic' };
  if (settings.topic.startsWith('__')) return { kind: 'internalTopic', field: 'topic' };
  if (settings.brokers < ZONE_LAYOUTS[settings.zones].length) return { kind: 'emptyZone', field: 'zones' };
  if (settings.zones === 'tieBreaker' && settings.zookeeperServers === 1) return { kind: 'noTie', field: 'zones' };
  if (settings.replicationFactor > settings.brokers) return { kind: 'tooFewBrokers', field: 'replicationFactor' };
  return settings.minIsr > settings.replicationFactor ? { kind: 'tooFewReplicas', field: 'minIsr' } : null;
}

interface Intro {
  readonly title: string;
  readonly note: string;
}

/** Returns a scenario with one topic, one producer of readable values and one consumer group. */
export function newClusterScenario(settings: ClusterSettings, intro: Intro): Scenario {
  const scenario = withUnlimitedMachines(settings, intro);
  return settings.machines === 'small' ? onSmallMachines(scenario) : scenario;
}

function withUnlimitedMachines(settings: ClusterSettings, { title, note }: Intro): Scenario {
  const { mode, zookeeperServers, brokers, topic, partitions, replicationFactor, minIsr, acks, consumers } = settings;
  const numbersUpTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);
  const racks: readonly string[] = ZONE_LAYOUTS[settings.zones];
  const inZone = (index: number): { rack?: string } =>
    racks.length === 0 ? {} : { rack: racks.at(index % racks.length) ?? '' };
  const quorumRacks = racks.length === 3 || settings.zones === 'tieBreaker' ? ['a', 'b', 'c'] : racks;
  return {
    format: 1,
    name: 'my-cluster',
    title: inOneLanguage(title),
    seed: 1,
    cluster: threeBrokers({
      mode,
      timing: settings.timing,
      zookeeperServers,
      brokers: numbersUpTo(brokers).map((brokerId) => ({
        brokerId,
        ...inZone(Math.floor(((brokerId - 1) * racks.length) / brokers)),
      })),
      ...(racks.length === 0
        ? {}
        : { zookeeperRacks: [quorumRacks, quorumRacks, quorumRacks].flat().slice(0, zookeeperServers) }),
      // The internal topics have three replicas by default, so a smaller cluster could not create them.
      brokerConfigs:
        brokers >= 3
          ? {}
          : {
              'offsets.topic.replication.factor': String(brokers),
              'transaction.state.log.replication.factor': String(brokers),
              'transaction.state.log.min.isr': '1',
            },
      topics: [
        { topic, partitionCount: partitions, replicationFactor, configs: { 'min.insync.replicas': String(minIsr) } },
      ],
      producers: [
        {
          name: 'producer-1',
          ...inZone(0),
          config: {
            configs: { acks, ...(acks === 'all' ? {} : { 'enable.idempotence': 'false' }), ...QUICK_METADATA },
            topic,
            recordsPerSecond: Math.min(partitions, 4),
            // Keys spread the records over all partitions. Without keys they would stay on one for a long time.
            ...(partitions <= 3 ? CITY_KEYS : { keyCount: partitions * 8 }),
            valueBytes: 0,
            valueLabel: 'order',
          },
        },
      ],
      consumers: numbersUpTo(consumers).map((n) => ({
        name: `consumer-${n}`,
        ...inZone(-n),
        config: groupMemberOf(topic, 'readers'),
      })),
    }),
    commands: [],
    ...(note === '' ? {} : { text: inOneLanguage(note) }),
    claims: [],
    // The consumer group has its assignments by this time.
    openMs: 33_000,
    untilMs: 60_000,
  };
}
