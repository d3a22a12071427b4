import type { Playground } from '../../app/playground.ts';
import { setUiState } from '../../app/store/playground-store.ts';

export function addBroker({ store }: Playground): void {
  setUiState(store, { dialog: 'addBroker' });
}

export function addTopic({ store }: Playground): void {
  setUiState(store, { dialog: 'createTopic' });
}

export function addProducer({ store }: Playground): void {
  setUiState(store, { dialog: 'addProducer' });
}

export function addGroup({ store }: Playground): void {
  setUiState(store, { dialog: 'addConsumer' });
}
