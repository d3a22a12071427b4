import { expect, test } from 'vitest';
import type { Command } from '../engine/world/command.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import { violationIn } from './counterexample.ts';
import { DEFAULT_FAULT_KINDS } from './fault-kinds.ts';
import { producerSpec, scenarioWith, topicSpec } from './search.test-support.ts';
import { prepareSearch, type Search } from './search.ts';
import { smallest } from './shrink-scenario.ts';
import { shrink } from './shrink.ts';

const SAFE = { 'min.insync.replicas': '2' };

function searchOf(scenario: Scenario): Search {
  return prepareSearch({ scenario, guarantees: ['no-loss'], faults: DEFAULT_FAULT_KINDS });
}

test('one topic of each combination of durability settings gets a producer', () => {
  const topics = [
    topicSpec('a', SAFE),
    topicSpec('b'),
    topicSpec('c', { 'min.insync.replicas': '1' }),
    topicSpec('d', { 'unclean.leader.election.enable': 'true' }),
    { ...topicSpec('e'), replicationFactor: 2 },
  ];
  const added = ['a', 'c', 'd', 'e'];
  expect(searchOf(scenarioWith({ topics, brokerConfigs: SAFE })).topics).toMatchObject({
    searched: added,
    withDefaultProducer: added,
    similar: ['b'],
    unacknowledged: [],
  });
});

test('a cluster with a producer gets more only for topics with other settings', () => {
  const topics = [topicSpec('a', SAFE), topicSpec('b', SAFE), topicSpec('c')];
  expect(searchOf(scenarioWith({ topics, producers: [producerSpec('b')] })).topics).toMatchObject({
    searched: ['b', 'c'],
    withDefaultProducer: ['c'],
    similar: ['a'],
  });
});

test('an added producer can write to a compacted topic', () => {
  const topics = [topicSpec('a', { 'cleanup.policy': 'compact' })];
  expect(searchOf(scenarioWith({ topics })).topics.searched).toEqual(['a']);
});

test('an added producer does not auto-create a topic that a command creates later', () => {
  const { booted } = searchOf(scenarioWith({}, [{ type: 'createTopic', ...topicSpec('a'), partitionCount: 2 }]));
  const created = booted.trace.map(({ event }) => event).filter(({ type }) => type === 'TopicCreated');
  expect(created).toMatchObject([{ topic: 'a', partitionCount: 2 }]);
});

const producers = [producerSpec('a', { acks: '1' })];
const single = [{ ...topicSpec('a'), replicationFactor: 1, assignment: { 0: [1] } }];

test.each<[string, Scenario]>([
  [
    'createTopic',
    scenarioWith({}, [
      { type: 'createTopic', ...topicSpec('a', SAFE) },
      { type: 'addProducer', ...producerSpec('a', { acks: '1' }) },
    ]),
  ],
  [
    'a reassignment and the broker that it needs',
    scenarioWith({ topics: single, producers }, [
      { type: 'addBroker', brokerId: 4 },
      { type: 'alterConfig', topic: 'a', set: { 'retention.ms': '-1' } },
      { type: 'alterConfig', topic: 'a', set: { 'retention.bytes': '-1' } },
      { type: 'alterPartitionReassignments', topic: 'a', partition: 0, replicas: [1, 2, 4] },
    ]),
  ],
  [
    'updateFeatures',
    scenarioWith({ mode: 'kraft', topics: single, producers }, [
      { type: 'updateFeatures', levels: { 'eligible.leader.replicas.version': 0 }, downgrade: 'safe' },
    ]),
  ],
])('shrinking keeps %s', (_, scenario) => {
  // Cutting the power of the whole cluster loses records with any settings, so the violation needs no set-up command.
  const powerCut = { atMs: 41_000, command: { type: 'siteReload', flushSequences: {} } } as const;
  const failing: Scenario = {
    ...scenario,
    commands: [...scenario.commands, powerCut],
    claims: [{ type: 'guaranteeHolds', atMs: 100_000, guarantee: 'no-loss' }],
    openMs: 40_000,
    untilMs: 100_000,
  };
  const violation = violationIn(failing);
  if (violation === null) throw new Error('expected a violation');
  const found = { scenario: failing, violation, engineBug: null, firstStep: scenario.commands.length };
  const typesOf = ({ commands }: Scenario): Command['type'][] => commands.map(({ command }) => command.type);
  expect(typesOf(smallest(shrink(found)).scenario)).toEqual(expect.arrayContaining(typesOf(scenario)));
});
