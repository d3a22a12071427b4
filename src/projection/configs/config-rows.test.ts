import { describe, expect, test } from 'vitest';
import type { BrokerConfigSources } from '../../engine/configs/broker-sources.ts';
import type { ConfigsView, TopicView } from '../view.ts';
import {
  alterConfigCommand,
  choicesOf,
  configRows,
  configSubjects,
  isSetHere,
  type ConfigRow,
  type ConfigSubject,
} from './config-rows.ts';
import { readableAmount } from './readable-amount.ts';

const SOURCES: BrokerConfigSources = {
  staticConfigs: {
    'broker.id': '1',
    'log.roll.hours': '3',
    'replica.lag.time.max.ms': '6000',
    'num.partitions': '2',
    'num.network.threads': '4',
  },
  dynamicDefaultConfigs: { 'log.segment.bytes': '2048' },
  dynamicBrokerConfigs: { 'log.retention.ms': '5000', 'my.own': 'x' },
};
const CONFIGS: ConfigsView = {
  brokers: [{ brokerId: 1, sources: SOURCES }],
  clients: [{ name: 'producer-1', kind: 'producer', configs: { acks: '1', 'linger.ms': '500' } }],
  timing: { broker: { 'replica.lag.time.max.ms': '6000' }, producer: { 'linger.ms': '500' }, consumer: {} },
};
const TOPICS: readonly TopicView[] = [
  { topic: 'orders', partitionCount: 1, internal: false, configs: { 'min.insync.replicas': '2' }, deletion: null },
];
const VIEW = { configs: CONFIGS, topics: TOPICS };

function row(subject: ConfigSubject, name: string): ConfigRow {
  const found = configRows(VIEW, subject).find((one) => one.name === name);
  if (found === undefined) throw new Error(`no ${name}`);
  return found;
}
const BROKER = { kind: 'broker', brokerId: 1 } as const;
const CLUSTER = { kind: 'cluster' } as const;
const TOPIC = { kind: 'topic', topic: 'orders' } as const;

describe('config rows', () => {
  test('lists the cluster, each broker, each topic and each client as a subject', () => {
    expect(configSubjects(VIEW)).toEqual([CLUSTER, BROKER, TOPIC, { kind: 'client', name: 'producer-1' }]);
  });

  test.each<[ConfigSubject, string, Partial<ConfigRow>]>([
    [
      BROKER,
      'log.retention.ms',
      { value: '5000', source: 'broker', from: null, changeable: true, obeyed: true, kafkaDefault: null },
    ],
    [BROKER, 'log.segment.bytes', { value: '2048', source: 'cluster', kafkaDefault: '1073741824' }],
    [BROKER, 'replica.lag.time.max.ms', { value: '6000', source: 'timing', changeable: false }],
    [BROKER, 'num.partitions', { value: '2', source: 'scenario' }],
    [BROKER, 'num.network.threads', { value: '4', source: 'scenario', obeyed: false }],
    [BROKER, 'my.own', { value: null, source: 'broker', obeyed: false, type: 'UNKNOWN' }],
    [BROKER, 'log.roll.ms', { value: null, from: 'log.roll.hours' }],
    [CLUSTER, 'log.retention.ms', { value: null, source: 'kafka', from: 'log.retention.hours' }],
    [TOPIC, 'segment.bytes', { value: '2048', source: 'cluster', from: 'log.segment.bytes', changeable: true }],
    [TOPIC, 'min.insync.replicas', { value: '2', source: 'topic', kafkaDefault: '1' }],
    [{ kind: 'client', name: 'producer-1' }, 'linger.ms', { value: '500', source: 'timing', changeable: false }],
    [{ kind: 'client', name: 'producer-1' }, 'acks', { value: '1', source: 'scenario', kafkaDefault: 'all' }],
  ])('builds the row of %j for %s', (subject, name, expected) => {
    expect(row(subject, name)).toMatchObject(expected);
  });

  test('alters a config on the selected subject, and allows removing it only where it was set', () => {
    expect(alterConfigCommand(BROKER, 'log.retention.ms', null)).toEqual({
      type: 'alterConfig',
      broker: 1,
      remove: ['log.retention.ms'],
    });
    expect(alterConfigCommand(CLUSTER, 'a', 'b')).toEqual({ type: 'alterConfig', broker: 'default', set: { a: 'b' } });
    expect(alterConfigCommand(TOPIC, 'a', 'b')).toEqual({ type: 'alterConfig', topic: 'orders', set: { a: 'b' } });
    expect(isSetHere(row(BROKER, 'log.retention.ms'), BROKER)).toBe(true);
    expect(isSetHere(row(BROKER, 'log.segment.bytes'), BROKER)).toBe(false);
    expect(isSetHere(row(TOPIC, 'segment.bytes'), TOPIC)).toBe(false);
  });

  test('offers choices for booleans and enums, and free text otherwise', () => {
    expect(choicesOf(row(TOPIC, 'message.timestamp.type'))).toEqual(['CreateTime', 'LogAppendTime']);
    expect(choicesOf(row(TOPIC, 'unclean.leader.election.enable'))).toEqual(['true', 'false']);
    expect(choicesOf(row(TOPIC, 'cleanup.policy'))).toBeNull();
    expect(choicesOf(row(TOPIC, 'segment.bytes'))).toBeNull();
  });

  test.each([
    ['retention.ms', '604800000', { count: 7, unit: 'days' }],
    ['retention.ms', '-1', null],
    ['linger.ms', '500', null],
    ['segment.bytes', '1073741824', { count: 1, unit: 'GiB' }],
    ['max.message.bytes', '1048588', { count: 1, unit: 'MiB' }],
    ['flush.messages', '9223372036854775807', { count: 0, unit: 'unlimited' }],
    ['num.partitions', '5000', null],
  ])('converts %s=%s to a readable unit where one applies', (name, value, amount) => {
    expect(readableAmount(name, value)).toEqual(amount);
  });
});

test('a share consumer lacks the configs that Kafka rejects for it, and has no poll interval', () => {
  const clients = [
    { name: 'worker', kind: 'consumer', isShareConsumer: true, configs: { 'session.timeout.ms': '6000' } },
  ] as const;
  const rows = configRows({ configs: { ...CONFIGS, clients }, topics: [] }, { kind: 'client', name: 'worker' });
  const obeyed = new Map(rows.map((one) => [one.name, one.obeyed]));
  expect(
    ['auto.offset.reset', 'session.timeout.ms', 'max.poll.interval.ms', 'max.poll.records'].map((name) =>
      obeyed.get(name),
    ),
  ).toEqual([undefined, undefined, false, true]);
});
