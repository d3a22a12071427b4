import { lazyPart } from '../components/lazy-part.tsx';

/** The lesson components are lazy chunks. */
export const LessonPanel = lazyPart(async () => (await import('./LessonPanel.tsx')).LessonPanel);
export const LessonMap = lazyPart(async () => (await import('./LessonMap.tsx')).LessonMap);
export const WriteLesson = lazyPart(async () => (await import('./WriteLesson.tsx')).WriteLesson);
