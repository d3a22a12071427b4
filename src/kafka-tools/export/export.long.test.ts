import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { hashOf, newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { projectView } from '../../projection/cluster/project.ts';
import { parseScenarioText } from '../../scenario/format/parse-scenario.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { killTheLeader } from '../../scenario/built-in/kill-the-leader.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { composeFile } from './compose-file.ts';
import { scenarioOfRun, scenarioText } from '../../scenario/links/exported-scenario.ts';
import { realClusterOf } from './real-cluster.ts';
import { traceLine, traceRun } from '../../runtime/in-process/run-trace.ts';
import { bootedPlayer } from '../../testing/booted-player.ts';

const RUN: SharedRun = {
  scenario: firstLook,
  seed: 7,
  script: 'replaced',
  commands: [
    {
      atUs: 20_000_001,
      command: {
        type: 'addProducer',
        name: 'p-2',
        config: { configs: {}, topic: 'orders', recordsPerSecond: 40, keyCount: 0, valueBytes: 9 },
      },
    },
    { atUs: 22_333_333, command: { type: 'killProcess', machine: 'b1' } },
    {
      atUs: 25_000_000,
      command: {
        type: 'alterProducer',
        client: 'producer-1',
        workload: { recordsPerSecond: 0 },
        configs: { acks: '1', 'linger.ms': '5' },
      },
    },
  ],
  momentUs: 27_000_003,
  engineVersion: null,
  traceHash: null,
  branch: null,
  look: {},
};

/** Replays the run with every command at its exact microsecond and returns the trace lines. */
function traced(run: SharedRun): string[] {
  const lines: string[] = [];
  traceRun(run, codecs, { line: (text) => lines.push(text), progress: () => undefined });
  return lines;
}

describe('exporting a run as a scenario', () => {
  test('replays to exactly the same trace events', () => {
    const parsed = parseScenarioText(scenarioText(scenarioOfRun(RUN)));
    if (!parsed.ok) throw new Error(`${parsed.path} ${parsed.reason}`);
    expect(parsed.value).toMatchObject({ name: 'first-look-run', seed: 7, claims: [], untilMs: 37_001 });
    const lines: string[] = [];
    const player = newPlayer(parsed.value, { onTrace: (record) => lines.push(traceLine(record)) });
    playUntil(player, 27_000.003);
    const trace = traced(RUN);
    expect(trace.length).toBeGreaterThan(300);
    expect(lines.slice(0, trace.length)).toEqual(trace);
    const again = newPlayer(parsed.value);
    playUntil(again, 27_000.003);
    expect(hashOf(again)).toBe(hashOf(player));
  });

  test('keeps an unmodified scenario and its claims unchanged', () => {
    const untouched: SharedRun = {
      ...RUN,
      scenario: killTheLeader,
      seed: killTheLeader.seed,
      script: 'played',
      commands: [],
    };
    expect(scenarioOfRun(untouched)).toStrictEqual(killTheLeader);
    expect(scenarioOfRun({ ...untouched, seed: 9 }).claims).toEqual([]);
  });
});

describe('exporting a cluster for Docker Compose', () => {
  test('contains the current brokers, replicas and clients', () => {
    const player = bootedPlayer(scenarioOfRun(RUN), 27_000);
    const text = composeFile(
      realClusterOf(RUN, projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] })),
    );
    for (const service of ['zk1', 'zk2', 'zk3', 'b1', 'b2', 'b3', 'topics', 'producer-1', 'p-2', 'consumer-1'])
      expect(text).toContain(`\n  ${service}:\n`);
    expect(text).toMatch(
      /kafka-topics\.sh .* --create --if-not-exists --topic orders --replica-assignment 1:2:3(,\d:\d:\d)* --config min\.insync\.replicas=2\n/,
    );
    expect(text).toMatch(
      /tail -f \/dev\/null \| .*kafka-console-producer\.sh .* --producer-property acks=1 --producer-property linger\.ms=5\n/,
    );
    expect(text).toMatch(
      /kafka-producer-perf-test\.sh --topic orders .* --record-size 9 --throughput 40 --producer-props bootstrap\.servers=b1:9092,b2:9092,b3:9092\n/,
    );
  });

  test('applies dynamic broker configs before creating the topics', () => {
    const commands: SharedRun['commands'] = [
      {
        atUs: 22_000_000,
        command: {
          type: 'alterConfig',
          broker: 'default',
          set: { 'log.cleanup.policy': 'compact,delete', 'min.insync.replicas': '2' },
        },
      },
      { atUs: 22_000_000, command: { type: 'alterConfig', broker: 2, set: { 'log.retention.ms': '60000' } } },
    ];
    const run = { ...RUN, commands };
    const player = bootedPlayer(scenarioOfRun(run), 27_000);
    const cluster = realClusterOf(
      run,
      projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] }),
    );
    const calls = (text: string): string[] =>
      [...text.matchAll(/\/kafka-(?:configs|topics)\.sh \S+ \S+ (.*)/g)].map(([, args = '']) => args);
    const altered = [
      "--alter --entity-type brokers --entity-default --add-config 'log.cleanup.policy=[compact,delete],min.insync.replicas=2'",
      '--alter --entity-type brokers --entity-name 2 --add-config log.retention.ms=60000',
    ];
    expect(calls(composeFile(cluster))).toEqual([...altered, expect.stringMatching(/^--create /)]);
    const withoutTopics = composeFile({ ...cluster, topics: [] });
    expect(calls(withoutTopics)).toEqual(altered);
    expect(withoutTopics).not.toContain('auto.create.topics.enable');
    const moved = composeFile({
      ...cluster,
      topics: [],
      dynamicConfigs: [{ broker: 2, configs: { 'advertised.listeners': 'PLAINTEXT://x:1' } }],
    });
    expect(calls(moved)).toEqual([]);
    expect(moved).toContain('# Omitted, because the containers set it: advertised.listeners of broker 2.');
  });

  test.each([
    ['static', {}, ['c101', 'c102', 'c103'], 'controller.quorum.voters=101@c101:9093,102@c102:9093,103@c103:9093'],
    ['combined', { controllers: [{ nodeId: 2 }] }, [], 'process.roles=broker,controller'],
    [
      'dynamic',
      { dynamicQuorum: true, controllers: [{ nodeId: 7 }, { nodeId: 8, observer: true }] },
      ['c7', 'c8'],
      /--initial-controllers 7@c7:9093:[\w-]{22}\n[^]*--no-initial-controllers/,
    ],
  ] as const)('runs Kafka 4.4 for a KRaft cluster with a %s quorum', (_, quorum, controllers, expected) => {
    const run: SharedRun = {
      ...RUN,
      scenario: { ...firstLook, cluster: { ...firstLook.cluster, mode: 'kraft', ...quorum } },
    };
    const player = bootedPlayer(scenarioOfRun(run), 27_000);
    const text = composeFile(
      realClusterOf(run, projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] })),
    );
    const { services } = parse(text) as { services: Record<string, { image: string }> };
    expect(Object.keys(services)).toEqual([
      ...controllers,
      'b1',
      'b2',
      'b3',
      'topics',
      'producer-1',
      'p-2',
      'consumer-1',
    ]);
    expect(new Set(Object.values(services).map(({ image }) => image))).toEqual(new Set(['apache/kafka:4.4.0']));
    expect(text).toMatch(expected);
    expect(text).toContain('--command-property acks=1');
    expect(text).not.toMatch(/zookeeper/i);
  });

  test('escapes user input so that it cannot inject YAML or shell code', () => {
    const evil = "x'; rm -rf $HOME\n  evil:";
    const text = composeFile({
      title: `a\nb: c`,
      zookeeperServers: 1,
      brokers: [{ brokerId: 1, rack: 'r"\n$1' }],
      brokerConfigs: {},
      dynamicConfigs: [{ broker: 1, configs: { a: evil } }],
      topics: [{ topic: 'a', configs: { 'retention.ms': evil }, assignment: [[1]] }],
      producers: [],
      consumers: [{ name: evil, config: { configs: {}, topic: 'a', group: evil } }],
    });
    expect(
      text
        .split('\n')
        .filter((line) => /^\s{0,3}\S/.test(line) && !line.startsWith('#'))
        .map((line) => line.trim()),
    ).toEqual(['name: highwater', 'services:', 'zk1:', 'b1:', 'topics:', expect.stringMatching(/^[a-z0-9_-]+:$/)]);
    expect(text).not.toMatch(/[^$]\$(HOME|1)/);
  });
});
