import { expect, test } from 'vitest';
import {
  acknowledged,
  appends,
  check,
  elected,
  highWatermark,
  leads,
  on,
  type HostEvent,
} from './check.test-support.ts';
import { newTraceChecker, type Checker } from './checker.ts';
import { MAX_FORGOTTEN_TOPICS } from './deleted-topics.ts';
import { isRecreated } from './topic-identities.ts';
import { trimChecker } from './trim.ts';

/** Checks events as those of the given topic, and returns all violations so far. */
function checkTopic(checker: Checker, topic: string, id: number, lines: readonly HostEvent[]): string[] {
  const renamed = lines.map(
    ([host, event]) => [host, { ...event, topic, ...('topicId' in event ? { topicId: `id-${id}` } : {}) }] as HostEvent,
  );
  return check(renamed, {}, checker).violations;
}

const written = (crc: number): HostEvent[] => [
  elected(1, 0, [1], 'newPartition', [1]),
  leads(1, 0, 0, [1]),
  appends(1, 0, 0, crc),
  highWatermark(1, 0, 1),
  acknowledged(0, -1, crc),
];

const DELETED: HostEvent[] = [
  ['b9', { type: 'TopicDeleted', topic: 'orders', controllerEpoch: 1 }],
  ['b1', { type: 'ReplicaStopped', ...on(1), deleted: true }],
];

/** Creates, writes to and deletes more topics than the checker remembers. */
function churn(checker: Checker, round: number, nameOf: (id: number) => string): void {
  const count = MAX_FORGOTTEN_TOPICS + 100;
  for (let id = round * count; id < (round + 1) * count; id++) {
    expect(checkTopic(checker, nameOf(id), id, [...written(id), ...DELETED])).toEqual([]);
    if (id % 100 === 99) trimChecker(checker);
  }
}

function entryCount(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 1;
  const entries = value instanceof Map || value instanceof Set ? [...value.values()] : Object.values(value);
  return entries.reduce((sum: number, entry) => sum + entryCount(entry), 1);
}

test.each([
  ['new names', (id: number) => `topic-${id}`],
  ['one name', () => 'orders'],
  ['names that return after they have expired', (id: number) => `topic-${id % (2 * MAX_FORGOTTEN_TOPICS)}`],
])('the checker stops growing, and still finds a violation, when topics are deleted with %s', (_, nameOf) => {
  const checker = newTraceChecker();
  const sizes = [0, 1, 2].map((round) => {
    churn(checker, round, nameOf);
    return entryCount(checker);
  });
  expect(sizes[2]).toBe(sizes[1]);
  expect(checkTopic(checker, nameOf(1500), -1, [...written(7), leads(2, 0, 1, [2])])).toContain('one-leader-an-epoch');
});

test('a topic that a simulated client knows still counts as recreated after many other deletions', () => {
  const checker = newTraceChecker();
  const partitions = [{ topic: 'orders', partition: 0, leader: 1, leaderEpoch: 0 }];
  check([...written(1), ['c', { type: 'MetadataUpdated', client: 'c', partitions }], ...DELETED], {}, checker);
  for (const round of [0, 1]) churn(checker, round, (id) => `topic-${id}`);
  checkTopic(checker, 'orders', -1, written(2));
  expect(isRecreated(checker.checkerState, 'orders')).toBe(true);
});
