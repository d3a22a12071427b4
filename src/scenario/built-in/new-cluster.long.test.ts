import { expect, test } from 'vitest';
import {
  type ClusterSettings,
  DEFAULT_SETTINGS,
  validateSettings,
  newClusterScenario,
  type SettingsError,
} from './new-cluster.ts';
import { parseScenario } from '../format/parse-scenario.ts';
import { playScenario } from '../../runtime/in-process/play-scenario.ts';

const INTRO = { title: 'Mine', note: 'A note.' };

test.each<Partial<ClusterSettings>>([
  {},
  { zookeeperServers: 1, brokers: 1, partitions: 1, replicationFactor: 1, minIsr: 1, acks: '0' },
  { brokers: 2, replicationFactor: 2, acks: '1', consumers: 2 },
  { zookeeperServers: 5, brokers: 7, topic: 'payments', partitions: 7, consumers: 3 },
])('a new cluster with %o uses every broker, and every consumer reads', (change) => {
  const settings = { ...DEFAULT_SETTINGS, ...change };
  expect(validateSettings(settings)).toBeNull();
  const scenario = newClusterScenario(settings, INTRO);
  expect(parseScenario(scenario)).toEqual({ ok: true, value: scenario });
  const [writers, readers] = [new Set<number>(), new Set<string>()];
  const { violations } = playScenario(scenario, {
    onTrace: ({ event }) => {
      if (event.type === 'RecordsAppended' && event.topic === settings.topic) writers.add(event.brokerId);
      if (event.type === 'RecordsConsumed') readers.add(event.client);
    },
  });
  expect(violations).toEqual([]);
  expect([writers.size, readers.size]).toEqual([settings.brokers, settings.consumers]);
});

test.each<[Partial<ClusterSettings>, SettingsError]>([
  [{ brokers: 2 }, { kind: 'tooFewBrokers', field: 'replicationFactor' }],
  [{ replicationFactor: 1 }, { kind: 'tooFewReplicas', field: 'minIsr' }],
  [{ partitions: 0 }, { kind: 'range', field: 'partitions' }],
  [{ brokers: 3.5 }, { kind: 'range', field: 'brokers' }],
  [{ consumers: Number.NaN }, { kind: 'range', field: 'consumers' }],
  [{ topic: 'my topic' }, { kind: 'topicName', field: 'topic' }],
  [{ topic: '' }, { kind: 'topicName', field: 'topic' }],
  [{ topic: '__consumer_offsets' }, { kind: 'internalTopic', field: 'topic' }],
])('rejects %o', (change, error) => {
  expect(validateSettings({ ...DEFAULT_SETTINGS, ...change })).toEqual(error);
});
