import type { StoreApi } from 'zustand';
import { notices } from '../components/notices.ts';
import { unreadableFile } from '../components/unreadable-file.ts';
import { cases } from '../lessons/case-store.ts';
import { pathsStore } from '../lessons/chosen-path.ts';
import { handInCourseId } from '../lessons/HandIn.tsx';
import { editors } from '../lessons/open-draft.ts';
import { exercises } from '../lessons/open-exercise.ts';
import { learnersRequest } from '../lessons/WhoseWork.tsx';
import { useLogFilters } from '../panels/LogsPanel.tsx';
import { resultsStore } from '../teaching/results-store.ts';
import { teachingTabStore } from '../teaching/TeachingDialog.tsx';

/** The stores that belong to a module, and so outlive the page that a test has rendered. */
const STORES = [
  cases,
  pathsStore,
  editors,
  exercises,
  handInCourseId,
  learnersRequest,
  notices,
  resultsStore,
  teachingTabStore,
  unreadableFile,
  useLogFilters,
] as readonly StoreApi<unknown>[];

/** Makes the next page start as in a browser that has never opened it. */
export function resetBrowserState(): void {
  for (const store of STORES) store.setState(store.getInitialState(), true);
  localStorage.clear();
  sessionStorage.clear();
  dispatchEvent(new StorageEvent('storage'));
}

export function storeInAnotherTab(entries: Readonly<Record<string, string>>): void {
  for (const [key, text] of Object.entries(entries)) localStorage.setItem(key, text);
  dispatchEvent(new StorageEvent('storage'));
}

export function storedEntries(): Record<string, string> {
  return Object.fromEntries(Object.entries<string>(localStorage));
}
