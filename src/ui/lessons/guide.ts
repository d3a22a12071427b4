import { lessonGuide, type ProgressStorage, type LessonGuide } from '../../app/lessons/lesson-guide.ts';
import type { Playground } from '../../app/playground.ts';
import { saveOpenLesson } from './saved-lesson.ts';
import { readStoredList, writeStored } from './local-storage.ts';
import { recordLessons } from './record-results.ts';

const KEY = 'highwater.lessons';
const guides = new WeakMap<Playground, LessonGuide>();

/** Returns the page's single lesson guide. */
export function guideOf(playground: Playground): LessonGuide {
  const known = guides.get(playground);
  if (known !== undefined) return known;
  const guide = lessonGuide(playground, PROGRESS_STORAGE);
  guides.set(playground, guide);
  recordLessons(playground, guide);
  addEventListener('pagehide', () => saveOpenLesson(guide.store.getState().open));
  return guide;
}

/** Without localStorage, progress lasts only for this page. */
const PROGRESS_STORAGE: ProgressStorage = {
  read: () => readStoredList(KEY),
  write: (finished) => void writeStored(KEY, JSON.stringify(finished)),
};
