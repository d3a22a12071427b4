import type { LocalizedText } from '../../engine/kernel/language.ts';
import { codeExercises } from '../../lessons/course/code/chapter.ts';
import type { CoursePath } from '../../lessons/course/paths.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { positionInCourse } from '../../lessons/position-in-course.ts';

interface ExercisePosition {
  readonly title: LocalizedText;
  /** A path also has lessons that are not code exercises. */
  readonly isOnPath: boolean;
  readonly number: number;
  readonly all: number;
  readonly next: Lesson | null;
}

/** Returns an exercise's position on the chosen path, or else in its chapter. A teacher's own may have none. */
export function exercisePosition(lesson: Lesson, chosen: CoursePath | null): ExercisePosition | null {
  const onPath = positionInCourse(lesson, chosen);
  if (onPath?.path) return { ...onPath, title: onPath.path.title, isOnPath: true };
  const { title, lessons } = codeExercises;
  const index = lessons.findIndex((one) => one.id === lesson.id && one.title.en === lesson.title.en);
  if (index < 0) return null;
  return { title, isOnPath: false, number: index + 1, all: lessons.length, next: lessons[index + 1] ?? null };
}
