import { unreachable } from '../engine/kernel/assert.ts';
import { caseKind } from './case-kind.ts';
import type { CheckDepth, CheckedLesson } from './check-lesson.ts';
import { exerciseKind } from './exercise-kind.ts';
import type { Lesson } from './format/lesson.ts';
import { guidedKind } from './guided-kind.ts';
import { kindOf, type KindTraits } from './kind.ts';
import type { Origin, SubmittedWork, Verdict } from './verdict.ts';

/** A lesson of any kind, with what runs the engine. The page uses this only in Workers. */
export interface PlayableKind extends KindTraits {
  /** Plays the lesson's own solution, and returns what its author has to repair. */
  check(seed: number, depth: CheckDepth): CheckedLesson;
  /** Replays a learner's work, and returns the outcome of each of `goals`. Throws if the work cannot be played. */
  verify(work: SubmittedWork, origin: Origin): Verdict;
}

/** What the file of each kind implements. */
export type KindPlayer = Pick<PlayableKind, 'check' | 'verify'>;

export function playableKindOf(lesson: Lesson): PlayableKind {
  const kind = kindOf(lesson);
  switch (kind.name) {
    case 'guided':
      return { ...kind, ...guidedKind(lesson) };
    case 'exercise':
      return { ...kind, ...exerciseKind(lesson, kind.exercise) };
    case 'case':
      return { ...kind, ...caseKind(lesson, kind.alert) };
    default:
      return unreachable(kind);
  }
}
