import { expect, test } from 'vitest';
import type { EventView } from '../../../projection/view.ts';
import { partitionTexts, recentProduceError } from './client-status.ts';

test('reports a rejected Produce for a limited time, and only for its producer', () => {
  const event = {
    type: 'RequestRefused',
    brokerId: 1,
    api: 'Produce',
    from: 'p1',
    topic: 't',
    partition: 0,
    error: 'NOT_ENOUGH_REPLICAS',
  } as const;
  const events: readonly EventView[] = [{ id: 0, atUs: 10_000_000, host: 'b1', event }];
  expect(recentProduceError({ events, nowUs: 11_000_000 }, 'p1')).toBe('NOT_ENOUGH_REPLICAS');
  expect(recentProduceError({ events, nowUs: 11_000_000 }, 'p2')).toBeNull();
  expect(recentProduceError({ events, nowUs: 14_000_000 }, 'p1')).toBeNull();
});

test("lists a consumer's partitions in long and short forms, omitting the topic only if there is just one", () => {
  const textsOf = (...keys: readonly string[]): readonly string[] => partitionTexts(keys.map((key) => ({ key })));
  expect(textsOf('a-b-10', 'a-b-0', 'a-b-2', 'a-b-1')).toEqual(['a-b-0–2,10', 'P0–2,10', '×4']);
  expect(textsOf('a-0', 'b-1')).toEqual(['a-0, b-1', '×2']);
  expect(textsOf()).toEqual([]);
});
