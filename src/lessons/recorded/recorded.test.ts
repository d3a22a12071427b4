import { expect, test } from 'vitest';
import { recordedEvents } from './recorded.ts';

test('names rejected requests in both languages', () => {
  const refused = recordedEvents('grow-partitions').filter(({ words }) => words.en.includes('refused'));
  expect(refused.slice(2, 4).map(({ words }) => words)).toEqual([
    {
      en: 'createPartitions 0 refused: InvalidPartitionsException',
      ko: 'createPartitions 0 거절됨: InvalidPartitionsException',
    },
    { en: 'createTopic “f8” refused: TopicExistsException', ko: 'createTopic “f8” 거절됨: TopicExistsException' },
  ]);
});
