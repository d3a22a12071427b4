import { COURSE } from './course/course.ts';
import type { Lesson } from './format/lesson.ts';

const IN_ORDER = COURSE.flatMap(({ lessons }) => lessons);

/** Where a lesson stands in the course; null: it is an incident, or comes from outside. */
export function placeInCourse(
  lesson: Lesson,
): { readonly number: number; readonly all: number; readonly next: Lesson | null } | null {
  const index = IN_ORDER.findIndex(({ id }) => id === lesson.id);
  return index < 0 ? null : { number: index + 1, all: IN_ORDER.length, next: IN_ORDER[index + 1] ?? null };
}
