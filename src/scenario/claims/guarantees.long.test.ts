import { expect, test } from 'vitest';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { recordsOfReplica } from '../../projection/world-queries.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { producerSpec, scenarioWith, topicSpec } from '../../simulation/search.test-support.ts';
import { findViolation, type GuaranteeEvidence } from './guarantees.ts';
import { findOutputViolation } from './processor-output.ts';
import { groupMemberOf } from '../format/building-blocks.ts';
import { playScenario } from '../../runtime/in-process/play-scenario.ts';

type Configs = Readonly<Record<string, string>>;

/** Returns a topic whose only replica is on broker 1, and a producer that writes to it with two keys. */
function scenarioOf(topicConfigs: Configs, acks: string, commands: readonly Command[] = []): Scenario {
  const { name, config } = producerSpec('a', { acks });
  const topics = [{ ...topicSpec('a', topicConfigs), replicationFactor: 1, assignment: { 0: [1] } }];
  const brokerConfigs = { 'log.retention.check.interval.ms': '1000', 'log.cleaner.backoff.ms': '1000' };
  return scenarioWith({ topics, brokerConfigs, producers: [{ name, config: { ...config, keyCount: 2 } }] }, commands);
}

function played(scenario: Scenario, untilMs: number): GuaranteeEvidence {
  const trace: TraceRecord[] = [];
  const player = newPlayer(scenario, { onTrace: (record) => trace.push(record) });
  playUntil(player, untilMs);
  return { world: player.world, trace, view: { processing: [] } };
}

/** Counts the acknowledged records that are not in the log. */
function missingCount({ world, trace }: GuaranteeEvidence): number {
  const stored = new Set(recordsOfReplica(world, 1, 'a-0')?.map(({ value }) => value));
  const acknowledged = trace.flatMap(({ event }) => (event.type === 'RecordsAcknowledged' ? event.values : []));
  return acknowledged.filter((value) => !stored.has(value)).length;
}

const RETENTION = { 'segment.ms': '2000', 'retention.ms': '5000' };
const COMPACTION = { 'segment.ms': '2000', 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0.01' };

test.each([
  ['retention', 'all', RETENTION],
  ['retention', '0', RETENTION],
  ['compaction', 'all', COMPACTION],
  ['compaction', '0', COMPACTION],
])('records that %s removes are not lost with acks=%s', (_, acks, configs) => {
  const run = played(scenarioOf(configs, acks), 60_000);
  expect(missingCount(run)).toBeGreaterThan(10);
  expect(findViolation('no-loss', run)).toBeNull();
});

test('with acks=0, a missing record is lost only once a later one has arrived', () => {
  const scenario = scenarioOf({}, '0', [
    { type: 'pauseProcess', machine: 'b1' },
    { type: 'killProcess', machine: 'b1' },
    { type: 'start', machine: 'b1' },
  ]);
  const paused = played(scenario, 22_900);
  expect(missingCount(paused)).toBeGreaterThan(0);
  expect(findViolation('no-loss', paused)).toBeNull();
  expect(findViolation('no-loss', played(scenario, 70_000))).toMatchObject({ offset: -1, client: 'to-a' });
});

test('a claim about one group ignores what another repeats, and fails for a group that does not exist', () => {
  const consumers = ['billing', 'audit'].map((group) => ({ name: group, config: groupMemberOf('a', group) }));
  const base = scenarioOf({}, 'all');
  const claim = { type: 'guaranteeHolds', atMs: 50_000, guarantee: 'processed-exactly-once' } as const;
  const { claims } = playScenario({
    ...base,
    cluster: { ...base.cluster, consumers },
    commands: [{ atMs: 45_000, command: { type: 'seek', client: 'billing', topic: 'a', partition: 0, to: 0 } }],
    claims: [claim, ...['billing', 'audit', 'typo'].map((group) => ({ ...claim, group }))],
    untilMs: 50_000,
  });
  expect(claims.map(({ verdict }) => verdict?.holds)).toEqual([false, false, true, false]);
});

test('two equal inputs are not a repeated output, although one was processed before the output topic existed', () => {
  const { name, config } = producerSpec('a');
  const same: Command = { type: 'produce', client: name, topic: 'a', partition: 0, key: null, value: 'same' };
  const processor = {
    topic: 'a',
    outputTopic: 'b',
    group: 'copying',
    producerConfigs: { 'transactional.id': 'copier' },
  };
  const base = scenarioWith({
    topics: [topicSpec('a')],
    brokerConfigs: { 'auto.create.topics.enable': 'false' },
    producers: [{ name, config: { ...config, recordsPerSecond: 0 } }],
    processors: [{ name: 'copier', config: processor }],
  });
  const commands = [
    { atMs: 40_000, command: same },
    { atMs: 46_000, command: { type: 'createTopic', topic: 'b', partitionCount: 1, replicationFactor: 3 } as const },
    { atMs: 70_000, command: same },
  ];
  const evidence = played({ ...base, commands }, 90_000);
  const order = evidence.trace.flatMap(({ event }) =>
    event.type === 'RecordProcessed' || (event.type === 'TopicCreated' && event.topic === 'b') ? [event.type] : [],
  );
  expect(order).toEqual(['RecordProcessed', 'TopicCreated', 'RecordProcessed']);
  expect(findOutputViolation('processed-exactly-once', evidence.world, evidence.trace)).toBeNull();
});
