import { expect, test } from 'vitest';
import { metadataResponse, metadataResponseMetadataResponseTopic } from '../../protocol/generated/metadata-response.ts';
import { findTopicName, GENERATION_SIZE, NO_TOPIC_NAMES, withTopicNames } from './topic-names.ts';

test.each([1, 300, 2500])('keeps the recent names and drops the old ones, with %i topics per response', (count) => {
  let names = NO_TOPIC_NAMES;
  for (let first = 0; first < 6 * GENERATION_SIZE; first += count) {
    const topics = Array.from({ length: count }, (_, i) =>
      metadataResponseMetadataResponseTopic({ topicId: `id-${first + i}`, name: `topic-${first + i}` }),
    );
    names = withTopicNames(names, metadataResponse({ topics }));
    for (const n of [Math.max(0, first - GENERATION_SIZE), first, first + count - 1])
      expect(findTopicName(names, `id-${n}`)).toBe(`topic-${n}`);
  }
  expect(findTopicName(names, 'id-0')).toBeUndefined();
});
