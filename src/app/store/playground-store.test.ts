import { describe, expect, test } from 'vitest';
import type { PartitionView } from '../../projection/view.ts';
import { applyView, setUiState, createPlaygroundStore, resetView } from './playground-store.ts';
import { focusKey, focusPartition } from './selectors.ts';

function partition(topic: string, number: number): PartitionView {
  return {
    key: `${topic}-${number}`,
    topic,
    partition: number,
    replicas: [1],
    adding: [],
    removing: [],
    leader: 1,
    leaderEpoch: 0,
    isr: [1],
    partitionEpoch: 0,
  };
}

function storeWith(...rows: readonly PartitionView[]): ReturnType<typeof createPlaygroundStore> {
  const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
  applyView(store, { nowUs: 1, partitions: { order: rows.map((row) => row.key), patches: [], whole: rows } });
  return store;
}

describe('playground store', () => {
  test('keeps selected objects identical when a delta changes nothing', () => {
    const store = storeWith(partition('orders', 0));
    const before = focusPartition(store.getState());
    applyView(store, { nowUs: 2, partitions: { patches: [], whole: [partition('orders', 0)] } });
    expect(focusPartition(store.getState())).toBe(before);
    expect(store.getState().view.nowUs).toBe(2);
  });

  test('focuses the chosen partition, or else the first non-internal one', () => {
    const store = storeWith(partition('__consumer_offsets', 0), partition('orders', 0), partition('orders', 1));
    expect(focusKey(store.getState())).toBe('orders-0');
    setUiState(store, { chosenPartition: 'orders-1' });
    expect(focusKey(store.getState())).toBe('orders-1');
    setUiState(store, { chosenPartition: 'gone-7' });
    expect(focusKey(store.getState())).toBe('orders-0');
  });

  test('clears the view but keeps the open tab for a new run', () => {
    const store = storeWith(partition('orders', 0));
    setUiState(store, { inspector: 'events', chosenPartition: 'orders-0' });
    resetView(store);
    expect(store.getState().view.partitions).toEqual([]);
    expect(store.getState().uiState).toMatchObject({ inspector: 'events', chosenPartition: null });
  });
});
