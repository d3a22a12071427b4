import { expect, test } from 'vitest';
import { replaySpan } from './replay-span.ts';

test('a replay until now() ends at the last goal, although now() is rounded down', () => {
  const task = { fromUs: 30_000_000, untilUs: 39_040_000 };
  expect(replaySpan({ until: 'now()' }, { 'now()': 9 }, task)?.untilUs).toBe(task.untilUs);
});
