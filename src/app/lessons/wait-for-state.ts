import type { PlaygroundState, PlaygroundStore } from '../store/playground-store.ts';

/** Resolves at the next update of the store after which a condition holds. */
export function waitForState(store: PlaygroundStore, holds: (state: PlaygroundState) => boolean): Promise<void> {
  return new Promise((resolve) => {
    const unsubscribe = store.subscribe((state) => {
      if (!holds(state)) return;
      unsubscribe();
      resolve();
    });
  });
}
