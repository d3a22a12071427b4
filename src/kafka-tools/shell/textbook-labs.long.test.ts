import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { parseScenarioText } from '../../scenario/format/parse-scenario.ts';
import { shellOn, testShell } from './shell.test-support.ts';

const readCase = (name: string): string => readFileSync(`src/testing/cases/labs/${name}`, 'utf8');
const linesOf = (name: string): readonly string[] => readCase(name).split('\n');

describe.each(['kraft', 'zookeeper'] as const)('a textbook lab in %s mode', (mode) => {
  test('stops a leader with ssh and systemctl, and finds the new leader epoch on the follower', async () => {
    const printed = await testShell('empty-cluster', { mode }).run(...linesOf('book-failover.sh'));
    expect(printed).toContainEqual(expect.stringContaining('Active: inactive (dead)'));
    expect(printed.slice(-2)).toEqual(['0 0', '1 1']);
  });

  test('finds a typed record in the checkpoint, the hex dump and the decoded segment', async () => {
    const { run } = testShell('empty-cluster', { mode });
    const printed = await run(...linesOf('book-segment.sh'));
    expect(printed).toContain('notes 0 1');
    expect(printed).toContainEqual(expect.stringMatching(/^00000040: 0001 0a68 656c 6c6f 00 +\.\.\.hello\.$/));
    expect(printed.at(-1)).toMatch(/valueSize: 5 .* payload: hello$/);
    const dump = printed.filter((line) => /^0{6}\d0: /.test(line));
    expect(await run('cat b2:notes-0/*.log > copy', 'cat copy | xxd', 'wc -c < copy')).toEqual([...dump, '73']);
  });

  test('is told which brokers have a partition that the selected broker lacks', async () => {
    const { run } = testShell('empty-cluster', { mode });
    const hint = expect.stringMatching(/\. Only brokers 2 and 3 have the partition pair-0\.$/) as string;
    expect(await run(...linesOf('missing-replica.sh'))).toEqual(['Created topic pair.', hint, hint]);
    expect(await run('kafka-dump-log --files b1:pair-0/*.log', 'cat b2:pair-0/absent')).toEqual([
      hint,
      expect.stringContaining('Broker 2 has a replica of pair-0.'),
    ]);
  });

  test('gets a SerializationException from a deserializer unless the value has its size', async () => {
    const { run } = testShell('empty-cluster', { mode });
    expect(await run(...linesOf('deserializer.sh'))).toContain(
      'org.apache.kafka.common.errors.SerializationException: Size of data received by LongDeserializer is not 8',
    );
    expect(
      await run(
        'echo é01 | kafka-console-producer --topic numbers',
        'kafka-console-consumer --topic numbers --partition 0 --offset 1 --max-messages 1 --property value.deserializer=org.apache.kafka.common.serialization.IntegerDeserializer 2>/dev/null',
      ),
    ).toEqual([String(0xc3a93031 | 0)]);
  });
});

test('a lab skips tar, and pages and removes its own file', async () => {
  expect(await testShell('empty-cluster').run(...linesOf('housekeeping.sh'), 'ls')).toEqual([
    'tar: skipped, because the simulated cluster is already running.',
    'hello',
  ]);
});

describe('a consumer that loses its coordinator', () => {
  const parsed = parseScenarioText(readCase('lost-coordinator/scenario.json'));
  const scenario = required(parsed.ok ? parsed.value : undefined, 'a valid scenario');
  const aboutCoordinator = (lines: readonly string[]): readonly string[] =>
    lines.flatMap((line) => /(Discovered group|Group) coordinator.*(?= \(org)/.exec(line)?.[0] ?? []);

  test('logs the session timeout between two discoveries when heartbeats get no response', async () => {
    expect(aboutCoordinator(await shellOn(scenario).run(...linesOf('lost-coordinator/lab.sh')))).toEqual([
      'Discovered group coordinator b1',
      'Group coordinator b1:9092 (id: +1 rack: null isFenced: false) is unavailable or invalid due to cause: session timed out without receiving a heartbeat response. isDisconnected: false. Rediscovery will be attempted.',
      'Discovered group coordinator b1',
    ]);
  });

  test.each([
    [
      'zookeeper',
      'classic',
      /id: 214748364\d rack: null\) .* cause: (null|coordinator unavailable)\. isDisconnected: true\./,
    ],
    ['kraft', 'consumer', /cause: null\. Rediscovery will be attempted\.$/],
  ] as const)('logs a killed coordinator in %s mode with the %s protocol', async (mode, protocol, line) => {
    const consumers = scenario.cluster.consumers.map((one) => ({
      ...one,
      config: { ...one.config, configs: { 'group.protocol': protocol } },
    }));
    const { controllers: _, ...cluster } = scenario.cluster;
    const { run } = shellOn({ ...scenario, commands: [], cluster: { ...cluster, mode, consumers } });
    expect(aboutCoordinator(await run('sleep 20', 'kill b1', 'sleep 10', 'docker logs c --since 11s'))).toEqual([
      expect.stringMatching(line),
    ]);
  });

  test('logs the error with which the coordinator has responded', async () => {
    const command = {
      type: 'injectFault',
      api: 'Heartbeat',
      action: 'error',
      error: 'NOT_COORDINATOR',
      clientId: 'c',
    } as const;
    const { run } = shellOn({ ...scenario, commands: [{ atMs: 20_000, command }] });
    expect(await run('sleep 10', 'docker logs c | grep -o "cause: .*false"')).toEqual([
      'cause: error response NOT_COORDINATOR. isDisconnected: false',
    ]);
  });
});
