import type { LocalizedText } from '../engine/kernel/language.ts';
import type { CodeExercise } from './format/code-exercise.ts';
import type { AlertName, Lesson } from './format/lesson.ts';
import { CASE_GOALS } from './on-call/diagnoses.ts';

/** A goal that is worth a point. */
export interface MarkedGoal {
  /** What another version of the lesson recognizes the goal by. */
  readonly id: string;
  readonly text: LocalizedText;
  /** Whether braces in the text enclose expressions. */
  readonly isTemplate: boolean;
}

/** A lesson's statement about its run, and the expressions that must hold for it. */
export interface LessonClaim {
  readonly place: string;
  readonly words: LocalizedText;
  readonly holds: readonly string[];
}

/** What every kind says about a lesson without playing it. `playable-kind.ts` adds what needs the engine. */
export interface KindTraits {
  readonly goals: readonly MarkedGoal[];
  /** Whether the learner is given only a goal or a symptom, and has to find the way. */
  readonly statesOnlyGoal: boolean;
  /** Whether the learner acts on the cluster, so that a result has a number of moves. */
  readonly hasMoves: boolean;
  /** The time that a learner needs for the task, besides reading. */
  readonly taskMinutes: number;
  /** The texts that every learner sees in the kind's own part of the lesson. */
  readonly ownTexts: readonly LocalizedText[];
  readonly ownClaims: readonly LessonClaim[];
  /** What a mark depends on in the kind's own part. Fingerprints hash it, so it must not change. */
  readonly fingerprintParts: readonly unknown[];
}

/** The kind of a lesson, with the part that only this kind has. */
export type LessonKind = KindTraits &
  (
    | { readonly name: 'guided' }
    | { readonly name: 'exercise'; readonly exercise: CodeExercise }
    | { readonly name: 'case'; readonly alert: AlertName }
  );

/** Returns a lesson's kind. The format has no field for it, but marks an exercise with `code` and a case with `onCall`. */
export function kindOf({ code, onCall, task }: Lesson): LessonKind {
  if (onCall !== undefined) return { name: 'case', alert: onCall, ...caseTraits(onCall) };
  if (code !== undefined) return { name: 'exercise', exercise: code, ...exerciseTraits(code) };
  return { name: 'guided', ...guidedTraits(task) };
}

function guidedTraits({ goals, par }: Lesson['task']): KindTraits {
  const isChallenge = par !== undefined;
  return {
    goals: goals.map((goal) => ({ id: goal.when, text: goal, isTemplate: true })),
    statesOnlyGoal: isChallenge,
    hasMoves: true,
    taskMinutes: isChallenge ? 3 : 1.5,
    ownTexts: [],
    ownClaims: [],
    fingerprintParts: [],
  };
}

function exerciseTraits(exercise: CodeExercise): KindTraits {
  const { symptom, goal, application, statements, configs, guarantee, endsWithoutLag, faults } = exercise;
  return {
    goals: [{ id: 'guarantee', text: goal, isTemplate: false }],
    statesOnlyGoal: true,
    hasMoves: false,
    taskMinutes: 8,
    ownTexts: [symptom, goal],
    ownClaims: [{ place: 'code.guarantee', words: goal, holds: guarantee.map((rule) => JSON.stringify(rule)) }],
    fingerprintParts: [application, statements, configs, guarantee, endsWithoutLag, faults],
  };
}

function caseTraits(alert: AlertName): KindTraits {
  return {
    goals: CASE_GOALS.map((text, i) => ({ id: `case goal ${i + 1}`, text, isTemplate: false })),
    statesOnlyGoal: true,
    hasMoves: true,
    taskMinutes: 8,
    ownTexts: [],
    ownClaims: [],
    fingerprintParts: [alert],
  };
}
