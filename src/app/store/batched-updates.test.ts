import { expect, test, vi } from 'vitest';
import { batchedUpdates } from './batched-updates.ts';
import { createPlaygroundStore } from './playground-store.ts';

test('the updates of a batch build on each other and notify once, and later ones notify at once', () => {
  const store = createPlaygroundStore({ language: 'en', theme: 'light' });
  const { batch, setState } = batchedUpdates(store);
  const seen = vi.fn<(speed: number | null, arrivedUs: number) => void>();
  store.subscribe(({ chosenSpeed, arrivedUs }) => seen(chosenSpeed, arrivedUs));
  batch(() => {
    setState({ chosenSpeed: 2 });
    setState(({ chosenSpeed }) => ({ arrivedUs: 10 * (chosenSpeed ?? 0) }));
  });
  setState({ chosenSpeed: 5 });
  expect(seen.mock.calls).toEqual([
    [2, 20],
    [5, 20],
  ]);
});
