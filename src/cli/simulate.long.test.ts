import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Scenario } from '../engine/world/scenario.ts';
import { clusterWith, producerSpec, scenarioWith, topicSpec } from '../simulation/search.test-support.ts';
import { runCli } from './cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'highwater-simulate-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function run(...args: readonly string[]): Promise<{ status: number; out: string; err: string }> {
  const out: string[] = [];
  const err: string[] = [];
  const status = await runCli(args, { out: (line) => out.push(line), err: (line) => err.push(line) });
  return { status, out: out.join('\n'), err: err.join('\n') };
}

function file(name: string, scenario: Scenario): string {
  writeFileSync(join(folder, name), JSON.stringify(scenario));
  return join(folder, name);
}

const acksOne = file('acks-one.json', clusterWith('kraft', { producer: { acks: '1' } }));
const ONE_PROCESS = ['--jobs', '1'];

test('the failing scenario is saved before shrinking starts', async () => {
  const saved = join(folder, 'early.json');
  const commandCounts: number[] = [];
  await runCli(['simulate', acksOne, '--guarantee', 'no-loss', '--out', saved, ...ONE_PROCESS], {
    out: () => undefined,
    err: (line) => {
      if (line.includes('Shrinking its schedule'))
        commandCounts.push((JSON.parse(readFileSync(saved, 'utf8')) as Scenario).commands.length);
    },
  });
  expect(commandCounts).toHaveLength(1);
  expect(commandCounts[0]).toBeGreaterThan(0);
});

test('a loss is shrunk to a few commands, whose file and link both fail when they are run', async () => {
  const saved = join(folder, 'found.json');
  const { status, out } = await run('simulate', acksOne, '--guarantee', 'no-loss', '--out', saved, ...ONE_PROCESS);
  expect(status).toBe(1);
  expect(out).toContain('allowed by these settings');
  expect(out).toContain('producer: acks=1 -> all');
  const { commands } = JSON.parse(readFileSync(saved, 'utf8')) as Scenario;
  expect(commands.length).toBeLessThanOrEqual(5);
  for (const argument of [saved, /http:\S+/.exec(out)?.[0] ?? '']) {
    const replay = await run('run', argument);
    expect(replay.status).toBe(1);
    expect(replay.out).toMatch(/was acknowledged at offset \d+ of orders-0, and is lost/);
  }
});

test('shards together try each seed once', async () => {
  const failedSeeds = async (...shard: string[]): Promise<number[]> => {
    const options = ['--seeds', '1..9', '--keep-going', '--no-shrink', '--json', ...ONE_PROCESS, ...shard];
    return (JSON.parse((await run('simulate', acksOne, ...options)).out) as { failedSeeds: number[] }).failedSeeds;
  };
  const all = await failedSeeds();
  expect(all.length).toBeGreaterThan(1);
  const sharded = [...(await failedSeeds('--shard', '1/2')), ...(await failedSeeds('--shard', '2/2'))];
  expect(sharded.sort((a, b) => a - b)).toEqual(all);
});

test('an empty shard says that it has no seeds and exits with 0', async () => {
  const { status, out } = await run('simulate', acksOne, '--seeds', '1..2', '--shard', '3/4');
  expect([status, out]).toEqual([0, 'This shard has no seeds, so no schedule was tried.']);
});

test('the text and the JSON name the topics that were and were not searched', async () => {
  const topics = [topicSpec('a'), topicSpec('b'), topicSpec('keyed', { 'cleanup.policy': 'compact' })];
  const path = file('topics.json', scenarioWith({ topics, producers: [producerSpec('keyed')] }));
  const args = ['simulate', path, '--seeds', '1', ...ONE_PROCESS];
  expect((await run(...args)).out).toMatch(
    /Topics searched: a\.\nTopics a, b: .* acks=all \(assumed\)\.\nTopic keyed: .* acks=all\.\n.*\(acks=all\) for: a\..*\nNot searched: 1 topic with the same.*\nNot searched: 1 topic .*\(keyed\)\.\nNo verdict, because keyed could not be searched/,
  );
  expect(JSON.parse((await run(...args, '--json')).out)).toMatchObject({
    outcome: 'inconclusive',
    topics: { searched: ['a'], withDefaultProducer: ['a'], similar: ['b'], unacknowledged: ['keyed'] },
  });
});

test('the report prints the arguments of every command, and does not call a longer schedule shrunk', async () => {
  const scenario = scenarioWith(
    { topics: [{ ...topicSpec('a'), assignment: { 0: [1] }, replicationFactor: 1 }], producers: [producerSpec('a')] },
    [{ type: 'alterPartitionReassignments', topic: 'a', partition: 0, replicas: [2] }],
  );
  const { out } = await run('simulate', file('moved.json', scenario), '--faults', 'power', ...ONE_PROCESS);
  expect(out).toContain('alterPartitionReassignments({"topic":"a","partition":0,"replicas":[2]})');
  expect(out).toMatch(/^\d commands:$/m);
});

test('without a violation it counts the schedules and says that they prove nothing', async () => {
  const { status, out } = await run('simulate', 'default-cluster', '--seeds', '1..3', ...ONE_PROCESS);
  expect(status).toBe(0);
  expect(out).toMatch(/No violation found in 3 schedules .* on orders.*not a proof/);
});

test.each(['kraft', 'zookeeper'])('without a scenario it swarm-tests %s mode and reports rare paths', async (mode) => {
  const { status, out } = await run('simulate', '--mode', mode, '--seeds', '5..7', '--json', ...ONE_PROCESS);
  const result = JSON.parse(out) as { rarePaths: Record<string, number> };
  expect(result).toMatchObject({ schedules: 3, violation: null });
  expect(Object.values(result.rarePaths).filter((count) => count > 0).length).toBeGreaterThan(1);
  expect(status).toBe(0);
});

test('a report on one broker has plain values, its assumptions and the brokers to add', async () => {
  const topics = [{ ...topicSpec('a'), replicationFactor: 1 }];
  const path = file('one.json', {
    ...scenarioWith({ brokers: [{ brokerId: 1 }], topics }),
    assumed: ['min.insync.replicas'],
  });
  const { out } = await run('simulate', path, '--faults', 'kill,cut,pause,power', ...ONE_PROCESS);
  expect(out).toContain('Topic a: replication factor 1, min ISR 1 (assumed), acks=all (assumed).');
  expect(out).toContain('replication.factor=1 -> 3 (first add 2 brokers)');
  expect(out).not.toContain('%2');
  expect(new Set(out.match(/record #\d+/g)).size).toBe(1);
});

test.each([
  ['2', 0],
  ['3', 1],
])('a drill with min ISR %s exits with %i, and links to each run', async (minIsr, expected) => {
  const path = file(
    'drill.json',
    scenarioWith({ mode: 'kraft', topics: [topicSpec('a', { 'min.insync.replicas': minIsr })] }),
  );
  const { status, out } = await run('drill', path, '--json', ...ONE_PROCESS);
  const [first] = (JSON.parse(out) as { failures: { link: string }[] }).failures;
  expect(first).toMatchObject({ kind: 'broker', target: 1, survived: expected === 0 });
  expect([status, (await run('run', first?.link ?? '')).status]).toEqual([expected, 0]);
});

const empty = clusterWith('kraft');
const noTopics = file('empty.json', { ...empty, cluster: { ...empty.cluster, topics: [], producers: [] } });

test.each([
  [['--guarantee', 'no-loss'], 'need a scenario'],
  [[acksOne, '--faults', 'kill,flood'], '"flood" is not one of'],
  [['--shard', '0/2'], 'I from 1 to N'],
  [[acksOne, '--hardware'], 'only for the swarm'],
  [[acksOne, '--out', join(folder, 'missing', 'found.json')], 'cannot be written'],
  [[noTopics], 'no topic to write to'],
])('invalid arguments %# exit with 2 and name the cause', async (args, cause) => {
  const { status, err } = await run('simulate', ...args);
  expect(err).toContain(cause);
  expect(status).toBe(2);
});

test('a drill of two described brokers says that their offsets topic is assumed', async () => {
  writeFileSync(join(folder, 'two.txt'), 'Topic: a Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2');
  const { out } = await run('drill', join(folder, 'two.txt'), ...ONE_PROCESS);
  expect(out).toContain('Offsets topic: replication factor 2 (assumed;');
});

test('seed FROM..TO prints one line per seed and a total', async () => {
  const { status, out: text } = await run('seed', '5..6');
  const out = text.split('\n');
  expect(status).toBe(0);
  expect(out.slice(0, -1).map((line) => line.replace(/[0-9a-f]{16}$/, 'HASH'))).toEqual(
    [5, 6].map((seed) => `seed ${seed}: recovered, trace hash HASH`),
  );
  expect(out.at(-1)).toBe('2 passed, 0 failed');
});

test('seed narrates the faults and reports whether the cluster recovered', async () => {
  const { status, out: text } = await run('seed', '5');
  const out = text.split('\n');
  expect(status).toBe(0);
  expect(out).toContainEqual(expect.stringMatching(/SIGKILL|SIGSTOP|SIGTERM|lost power|is cut/));
  expect(out.at(-2)).toMatch(/^trace hash [0-9a-f]{16}$/);
  expect(out.at(-1)).toBe('seed 5: recovered, and no invariant was violated');
});
