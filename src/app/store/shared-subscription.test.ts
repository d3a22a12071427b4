import { expect, test } from 'vitest';
import { sharedSubscription } from './shared-subscription.ts';

test('merges two subscriptions and keeps one when the other ends', async () => {
  const asked: (readonly string[] | null)[] = [];
  const uiState = sharedSubscription<readonly string[]>(
    (series) => asked.push(series),
    (all) => [...new Set(all.flat())],
  );
  const endFirst = uiState(['lag', 'rate']);
  const endSecond = uiState(['rate', 'size']);
  await Promise.resolve();
  endFirst();
  await Promise.resolve();
  endSecond();
  await Promise.resolve();
  expect(asked).toEqual([['lag', 'rate', 'size'], ['rate', 'size'], null]);
});
