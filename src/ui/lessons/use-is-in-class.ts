import { lessonOf } from '../../lessons/course/course.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { useChosenPath } from './chosen-path.ts';

/** Returns whether a teacher wrote the lesson or put it in the learner's course, and so may expect a result. */
export function useIsInClass({ id }: Lesson): boolean {
  const path = useChosenPath();
  return lessonOf(id) === undefined || (path?.own !== undefined && path.lessonIds.includes(id));
}
