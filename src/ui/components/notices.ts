import { createStore } from 'zustand/vanilla';

/** A toast. It disappears automatically unless it has an action. */
export interface Notice {
  readonly id: number;
  readonly kind: 'refused' | 'done' | 'warning' | 'hint';
  readonly text: string;
  readonly action?: { readonly label: string; readonly run: () => void };
}

const SHOWN_MS = 6000;
const WARNING_SHOWN_MS = 20_000;

export const notices = createStore<readonly Notice[]>(() => []);
let lastId = 0;

export function showNotice(notice: Omit<Notice, 'id' | 'action'>): void {
  const id = addNotice(notice);
  setTimeout(() => dropNotice(id), notice.kind === 'warning' ? WARNING_SHOWN_MS : SHOWN_MS);
}

/** Shows a notice until it is dropped, and returns its id. The latest two before it stay, and all with an action. */
export function addNotice(notice: Omit<Notice, 'id'>): number {
  lastId++;
  const earlier = notices.getState().filter(({ action }, i, all) => action !== undefined || i >= all.length - 2);
  notices.setState([...earlier, { ...notice, id: lastId }], true);
  return lastId;
}

export function dropNotice(id: number): void {
  notices.setState((shown) => shown.filter((notice) => notice.id !== id), true);
}
