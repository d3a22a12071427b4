import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { PATHS, type CoursePath } from '../../lessons/course/paths.ts';

const KEY = 'highwater.lesson-path';
const store = createStore<{ readonly path: CoursePath | null }>(() => ({ path: storedPath() }));

/** Returns the path that the learner follows, or null for the whole course. */
export function useChosenPath(): CoursePath | null {
  return useStore(store, ({ path }) => path);
}

export function choosePath(path: CoursePath | null): void {
  store.setState({ path });
  try {
    localStorage.setItem(KEY, path?.id ?? '');
  } catch {
    // Without localStorage, the choice lasts only for this page.
  }
}

function storedPath(): CoursePath | null {
  try {
    return PATHS.find(({ id }) => id === localStorage.getItem(KEY)) ?? null;
  } catch {
    // Without localStorage, no choice was stored.
    return null;
  }
}
