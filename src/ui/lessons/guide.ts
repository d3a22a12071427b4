import { ALL_LESSONS } from '../../lessons/course/course.ts';
import { lessonGuide, type ProgressStorage, type LessonGuide } from '../../app/lessons/lesson-guide.ts';
import type { Playground } from '../../app/playground.ts';
import { saveOpenLesson } from './saved-lesson.ts';

const KEY = 'highwater.lessons';
const guides = new WeakMap<Playground, LessonGuide>();

/** Returns the page's single lesson guide. */
export function guideOf(playground: Playground): LessonGuide {
  const known = guides.get(playground);
  if (known !== undefined) return known;
  const guide = lessonGuide(playground, PROGRESS_STORAGE);
  guides.set(playground, guide);
  addEventListener('pagehide', () => saveOpenLesson(guide.store.getState().open));
  return guide;
}

const PROGRESS_STORAGE: ProgressStorage = {
  read: () => {
    try {
      const retained: unknown = JSON.parse(localStorage.getItem(KEY) ?? '[]');
      return Array.isArray(retained)
        ? retained.filter((id): id is string => ALL_LESSONS.some((lesson) => lesson.id === id))
        : [];
    } catch {
      return [];
    }
  },
  write: (finished) => {
    try {
      localStorage.setItem(KEY, JSON.stringify(finished));
    } catch {
      // Without localStorage, progress lasts only for this page.
    }
  },
};
