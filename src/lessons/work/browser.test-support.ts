import type { WorkStorage } from './stored-records.ts';
import { WorkStore } from './work-store.ts';

export const ONE = { name: 'Learner One', studentNumber: '0012345' };
export const TWO = { name: 'Learner Two', studentNumber: '0012346' };

let clockMs = 1_800_000_000_000;
let idCount = 0;

/** Returns a later time with each call. The steps are large, because a store dates a batch of entries 1 ms apart. */
export function nextTimeMs(): number {
  return (clockMs += 10_000);
}

/** One browser's localStorage. Its tabs get no storage events, so a test calls `sync` to deliver one. */
export class FakeBrowser implements WorkStorage {
  readonly items: Map<string, string>;
  /** Decides whether a write fails, as it does when storage is full. Removing a key always succeeds. */
  refuses: (key: string) => boolean = () => false;

  constructor(items: Readonly<Record<string, string>> = {}) {
    this.items = new Map(Object.entries(items));
  }

  keys(): readonly string[] {
    return [...this.items.keys()];
  }

  read(key: string): string | null {
    return this.items.get(key) ?? null;
  }

  write(key: string, text: string | null): boolean {
    if (text === null) this.items.delete(key);
    else if (this.refuses(key)) return false;
    else this.items.set(key, text);
    return true;
  }

  openTab(): WorkStore {
    return new WorkStore({ storage: this, nowMs: nextTimeMs, newId: () => `record-${++idCount}` });
  }
}
