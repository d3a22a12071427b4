import type { Playground } from '../../app/playground.ts';
import { ALL_LESSONS } from '../../lessons/course/course.ts';
import { guideOf } from './guide.ts';

export function openFirstLesson(playground: Playground): void {
  const [first] = ALL_LESSONS;
  if (first !== undefined) guideOf(playground).open(first);
}
