import type { Playground } from '../../app/playground.ts';
import { FIRST_STEPS } from '../../lessons/course/paths.ts';
import { lessonsOn } from '../../lessons/position-in-course.ts';
import { choosePath } from './chosen-path.ts';
import { startCourseLesson } from './start-lesson.ts';

export function openFirstLesson(playground: Playground): void {
  choosePath(FIRST_STEPS);
  const [first] = lessonsOn(FIRST_STEPS);
  if (first !== undefined) startCourseLesson(playground, first);
}
