import type { Lesson } from '../../lessons/format/lesson.ts';
import { useChosenPath, usePaths } from './chosen-path.ts';

/** Returns whether a teacher may expect a result, because the learner did not come by one of the map's own paths. */
export function useIsInClass({ id }: Lesson): boolean {
  const path = useChosenPath();
  return !usePaths().isSelfStudy || path?.lessonIds.includes(id) !== true;
}
