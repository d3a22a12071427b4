import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import type { Playground } from '../../app/playground.ts';
import { newLessonId } from '../../lessons/authoring/new-lesson.ts';
import type { Learners } from '../../lessons/work/learners.ts';
import { WORK_PREFIX } from '../../lessons/work/stored-records.ts';
import { WorkStore } from '../../lessons/work/work-store.ts';
import { finishedIds } from '../../lessons/work/work.ts';
import { readStored, storedKeys, writeStored } from './local-storage.ts';

let workStore: WorkStore | null = null;

/** Returns the page's single store of learners' work, which follows the other tabs. */
export function pageWork(): WorkStore {
  if (workStore !== null) return workStore;
  const created = new WorkStore({
    storage: { keys: storedKeys, read: readStored, write: writeStored },
    nowMs: Date.now,
    newId: newLessonId,
  });
  addEventListener('storage', ({ key }: StorageEvent) => {
    if (key === null || key.startsWith(WORK_PREFIX)) created.sync();
  });
  // A page in the back-forward cache misses storage events, and a refused write may succeed by now.
  for (const event of ['pageshow', 'focus', 'pagehide']) addEventListener(event, () => created.sync());
  workStore = created;
  return created;
}

export function useLearners<T>(selector: (learners: Learners) => T): T {
  return useStore(pageWork().store, useShallow(selector));
}

/** Returns the ids of the open learner's finished lessons and solved causes. */
export function useFinished(): readonly string[] {
  return useLearners(({ open }) => finishedIds(open.work));
}

/** Calls a listener whenever any work changes, here or in another tab, until the lesson that has just begun closes. */
export function followWork({ store }: Playground, listener: () => void): void {
  const stopFollowing = pageWork().store.subscribe(listener);
  const unsubscribe = store.subscribe(({ uiState }) => {
    if (uiState.lesson !== null) return;
    unsubscribe();
    stopFollowing();
  });
}
