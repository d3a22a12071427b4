import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { mapEntries } from '../engine/kernel/persistent-map.ts';
import { compareStrings } from '../engine/kernel/order.ts';
import { statOf } from '../engine/control-plane/zookeeper/ensemble/znode-tree.ts';
import type { Command } from '../engine/world/command.ts';
import { issueCommand, runUntil } from '../engine/world/world.ts';
import { newWorld } from '../engine/world/new-world.ts';
import type { World } from '../engine/world/world-state.ts';
import { codecs } from '../runtime/compression/loaded-codecs.ts';
import { idleScenario } from '../conformance/idle-scenario.ts';
import { committedTree } from '../engine/world/cluster-image.ts';

/**
 * The znodes of a real cluster after each step, recorded by `testing/kafka/ZnodeTrees.java`: path, data, version,
 * cversion and kind.
 */
const RECORDED = new Map(
  readFileSync(new URL('goldens/znodes/trees.txt', import.meta.url), 'utf8')
    .split('== ')
    .slice(1)
    .map((part): [string, readonly string[]] => {
      const lines = part.trimEnd().split('\n');
      return [lines[0] ?? '', lines.slice(1)];
    }),
);

const SCENARIO = idleScenario('znodes', { brokers: [{ brokerId: 1, rack: 'r1' }] });

const SETTLE_US = 15_000_000;

const STEPS: readonly { readonly step: string; readonly commands: readonly Command[] }[] = [
  { step: 'start', commands: [] },
  {
    step: 'topics',
    commands: [
      {
        type: 'createTopic',
        topic: 'orders',
        partitionCount: 12,
        replicationFactor: 1,
        configs: { 'retention.ms': '1000000', 'cleanup.policy': 'compact' },
      },
      { type: 'createTopic', topic: 'plain', partitionCount: 1, replicationFactor: 1 },
    ],
  },
  { step: 'topic config', commands: [{ type: 'alterConfig', topic: 'plain', set: { 'retention.ms': '5000' } }] },
  { step: 'more partitions', commands: [{ type: 'createPartitions', topic: 'plain', totalCount: 2 }] },
  { step: 'deleted topic', commands: [{ type: 'deleteTopic', topic: 'plain' }] },
  {
    step: 'idempotent producer',
    commands: [
      {
        type: 'addProducer',
        name: 'p',
        config: { configs: {}, topic: 'orders', recordsPerSecond: 1, keyCount: 1, valueBytes: 5, recordCount: 1 },
      },
    ],
  },
  {
    step: 'broker configs',
    commands: [
      { type: 'alterConfig', broker: 1, set: { 'log.cleaner.threads': '2' } },
      { type: 'alterConfig', broker: 'default', set: { 'log.retention.ms': '900000000' } },
    ],
  },
];

function znodesOf(world: World): readonly string[] {
  const tree = committedTree(world);
  if (tree === null) return [];
  return mapEntries(tree.nodes).map(([path, node]) => {
    const data = node.data.replace(/("timestamp":")\d+/, '$10').replace(/("(topic_)?id":")[^"]{22}"/, '$1-"');
    const { version, cversion, ephemeralOwner } = statOf(node);
    return [path, data, version, cversion, ephemeralOwner === null ? 'persistent' : 'ephemeral'].join('\t');
  });
}

const sorted = (lines: readonly string[] | undefined): readonly string[] => (lines ?? []).toSorted(compareStrings);

test("matches a real cluster's znode paths, data, versions and kinds at first start and after each change", () => {
  const world = newWorld(SCENARIO, 1, { codecs });
  for (const { step, commands } of STEPS) {
    for (const command of commands) {
      expect(issueCommand(world, command).ok, JSON.stringify(command)).toBe(true);
      runUntil(world, world.nowUs + SETTLE_US, {});
    }
    runUntil(world, world.nowUs + SETTLE_US, {});
    expect(sorted(znodesOf(world)), step).toEqual(sorted(RECORDED.get(step)));
  }
});

test('gives the first broker on a fresh ZooKeeper epoch 25, as a real cluster does', () => {
  const world = newWorld(SCENARIO, 1, { codecs });
  const epochs: number[] = [];
  runUntil(world, SETTLE_US, {
    trace: ({ event }) => event.type === 'BrokerRegistered' && epochs.push(event.brokerEpoch),
  });
  expect(epochs).toEqual([25]);
});
