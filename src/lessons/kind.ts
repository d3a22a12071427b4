import type { CodeExercise } from './format/code-exercise.ts';
import type { AlertName, Lesson } from './format/lesson.ts';

/** The kind of a lesson, with the part that only this kind has. */
export type LessonKind =
  | { readonly name: 'guided' }
  | { readonly name: 'exercise'; readonly exercise: CodeExercise }
  | { readonly name: 'case'; readonly alert: AlertName };

/** Returns a lesson's kind. The format has no field for it, but marks an exercise with `code` and a case with `onCall`. */
export function kindOf({ code, onCall }: Lesson): LessonKind {
  if (onCall !== undefined) return { name: 'case', alert: onCall };
  return code === undefined ? { name: 'guided' } : { name: 'exercise', exercise: code };
}
