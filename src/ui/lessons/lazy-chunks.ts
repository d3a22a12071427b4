import { lazyComponent } from '../components/lazy-component.tsx';

/** The lesson components are lazy chunks. */
export const LessonPanel = lazyComponent(async () => (await import('./LessonPanel.tsx')).LessonPanel);
export const LessonMap = lazyComponent(async () => (await import('./LessonMap.tsx')).LessonMap);
export const WriteLesson = lazyComponent(async () => (await import('./WriteLesson.tsx')).WriteLesson);
