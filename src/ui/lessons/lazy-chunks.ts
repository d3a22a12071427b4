import { usePage } from '../context/playground-context.tsx';
import { lazyComponent } from '../components/lazy-component.tsx';
import { download } from '../../downloads/download.ts';

/** The lesson components are lazy chunks. */
export const LessonPanel = lazyComponent(async () => (await import('./LessonPanel.tsx')).LessonPanel);
export const WriteLesson = lazyComponent(async () => (await import('./WriteLesson.tsx')).WriteLesson);

/** Returns a function that loads the course and opens its first lesson. */
export function useStartCourse(): () => void {
  const { playground } = usePage();
  return () =>
    void download(() => import('./start-course.ts')).then(({ openFirstLesson }) => openFirstLesson(playground));
}
