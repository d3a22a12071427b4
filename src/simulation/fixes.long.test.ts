import { expect, test } from 'vitest';
import { type ClusterSettings, newClusterScenario, DEFAULT_SETTINGS } from '../scenario/built-in/new-cluster.ts';
import type { Scenario, TimedCommand } from '../engine/world/scenario.ts';
import { type ConfigChange, applyChanges } from './fixes-apply.ts';
import type { Guarantee } from '../engine/world/claim.ts';
import { DEFAULT_FAULT_KINDS } from './fault-kinds.ts';
import { type Counterexample, violationIn } from './counterexample.ts';
import { prepareSearch, trySchedule } from './search.ts';
import { shrink } from './shrink.ts';
import { suggestFix, describeChange, type Fix } from './fixes.ts';
import { passed, playScenario } from '../runtime/in-process/play-scenario.ts';
import type { Command } from '../engine/world/command.ts';
import { acks1LosesData } from '../scenario/built-in/acks1-loses-data.ts';

const settings = (change: Partial<ClusterSettings>): Scenario =>
  newClusterScenario(
    { ...DEFAULT_SETTINGS, partitions: 1, zookeeperServers: 1, ...change },
    { title: 'Test', note: '' },
  );
const topicConfig = (name: 'unclean.leader.election.enable', to: string): ConfigChange => ({
  scope: 'topic',
  topic: 'orders',
  name,
  from: '',
  to,
});

function counterexampleOf(scenario: Scenario, guarantee: Guarantee, faults = DEFAULT_FAULT_KINDS): Counterexample {
  const search = prepareSearch({ scenario, guarantees: [guarantee], faults });
  for (let seed = 1; seed <= 500; seed++) {
    const found = trySchedule(search, seed);
    if (found === null) continue;
    const shrinking = shrink(found);
    for (;;) {
      const { value, done } = shrinking.next();
      if (done === true) return value;
    }
  }
  throw new Error('expected a counterexample');
}

test.each<[string, Scenario, Guarantee, readonly string[]]>([
  ['acks=1', settings({ acks: '1' }), 'no-loss', ['producer: acks=1 -> all']],
  [
    'unclean election',
    applyChanges(settings({ mode: 'zookeeper', minIsr: 1 }), [topicConfig('unclean.leader.election.enable', 'true')]),
    'no-loss',
    ['topic orders: unclean.leader.election.enable=true -> false'],
  ],
  [
    'no idempotence',
    settings({ acks: '1' }),
    'no-duplicates',
    ['producer: enable.idempotence=false -> true', 'producer: acks=1 -> all'],
  ],
])('suggests the change that prevents the violation caused by %s', (_, scenario, guarantee, expected) => {
  const fix = suggestFix(counterexampleOf(scenario, guarantee));
  expect(fix?.changes.map(describeChange)).toEqual(expected);
  expect(fix !== null && passed(playScenario(fix.scenario))).toBe(true);
});

test('suggests more replicas for a single replica that loses power', () => {
  const fix = suggestFix(
    counterexampleOf(settings({ brokers: 1, replicationFactor: 1, minIsr: 1 }), 'no-loss', ['power']),
  );
  expect(fix?.changes.map(describeChange)).toEqual([
    'topic orders: replication.factor=1 -> 3 (first add 2 brokers)',
    'topic orders: min.insync.replicas=1 -> 2',
  ]);
});

test('blames the settings that the user changed to, not those before the change', () => {
  const command: Command = { type: 'alterProducer', client: 'producer-1', configs: { acks: 'all' } };
  const scenario = { ...settings({ mode: 'zookeeper', acks: '1', minIsr: 1 }), commands: [{ atMs: 30_000, command }] };
  const counterexample = counterexampleOf(scenario, 'no-loss', ['cut', 'power']);
  expect(counterexample.scenario.commands.map((one) => one.command)).toContainEqual(command);
  expect(suggestFix(counterexample)?.changes.map(({ name }) => name)).not.toContain('acks');
});

test('does not suggest a change that only stops all writes', () => {
  const { cluster, commands, untilMs } = acks1LosesData;
  const fixWith = (more: readonly TimedCommand[]): Fix | null => {
    const scenario: Scenario = {
      ...acks1LosesData,
      cluster: {
        ...cluster,
        topics: cluster.topics.map((one) => ({ ...one, configs: { 'min.insync.replicas': '2' } })),
      },
      commands: [...commands, ...more].sort((a, b) => a.atMs - b.atMs),
      claims: [{ type: 'guaranteeHolds', atMs: untilMs, guarantee: 'no-loss' }],
    };
    const violation = violationIn(scenario);
    if (violation === null) throw new Error('expected a violation');
    return suggestFix({ scenario, violation, engineBug: null, firstStep: 3 });
  };
  expect(fixWith([])?.changes.map(describeChange)).toEqual(['producer: acks=1 -> all']);
  // With acks=all, nothing is acknowledged before the leader is killed, and afterwards these links drop every packet.
  const unreachable = ['b1', 'b2'].map((to): TimedCommand => ({
    atMs: 34_100,
    command: { type: 'slowLink', from: 'producer-1', to, latencyMs: 300, lossPercent: 100 },
  }));
  expect(fixWith(unreachable)).toBeNull();
});

test('a change overrides the commands that set the same config', () => {
  const base = settings({});
  const commands: readonly Command[] = [
    { type: 'alterProducer', client: 'producer-1', configs: { acks: '1', 'linger.ms': '5' } },
    { type: 'createTopic', topic: 'late', assignment: { 0: [2] } },
    { type: 'alterConfig', topic: 'late', remove: ['min.insync.replicas'] },
  ];
  const changed = applyChanges({ ...base, commands: commands.map((command) => ({ atMs: 30_000, command })) }, [
    { scope: 'producer', name: 'acks', from: '1', to: 'all' },
    { scope: 'topic', topic: 'late', name: 'min.insync.replicas', from: '1', to: '2' },
    { scope: 'topic', topic: 'late', name: 'replication.factor', from: '1', to: '3' },
    { scope: 'topic', topic: 'automatic', name: 'flush.messages', from: '5', to: '1' },
  ]);
  expect(changed.commands.map(({ command }) => command)).toEqual([
    { type: 'alterProducer', client: 'producer-1', configs: { acks: 'all', 'linger.ms': '5' } },
    { type: 'createTopic', topic: 'late', assignment: { 0: [2, 1, 3] }, configs: { 'min.insync.replicas': '2' } },
    { type: 'alterConfig', topic: 'late', remove: [], set: { 'min.insync.replicas': '2' } },
  ]);
  expect(changed.cluster.topics).toEqual(base.cluster.topics);
  expect(changed.cluster.brokerConfigs).toEqual({ 'log.flush.interval.messages': '1' });
});
