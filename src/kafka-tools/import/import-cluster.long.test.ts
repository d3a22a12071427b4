import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { projectView } from '../../projection/cluster/project.ts';
import type { PartitionView } from '../../projection/view.ts';
import { composeFile } from '../export/compose-file.ts';
import { realClusterOf } from '../export/real-cluster.ts';
import type { ImportNote } from './import-notes.ts';
import { importCluster, type ImportResult } from './imported-scenario.ts';
import { parseImport } from '../../app/files/parse-import.ts';
import { readText } from './import.test-support.ts';

const golden = (name: string): string =>
  readFileSync(new URL(`../../testing/goldens/cli/${name}`, import.meta.url), 'utf8');

const OFFSETS = 'GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID';
const MEMBERS = 'GROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS';

function imported(text: string, withProducers = false): Extract<ImportResult, { ok: true }> {
  const read = readText(text);
  if (!read.ok) throw new Error(`${read.line}: ${read.reason}`);
  const made = importCluster(read.cluster, { withProducers });
  if (!made.ok) throw new Error(made.reason);
  // The notes about configs have their own tests.
  return { ...made, notes: made.notes.filter(({ type }) => type !== 'sentence') };
}

/** Returns the partitions as stored in ZooKeeper when the scenario opens. */
function played({
  scenario,
  openAtMs,
}: Extract<ImportResult, { ok: true }>): (readonly [
  string,
  PartitionView['leader'],
  readonly number[],
  readonly number[],
])[] {
  const player = newPlayer(scenario);
  playUntil(player, openAtMs);
  expect(player.rejections).toEqual([]);
  const { partitions } = projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] });
  return partitions
    .filter(({ topic }) => !topic.startsWith('__'))
    .map(({ key, leader, replicas, isr }) => [key, leader, replicas, isr.toSorted((a, b) => a - b)]);
}

function typesOf(notes: readonly ImportNote[]): string[] {
  return notes.map((note) => note.type);
}

describe('importing kafka-topics.sh --describe output', () => {
  test('imports the last description from a terminal transcript with commands and errors', () => {
    const cluster = imported(golden('topics.txt'));
    expect(cluster.scenario.cluster.brokers).toEqual([{ brokerId: 1 }, { brokerId: 2 }, { brokerId: 3 }]);
    expect(cluster.scenario.cluster.topics).toMatchObject([
      { topic: 'shop', partitionCount: 4, configs: { 'min.insync.replicas': '2', 'retention.ms': '60000' } },
    ]);
    expect(played(cluster)).toEqual([
      ['shop-0', 3, [3, 2], [2, 3]],
      ['shop-1', 2, [2, 3, 1], [1, 2, 3]],
      ['shop-2', 3, [3, 1, 2], [1, 2, 3]],
      ['shop-3', 1, [1, 3, 2], [1, 2, 3]],
    ]);
    expect(cluster.notes).toContainEqual({ type: 'unread', line: 2 });
  });

  test('reproduces non-preferred leaders, offline partitions and shrunken ISRs, and accepts spaces for tabs', () => {
    const cluster = imported(`
Topic: pay TopicId: x1 PartitionCount: 3 ReplicationFactor: 2 Configs: cleanup.policy=compact,delete,no.such.config=1
   Topic: pay  Partition: 0  Leader: 2  Replicas: 1,2,3  Isr: 2,1
   Topic: pay  Partition: 1  Leader: none  Replicas: 4,3  Isr: 3  Elr: N/A
   Topic: pay  Partition: 2  Leader: 4  Replicas: 4,1  Isr: 4,1`);
    expect(played(cluster)).toEqual([
      ['pay-0', 2, [1, 2, 3], [1, 2]],
      ['pay-1', -1, [4, 3], [3]],
      ['pay-2', 4, [4, 1], [1, 4]],
    ]);
    expect(cluster.scenario.cluster.topics[0]?.configs).toEqual({ 'cleanup.policy': 'compact,delete' });
    expect(cluster.notes).toEqual([
      { type: 'dead', brokerIds: [3] },
      { type: 'configLeftOut', topic: 'pay', name: 'no.such.config', reason: null, release: '3.9' },
    ]);
    expect(cluster.scenario.text?.en).toMatch(/down: 3/);
  });

  test('cuts the link of a live replica missing from all of a leader’s ISRs, and adds a note if it is missing from only some', () => {
    const one = imported(`Topic: a Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,3
Topic: a Partition: 1 Leader: 3 Replicas: 3,2 Isr: 3,2`);
    expect(one.notes).toEqual([
      { type: 'producersAdded', count: 1 },
      { type: 'cut', from: 2, to: 1 },
    ]);
    expect(played(one)).toEqual([
      ['a-0', 1, [1, 2, 3], [1, 3]],
      ['a-1', 3, [3, 2], [2, 3]],
    ]);
    const other = imported(
      'Topic: a Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1\nTopic: a Partition: 1 Leader: 1 Replicas: 1,2 Isr: 1,2',
    );
    expect(other.notes).toEqual([
      { type: 'fewBrokers', count: 2 },
      { type: 'isrNotTaken', partition: 'a-0', isr: [1] },
    ]);
  });

  test('lets a later report on some partitions override the full description', () => {
    const { notes } = imported(`Topic: a Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3
$ kafka-topics.sh --describe --under-replicated-partitions
Topic: a Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2`);
    expect(notes).toEqual([{ type: 'dead', brokerIds: [3] }]);
  });

  test('replays a running reassignment without treating the added broker as dead', () => {
    const { scenario, notes } = imported(
      'Topic: a Partition: 0 Leader: 1 Replicas: 3,2,1 Isr: 1,2 Adding Replicas: 3 Removing Replicas: 1',
    );
    expect(typesOf(notes)).toEqual(['planAsCommands']);
    expect(scenario.cluster.topics).toMatchObject([{ assignment: { 0: [1, 2] } }]);
    expect(scenario.commands.at(-1)?.command).toEqual({
      type: 'alterPartitionReassignments',
      topic: 'a',
      partition: 0,
      replicas: [3, 2],
    });
  });

  test('renumbers broker ids above 1000 from 1 and leaves internal topics to Kafka', () => {
    const { scenario, notes } = imported(`Topic: a Partition: 0 Leader: 1002 Replicas: 1001,1002 Isr: 1002,1001
Topic: __consumer_offsets Partition: 0 Leader: 1003 Replicas: 1003 Isr: 1003`);
    expect(scenario.cluster.brokers.map((broker) => broker.brokerId)).toEqual([1, 2, 3]);
    expect(scenario.cluster.topics).toMatchObject([{ topic: 'a', assignment: { 0: [2, 1] } }]);
    expect(typesOf(notes)).toEqual(['brokersRenumbered', 'internalTopic']);
  });

  test.each<[string, number, RegExp]>([
    ['hello', 1, /expected the output of kafka-topics.sh --describe/],
    ['Topic: a Partition: x Leader: 1 Replicas: 1 Isr: 1', 1, /a partition number, got "x"/],
    ['\n\nTopic: a Partition: 0 Leader: 1 Replicas: 1,1 Isr: 1', 3, /brokers such as 1,2,3 after "Replicas:"/],
    ['Topic: a Partition: 0 Leader: one Replicas: 1 Isr: 1', 1, /a broker id or none/],
    [
      'Topic: a Partition: 0 Leader: 1 Replicas: 1 Isr: 1\nTopic: a Partition: 0 Leader: 1 Replicas: 1 Isr: 1',
      2,
      /described twice/,
    ],
    ['Topic: a Partition: 0 Leader: 2 Replicas: 1 Isr: 1', 1, /the leader 2 is not one of the replicas/],
    ['{"version":1,\n"partitions":[}', 2, /column 15: invalid JSON/],
    ['{"version":1,"topics":[{"topic":"a"}]}', 1, /or a plan for kafka-reassign-partitions/],
    [
      '{"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[]}]}',
      1,
      /the replicas of a-0 must not be empty/,
    ],
  ])('rejects %j at line %i', (text, line, reason) => {
    expect(readText(text)).toEqual({ ok: false, line, reason: expect.stringMatching(reason) });
  });
});

describe('importing kafka-consumer-groups.sh --describe output', () => {
  test("creates a consumer with the group's assignor for each member", () => {
    const { scenario, notes } = imported(
      golden('groups.txt').split('$ kafka-consumer-groups.sh --describe --group nobody')[0] ?? '',
    );
    const config = {
      topic: 'shop',
      group: 'billing',
      configs: {
        'auto.offset.reset': 'earliest',
        'partition.assignment.strategy': 'org.apache.kafka.clients.consumer.RangeAssignor',
      },
    };
    expect(scenario.cluster.consumers).toEqual([
      { name: 'console-consumer', config },
      { name: 'console-consumer-2', config },
    ]);
    expect(scenario.cluster.topics).toEqual([{ topic: 'shop', partitionCount: 4, replicationFactor: 3 }]);
    expect(typesOf(notes)).toEqual(['brokersUnknown', 'placedByKafka', 'recordsNotTaken']);
  });

  test('adds a note for an empty group and uses the topics described with it', () => {
    const text = `Topic: shop Partition: 0 Leader: 5 Replicas: 5 Isr: 5
Consumer group 'audit' has no active members.`;
    const { scenario, notes } = imported(text, true);
    expect(scenario.cluster.consumers).toEqual([]);
    expect(scenario.cluster.producers).toMatchObject([{ name: 'producer-1', config: { topic: 'shop' } }]);
    expect(typesOf(notes)).toEqual(['fewBrokers', 'producersAdded', 'groupWithoutMembers']);
  });

  test.each(['5', '5,4'])(
    'forms a group with only brokers %s, and exports the same settings for Docker Compose',
    (replicas) => {
      const { scenario, notes } = imported(
        `Topic: a Partition: 0 Leader: 5 Replicas: ${replicas} Isr: ${replicas}\n${OFFSETS}\ng a 0 1 1 0 c-1 /10.0.0.1 c`,
      );
      const player = newPlayer(scenario);
      playUntil(player, 35_000);
      const view = projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] });
      expect(view.groups).toMatchObject([{ groupId: 'g', state: 'Stable' }]);
      const count = view.brokers.length;
      expect(notes).toContainEqual({ type: 'fewBrokers', count });
      const given = parseImport(JSON.stringify(scenario), { withProducers: false });
      const compose = given.ok ? composeFile(realClusterOf(given.run, view)) : given.reason;
      for (const name of [
        'offsets.topic.replication.factor',
        'transaction.state.log.replication.factor',
        'transaction.state.log.min.isr',
      ])
        expect(compose).toContain(`- ${name}=${count}\n`);
    },
  );

  test('notes missing topics for a members-only listing, and missing members for a rebalancing or state-only group', () => {
    const { notes } = imported(`${MEMBERS}
a c-1 /10.0.0.1 c 2

Warning: Consumer group 'b' is rebalancing.

${OFFSETS}
b shop 0 - 1 - - - -

GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS
c b1:9092 (1) range Stable 2
d b1:9092 (1) Empty 0`);
    expect(notes.slice(2)).toEqual([
      { type: 'groupWithoutTopics', group: 'a' },
      { type: 'membersNotNamed', group: 'b' },
      { type: 'membersNotNamed', group: 'c' },
      { type: 'groupWithoutMembers', group: 'd' },
    ]);
  });

  test('keeps columns aligned when a member has no instance id or client id', () => {
    const { scenario } = imported(`GROUP CONSUMER-ID GROUP-INSTANCE-ID HOST CLIENT-ID #PARTITIONS ASSIGNMENT
g one-1 one /10.0.0.1 c 1 (0)
g c-2       /10.0.0.2 c 1 (1)
${OFFSETS}
g shop 2 1 1 0 -3 /10.0.0.3`);
    expect(scenario.cluster.consumers.map(({ name, config }) => [name, config.configs['group.instance.id']])).toEqual([
      ['one', 'one'],
      ['c', undefined],
      ['consumer-', undefined],
    ]);
  });

  test.each([OFFSETS, MEMBERS, 'GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS'])(
    'does not parse other tool output after %s as a group',
    (head) => {
      const others = ['topics.txt', 'configs.txt'].map(golden).join('\n');
      const read = readText(
        `${head}\nError: Consumer group 'nobody' does not exist.\n${others}\n${golden('groups.txt')}`,
      );
      expect(read.ok && read.cluster.groups.map(({ group }) => group)).toEqual(['billing']);
    },
  );
});

describe('importing a kafka-reassign-partitions.sh plan', () => {
  const plan = '{"version":1,"partitions":[{"topic":"shop","partition":1,"replicas":[2,3],"log_dirs":["any","any"]}]}';

  test('treats a plan on its own as the current assignment', () => {
    const { scenario, notes } = imported(plan);
    expect(scenario.cluster.topics).toEqual([
      { topic: 'shop', partitionCount: 2, replicationFactor: 2, assignment: { 0: [2, 3], 1: [2, 3] } },
    ]);
    expect(notes).toEqual([
      { type: 'fewBrokers', count: 2 },
      { type: 'partitionsAdded', topic: 'shop', partitions: [0] },
    ]);
  });

  test('treats a plan for undescribed topics as their current assignment, with an optional version', () => {
    const { scenario } = imported(
      `Topic: a Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n${plan.replace('"version":1,', '')}`,
    );
    expect(scenario.cluster.topics).toMatchObject([{ topic: 'a' }, { topic: 'shop', assignment: { 1: [2, 3] } }]);
    expect(scenario.commands).toEqual([]);
  });

  test('executes a plan that follows the current assignment or a topic description', () => {
    const current = plan.replace('[2,3]', '[1,2]');
    const generated = `Current partition replica assignment\n${current}\n\nProposed partition reassignment configuration\n${plan}`;
    for (const text of [generated, `Topic: shop Partition: 1 Leader: 1 Replicas: 1,2 Isr: 1,2\n${plan}`]) {
      const { scenario, openAtMs } = imported(text);
      expect(scenario.cluster.topics).toMatchObject([{ assignment: { 1: [1, 2] } }]);
      expect(scenario.commands).toEqual([
        {
          atMs: openAtMs + 18_000,
          command: { type: 'alterPartitionReassignments', topic: 'shop', partition: 1, replicas: [2, 3] },
        },
      ]);
    }
  });
});

test('parses any text or rejects it with a line number, and never throws', async () => {
  const lines = `${golden('topics.txt')}\n${golden('groups.txt')}`.split('\n');
  const piece = fc.oneof(
    fc.constantFrom(...lines),
    fc.string({ maxLength: 20 }),
    fc.constantFrom('Topic:', ' Isr:', '{', '}', '\t', 'GROUP TOPIC LOG-END-OFFSET x'),
  );
  await fc.assert(
    fc.property(fc.array(fc.tuple(piece, fc.constantFrom('\n', '', ' ')), { maxLength: 12 }), (parts) => {
      const text = parts.flat().join('');
      const read = readText(text);
      if (read.ok) expect(typeof importCluster(read.cluster, { withProducers: true }).ok).toBe('boolean');
      else expect(read.line).toBeLessThanOrEqual(text.split('\n').length);
    }),
    { numRuns: 500 },
  );
});
