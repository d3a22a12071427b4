import { expect, test } from 'vitest';
import { recordedEvents } from './recorded.ts';

test('names rejected requests in both languages', () => {
  const rejected = recordedEvents('grow-partitions').filter(({ words }) => words.en.includes('rejected'));
  expect(rejected.slice(2, 4).map(({ words }) => words)).toEqual([
    {
      en: 'createPartitions 0 rejected: InvalidPartitionsException',
      ko: 'createPartitions 0 거부됨: InvalidPartitionsException',
    },
    { en: 'createTopic “f8” rejected: TopicExistsException', ko: 'createTopic “f8” 거부됨: TopicExistsException' },
  ]);
});
