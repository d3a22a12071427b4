import type { Lesson } from './format/lesson.ts';
import { playableKindOf } from './playable-kind.ts';

/** An error in a lesson and its location. */
export interface LessonError {
  /** A path such as `explanation[1].holds`. */
  readonly place: string;
  readonly reason: string;
}

export interface CheckedLesson {
  readonly problems: readonly LessonError[];
  /** The virtual seconds from the opening to the last goal, or null if it was not reached. */
  readonly solvedS: number | null;
}

/** A `full` check of a guided lesson also tests a slow learner and outages. */
export type CheckDepth = 'basic' | 'full';

/** Returns the lesson's own seed, followed by seeds that a teacher might hand out. */
export function seedsOf({ run }: Lesson, count: number): readonly number[] {
  return [run.seed, ...Array.from({ length: count }, (_, i) => i + 1).filter((seed) => seed !== run.seed)].slice(
    0,
    count,
  );
}

/** Plays a lesson of any kind for its author. By default, only the lesson's own seed gets a full check. */
export function checkLesson(
  lesson: Lesson,
  seed: number,
  depth: CheckDepth = seed === lesson.run.seed ? 'full' : 'basic',
): CheckedLesson {
  return playableKindOf(lesson).check(seed, depth);
}
