import { lazyPart } from '../components/lazy-part.tsx';

/** Lessons are scripts of their own; the dialogs open two of them. */
export const LessonPanel = lazyPart(async () => (await import('./LessonPanel.tsx')).LessonPanel);
export const LessonMap = lazyPart(async () => (await import('./LessonMap.tsx')).LessonMap);
export const WriteLesson = lazyPart(async () => (await import('./WriteLesson.tsx')).WriteLesson);
