import { COURSE } from './course/course.ts';
import type { Lesson } from './format/lesson.ts';

const IN_ORDER = COURSE.flatMap(({ lessons }) => lessons);

/** Returns a lesson's position in the course, or null for an incident or a custom lesson. */
export function positionInCourse(
  lesson: Lesson,
): { readonly number: number; readonly all: number; readonly next: Lesson | null } | null {
  const index = IN_ORDER.findIndex(({ id }) => id === lesson.id);
  return index < 0 ? null : { number: index + 1, all: IN_ORDER.length, next: IN_ORDER[index + 1] ?? null };
}
