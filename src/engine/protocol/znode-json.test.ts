import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { brokerZnode, configZnode, partitionStateZnode, topicZnode } from './znode-json.ts';

/** The output of Kafka's own encoders, by name. */
const RECORDED = new Map(
  readFileSync(new URL('../../testing/goldens/znodes/texts.txt', import.meta.url), 'utf8')
    .split('\n')
    .map((line): [string, string] => [line.split('\t')[0] ?? '', line.split('\t')[1] ?? '']),
);

const TOPIC_ID = 'FGhdbS-FRGGE9cJ5h7Vq_w';
const CONFIGS = [
  'cleanup.policy',
  'compression.type',
  'delete.retention.ms',
  'file.delete.delay.ms',
  'flush.messages',
  'flush.ms',
  'index.interval.bytes',
  'max.compaction.lag.ms',
  'max.message.bytes',
  'min.cleanable.dirty.ratio',
  'min.insync.replicas',
  'retention.ms',
  'segment.bytes',
  'segment.ms',
];

function topic(count: number, reassigning: number): string {
  const partitions = Array.from({ length: count }, (_, partition) => ({
    partition,
    replicas: [1, 2],
    adding: partition < reassigning ? [2] : [],
    removing: partition < reassigning ? [1] : [],
  }));
  return topicZnode(TOPIC_ID, partitions);
}

describe('znode JSON matches Kafka’s, including its hash map order', () => {
  test.each([1, 2, 3, 4, 10, 11, 12, 13, 24, 25, 100, 300])('a topic of %i partitions', (count) => {
    expect(topic(count, 0)).toBe(RECORDED.get(`topic ${count}`));
  });

  test('a topic that is being reassigned', () => {
    expect(topic(14, 13)).toBe(RECORDED.get('topic 14 reassigning 13'));
  });

  test.each([0, 1, 2, 5, 11, 12, 14])('a config znode with %i entries', (count) => {
    expect(configZnode(Object.fromEntries(CONFIGS.slice(0, count).map((name) => [name, '1'])))).toBe(
      RECORDED.get(`config ${count}`),
    );
  });

  test('a partition state, and a broker with and without a rack', () => {
    const state = { leader: 1, leaderEpoch: 4, controllerEpoch: 6, isr: [1, 2] };
    expect(partitionStateZnode({ ...state, recovering: false })).toBe(RECORDED.get('state RECOVERED'));
    expect(partitionStateZnode({ ...state, recovering: true })).toBe(RECORDED.get('state RECOVERING'));
    const broker = { host: 'b1', port: 9092 };
    expect(brokerZnode({ ...broker, rack: 'r1' }, 1_700_000_000_000)).toBe(RECORDED.get('broker r1'));
    expect(brokerZnode({ ...broker, rack: null }, 1_700_000_000_000)).toBe(RECORDED.get('broker null'));
  });
});
