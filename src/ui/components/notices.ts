import { createStore } from 'zustand/vanilla';

/** A toast that disappears automatically. */
export interface Notice {
  readonly id: number;
  readonly kind: 'refused' | 'done' | 'warning' | 'hint';
  readonly text: string;
}

const SHOWN_MS = 6000;
const WARNING_SHOWN_MS = 20_000;

export const notices = createStore<readonly Notice[]>(() => []);
let lastId = 0;

export function showNotice(notice: Omit<Notice, 'id'>): void {
  lastId++;
  const id = lastId;
  notices.setState((shown) => [...shown.slice(-2), { ...notice, id }], true);
  setTimeout(() => dropNotice(id), notice.kind === 'warning' ? WARNING_SHOWN_MS : SHOWN_MS);
}

export function dropNotice(id: number): void {
  notices.setState((shown) => shown.filter((notice) => notice.id !== id), true);
}
