import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Command } from '../engine/world/command.ts';
import { issueCommandNow, newPlayer, playUntil } from '../runtime/in-process/player.ts';
import { idleScenario } from '../conformance/idle-scenario.ts';

/** The output of Kafka's own tools, keyed by command line (`$ kafka-topics.sh ...`). */
const RECORDED = new Map(
  readFileSync(new URL('./goldens/cli/topics.txt', import.meta.url), 'utf8')
    .split(/^\$ /m)
    .slice(1)
    .map((block) => [block.slice(0, block.indexOf('\n')), block.slice(block.indexOf('\n') + 1).trimEnd()] as const),
);

const SCENARIO = idleScenario('golden-topics', {
  zookeeperServers: 3,
  brokers: [{ brokerId: 1 }, { brokerId: 2 }, { brokerId: 3 }],
  brokerConfigs: { 'auto.leader.rebalance.enable': 'false' },
});

const shop = 'shop';
const STEPS: readonly (readonly [string, Command])[] = [
  [
    'kafka-topics.sh --create --topic shop --partitions 3 --replication-factor 3 --config min.insync.replicas=2',
    {
      type: 'createTopic',
      topic: shop,
      assignment: { 0: [1, 2, 3], 1: [2, 3, 1], 2: [3, 1, 2] },
      configs: { 'min.insync.replicas': '2' },
    },
  ],
  ['kafka-topics.sh --create --topic shop (again)', { type: 'createTopic', topic: shop }],
  [
    'kafka-topics.sh --create --topic big --replication-factor 4',
    { type: 'createTopic', topic: 'big', replicationFactor: 4 },
  ],
  ["kafka-topics.sh --create --topic 'bad name'", { type: 'createTopic', topic: 'bad name' }],
  ['kafka-topics.sh --alter --topic shop --partitions 2', { type: 'createPartitions', topic: shop, totalCount: 2 }],
  ['kafka-topics.sh --alter --topic shop --partitions 3', { type: 'createPartitions', topic: shop, totalCount: 3 }],
  ['', { type: 'createPartitions', topic: shop, totalCount: 4 }],
  ['kafka-topics.sh --describe --topic shop', { type: 'describeTopics', topics: [shop] }],
  ['kafka-topics.sh --describe --topic nope', { type: 'describeTopics', topics: ['nope'] }],
  ['', { type: 'alterConfig', topic: shop, set: { 'retention.ms': '60000' } }],
  [
    'kafka-reassign-partitions.sh --execute (shop-0 to [3,2])',
    { type: 'alterPartitionReassignments', topic: shop, partition: 0, replicas: [3, 2] },
  ],
  ['kafka-topics.sh --describe --topic shop (after)', { type: 'describeTopics', topics: [shop] }],
];

test('matches the recorded tool output when topics are created, expanded, reassigned, described or rejected', () => {
  const output: string[] = [];
  const player = newPlayer(SCENARIO, {
    onTrace: ({ event }) => {
      if (event.type === 'CommandDone') output.push(event.text);
      if (event.type === 'CommandRefused') output.push(`Error while executing topic command : ${event.message}`);
    },
  });
  let atMs = 15_000;
  for (const [recorded, command] of STEPS) {
    playUntil(player, atMs);
    output.length = 0;
    expect(issueCommandNow(player, command)).toBeNull();
    playUntil(player, (atMs += 5000));
    const text = output.join('\n').replace(/TopicId: \S+/, 'TopicId: <id>');
    expect(text, JSON.stringify(command)).not.toBe('');
    if (recorded !== '') expect(RECORDED.get(recorded), recorded).toContain(text);
  }
});
