import type { Playground } from '../../app/playground.ts';
import { ALL_LESSONS } from '../../lessons/course/course.ts';
import { startCourseLesson } from './start-lesson.ts';

export function openFirstLesson(playground: Playground): void {
  const [first] = ALL_LESSONS;
  if (first !== undefined) startCourseLesson(playground, first);
}
