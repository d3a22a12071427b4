import type { PlaygroundState, PlaygroundStore } from './playground-store.ts';

type Changes = Partial<PlaygroundState>;

export interface BatchedUpdates {
  readonly setState: (update: Changes | ((state: PlaygroundState) => Changes)) => void;
  /** Runs `apply`, and writes all that it passes to `setState` in one update of the store. */
  readonly batch: (apply: () => void) => void;
}

/** Lets the parts of one view reach the store together, so that no subscriber sees parts of two different times. */
export function batchedUpdates(store: PlaygroundStore): BatchedUpdates {
  let pending: Changes | null = null;
  return {
    setState: (update) => {
      if (pending === null) return store.setState(update);
      Object.assign(pending, typeof update === 'function' ? update({ ...store.getState(), ...pending }) : update);
    },
    batch: (apply) => {
      const changes: Changes = {};
      pending = changes;
      try {
        apply();
      } finally {
        pending = null;
        store.setState(changes);
      }
    },
  };
}
