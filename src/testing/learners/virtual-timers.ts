/** Stands in for `setTimeout` and `performance.now`, so that the narrator's reading time is the same in every run. */
export interface VirtualTimers {
  advance(ms: number): void;
  restore(): void;
}

export function installVirtualTimers(): VirtualTimers {
  const real = { setTimeout, clearTimeout };
  const pending = new Map<number, { readonly dueMs: number; readonly fire: () => void }>();
  let nowMs = 0;
  let lastId = 0;
  Object.assign(globalThis, {
    setTimeout: (fire: () => void, delayMs = 0): number => {
      pending.set(++lastId, { dueMs: nowMs + delayMs, fire });
      return lastId;
    },
    clearTimeout: (id: number): boolean => pending.delete(id),
  });
  performance.now = () => nowMs;
  return {
    advance(ms) {
      nowMs += ms;
      for (const [id, { dueMs, fire }] of Array.from(pending)) if (dueMs <= nowMs && pending.delete(id)) fire();
    },
    restore() {
      Object.assign(globalThis, real);
      Reflect.deleteProperty(performance, 'now');
    },
  };
}
