import { describe, expect, test } from 'vitest';
import { fixtureView } from '../../testing/fixtures/fixture-view.ts';
import { completeLine, applyCompletion } from './complete-line.ts';

const VIEW = fixtureView('failover', 0);

describe('command line completion', () => {
  test.each([
    ['kafka-to', ['kafka-topics']],
    ['bin/kafka-topi', ['bin/kafka-topics']],
    ['kafka-topics --desc', ['--describe']],
    ['kafka-topics --describe --topic ord', ['orders']],
    ['kafka-topics --create --topic t --config min.ins', ['min.insync.replicas=']],
    ['kafka-leader-election --election-type ', ['preferred', 'unclean']],
    ['kafka-configs --entity-type brokers --entity-name ', ['1', '2', '3']],
    ['zookeeper-shell zk1:2181 get /controller_', ['/controller_epoch']],
    [
      'echo hello | kafka-con',
      [
        'kafka-consumer-groups',
        'kafka-configs',
        'kafka-console-producer',
        'kafka-console-consumer',
        'kafka-console-share-consumer',
        'kafka-consumer-perf-test',
      ],
    ],
    ['kill b', ['b1', 'b2', 'b3']],
    ['$ docker exec kafka kafka-topics.sh --li', ['--list']],
    ['kafka-reassign-partitions --generate --broker-list ', ['1,2,3']],
    [
      'kafka-reassign-partitions --generate --topics-to-move-json-file ',
      ['orders', 'payments', 'audit'].map((topic) => `'{"version":1,"topics":[{"topic":"${topic}"}]}'`),
    ],
    ['kafka-topics --partitions ', []],
    ['no-such-tool --', []],
  ])('%s', (line, args) => {
    expect(completeLine(line, VIEW)).toEqual(args);
  });

  test('does not offer an option twice unless it is repeatable', () => {
    const left = completeLine('kafka-topics --create --topic t --', VIEW);
    expect(left).not.toContain('--create');
    expect(left).toContain('--config');
  });

  test('replaces the typed prefix with the completed word', () => {
    expect(applyCompletion('echo a | kafka-top', 'kafka-topics')).toBe('echo a | kafka-topics ');
    expect(applyCompletion('kafka-topics --config min', 'min.insync.replicas=')).toBe(
      'kafka-topics --config min.insync.replicas=',
    );
  });
});
