import { COURSE, lessonOf } from './course/course.ts';
import type { CoursePath } from './course/paths.ts';
import type { Lesson } from './format/lesson.ts';

interface Position {
  /** The path that the numbers refer to, or null for the whole course. */
  readonly path: CoursePath | null;
  readonly number: number;
  readonly all: number;
  readonly next: Lesson | null;
}

/** Returns the lessons of a path, or of the whole course. */
export function lessonsOn(path: CoursePath | null): readonly Lesson[] {
  return path === null
    ? COURSE.flatMap(({ lessons }) => lessons)
    : path.lessonIds.flatMap((id) => path.own?.find((one) => one.id === id) ?? lessonOf(id) ?? []);
}

/** Returns a lesson's position on the chosen path, or else in the course. An incident or a custom lesson has none. */
export function positionInCourse(lesson: Lesson, chosen: CoursePath | null = null): Position | null {
  const path = chosen?.lessonIds.includes(lesson.id) === true ? chosen : null;
  const lessons = lessonsOn(path);
  // A file that was edited from a built-in lesson may still have its id.
  const index = lessons.findIndex(({ id, title }) => id === lesson.id && title.en === lesson.title.en);
  return index < 0 ? null : { path, number: index + 1, all: lessons.length, next: lessons[index + 1] ?? null };
}
